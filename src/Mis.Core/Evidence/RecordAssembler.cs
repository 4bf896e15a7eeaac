using System.Buffers;
using Massif.Cep;
using Massif.Events;
using Massif.Ledger;
using Massif.Replicated.Evidence;
using Massif.Vault;

namespace Massif.Mis.Core.Evidence;

/// <summary>The parts of a batch that a core has, and the number of events in the whole batch.</summary>
internal sealed record FoundBatch(IReadOnlyList<BatchPart> Parts, int Events)
{
    /// <summary>Returns a whole batch; null if it is malformed.</summary>
    public static FoundBatch? Of(ReadOnlyMemory<byte> unpacked) =>
        BatchReader.TryOpen(unpacked.Span, out var events, out _) ? new([new(unpacked, default)], events.Count) : null;
}

/// <summary>Builds the plaintext of a record. The result is the same from the journal and from the archive (E2).</summary>
internal static class RecordAssembler
{
    /// <param name="domain">The name of the domain.</param>
    /// <param name="record">The draft.</param>
    /// <param name="find">Returns the batch of an event; null if this core lacks it.</param>
    public static async Task<PlainRecord> BuildAsync(string domain, StoredRecord record, Func<EventId, Task<FoundBatch?>> find)
    {
        var draft = record.Draft!;
        var alarms = draft.Alarms.Select(bytes => Alarm.Read(bytes)).ToList();
        var builder = new RecordBuilder(new(
            domain, record.Info.Id, record.Info.Requested, draft.Salt, [.. alarms.Select(EvidenceHandler.JsonOf)],
            alarms.DistinctBy(alarm => alarm.Id).Count(), alarms.Sum(alarm => (long)alarm.EventsOmitted), draft.AlarmsOnly));
        var listed = alarms.SelectMany(alarm => alarm.Events).Select(id => new EventRange(id, id)).ToHashSet();
        var writer = new EventJsonWriter();
        // The events of the alarms come first, so that a wide range cannot crowd them out.
        var batches = EventRange.Normalize(listed.Concat(draft.Events.Select(text => EventRange.Parse(text)!.Value)))
            .GroupBy(range => range.Batch);
        var ofAlarms = listed.Select(range => range.Batch).ToHashSet();
        foreach (var ranges in batches.OrderByDescending(ranges => ofAlarms.Contains(ranges.Key)))
        {
            if (draft.AlarmsOnly is null && !builder.IsFull && await find(ranges.Key) is { } batch)
            {
                Add(builder, writer, batch, ranges);
                continue;
            }

            foreach (var range in ranges)
                builder.AddMissing($"{range}", range.Last.Index == EventRange.BatchEnd ? 1 : range.Last.Index - range.First.Index + 1);
        }

        return builder.Build();
    }

    private static void Add(RecordBuilder builder, EventJsonWriter writer, FoundBatch batch, IGrouping<EventId, EventRange> ranges)
    {
        var wanted = new SortedDictionary<int, (long Time, byte[]? Json)>();
        foreach (var (first, last) in ranges)
        {
            var end = last.Index == EventRange.BatchEnd ? Math.Max(first.Index, batch.Events - 1) : last.Index;
            for (var index = first.Index; index <= end; index++) wanted[index] = default;
        }

        var json = new ArrayBufferWriter<byte>();
        foreach (var part in batch.Parts)
        {
            if (!BatchReader.TryOpen(part.Batch.Span, out var events, out _)) continue;
            var position = 0;
            foreach (var view in events)
            {
                var index = part.NumberOf(position++);
                if (!wanted.ContainsKey(index)) continue;
                json.ResetWrittenCount();
                writer.Write(json, view, ranges.Key with { Index = index });
                wanted[index] = (view.TryGetNumber(EventField.Time, out var time) ? time : view.TimeObserved, json.WrittenSpan.ToArray());
            }
        }

        foreach (var (index, (time, line)) in wanted)
            if (line is null || !builder.TryAdd(time, line)) builder.AddMissing($"{ranges.Key with { Index = index }}", 1);
    }
}
