using System.Globalization;
using Massif.Events;

namespace Massif.Query.Results;

/// <summary>The first event of a page in the order of time. Its text is the place, an underscore, and the time.</summary>
/// <param name="Time">Its event time, in nanoseconds since 1970 UTC.</param>
/// <param name="Place">Its place in the feed, which orders events with equal times.</param>
public readonly record struct TimeCursor(long Time, FeedPlace Place)
{
    /// <summary>Reads the text form; null if it is invalid.</summary>
    public static TimeCursor? Parse(string text) => text.Split('_') is [var before, var after] && FeedPlace.TryParse(before, out var place)
        && long.TryParse(after, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var time)
            ? new(time, place)
            : null;

    /// <inheritdoc />
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Place}_{Time}");
}
