using System.CommandLine;
using Massif.Admin;

namespace Massif.Cli;

/// <summary><c>massif domain replace-ca</c>.</summary>
internal static class DomainAuthorityCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var yes = Help.YesOption();
        var finish = new Option<bool>("--finish") { Description = "Stop trusting the old CA, once every operator has a new certificate." };
        var command = new Command(
            "replace-ca",
            "Replace the certificate authority because it expires, or because ca.key was lost or stolen. The command creates a new " +
            "ca.key and ca.pem, and new certificates for the operators in the domain directory. The cores trust both CAs until you " +
            "run it with --finish. Nodes, consoles and holders need no new files.")
        {
            OperatorAccess.DomainOption(), yes, finish,
        };
        command.Bind((parse, session, cancel) => parse.GetValue(finish)
            ? AuthorityChange.FinishAsync(session, parse.GetValue(yes), cancel)
            : AuthorityChange.BeginAsync(session, parse.GetValue(yes), cancel));
        return command.WithExamples("massif domain replace-ca", "massif domain replace-ca --finish");
    }
}
