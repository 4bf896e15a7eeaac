using Massif.Contracts;
using Massif.Mis.Core.Keeping;
using Massif.Telemetry;

namespace Massif.Mis.Core.Search;

/// <summary>Describes some archives of a core as one: those of all tenants for the provider, or that of one tenant.</summary>
/// <param name="archives">The archives that were open last.</param>
/// <param name="isOpen">Whether they still are.</param>
internal sealed class ArchiveSummary(IReadOnlyList<TenantArchive> archives, bool isOpen)
{
    private const int MaxTenants = 64; // In one report.

    /// <summary>Adds to a report what they lack.</summary>
    /// <param name="report">The lag of the core.</param>
    /// <param name="heals">Whether the feature level has back-fill.</param>
    public ArchiveReport Complete(ArchiveReport report, bool heals)
    {
        var healers = archives.Select(own => own.Healing).OfType<Healing.HealingService>().ToList();
        return report with
        {
            Gaps = ListGaps(),
            Backfilling = heals ? report.Backfilling is true || !isOpen || healers.Exists(one => one.IsBackfilling) : null,
            Damaged = heals ? healers.Sum(one => one.Damaged) : null,
            WithheldEvents = archives.Sum(own => own.Archive.Erasures.WithheldCount) is > 0 and var withheld ? withheld : null,
            RestoreError = healers.Select(one => one.BackupError).FirstOrDefault(error => error is not null),
            Index = isOpen ? IndexService.Report(archives.Select(own => own.Archive)) : null,
        };
    }

    /// <summary>Returns the tenants, except the default one, whose archives lack or have evicted events; null if there is none.</summary>
    public List<TenantArchiveReport>? ListWithProblems()
    {
        var affected = from own in archives
                       where !own.Tenant.IsDefault
                       let usage = own.Archive.Usage
                       let report = new TenantArchiveReport(own.Tenant.Name, own.OpenGaps.Count, own.Healing?.Damaged ?? 0)
                       {
                           LastEviction = usage.LastEviction,
                       }
                       where report is not { Gaps: 0, Damaged: 0, LastEviction: null }
                       orderby report.LastEviction descending
                       select report;
        return affected.Take(MaxTenants).ToList() is [_, ..] some ? some : null;
    }

    public IEnumerable<Metric> Metrics()
    {
        var gaps = ListGaps();
        yield return Metric.Of("massif_archive_gaps", gaps.Count);
        yield return Metric.Of("massif_archive_gap_events", gaps.Sum(gap => gap.Events ?? 0));
        if (!isOpen) yield break;
        yield return Metric.Of("massif_archive_position", archives.Min(own => own.Archive.Range.Last));
        yield return Metric.Of("massif_archive_events", archives.Sum(own => own.Archive.Range.Events));
        yield return Metric.Of("massif_archive_bytes", archives.Sum(own => own.Archive.Range.Bytes));
        yield return Metric.Of("massif_archive_backlog_files", archives.Sum(own => own.Archive.Backlog));
        foreach (var metric in IndexService.Metrics(archives.Select(own => own.Archive))) yield return metric;
        var suspects = archives.Max(own => own.Suspects.Current.Runs.Sum(run => (long)(run.Last + 1 - run.First)));
        yield return Metric.Of("massif_archive_suspect_positions", suspects);
    }

    /// <summary>Returns the positions that any of them lacks, oldest first.</summary>
    private List<ArchiveGap> ListGaps()
    {
        var joined = new List<ArchiveGap>();
        foreach (var gap in archives.SelectMany(own => own.OpenGaps).OrderBy(gap => gap.First))
        {
            if (joined is not [.., var before] || gap.First > before.Last) joined.Add(gap);
            else if (gap.Last > before.Last) joined[^1] = gap with { First = before.First, Events = null };
        }

        return [.. joined.TakeLast(ArchiveGaps.GapsMax)];
    }
}
