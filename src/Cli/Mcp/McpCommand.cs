using System.CommandLine;
using Massif.Admin;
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
            OperatorAccess.DomainOption(), new TenantOption(),
        };
        command.SetAction(RunAsync);
        return command.WithExamples("massif mcp --domain /home/alice/massif", "massif mcp --tenant acme");
    }

    private static async Task RunAsync(ParseResult parse, CancellationToken cancel)
    {
        // An invalid directory ends the command at once, but cores that are down fail only the calls.
        (OperatorAccess.OpenSession(parse, DomainLocation.Of(parse)) ?? throw Failure.Invalid()).Dispose();
        using var host = new OperatorHost(parse);
        await LineTransport.ServeAsync(host, CommandStreams.OpenInput(parse), parse.InvocationConfiguration.Output, cancel);
    }
}
