using System.Globalization;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Admin;

/// <summary>The disks of the replicas accept data and have room.</summary>
internal sealed class DiskCheck : IDomainCheck
{
    // Twice the default of stop_at_free_percent, so that there is time to act.
    private const double FreeFractionMin = 0.1;

    /// <inheritdoc />
    public string Name => "disks";

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel)
    {
        var judged = await Task.WhenAll(domain.Answers.Select(
            async answer => Judge(answer.Id, answer.Report) ?? await JudgeRenewalAsync(domain, answer.Id, answer.Report, cancel)));
        var findings = judged.OfType<Finding>().ToArray();
        if (findings.Length > 0) return findings;
        var (fullest, report) = domain.Answers.MinBy(answer => FreeOf(answer.Report));
        if (report.DiskBytes == 0) return [Finding.NotDone("no replica reported its free space")];
        var journal = domain.Answers.Max(answer => answer.Report.JournalBytes);
        return
        [
            Finding.Ok(string.Create(
                CultureInfo.InvariantCulture,
                $"at least {FreeOf(report):P0} free ({fullest}, {InWords(report.DiskFreeBytes)}); largest journal {InWords(journal)}")),
        ];
    }

    private static Finding? Judge(string id, ReplicaReport report)
    {
        if (report.DiskTrouble is { } error)
            return Finding.Problem($"{id} cannot store new data: {error}", $"{Remedy(id)}; or repair the disk");
        if (report.DiskBytes == 0 || FreeOf(report) >= FreeFractionMin) return null;
        var detail = string.Create(
            CultureInfo.InvariantCulture,
            $"{id} has {FreeOf(report):P0} of its disk free ({InWords(report.DiskFreeBytes)}); its journal uses " +
            $"{InWords(report.JournalBytes)} of at most {InWords(report.JournalLimitBytes)}");
        return Finding.Warning(detail, Remedy(id));
    }

    private static string Remedy(string id) =>
        $"free up space on the disk of {id}, shorten the retention, or lower its journal_limit_mib and restart it";

    private static async Task<Finding?> JudgeRenewalAsync(CheckedDomain domain, string id, ReplicaReport report, CancellationToken cancel)
    {
        if (report.DiskBytes == 0 || domain.Description.Find(id)?.Warden is null) return null;
        var options = domain.Client.Options;
        using var alone = new VotingClient(options with { Faults = 0, Replicas = [.. options.Replicas.Where(one => one.Id == id)] });
        var archive = await alone.QueryAsync(SearchApi.Archive, new(), cancel);
        var needed = (archive?.Bytes ?? 0) + (long)(report.DiskBytes * FreeFractionMin);
        return report.DiskFreeBytes >= needed ? null : Finding.Warning(
            $"{id} has {InWords(report.DiskFreeBytes)} free, and keeping its old instance at a renewal needs {InWords(needed)}",
            $"enlarge the disk of {id}, or move nodes/.{id}/kept-* elsewhere");
    }

    private static double FreeOf(ReplicaReport report) => report.DiskBytes == 0 ? 1 : (double)report.DiskFreeBytes / report.DiskBytes;

    private static string InWords(long bytes) => bytes >= 1L << 30
        ? string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)(1L << 30):0.0} GiB")
        : string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)(1L << 20):0.0} MiB");
}
