using System.CommandLine;
using Massif.Admin;
using Massif.Contracts;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif ledger erase</c>: deletes the bodies of entries.</summary>
internal static class LedgerEraseCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var ids = new Argument<string[]>("id")
        {
            Description = "IDs of alarms or events. All revisions of an alarm are erased.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var entries = new Option<long[]>("--entry") { Description = "Erase the entry with this index. Repeatable.", HelpName = "INDEX" };
        var yes = new Option<bool>("--yes", "-y") { Description = "Do not prompt for confirmation." };
        var command = new Command(
            "erase",
            "Delete the content of ledger entries on all cores, for example personal data. All other proofs stay valid, and the " +
            "erasure is itself an entry. The journal, the archive and the list of alarms keep their copies until their retention ends.")
        {
            ids, entries, yes,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(ids)?.Tokens is null or [] && result.GetResult(entries)?.Tokens is null or [])
                result.AddError("Give an ID or --entry.");
        });
        return LedgerSession.Bind(command, async (parse, ledger, cancel) =>
        {
            if (await FindAsync(ledger, parse.GetValue(ids) ?? [], parse.GetValue(entries) ?? [], cancel) is not { } indexes)
                return ExitCodes.Failed;
            ledger.Session.Say($"This permanently deletes the content of these entries: {new Erasure(indexes).List}.");
            if (!parse.GetValue(yes) && !ledger.Session.Confirm()) return ExitCodes.Failed;
            var code = ExitCodes.Ok;
            foreach (var some in indexes.Chunk(Erasure.IndexesMax))
            {
                code = await Decision.MakeAsync(ledger.Session, Leaf.LedgerDecision, new Erasure(some).ToString(), cancel);
                if (code is not (ExitCodes.Ok or ExitCodes.Proposed)) return code;
            }

            if (code == ExitCodes.Proposed) return code;

            // A core signs the next checkpoint only after it has deleted the bodies, or while it is checking its copy.
            var copies = await ledger.Ledger.GetCopiesAsync((await ledger.Ledger.GetCheckpointAsync(cancel)).Head, cancel);
            await ledger.Session.Output.WriteLineAsync(Invariant($"Entries erased: {indexes.Count}."));
            foreach (var copy in copies.Where(copy => !copy.IsCurrent))
                ledger.Session.Say($"WARNING: {copy.Core} has not confirmed the erasure. It deletes its copies when it has caught up.");
            ledger.Session.Say("Later revisions of an alarm, and commands that it caused, have their own entries. See: massif ledger ls");
            return ExitCodes.Ok;
        }).WithExamples("massif ledger erase 3fa85f64", "massif ledger erase --entry 1207 --yes");
    }

    /// <summary>Returns the indexes to erase; null after printing an error.</summary>
    private static async Task<IReadOnlyList<long>?> FindAsync(LedgerSession ledger, string[] ids, long[] entries, CancellationToken cancel)
    {
        var reader = await ledger.Ledger.OpenAsync(await ledger.Ledger.GetCheckpointAsync(cancel), cancel);
        var indexes = new SortedSet<long>(entries);
        foreach (var index in indexes)
        {
            var leaf = index >= 0 && index < reader.Tree.Head.Size ? await reader.ReadLeafAsync(index, cancel) : null;
            if (leaf?.IsErasable == true) continue;
            ledger.Session.Say(leaf is null
                ? Invariant($"The ledger has no entry {index}.")
                : Invariant($"Entry {index} ({leaf.Kind}) cannot be erased, because it establishes trust or records an erasure."));
            return null;
        }

        foreach (var id in ids)
        {
            if (await ledger.ResolveAsync(id, cancel) is not { } full) return null;
            var found = await ledger.Ledger.FindEntriesAsync(reader, full, cancel);
            indexes.UnionWith(found);
            if (found.Count > 0) continue;
            ledger.Session.Say($"The ledger has no content of {full}. Only alarms and the events of ledger channels have entries.");
            return null;
        }

        return [.. indexes];
    }
}
