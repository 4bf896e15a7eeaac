using Massif.Archive;
using Massif.Contracts;
using Massif.Telemetry;

namespace Massif.Mis.Core.Search;

/// <summary>Runs the indexer of a core's archive in the background, and reports on it.</summary>
/// <remarks>
/// Its thread pauses as long as it has worked, instead of having a low priority. The thread pool would inherit that priority through the
/// requests to members and to the cold store.
/// </remarks>
/// <param name="findArchive">Returns the archive; null while it is not open.</param>
/// <param name="limitBytes">The size limit of the archive.</param>
/// <param name="time">The clock.</param>
internal sealed class IndexService(Func<EventArchive?> findArchive, long limitBytes, TimeProvider time)
{
    private static readonly TimeSpan IdlePause = TimeSpan.FromSeconds(1);

    /// <summary>Returns the state of an archive's index.</summary>
    public static IndexReport Report(EventArchive archive)
    {
        var status = archive.Indexer.Status;
        return new(status.Bytes, status.Events, status.UnindexedEvents, status.Error)
        {
            OmittedEvents = status.OmittedEvents > 0 ? status.OmittedEvents : null,
        };
    }

    /// <summary>Returns the metrics of an archive's index.</summary>
    public static IEnumerable<Metric> Metrics(EventArchive archive)
    {
        var status = archive.Indexer.Status;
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

    private void Run(CancellationToken cancel)
    {
        Thread.CurrentThread.Name = "archive-index";
        var deferral = new IndexDeferral(time);
        for (var pause = IdlePause; !cancel.WaitHandle.WaitOne(pause);)
        {
            pause = IdlePause;
            if (findArchive() is not { } archive) continue;
            var (began, defersWork) = (time.GetTimestamp(), deferral.Defers(archive.Range.Events));
            if (archive.Indexer.Step(limitBytes, defersWork, cancel)) pause = time.GetElapsedTime(began);
            else if (!defersWork) deferral.NoteCaughtUp();
        }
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
