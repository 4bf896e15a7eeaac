using Massif.Contracts;
using static System.FormattableString;

namespace Massif.Client;

/// <summary>A sign that cores do not keep events as long as configured, or will fill their disks.</summary>
/// <remarks>Limits and disks differ, so nothing is voted on. A faulty core can add warnings only under its own name.</remarks>
/// <param name="Cores">The cores that report it.</param>
/// <param name="Detail">The facts, without a full stop.</param>
/// <param name="Remedy">What to do about it.</param>
public sealed record RetentionWarning(IReadOnlyList<string> Cores, string Detail, string Remedy)
{
    private const int MaxForecasts = 3; // Per core. The JSON output has all.
    private const double Gibibyte = 1 << 30;

    /// <summary>Returns the warnings of all cores that report their retention.</summary>
    public static IReadOnlyList<RetentionWarning> Of(IEnumerable<ReplicaStatus> cores) =>
    [
        .. cores.SelectMany(core => Of(core.Report), (core, warning) => (core.Id, Warning: warning))
            .GroupBy(one => one.Warning, one => one.Id)
            .Select(same => new RetentionWarning([.. same.Distinct()], same.Key.Detail, same.Key.Remedy)),
    ];

    /// <summary>Returns a length of time in the unit that suits it.</summary>
    public static string FormatSpan(long seconds) => seconds switch
    {
        < 120 => Invariant($"{seconds} s"),
        < 2 * TimeSpan.SecondsPerHour => Invariant($"{seconds / 60} min"),
        < 2 * TimeSpan.SecondsPerDay => Invariant($"{seconds / 3_600.0:0.0} h"),
        _ => Invariant($"{seconds / 86_400.0:0.0} days"),
    };

    /// <summary>Returns the cores and the facts.</summary>
    public override string ToString() => $"{string.Join(", ", Cores)}: {Detail}";

    private static IEnumerable<(string Detail, string Remedy)> Of(ReplicaReport? report)
    {
        if (report?.Archive?.Cold?.Error is { } error)
            yield return ($"cold tier: {error}", "see docs/operate/cold-tier.md#faults");
        var evicting = report?.Archive?.Tenants?.Where(tenant => report.Time - tenant.LastEviction < TimeSpan.FromDays(1)) ?? [];
        if (string.Join(", ", evicting.Select(tenant => tenant.Name).Order(StringComparer.Ordinal)) is { Length: > 0 } tenants)
        {
            yield return (
                $"a size limit has deleted events of these tenants within their retention in the past day: {tenants}",
                "raise limit_gib in core.archive of node.yaml, or the tenant's quota with: massif tenant set NAME --archive-gib N");
        }

        if (report?.Retention is not { } retention) yield break;
        if (retention.LowDisk is { } disk)
        {
            yield return (
                $"{disk}; once it is full, the edges spool and their senders wait",
                "enlarge the disk, delete other files on it, or shorten the retention with: massif retention set DAYS");
        }

        if (retention.Archive is { LastEviction: { } evicted } archive && report.Time - evicted < TimeSpan.FromDays(1))
        {
            yield return (
                Invariant($"a size limit has deleted events within their retention, last at {evicted.UtcDateTime:yyyy-MM-dd HH:mm} UTC; ")
                    + $"the archive covers {FormatSpan(archive.SpanSeconds ?? 0)}",
                "raise limit_gib in core.archive of node.yaml, and restart the core");
        }

        if (retention.FullTenants is [_, ..] full)
        {
            yield return (
                "legal holds or a filling disk leave no room for these tenants, so their edges spool and their senders wait: "
                    + string.Join(", ", full),
                "lift a hold (massif hold ls --tenant NAME), or have the provider enlarge the disks, raise limit_gib in "
                    + "node.yaml, or the quota with: massif tenant set NAME --archive-gib N");
        }

        // With a cold tier, the size limit drops the local copies of held events.
        var held = report.Archive?.Cold is null && retention.Archive?.LimitBytes > 0 ? retention.Archive.HeldBytes ?? 0.0 : 0;
        if (held > 0)
        {
            yield return (
                Invariant($"legal holds or open cases keep {Math.Ceiling(held / Gibibyte * 10) / 10:0.0} GiB that would be deleted. ")
                    + "Archives grow beyond their size limits until those end, and a core with a full disk stops",
                "provide disk space, or see: massif hold ls");
        }

        var tooSmall = retention.Archive?.Forecasts.Where(forecast => forecast.ExpectedSpanSeconds is not null) ?? [];
        foreach (var forecast in tooSmall.Take(MaxForecasts))
        {
            var name = forecast.Channel is { } channel ? $"channel {channel}" : "the archive";
            yield return (
                Invariant($"at the current rate, the size limit of {name} ({forecast.LimitBytes / Gibibyte:0.#} GiB) holds only ")
                    + Invariant($"{FormatSpan(forecast.ExpectedSpanSeconds!.Value)} of the configured {forecast.Days} days"),
                Invariant($"raise its limit_gib in node.yaml to at least {Math.Ceiling(forecast.NeededBytes / Gibibyte)}, or lower days"));
        }

        if (retention.DiskShortfallBytes > 0)
        {
            var ledger = retention.LedgerGrowthBytes / Gibibyte is >= 0.1 and var growth
                ? Invariant($"with the {growth:0.0} GiB that the ledger will add in 90 days, ")
                : "";
            var archiveRemedy = report.Archive?.Cold is not null ? "set a lower archive.limit_gib for the local copies of the cold tier"
                : retention.Archive?.LimitBytes > 0 ? "lower archive.limit_gib, which deletes the oldest events"
                : "shorten the retention";
            yield return (
                $"{ledger}the journal and the archive can outgrow the disk by "
                    + Invariant($"{Math.Ceiling(retention.DiskShortfallBytes / Gibibyte * 10) / 10:0.0} GiB, ")
                    + "and a core with a full disk stops",
                $"enlarge the disk, set a lower journal_limit_mib in node.yaml (default: 10240), or {archiveRemedy}");
        }
    }
}
