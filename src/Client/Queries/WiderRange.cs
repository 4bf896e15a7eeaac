using Massif.Query;
using Massif.Query.Stages;
using static System.FormattableString;

namespace Massif.Client.Queries;

/// <summary>The time range that a search needs, because the times in its filter reach outside the range that it has.</summary>
/// <remarks>In Splunk such times replace the range. Here both apply, so the result would lack events without any sign of it.</remarks>
/// <param name="Since">Its start; null for no limit.</param>
/// <param name="Until">Its end; null for the present.</param>
public sealed record WiderRange(DateTimeOffset? Since, DateTimeOffset? Until)
{
    /// <summary>The warning, without the remedy.</summary>
    public const string Warning = "A time in the filter reaches outside the time range of the search. That range still applies.";

    // The filter and the range each read the clock, so earliest=-1h and a range of one hour differ slightly.
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(5);

    /// <summary>Gets the warning with the remedy for the command line.</summary>
    public string WarningWithOptions => $"{Warning} To widen it, search with {Option("--since", Since)} and {Option("--until", Until)}.";

    /// <summary>Returns the range that includes a search's own and the times in its condition; null if its own is wide enough.</summary>
    public static WiderRange? For(string? condition, DateTimeOffset? since, DateTimeOffset? until, DateTimeOffset now)
    {
        var limits = LimitsIn(condition).ToList();
        var starts = limits.Where(limit => limit.IsStart).Select(limit => limit.Time).ToList();
        var ends = limits.Where(limit => !limit.IsStart).Select(limit => limit.Time).ToList();
        var ownStart = since ?? DateTimeOffset.UnixEpoch;
        var ownEnd = until ?? now;
        var start = starts.Append(ownStart).Min();
        var end = ends.Append(ownEnd).Max();

        // A filter that ends before the range, and has no start, is about all earlier events. Likewise for one that starts after it.
        if (start < DateTimeOffset.UnixEpoch || ends.Exists(time => time <= start)) start = DateTimeOffset.UnixEpoch;
        if (end > now || starts.Exists(time => time >= end)) end = now;

        if (ownStart - start <= Tolerance && end - ownEnd <= Tolerance) return null;
        return new(start == DateTimeOffset.UnixEpoch ? null : start, now - end <= Tolerance ? null : end);
    }

    private static string Option(string name, DateTimeOffset? time) =>
        time is { } limit ? Invariant($"{name} {limit.UtcDateTime:s}Z") : $"no {name}";

    private static IEnumerable<TimeLimit> LimitsIn(string? condition) =>
        condition is null ? [] : TimeLimit.In(condition).Concat(Subsearches.In(condition).Select(ConditionOf).SelectMany(LimitsIn));

    private static string? ConditionOf(string subsearch)
    {
        var end = StageSyntax.IndexOfStages(subsearch) is >= 0 and var pipe ? pipe : subsearch.Length;
        var filter = subsearch[SubsearchSyntax.FilterStart(subsearch)..end];
        return !string.IsNullOrWhiteSpace(filter) && UserSearch.TryRead(filter, out var condition, out _) ? condition : null;
    }
}
