using System.Diagnostics;
using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Search;

/// <summary>
/// Keeps the archive of a replica: reads the feed as a client does, and adds the events. So the archive may be late, and agreement never
/// waits for it.
/// </summary>
/// <param name="model">Reads the feed.</param>
/// <param name="settings">The settings of the archive.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">The log of the node.</param>
public sealed partial class ArchiveKeeper(ICoreReadModel model, ArchiveSettings settings, TimeProvider time, ILogger logger)
{
    // A commit syncs the disk. One a second makes new events searchable soon, and under load a few MB are written at once.
    private static readonly TimeSpan CommitPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan TidyPause = TimeSpan.FromMinutes(1);
    private const int ReserveFactor = 20; // A twentieth of the disk stays free for the journal.

    private volatile EventArchive? _archive;

    /// <summary>Gets the archive; null while it is being opened.</summary>
    public EventArchive? Archive => _archive;

    /// <summary>Gets why it does not work; null if it does.</summary>
    public string? Trouble { get; private set; }

    /// <summary>Runs until it is cancelled.</summary>
    /// <exception cref="IOException">The disk does not take the events.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            await LowPriority.RunAsync("archive", () => Run(cancel));
        }
        catch (Exception failure)
        {
            if (Trouble != failure.Message) LogTrouble(logger, failure.Message);
            Trouble = failure.Message;
            throw;
        }
    }

    private void Run(CancellationToken cancel)
    {
        using var archive = new EventArchive(new(settings.Directory, settings.Days)
        {
            Channels = [.. settings.Channels.Select(one => new KeptChannel(one.Name, one.Days, one.LimitBytes))],
        });
        try
        {
            Rewind(archive, cancel);
            _archive = archive;
            Keep(archive, cancel);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            // The node stops. What is not committed is read again at the next start.
        }
        finally
        {
            _archive = null;
        }
    }

    /// <summary>Gets the metrics.</summary>
    public IEnumerable<Metric> Metrics()
    {
        if (_archive?.Range is not { } range) yield break;
        yield return Metric.Of("massif_archive_position", range.Last);
        yield return Metric.Of("massif_archive_events", range.Events);
        yield return Metric.Of("massif_archive_bytes", range.Bytes);
    }

    // An operator may have restarted the domain with an earlier state. Then other events follow it than those that the archive has.
    private void Rewind(EventArchive archive, CancellationToken cancel)
    {
        var (epoch, position) = Wait(model.GetFeedRestartAsync(cancel));
        if (archive.Rewind(epoch, position) is > 0 and var events) LogRewound(logger, events, position);
    }

    private void Keep(EventArchive archive, CancellationToken cancel)
    {
        var feed = model.OpenFeed(OutputContent.Events);
        var (next, since) = (archive.Next, default(long?));
        var tidied = time.GetTimestamp() - (long)(TidyPause.TotalSeconds * Stopwatch.Frequency); // So it begins with that.
        while (true)
        {
            if (since is null && (archive.HasFullFile || time.GetElapsedTime(tidied) >= TidyPause))
            {
                archive.Tidy(time.GetUtcNow(), LimitOf());
                tidied = time.GetTimestamp();
            }

            var part = Wait(feed.ReadAsync(next, cancel));
            if (part.IsGap)
            {
                archive.Commit(next);
                archive.SkipTo(part.Next);
            }

            foreach (var entry in part.Entries)
            {
                var (stream, seq, batch) = entry.Batch!;
                archive.Add(new(entry.Position, entry.Time, stream.Edge, stream.Incarnation, seq, batch));
            }

            var isNew = part.Next > next;
            next = part.Next;
            if (isNew) since ??= time.GetTimestamp();
            if (since is { } first && time.GetElapsedTime(first) >= CommitPause)
            {
                archive.Commit(next);
                (since, Trouble) = (null, null);
            }
            else if (!isNew)
            {
                WaitForMore(feed, next, since is null ? TidyPause : CommitPause, cancel);
            }
        }
    }

    private static void WaitForMore(IFeedReader feed, ulong next, TimeSpan longest, CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        end.CancelAfter(longest);
        try
        {
            Wait(feed.ReachAsync(next, end.Token));
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            // It is time for a commit.
        }
    }

    // The journal comes first: without room the replica keeps no new batches.
    private long LimitOf()
    {
        var disk = new DriveInfo(settings.Directory);
        var room = disk.AvailableFreeSpace - (disk.TotalSize / ReserveFactor);
        return Math.Min(settings.LimitBytes, Math.Max(0, _archive!.Range.Bytes + room));
    }

    // The thread has nothing else to do.
    private static void Wait(Task task) => task.GetAwaiter().GetResult();

    private static T Wait<T>(Task<T> task) => task.GetAwaiter().GetResult();

    [LoggerMessage(Level = LogLevel.Error, Message = "archive: {Trouble}; new events cannot be searched here until this is resolved")]
    private static partial void LogTrouble(ILogger logger, string trouble);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "archive: {Events} events were removed, because the domain was restarted with its state at position {Position}")]
    private static partial void LogRewound(ILogger logger, long events, ulong position);
}
