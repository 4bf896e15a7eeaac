using System.CommandLine;
using Massif.Analysis.Inventory;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>Prints scans.</summary>
internal static class ScanView
{
    public static void Print(ParseResult parse, List<HostScan> scans, ScanTable stored, bool hasDetails)
    {
        var (kev, epss) = (stored.ReadRatings(RatingList.Kev), stored.ReadRatings(RatingList.Epss));
        if (hasDetails) scans.ForEach(scan => PrintDetails(parse, scan));
        else if (scans.Count > 0) PrintList(parse, scans, hasKev: kev is not null);
        parse.InvocationConfiguration.Output.WriteLine($"KEV: {Describe(kev)}. EPSS: {Describe(epss)}.");

        static string Describe(RatingList? list) =>
            list is null ? "not imported" : $"{list.Date:yyyy-MM-dd} (entries: {list.Values.Count:N0})";
    }

    public static void PrintJson(ParseResult parse, List<HostScan> scans, bool hasDetails)
    {
        foreach (var scan in scans)
        {
            var findings = from finding in Ranked(scan)
                           let flaw = finding.Vulnerability
                           select new FindingJson(
                               flaw.Id, OthersOf(flaw), flaw.Title, finding.Protocol, finding.Port, flaw.Vector, flaw.Cvss,
                               flaw.IsKnownExploited, flaw.Epss, finding.Fix);
            var json = new ScanJson(
                scan.Address?.ToString(), scan.Names, scan.From, scan.Scanner, scan.Target, scan.Time, scan.IsAssessed, scan.Ports,
                scan.IsAssessed ? scan.Findings.Count : null, hasDetails && scan.IsAssessed ? findings : null);
            Output.PrintRaw(parse, ApiJson.Write(json));
        }
    }

    private static void PrintList(ParseResult parse, List<HostScan> scans, bool hasKev)
    {
        var table = new TextTable("ADDRESS", "FROM", "SCANNER", "SCANNED", "PORTS", "FINDINGS", "KEV", "NAME");
        foreach (var scan in scans)
        {
            var exploited = scan.IsAssessed && hasKev ? $"{scan.Findings.Count(one => one.Vulnerability.IsKnownExploited):N0}" : "-";
            table.Row(
                scan.Address?.ToString() ?? "-", scan.From, scan.Scanner, $"{scan.Time:u}", $"{scan.Ports.Count:N0}",
                scan.IsAssessed ? $"{scan.Findings.Count:N0}" : "unknown", exploited, NameOf(scan));
        }

        table.Print(parse);
    }

    private static void PrintDetails(ParseResult parse, HostScan scan)
    {
        var output = parse.InvocationConfiguration.Output;
        var ports = scan.Ports.Select(port => $"{port.Protocol}/{port.Number} {port.Service}".TrimEnd()).DefaultIfEmpty("none reported");
        output.WriteLine(Output.Printable($"{scan.Address} {NameOf(scan)}".Trim() + $": {scan.Scanner} from {scan.From}, {scan.Time:u}"));
        output.WriteLine(Output.Printable($"Open ports: {string.Join(", ", ports)}"));
        var table = new TextTable("VULNERABILITY", "PORT", "CVSS", "KEV", "EPSS", "FIX OR TITLE");
        foreach (var (flaw, protocol, port, fix) in Ranked(scan))
        {
            table.Row(
                flaw.Id + (flaw.OtherCves == "" ? "" : $" +{OthersOf(flaw).Length}"), port == 0 ? "-" : $"{protocol}/{port}",
                flaw.Cvss is null ? "-" : $"{flaw.Cvss:0.0}", flaw.IsKnownExploited ? "yes" : "-",
                flaw.Epss is null ? "-" : $"{flaw.Epss:0.00000}", fix == "" ? flaw.Title : fix);
        }

        if (scan.Findings.Count > 0) table.Print(parse);
        else output.WriteLine(scan.IsAssessed ? "No findings." : "This is a port scan, which says nothing about vulnerabilities.");
        output.WriteLine();
    }

    private static string NameOf(HostScan scan) => string.Join(", ", scan.Names) + (scan.Target == "" ? "" : $" ({scan.Target})");

    private static string[] OthersOf(Vulnerability flaw) => flaw.OtherCves.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static IEnumerable<Finding> Ranked(HostScan scan) => scan.Findings
        .OrderByDescending(one => (one.Vulnerability.IsKnownExploited, one.Vulnerability.Epss, one.Vulnerability.Cvss))
        .ThenBy(one => one.Vulnerability.Id, StringComparer.Ordinal);

    private sealed record ScanJson(
        string? Address, IReadOnlyList<string> Names, string From, string Scanner, string Target, DateTimeOffset Time, bool Assessed,
        IReadOnlyList<OpenPort> Ports, int? FindingCount, IEnumerable<FindingJson>? Findings);

    private sealed record FindingJson(
        string Id, string[] OtherCves, string Title, string Protocol, int Port, string Vector, double? Cvss, bool Kev, double? Epss,
        string Fix);
}
