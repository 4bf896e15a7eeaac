using System.Text.RegularExpressions;
using Massif.Mis.Edge.Settings;

namespace Massif.Integration.Tests.Erasures;

/// <summary>The steps that the tests of erasures in the tenant acme share.</summary>
internal static class ErasureCommands
{
    /// <summary>A name that repeats no four bytes of any line, so that LZ4 stores it literally.</summary>
    public const string Subject = "zqxjkvwb";

    /// <summary>Adds the tenant with an edge, and starts that.</summary>
    public static async Task AddAcmeAsync(this LiveDomain domain)
    {
        await domain.EditAsync("tenant", "add", "acme");
        await domain.EditAsync("domain", "add", "edge", "acme1", "--address", domain.Address, "--tenant", "acme", "--yes");
        await domain.StartHereAsync(["acme1"]);
        await domain.ReadyAsync("acme1");
    }

    /// <summary>Runs a command that changes the description.</summary>
    public static async Task EditAsync(this LiveDomain domain, params string[] arguments)
    {
        await domain.RunAsync(arguments);
        domain.ReadDescription();
    }

    public static Task<string> InAcmeAsync(this LiveDomain domain, params string[] arguments) =>
        domain.RunAsync([.. arguments, "--tenant", "acme"]);

    public static Task SendToAcmeAsync(this LiveDomain domain, IEnumerable<string> lines) => Senders.SendAsync(
        EdgeOptions.Of(domain["acme1"]).Inputs.Single(input => input.Name == "syslog-tcp").Listens!.Address, lines);

    public static IEnumerable<string> Attack(string address, string user, int count) => Enumerable.Range(1, count).Select(
        i => $"<38>1 - web-1 sshd {700 + i} - - Failed password for {user} from {address} port {40000 + i} ssh2");

    /// <summary>Repeats a command until its output matches a pattern, and returns that output.</summary>
    public static async Task<string> AwaitAsync(this LiveDomain domain, string pattern, params string[] arguments)
    {
        var (output, error) = ("", "");
        await Wait.UntilAsync(
            async () =>
            {
                (_, output, error) = await domain.TryAsync(arguments);
                return Regex.IsMatch(output, pattern);
            },
            () => $"massif {string.Join(' ', arguments)}: {output}{error}");
        return output;
    }
}
