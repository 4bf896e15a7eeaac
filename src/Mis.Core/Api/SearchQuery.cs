using System.Globalization;
using Massif.Archive.Search;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Events;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>Reads a search from the query of a request.</summary>
internal static class SearchQuery
{
    private const int LimitMax = 10_000;
    private const int LimitDefault = 100;
    private const long SecondsMax = 366 * 24 * 3600;
    private const int TextCharactersMax = 4_096;
    private const int ChannelsMax = 64; // More than a domain has, because removed ones may still have events.

    /// <summary>Reads a query. Returns null and the mistake if it has one.</summary>
    public static SearchQuestion? Read(IQueryCollection query, out string mistake)
    {
        mistake = "";
        string Text(string name) => query[name].ToString();
        if (!TryPosition(Text("first"), out var first) || !TryPosition(Text("last"), out var last))
        {
            mistake = "first and last are positions of the feed, from 1";
            return null;
        }

        if (!TryChannels(Text("channels"), out var channels)) mistake = "channels has names and positions: debug:8000,payments:1";
        var limit = LimitDefault;
        if (Text("limit") is { Length: > 0 } number
            && (!int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out limit) || limit is 0 or > LimitMax))
            mistake = string.Create(CultureInfo.InvariantCulture, $"limit is a whole number from 1 to {LimitMax}");

        var place = default(FeedPlace?);
        if (Text("from") is { Length: > 0 } from)
        {
            if (FeedPlace.TryParse(from, out var parsed)) place = parsed;
            else mistake = "from is a cursor such as 1234.17";
        }

        var order = Text("order");
        if (order is not ("" or "oldest" or "newest")) mistake = "order is oldest or newest";
        var question = new SearchQuestion(first, last) { Channels = channels, Limit = limit, From = place };
        question = question with { NewestFirst = order == "newest" };
        question = ReadResult(query, question, ref mistake);
        question = ReadWhere(query, question, ref mistake);
        return mistake.Length > 0 ? null : question;
    }

    private static SearchQuestion ReadResult(IQueryCollection query, SearchQuestion question, ref string mistake)
    {
        var text = query["result"].ToString();
        if (!Enum.TryParse<SearchResult>(text.Length > 0 ? text : "events", ignoreCase: true, out var result)
            || (text.Length > 0 && YamlMap.Word(result) != text))
            mistake = "result is events, count, values, times or rows";
        var field = default(EventField);
        if (result == SearchResult.Values && !FieldNames.TryParse(query["field"].ToString(), out field))
            mistake = $"there is no field '{query["field"]}'";
        var sql = query["sql"].ToString();
        if (result == SearchResult.Rows && sql.Length is 0 or > TextCharactersMax)
            mistake = string.Create(CultureInfo.InvariantCulture, $"sql is a SELECT of at most {TextCharactersMax} characters");
        var step = 0L;
        if (result == SearchResult.Times
            && (!long.TryParse(query["step"].ToString(), NumberStyles.None, CultureInfo.InvariantCulture, out step)
                || step is 0 or > SecondsMax))
            mistake = string.Create(CultureInfo.InvariantCulture, $"step is a whole number of seconds from 1 to {SecondsMax}");
        return question with { Result = result, Field = field, Sql = sql, Step = step * 1_000_000_000 };
    }

    private static SearchQuestion ReadWhere(IQueryCollection query, SearchQuestion question, ref string mistake)
    {
        var (since, until) = (question.Since, question.Until);
        if (query.TryGetValue("since", out var from) && !Rfc3339.TryParse(from.ToString(), out since)
            || query.TryGetValue("until", out var to) && !Rfc3339.TryParse(to.ToString(), out until))
            mistake = "since and until are times such as 2026-12-01T08:00:00Z";

        EventFilter? filter = null;
        if (query.TryGetValue("where", out var where))
        {
            if (where.ToString().Length > TextCharactersMax) mistake = "where is too long";
            else if (!EventFilter.TryParse(where.ToString(), out filter, out var error)) mistake = $"where: {error}";
        }

        return question with { Since = since, Until = until, Where = filter };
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

    private static bool TryPosition(string text, out ulong position) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out position) && position is > 0 and <= long.MaxValue;
}
