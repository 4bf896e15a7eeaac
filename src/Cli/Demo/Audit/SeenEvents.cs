using System.Runtime.InteropServices;
using Massif.Events;

namespace Massif.Cli;

/// <summary>Which events were seen, as numbers per batch, so that millions of them need little memory.</summary>
/// <remarks>
/// Within one incarnation of a spool, ids only increase (FIFO). Any other id is a repetition or out of order, and breaks a promise.
/// </remarks>
internal sealed class SeenEvents
{
    private readonly Dictionary<(string Edge, ulong Incarnation), Incarnation> _incarnations = [];

    /// <summary>Gets the number of distinct events.</summary>
    public long Count { get; private set; }

    /// <summary>Gets how many events came again or out of order.</summary>
    public long Repeated { get; private set; }

    /// <summary>Adds the next event; false if it comes again or out of order.</summary>
    public bool Add(EventId id)
    {
        if (!_incarnations.TryGetValue((id.Edge, id.Incarnation), out var one)) _incarnations.Add((id.Edge, id.Incarnation), one = new());
        if ((id.Seq, id.Index).CompareTo(one.Last) <= 0)
        {
            Repeated++;
            return false;
        }

        one.Last = (id.Seq, id.Index);
        CollectionsMarshal.GetValueRefOrAddDefault(one.Batches, id.Seq, out _)++;
        Count++;
        return true;
    }

    /// <summary>Returns how many events of the other ones are not here.</summary>
    public long Lacks(SeenEvents other) => other._incarnations.Sum(pair =>
        pair.Value.Batches.Sum(batch => (long)Math.Max(0, batch.Value - NumberIn(pair.Key, batch.Key))));

    /// <summary>Returns how many events here the other ones do not have, although they have later ones.</summary>
    public long Invents(SeenEvents other) => _incarnations.Sum(pair =>
    {
        var last = other._incarnations.TryGetValue(pair.Key, out var theirs) ? theirs.Last.Seq : ulong.MaxValue;
        return pair.Value.Batches.Where(batch => batch.Key <= last)
            .Sum(batch => (long)Math.Max(0, batch.Value - other.NumberIn(pair.Key, batch.Key)));
    });

    private int NumberIn((string Edge, ulong Incarnation) incarnation, ulong seq) =>
        _incarnations.TryGetValue(incarnation, out var one) ? one.Batches.GetValueOrDefault(seq) : 0;

    private sealed class Incarnation
    {
        public (ulong Seq, int Index) Last { get; set; } // Seqs begin with 1.

        public Dictionary<ulong, int> Batches { get; } = []; // Number of events by seq.
    }
}
