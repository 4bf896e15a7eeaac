namespace Massif.Admin.Imports;

/// <summary>Finds the years of a log whose times have none, from a sample of them.</summary>
/// <remarks>
/// An edge puts such a time into the year that ends at a given moment. A log of up to a year needs one such moment, and then neither a
/// gap nor a line with a wrong time affects other lines. In a longer log, each time is the one nearest to the time before it.
/// </remarks>
internal sealed class LogCalendar
{
    private const int FirstYear = 2000; // Until the real one is known. Every day occurs in it.
    private const int StepDays = 45, StepsMax = 10_000;

    private readonly List<(long Record, DateTime Time)> _steps = [];
    private DateTime _last, _earliest, _latest;
    private DateTime? _leapDay; // The day before the first February 29, which every year has.
    private long _forward; // How many more times follow an earlier one than a later one.

    /// <summary>Gets whether it has no times.</summary>
    public bool IsEmpty => _steps.Count == 0;

    /// <summary>Gets the end of the year in which the next sampled time is read.</summary>
    public DateTime NextUntil => IsEmpty ? new DateTime(FirstYear, 12, 31, 6, 0, 0) : _last.AddDays(182);

    private DateTime First => _steps[0].Time;

    private bool IsLong => (_latest - _earliest).TotalDays > 355;

    private bool IsNewestFirst => _forward < -2;

    // Its nearest times end before they begin, so it has a gap of over half a year.
    private bool HasGap => !IsNewestFirst && _last < First.AddDays(-1);

    /// <summary>Adds the time of a record, which was read with <see cref="NextUntil"/>.</summary>
    public void Add(long record, DateTime time)
    {
        if (IsEmpty) (_last, _earliest, _latest) = (time, time, time);
        // The former is 29 February in a year without one.
        if (Math.Abs((time - _last).TotalDays) > 184 || Math.Abs(time.Year - FirstYear) > 25) return;
        if (IsEmpty || (Math.Abs((time - _steps[^1].Time).TotalDays) > StepDays && _steps.Count < StepsMax)) _steps.Add((record, time));
        _forward += time.CompareTo(_last);
        (_last, _earliest, _latest) = (time, time < _earliest ? time : _earliest, time > _latest ? time : _latest);
    }

    /// <summary>Notes that the next time is on February 29, which the year in which it was read may lack.</summary>
    public void AddLeapDay() => _leapDay ??= Before(NextUntil, new DateTime(FirstYear, 2, 28, 12, 0, 0));

    /// <summary>Returns whether its days exist if it begins in a year.</summary>
    public bool Fits(int year) => _leapDay is not { } day
        || DateTime.IsLeapYear((IsLong ? day.AddYears(year - FirstYear) : Before(Windows(year)[0].Until.AddDays(1), day)).Year);

    /// <summary>Returns the year of the first time, if the log was last written at a time.</summary>
    public int FindYear(DateTime written)
    {
        var end = written.AddDays(1); // A day allows for a wrong zone.
        if (IsNewestFirst) return Before(end, First).Year;
        var last = Before(end, _last);
        return IsLong ? last.Year - (_last.Year - FirstYear) : Before(last.AddDays(1), First).Year;
    }

    /// <summary>Returns, for a first year, from which record on which year applies, by its end. The first entry is for record 0.</summary>
    public IReadOnlyList<(long Record, DateTime Until)> Windows(int year)
    {
        if (IsLong) return [.. _steps.Select((step, i) => (i == 0 ? 0 : step.Record, step.Time.AddYears(year - FirstYear).AddDays(182)))];
        var start = HasGap ? First : _earliest;
        var until = start.AddDays(361) > _latest ? start.AddDays(361) : _latest;
        return [(0, until.AddYears(year - FirstYear))];
    }

    /// <summary>Returns the first and the last time, for a first year.</summary>
    public (DateTime First, DateTime Last) Span(int year)
    {
        if (IsLong) return (_earliest.AddYears(year - FirstYear), _latest.AddYears(year - FirstYear));
        var end = Windows(year)[0].Until.AddDays(1);
        DateTime[] times = [Before(end, _earliest), Before(end, _latest), Before(end, First), Before(end, _last)];
        return (times.Min(), times.Max());
    }

    /// <summary>Returns a time in the last year in which it is not after an end.</summary>
    private static DateTime Before(DateTime end, DateTime time) =>
        time.AddYears(end.Year - time.Year) is var same && same <= end ? same : time.AddYears(end.Year - time.Year - 1);
}
