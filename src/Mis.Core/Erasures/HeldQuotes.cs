using System.Text.Json;
using Massif.Contracts;
using Massif.Events;
using Massif.Ledger;
using Massif.Replicated.Erasures;

namespace Massif.Mis.Core.Erasures;

/// <summary>Finds the batches whose erasure would make <see cref="QuoteSweep"/> erase the entry of an alarm on hold.</summary>
/// <remarks>The replicated state can check only the alarms that its store still has, whereas the ledger has them all.</remarks>
/// <param name="reader">The ledger.</param>
/// <param name="tenant">The name of the erasure's tenant.</param>
/// <param name="holds">Its holds. They include all that were added before the erasure, and are still in effect.</param>
internal sealed class HeldQuotes(LedgerReader reader, string tenant, IReadOnlyList<LegalHold> holds)
{
    /// <summary>Returns the votes, with <see cref="BatchFinding.Held"/> in place of those for such batches.</summary>
    /// <param name="votes">The votes.</param>
    /// <param name="erasure">The ledger entry of their erasure.</param>
    /// <param name="cancel">Cancels the reading.</param>
    /// <exception cref="LedgerGapException">The ledger is not available up to that entry.</exception>
    public async Task<List<BatchVote>> ApplyAsync(List<BatchVote> votes, long erasure, CancellationToken cancel)
    {
        var redactions = votes.Where(vote => vote.Line is not null)
            .Select(vote => (vote.Batch, Redaction: Redaction.Parse(vote.Line!)!))
            .Where(one => one.Redaction.Batch is not null).ToList();
        if (redactions.Count == 0) return votes;
        if (reader.Tree.Head.Size <= erasure) throw new LedgerGapException("the erasure is not sealed yet");

        var byBatch = redactions.ToLookup(one => one.Redaction.Batch!.Batch);
        var position = redactions.Min(one => one.Redaction.Position);
        var held = await FindHeldAsync(position, BatchesOf, cancel);
        return votes.ConvertAll(vote => held.Contains(vote.Batch) ? new(vote.Batch, BatchFinding.Held) : vote);

        IEnumerable<string> BatchesOf(EventId id) => byBatch[id with { Index = 0 }]
            .Where(one => one.Redaction.Indexes.Contains((ushort)id.Index)).Select(one => one.Batch);
    }

    private static IEnumerable<string> TextsOf(JsonElement alarm, string name) =>
        alarm.GetProperty(name).EnumerateArray().Select(one => one.GetString()!);

    private static long TimeOf(JsonElement alarm, string name, long unknown) =>
        Rfc3339.TryParse(alarm.GetProperty(name).GetString()!, out var time) ? time : unknown;

    private async Task<HashSet<string>> FindHeldAsync(
        ulong position, Func<EventId, IEnumerable<string>> batchesOf, CancellationToken cancel)
    {
        var held = new HashSet<string>();
        var quoted = new Dictionary<string, HashSet<string>>(); // By alarm, because its later revisions are erased too.
        var first = await reader.FindFirstAsync(leaf => leaf.Position >= position, cancel);
        await foreach (var entry in reader.ReadAsync(first, leaf => leaf.Kind == LeafKind.Alarm && leaf.Tenant == tenant, cancel))
        {
            if (entry.Body is not { } body) continue;
            using var json = JsonDocument.Parse(body.Data);
            var id = json.RootElement.GetProperty("id").GetString()!;
            var batches = quoted.GetValueOrDefault(id) ?? [];
            foreach (var text in TextsOf(json.RootElement, "events"))
                if (EventId.TryParse(text, out var listed)) batches.UnionWith(batchesOf(listed));
            if (batches.Count == 0) continue;
            quoted[id] = batches;
            if (IsHeld(json.RootElement)) held.UnionWith(batches);
        }

        return held;
    }

    private bool IsHeld(JsonElement alarm)
    {
        var (first, last) = (TimeOf(alarm, "first", unknown: 0), TimeOf(alarm, "last", unknown: long.MaxValue));
        var isReplayed = alarm.GetProperty("replayed").GetBoolean();
        var late = alarm.TryGetProperty("late_seconds", out var seconds) ? seconds.GetInt64() : 0;
        return holds.Any(hold => HeldAlarms.Covers(hold, TextsOf(alarm, "channels"), first, last, isReplayed, late));
    }
}
