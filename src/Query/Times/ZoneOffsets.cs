using System.Collections.Concurrent;
using System.Globalization;

namespace Massif.Query;

/// <summary>A time zone as its offsets from UTC and the moments at which they change. Immutable.</summary>
/// <remarks>
/// Clients send this instead of a name, so that cores agree whatever time zone database each has. Times are nanoseconds since 1970, and a
/// local time is what the zone's clocks show, counted as if that were UTC.
/// </remarks>
public sealed class ZoneOffsets
{
    internal const long Minute = 60_000_000_000, Hour = 60 * Minute, Day = 24 * Hour, Week = 7 * Day;

    private const int MaxOffsetMinutes = 15 * 60; // No zone is further from UTC.
    private const long MaxChangeMinute = 150_000_000; // In 2255, so that adding an offset cannot overflow.
    private const long EndMinute = 42_076_800; // 2050. Later rules are guesses, and each year makes a request longer.
    private const long ProbeMinutes = 3 * 24 * 60; // No zone has changed its offset twice in so short a time.
    private const long ThursdayAfterMonday = 3 * Day; // 1970 began on a Thursday.

    private static readonly ConcurrentDictionary<string, ZoneOffsets> Known = new(StringComparer.Ordinal);

    private readonly long[] _changes;
    private readonly long[] _offsets; // Before the first change, and after each.
    private readonly string _text;

    private ZoneOffsets(List<long> minutes)
    {
        _offsets = [.. minutes.Where((_, index) => index % 2 == 0).Select(offset => offset * Minute)];
        _changes = [.. minutes.Where((_, index) => index % 2 == 1).Select(change => change * Minute)];
        _text = string.Join('_', minutes.Select(number => number.ToString(CultureInfo.InvariantCulture)));
    }

    /// <summary>Gets UTC.</summary>
    public static ZoneOffsets Utc { get; } = new([0]);

    /// <summary>Gets whether its offset is always zero.</summary>
    public bool IsUtc => _offsets is [0];

    /// <summary>Returns the offsets of a zone of this machine, from 1970 to 2050; UTC for null.</summary>
    public static ZoneOffsets Of(TimeZoneInfo? zone) =>
        zone is null ? Utc : Known.GetOrAdd(zone.Id, static (_, one) => Probe(one), zone);

    /// <summary>Reads the form of <see cref="ToString"/>; null if the text has another.</summary>
    public static ZoneOffsets? Parse(string text)
    {
        var minutes = new List<long>();
        foreach (var part in text.Split('_'))
        {
            if (!long.TryParse(part, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)) return null;
            var isOffset = minutes.Count % 2 == 0;
            var previousChange = minutes.Count > 1 ? minutes[^2] : -1;
            var isValid = isOffset
                ? number is >= -MaxOffsetMinutes and <= MaxOffsetMinutes
                : number > previousChange && number <= MaxChangeMinute;
            if (!isValid) return null;
            minutes.Add(number);
        }

        return minutes.Count % 2 == 1 ? new(minutes) : null;
    }

    /// <summary>Returns the first offset, then each change and the offset after it, all in minutes and joined by underscores.</summary>
    public override string ToString() => _text;

    /// <summary>Returns the start of the interval of some length that has a time; null at the limits of a time.</summary>
    /// <remarks>Intervals are counted on the zone's clocks, so a day can have 23 or 25 hours. Whole weeks start on Monday.</remarks>
    public long? StartOf(long time, long length)
    {
        if (time < long.MinValue + length + Week || time > long.MaxValue - Week) return null;
        var local = ToLocal(time);
        var counted = length % Week == 0 ? local + ThursdayAfterMonday : local;
        var elapsed = ((counted % length) + length) % length;

        // The hour that occurs twice has intervals of its own each time.
        return length <= Hour ? time - elapsed : ToUtc(local - elapsed);
    }

    internal long OffsetAt(long time) => _offsets[PeriodAt(time)];

    internal long ToLocal(long time) => time + OffsetAt(time);

    /// <summary>Returns the first moment at which the clocks show a local time, or have jumped over it.</summary>
    internal long ToUtc(long local)
    {
        var period = PeriodAt(local - (MaxOffsetMinutes * Minute));
        while (period < _changes.Length && local - _offsets[period] >= _changes[period]) period++;
        var time = local - _offsets[period];
        return period == 0 ? time : Math.Max(time, _changes[period - 1]);
    }

    private static ZoneOffsets Probe(TimeZoneInfo zone)
    {
        List<long> minutes = [OffsetAtMinute(0)];
        for (var probe = ProbeMinutes; probe < EndMinute; probe += ProbeMinutes)
        {
            if (OffsetAtMinute(probe) == minutes[^1]) continue;
            var before = probe - ProbeMinutes;
            var after = probe;
            while (after - before > 1)
            {
                var middle = (before + after) / 2;
                if (OffsetAtMinute(middle) == minutes[^1]) before = middle;
                else after = middle;
            }

            minutes.AddRange([after, OffsetAtMinute(probe)]);
        }

        return new(minutes);

        long OffsetAtMinute(long minute) => (long)zone.GetUtcOffset(DateTimeOffset.FromUnixTimeSeconds(60 * minute)).TotalMinutes;
    }

    private int PeriodAt(long time) => Array.BinarySearch(_changes, time) is var found && found < 0 ? ~found : found + 1;
}
