using System.Collections.ObjectModel;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Query;
using Massif.Query.Results;
using Massif.Query.Stages;

namespace Massif.Archive.Search;

/// <summary>What a search returns.</summary>
public enum SearchResult : byte
{
    /// <summary>The events.</summary>
    Events,

    /// <summary>How many there are.</summary>
    Count,

    /// <summary>The values of a field, and how many events have each.</summary>
    Values,

    /// <summary>How many events are in each part of the time.</summary>
    Times,

    /// <summary>The rows of a query in SQL.</summary>
    Rows,

    /// <summary>The rows of stages.</summary>
    Table,

    /// <summary>The fields that the events have.</summary>
    Fields,
}

/// <summary>A question to the archive. Every replica that has the positions gives the same answer.</summary>
/// <param name="First">The first position of the feed to look at.</param>
/// <param name="Last">The last one.</param>
public sealed record SearchQuestion(ulong First, ulong Last)
{
    /// <summary>Gets what it returns.</summary>
    public SearchResult Result { get; init; }

    /// <summary>Gets the first position for the events of some channels; <see cref="First"/> is that of all others.</summary>
    public IReadOnlyDictionary<string, ulong> Channels { get; init; } = ReadOnlyDictionary<string, ulong>.Empty;

    /// <summary>
    /// Gets the positions to leave out, so that archives with different holes agree; null to search what is there.
    /// </summary>
    public ExpiredRanges? Expired { get; init; }

    /// <summary>Gets the condition for events; null for all.</summary>
    public EventFilter? Where { get; init; }

    /// <summary>Gets the clock of <see cref="Since"/>, <see cref="Until"/> and the intervals of <see cref="SearchResult.Times"/>.</summary>
    public EventClock Clock { get; init; }

    /// <summary>Gets the earliest time of an event, in nanoseconds since 1970 UTC.</summary>
    public long Since { get; init; } = long.MinValue;

    /// <summary>Gets the time before which events are.</summary>
    public long Until { get; init; } = long.MaxValue;

    /// <summary>Gets whether the newest events come first.</summary>
    public bool NewestFirst { get; init; }

    /// <summary>Gets the place from which events are returned, in the order that is asked for; null for the beginning.</summary>
    /// <remarks>In the order of time, it applies only to the events at the first instant of the range.</remarks>
    public FeedPlace? From { get; init; }

    /// <summary>Gets the field for <see cref="SearchResult.Values"/>.</summary>
    public SearchField Field { get; init; } = EventField.Host;

    /// <summary>Gets the field by whose most frequent values <see cref="SearchResult.Times"/> are split; null for none.</summary>
    public SearchField? SplitBy { get; init; }

    /// <summary>Gets the field by which <see cref="SearchResult.Events"/> are sorted; null for the order of the clock.</summary>
    public SearchField? SortBy { get; init; }

    /// <summary>Gets whether only the likely top values are counted if there are very many.</summary>
    public bool MayEstimate { get; init; }

    /// <summary>
    /// Gets whether each event is only named, with its position. A member cannot do that: it is not self-contained.
    /// </summary>
    public bool OmitsContent { get; init; }

    /// <summary>Gets the member in which an event that is named like that has its content too; null for none.</summary>
    public string? ContentMember { get; init; }

    /// <summary>Gets how the search shares the machine; null if it does not. It has no effect on the result.</summary>
    public ISearchTurn? Turn { get; init; }

    /// <summary>
    /// Gets whether the text of <see cref="Where"/> determines what matches. If not, nothing is cached by that text, and the core reads
    /// its members' blocks itself.
    /// </summary>
    public bool IsSelfContained { get; init; } = true;

    /// <summary>Gets the length of each part of the time for <see cref="SearchResult.Times"/>, in nanoseconds.</summary>
    public long Step { get; init; } = 1;

    /// <summary>Gets the query for <see cref="SearchResult.Rows"/>. It reads the table <c>events</c>.</summary>
    public string Sql { get; init; } = "";

    /// <summary>Gets the rows of <see cref="SqlParts"/> that <see cref="Sql"/> merges instead of reading events; null for none.</summary>
    public ReadOnlyMemory<byte>? PartialRows { get; init; }

    /// <summary>Gets the stages for <see cref="SearchResult.Table"/>.</summary>
    public StagePlan? Stages { get; init; }

    /// <summary>Gets the cursor of their page; null for the first.</summary>
    public string? Cursor { get; init; }

    /// <summary>Gets how many of the newest events <see cref="SearchResult.Fields"/> reads; null for all.</summary>
    public int? Sample { get; init; }

    /// <summary>Gets how many events, values or rows are returned at most.</summary>
    public int Limit { get; init; } = 100;

    /// <summary>Gets the pass for which a slice returns its part, which is empty for the first; null for a whole search.</summary>
    internal byte[]? Pass { get; private init; }

    /// <summary>Gets bounds of the arrival of matching events.</summary>
    internal TimeBounds ArrivalTimes => Clock == EventClock.Event ? EventTimes.ArrivalsSince(Since) : TimesOn(EventClock.Arrival);

    /// <summary>Gets bounds of the event time of matching events.</summary>
    internal TimeBounds EventRange => TimesOn(EventClock.Event);

    /// <summary>Gets whether it returns events in the order of their event times.</summary>
    internal bool IsInTimeOrder => this is { Result: SearchResult.Events, Clock: EventClock.Event, SortBy: null };

    /// <summary>Gets bounds of the own time of matching events, from the range and the condition.</summary>
    internal TimeBounds OwnTimes => TimesOn(EventClock.Own).Intersect(Where?.OwnTimes ?? TimeBounds.All);

    /// <summary>Gets the field whose values are counted; null for none.</summary>
    internal SearchField? CountedField => Result == SearchResult.Values ? Field : Result == SearchResult.Times ? SplitBy : null;

    /// <summary>Returns the first position for the events of a channel.</summary>
    public ulong FirstOf(string channel) => Channels.GetValueOrDefault(channel, First);

    /// <summary>Returns the question for the part of a <see cref="PartialResult"/> that some of its positions contribute.</summary>
    public SearchQuestion Slice(ulong first, ulong last, byte[] pass) => Between(first, last) with { Pass = pass };

    /// <summary>Returns the same question about some of its positions.</summary>
    public SearchQuestion Between(ulong first, ulong last)
    {
        var channels = Channels.ToDictionary(one => one.Key, one => Narrow(one.Value));
        return this with { First = Narrow(First), Last = Math.Min(Last, last), Channels = channels };

        // A channel that begins after the slice must not fail it when retention moves on.
        ulong Narrow(ulong own) => own > last ? long.MaxValue : Math.Max(own, first);
    }

    /// <summary>Returns the same question about some of its times.</summary>
    public SearchQuestion During(TimeBounds times) =>
        this with { Since = Math.Max(Since, times.First), Until = times.Last < Until ? times.Last + 1 : Until };

    /// <summary>Returns the question for the page that begins at a cursor in the order of time.</summary>
    public SearchQuestion StartingAt(TimeCursor cursor) =>
        During(NewestFirst ? new(long.MinValue, cursor.Time) : new(cursor.Time, long.MaxValue)) with { From = cursor.Place };

    /// <summary>Returns whether an event was on an earlier page, in the order of the feed.</summary>
    internal bool IsBeforePage(FeedPlace place) => From is { } from && (NewestFirst ? place > from : place < from);

    /// <summary>Returns the same in the order of time.</summary>
    internal bool IsBeforePage(long time, FeedPlace place) => time == (NewestFirst ? Until - 1 : Since) && IsBeforePage(place);

    /// <summary>Returns the start of the interval that contains a time; 0 if the result has no intervals.</summary>
    internal long IntervalOf(long time) => Result == SearchResult.Times ? time - (((time % Step) + Step) % Step) : 0;

    /// <summary>Returns a block whose head has the bounds of its times on the question's clock.</summary>
    /// <exception cref="IOException">The index cannot be read, or is damaged.</exception>
    internal ArchiveBlock OnClock(ArchiveBlock block)
    {
        if (Clock == EventClock.Arrival) return block;
        var times = Clock == EventClock.Own ? block.ReadOwnTimes() : EventTimesOf(block);
        return block with { Head = block.Head with { FirstTime = times.First, LastTime = times.Last } };
    }

    private TimeBounds EventTimesOf(ArchiveBlock block) =>
        Result != SearchResult.Times && block.KnownEventTimes is var known && known.First >= Since && known.Last < Until
            ? known
            : block.ReadEventTimes();

    private TimeBounds TimesOn(EventClock clock) => clock == Clock ? TimeBounds.Between(Since, Until) : TimeBounds.All;
}
