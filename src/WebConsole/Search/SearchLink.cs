using System.Globalization;
using Massif.Query;
using Massif.Query.Admission;
using Microsoft.AspNetCore.WebUtilities;

namespace Massif.WebConsole;

/// <summary>Addresses of searches and conditions in them. What a page shows is in its address, so it can be kept and sent.</summary>
internal static class SearchLink
{
    /// <summary>Returns the address of all events that meet a condition, including Massif's own, as the cores count them.</summary>
    public static string To(string? where, DateTimeOffset? since = null, DateTimeOffset? until = null, string? range = null) =>
        QueryHelpers.AddQueryString(Address(where, since, until, range), "own", OwnEvents.Show);

    /// <summary>Returns the address of a search in a span, on its clock.</summary>
    public static string In(string? where, SearchSpan span) => Address(where, span.Since, span.Until, range: null) + span.ClockParameter;

    /// <summary>Returns the address of a search that is attached to a case.</summary>
    public static string Of(Contracts.CaseAttachment search) =>
        In(search.Query, new(search.Since!.Value, search.Until!.Value) { Clock = Admin.CaseReader.ClockOf(search) });

    /// <summary>Returns a query string with only the time range, the clock and the choice of own events of a URL, if any.</summary>
    public static string PeriodIn(string url) => QueryHelpers.AddQueryString(
        "", QueryHelpers.ParseQuery(new Uri(url).Query).Where(one => one.Key is "since" or "until" or "range" or "clock" or "own"));

    /// <summary>Returns the URL of the events around an event, on the same host if it has one.</summary>
    public static string Around(EventFields one, string? columns = null, string? clock = null) => QueryHelpers.AddQueryString(
        "/search/around",
        new Dictionary<string, string?>
        {
            ["id"] = one.Id,
            ["at"] = clock == SearchSpan.ArrivalClock ? one.TimeOn(Client.SearchClock.Arrival) : one.Time,
            ["clock"] = clock,
            ["where"] = one["host.name"] is { } host ? Equal("host.name", host) : null,
            ["columns"] = columns,
        });

    /// <summary>Returns a condition that the cores ran as it has to stand in a link, which the Search page reads as typed text.</summary>
    public static string? Typed(string? condition) =>
        condition is null || QueryAdmission.Admit(condition, QueryUse.Search) == new AdmittedQuery(condition)
        || Subsearches.In(condition) is [_, ..] || !UserSearch.TryRead(condition, out var rule, out _)
            ? condition
            : QueryAdmission.Retype(rule);

    /// <summary>Returns the condition that a field has a value.</summary>
    public static string Equal(string field, string value) => $"{QueryAdmission.Spell(field)} == {Quote(value)}";

    /// <summary>Returns a value in quotes.</summary>
    public static string Quote(string value) =>
        $"\"{value.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    /// <summary>Formats a time for a URL parameter or a <c>data-since</c> or <c>data-until</c> attribute.</summary>
    public static string Rfc3339(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ss.FFFFFFFZ", CultureInfo.InvariantCulture);

    private static string Address(string? where, DateTimeOffset? since, DateTimeOffset? until, string? range)
    {
        var parts = new List<string>();
        if (!string.IsNullOrWhiteSpace(where)) parts.Add($"where={Uri.EscapeDataString(where)}");
        if (since is { } from) parts.Add($"since={Time(from)}");
        if (until is { } to) parts.Add($"until={Time(to)}");
        if (range is not null) parts.Add($"range={Uri.EscapeDataString(range)}");
        return parts.Count == 0 ? "/search" : $"/search?{string.Join('&', parts)}";
    }

    private static string Time(DateTimeOffset time) => Uri.EscapeDataString(Rfc3339(time));
}
