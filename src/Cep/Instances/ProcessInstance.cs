using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The stream and channel of events, shared by the cases that refer to them.</summary>
internal sealed class InstanceOrigin(EventOrigin origin)
{
    public EventOrigin Value => origin;

    public SourceStream Stream => origin.Stream;

    /// <summary>Gets the channel as a list, which most cases can share.</summary>
    public ImmutableArray<string> Channels { get; } = [origin.Channel];
}

/// <summary>Refers to an event by its origin, and by its batch and index in one number.</summary>
internal readonly record struct EventLink(InstanceOrigin Origin, ulong Place)
{
    public EventId Id => new(Origin.Stream.Edge, Origin.Stream.Incarnation, Place >> 16, (ushort)Place);

    public static EventLink To(InstanceOrigin origin, ulong seq, int index) => new(origin, (seq << 16) | (ushort)index);

    public static (ulong Seq, ushort Index) Split(ulong place) => (place >> 16, (ushort)place);
}

/// <summary>An event of a case.</summary>
/// <param name="Link">Its identity.</param>
/// <param name="Time">Its event time.</param>
/// <param name="Arrived">The agreed time when it was correlated, or until which it waits because it is late.</param>
/// <param name="Value">See <see cref="ActivityOfEvent"/>.</param>
/// <param name="Count">How many events it represents.</param>
internal readonly record struct InstanceEvent(EventLink Link, long Time, long Arrived, long Value, uint Count)
{
    /// <summary>Gets the activity as the current version of the process numbers it.</summary>
    public int Activity => (byte)Value;

    public long Person => Value & ~0xFFL;

    /// <summary>Gets whether it is from an import. It is false below feature level 5, where the table tells.</summary>
    public bool IsReplayed { get; init; }
}

/// <summary>A prediction that has neither come true nor been withdrawn, with the count of its case at the time.</summary>
internal readonly record struct Prediction(AlarmId Id, int Goal, ProcessFindingKind Kind, int Steps, long Count);

/// <summary>What is known of a case besides its position.</summary>
[Flags]
internal enum InstanceMarks : byte
{
    None = 0,
    Finished = 1,
    Deviated = 2,
    Violated = 4,

    /// <summary>A rule change made its position unreliable, so it reports no deviations.</summary>
    Uncertain = 8,
    Expired = 16,

    /// <summary>All its events are from imports.</summary>
    Replayed = 32,
}

/// <summary>The state of one run through a process, which users know as its case.</summary>
internal sealed class ProcessInstance(byte[] key, long number, ProcessVersion version, string owner)
{
    /// <summary>Limits on the lists of a case.</summary>
    public const int TrailMax = 8, HeldMax = 4, PersonsPerActivity = 8;

    private ModelPosition _position = new() { Net = ModelPosition.New };
    private ProcessInstance? _nextInSlot;
    private Links _trail;
    private int _arrayBytes = key.Length; // Kept here, because reading the length of each array would be a cache miss.

    public byte[] Key => key;

    /// <summary>Gets the hash of the key, which differs between replicas.</summary>
    public int Hash { get; } = KeyHash.Of(key);

    public ref ProcessInstance? NextInSlot => ref _nextInSlot;

    /// <summary>Gets a number that is unique in its process, which breaks ties.</summary>
    public long Number => number;

    public ProcessVersion Version { get; set; } = version;

    public ProcessModel Model => Version.Model;

    /// <summary>Gets or sets the edge that began it, whose share of the memory it uses.</summary>
    public string Owner { get; set; } = owner;

    public ref ModelPosition Position => ref _position;

    public InstanceMarks Marks { get; set; }

    public byte LastActivity { get; set; }

    public long First { get; set; }

    public long Last { get; set; }

    /// <summary>Gets or sets the number of activities so far.</summary>
    public long Count { get; set; }

    /// <summary>Gets the first event and the latest ones.</summary>
    public Span<EventLink> Trail => _trail[..(int)Math.Min(Count, TrailMax)];

    /// <summary>Gets or sets the channels of all its events, ordered by name.</summary>
    public ImmutableArray<string> Channels { get; set; } = [];

    /// <summary>Gets or sets who did what: the hash of a person, plus the number of the activity in the case's own version.</summary>
    public long[] Persons { get; set => field = Counted(field, value, 8); } = [];

    /// <summary>Gets or sets the deadline of each goal that waits for a response; empty until one does.</summary>
    public long[] Deadlines { get; set => field = Counted(field, value, 8); } = [];

    public Prediction[] Predictions { get; set => field = Counted(field, value, 48); } = [];

    /// <summary>Gets or sets the events that wait for the grace period, in the order of their times; null if there are none.</summary>
    public List<InstanceEvent>? Held { get; set; }

    /// <summary>Gets or sets the agreed time at which to look at <see cref="Held"/> again.</summary>
    public long Release { get; set; }

    /// <summary>Gets or sets how much later its timers fire, because its newest event was late. It is 0 below feature level 5.</summary>
    public long Lag { get; set; }

    /// <summary>Gets or sets what late events need; null below feature level 5, and for the rest of a case that has outgrown it.</summary>
    public InstanceHistory? History { get; set; }

    /// <summary>Gets or sets a time that is not after its next timer, with the lag. Most events leave this alone.</summary>
    public long Due { get; set; } = long.MaxValue;

    /// <summary>Gets the size that counts toward <see cref="CorrelationLimits.InstanceBytes"/>. Eviction depends on this formula.</summary>
    public int Bytes => 448 + _arrayBytes + (Held is null ? 0 : 128 + (96 * Math.Max(0, Held.Count - HeldMax))) + (History?.Bytes ?? 0);

    public bool IsRunning => !Is(InstanceMarks.Finished | InstanceMarks.Expired);

    public bool Is(InstanceMarks mark) => (Marks & mark) != 0;

    public bool Predicts(int goal, ProcessFindingKind kind)
    {
        foreach (var prediction in Predictions)
            if (prediction.Goal == goal && prediction.Kind == kind) return true;
        return false;
    }

    /// <summary>Records an event as evidence.</summary>
    public void Add(in InstanceEvent item, int activity)
    {
        var own = item.Link.Origin.Channels;
        if (Count++ == 0) (First, Last, Channels) = (item.Time, item.Time, own);
        (First, Last, LastActivity) = (Math.Min(First, item.Time), Math.Max(Last, item.Time), (byte)activity);
        if (Channels != own && !Channels.Contains(own[0])) Channels = Channels.Add(own[0]).Sort(StringComparer.Ordinal);
        if (Count > TrailMax) Trail[2..].CopyTo(Trail[1..]);
        Trail[^1] = item.Link;
    }

    /// <summary>Continues at a position of another model, and forgets what only has a meaning in the old one.</summary>
    public void MoveTo(ProcessVersion next, ModelPosition position) =>
        (Version, _position, Persons, Deadlines, LastActivity) = (next, position, [], [], 0);

    private T[] Counted<T>(T[] before, T[] after, int itemBytes)
    {
        _arrayBytes += itemBytes * (after.Length - before.Length);
        return after;
    }

    [InlineArray(TrailMax)]
    private struct Links
    {
        private EventLink _first;
    }
}
