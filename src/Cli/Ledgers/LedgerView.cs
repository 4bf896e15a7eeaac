using System.CommandLine;
using Massif.Ledger;

namespace Massif.Cli;

/// <summary>One run of a command that only reads verified entries of the ledger.</summary>
/// <param name="Checkpoint">The newest checkpoint, which f + 1 cores have cosigned.</param>
/// <param name="Reader">The entries under that checkpoint.</param>
/// <param name="Messages">Prints a line on standard error.</param>
internal sealed record LedgerView(Checkpoint Checkpoint, LedgerReader Reader, Action<string> Messages)
{
    /// <summary>Adds the options that select the ledger, and an action. Missing data is reported, with exit code 1.</summary>
    public static Command Bind(Command command, Func<ParseResult, LedgerView, CancellationToken, Task<int>> run) =>
        LedgerSession.Bind(command, async (parse, cores, cancel) =>
        {
            var checkpoint = await cores.Ledger.GetCheckpointAsync(cancel);
            return await run(parse, new(checkpoint, await cores.Ledger.OpenAsync(checkpoint, cancel), cores.Session.Say), cancel);
        });

    /// <summary>Prints a message on standard error.</summary>
    public void Say(string message) => Messages(message);
}
