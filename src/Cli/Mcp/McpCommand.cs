using System.CommandLine;
using Massif.Mcp;

namespace Massif.Cli;

/// <summary><c>massif mcp</c>: serves an AI assistant on standard input and output.</summary>
internal static class McpCommand
{
    public static Command Create()
    {
        var command = new Command(
            "mcp",
            "Run a read-only Model Context Protocol server for an AI assistant. It uses standard input and output, and ends with its " +
            "input. The assistant can read the events, incidents, alarms, rules and proofs that this operator can. See " +
            "docs/detect/assistants.md.")
        {
            DomainLocation.CreateRepeatedOption(), new TenantOption(),
        };
        command.SetAction(RunAsync);
        return command.WithExamples("massif mcp --domain /home/alice/massif", "massif mcp --tenant acme");
    }

    private static async Task RunAsync(ParseResult parse, CancellationToken cancel)
    {
        // An invalid directory ends the command at once, but cores that are down fail only the calls.
        var sessions = OperatorAccess.OpenSessions(parse);
        using var host = new OperatorHost(parse, sessions.Select(one => (one.Domain.Name, one.Home)));
        foreach (var session in sessions) session.Dispose();
        await LineTransport.ServeAsync(host, CommandStreams.OpenInput(parse), parse.InvocationConfiguration.Output, cancel);
    }
}
