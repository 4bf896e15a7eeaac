using Massif.Archive;
using Massif.Archive.Search;
using Massif.Contracts;
using Massif.Ledger;
using Massif.Mis.Core.Ledgers;
using Massif.Query.Results;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>Computes one report from this core's ledger and archive, on the thread of a search.</summary>
/// <param name="scope">What it is about.</param>
/// <param name="ledger">The core's ledger.</param>
/// <param name="turn">Shares the processors with other searches.</param>
/// <param name="cancel">Ends it.</param>
internal sealed class AuditReportRun(ReportScope scope, CoreLedger ledger, ISearchTurn turn, CancellationToken cancel)
{
    private static readonly TimeSpan CatchUpTimeout = TimeSpan.FromSeconds(30), Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Returns the signed report as of a checkpoint.</summary>
    /// <exception cref="IOException">This core lacks something that the report needs.</exception>
    /// <exception cref="SearchException">The checkpoint is stale.</exception>
    public AuditReportResponse Create(long size, DateTimeOffset now, AgreedFacts state, EventArchive? archive)
    {
        WaitFor("ledger", () => ledger.Report(0).Size >= size && !ledger.Scrubber.MayKeepErased);
        var reader = ledger.Current.Reader;
        var seal = LeafAt(reader, size - 1);
        if (size < reader.Tree.Head.Size && scope.IsTooOld(LeafAt(reader, size).When, TimeProvider.System.GetUtcNow()))
            throw new SearchException("the checkpoint is too old; check the agreed time with: massif status");
        if (seal.When > now + CoreStorage.MaxAge)
            scope.Missing.Add("Agreed time is ahead, so the newest entries have wrong dates and are not counted. Run massif check.");
        var began = DescribeScope(LeafAt(reader, 0));

        turn.ReserveMemory();
        var entries = new LedgerFigures(scope, state);
        entries.ReadAsync(reader, size, turn.Yield, cancel).GetAwaiter().GetResult();

        var events = new EventFigures(scope);
        if (scope.FindPositions(seal.Position) is { } positions)
        {
            if (archive is null) throw new IOException("this core has no open archive");
            WaitFor("archive", () => archive.Range.Last >= seal.Position && ledger.Redactions.AreHiddenIn(scope.Tenant));
            // A channel that expires early must not hide the outages that the others show.
            var firstKept = scope.Channels.Select(channel => DescribeAbsent(channel, positions, reader, size)).ToList().Min();
            var since = new[] { firstKept, began }.Max();
            events.Read(archive, positions with { Turn = turn }, (since, new[] { scope.Until, seal.When }.Min()), cancel);
            events.FindMisdated(archive, positions with { Turn = turn }, entries.Positions, cancel);
        }
        else
        {
            scope.Missing.Add("Fewer than f + 1 cores stated that they keep an archive, so parts 1 to 3 lack all figures about events.");
        }

        var parts = AuditParts.Of(events, entries, new(scope, state, now));
        foreach (var table in parts.SelectMany(part => part.Tables).Where(table => table.IsCut))
        {
            if (table.IsExcerpt) scope.Notes.Add($"\"{table.Title}\" is an excerpt. For all records, run massif ledger ls.");
            else scope.Missing.Add($"\"{table.Title}\" was cut at a limit. A shorter period may fit.");
        }

        var summary =
            new AuditSummary(scope.Domain.Name, scope.Tenant.Name, scope.Since, scope.Until, seal.When, scope.Missing, scope.Notes);
        var document = new AuditDocument(summary, parts);
        var file = new AuditFile(reader.Tree.Head.Origin, document.ToHtml(), document.ToJson(), []);
        return new(file.Page, file.Data, ledger.SignNote(file.Origin, file.Note, seal.When));
    }

    /// <summary>Notes what the report cannot cover, and returns when the ledger began.</summary>
    private DateTimeOffset DescribeScope(Leaf first)
    {
        var began = AuditTable.TextOf(first.When);
        if (first.When > scope.Since && first.NumberAt(0) == 1) scope.Notes.Add($"The domain began to record at {began}.");
        else if (first.When > scope.Since) scope.Missing.Add($"The ledger begins at {began}. Parts 2, 4 and 5 lack what happened before.");
        foreach (var core in scope.Domain.Replicas.Select(core => core.Id).Except(scope.Storage.Select(one => one.Core)))
            scope.Notes.Add($"The report has no statement of {core} about its archive.");
        if (!scope.Tenant.IsDefault) scope.Notes.Add("Outages of the provider's nodes, and its own settings, are not included.");
        else if (scope.Domain.Tenants.Count > 0) scope.Notes.Add("Other tenants are not included.");
        return first.When;
    }

    /// <summary>Notes if the events of a channel are absent for a part of the period, and returns from when they are there.</summary>
    private DateTimeOffset DescribeAbsent(string channel, SearchQuestion positions, LedgerReader reader, long size)
    {
        var absent = positions.Expired!.Of(channel).Select(hole => hole.Last).Append(positions.FirstOf(channel) - 1).Max();
        if (absent == 0) return scope.Since;
        var index = reader.FindFirstAsync(leaf => leaf.Position >= absent, cancel).GetAwaiter().GetResult();
        var end = LeafAt(reader, Math.Min(index, size - 1)).When;
        if (end < scope.Since) return scope.Since;
        scope.Missing.Add($"Events up to {AuditTable.TextOf(end)} in {ReportScope.NameOf(channel)} have expired, were deleted early, "
            + "or are on too few cores. Parts 1 and 2 lack them, so an hour that had no others appears without events.");
        return end;
    }

    private Leaf LeafAt(LedgerReader reader, long index) => reader.ReadLeafAsync(index, cancel).GetAwaiter().GetResult();

    private void WaitFor(string what, Func<bool> isReady)
    {
        turn.Release();
        for (var waited = TimeSpan.Zero; !isReady(); waited += Pause)
        {
            if (waited > CatchUpTimeout) throw new IOException($"the {what} of this core is behind");
            cancel.WaitHandle.WaitOne(Pause);
            cancel.ThrowIfCancellationRequested();
        }

        turn.Yield();
    }
}
