using Massif.Cep;
using Massif.Events;
using Massif.Replicated.Alarms;
using Massif.Replicated.Casework;
using Massif.Replicated.Detection;
using Massif.Replicated.Modules;
using Massif.Replicated.Schedules;
using Massif.Replicated.Topics;

namespace Massif.Replicated.Erasures;

/// <summary>Removes what the replicated state of a tenant has derived from some erased events.</summary>
/// <remarks>
/// An alarm without other events is deleted. Any other loses what it has taken from single events, and the names in its key:
/// its other events may spell them differently, or have expired.
/// </remarks>
internal sealed class QuoteEraser(ModuleSet state, IReadOnlyList<AgreedRedaction> agreed)
{
    // The rules count an event whose edge's clock is ahead slightly after the agreed time of its batch.
    private const long ClampedNanoseconds = 1_000_000_000;

    private readonly ILookup<EventId, AgreedRedaction> _byBatch =
        agreed.Where(one => one.Redaction.Batch is not null).ToLookup(one => one.Redaction.Batch!.Batch);

    private readonly List<ErasedPeriod> _periods =
    [
        .. from one in agreed
           let batch = one.Redaction.Batch
           where batch is not null
           select new ErasedPeriod(batch.Batch.Edge, one.Redaction.Channel, one.First, one.Last + ClampedNanoseconds),
    ];

    private readonly AlarmStore _store = state.Get<AlarmTriage>().Store;
    private readonly AgreedIncidents _incidents = state.Get<AgreedIncidents>();
    private readonly Correlation _correlation = state.Get<Correlation>();
    private readonly Dictionary<AlarmId, IReadOnlyList<AlarmKeyField>> _shortenedKeys = []; // Empty for a deleted alarm.
    private readonly List<AlarmId> _unlinked = [];

    /// <summary>Returns the alarms that list no erased event, but have named a user or a lease from one.</summary>
    public List<AlarmId> Run()
    {
        var links = _incidents.EraseLinks(_periods);
        foreach (var id in _store.ListIds()) EraseFrom(id, links);
        foreach (var id in _correlation.Erase(IsErased, _shortenedKeys.Keys.ToHashSet())) _incidents.ForgetEntities(id);
        EraseCopiesInCases();
        state.Get<AgreedSchedules>().RunAgain();
        var places = agreed.SelectMany(one => one.Redaction.Indexes, (one, index) => (one.Redaction.Position, index)).ToHashSet();
        state.Get<AgreedRetained>().Erase(origin => places.Contains((origin.Position, origin.Index)));
        return _unlinked;
    }

    private static Alarm WithLinks(Alarm alarm, IEnumerable<EntityLink> links) =>
        alarm.Incident is { } incident ? alarm.MovedTo(incident, [.. links]) : alarm;

    private bool IsErased(EventId id) =>
        _byBatch[id with { Index = 0 }].Any(one => one.Redaction.Indexes.AsSpan().BinarySearch((ushort)id.Index) >= 0);

    // The table may have dropped the link long ago. A host shows its own name in every event, so there the times prove nothing.
    private bool IsErasedLeaseOrLogin(EntityLink link) => link.Source is "dhcp" or "vpn" or "login"
        && _periods.Exists(one => one.Channel == link.Channel && (one.Contains(link.First) || one.Contains(link.Last)));

    private void EraseFrom(AlarmId id, IReadOnlySet<(string Name, string Address)> links)
    {
        var revisions = _store.ReadRevisions(id);
        if (revisions.Exists(one => one.Events.Any(IsErased)))
        {
            EraseEvents(id, revisions);
        }
        else if (revisions.Exists(one => one.Links.Any(IsErasedLink)))
        {
            if (revisions.Exists(one => one.Links.Any(IsErasedLeaseOrLogin))) _unlinked.Add(id);
            _store.Replace(revisions.ConvertAll(one => WithLinks(one, one.Links.RemoveAll(IsErasedLink))));
            _incidents.ForgetEntities(id);
        }

        bool IsErasedLink(EntityLink link) =>
            (link.Channel.Length > 0 && links.Contains((link.Name, link.Address))) || IsErasedLeaseOrLogin(link);
    }

    private void EraseEvents(AlarmId id, List<Alarm> revisions)
    {
        if (revisions.TrueForAll(one => one.Events.All(IsErased)))
        {
            _store.Remove(id);
            _shortenedKeys[id] = [];
            return;
        }

        var keepsAddresses = _correlation.Rules.IsKeyedByEachEvent(revisions[0].RuleId);
        var remaining = revisions.ConvertAll(one => WithLinks(one.Without(IsErased, keepsAddresses), []));
        if (remaining[^1].Key.Length < revisions[^1].Key.Length) _shortenedKeys[id] = remaining[^1].Key;
        _store.Replace(remaining);
        _incidents.ForgetEntities(id);
    }

    // The copy itself stays, because a case is found through it.
    private void EraseCopiesInCases()
    {
        var files = state.Get<CaseFiles>();
        var keys = _shortenedKeys.ToDictionary(one => $"{one.Key}", one => one.Value.Select(part => part.Field).ToHashSet());
        foreach (var (id, _, file) in files.Parts.Where(part => part.File.Alarms.Any(copy => keys.ContainsKey(copy.Id))).ToList())
        {
            var copies = file.Alarms.Select(copy => keys.TryGetValue(copy.Id, out var fields)
                ? copy with { Key = new(copy.Key.Where(part => fields.Contains(part.Key))) }
                : copy);
            files.Put(id, file with { Alarms = [.. copies] });
        }
    }
}
