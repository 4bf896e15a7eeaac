using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Cold;
using Massif.Mis.Core.Keeping;
using Massif.Mis.Core.Ledgers;
using Massif.Reb.Kernel;
using Massif.Telemetry;

namespace Massif.Mis.Core.Search;

/// <summary>Describes the retention of a core's journal and archive, for its status and its metrics. For any thread.</summary>
/// <param name="options">The settings of the core.</param>
/// <param name="effective">The effective settings of its archive; null if it keeps none.</param>
/// <param name="journal">Its journal.</param>
/// <param name="listArchives">Returns its archives, the default one first; none if they are disabled or not open.</param>
/// <param name="hasMembers">Returns whether members store the archive, so that its limit does not apply to the core's disk.</param>
internal sealed class RetentionReporter(
    NodeOptions options, ArchiveSettings? effective, Journal journal, Func<IReadOnlyList<TenantArchive>> listArchives,
    Func<bool> hasMembers)
{
    private const int LedgerForecastDays = 90, MaxTenants = 64;

    private readonly CoreOptions _core = options.Core!;
    private readonly ColdStoreReporter _coldStore = new(options, effective);

    /// <summary>Gets whether the level of the domain allows a cold tier.</summary>
    public bool AllowsColdTier { get; init; }

    /// <summary>Gets the function that returns which disk is running out of space or inodes.</summary>
    public Func<string?> FindLowDisk { get; init; } = static () => null;

    /// <summary>Gets what measures the ledger; null without one.</summary>
    public LedgerScrubber? Ledger { get; init; }

    public RetentionReport Report(DateTimeOffset now)
    {
        var (archives, oldest) = (listArchives(), journal.OldestBatchTime);
        var archive = archives is [var first, ..] ? first.Archive : null;
        List<(string, long)> stores = [(options.DataDirectory, journal.LimitBytes - journal.TotalBytes - journal.PastBytes)];
        var seals = Ledger?.Bytes.Seals ?? 0;
        if (archive is not null && !hasMembers())
            stores.Add((effective!.Directory, ExpectedBytes(archives, now) - archives.Sum(own => own.Archive.Range.Bytes) - seals));
        stores.Add((options.DataDirectory, (Ledger?.BytesPerDay ?? 0) * LedgerForecastDays));
        return new()
        {
            JournalOldest = oldest,
            JournalSpanSeconds = SecondsOf(now - oldest),
            DiskShortfallBytes = DiskBudget.Shortfall(_core.StopAtFreePercent, stores),
            LowDisk = FindLowDisk(),
            Archive = archive is null ? null : Describe(archive, effective!, seals, now),
            FullTenants = ListFull(archives),
            Keeps = _coldStore.Keeps(),
            ColdStore = _coldStore.Report(),
            LedgerBytes = Ledger?.Bytes.Permanent + seals,
            LedgerGrowthBytes = Ledger?.BytesPerDay * LedgerForecastDays,
        };
    }

    /// <summary>Describes the archive of a tenant. Its limit is its quota, because the free room would tell what the others use.</summary>
    public RetentionReport Report(TenantArchive? own, DateTimeOffset now) => own is null ? new() : new()
    {
        Archive = Describe(own.Archive, own.Settings, seals: 0, now),
        FullTenants = ListFull([own]),
        Keeps = own.Settings.Kept with { Cold = null },
    };

    public IEnumerable<Metric> Metrics(DateTimeOffset now)
    {
        var report = Report(now);
        yield return Metric.Of("massif_journal_limit_bytes", journal.LimitBytes);
        yield return Metric.Of("massif_disk_shortfall_bytes", report.DiskShortfallBytes);
        if (report.JournalSpanSeconds is { } seconds) yield return Metric.Of("massif_journal_span_seconds", seconds);
        if (report.Archive is not { } archive) yield break;
        yield return Metric.Of("massif_archive_span_seconds", archive.SpanSeconds ?? 0);
        yield return Metric.Of("massif_archive_retention_seconds", archive.Days * TimeSpan.SecondsPerDay);
        var usages = listArchives().Select(own => own.Archive.Usage).ToList();
        var lastEviction = usages.Max(usage => usage.LastEviction);
        yield return Metric.Of("massif_archive_evicted_events_total", usages.Sum(usage => usage.EvictedEvents));
        yield return Metric.Of("massif_archive_held_bytes", usages.Sum(usage => usage.HeldBytes));
        yield return Metric.Of("massif_archive_last_eviction_timestamp_seconds", lastEviction?.ToUnixTimeSeconds() ?? 0);
        var limits = ByChannel(forecast => forecast.LimitBytes).Where(limit => limit.Value > 0);
        yield return Metric.By("channel", "massif_archive_limit_bytes", limits);
        yield return Metric.By("channel", "massif_archive_needed_bytes", ByChannel(forecast => forecast.NeededBytes));

        IEnumerable<KeyValuePair<string, long>> ByChannel(Func<RetentionForecast, long> value) =>
            archive.Forecasts.Select(forecast => KeyValuePair.Create(forecast.Channel ?? "", value(forecast)));
    }

    // Without a limit, the archives grow until they have their retention.
    private long ExpectedBytes(IReadOnlyList<TenantArchive> archives, DateTimeOffset now) =>
        effective!.LocalBytes != ArchiveSettings.NoLimit
            ? effective.LocalBytes
            : archives.Sum(own => Math.Min(
                own.Settings.LimitBytes, ArchiveForecast.Of(own.Settings, own.Archive.View.BytesPerDay(now))[0].NeededBytes));

    private ArchiveRetention Describe(EventArchive archive, ArchiveSettings settings, long seals, DateTimeOffset now)
    {
        var usage = archive.Usage;
        var withSeals = 1 + Math.Min(1, seals / Math.Max(1.0, usage.Bytes)); // They count only toward the limit of the whole archive.
        var rates = archive.View.BytesPerDay(now).ToDictionary(
            rate => rate.Key,
            rate => rate.Value * (settings.Channels.Any(one => one.Name == rate.Key && one.LimitBytes is not null) ? 1 : withSeals));
        var held = settings.Channels.Select(channel => channel.Name).Append("")
            .Select(name => (Name: name, Since: archive.Held.SinceOf(name))).Where(one => one.Since is not null).ToList();
        var forecasts = ArchiveForecast.Of(AllowsColdTier ? settings : settings with { Cold = null }, rates);
        if (!settings.HasLimit) forecasts[0] = forecasts[0] with { LimitBytes = 0 };
        return new()
        {
            HeldSince = held.Count == 0 ? null : held.ToDictionary(one => one.Name, one => one.Since!.Value),
            HeldBytes = usage.HeldBytes > 0 && !archive.Options.HoldsTakeRoom ? usage.HeldBytes : null,
            Oldest = usage.Oldest,
            OldestByChannel = settings.Channels.Select(channel => (channel.Name, Time: archive.View.OldestOf(channel.Name)))
                .Where(one => one.Time is not null).ToDictionary(one => one.Name, one => one.Time!.Value),
            SpanSeconds = SecondsOf((usage.Newest > now ? now : usage.Newest) - usage.Oldest), // A clock step can leave agreed time ahead.
            Days = settings.Days,
            Bytes = usage.Bytes,
            LimitBytes = settings.HasLimit ? settings.LimitBytes : 0,
            EvictedEvents = usage.EvictedEvents,
            LastEviction = usage.LastEviction,
            Forecasts = forecasts,
        };
    }

    private static List<string>? ListFull(IEnumerable<TenantArchive> archives) =>
        archives.Where(own => own.IsFull).Select(own => own.Tenant.Name).Take(MaxTenants)
            .ToList() is [_, ..] names ? names : null;

    private static long? SecondsOf(TimeSpan? span) => span is { } known ? Math.Max(0, (long)known.TotalSeconds) : null;
}
