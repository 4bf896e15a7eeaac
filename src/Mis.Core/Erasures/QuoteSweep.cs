using System.Text.Json;
using Massif.Events;
using Massif.Ledger;
using Massif.Mis.Core.Ledgers;
using Massif.Replicated.Erasures;

namespace Massif.Mis.Core.Erasures;

/// <summary>The entries of the ledger whose bodies quote erased events.</summary>
/// <param name="Through">The last redaction that it covers.</param>
/// <param name="Entries">Their indexes, newest first. In that order, a sweep that is repeated finds those that are left.</param>
internal sealed record QuoteSweep(long Through, List<long> Entries)
{
    /// <summary>Finds the entries of erased events, and each alarm's revisions from the first that lists one.</summary>
    /// <param name="reader">The ledger.</param>
    /// <param name="redactions">All redactions.</param>
    /// <param name="after">The redaction up to which that has been done; less than the last.</param>
    /// <param name="state">Has the audit records to erase, and the alarms that have lost values. All revisions of those count.</param>
    /// <param name="cancel">Cancels the reading.</param>
    /// <exception cref="LedgerGapException">A tile is not available.</exception>
    public static async Task<QuoteSweep> RunAsync(
        LedgerReader reader, Redactions redactions, long after, ErasureState state, CancellationToken cancel)
    {
        var through = redactions.Last!.Value;
        var naming = state.Erasures
            .Where(one => one is { Quotes: not null, Batches.Count: 0 } && one.Record.Redacted > after && one.Record.Redacted <= through)
            .ToList();
        // An alarm that a decision names can be older than the events.
        var position = naming.Exists(one => one.Quotes!.Alarms.Count > 0)
            ? 0
            : redactions.All.Where(one => one.Leaf > after).Select(one => one.Position).DefaultIfEmpty(ulong.MaxValue).Min();
        var first = await reader.FindFirstAsync(leaf => leaf.Position >= position, cancel);
        var entries = new List<long>();

        // Two tenants can have alarms with the same ID.
        var tenants = redactions.All.DistinctBy(one => one.Leaf).ToDictionary(one => one.Leaf, one => one.TenantName);
        foreach (var erasure in naming)
        {
            var tenant = tenants[erasure.Record.Redacted] = (await reader.ReadLeafAsync(erasure.Record.Redacted, cancel)).Tenant;
            foreach (var named in erasure.Quotes!.AuditRecords)
                if (TenantRecords.Is(await reader.ReadAsync(named.Entry, cancel), named, tenant)) entries.Add(named.Entry);
            foreach (var named in erasure.Quotes.Decisions ?? [])
                if (TenantRecords.IsDecision(await reader.ReadLeafAsync(named.Entry, cancel), named, tenant)) entries.Add(named.Entry);
        }

        var alarms = state.Unlinked.Where(one => one.Redaction > after && one.Redaction <= through)
            .Select(one => (Tenant: tenants.GetValueOrDefault(one.Redaction), one.Id)).ToHashSet();
        await foreach (var (index, leaf, body) in reader.ReadAsync(first, MayQuote, cancel))
        {
            if (index > through) break;
            if (body is { Data: var data } && (leaf.Kind == LeafKind.Event || Quotes(leaf.Tenant, data))) entries.Add(index);
        }

        entries.Reverse();
        return new(through, entries);

        // A redaction without its batch has not been checked against the tenant.
        bool MayQuote(Leaf leaf) => leaf.Kind == LeafKind.Alarm || (leaf.Kind == LeafKind.Event
            && redactions.At(leaf.Position).Any(one => one.Batch is not null && one.Indexes.Contains((ushort)leaf.NumberAt(1))));

        // Later revisions repeat what the first has taken from its events.
        bool Quotes(string tenant, ReadOnlyMemory<byte> alarm)
        {
            using var json = JsonDocument.Parse(alarm);
            var id = json.RootElement.GetProperty("id").GetString()!;
            var events = json.RootElement.GetProperty("events").EnumerateArray();
            if (events.Any(one => EventId.TryParse(one.GetString()!, out var listed) && redactions.IsErased(listed)))
                alarms.Add((tenant, id));
            return alarms.Contains((tenant, id));
        }
    }

    /// <summary>
    /// Returns up to so many of the first entries whose bodies a copy still has, and forgets those before them.
    /// </summary>
    public List<long> ListRemaining(LedgerFiles files, int count)
    {
        while (Entries.Count > 0)
        {
            var page = Entries.GetRange(0, Math.Min(count, Entries.Count));
            var stored = page.Select(index => index / Tile.FullWidth).Distinct()
                .SelectMany(bundle => files.ReadBodies(bundle, ofSeals: false)).Select(body => body.Index).ToHashSet();
            if (page.FindAll(stored.Contains) is [_, ..] remaining) return remaining;
            Entries.RemoveRange(0, page.Count);
        }

        return [];
    }
}
