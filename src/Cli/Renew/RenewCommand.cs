using System.CommandLine;
using System.Security.Cryptography.X509Certificates;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Cli;

/// <summary><c>massif renew</c>: a new certificate for the same key.</summary>
internal static class RenewCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var directory = new Argument<string>("DIR") { Description = "The domain directory, which contains ca.key." };
        var id = new Argument<string>("ID") { Description = "ID of a node, operator, or console." };
        var days = new Option<int>("--days")
        {
            Description = "Certificate validity in days.",
            HelpName = "DAYS",
            DefaultValueFactory = _ => CertificateAuthority.DefaultDays,
        };
        var command = new Command(
            "renew",
            "Renew the certificate of an operator, console, or node. The key does not change. Copy the new cert.pem to its owner. " +
            "Nodes, consoles and holders renew their certificates themselves.")
        {
            directory, id, days,
        };
        command.SetAction(parse =>
        {
            var (where, who) = (parse.GetValue(directory)!, parse.GetValue(id)!);
            var errors = DomainMaker.Renew(where, who, parse.GetValue(days))
                .Select(error => error.Key == "certificate_days" ? error with { File = "--days", Key = "" } : error);
            if (Report.Errors([.. errors], parse) is { } code) return code;
            var home = Path.Combine(where, Directory.Exists(Path.Combine(where, "clients", who)) ? "clients" : "nodes", who);
            using var issued = X509CertificateLoader.LoadCertificateFromFile(Path.Combine(home, "cert.pem"));
            var granted = (int)Math.Round((issued.NotAfter.ToUniversalTime() - TimeProvider.System.GetUtcNow().UtcDateTime).TotalDays);
            parse.InvocationConfiguration.Output.WriteLine(
                $"Created {Path.Combine(home, "cert.pem")}, valid for {granted} days."
                + (granted < parse.GetValue(days) ? " The CA expires then. Replace it with: massif domain replace-ca" : ""));
            return ExitCodes.Ok;
        });
        return command.WithExamples("massif renew /etc/massif core2", "massif renew /etc/massif operator --days 90");
    }
}
