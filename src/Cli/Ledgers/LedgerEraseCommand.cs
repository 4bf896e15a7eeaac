using System.CommandLine;
using Massif.Admin;
using Massif.Backup;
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
        var yes = Help.YesOption();
        var command = new Command(
            "erase",
            "Delete the content of ledger entries on all cores, such as a note or an audit record. " +
            "All other proofs stay valid, and the erasure is itself an entry. Nothing outside the ledger changes: " +
            "to delete a person's events and alarms, use massif erase.")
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
            if (ledger.Ledger.IsOfTenant && parse.GetValue(ids) is [_, ..])
                throw Failure.NotDone("Within a tenant, this erases only audit records, with --entry. For events, use: massif erase");
            if (ledger.Ledger.IsOfTenant)
                return await TenantAudit.EraseAsync(parse, ledger.Session, parse.GetValue(entries)!, parse.GetValue(yes), cancel);
            var byTenant = await FindAsync(ledger, parse.GetValue(ids) ?? [], parse.GetValue(entries) ?? [], cancel);
            var indexes = byTenant.SelectMany(own => own).Order().ToList();
            ledger.Session.Say($"This permanently deletes the content of these entries: {Erasure.ListOf(indexes)}.");
            ledger.Session.Confirm(parse.GetValue(yes));
            var code = ExitCodes.Ok;
            var erasures = from own in byTenant
                           from some in own.Chunk(Erasure.IndexesMax)
                           select new Erasure(some) { Tenant = own.Key };
            foreach (var erasure in erasures)
            {
                code = await Report.StepAsync(parse, () => ledger.Session.DecideAsync(Leaf.LedgerDecision, $"{erasure}", cancel));
                if (code is not (ExitCodes.Ok or ExitCodes.Proposed)) return code;
                if (code == ExitCodes.Ok) await SavedErasures.TryAddEntriesAsync(ledger.Session, erasure, cancel);
            }

            if (code == ExitCodes.Proposed) return code;

            // A core signs the next checkpoint only after it has deleted the bodies, or while it is checking its copy.
            var copies = await ledger.Ledger.GetCopiesAsync((await ledger.Ledger.GetCheckpointAsync(cancel)).Head, cancel);
            ledger.Session.Show(Invariant($"Entries erased: {indexes.Count}."));
            foreach (var copy in copies.Where(copy => !copy.IsCurrent))
                ledger.Session.Say($"WARNING: {copy.Core} has not confirmed the erasure. It deletes its copies when it has caught up.");
            ledger.Session.Say("Later revisions of an alarm, and commands that it caused, have their own entries. See: massif ledger ls");
            return ExitCodes.Ok;
        }).PerTenant().WithExamples("massif ledger erase 3fa85f64", "massif ledger erase --entry 1207 --yes");
    }

    /// <summary>Returns the indexes of the entries by their tenant.</summary>
    private static async Task<ILookup<string, long>> FindAsync(
        LedgerSession ledger, string[] ids, long[] entries, CancellationToken cancel)
    {
        var reader = await ledger.Ledger.OpenAsync(await ledger.Ledger.GetCheckpointAsync(cancel), cancel);
        var indexes = new SortedSet<long>(entries);
        foreach (var index in indexes)
        {
            var leaf = index >= 0 && index < reader.Tree.Head.Size ? await reader.ReadLeafAsync(index, cancel) : null;
            if (leaf?.IsErasable == true) continue;
            throw Failure.NotDone(leaf is null
                ? Invariant($"The ledger has no entry {index}.")
                : Invariant($"Entry {index} ({leaf.Kind}) cannot be erased, because it establishes trust or records an erasure."));
        }

        foreach (var id in ids)
        {
            var full = await ledger.ResolveAsync(id, cancel) ?? throw Failure.NotDone();
            var found = await ledger.Ledger.FindEntriesAsync(reader, full, cancel);
            indexes.UnionWith(found);
            if (found.Count == 0)
                throw Failure.NotDone($"The ledger has no content of {full}. Only alarms and the events of ledger channels have entries.");
        }

        var tenants = new Dictionary<long, string>();
        foreach (var index in indexes) tenants[index] = (await reader.ReadLeafAsync(index, cancel)).Tenant;
        return indexes.ToLookup(index => tenants[index]);
    }
}
