using System.Globalization;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Cold;
using Massif.Mis.Core.Healing;
using Massif.Reb.Kernel;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Search;

/// <summary>
/// Keeps the archive of a replica: reads the feed as a client does, and adds the events. Agreement never waits for the archive, but the
/// edges slow down if the archives of several replicas lag.
/// </summary>
/// <param name="model">Reads the feed.</param>
/// <param name="settings">The settings of the archive.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">The log of the node.</param>
public sealed partial class ArchiveKeeper(ICoreReadModel model, ArchiveSettings settings, TimeProvider time, ILogger logger)
{
    private const string OutOfSpace = "the disk of the archive is full; free up space, or lower limit_gib and restart";

    // A commit syncs the disk, so events are collected first. An archive that has caught up commits early enough that they are searchable
    // within a second. One that limits the edges commits often, so that their credit grows in small steps.
    private static readonly TimeSpan CommitDelay = TimeSpan.FromMilliseconds(700);
    private static readonly TimeSpan BusyCommitDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LimitingCommitDelay = TimeSpan.FromMilliseconds(200);

    // Each read is a request to the host, so the archive does not follow every cut.
    private static readonly TimeSpan ReadPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan TidyPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MemberPause = TimeSpan.FromSeconds(1); // Members can be added or drained at any time.

    private readonly Lock _gapGate = new(); // A gap is recorded and skipped in one step, so that back-fill cannot take it for filled.
    private readonly Lock _tidyGate = new(); // Back-fill tidies too, and each eviction is logged once.
    private ulong? _uncommitted; // The next position, while the archive has taken others since its last commit.
    private volatile SuspectPositions? _suspects;
    private long _skipped;
    private bool _hasExplainedLevel;

    /// <inheritdoc cref="ArchiveOptions.StreamsSql"/>
    public bool StreamsSql { get; init; }

    /// <inheritdoc cref="ArchiveOptions.IsColumnar"/>
    public bool IsColumnar { get; init; }

    /// <inheritdoc cref="ArchiveOptions.HasSegments"/>
    public bool HasSegments { get; init; }

    /// <summary>Gets where the archive stays open for the keeper of the next epoch; null to close it after each run.</summary>
    public OpenArchive? Shared { get; init; }

    /// <summary>Gets the members of the core; null if it cannot have any.</summary>
    public IMembers? Members { get; init; }

    /// <summary>Gets the function that tells the host the next position and the location of the last stored batch.</summary>
    public Func<ulong, JournalPlace?, CancellationToken, Task> OnProgress { get; init; } = static (_, _, _) => Task.CompletedTask;

    /// <summary>Gets the function that returns whether the lag of this archive reduces the credit of the edges.</summary>
    public Func<bool> IsLimiting { get; init; } = static () => false;

    /// <summary>Gets the function that returns the size of the ledger's seals. They take up to half of the size limit.</summary>
    public Func<long> SealBytes { get; init; } = static () => 0;

    /// <summary>Gets the function that tells the host whether the archive waits for disk space.</summary>
    public Action<bool> OnOutOfSpace { get; init; } = static _ => { };

    /// <summary>Gets the free space at which the journal stops, in percent.</summary>
    public int StopAtFreePercent { get; init; } = 5;

    /// <summary>Gets what fills gaps and repairs damage; null at feature level 1.</summary>
    internal HealingService? Healing { get; init; }

    /// <summary>Gets what runs the cold tier; null for none.</summary>
    internal ColdService? Cold { get; init; }

    /// <summary>Gets a position after which all cores end their cold objects; null for none.</summary>
    internal ulong? ObjectsEnd { get; init; }

    /// <summary>Gets the legal holds; null below their feature level.</summary>
    internal IArchiveHolds? Holds { get; init; }

    /// <summary>Gets what knows the write-offs; null for none.</summary>
    internal LossReporter? Losses { get; init; }

    /// <summary>Gets the function that asks the cores how far their history has expired; null at feature level 1.</summary>
    internal Func<CancellationToken, Task<ExpiredHistory>>? ReadExpired { get; init; }

    /// <summary>Gets the gaps, oldest first.</summary>
    public IReadOnlyList<ArchiveGap> Gaps => Open.Gaps?.All ?? [];

    /// <summary>Gets the archive; null while it is being opened.</summary>
    public EventArchive? Archive => Losses is null ? Open.Archive : Losses.WithWriteOffs(Open.Archive);

    /// <summary>Gets why it does not work; null if it does.</summary>
    public string? Error { get; private set; }

    private List<ArchiveGap> OpenGaps => [.. Gaps.Where(gap => Losses?.IsWrittenOff(gap) is not true)];

    private OpenArchive Open { get => Shared ?? field; } = new();

    /// <summary>Adds to the reports of the members how much of the archive depends on each, and lists removed holders.</summary>
    /// <remarks>While the archive is not open, that is unknown. It is then 1, because 0 would allow the removal of the member.</remarks>
    public IEnumerable<MemberReport> WithStoredBytes(IEnumerable<MemberReport> members)
    {
        var archive = Archive;
        var removed = archive?.RemovedHolders() ?? [];
        return members
            .Select(member => member.Mode is null ? member : member with
            {
                StoredBytes = !IsColumnar ? 0 : archive?.BytesOn(member.Id) ?? 1,
                LostFiles = archive?.FilesLostBy(member.Id) is > 0 and var lost ? lost : null,
            })
            .Concat(removed.Select(held => new MemberReport(held.Key, "", "was removed without a drain") { StoredBytes = held.Value }));
    }

    /// <summary>Adds to a report what the archive lacks.</summary>
    internal ArchiveReport Complete(ArchiveReport report) => report with
    {
        Gaps = OpenGaps,
        Backfilling = Healing is null ? null : report.Backfilling is true || Healing.IsBackfilling,
        Damaged = Healing?.Damaged,
        RestoreError = Healing?.BackupError,
        Cold = Cold?.Report(),
        Index = Open.Archive is { } archive ? IndexService.Report(archive) : null,
    };

    /// <summary>Returns <see cref="LossesResponse.Expired"/>; null while the archive is not open.</summary>
    internal Dictionary<string, ulong>? ListExpired()
    {
        var archive = Archive;
        lock (_gapGate) return archive?.Losses.ListExpired([.. Gaps.Select(gap => (gap.First, gap.Last))]);
    }

    /// <summary>Forgets the gaps that have expired on other cores. This core then reports them as expired too.</summary>
    internal void DropExpiredGaps(ExpiredHistory expired)
    {
        if (Archive is not { } archive) return;
        using var scope = _gapGate.EnterScope();
        var open = archive.Repair.FindGaps().Where(gap => gap.Last > expired.LastOf(gap.Channels.Only ?? ""));
        Open.Gaps!.CutFrom(open.Select(gap => gap.Last).DefaultIfEmpty().Max() + 1);
    }

    /// <summary>Runs until it is cancelled.</summary>
    /// <exception cref="IOException">The disk does not take the events.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var indexing = new IndexService(() => Open.Archive, settings.LimitBytes, time).RunAsync(ended.Token);
        try
        {
            await LowPriority.RunAsync("archive", () => Run(cancel));
        }
        catch (Exception failure)
        {
            if (Error != failure.Message) LogError(logger, failure.Message);
            Error = failure.Message;
            throw;
        }
        finally
        {
            await ended.CancelAsync();
            await indexing;
        }
    }

    private void Run(CancellationToken cancel)
    {
        var archive = Open.Archive ?? new EventArchive(new(settings.Directory, settings.Days)
        {
            Channels = [.. settings.Channels.Select(one => new KeptChannel(one.Name, one.Days, one.LimitBytes))],
            StreamsSql = StreamsSql,
            IsColumnar = IsColumnar,
            HasSegments = HasSegments,
            SegmentWorkers = Open.SegmentWorkers,
            Members = Members is null ? null : new ArchiveMembers(Members, time, logger),
            Cold = Cold?.CreateOptions(),
            Time = time,
            Space = () => ArchiveSpace.Of(settings.Directory, StopAtFreePercent),
        });
        archive.Held.Source = Holds;
        using var closing = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var (healing, cold, staysOpen) = (default(Task), default(Task), false);
        try
        {
            var gaps = Open.Gaps = new(settings.Directory);
            if (Open.Archive is null) Rewind(archive, cancel);
            var suspects = _suspects = new(settings.Directory, archive.Next);
            Losses?.WithWriteOffs(archive);
            if (ObjectsEnd is { } end) archive.EndObjectsAfter(end);
            Open.Archive = archive;
            cold = Cold?.RunAsync(archive, () => Tidy(archive), closing.Token);
            Keep(archive, gaps, suspects, () => healing ??= HealAsync(archive, gaps, suspects, closing.Token), cancel);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            if (Shared?.Archive is null) return; // What is not committed is read again at the next start.
            if (_uncommitted is { } next) archive.Commit(next);
            staysOpen = true;
        }
        finally
        {
            _uncommitted = null;
            if (!staysOpen) Open.Archive = null;
            closing.Cancel();
            healing?.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
            cold?.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
            if (!staysOpen) archive.Dispose();
        }
    }

    private Task HealAsync(EventArchive archive, ArchiveGaps gaps, SuspectPositions suspects, CancellationToken cancel)
    {
        Healing?.Journal = JournalCopies.SourceOf(model.OpenJournal());
        Healing?.Cold = Cold;
        Healing?.AfterPass = () =>
        {
            if (gaps.All.Count > 0 && ReadExpired is not null) DropExpiredGaps(Wait(ReadExpired(cancel)));
        };
        return Healing is null
            ? Task.CompletedTask
            : LowPriority.RunAsync("archive-heal", () => Healing.Run(archive, suspects, () => Tidy(archive), CutFilled, cancel));

        void CutFilled()
        {
            lock (_gapGate) gaps.CutFrom(archive.Repair.FindGaps().Select(gap => gap.Last).DefaultIfEmpty().Max() + 1);
        }
    }

    private void Tidy(EventArchive archive)
    {
        using var scope = _tidyGate.EnterScope();
        var before = archive.Usage;
        archive.Tidy(time.GetUtcNow(), settings.LimitBytes - Math.Min(SealBytes(), settings.LimitBytes / 2));
        var after = archive.Usage;
        if (after.EvictedBytes > before.EvictedBytes)
            LogEvicted(logger, after.EvictedEvents - before.EvictedEvents, after.EvictedBytes - before.EvictedBytes);
    }

    /// <summary>Gets the metrics.</summary>
    public IEnumerable<Metric> Metrics()
    {
        yield return Metric.Of("massif_archive_gaps", OpenGaps.Count);
        yield return Metric.Of("massif_archive_gap_events", OpenGaps.Sum(gap => gap.Events ?? 0));
        yield return Metric.Of("massif_archive_skipped_positions_total", Interlocked.Read(ref _skipped));
        foreach (var metric in Healing?.Metrics() ?? []) yield return metric;
        foreach (var metric in Losses?.Metrics() ?? []) yield return metric;
        foreach (var metric in Cold?.Metrics() ?? []) yield return metric;
        if (Archive is not { Range: var range } archive) yield break;
        yield return Metric.Of("massif_archive_position", range.Last);
        yield return Metric.Of("massif_archive_events", range.Events);
        yield return Metric.Of("massif_archive_bytes", range.Bytes);
        yield return Metric.Of("massif_archive_backlog_files", archive.Backlog);
        foreach (var metric in IndexService.Metrics(archive)) yield return metric;
        var suspect = _suspects?.Current.Runs.Sum(run => (long)(run.Last + 1 - run.First));
        yield return Metric.Of("massif_archive_suspect_positions", suspect ?? 0);
    }

    // An operator may have restarted the domain with an earlier state. Then other events follow it than those that the archive has.
    private void Rewind(EventArchive archive, CancellationToken cancel)
    {
        var (epoch, position) = Wait(model.GetFeedRestartAsync(cancel));
        if (archive.Rewind(epoch, position) is > 0 and var events) LogRewound(logger, events, position);
    }

    private void Keep(EventArchive archive, ArchiveGaps gaps, SuspectPositions suspects, Action onRead, CancellationToken cancel)
    {
        var feed = model.OpenJournal();
        var (next, last) = (archive.Next, default(JournalPlace?));
        var events = CountEvents(feed, next, cancel); // Before next. The feed log may have dropped that position by the time of a gap.
        var (idle, reading, tidied) = (time.GetTimestamp(), default(long?), default(long?));
        // The journal may trim what is stored, even if the archive has no space to store more.
        if (Wait(feed.ReadAsync(next, cancel)).Entries is [var waiting, ..]) last = waiting.Place;
        Wait(OnProgress(next, last, cancel));
        while (true)
        {
            Losses?.WithWriteOffs(archive);
            if (Exchange(archive)) tidied = null;
            if (reading is null && (archive.HasFullFile || tidied is null || time.GetElapsedTime(tidied.Value) >= TidyPause))
            {
                OnOutOfSpace(archive.IsOutOfSpace); // First, because a full disk can make the next step fail.
                Tidy(archive);
                var days = settings.Channels.Select(one => one.Days).Append(settings.Days).Max();
                lock (_gapGate) gaps.Expire(archive.Held.Limit(null, archive.Cutoff(time.GetUtcNow(), days)));
                tidied = archive.Usage.AwaitsHolds ? null : time.GetTimestamp();
            }

            if (reading is null && PauseIfOutOfSpace(archive, cancel))
            {
                tidied = null;
                continue;
            }

            var part = Wait(feed.ReadAsync(next, cancel));
            while (Cold is { IsHeld: true }) Wait(Task.Delay(ReadPause, time, cancel));
            if (part.Generation is { } generation && generation != suspects.Current.Generation)
            {
                archive.CommitBlocks(next);
                (next, reading, _uncommitted) = (archive.Next, null, null);
                suspects.Begin(generation, next);
                events = CountEvents(feed, next, cancel);
                Wait(OnProgress(next, last, cancel));
                continue;
            }

            if (part.IsGap)
            {
                archive.Commit(next);
                while (Wait(feed.ReadAsync(part.Next, cancel)) is { IsGap: true } more) part = more;
                var after = CountEvents(feed, part.Next, cancel);
                using var scope = _gapGate.EnterScope();
                Record(gaps, new(next, part.Next - 1, after - events, time.GetUtcNow()));
                archive.SkipTo(part.Next);
                Healing?.ExpectGap();
                events = after;
            }

            onRead();
            if (part.Entries is [var first, ..])
                lock (_gapGate) gaps.CutFrom(first.Position); // After a recovery, the domain reuses positions.
            foreach (var entry in part.Entries)
            {
                archive.Add(JournalCopies.BatchOf(entry));
                (events, last) = (events + entry.Batch!.Batch.Count, entry.Place);
            }

            var isNew = part.Next > next;
            next = part.Next;
            if (isNew) (reading, _uncommitted) = (reading ?? time.GetTimestamp(), next);
            if (reading is not { } began)
            {
                WaitForMore(feed, next, PauseOf(archive), cancel);
                idle = time.GetTimestamp();
            }
            else if (IsCommitDue(isNew, idle, began))
            {
                archive.Commit(next);
                (idle, reading, _uncommitted, Error) = (time.GetTimestamp(), null, null, null);
                Wait(OnProgress(next, last, cancel));
            }
            else if (!isNew)
            {
                Wait(Task.Delay(ReadPause, time, cancel));
            }
        }
    }

    // The events wait in the journal, and then in the spools of the edges.
    private bool PauseIfOutOfSpace(EventArchive archive, CancellationToken cancel)
    {
        var isOutOfSpace = archive.IsOutOfSpace;
        OnOutOfSpace(isOutOfSpace);
        if (!isOutOfSpace)
        {
            if (Error == OutOfSpace) Error = null;
            return false;
        }

        if (Error != OutOfSpace) LogError(logger, Error = OutOfSpace);
        Wait(Task.Delay(archive.IsExchanging ? ReadPause : MemberPause, time, cancel));
        return true;
    }

    private bool Exchange(EventArchive archive)
    {
        if (IsColumnar) return archive.Exchange(time.GetUtcNow());
        if (_hasExplainedLevel || Members is not { Listed.IsEmpty: false }) return false;
        _hasExplainedLevel = true;
        LogLevel1(logger);
        return false;
    }

    private TimeSpan PauseOf(EventArchive archive) =>
        archive.HasFullFile || archive.IsExchanging ? ReadPause : Members is null ? TidyPause : MemberPause;

    /// <summary>Returns whether to commit. The time spent on compaction counts as waiting, but not as reading.</summary>
    private bool IsCommitDue(bool hasMore, long idle, long reading) =>
        IsLimiting() ? !hasMore || time.GetElapsedTime(reading) >= LimitingCommitDelay
        : hasMore ? time.GetElapsedTime(reading) >= BusyCommitDelay
        : time.GetElapsedTime(idle) >= CommitDelay;

    private static long? CountEvents(IFeedReader feed, ulong position, CancellationToken cancel) =>
        Wait(feed.CountEventsAsync(position, cancel));

    private void Record(ArchiveGaps gaps, ArchiveGap gap)
    {
        if (!gaps.Add(gap)) return;
        Interlocked.Add(ref _skipped, (long)(gap.Last - gap.First + 1));
        LogGap(logger, gap.First, gap.Last, gap.Events?.ToString(CultureInfo.InvariantCulture) ?? "an unknown number of");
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
            // Compaction or retention is due.
        }
    }

    // The thread has nothing else to do.
    private static void Wait(Task task) => task.GetAwaiter().GetResult();

    private static T Wait<T>(Task<T> task) => task.GetAwaiter().GetResult();

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "archive: members only match rules at feature level 1. To store blocks on them, run: " + Features.UpgradeCommand)]
    private static partial void LogLevel1(ILogger logger);

    [LoggerMessage(Level = LogLevel.Error, Message = "archive: {Trouble}; new events cannot be searched here until this is resolved")]
    private static partial void LogError(ILogger logger, string trouble);

    [LoggerMessage(
        Level = LogLevel.Warning,
        EventName = "archive_evicted",
        Message = "archive: deleted {Events} events ({Bytes} bytes) within their retention, because the archive or a channel reached its "
            + "size limit. To keep events longer, raise limit_gib")]
    private static partial void LogEvicted(ILogger logger, long events, long bytes);

    [LoggerMessage(
        Level = LogLevel.Warning,
        EventName = "archive_gap",
        Message = "archive: {Events} events at positions {First} to {Last} are missing, because this core no longer has them or never "
            + "received them. Until they are back-filled, searches for events up to there depend on other cores")]
    private static partial void LogGap(ILogger logger, ulong first, ulong last, string events);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "archive: {Events} events were removed, because the domain was restarted with its state at position {Position}")]
    private static partial void LogRewound(ILogger logger, long events, ulong position);
}
