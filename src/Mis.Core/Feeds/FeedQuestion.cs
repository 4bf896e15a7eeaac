using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Core.Api;
using Massif.Query;

namespace Massif.Mis.Core;

/// <summary>A parsed request for the feed.</summary>
/// <param name="Content">Events, alarms or decisions.</param>
/// <param name="Where">The condition for events; null for all.</param>
/// <param name="Scope">What the client may read.</param>
internal sealed record FeedQuestion(OutputContent Content, EventFilter? Where, ReadScope Scope)
{
    /// <summary>Gets the place to begin at; null for what the time says.</summary>
    public FeedPlace? Place { get; private init; }

    /// <summary>Gets the time to begin at, nanoseconds since 1970 UTC; null for now.</summary>
    public long? Time { get; private init; }

    /// <summary>Parses a request. Returns null and an error if it is invalid.</summary>
    public static FeedQuestion? Read(FollowRequest request, ReadScope scope, Dialect dialect, out string error)
    {
        var content = Enum.Parse<OutputContent>(request.What, ignoreCase: true);
        EventFilter? filter = null;
        error = request.Where is null ? ""
            : content != OutputContent.Events ? "where applies to events only"
            : EventFilter.TryParseSearch(request.Where, out filter, out var invalid, dialect) ? "" : $"where: {invalid}";
        if (filter?.Lists.Any() == true) error = "where: 'listed_in' works in rules and searches, but not in the live feed";
        var question = new FeedQuestion(content, filter, scope).From(request.From);
        if (question is null) error = "from must be a cursor such as 1234.17, a time such as 2026-12-01T08:00:00Z, beginning or now";
        return error.Length > 0 ? null : question;
    }

    /// <summary>Returns the place to begin at, and whether something before it may be missing.</summary>
    public async Task<(FeedPlace Place, bool MayLack)> FindAsync(IFeedReader feed, CancellationToken cancel)
    {
        if (Place is { } place) return (place, false);
        var (position, mayLack) = await feed.FindAsync(Time, cancel);
        return (new(position, 0), mayLack);
    }

    private FeedQuestion? From(string from)
    {
        if (from is "" or "now") return this;
        if (from == "beginning") return this with { Place = FeedPlace.Beginning };
        if (FeedPlace.TryParse(from, out var place)) return this with { Place = place };
        return Rfc3339.TryParse(from, out var time) ? this with { Time = time } : null;
    }
}

/// <summary>Describes parts of the feed that a replica lacks.</summary>
internal static class FeedGaps
{
    /// <summary>Returns the gap with its size.</summary>
    public static async Task<FeedGap> MeasureAsync(IFeedReader feed, FeedPlace from, FeedPlace to, CancellationToken cancel)
    {
        var before = await feed.CountEventsAsync(from.Position, cancel) + from.Index;
        return new(from.ToString(), to.ToString(), await feed.CountEventsAsync(to.Position, cancel) - before);
    }
}
