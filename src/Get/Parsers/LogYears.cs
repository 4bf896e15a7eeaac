using Massif.Events;

namespace Massif.Get.Parsers;

/// <summary>The years of one old log whose times have none (RFC 3164 section 4.1.2): time goes on from line to line.</summary>
/// <remarks>
/// Each time gets the year in which it is nearest to the one before it. So a log goes on into the next year, however long it is, and a line
/// with a wrong time changes nothing for those behind it. Only the first year must be known. Not thread-safe.
/// </remarks>
/// <param name="first">The year of the first line.</param>
/// <param name="offsetMinutes">The time zone of times without one, in minutes east of UTC.</param>
public sealed class LogYears(int first, int offsetMinutes)
{
    private const long DayNanoseconds = 86_400_000_000_000;

    /// <summary>
    /// Gets the time, nanoseconds since 1970 UTC, that is nearest to the next one: at first the middle of the year, because every day of
    /// this year is nearest to it.
    /// </summary>
    public long Nearest { get; private set; } =
        ((new DateTime(first, 1, 1).Ticks - DateTime.UnixEpoch.Ticks) * 100)
        + ((DateTime.IsLeapYear(first) ? 366 : 365) * DayNanoseconds / 2)
        - (offsetMinutes * 60_000_000_000L);

    /// <summary>Goes on to the time of an event, if its year was assumed.</summary>
    public void Take(EventDraft draft)
    {
        if ((draft.Flags & EventFlags.YearAssumed) != 0 && draft.Time is { } time) Nearest = time;
    }
}
