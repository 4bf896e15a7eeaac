using System.Globalization;
using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Cold;
using Massif.Mis.Core.Healing;
using Massif.Mis.Core.Keeping;
using Massif.Reb.Kernel;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Search;

/// <summary>
/// Keeps the archives of a replica: reads the feed as a client does, and adds the events to the archive of their tenant. Agreement never
/// waits for that, but the edges slow down if the archives of several replicas lag.
/// </summary>
/// <param name="model">Reads the feed.</param>
/// <param name="settings">The settings of the archive.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">The log of the node.</param>
public sealed partial class ArchiveKeeper(ICoreReadModel model, ArchiveSettings settings, TimeProvider time, ILogger logger)
{
    private const string OutOfSpace = "the disk of the archive has no space or no inodes left; make room, or shorten the retention";

    private const int TrickleEvents = 1_024; // Since the last commit.

    // A commit syncs the disk, so events are collected first. An archive that has caught up commits early enough that they are searchable
    // within a second. One that limits the edges commits often, so that their credit grows in small steps.
    private static readonly TimeSpan CommitDelay = TimeSpan.FromMilliseconds(700);
    private static readonly TimeSpan BusyCommitDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LimitingCommitDelay = TimeSpan.FromMilliseconds(200);

    // Each read wakes the thread, so the archive does not follow every cut. With few events, it sleeps until the commit is due.
    private static readonly TimeSpan ReadPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan TimerStep = TimeSpan.FromMilliseconds(10); // A timer can fire that much too early.
    private static readonly TimeSpan MemberPause = TimeSpan.FromSeconds(1); // Members can be added or drained at any time.

    private ulong? _uncommitted; // The next position, while the archive has taken others since its last commit.
    private long? _destroyed; // When the archives of removed tenants were looked for.
    private List<ushort>? _full; // The tenants that the host was last told of.
    private long _skipped;
    private bool _hasExplainedLevel;
    private bool _cannotWrite; // The last run has failed, and nothing has been stored since. The journal must keep what waits.

    /// <inheritdoc cref="ArchiveOptions.IsColumnar"/>
    public bool IsColumnar { get; init; }

    /// <inheritdoc cref="ArchiveOptions.HasSegments"/>
    public bool HasSegments { get; init; }

    /// <summary>Gets the tenants that the description lists, including the removed ones.</summary>
    public IReadOnlyList<DomainTenant> Tenants { get; init; } = [];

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

    /// <summary>Gets the function that returns the size of the further seals that the holds of a tenant keep.</summary>
    public Func<ushort, long> HeldSealBytes { get; init; } = static _ => 0;

    /// <summary>Gets the function that tells the host which tenants have no room.</summary>
    public Func<IReadOnlyList<ushort>, CancellationToken, Task> OnFull { get; init; } = static (_, _) => Task.CompletedTask;

    /// <summary>Gets the function that tells the host whether the archive waits for disk space.</summary>
    public Action<bool> OnOutOfSpace { get; init; } = static _ => { };

    /// <summary>Gets the free space at which the journal stops, in percent.</summary>
    public int StopAtFreePercent { get; init; } = 5;

    /// <summary>Gets what fills gaps and repairs damage for the default tenant; null at feature level 1.</summary>
    internal HealingService? Healing { get; init; }

    /// <summary>Gets the function that creates the same for another tenant.</summary>
    internal Func<DomainTenant, HealingService?> CreateHealing { get; init; } = static _ => null;

    /// <summary>Gets what runs the cold tiers; null for none.</summary>
    internal ColdServices? Cold { get; init; }

    /// <summary>Gets a position after which all cores end their cold objects; null for none.</summary>
    internal ulong? ObjectsEnd { get; init; }

    /// <summary>Gets the function that returns the legal holds of a tenant; null below their feature level.</summary>
    internal Func<DomainTenant, IArchiveHolds?> HoldsOf { get; init; } = static _ => null;

    /// <summary>Gets the function that returns whether a legal hold keeps the events of a removed tenant.</summary>
    internal Func<DomainTenant, CancellationToken, Task<bool>> IsHeld { get; init; } = static (_, _) => Task.FromResult(false);

    /// <summary>Gets the function that returns the gaps in agreed time, on any thread.</summary>
    internal Func<IReadOnlyList<(long From, long To)>> ReadTimeGaps { get; init; } = static () => [];

    /// <summary>Gets what knows the write-offs; null for none.</summary>
    internal LossReporter? Losses { get; init; }

    /// <summary>Gets the function that asks the cores how far their history has expired; null at feature level 1.</summary>
    internal Func<DomainTenant, CancellationToken, Task<ExpiredHistory>>? ReadExpired { get; init; }

    /// <summary>Gets the gaps of the default tenant, oldest first.</summary>
    public IReadOnlyList<ArchiveGap> Gaps => Open.Latest is [var first, ..] ? first.Gaps : [];

    /// <summary>Gets the archive of the default tenant; null while it is being opened.</summary>
    public EventArchive? Archive => Archives.Find(tenant: 0)?.Archive;

    /// <summary>Gets the archives of all tenants.</summary>
    internal TenantArchives Archives => field ??= new(Open, Tenants);

    /// <summary>Gets the archives of the removed tenants.</summary>
    internal RemovedArchives Removed => field ??= new(settings, Tenants, logger);

    /// <summary>Gets why it does not work; null if it does.</summary>
    public string? Error { get; private set; }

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

    /// <summary>Adds to a report what the archives of all tenants lack.</summary>
    internal ArchiveReport Complete(ArchiveReport report)
    {
        var summary = new ArchiveSummary(Open.Latest, Archives.IsOpen);
        return summary.Complete(report, heals: Healing is not null) with { Cold = Cold?.Report(), Tenants = summary.ListWithProblems() };
    }

    /// <summary>Adds to a report what the archive of one tenant lacks.</summary>
    internal ArchiveReport Complete(ArchiveReport report, DomainTenant tenant)
    {
        List<TenantArchive> own = Open.FindLatest(tenant.Number) is { } latest ? [latest] : [];
        return new ArchiveSummary(own, Archives.Find(tenant.Number) is not null).Complete(report, heals: Healing is not null);
    }

    /// <summary>Runs until it is cancelled.</summary>
    /// <exception cref="IOException">The disk does not take the events. The <see cref="Shared"/> archives can still be read.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var indexing = new IndexService(() => Archives.All, time).RunAsync(ended.Token);
        try
        {
            await LowPriority.RunAsync("archive", () => Run(cancel));
        }
        catch (Exception failure)
        {
            var error = Archives.IsOpen ? failure.Message : $"{failure.Message} (an archive is not open, so neither can its stored events)";
            if (Error != error) LogError(logger, error);
            Error = error;
            _cannotWrite = failure is IOException or UnauthorizedAccessException;
            OnOutOfSpace(_cannotWrite);
            throw;
        }
        finally
        {
            await ended.CancelAsync();
            await indexing;
        }
    }

    /// <summary>Gets the metrics.</summary>
    public IEnumerable<Metric> Metrics() =>
    [
        .. new ArchiveSummary(Open.Latest, Archives.IsOpen).Metrics(),
        Metric.Of("massif_archive_skipped_positions_total", Interlocked.Read(ref _skipped)),
        .. Healing is null ? [] : HealingService.Metrics([Healing, .. Open.Latest.Skip(1).Select(own => own.Healing!)]),
        .. Losses?.Metrics() ?? [],
        .. Cold?.Metrics() ?? [],
    ];

    private void Run(CancellationToken cancel)
    {
        using var closing = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var (writer, healing, cold, staysOpen) = (default(ArchiveWriter), default(Task), default(Task), false);
        try
        {
            if (Open.All.Any(HasOtherDays)) Open.Freeze();
            var opener = new ArchiveOpener(Open, settings, Tenants, time, logger)
            {
                Model = model,
                OptionsOf = OptionsOf,
                Connect = Connect,
                Cold = Cold,
            };
            writer = opener.Open(cancel);
            var archives = writer.Archives;
            var tidier = new ArchiveTidier(archives, Open.Shares, FindBudget, time, logger) { HeldSealBytes = HeldSealBytes };
            if (_cannotWrite)
                foreach (var own in archives.Where(own => !own.Archive.IsFrozen)) tidier.Tidy(own, packs: false);
            if (ObjectsEnd is { } end)
                foreach (var own in archives) own.Archive.EndObjectsAfter(end);
            var tiers = archives.Select(own => new ColdArchive(own.Tenant, own.Archive, () => tidier.Tidy(own)));
            cold = Cold?.RunAsync([.. tiers], closing.Token);
            Keep(writer, tidier, () => healing ??= HealAsync(archives, tidier, closing.Token), cancel);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            if (Shared is not { All.Count: > 0 }) return; // What is not committed is read again at the next start.
            if (_uncommitted is { } next) writer!.Commit(next);
            staysOpen = true;
        }
        finally
        {
            _uncommitted = null;
            closing.Cancel();
            healing?.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
            cold?.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
            if (Shared is null) Open.Dispose();
            else if (!staysOpen) Open.Freeze();
        }
    }

    // An archive from the previous epoch has the retention with which it was opened.
    private bool HasOtherDays(TenantArchive own) =>
        Tenants.Prepend(DomainTenant.Default).FirstOrDefault(tenant => tenant.Number == own.Tenant.Number) is { IsRemoved: false } current
        && settings.For(current).Kept != own.Settings.Kept;

    private long FindBudget() => settings.LocalBytes - Math.Min(SealBytes(), settings.LocalBytes / 2);

    private ArchiveOptions OptionsOf(DomainTenant tenant)
    {
        var own = settings.For(tenant);
        var options = new ArchiveOptions(own.Directory, own.Days)
        {
            Channels = [.. own.Channels.Select(one => new KeptChannel(one.Name, one.Days, one.LimitBytes))],
            IsColumnar = IsColumnar,
            HasSegments = HasSegments,
            HoldsTakeRoom = !tenant.IsDefault,
            Time = time,
            Space = () => ArchiveSpace.Of(settings.Directory, StopAtFreePercent),
        };
        return !tenant.IsDefault ? options : options with
        {
            SegmentWorkers = Open.SegmentWorkers,
            Members = Members is null ? null : new ArchiveMembers(Members, time, logger),
            Cold = Cold?.Default.CreateOptions(),
        };
    }

    private TenantArchive Connect(DomainTenant tenant, EventArchive archive)
    {
        archive.Held.Source = HoldsOf(tenant);
        archive.SkipTimeGaps(ReadTimeGaps);
        var own = new TenantArchive(tenant, settings.For(tenant), archive)
        {
            Healing = tenant.IsDefault ? Healing : CreateHealing(tenant),
            IsFull = !tenant.IsDefault && archive.Usage.IsFull,
            ReadWriteOffs = Losses is null ? null : () => Losses.WriteOffs,
        };
        own.ApplyWriteOffs();
        return own;
    }

    private Task HealAsync(IReadOnlyList<TenantArchive> archives, ArchiveTidier tidier, CancellationToken cancel)
    {
        if (Healing is null) return Task.CompletedTask;
        foreach (var own in archives) own.Healing!.Cold = Cold?.Of(own.Tenant);
        return LowPriority.RunAsync("archive-heal", () =>
        {
            var loop = new HealingLoop(Healing.CreateSealCheck().With(archives.Count > 1 ? new() : null));
            foreach (var own in archives)
            {
                own.Healing!.Journal = JournalCopies.SourceOf(model.For(own.Tenant).OpenJournal());
                own.Healing.AfterPass = () =>
                {
                    if (own.Gaps.Count > 0 && ReadExpired is not null) own.DropExpiredGaps(Wait(ReadExpired(own.Tenant, cancel)));
                };
                loop.Add(own.Healing, new(own.Archive, own.Suspects, () => tidier.Tidy(own), own.CutFilledGaps), cancel);
            }

            loop.Run(cancel);
        });
    }

    private void Keep(ArchiveWriter writer, ArchiveTidier tidier, Action onRead, CancellationToken cancel)
    {
        var (feed, archive) = (model.OpenJournalOfAllTenants(), writer.Default.Archive);
        var (next, last) = (writer.Next, default(JournalPlace?));
        var events = CountEvents(feed, next, cancel); // Before next. The feed log may have dropped that position by the time of a gap.
        var (idle, reading, unsaved) = (time.GetTimestamp(), default(long?), 0);
        // The journal may trim what is stored, even if the archive has no space to store more.
        if (Wait(feed.ReadAsync(next, cancel)).Entries is [var waiting, ..]) last = waiting.Place;
        Wait(OnProgress(next, last, cancel));
        while (true)
        {
            writer.Default.ApplyWriteOffs();
            if (Exchange(archive)) writer.Default.Tidied = null;
            if (reading is null) Tidy(writer, tidier, cancel);
            if (reading is null && PauseIfOutOfSpace(archive, cancel))
            {
                foreach (var own in writer.Archives) own.Tidied = null;
                continue;
            }

            var part = Wait(feed.ReadAsync(next, cancel));
            cancel.ThrowIfCancellationRequested(); // The part may be from the next epoch, whose new tenants have no archive here.
            while (Cold is { Default.IsHeld: true }) Wait(Task.Delay(ReadPause, time, cancel));
            if (part.Generation is { } generation && generation != writer.Default.Suspects.Current.Generation)
            {
                writer.BeginGeneration(generation, next);
                (next, reading, _uncommitted) = (writer.Next, null, null);
                events = CountEvents(feed, next, cancel);
                Wait(OnProgress(next, last, cancel));
                continue;
            }

            if (part.IsGap)
            {
                writer.Commit(next);
                while (Wait(feed.ReadAsync(part.Next, cancel)) is { IsGap: true } more) part = more;
                var after = CountEvents(feed, part.Next, cancel);
                cancel.ThrowIfCancellationRequested();
                Skip(writer, new(next, part.Next - 1, after - events, time.GetUtcNow()));
                events = after;
            }

            onRead();
            writer.Add(part.Entries);
            foreach (var entry in part.Entries) (events, last) = (events + entry.Batch!.Batch.Count, entry.Place);
            unsaved = (reading is null ? 0 : unsaved) + part.Entries.Sum(entry => entry.Batch!.Batch.Count);
            var isNew = part.Next > next;
            next = part.Next;
            if (isNew) (reading, _uncommitted) = (reading ?? time.GetTimestamp(), next);
            if (reading is not { } began)
            {
                (Error, _cannotWrite) = (null, false);
                WaitForMore(feed, next, PauseOf(writer), cancel);
                idle = time.GetTimestamp();
            }
            else if (IsCommitDue(isNew, idle, began))
            {
                writer.Commit(next);
                (idle, reading, _uncommitted, Error, _cannotWrite) = (time.GetTimestamp(), null, null, null, false);
                Wait(OnProgress(next, last, cancel));
            }
            else if (!isNew)
            {
                var left = CommitDelay - time.GetElapsedTime(idle);
                Wait(Task.Delay(unsaved < TrickleEvents && left > ReadPause ? left + TimerStep : ReadPause, time, cancel));
            }
        }
    }

    private void Tidy(ArchiveWriter writer, ArchiveTidier tidier, CancellationToken cancel)
    {
        Open.CloseReplaced(time);
        if (_destroyed is not { } last || time.GetElapsedTime(last) >= ArchiveTidier.Interval)
        {
            Removed.Destroy(tenant => Wait(IsHeld(tenant, cancel)));
            _destroyed = time.GetTimestamp();
        }

        if (!writer.Archives.Any(tidier.IsDue)) return;
        OnOutOfSpace(writer.Default.Archive.IsOutOfSpace || _cannotWrite); // First, because a full disk can make the next step fail.
        tidier.TidyDue();
        writer.Save(); // Otherwise files that have expired would count as lost after a crash.
        var full = writer.Archives.Where(own => own.IsFull).Select(own => own.Tenant.Number).ToList();
        if (Tenants.Count > 0 && _full?.SequenceEqual(full) is not true) Wait(OnFull(full, cancel));
        _full = full;
    }

    // The events wait in the journal, and then in the spools of the edges.
    private bool PauseIfOutOfSpace(EventArchive archive, CancellationToken cancel)
    {
        var isOutOfSpace = archive.IsOutOfSpace;
        OnOutOfSpace(isOutOfSpace || _cannotWrite);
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

    private TimeSpan PauseOf(ArchiveWriter writer) =>
        writer.Default.Archive.IsExchanging || writer.Archives.Any(own => own.Archive.HasFullFile) ? ReadPause
        : Members is not null ? MemberPause
        : _full is [_, ..] ? ArchiveTidier.IntervalIfFull
        : ArchiveTidier.Interval;

    /// <summary>Returns whether to commit. The time spent on compaction counts as waiting, but not as reading.</summary>
    private bool IsCommitDue(bool hasMore, long idle, long reading) =>
        IsLimiting() ? !hasMore || time.GetElapsedTime(reading) >= LimitingCommitDelay
        : hasMore ? time.GetElapsedTime(reading) >= BusyCommitDelay
        : time.GetElapsedTime(idle) >= CommitDelay;

    private static long? CountEvents(IFeedReader feed, ulong position, CancellationToken cancel) =>
        Wait(feed.CountEventsAsync(position, cancel));

    private void Skip(ArchiveWriter writer, ArchiveGap gap)
    {
        if (!writer.Skip(gap)) return;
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
        EventName = "archive_gap",
        Message = "archive: {Events} events at positions {First} to {Last} are missing, because this core no longer has them or never "
            + "received them. Until they are back-filled, searches for events up to there depend on other cores")]
    private static partial void LogGap(ILogger logger, ulong first, ulong last, string events);
}
