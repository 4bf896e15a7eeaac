using Massif.Client;
using Massif.Configuration;
using Massif.Query.Stages;

namespace Massif.WebConsole;

/// <summary>The time in which a search looks, and the parts in which it counts.</summary>
/// <param name="Since">Where it begins.</param>
/// <param name="Until">Where it ends.</param>
public sealed record SearchSpan(DateTimeOffset Since, DateTimeOffset Until)
{
    /// <summary>The value of the URL parameter <c>clock</c> that selects by arrival.</summary>
    internal const string ArrivalClock = "arrival";

    private static readonly TimeSpan DefaultLength = TimeSpan.FromHours(1);

    /// <summary>Gets the clock that it is on.</summary>
    public SearchClock Clock { get; init; } = SearchClock.Event;

    /// <summary>Gets the zone of days, weeks and times in queries; null for UTC.</summary>
    public TimeZoneInfo? Zone { get; init; }

    /// <summary>Gets the URL parameter <c>clock</c>; null for the default.</summary>
    internal string? ClockName => Clock == SearchClock.Arrival ? ArrivalClock : null;

    /// <summary>Gets the end of a URL that keeps its clock.</summary>
    internal string ClockParameter => ClockName is null ? "" : $"&clock={ClockName}";

    /// <summary>Gets it as the details of an audit record.</summary>
    internal (string, string?)[] Details => ClockName is null ? Bounds : [.. Bounds, ("clock", ClockName)];

    private (string, string?)[] Bounds => [("since", $"{Since.UtcDateTime:O}"), ("until", $"{Until.UtcDateTime:O}")];

    // No clock shows an earlier time, and times of events end in 2262. Without limits a reader could zoom out to before the year 1.
    private static readonly DateTimeOffset Earliest = DateTimeOffset.UnixEpoch;
    private static readonly DateTimeOffset Latest = new(2200, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private const int PartsMax = 60;
    private static readonly long[] Steps =
        [1, 5, 10, 30, 60, 300, 600, 1800, 3600, 10_800, 21_600, 43_200, 86_400, 604_800, 2_592_000, 31_536_000];

    /// <summary>Gets the length of a part, so that there are at most 60 and each begins at a round time.</summary>
    public TimeSpan Step => TimeSpan.FromSeconds(Steps.FirstOrDefault(step => (Until - Since).TotalSeconds / step <= PartsMax, Steps[^1]));

    /// <summary>
    /// Reads the URL parameters; <paramref name="since"/> overrides <paramref name="range"/>. Invalid values are ignored, so the caller
    /// must report <see cref="ErrorIn"/>, as the time picker does.
    /// </summary>
    public static SearchSpan Read(string? since, string? until, string? range, DateTimeOffset now)
    {
        var length = LengthOf(range) ?? DefaultLength;
        var to = UserZone.ParseUrl(until, now) is { } end ? Within(end, Earliest.AddSeconds(1)) : now;
        var from = UserZone.ParseUrl(since, now) is { } begin ? Within(begin, Earliest) : Before(to, length);
        return from < to ? new(from, to) : new(Before(to, length), to);
    }

    /// <summary>Reads the URL parameters of a list, whose range has no start or end unless they give one.</summary>
    internal static (DateTimeOffset Since, DateTimeOffset Until) ReadOpen(string? since, string? until, string? range, DateTimeOffset now)
    {
        var span = Read(since, until, range ?? "24h", now);
        var isOpen = string.IsNullOrEmpty(since) && range is null && ErrorIn(null, until, null, now) is null;
        return (isOpen ? DateTimeOffset.MinValue : span.Since, string.IsNullOrEmpty(until) ? DateTimeOffset.MaxValue : span.Until);
    }

    /// <summary>Returns why the URL parameters are not a time range; null if they are valid.</summary>
    internal static string? ErrorIn(string? since, string? until, string? range, DateTimeOffset now, UserZone? zone = null)
    {
        zone ??= new();
        var (from, to) = (UserZone.ParseUrl(since, now), string.IsNullOrEmpty(until) ? now : UserZone.ParseUrl(until, now));
        if (from is null && !string.IsNullOrEmpty(since)) return $"'{since}' is not a valid start time. Examples: {UserTime.Examples}.";
        if (to is not { } end) return $"'{until}' is not a valid end time. Examples: {UserTime.Examples}.";
        if (end <= Earliest || from >= Latest) return $"The range must be between the years {Earliest.Year} and {Latest.Year}.";
        if (from is { } start)
            return start < end ? null : $"The start ({zone.DateClock(start)}) must be before the end ({zone.DateClock(end)} {zone.Name}).";
        return string.IsNullOrEmpty(range) || LengthOf(range) is not null
            ? null
            : $"'{range}' is not a valid duration. Examples: 15m, 1h30m, 7d, 2w.";
    }

    /// <summary>Returns it on the clock that the URL parameter <c>clock</c> names, and in a zone.</summary>
    internal SearchSpan On(string? clock, TimeZoneInfo? zone) =>
        this with { Clock = clock == ArrivalClock ? SearchClock.Arrival : SearchClock.Event, Zone = zone };

    /// <summary>Returns a request with this range, clock and zone.</summary>
    internal SearchRequest Select(SearchRequest request) => request with { Clock = Clock, Zone = Zone, Since = Since, Until = Until };

    /// <summary>Returns what it has of an interval.</summary>
    internal SearchSpan Cut(DateTimeOffset start, DateTimeOffset end) =>
        this with { Since = start > Since ? start : Since, Until = end < Until ? end : Until };

    /// <summary>Returns the preceding span of the same length.</summary>
    public SearchSpan Earlier()
    {
        var since = Before(Since, Until - Since);
        return new(since, since + (Until - Since));
    }

    /// <summary>Returns the following span of the same length, which ends no later than now.</summary>
    public SearchSpan Later(DateTimeOffset now)
    {
        var length = Until - Since;
        var until = Until + length < now ? Until + length : now;
        return new(Before(until, length), until);
    }

    /// <summary>Returns a span around it that is three times as long, and does not end in the future.</summary>
    public SearchSpan Wider(DateTimeOffset now)
    {
        var length = Until - Since;
        var until = Until + length < now ? Until + length : now;
        return new(Before(until, 3 * length), until);
    }

    /// <summary>Returns the request for the first rows of a query with stages in this time.</summary>
    internal SearchRequest Table(string? where, StagePlan plan, int limit) =>
        Select(new() { Kind = SearchKind.Table, Where = where, Stages = plan.Text, Limit = limit });

    /// <summary>Returns it as text in a zone.</summary>
    internal string In(UserZone zone) => $"{zone.DateClock(Since)} to {zone.DateClock(Until)} {zone.Name}";

    /// <summary>Parses a positive duration; null for any other text.</summary>
    internal static TimeSpan? LengthOf(string? range) => UserTime.ParseDuration(range ?? "") is { Ticks: > 0 } length ? length : null;

    private static DateTimeOffset Before(DateTimeOffset time, TimeSpan length) => time - Earliest > length ? time - length : Earliest;

    private static DateTimeOffset Within(DateTimeOffset time, DateTimeOffset earliest) =>
        time < earliest ? earliest : time > Latest ? Latest : time;

    /// <inheritdoc />
    public override string ToString() => In(new());
}
