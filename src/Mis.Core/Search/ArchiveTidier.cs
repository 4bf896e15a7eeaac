using Massif.Archive;
using Massif.Domain;
using Massif.Mis.Core.Keeping;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Search;

/// <summary>Has the archives of a core pack their full files and apply their retention, each within its share of the size limit.</summary>
/// <param name="archives">The archives.</param>
/// <param name="shares">Divides the limit.</param>
/// <param name="findBudget">Returns the limit of all together.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">The log of the node.</param>
internal sealed partial class ArchiveTidier(
    IReadOnlyList<TenantArchive> archives, ArchiveShares shares, Func<long> findBudget, TimeProvider time, ILogger logger)
{
    // The files of all tenants close at the same quarter of an hour. They take turns with reading, unless one has this many waiting.
    private const int MaxPostponedFiles = 2;

    // Other tenants keep a fortieth of the disk above the reserve at which the journal stops.
    private const int DiskShares = 40;

    private static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(500);

    private readonly Lock _gate = new(); // Back-fill tidies too, and each eviction is logged once.

    /// <summary>Gets the longest time between two runs of an archive's retention.</summary>
    public static TimeSpan Interval { get; } = TimeSpan.FromMinutes(1);

    /// <summary>Gets that time for an archive whose intake waits, so that it resumes soon after a hold is lifted.</summary>
    public static TimeSpan IntervalIfFull { get; } = TimeSpan.FromSeconds(2);

    /// <summary>Gets the function that returns the size of the seals that only the holds of a tenant keep.</summary>
    public Func<ushort, long> HeldSealBytes { get; init; } = static _ => 0;

    /// <summary>Returns whether an archive has a full file, or its retention has not run for a while.</summary>
    public bool IsDue(TenantArchive own) => own.Archive.HasFullFile || own.Tidied is not { } last
        || time.GetElapsedTime(last) >= (own.IsFull ? IntervalIfFull : Interval);

    /// <summary>Tidies the archives that are due, for about one turn. Only the keeper calls it.</summary>
    public void TidyDue()
    {
        var began = time.GetTimestamp();
        foreach (var own in archives.Where(IsDue).OrderBy(own => own.Tidied))
        {
            if (!own.Tenant.IsDefault && time.GetElapsedTime(began) > Turn && own.Archive.Backlog <= MaxPostponedFiles) continue;
            Tidy(own);
            own.ExpireGaps(time.GetUtcNow());
            own.Tidied = own.Archive.Usage.AwaitsHolds ? null : time.GetTimestamp();
        }
    }

    /// <summary>Returns whether one archive takes so much of a filling disk that its tenant must wait, and not yet all.</summary>
    /// <param name="space">The disk.</param>
    /// <param name="bytes">The size of the archive on it.</param>
    /// <param name="all">The sizes of all archives.</param>
    public static bool CrowdsOthers(ArchiveSpace space, long bytes, IEnumerable<long> all) =>
        space.Room < space.TotalBytes / DiskShares && bytes > space.TotalBytes / DiskShares && bytes > all.Average();

    /// <summary>Tidies one archive. For any thread.</summary>
    /// <param name="own">The archive.</param>
    /// <param name="packs">False only deletes.</param>
    public void Tidy(TenantArchive own, bool packs = true)
    {
        using var scope = _gate.EnterScope();
        var (archive, limit) = (own.Archive, LimitOf(own));
        var before = archive.Usage;
        archive.Held.SealBytes = HeldSealBytes(own.Tenant.Number);
        archive.Tidy(time.GetUtcNow(), limit, packs);
        var after = archive.Usage;

        // Without other tenants, only the journal stops the intake.
        own.IsFull = archives.Count > 1 && (after.IsFull || CrowdsOthers(archive.Options.Space(), OnDisk(own), archives.Select(OnDisk)));
        if (after.EvictedBytes == before.EvictedBytes) return;
        var setting = limit == QuotaOf(own) ? "the tenant's archive_gib" : "limit_gib";
        var log = TenantLogger.For(logger, own.Tenant);
        LogEvicted(log, after.EvictedEvents - before.EvictedEvents, after.EvictedBytes - before.EvictedBytes, setting);
    }

    private static long OnDisk(TenantArchive own) => own.Archive.Range.Bytes - own.Archive.Range.MemberBytes;

    // The default bound of the cold tier's copies must not evict the events of an archive that lacks that tier.
    private long LimitOf(TenantArchive own)
    {
        if (!archives[0].Settings.HasLimit && own.Archive.Options.Cold is null) return QuotaOf(own) ?? ArchiveSettings.NoLimit;
        return archives.Count == 1 ? findBudget() : shares.Grant(own.Tenant.Number, findBudget(), [.. archives.Select(DemandOf)]);
    }

    // Local copies of cold objects count too. Otherwise each tenant could fill all the free room with them.
    private ArchiveDemand DemandOf(TenantArchive own) =>
        new(own.Tenant.Number, own.Archive.Range.Bytes + HeldSealBytes(own.Tenant.Number), QuotaOf(own));

    private static long? QuotaOf(TenantArchive own) => own.Tenant.Quotas.ArchiveGib * (1024L * 1024 * 1024);

    [LoggerMessage(
        Level = LogLevel.Warning,
        EventName = "archive_evicted",
        Message = "archive: deleted {Events} events ({Bytes} bytes) within their retention, because the archive or a channel reached its "
            + "size limit. To keep events longer, raise {Setting}")]
    private static partial void LogEvicted(ILogger logger, long events, long bytes, string setting);
}
