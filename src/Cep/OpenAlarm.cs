using System.Collections.Immutable;
using Massif.Query;

namespace Massif.Cep;

/// <summary>An alarm whose attack may still go on: further events of its key belong to it.</summary>
/// <remarks>
/// Not every event makes a new revision. There is one when the count has doubled, or when a change is old enough: 2 seconds at first, and a
/// quarter of the time since the first revision later, up to 10 minutes. So a long attack makes few revisions, and each replica makes
/// the same.
/// </remarks>
/// <param name="table">The table that has it.</param>
/// <param name="key">The key, in the form of <see cref="RuleKey"/>.</param>
/// <param name="id">The id of the alarm.</param>
/// <param name="edges">The edges with events, ordered by name.</param>
/// <param name="channels">The channels of the events, ordered by name.</param>
internal sealed class OpenAlarm(
    KeyTable table, byte[] key, AlarmId id, ImmutableArray<string> edges, ImmutableArray<string> channels)
{
    /// <summary>Most events that a revision lists. Others are only counted.</summary>
    public const int EventsMax = 16;

    /// <summary>A revision lists the events of a counted alarm only if it has fewer entries than this before it.</summary>
    public const int AlarmsMax = 4;

    /// <summary>Most memory in bytes, without the key.</summary>
    public const int BytesMax = 380 + (EventsMax * Occurrence.Bytes);

    /// <summary>No time: nothing has changed since the last revision.</summary>
    public const long Never = long.MaxValue;

    private const long CountMax = 1L << 60;
    private const long SoonNanoseconds = 2_000_000_000, LateNanoseconds = 600_000_000_000;

    /// <summary>Gets the table that has it.</summary>
    public KeyTable Table { get; } = table;

    /// <summary>Gets the key.</summary>
    public byte[] Key { get; } = key;

    /// <summary>Gets the id of the alarm.</summary>
    public AlarmId Id { get; } = id;

    /// <summary>Gets the number of the last revision, from 1.</summary>
    public int Revision { get; set; } = 1;

    /// <summary>Gets the time of the first event.</summary>
    public long First { get; set; }

    /// <summary>Gets the time from which events continue it, with the seq and the index of the last event that raised it.</summary>
    public Occurrence Trigger { get; set; }

    /// <summary>Gets the alarm of the same key with the next earlier trigger; null if there is none.</summary>
    public OpenAlarm? Earlier { get; set; }

    /// <summary>Gets whether all its events are from imports.</summary>
    public bool IsReplayed { get; set; }

    /// <summary>Gets the timing of the next revision.</summary>
    public AlarmTiming Timing { get; set; }

    /// <summary>Gets when it was raised, in agreed time.</summary>
    public long Raised { get; init; }

    /// <summary>Gets all edges with events, ordered by name.</summary>
    public ImmutableArray<string> Edges { get; private set; } = edges;

    /// <summary>Gets the channels of all events, ordered by name.</summary>
    public ImmutableArray<string> Channels { get; private set; } = channels;

    /// <summary>Gets the event with the latest time.</summary>
    public Occurrence Latest { get; set; }

    /// <summary>Gets what the rule measured so far.</summary>
    public Amount Total { get; set; }

    /// <summary>Gets the count for the next revision. It is at least 1, also if negative values have used up a sum.</summary>
    public long Count => Math.Max(Total.Count, 1);

    /// <summary>Gets the count in the last revision.</summary>
    public long CountTold { get; set; }

    /// <summary>Gets when the next revision is due, in agreed time; <see cref="Never"/> if nothing has changed.</summary>
    public long Due { get; set; } = Never;

    /// <summary>Gets the events since the last revision.</summary>
    public List<Occurrence> Events { get; } = [];

    /// <summary>Gets how many more events there were since the last revision.</summary>
    public int EventsOmitted { get; set; }

    /// <summary>Gets whether the next revision need not wait.</summary>
    public bool HasDoubled => Count / 2 >= CountTold;

    /// <summary>Returns whether an event belongs to the attack.</summary>
    public bool Takes(in Occurrence item) =>
        item.Time <= Latest.Time + Table.Rule.CloseNanoseconds && item.Time > First - Table.Rule.WindowNanoseconds;

    /// <summary>Returns whether the attack was over before an event.</summary>
    public bool IsOverAt(in Occurrence item) => item.Time > Latest.Time + Table.Rule.CloseNanoseconds;

    /// <summary>Adds an event.</summary>
    /// <param name="item">The event.</param>
    /// <param name="count">What the rule has measured with it.</param>
    /// <param name="origin">Where it came from.</param>
    /// <param name="evidence">The evidence, if it is a counted alarm.</param>
    public void Add(in Occurrence item, Amount count, in EventOrigin origin, AlarmEvidence? evidence)
    {
        if (evidence is not null) (Edges, Channels) = (evidence.Edges.Aggregate(Edges, With), evidence.Channels.Aggregate(Channels, With));
        Edges = With(Edges, origin.Stream.Edge);
        Channels = With(Channels, origin.Channel);
        Total = count.Whole is > -CountMax and < CountMax ? count : new(Math.Sign(count.Whole) * CountMax);
        if (item.Time >= Latest.Time) Latest = item;
        if (Events.Count < (evidence is null ? EventsMax : AlarmsMax)) Events.Add(item);
        else EventsOmitted = int.CreateSaturating((long)EventsOmitted + (evidence?.Events.Length + evidence?.EventsOmitted ?? 1));
        IsReplayed &= item.IsReplayed || Table.Edge is not null;
    }

    /// <summary>Adds the edges and channels of an alarm whose events it counts from now on.</summary>
    public void TakeOriginsOf(OpenAlarm other)
    {
        (Edges, Channels) = (other.Edges.Aggregate(Edges, With), other.Channels.Aggregate(Channels, With));
        IsReplayed &= other.IsReplayed;
    }

    /// <summary>Sets when the next revision is due, for its first change at an agreed time.</summary>
    public void Schedule(long now)
    {
        var wait = Math.Clamp((now - Raised) / 4, SoonNanoseconds, LateNanoseconds);
        Due = Math.Min(now, EventTime.Max - wait) + wait;
    }

    private static ImmutableArray<string> With(ImmutableArray<string> names, string name) =>
        names.Contains(name) ? names : [.. names.Add(name).Order(StringComparer.Ordinal)];

    /// <summary>Begins the next revision, after the last one was made.</summary>
    public void Told()
    {
        (CountTold, Due, EventsOmitted) = (Count, Never, 0);
        Events.Clear();
    }
}
