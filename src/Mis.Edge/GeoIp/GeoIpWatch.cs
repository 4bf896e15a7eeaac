using Massif.Hosting;
using Massif.Mis.Edge.Processing.GeoIp;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.GeoIp;

/// <summary>Keeps the GeoIP files of a running edge up to date, and reports their state.</summary>
internal sealed class GeoIpWatch(IReadOnlyList<GeoIpFile> files, ILogger logger) : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly Action<ILogger, string, string, Exception?> LogLoaded = LoggerMessage.Define<string, string>(
        LogLevel.Information, new(0, "geoip_loaded"), "loaded the GeoIP database {Path}, built at {Built}");

    private static readonly Action<ILogger, string, string, Exception?> LogFailed = LoggerMessage.Define<string, string>(
        LogLevel.Error, new(0, "geoip_failed"), "the GeoIP database {Error}; {Effect}");

    private readonly (int Version, string? Error)[] _logged = new (int, string?)[files.Count];

    /// <summary>Gets the service that polls the files; null if there are none.</summary>
    public Service? Service => files.Count == 0 ? null : new("geoip", WatchAsync);

    /// <summary>Gets the error of the first file that has one; null if none has.</summary>
    public string? Error => files.Select(file => file.Error).FirstOrDefault(error => error is not null);

    /// <summary>Loads the files that have changed, and logs each new state once.</summary>
    public void Refresh()
    {
        foreach (var (index, file) in files.Index())
        {
            file.Refresh();
            var (before, now) = (_logged[index], (file.Version, file.Error));
            _logged[index] = now;
            if (now.Version != before.Version) LogLoaded(logger, file.Path, $"{file.Built:O}", null);
            if (now == before || now.Error is null) continue;
            var effect = file.Built is null ? "events pass without its labels" : "the copy in memory stays in use";
            LogFailed(logger, now.Error, effect, null);
        }
    }

    /// <summary>Returns the metrics of all files.</summary>
    public IEnumerable<Metric> Metrics() => files.Count == 0 ? [] :
    [
        MetricOf("massif_geoip_database_error", file => file.Error is null ? 0 : 1),
        MetricOf("massif_geoip_database_build_timestamp_seconds", file => file.Built?.ToUnixTimeSeconds() ?? 0),
    ];

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var file in files) file.Dispose();
    }

    private Metric MetricOf(string name, Func<GeoIpFile, long> value) =>
        Metric.By("file", name, files.Select(file => KeyValuePair.Create(file.Path, value(file))));

    private async Task WatchAsync(CancellationToken cancel)
    {
        using var timer = Beat.Every(Interval);
        while (await timer.WaitForNextTickAsync(cancel)) Refresh();
    }
}
