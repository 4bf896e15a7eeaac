using Massif.Archive;
using Massif.Contracts;
using Massif.Mis.Core.Keeping;
using Massif.Telemetry;

namespace Massif.Mis.Core.Search;

/// <summary>Runs the indexers of a core's archives in the background, and reports on them.</summary>
/// <remarks>
/// Its thread pauses as long as it has worked, instead of having a low priority. The thread pool would inherit that priority through the
/// requests to members and to the cold store.
/// </remarks>
/// <param name="listArchives">Returns the archives that are open.</param>
/// <param name="time">The clock.</param>
internal sealed class IndexService(Func<IReadOnlyList<TenantArchive>> listArchives, TimeProvider time)
{
    private const long MinLimitBytes = 32 * 1024 * 1024;

    private static readonly TimeSpan IdlePause = TimeSpan.FromSeconds(1);

    /// <summary>Returns the state of the indexes of some archives together.</summary>
    public static IndexReport Report(IEnumerable<EventArchive> archives)
    {
        var status = Sum(archives);
        return new(status.Bytes, status.Events, status.UnindexedEvents, status.Error)
        {
            OmittedEvents = status.OmittedEvents > 0 ? status.OmittedEvents : null,
        };
    }

    /// <summary>Returns their metrics.</summary>
    public static IEnumerable<Metric> Metrics(IEnumerable<EventArchive> archives)
    {
        var status = Sum(archives);
        yield return Metric.Of("massif_archive_index_bytes", status.Bytes);
        yield return Metric.Of("massif_archive_index_cold_bytes", status.ColdBytes);
        yield return Metric.Of("massif_archive_unindexed_events", status.UnindexedEvents);
        yield return Metric.Of("massif_archive_index_omitted_events", status.OmittedEvents);
        yield return Metric.By(
            "reason",
            "massif_archive_index_errors_total",
            [new("damaged_file", status.DamagedFiles), new("unreadable_block", status.UnreadableBlocks), new("other", status.FailedSteps)]);
    }

    /// <summary>Runs until it is cancelled.</summary>
    public Task RunAsync(CancellationToken cancel) =>
        Task.Factory.StartNew(() => Run(cancel), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private static IndexStatus Sum(IEnumerable<EventArchive> archives) => archives.Select(archive => archive.Indexer.Status)
        .Aggregate(new IndexStatus(0, 0, 0, null), (sum, one) => new(
            sum.Bytes + one.Bytes, sum.Events + one.Events, sum.UnindexedEvents + one.UnindexedEvents, sum.Error ?? one.Error)
        {
            OmittedEvents = sum.OmittedEvents + one.OmittedEvents,
            ColdBytes = sum.ColdBytes + one.ColdBytes,
            DamagedFiles = sum.DamagedFiles + one.DamagedFiles,
            UnreadableBlocks = sum.UnreadableBlocks + one.UnreadableBlocks,
            FailedSteps = sum.FailedSteps + one.FailedSteps,
        });

    // The limits of all tenants can add up to far more than the core has, so the index of each follows the size of its archive.
    private static long LimitOf(TenantArchive own) => own.Tenant.IsDefault
        ? own.Settings.LocalBytes
        : Math.Min(own.Settings.LocalBytes, MinLimitBytes + (2 * own.Archive.Range.Bytes));

    private void Run(CancellationToken cancel)
    {
        Thread.CurrentThread.Name = "archive-index";
        var deferral = new IndexDeferral(time);
        var (busy, surveyed) = (new List<TenantArchive>(), time.GetTimestamp());
        for (var pause = IdlePause; !cancel.WaitHandle.WaitOne(pause);)
        {
            pause = IdlePause;
            if (listArchives() is not [_, ..] archives) continue;
            var (began, defersWork) = (time.GetTimestamp(), deferral.Defers(archives.Sum(own => own.Archive.Range.Events)));

            // Those without work are asked only once a second.
            var surveys = busy.Count == 0 || time.GetElapsedTime(surveyed) >= IdlePause;
            if (surveys) surveyed = began;
            busy = [.. (surveys ? archives : archives.Intersect(busy)).Where(own => Step(own, defersWork))];
            if (busy.Count > 0) pause = time.GetElapsedTime(began);
            else if (!defersWork) deferral.NoteCaughtUp();
        }

        bool Step(TenantArchive own, bool defersWork) =>
            !cancel.IsCancellationRequested && !own.Archive.IsFrozen && own.Archive.Indexer.Step(LimitOf(own), defersWork, cancel);
    }
}

/// <summary>Decides whether indexing waits, so that a burst of events gets the processors. Not thread-safe.</summary>
internal sealed class IndexDeferral(TimeProvider time)
{
    private const int BurstEvents = 16_384; // Within the window. Below that rate, indexing takes under 1 % of a processor.

    private static readonly TimeSpan Window = TimeSpan.FromSeconds(3); // A busy archive commits about once a second.
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(2); // Searches scan what is not indexed.

    private (long Time, long Events)? _mark;
    private long? _burst, _deferredSince;

    /// <summary>Returns whether to wait, given the number of events in the archive.</summary>
    public bool Defers(long events)
    {
        var now = time.GetTimestamp();
        var isBurst = events - _mark?.Events >= BurstEvents;
        if (isBurst) _burst = now;
        if (isBurst || _mark is not { } mark || time.GetElapsedTime(mark.Time, now) >= Window) _mark = (now, events);
        if (_burst is not { } burst || time.GetElapsedTime(burst, now) >= Window) return false;
        _deferredSince ??= now;
        return time.GetElapsedTime(_deferredSince.Value, now) < MaxDelay;
    }

    /// <summary>Notes that nothing is left to index, so that the next burst may defer it again.</summary>
    public void NoteCaughtUp() => _deferredSince = null;
}
