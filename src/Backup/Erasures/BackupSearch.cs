using System.Text.Json;
using Massif.Admin;
using Massif.Archive;
using Massif.Archive.Search;
using Massif.Contracts;
using Massif.Events;
using Massif.Query.Erasures;

namespace Massif.Backup;

/// <summary>Finds the events of one tenant in a backup, with the positions by which an erasure names them.</summary>
/// <param name="backup">The backup.</param>
/// <param name="tenant">The tenant.</param>
internal sealed class BackupSearch(IErasableBackup backup, string tenant)
{
    private const int MaxEvents = 1_000_000; // As for the events on the cores.
    private const string IdField = "event.id";

    /// <summary>Returns the events that match a question, and that a selection takes.</summary>
    public List<EventToErase> Find(SearchQuestion question, WholeValues selection, CancellationToken cancel)
    {
        var (events, draft, encoded) = (new List<EventToErase>(), new EventDraft(), new EncodedEvent());
        var taken = new Dictionary<string, long>(); // Their own times, by ID.
        backup.ReadEach(tenant, question, archive =>
        {
            // An event comes either with its content or with its position.
            Export(archive, question, Select, cancel);
            if (taken.Count > 0) Export(archive, question with { OmitsContent = true }, Locate, cancel);
        });
        return events;

        void Select(JsonElement found)
        {
            EventJsonReader.Read(found, draft);
            encoded.Set(draft);
            if (selection.Take(encoded.View)) taken[found.GetProperty(IdField).GetString()!] = encoded.View.OwnTime;
            if (events.Count + taken.Count > MaxEvents)
                throw new BackupException("more than a million events match. Erase them in parts, with --since and --until");
        }

        void Locate(JsonElement found)
        {
            if (taken.Remove(found.GetProperty(IdField).GetString()!, out var own)) events.Add(Read(found) with { OwnTime = own });
        }
    }

    /// <summary>Returns how many of the events that a question has found are still there.</summary>
    public int CountRemaining(SearchQuestion question, List<EventToErase> events, CancellationToken cancel)
    {
        if (events.Count == 0) return 0;
        var (ids, remaining) = (events.Select(one => one.Id).ToHashSet(), 0);
        question = question.Between(events.Min(one => one.Position), events.Max(one => one.Position)) with { OmitsContent = true };
        backup.ReadEach(
            tenant, question, archive => Export(archive, question, found => remaining += ids.Contains(Read(found).Id) ? 1 : 0, cancel));
        return remaining;
    }

    private static void Export(ArchiveView archive, SearchQuestion question, Action<JsonElement> take, CancellationToken cancel) =>
        archive.Export(question with { Last = Math.Min(question.Last, archive.Range.Last) }, json => take(JsonElement.Parse(json)), cancel);

    private static EventToErase Read(JsonElement found) =>
        EventId.TryParse(found.GetProperty(IdField).GetString()!, out var id)
        && Rfc3339.TryParse(found.GetProperty("event.created").GetString()!, out var arrival)
            ? new(
                id, found.GetProperty(ErasureApi.PositionField).GetUInt64(),
                ErasedEvents.NameOf(found.GetProperty("massif.channel").GetString()!), arrival, arrival)
            : throw new BackupException("it has a malformed event");
}
