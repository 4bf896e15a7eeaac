namespace Massif.WebConsole;

/// <summary>The intervals of a timechart in a time zone, which differ in length where the clocks change.</summary>
internal static class CalendarAxis
{
    /// <summary>Returns the starts of the intervals of the rows and of those around them; null if the rows are not such starts.</summary>
    /// <param name="rows">The times of the rows, in order.</param>
    /// <param name="first">About where the first interval starts.</param>
    /// <param name="last">About where the last one starts.</param>
    /// <param name="step">The usual length of an interval.</param>
    /// <param name="zone">The zone; null for UTC, in which all intervals are equal.</param>
    public static List<DateTimeOffset>? Of(
        List<DateTimeOffset> rows, DateTimeOffset first, DateTimeOffset last, TimeSpan step, TimeZoneInfo? zone)
    {
        if (zone is null) return null;
        if (rows.Exists(time => StartOf(time) != time)) return null;
        var starts = new SortedSet<DateTimeOffset>(rows);
        for (var middle = first + (step / 2); middle < last + step; middle += step)
            if (StartOf(middle) is { } start) starts.Add(start);
        return [.. starts];

        DateTimeOffset? StartOf(DateTimeOffset time) => TimeAxis.StartOf(time, step, zone);
    }
}
