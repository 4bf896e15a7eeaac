using System.Globalization;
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
    public Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel) =>
        Task.FromResult<IReadOnlyList<Finding>>(Judge(domain));

    private static Finding[] Judge(CheckedDomain domain)
    {
        var findings = domain.Answers.Select(answer => Judge(answer.Id, answer.Report)).OfType<Finding>().ToArray();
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
        $"free up space on the disk of {id}, or lower its journal_limit_mib or archive.limit_gib and restart it";

    private static double FreeOf(ReplicaReport report) => report.DiskBytes == 0 ? 1 : (double)report.DiskFreeBytes / report.DiskBytes;

    private static string InWords(long bytes) => bytes >= 1L << 30
        ? string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)(1L << 30):0.0} GiB")
        : string.Create(CultureInfo.InvariantCulture, $"{bytes / (double)(1L << 20):0.0} MiB");
}
