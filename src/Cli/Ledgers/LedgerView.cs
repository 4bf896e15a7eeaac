using System.CommandLine;
using Massif.Ledger;

namespace Massif.Cli;

/// <summary>One run of a command that only reads verified entries of the ledger.</summary>
/// <param name="Checkpoint">The newest checkpoint, which f + 1 cores have cosigned.</param>
/// <param name="Reader">The entries under that checkpoint.</param>
/// <param name="Messages">Prints a line on standard error.</param>
internal sealed record LedgerView(Checkpoint Checkpoint, LedgerReader Reader, Action<string> Messages)
{
    /// <summary>Adds the options that select the cores or a copy, and an action. Missing data is reported, with exit code 1.</summary>
    /// <param name="command">The command.</param>
    /// <param name="run">The action.</param>
    /// <param name="runInTenant">The action for the key of a tenant, which cannot read tiles; null if there is none.</param>
    public static Command Bind(
        Command command, Func<ParseResult, LedgerView, CancellationToken, Task<int>> run,
        Func<ParseResult, LedgerSession, CancellationToken, Task<int>>? runInTenant = null)
    {
        var options = new LedgerOptions(command, "With --copy: verify the copy with this policy, instead of the keys in the domain.");
        command.Validators.Add(result =>
        {
            if (result.GetResult(options.Policy) is not null && result.GetResult(options.Copy) is null)
                result.AddError("--policy applies only with --copy.");
        });
        command.SetAction((parse, cancel) => options.RunAsync(
            parse,
            async cores =>
            {
                if (runInTenant is not null && cores.Ledger.IsOfTenant) return await runInTenant(parse, cores, cancel);
                var checkpoint = await cores.Ledger.GetCheckpointAsync(cancel);
                return await run(parse, new(checkpoint, await cores.Ledger.OpenAsync(checkpoint, cancel), cores.Session.Say), cancel);
            },
            (copy, _) => run(parse, copy, cancel),
            cancel));
        return command;
    }

    /// <summary>Prints a message on standard error.</summary>
    public void Say(string message) => Messages(message);
}
