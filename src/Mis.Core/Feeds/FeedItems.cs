using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Core.Api;
using Massif.Query;

namespace Massif.Mis.Core;

/// <summary>Takes the items of the feed.</summary>
internal interface IFeedSink
{
    /// <summary>Begins an item. Returns the writer for its JSON; null if there is no room for another item.</summary>
    /// <param name="kind"><c>event</c>, <c>alarm</c> or <c>change</c>.</param>
    /// <param name="next">The place behind the item.</param>
    Utf8JsonWriter? Begin(string kind, FeedPlace next);

    /// <summary>Ends the item.</summary>
    void End();
}

/// <summary>Writes the items of the feed as JSON. Equal items give equal bytes at all correct replicas.</summary>
/// <param name="question">What the client wants and may read.</param>
/// <param name="cancel">Ends the work between two events, on each of which a condition can take long.</param>
internal sealed class FeedItems(FeedQuestion question, CancellationToken cancel)
{
    private readonly BatchUnpacker _unpacker = new();
    private readonly EventFilter? _where = question.Scope.Narrow(question.Where);

    /// <summary>Writes the items of an entry that are behind a place.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="place">The place; afterwards the one behind what was written.</param>
    /// <param name="sink">The destination.</param>
    /// <returns>False if the destination has no room for all of it.</returns>
    public bool TryWrite(in FoundEntry entry, ref FeedPlace place, IFeedSink sink)
    {
        var skipped = place.Position == entry.Position ? place.Index : 0;
        if (entry.Batch is { } batch)
        {
            if (!entry.IsImport && !TryWriteEvents(batch, entry, skipped, ref place, sink)) return false;
        }
        else if (skipped == 0)
        {
            var alarm = question.Content == OutputContent.Alarms ? Alarm.Read(entry.Data.Span) : null;
            var change = alarm is null ? PastDecision.FromJson(entry.Data.Span) : null;
            // The feed has each alarm once; the list of alarms shows how it grows.
            var isErased = entry.Erased is { } erased && alarm?.Events.Any(erased.IsErased) == true;
            if (alarm is null ? question.Scope.Allows(change!) : alarm.Revision == 1 && question.Scope.Allows(alarm) && !isErased)
            {
                if (sink.Begin(alarm is null ? "change" : "alarm", new(entry.Position, 1)) is not { } json) return false;
                if (alarm is null) json.WriteRawValue(change!.ToJson());
                else AlarmJson.Write(json, alarm);
                sink.End();
            }
        }

        place = new(entry.Position + 1, 0);
        return true;
    }

    private bool TryWriteEvents(DeliveredBatch batch, in FoundEntry entry, int skipped, ref FeedPlace place, IFeedSink sink)
    {
        var events = _unpacker.Unpack(batch.Batch.Bytes.Span, batch.Batch.UnpackedLength);
        if (!BatchReader.TryOpen(events, out var reader, out _)) return true; // A faulty edge made it. It has no events.
        var (count, position, cutoff) = (0, entry.Position, Lateness.CutoffOf(entry.Time, entry.DeadlineMilliseconds));
        foreach (var stored in reader)
        {
            cancel.ThrowIfCancellationRequested();
            while (entry.Missing is { } missing && Array.BinarySearch(missing, (ushort)count) >= 0) count++;
            var view = stored with { Cutoff = cutoff };
            if (count++ < skipped || _where?.Holds(view) == false) continue;
            var id = new EventId(batch.Stream.Edge, batch.Stream.Incarnation, batch.Seq, count - 1);
            if (entry.Erased?.IsErased(id) == true) continue;
            if (sink.Begin("event", new(position, count)) is not { } json) return false;
            EventJson.Write(json, view, id);
            sink.End();
            place = new(position, count);
        }

        return true;
    }
}
