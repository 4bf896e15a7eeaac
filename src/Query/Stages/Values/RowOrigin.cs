using System.Collections.Immutable;
using Massif.Events;

namespace Massif.Query.Stages;

/// <summary>An event, and its position in the feed.</summary>
internal readonly record struct PlacedEvent(FeedPlace Place, EventId Id);

/// <summary>The events behind a row. Merging gives the same result in any order.</summary>
/// <param name="Events">The newest events, oldest first.</param>
/// <param name="Count">How many there are in all.</param>
/// <param name="NewCount">How many of them have arrived since the previous run.</param>
/// <param name="First">The time of the earliest, in nanoseconds since 1970 UTC.</param>
/// <param name="Last">The time of the latest.</param>
/// <param name="Channels">The channels of all events that had an effect on the row, ordered by name.</param>
/// <param name="Newest">The addresses, hosts and accounts of the newest event.</param>
/// <param name="IsReplayed">Whether all of them were replayed from old logs.</param>
internal sealed record RowOrigin(
    ImmutableArray<PlacedEvent> Events, long Count, long NewCount, long First, long Last, ImmutableArray<string> Channels,
    RaisingEvent Newest, bool IsReplayed)
{
    /// <summary>The most events that it lists, so that the result of a run fits in one post.</summary>
    public const int MaxEvents = 16;

    /// <summary>One more than a domain has. A row with so many has an unknown channel, which hides it from restricted readers.</summary>
    public const int MaxChannels = 17;

    /// <summary>Gets the fields that <see cref="Of"/> reads.</summary>
    public static FieldSet Reads { get; } = FieldSet.Of(
        EventField.Channel, EventField.Time, EventField.TimeObserved, EventField.Action, EventField.Outcome, EventField.Category,
        EventField.SourceAddress, EventField.UserName, EventField.DestinationUser, EventField.DestinationAddress, EventField.Host);

    /// <summary>Gets about the bytes that it occupies. Limits depend on it, so it never decreases in a merge.</summary>
    public long Weight => 512 + (48L * Events.Length);

    /// <summary>Gets how many of the events happened after the previous period that was searched. It is not stored.</summary>
    public long RecentCount { get; init; }

    /// <summary>Returns the origin of the row of one event.</summary>
    public static RowOrigin Of(in EventView view, PlacedEvent placed, long time, bool isNew) => new(
        [placed], 1, isNew ? 1 : 0, time, time, [EventText.Decode(view.Channel)], RaisingEvent.Of(view),
        IsReplayed: (view.Flags & EventFlags.Replayed) != 0);

    /// <summary>Returns the origin of a row that stands for two.</summary>
    public RowOrigin Merge(RowOrigin other) => WithEventsOf(other) with
    {
        Count = Count + other.Count,
        NewCount = NewCount + other.NewCount,
        RecentCount = RecentCount + other.RecentCount,
    };

    /// <summary>Lists the events of other rows too, without counting them again.</summary>
    public RowOrigin WithEventsOf(RowOrigin other) => WithChannelsOf(other) with
    {
        Events = MergeEvents(other.Events),
        First = Math.Min(First, other.First),
        Last = Math.Max(Last, other.Last),
        Newest = other.Events[^1].Place > Events[^1].Place ? other.Newest : Newest,
        IsReplayed = IsReplayed && other.IsReplayed,
    };

    /// <summary>Adds the channels of other rows, from which this one has got values.</summary>
    public RowOrigin WithChannelsOf(RowOrigin other) => other.Channels.All(Channels.Contains)
        ? this
        : this with { Channels = [.. Channels.Union(other.Channels).Order(StringComparer.Ordinal).Take(MaxChannels)] };

    private ImmutableArray<PlacedEvent> MergeEvents(ImmutableArray<PlacedEvent> others)
    {
        // A scan mostly goes forward, which needs no sorting.
        if (others is [var next] && next.Place > Events[^1].Place) return [.. Events.AsSpan()[(Events.Length / MaxEvents)..], next];
        return [.. Events.Concat(others).DistinctBy(one => one.Place).OrderBy(one => one.Place).TakeLast(MaxEvents)];
    }
}
