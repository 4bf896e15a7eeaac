using System.CommandLine;
using Massif.Admin;
using Massif.Analysis.Exposure;
using Massif.Analysis.Inventory;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary><c>massif scan import</c>: adds a report or rating lists to the inventory.</summary>
internal sealed class ScanImportCommand
{
    private readonly Option<string> _domain = OperatorAccess.DomainOption();
    private readonly Option<string> _kev = new("--kev") { Description = "CISA's KEV catalog, as JSON or CSV.", HelpName = "FILE" };
    private readonly Option<string> _epss = new("--epss") { Description = "FIRST's EPSS scores, as CSV.", HelpName = "FILE" };
    private readonly Option<bool> _json = new("--json") { Description = "Print the summary as one JSON object." };

    private readonly Argument<string?> _file = new("FILE")
    {
        Description = "Greenbone or Nessus XML or CSV, nmap XML, or Trivy JSON, also gzipped. Omit it to update only KEV and EPSS.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private readonly Option<string> _from = new("--from")
    {
        Description = "The zone in which the scanner ran, such as internet. Required with FILE.",
        HelpName = "ZONE",
    };

    private readonly Option<string> _host = new("--host")
    {
        Description = "The name of the report's only host. For Trivy, the name or address of the machine that runs the scanned software.",
        HelpName = "NAME",
    };

    private readonly Option<string> _target = new("--target")
    {
        Description = "For Trivy with --host, a name for what was scanned. The report replaces only the one with the same name.",
        HelpName = "NAME",
    };

    private readonly Option<bool> _portsOnly = new("--ports-only")
    {
        Description = "Import only the open ports, and keep earlier findings. Use it for scans without vulnerability checks.",
    };

    private readonly Option<bool> _incremental = new("--incremental")
    {
        Description = "Keep the ledger small: store a changed EPSS score only if it rates a finding or has moved by more than a tenth.",
    };

    private readonly Option<bool> _dryRun = new("--dry-run")
    {
        Description = "Only read and summarize the files. With --domain, also show what would change.",
    };

    /// <summary>Creates the command.</summary>
    public Command Create()
    {
        var command = new Command("import", "Import the report of a vulnerability or port scanner, or update KEV and EPSS.")
        {
            _file, _from, _kev, _epss, _incremental, _host, _target, _portsOnly, ImportEncoding.Option, StrictImport.Option,
            _dryRun, _json, _domain,
        };
        command.SetAction((parse, cancel) => ScanCommand.ReportErrorsAsync(() => RunAsync(parse, cancel), "Nothing was changed."));
        return command.WithExamples(
            "massif scan import outside.xml --from internet",
            "massif scan import trivy.json --from dmz --host web-1",
            "massif scan import --kev known_exploited_vulnerabilities.json --epss epss_scores-current.csv.gz");
    }

    private static void PrintText(TextWriter output, ScanReport? report, Summary summary)
    {
        if (report is not null)
        {
            var scanner = report.Scanner == "nmap" ? report.Scanner : char.ToUpperInvariant(report.Scanner[0]) + report.Scanner[1..];
            output.WriteLine(
                $"Read the {scanner} report from {summary.From} "
                + $"(hosts: {summary.Hosts:N0}, open ports: {summary.Ports:N0}, findings: {summary.Findings:N0}).");
            foreach (var (reason, count) in report.Skipped) output.WriteLine($"Skipped {reason}: {count:N0}");
            if (summary.Unassessed > 0)
                output.WriteLine($"Hosts with only a port scan, which changes no findings: {summary.Unassessed:N0}");
            if (summary.Added is not null)
                output.WriteLine($"Scans added: {summary.Added:N0}, replaced: {summary.Replaced:N0}, unchanged: {summary.Unchanged:N0}");
            if (summary.RemovedFindings is [_, ..] removed)
            {
                var examples = ExposureText.Some([.. removed.Select(one => $"{one.Id} on {one.Host}")]);
                output.WriteLine(Output.Printable($"Earlier findings removed: {removed.Length:N0} ({examples})"));
            }

            if (summary.KeptFindings > 0) output.WriteLine($"Earlier findings kept without a new check: {summary.KeptFindings:N0}");
            if (summary.Outdated > 0) output.WriteLine($"Hosts ignored because the inventory has a newer scan: {summary.Outdated:N0}");
        }

        foreach (var list in summary.Ratings)
        {
            var outcome = list.Outcome is not { } known ? "read"
                : known == ScanOutcome.Outdated ? "ignored because the stored list is newer" : YamlMap.Word(known);
            output.WriteLine($"{list.Name.ToUpperInvariant()} of {list.Date} (entries: {list.Entries:N0}): {outcome}");
        }

        if (summary.DryRun) output.WriteLine("Dry run: nothing was changed.");
    }

    private async Task RunAsync(ParseResult parse, CancellationToken cancel)
    {
        var (report, lists, isDryRun) = (ReadReport(parse), new List<RatingList>(), parse.GetValue(_dryRun));
        var encoding = parse.GetValue(ImportEncoding.Option);
        if (parse.GetValue(_kev) is { } kev) lists.Add(RatingFile.Read(kev, RatingList.Kev, encoding));
        if (parse.GetValue(_epss) is { } epss) lists.Add(RatingFile.Read(epss, RatingList.Epss, encoding));
        if (report is null && lists.Count == 0) throw new FormatException("Name a report, --kev FILE, or --epss FILE");
        ScanOutcomes? outcomes = null;
        var (isStrict, isIncremental) = (parse.GetValue(StrictImport.Option), parse.GetValue(_incremental));
        if ((!isStrict || IsExact()) && (!isDryRun || parse.GetResult(_domain) is { Implicit: false }))
        {
            using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
            using var cores = session.Connect();
            if (report?.Scans[0].From is { } zone
                && ScanImport.CheckZone(zone, await AssetOperations.ReadAsync(cores, session.Home, cancel)) is { } unknown)
                throw new FormatException(unknown);
            outcomes = await ScanImport.ImportAsync(session, report, lists, isIncremental, isDryRun || isStrict, cancel);
            if (isStrict && IsExact() && !isDryRun)
                outcomes = await ScanImport.ImportAsync(session, report, lists, isIncremental, isDryRun: false, cancel);
        }

        Print(parse, report, lists, outcomes, isDryRun || (isStrict && !IsExact()));
        StrictImport.Check(parse, IsExact());

        bool IsExact() => report?.IsExact != false && outcomes?.Hosts.Concat(outcomes.Lists).Contains(ScanOutcome.Outdated) != true;
    }

    private ScanReport? ReadReport(ParseResult parse)
    {
        var (zone, host) = (parse.GetValue(_from)?.ToLowerInvariant(), parse.GetValue(_host));
        var (target, isPortScan) = (parse.GetValue(_target), parse.GetValue(_portsOnly));
        if (parse.GetValue(_file) is not { } path)
        {
            return (zone ?? host ?? target) is null && !isPortScan
                ? null
                : throw new FormatException("--from, --host, --target and --ports-only apply to a report, but FILE is missing");
        }

        if (zone is null) throw new FormatException("--from is required: name the zone in which the scanner ran, such as internet");
        if (zone == "" || zone != ScanText.Clean(zone, 63)) throw new FormatException("--from must be a name of 1 to 63 characters");
        if (target is not null && (target == "" || target != ScanText.Clean(target)))
            throw new FormatException("--target must be a name of 1 to 255 characters");
        return ScanFile.Read(path, zone, host, target, isPortScan, parse.GetValue(ImportEncoding.Option));
    }

    private void Print(ParseResult parse, ScanReport? report, List<RatingList> lists, ScanOutcomes? outcomes, bool isDryRun)
    {
        var (scans, terminal) = (report?.Scans ?? [], parse.InvocationConfiguration);
        var summary = new Summary(
            report?.Scanner, scans.FirstOrDefault()?.From, scans.Count, scans.Sum(scan => scan.Ports.Count),
            scans.Sum(scan => scan.Findings.Count), scans.Count(scan => !scan.IsAssessed), report?.Skipped ?? [],
            Count(ScanOutcome.Added), Count(ScanOutcome.Replaced), Count(ScanOutcome.Unchanged), Count(ScanOutcome.Outdated),
            [.. lists.Select((list, i) => new ListSummary(list.Name, $"{list.Date:yyyy-MM-dd}", list.Values.Count, outcomes?.Lists[i]))],
            isDryRun, outcomes?.Removed.Select(one => new RemovedFinding(one.Host, one.Id)).ToArray(), outcomes?.Kept,
            report?.Warnings ?? []);
        if (parse.GetValue(_json)) terminal.Output.WriteLine(Output.Json(parse, ApiJson.Write(summary)));
        else PrintText(terminal.Output, report, summary);
        foreach (var warning in report?.Warnings ?? []) terminal.Error.WriteLine($"Warning: {warning}.");

        int? Count(ScanOutcome outcome) => outcomes?.Hosts.Count(one => one == outcome);
    }

    private sealed record Summary(
        string? Scanner, string? From, int Hosts, int Ports, int Findings, int Unassessed, SortedDictionary<string, int> Skipped,
        int? Added, int? Replaced, int? Unchanged, int? Outdated, ListSummary[] Ratings, bool DryRun,
        RemovedFinding[]? RemovedFindings, int? KeptFindings, SortedSet<string> Warnings);

    private sealed record RemovedFinding(string Host, string Id);

    private sealed record ListSummary(string Name, string Date, int Entries, ScanOutcome? Outcome);
}
