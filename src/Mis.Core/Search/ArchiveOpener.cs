using System.Runtime.ExceptionServices;
using Massif.Archive;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Cold;
using Massif.Mis.Core.Keeping;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Search;

/// <summary>Opens the archives that an epoch needs and that are not open for writing. It serves one call.</summary>
/// <param name="open">The open archives.</param>
/// <param name="settings">The settings of the core.</param>
/// <param name="tenants">The tenants that the description lists.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class ArchiveOpener(
    OpenArchive open, ArchiveSettings settings, IReadOnlyList<DomainTenant> tenants, TimeProvider time, ILogger logger)
{
    // Files are evicted whole, and the share of a tenant without a quota can be small.
    private const long SmallFileBytes = 16 * 1024 * 1024;

    private readonly List<EventArchive> _opened = [];
    private (uint Epoch, ulong Position)? _restart;
    private ArchiveProgress? _progress;
    private ArchiveTail? _tail;
    private ExceptionDispatchInfo? _failure;
    private ColdOptions? _store; // That of the default archive. All are closed together, so the others can use it.

    /// <summary>Gets what knows the last restart of the domain.</summary>
    public required ICoreReadModel Model { get; init; }

    /// <summary>Gets the function that returns the options of a new archive.</summary>
    public required Func<DomainTenant, ArchiveOptions> OptionsOf { get; init; }

    /// <summary>Gets the function that connects an archive to the services of the epoch.</summary>
    public required Func<DomainTenant, EventArchive, TenantArchive> Connect { get; init; }

    /// <summary>Gets what gives the tenants their parts of the cold store; null for none.</summary>
    public ColdServices? Cold { get; init; }

    /// <summary>Opens and publishes the archives, and closes those of removed tenants.</summary>
    /// <exception cref="IOException">One cannot be opened or written. All that can be read are published nevertheless.</exception>
    public ArchiveWriter Open(CancellationToken cancel)
    {
        open.CloseReplaced(time);
        if (open.All.Any(own => own.Archive.IsFrozen)) open.Freeze(); // They share a group and a store.
        try
        {
            var archives = OpenAll(open.All.ToDictionary(own => own.Tenant.Number, own => own.Archive), cancel);
            open.Publish(archives, time);
            _failure?.Throw();
            var writer = new ArchiveWriter(archives, open.Group, _progress) { Tail = _tail };
            writer.Save();
            return writer;
        }
        finally
        {
            foreach (var archive in _opened.Except(open.All.Select(own => own.Archive))) archive.Dispose();
        }
    }

    // The disk may lack the newest erasures. Nor does it show the positions without events after the last block, which the feed may
    // have dropped.
    private static void CarryOver(EventArchive frozen, EventArchive successor)
    {
        successor.Erasures.Set(frozen.Erasures.Current);
        var hasSameBlocks = successor.View.Mark.LastStored == frozen.View.Mark.LastStored;
        if (hasSameBlocks && successor.Next <= frozen.Range.Last) successor.Commit(frozen.Range.Last + 1);
    }

    private List<TenantArchive> OpenAll(Dictionary<ushort, EventArchive> before, CancellationToken cancel)
    {
        if (tenants.Count > 0) _progress = new(settings.Directory, FindRestart(cancel));
        else _tail = new(settings.Directory, FindRestart(cancel).Epoch);
        List<TenantArchive> archives = [Take(DomainTenant.Default, _progress?.Next ?? 1)];
        if (_progress is not { } progress) return archives;
        _store = archives[0].Archive.Options.Cold;
        var next = progress.IsFirst ? archives[0].Archive.Next : progress.Next;
        var hasFolder = Try(() =>
        {
            // Before the folder, which without the file means that the file was lost.
            if (progress.IsFirst) progress.Save(archives);
            open.Group ??= new(Directory.CreateDirectory(Path.Combine(settings.Directory, ArchiveSettings.TenantsFolder)).FullName, time);
        });
        foreach (var tenant in tenants.Where(tenant => !tenant.IsRemoved))
        {
            if (hasFolder && Try(() => archives.Add(Take(tenant, next)))) continue;
            if (before.TryGetValue(tenant.Number, out var earlier)) archives.Add(Connect(tenant, earlier));
        }

        return archives;

        TenantArchive Take(DomainTenant tenant, ulong reached)
        {
            if (before.TryGetValue(tenant.Number, out var archive) && !archive.IsFrozen) return Connect(tenant, archive);
            var own = OpenOne(tenant, reached, cancel);
            if (archive is not null) CarryOver(archive, own.Archive);
            return own;
        }
    }

    private bool Try(Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _failure ??= ExceptionDispatchInfo.Capture(failure);
            return false;
        }
    }

    private TenantArchive OpenOne(DomainTenant tenant, ulong reached, CancellationToken cancel)
    {
        var log = TenantLogger.For(logger, tenant);
        var options = OptionsOf(tenant) with { Mark = _progress?.MarkOf(tenant) ?? default };
        if (!tenant.IsDefault) options = options with { Group = open.Group };
        if (!tenant.IsDefault && _store is not null) options = options with { Cold = Cold?.OptionsOf(tenant, _store) };
        if (tenant is { IsDefault: false, Quotas.ArchiveGib: null }) options = options with { PackedFileBytes = SmallFileBytes };
        var archive = new EventArchive(options);
        _opened.Add(archive);

        // An operator may have restarted the domain with an earlier state. Then other events follow it than those that the archive has.
        var (epoch, position) = FindRestart(cancel);
        if (archive.Rewind(epoch, position) is > 0 and var events) LogRewound(log, events, position);
        var own = Connect(tenant, archive);
        var (first, end) = (archive.Next, options.Mark.Unwritten);
        if (first < end && own.Skip(new(first, end - 1, null, time.GetUtcNow()))) LogLost(log, first, end - 1);
        if (archive.Next < reached) archive.Commit(reached);
        _tail?.Resume(archive);
        return own;
    }

    private (uint Epoch, ulong Position) FindRestart(CancellationToken cancel) =>
        _restart ??= Model.GetFeedRestartAsync(cancel).GetAwaiter().GetResult();

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "archive: {Events} events were removed, because the domain was restarted with its state at position {Position}")]
    private static partial void LogRewound(ILogger logger, long events, ulong position);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "archive: the files with positions {First} to {Last} are missing. Until they are back-filled, searches for events up to "
            + "there depend on other cores")]
    private static partial void LogLost(ILogger logger, ulong first, ulong last);
}
