using Massif.Cep;
using Massif.Events;
using Massif.Replicated.Alarms;
using Massif.Replicated.Casework;
using Massif.Replicated.Detection;
using Massif.Replicated.Modules;
using Massif.Replicated.Topics;

namespace Massif.Replicated.Erasures;

/// <summary>Removes what the replicated state of a tenant has derived from some erased events.</summary>
/// <remarks>
/// An alarm without other events is deleted. Any other keeps its key, which its other events have too, and loses what it has
/// taken from single events.
/// </remarks>
internal sealed class QuoteEraser(ModuleSet state, IReadOnlyList<AgreedRedaction> agreed)
{
    // The rules count an event whose edge's clock is ahead slightly after the agreed time of its batch.
    private const long ClampedNanoseconds = 1_000_000_000;

    private readonly ILookup<EventId, AgreedRedaction> _byBatch =
        agreed.Where(one => one.Redaction.Batch is not null).ToLookup(one => one.Redaction.Batch!.Batch);

    private readonly AlarmStore _store = state.Get<AlarmTriage>().Store;
    private readonly AgreedIncidents _incidents = state.Get<AgreedIncidents>();
    private readonly HashSet<AlarmId> _deleted = [];

    public void Run()
    {
        var links = _incidents.EraseLinks(
        [
            .. from batch in _byBatch
               from one in batch
               select new ErasedPeriod(batch.Key.Edge, one.Redaction.Channel, one.First, one.Last + ClampedNanoseconds),
        ]);
        foreach (var id in _store.ListIds()) EraseFrom(id, links);
        state.Get<Correlation>().Erase(IsErased, _deleted);
        EraseCopiesInCases();
        var places = agreed.SelectMany(one => one.Redaction.Indexes, (one, index) => (one.Redaction.Position, index)).ToHashSet();
        state.Get<AgreedRetained>().Erase(origin => places.Contains((origin.Position, origin.Index)));
    }

    private bool IsErased(EventId id) =>
        _byBatch[id with { Index = 0 }].Any(one => one.Redaction.Indexes.AsSpan().BinarySearch((ushort)id.Index) >= 0);

    private void EraseFrom(AlarmId id, IReadOnlySet<(string Name, string Address)> links)
    {
        var revisions = _store.ReadRevisions(id);
        var listsErased = revisions.Exists(one => one.Events.Any(IsErased));
        if (!listsErased && !revisions.Exists(one => one.Links.Any(IsErasedLink))) return;
        if (listsErased && revisions.TrueForAll(one => one.Events.All(IsErased)))
        {
            _store.Remove(id);
            _deleted.Add(id);
            return;
        }

        _store.Replace(revisions.ConvertAll(one => listsErased ? one.Without(IsErased) : WithoutLinks(one)));
        _incidents.ForgetEntities(id);

        bool IsErasedLink(EntityLink link) => link.Channel.Length > 0 && links.Contains((link.Name, link.Address));

        Alarm WithoutLinks(Alarm one) =>
            one.Incident is { } incident ? one.MovedTo(incident, one.Links.RemoveAll(IsErasedLink)) : one;
    }

    // The copy itself stays, because a case is found through it.
    private void EraseCopiesInCases()
    {
        var (files, ids) = (state.Get<CaseFiles>(), _deleted.Select(id => $"{id}").ToHashSet());
        foreach (var (id, _, file) in files.Parts.Where(part => part.File.Alarms.Any(copy => ids.Contains(copy.Id))).ToList())
            files.Put(id,
                file with { Alarms = [.. file.Alarms.Select(copy => ids.Contains(copy.Id) ? copy with { Key = [] } : copy)] });
    }
}
