using Massif.Events;

namespace Massif.Cep;

/// <summary>The data of one event in a window.</summary>
internal readonly record struct Occurrence
{
    /// <summary>Largest seq: a stream counts its batches from 1, and reaches this after 8,900 years at a thousand a second.</summary>
    public const ulong SeqMax = (1UL << (64 - IndexBits)) - 1;

    /// <summary>Its size in bytes.</summary>
    public const int Bytes = 40;

    /// <summary>The bit of <see cref="Value"/> for an event that has had no answer in its window.</summary>
    public const long OverdueBit = 1L << 2;

    private const int IndexBits = 16; // A batch has at most 2,048 events, so the highest bit is free for IsReplayed.
    private const int ReplayedBit = 1 << (IndexBits - 1);

    private const int TransitShift = 3; // In a rule that expects an answer, the steps and OverdueBit need only the lowest bits of Value.
    private const long StateMask = (1L << TransitShift) - 1;

    private readonly ulong _place;

    public Occurrence(long time, int stream, ulong seq, int index, uint count, long value)
    {
        (Time, Stream, Count, Value) = (time, stream, count, value);
        _place = (seq << IndexBits) | (ushort)index;
    }

    /// <summary>Gets the event time, nanoseconds since 1970 UTC, inside <see cref="EventTime"/>'s range.</summary>
    public long Time { get; init; }

    /// <summary>Gets the number of its stream and channel in the <see cref="StreamTable"/>.</summary>
    public int Stream { get; }

    /// <summary>
    /// Gets how many events it represents, at least 1. Where a rule counts different values: 1 for the latest event of a value, 0 for the
    /// others.
    /// </summary>
    public uint Count { get; init; }

    /// <summary>Gets what the rule remembers of it (see <see cref="EventValue"/>).</summary>
    public long Value { get; init; }

    /// <summary>Gets the seq of its batch.</summary>
    public ulong Seq => _place >> IndexBits;

    /// <summary>Gets the index in the batch.</summary>
    public int Index => (int)_place & (ReplayedBit - 1);

    /// <summary>Gets whether it is from an import. It is false below feature level 5, where the table tells.</summary>
    public bool IsReplayed
    {
        get => (_place & ReplayedBit) != 0;
        init => _place = value ? _place | ReplayedBit : _place & ~(ulong)ReplayedBit;
    }

    /// <summary>Gets how long after <see cref="Time"/> it arrived, in nanoseconds. It is 0 below feature level 5.</summary>
    public long Delay { get; init; }

    /// <summary>Gets when it arrived. Eviction follows this time, which no source can choose.</summary>
    public long Arrival => Time + Delay;

    /// <summary>Returns whether it has the time of another event and reached its edge earlier, whichever batch came first.</summary>
    public bool WinsTieWith(in Occurrence other) => Time == other.Time && Delay < other.Delay;

    /// <summary>The same in a rule that expects an answer, where <see cref="Arrival"/> can be the start of a wait.</summary>
    public bool WinsAnswerTieWith(in Occurrence other) => Time == other.Time && EdgeDelay < other.EdgeDelay;

    /// <summary>Gets the steps and the <see cref="OverdueBit"/>, in a rule that expects an answer.</summary>
    public long AnswerState => Value & StateMask;

    /// <summary>Gets whether it waits for an answer, in a rule that expects one.</summary>
    public bool IsWaiting => AnswerState == 1;

    /// <summary>Gets whether it has waited in vain, in a rule that expects an answer.</summary>
    public bool IsOverdue => (Value & OverdueBit) != 0;

    private long EdgeDelay => Delay - (Value >> TransitShift);

    /// <summary>Returns it with the start of its wait as arrival. <see cref="Value"/> keeps how much earlier it reached its edge.</summary>
    public Occurrence WaitingFrom(long now)
    {
        var waiting = ArrivedAt(now);
        var transit = Math.Clamp(waiting.Delay - Delay, 0, long.MaxValue >> TransitShift);
        return waiting with { Value = Value | (transit << TransitShift) };
    }

    /// <summary>Returns it with a time of arrival.</summary>
    public Occurrence ArrivedAt(long time) => this with { Delay = time <= Time ? 0 : (long)Math.Min((ulong)(time - Time), EventTime.Max) };

    /// <summary>Returns whether it both happened and arrived more than some nanoseconds before another event.</summary>
    public bool IsLongBefore(in Occurrence other, long span) => Time < other.Time - span && Arrival < other.Arrival - span;

    /// <summary>Returns whether it belongs to a step, from 0.</summary>
    public bool IsOfStep(int step) => (Value >> step & 1) != 0;
}

/// <summary>The range of event times that the engine uses.</summary>
internal static class EventTime
{
    /// <summary>Latest time, in the year 2116. Later times are changed to this one, so that adding a window cannot overflow.</summary>
    public const long Max = 1L << 62;

    /// <summary>Earliest time, in the year 1823.</summary>
    public const long Min = -Max;

    /// <summary>A time before every event, by more than any window.</summary>
    public const long Never = Min - (1L << 61);

    /// <summary>Returns when an event happened, limited to the range. A replayed one keeps its distance from the others.</summary>
    public static long Of(in EventView view) =>
        Math.Clamp((view.Flags & EventFlags.Replayed) == 0 ? view.EventTime : view.WindowTime, Min, Max);

    /// <summary>Returns the time at which an event counts below feature level 5, limited to the range.</summary>
    public static long ArrivalOf(in EventView view) => Math.Clamp(view.WindowTime, Min, Max);
}
