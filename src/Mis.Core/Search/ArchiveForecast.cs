using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Core.Search;

/// <summary>Predicts whether the size limits of an archive will delete events within their retention.</summary>
internal static class ArchiveForecast
{
    /// <summary>Returns the forecast for the whole archive, followed by those for the channels with a size limit.</summary>
    /// <param name="settings">The limits.</param>
    /// <param name="bytesPerDay">The growth of each channel. Those that the settings do not list have the default retention.</param>
    public static List<RetentionForecast> Of(ArchiveSettings settings, IReadOnlyDictionary<string, double> bytesPerDay)
    {
        var limited = settings.Channels.Where(channel => channel.LimitBytes is not null).Select(channel => Predict(
            channel.Name, channel.LimitBytes!.Value, 0, [(bytesPerDay.GetValueOrDefault(channel.Name), channel.Days)])).ToList();
        var sharing = bytesPerDay.Where(rate => !limited.Exists(forecast => forecast.Channel == rate.Key))
            .Select(rate => (rate.Value, settings.Channels.FirstOrDefault(channel => channel.Name == rate.Key)?.Days ?? settings.Days));
        var reserved = limited.Sum(forecast => Math.Min(forecast.NeededBytes, forecast.LimitBytes));
        var all = limited.Prepend(Predict(null, settings.LocalBytes, reserved, [.. sharing.DefaultIfEmpty((0, settings.Days))]));
        if (settings.Cold is null) return [.. all];

        // What exceeds a limit is in the cold tier.
        return [.. all.Select(one => one with { NeededBytes = Math.Min(one.NeededBytes, one.LimitBytes), ExpectedSpanSeconds = null })];
    }

    private static RetentionForecast Predict(string? channel, long limit, long reserved, List<(double BytesPerDay, int Days)> sharing)
    {
        var needed = reserved + (long)sharing.Sum(one => one.BytesPerDay * one.Days);
        return new()
        {
            Channel = channel,
            LimitBytes = limit,
            NeededBytes = needed,
            Days = sharing.Max(one => one.Days),
            ExpectedSpanSeconds = needed > limit ? (long)Math.Round(DaysIn(limit - reserved, sharing) * TimeSpan.SecondsPerDay) : null,
        };
    }

    // The oldest events are deleted first. A channel whose retention is shorter than the result needs only that many days.
    private static double DaysIn(double bytes, List<(double BytesPerDay, int Days)> sharing)
    {
        var rate = sharing.Sum(one => one.BytesPerDay);
        foreach (var (bytesPerDay, days) in sharing.OrderBy(one => one.Days).SkipLast(1))
        {
            if (rate * days >= bytes) break;
            (bytes, rate) = (bytes - (bytesPerDay * days), rate - bytesPerDay);
        }

        return bytes / rate;
    }
}
