using Massif.Client.Queries;
using Massif.Query;

namespace Massif.WebConsole;

/// <summary>Queries that users type into the console.</summary>
internal static class Condition
{
    private static readonly QueryAdvice Advice = new("Stages work on the Search page and in the panels of dashboards.");

    /// <summary>Returns the condition to send to the cores, null for all events, and the first error, if any.</summary>
    public static (string? Where, string? Error) Read(string? typed, TimeZoneInfo? zone = null)
    {
        var query = UserQuery.Parse(typed, Advice, NowIn(zone));
        return (query.Condition, query.Error);
    }

    /// <summary>Returns the same for a condition that is evaluated later, in which relative times are errors.</summary>
    public static (string? Where, string? Error) ReadStored(string? typed)
    {
        var query = UserQuery.Parse(typed, Advice with { IsStored = true });
        return (query.Condition, query.Error);
    }

    /// <summary>Parses a query.</summary>
    public static UserQuery Parse(string? typed) => UserQuery.Parse(typed, Advice);

    /// <summary>Parses a query that may have stages.</summary>
    public static UserQuery ParseWithStages(string? typed, TimeZoneInfo? zone = null) =>
        UserQuery.Parse(typed, Advice with { Statistics = null }, NowIn(zone));

    /// <summary>Returns the warnings for a valid query.</summary>
    public static IReadOnlyList<QueryHint> HintsFor(string? typed) => ParseWithStages(typed).Hints;

    private static SearchMoment NowIn(TimeZoneInfo? zone) => SearchMoment.At(TimeProvider.System.GetUtcNow(), zone);
}
