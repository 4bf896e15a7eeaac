using System.Buffers.Text;
using System.Globalization;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Core.Api;
using Massif.Query;
using Massif.Query.Results;

namespace Massif.Mis.Core;

/// <summary>Reads a search from the query of a request.</summary>
internal static class SearchQuery
{
    private const long SecondsMax = 366 * 24 * 3600;
    private const int ChannelsMax = 64; // More than a domain has, because removed ones may still have events.

    /// <summary>Parses a request. Returns null and an error if it is invalid.</summary>
    public static SearchQuestion? Read(SearchParameters request, ReadScope scope, bool hasEventTimes, out string error)
    {
        error = "";
        if (!TryChannels(request.Channels ?? "", out var channels)) error = "channels must be names and positions: debug:8000,payments:1";
        var expired = request.Expired is { } ranges ? ExpiredRanges.Parse(ranges) : null;
        if (request.Expired is not null && expired is null)
            error = "expired must be names and ranges, such as :10-19_40-49,audit:";
        var omitsContent = request.Purpose is not null || scope.OmitsContent;
        var question = new SearchQuestion((ulong)request.First, (ulong)request.Last)
        {
            Channels = channels,
            Expired = expired,
            Limit = request.Limit,

            // An event's own time is content too.
            Clock = scope.OmitsContent ? EventClock.Arrival : ClockOf(request.Clock, hasEventTimes),
            Cursor = request is { From.Length: > 0, Stages: not null } ? request.From : null,
            Sample = request.Sample,
            NewestFirst = request.Order == "newest",
            MayEstimate = request.Accuracy == "bounded",
            OmitsContent = omitsContent,
            IsSelfContained = !omitsContent,
        };
        question = ReadWhere(request, ReadResult(request, question, ref error), ref error);
        if (request is { From.Length: > 0, Stages: null }) question = ReadCursor(request.From, question, ref error);
        if (request.Within is { } within && (question.Clock != EventClock.Event || TimesOf(within) is null))
            error = "within requires clock=event, and must be two times in nanoseconds such as 100_199";
        if (request.Slice is not (null or SearchApi.WholeSlice)) question = ReadSlice(request, question, ref error);
        return error.Length > 0 ? null : question with { Where = scope.Narrow(question.Where) };
    }

    /// <summary>Returns the clock that a request names. Without <c>Feature.EventTimes</c>, it is that of earlier releases.</summary>
    public static EventClock ClockOf(string? name, bool hasEventTimes) => name switch
    {
        SearchApi.EventClock => hasEventTimes ? EventClock.Event : EventClock.Own,
        null when hasEventTimes => EventClock.Event,
        _ => EventClock.Arrival,
    };

    /// <summary>Returns the event times that <c>within</c> names; null if it is invalid.</summary>
    public static TimeBounds? TimesOf(string within) =>
        within.Split('_') is [var from, var to] && TryTime(from, out var first) && TryTime(to, out var last) ? new(first, last) : null;

    /// <summary>Returns the zone of a request; null if it is invalid.</summary>
    public static ZoneOffsets? ZoneOf(SearchParameters request) => request.Zone is { } zone ? ZoneOffsets.Parse(zone) : ZoneOffsets.Utc;

    private static SearchQuestion ReadCursor(string from, SearchQuestion question, ref string error)
    {
        if (question.Clock != EventClock.Event && FeedPlace.TryParse(from, out var place)) return question with { From = place };
        if (question.Clock == EventClock.Event && TimeCursor.Parse(from) is { } cursor) return question.StartingAt(cursor);
        if (error.Length > 0) return question;
        error = question.Clock == EventClock.Event
            ? "from must be the value of next in the previous page; a cursor such as 1234.17 requires clock=arrival"
            : "from must be a cursor such as 1234.17";
        return question;
    }

    private static SearchQuestion ReadSlice(SearchParameters request, SearchQuestion question, ref string error)
    {
        if (request.Slice!.Split('-') is not [var from, var to] || !TryPosition(from, out var first) || !TryPosition(to, out var last))
            error = "slice must be all, or positions such as 100-199";
        else if (!Base64Url.IsValid(request.Pass)) error = "pass must be in base64url";
        else return question.Slice(first, last, Base64Url.DecodeFromChars(request.Pass));
        return question;
    }

    private static SearchQuestion ReadResult(SearchParameters request, SearchQuestion question, ref string error)
    {
        var result = Enum.Parse<SearchResult>(request.Result, ignoreCase: true);
        var field = result == SearchResult.Values ? SearchField.Find(request.Field ?? "") : question.Field;
        if (field is null) error = $"there is no field '{request.Field}'";
        if (request.SplitBy is not null && result != SearchResult.Times) error = "split_by requires result=times";
        if (request.SortBy is not null && (result != SearchResult.Events || request.From is [_, ..]))
            error = "sort_by requires result=events, and cannot be combined with from";
        if (request.Purpose is not null && (result != SearchResult.Events || request.SortBy is not null))
            error = "purpose requires result=events, and cannot be combined with sort_by";
        if (result == SearchResult.Rows && string.IsNullOrEmpty(request.Sql)) error = "sql must be a SELECT";
        if (result == SearchResult.Table != request.Stages is not null) error = "stages and result=table require each other";
        var step = result == SearchResult.Times ? request.Step ?? 0 : 0;
        if (result == SearchResult.Times && step is 0 or > SecondsMax)
            error = string.Create(CultureInfo.InvariantCulture, $"step must be a whole number of seconds from 1 to {SecondsMax}");
        return question with
        {
            Result = result,
            Field = field ?? question.Field,
            SplitBy = ReadField(request.SplitBy, "split", ref error),
            SortBy = ReadField(request.SortBy, "sort", ref error),
            Sql = request.Sql ?? "",
            Step = step * 1_000_000_000,
        };
    }

    private static SearchField? ReadField(string? name, string verb, ref string error)
    {
        if (name is null) return null;
        var field = SearchField.Find(name);
        if (field is null) error = $"there is no field '{name}'";
        else if (!field.IsSingleValued) error = $"cannot {verb} by '{name}', because it has several values";
        return field;
    }

    private static SearchQuestion ReadWhere(SearchParameters request, SearchQuestion question, ref string error)
    {
        var (since, until) = (question.Since, question.Until);
        if ((request.Since is { } from && !Rfc3339.TryParse(from, out since))
            || (request.Until is { } to && !Rfc3339.TryParse(to, out until)))
            error = "since and until must be times such as 2026-12-01T08:00:00Z";
        EventFilter? filter = null;
        var moment = ReadMoment(request, ref error);
        if (request.Where is { } where && !EventFilter.TryParseSearch(where, out filter, out var invalid))
        {
            var absolute = moment is null ? null : UserSearch.ResolveTimes(where, moment);
            if (absolute is null || !EventFilter.TryParseSearch(absolute, out filter, out _)) error = $"where: {invalid}";
        }

        return question with { Since = since, Until = until, Where = filter };
    }

    /// <summary>Checks the parameters that decide what times mean. Returns null if they are invalid.</summary>
    private static SearchMoment? ReadMoment(SearchParameters request, ref string error)
    {
        var zone = ZoneOf(request);
        if (zone is null) error = "zone must be an offset and its ascending changes in minutes, such as 60_29579100_120";
        long? now = Rfc3339.TryParse(request.Now ?? "", out var time) ? time : null;
        return zone is null ? null : new(now, zone);
    }

    private static bool TryChannels(string text, out Dictionary<string, ulong> channels)
    {
        channels = new(StringComparer.Ordinal);
        foreach (var one in text.Split(',', StringSplitOptions.RemoveEmptyEntries))
        {
            if (one.Split(':') is not [var name, var position] || !Person.IsChannel(name) || !TryPosition(position, out var first)
                || !channels.TryAdd(name, first) || channels.Count > ChannelsMax) return false;
        }

        return true;
    }

    private static bool TryTime(string text, out long time) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out time);

    private static bool TryPosition(string text, out ulong position) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out position) && position is > 0 and <= long.MaxValue;
}
