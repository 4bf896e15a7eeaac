using Massif.Reb.Protocol;

namespace Massif.Reb.Protocols.Broadcast;

/// <summary>Finds incarnations that stand still although their source has more: no replica has the batch that comes next.</summary>
/// <remarks>A source says once a second how far its spool goes while its batches wait. One that says nothing may be off.</remarks>
internal sealed class StreamWatch
{
    private const int StandstillMs = 10_000;
    private const int SaidLatelyMs = 5_000;
    private const int LookMs = 1_000;

    private readonly Dictionary<(StreamId Stream, ulong Machine), Stream> _streams = [];
    private readonly List<StreamTip> _tips = [];
    private Instant _look;

    /// <summary>Gets the batches for which incarnations have waited for ten seconds.</summary>
    public IReadOnlyList<Tip> Missing { get; private set; } = [];

    /// <summary>Returns the last seq that a source said to have in the spool of an incarnation; 0 if it said nothing of it.</summary>
    public ulong NewestOf(StreamIncarnation incarnation) =>
        _streams.TryGetValue(PlaceOf(incarnation), out var stream) && stream.Incarnation == incarnation ? stream.Newest : 0;

    /// <summary>A source says how far its spool goes, and whether it is holding the batches back (R15), which is no stall.</summary>
    public void OnBacklog(StreamIncarnation incarnation, ulong newest, Instant now, bool isHeld = false)
    {
        var (place, other) = (PlaceOf(incarnation), PlaceOf(incarnation with { Number = incarnation.Number + 1 }));
        if (!_streams.TryGetValue(place, out var stream) || stream.Incarnation != incarnation) stream = new(incarnation, now);
        (stream.Newest, stream.Said) = (newest, now);
        if (isHeld) stream.Since = now;
        _streams[place] = stream;
        // An edge with one machine also begins even and odd incarnations, and says nothing more of those that have ended.
        if (_streams.TryGetValue(other, out var old) && old.Said.PlusMilliseconds(SaidLatelyMs) < now) _streams.Remove(other);
    }

    /// <summary>Looks at the streams, at most once a second.</summary>
    public void Look(ReliableBroadcast core, Instant now)
    {
        if (now < _look || (_streams.Count == 0 && Missing.Count == 0)) return;
        _look = now.PlusMilliseconds(LookMs);
        _tips.Clear();
        core.CopyTips(_tips);
        var delivered = _tips.ToDictionary(tip => tip.Incarnation, tip => tip.Delivered);
        var missing = new List<Tip>();
        foreach (var stream in _streams.Values)
        {
            var last = delivered.GetValueOrDefault(stream.Incarnation);
            if (last != stream.Delivered || stream.Newest <= last || stream.Said.PlusMilliseconds(SaidLatelyMs) < now)
                (stream.Delivered, stream.Since) = (last, now);
            if (stream.Since.PlusMilliseconds(StandstillMs) <= now) missing.Add(new(stream.Incarnation, last + 1));
        }

        Missing = missing;
    }

    // The machines of a paired edge have even and odd incarnations at the same time (docs/operate/paired-edges.md).
    private static (StreamId Stream, ulong Machine) PlaceOf(StreamIncarnation incarnation) => (incarnation.Stream, incarnation.Number & 1);

    private sealed class Stream(StreamIncarnation incarnation, Instant since)
    {
        public StreamIncarnation Incarnation => incarnation;

        public ulong Newest { get; set; }

        public Instant Said { get; set; } = since;

        public ulong Delivered { get; set; }

        public Instant Since { get; set; } = since;
    }
}
