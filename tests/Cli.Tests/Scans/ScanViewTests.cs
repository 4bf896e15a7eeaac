using System.Text.Json;
using Massif.Analysis.Inventory;

namespace Massif.Cli.Tests;

/// <summary>What <c>massif scan ls</c> and <c>massif scan show</c> print.</summary>
public sealed class ScanViewTests
{
    private const string Time = "2025-06-02 08:00:00Z";

    private static readonly HostScan PortScan = new(
        null, ["web-1"], "dmz", "nmap", new(2025, 6, 2, 8, 0, 0, TimeSpan.Zero), IsAssessed: false,
        [new("tcp", 22, "ssh"), new("udp", 53)], []);

    private static readonly HostScan Clean = PortScan with { Scanner = "trivy", Target = "shop", IsAssessed = true, Ports = [] };

    private static readonly HostScan Vulnerable = PortScan with
    {
        IsAssessed = true,
        Findings =
        [
            new(new("local-1", "Unrated", "", null), "", 0),
            new(new("CVE-2024-0001", "Severe", "AV:N", 9.8) { OtherCves = "CVE-2024-0008 CVE-2024-0009" }, "tcp", 22),
            new(new("CVE-2024-0002", "Likely", "AV:N", 7, Epss: 0.5), "tcp", 22),
            new(new("CVE-2024-0003", "Exploited", "AV:N", 5, IsKnownExploited: true, Epss: 0.01), "udp", 53, "Upgrade bind"),
        ],
    };

    private readonly Printout _printout = new();

    [Fact]
    public void The_list_does_not_show_zero_for_what_was_not_checked()
    {
        ScanView.Print(_printout.Parse, [PortScan, Clean, Vulnerable], ScanTable.Empty, hasDetails: false);
        Assert.Equal(
            [
                "ADDRESS|FROM|SCANNER|SCANNED|PORTS|FINDINGS|KEV|NAME",
                $"-|dmz|nmap|{Time}|2|unknown|-|web-1",
                $"-|dmz|trivy|{Time}|0|0|-|web-1 (shop)",
                $"-|dmz|nmap|{Time}|2|4|-|web-1",
                "KEV: not imported. EPSS: not imported.",
            ],
            _printout.Rows);
    }

    [Fact]
    public void Findings_are_ranked_by_known_exploitation_then_probability_then_severity()
    {
        ScanView.Print(_printout.Parse, [Vulnerable], ScanTable.Empty, hasDetails: true);
        Assert.Equal(
            [
                $"web-1: nmap from dmz, {Time}",
                "Open ports: tcp/22 ssh, udp/53",
                "VULNERABILITY|PORT|CVSS|KEV|EPSS|FIX OR TITLE",
                "CVE-2024-0003|udp/53|5.0|yes|0.01000|Upgrade bind",
                "CVE-2024-0002|tcp/22|7.0|-|0.50000|Likely",
                "CVE-2024-0001 +2|tcp/22|9.8|-|-|Severe",
                "local-1|-|-|-|-|Unrated",
            ],
            _printout.Rows[..^1]);
    }

    [Fact]
    public void A_port_scan_does_not_claim_that_there_are_no_findings()
    {
        ScanView.Print(_printout.Parse, [PortScan, Clean], ScanTable.Empty, hasDetails: true);
        Assert.Contains("says nothing about vulnerabilities", _printout.Rows[2], StringComparison.Ordinal);
        Assert.Equal(["Open ports: none reported", "No findings."], _printout.Rows[4..6]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Json_counts_findings_only_of_assessed_hosts_and_lists_them_only_in_detail(bool hasDetails)
    {
        ScanView.PrintJson(_printout.Parse, [PortScan, Vulnerable], hasDetails);
        var scans = _printout.Rows.Select(line => JsonElement.Parse(line)).ToList();
        Assert.Equal([false, true], scans.Select(scan => Has(scan, "finding_count")));
        Assert.Equal([false, hasDetails], scans.Select(scan => Has(scan, "findings")));
        Assert.Equal(4, scans[1].GetProperty("finding_count").GetInt32());
    }

    private static bool Has(JsonElement scan, string name) => scan.TryGetProperty(name, out var one) && one.ValueKind != JsonValueKind.Null;
}
