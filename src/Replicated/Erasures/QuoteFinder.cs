using Massif.Cep;
using Massif.Events;

namespace Massif.Replicated.Erasures;

/// <summary>Tells what an alarm has from some erased events.</summary>
internal sealed class QuoteFinder(IReadOnlyList<AgreedRedaction> agreed)
{
    private readonly ILookup<ulong, AgreedRedaction> _bySeq =
        agreed.Where(one => one.Redaction.Batch is not null).ToLookup(one => one.Redaction.Batch!.Batch.Seq);

    public bool IsErased(EventId id) => _bySeq.Contains(id.Seq) && _bySeq[id.Seq].Any(one =>
        one.Redaction.Batch!.Batch == id with { Index = 0 }
        && one.Redaction.Indexes.AsSpan().BinarySearch((ushort)id.Index) >= 0);

    /// <summary>Returns whether one of them was the first or the last to show a link.</summary>
    public bool IsSupplied(EntityLink link) => agreed.Any(one => one.Traces?.HasSupplied(link) == true);

    /// <summary>Returns whether an alarm lists one of them, or omits events of their period and names their user.</summary>
    public bool HasEvent(List<Alarm> revisions) => revisions.Exists(one => one.Events.Any(IsErased)) || OmitsEvent(revisions);

    public bool HasLink(List<Alarm> revisions) => revisions.Exists(one => one.Links.Any(IsSupplied));

    /// <summary>Returns whether an alarm names the user of one of them, at any time.</summary>
    public bool NamesUser(Alarm alarm) =>
        alarm.Key.Concat(alarm.Related).Any(field => agreed.Any(one => one.Traces?.HasUser(field.Value) == true));

    private bool OmitsEvent(List<Alarm> revisions)
    {
        var latest = revisions[^1];
        var listsAll = revisions.Count == latest.Revision && revisions.TrueForAll(one => one.EventsOmitted == 0);
        if (listsAll) return false;
        var values = latest.Key.Concat(latest.Related).Select(field => field.Value).ToList();
        return agreed.Any(one => one.Traces is { } traces
            && latest.First <= one.Last && latest.Last >= traces.First && values.Exists(traces.HasUser));
    }
}
