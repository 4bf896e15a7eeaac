using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Cold;
using Massif.Mis.Core.Healing;

namespace Massif.Backup;

/// <summary>Repeats in a restored domain the later erasures that its ledger lacks.</summary>
/// <param name="session">The domain, whose directory has recorded them.</param>
/// <param name="manifest">The backup.</param>
/// <param name="lastPosition">The last position that was restored. The domain gives the later ones to other events.</param>
internal sealed class ErasureReplay(DomainSession session, Manifest manifest, ulong lastPosition)
{
    private const string Reason = "Repeated after the restore of an earlier backup";
    private const long Second = 1_000_000_000;

    private int _unmatched;

    /// <summary>Erases the events, and waits until they are hidden. Returns false if searches may still find some.</summary>
    /// <exception cref="IOException">The ledger or the domain directory cannot be read.</exception>
    public async Task<bool> RunAsync(CancellationToken cancel)
    {
        var notes = new SavedErasures(session.Home).Read(manifest.Attestation.Time);
        if (notes.Count == 0) return true;
        var isDone = true;
        foreach (var own in (await FindDueAsync(notes, cancel)).GroupBy(one => one.Tenant, one => one.Events))
        {
            // A tenant that is newer than the backup has no events.
            if (session.Domain.TenantAt((ushort)own.Key) is not { IsRemoved: false } tenant) continue;
            var batches = own.GroupBy(one => (one.Position, one.Channel))
                .Select(alike => alike.First() with { Indexes = [.. alike.SelectMany(one => one.Indexes).Distinct().Order()] });
            isDone &= await TryEraseAsync(tenant.Name, [.. batches], cancel);
        }

        if (_unmatched == 0) return isDone;
        session.Say($"WARNING: {BackupSummary.Count(_unmatched, "event was", "events were")} erased after another restore or "
            + "recovery, and no seal shows whether this backup has them. Search for them, and erase them again.");
        return isDone;
    }

    private static async Task<SealedBatch?> FindSealedAsync(LedgerReader reader, ulong position, CancellationToken cancel)
    {
        var (_, batches) = await reader.ReadSealsAsync(position, cancel).FirstOrDefaultAsync(cancel);
        return batches?.FirstOrDefault(one => one.Position == position);
    }

    private async Task<List<(int Tenant, ErasedEvents Events)>> FindDueAsync(List<ErasureNote> notes, CancellationToken cancel)
    {
        using var client = session.Connect();
        var ledger = new LedgerClient(client, session.Domain);
        var reader = await ledger.OpenAsync(await ledger.GetCheckpointAsync(cancel), cancel);
        var (done, _) = await RedactionMark.ReadAsync(reader, manifest.Redactions, reader.Tree.Head.Size, cancel);
        var due = new List<(int, ErasedEvents)>();
        foreach (var note in notes)
        {
            foreach (var one in note.Redactions.Where(one => one.Position <= lastPosition))
            {
                var indexes = one.Indexes.Except(done.At(one.Position).SelectMany(earlier => earlier.Indexes)).ToList();
                if (indexes.Count == 0) continue;
                if (note.Origin != manifest.Point.Origin && !await IsSameBatchAsync(reader, one, cancel)) continue;
                var second = one.Batch?.Time / Second ?? note.Time.ToUnixTimeSeconds();
                due.Add((note.Tenant, new(one.Position, one.Channel, second, [.. indexes])));
            }
        }

        return due;
    }

    // Under another origin, the position may have had other events.
    private async Task<bool> IsSameBatchAsync(LedgerReader reader, Redaction erased, CancellationToken cancel)
    {
        if (erased.Batch is { } batch && await FindSealedAsync(reader, erased.Position, cancel) is { } restored)
            return (batch.Batch, batch.Time) == (restored.Batch, restored.Time);

        // A batch that was ordered after the backup is not in it.
        var isLater = erased.Batch?.Time / Second > manifest.Attestation.Time.ToUnixTimeSeconds();
        if (!isLater || erased.Position > (ulong)manifest.Point.Position) _unmatched += erased.Indexes.Length;
        return false;
    }

    private async Task<bool> TryEraseAsync(string tenant, List<ErasedEvents> batches, CancellationToken cancel)
    {
        var events = BackupSummary.Count(batches.Sum(batch => batch.Indexes.Length), "event", "events");
        try
        {
            using var own = session.In(tenant);
            await own.EraseAsync(Reason, batches, cancel);
            session.Show($"Erased {events} again.");
            return true;
        }
        catch (OperationException failure)
        {
            foreach (var line in failure.Lines) session.Say(line);
            session.Say($"The restore has brought back {events} that had been erased. Resolve that, and run this command again.");
            return false;
        }
    }
}
