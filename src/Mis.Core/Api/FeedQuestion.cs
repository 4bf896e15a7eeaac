using System.Globalization;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Events;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>What a client wants from the feed, as its query says.</summary>
/// <param name="Content">Events, alarms or decisions.</param>
/// <param name="Where">The condition for events; null for all.</param>
/// <param name="Limit">Most items in one answer.</param>
internal sealed record FeedQuestion(OutputContent Content, EventFilter? Where, int Limit)
{
    /// <summary>Most items of one page.</summary>
    public const int LimitMax = 10_000;

    private const int LimitDefault = 100;
    private const int WhereCharactersMax = 4_096;

    /// <summary>Gets the place to begin at; null for what the time says.</summary>
    public FeedPlace? Place { get; private init; }

    /// <summary>Gets the time to begin at, nanoseconds since 1970 UTC; null for now.</summary>
    public long? Time { get; private init; }

    /// <summary>Reads a query. Returns null and the mistake if it has one.</summary>
    public static FeedQuestion? Read(IQueryCollection query, out string mistake)
    {
        mistake = "";
        var what = query["what"].ToString();
        if (!Enum.TryParse<OutputContent>(what.Length > 0 ? what : "events", ignoreCase: true, out var content)
            || content is not (OutputContent.Events or OutputContent.Alarms or OutputContent.Changes)
            || (what.Length > 0 && YamlMap.Word(content) != what))
            mistake = "what is events, alarms or changes";

        var limit = LimitDefault;
        if (query.TryGetValue("limit", out var text)
            && (!int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out limit) || limit > LimitMax))
            mistake = string.Create(CultureInfo.InvariantCulture, $"limit is a whole number from 0 to {LimitMax}");

        EventFilter? filter = null;
        if (query.TryGetValue("where", out var where))
        {
            if (content != OutputContent.Events) mistake = "where is for events only";
            else if (where.ToString().Length > WhereCharactersMax) mistake = "where is too long";
            else if (!EventFilter.TryParse(where.ToString(), out filter, out var error)) mistake = $"where: {error}";
        }

        var question = new FeedQuestion(content, filter, limit).From(query["from"].ToString());
        if (question is null) mistake = "from is a cursor such as 1234.17, a time such as 2026-12-01T08:00:00Z, beginning or now";
        return mistake.Length > 0 ? null : question;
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

/// <summary>A part of the feed that a replica does not have (any more).</summary>
/// <param name="From">Where it begins; null if it is not known.</param>
/// <param name="To">Where it ends.</param>
/// <param name="Events">How many events are in it, also if alarms were asked for; null if it is not known.</param>
internal sealed record FeedGap(string? From, string To, long? Events)
{
    /// <summary>Returns the gap with its size.</summary>
    public static async Task<FeedGap> MeasureAsync(IFeedReader feed, FeedPlace from, FeedPlace to, CancellationToken cancel)
    {
        var before = await feed.CountEventsAsync(from.Position, cancel) + from.Index;
        return new(from.ToString(), to.ToString(), await feed.CountEventsAsync(to.Position, cancel) - before);
    }
}
