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

    /// <summary>Tidies one archive. For any thread.</summary>
    public void Tidy(TenantArchive own)
    {
        using var scope = _gate.EnterScope();
        var (archive, budget) = (own.Archive, findBudget());
        var before = archive.Usage;
        var limit = archives.Count == 1 ? budget : shares.Grant(own.Tenant.Number, budget, [.. archives.Select(DemandOf)]);
        archive.Held.SealBytes = HeldSealBytes(own.Tenant.Number);
        archive.Tidy(time.GetUtcNow(), limit);
        var after = archive.Usage;
        own.IsFull = after.IsFull && archives.Count > 1; // Without other tenants, only the journal stops the intake.
        if (after.EvictedBytes == before.EvictedBytes) return;
        var setting = limit == QuotaOf(own) ? "the tenant's archive_gib" : "limit_gib";
        var log = TenantLogger.For(logger, own.Tenant);
        LogEvicted(log, after.EvictedEvents - before.EvictedEvents, after.EvictedBytes - before.EvictedBytes, setting);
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
