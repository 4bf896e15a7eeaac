using System.IO.Compression;
using System.Text;
using Massif.Admin;
using Massif.Analysis.Inventory;

namespace Massif.Cli.Tests;

public sealed class ScanFileTests : IDisposable
{
    private const string Nmap = "nmap-internet.xml", Greenbone = "greenbone-dmz.xml";

    private const string Trivy = """
        {"SchemaVersion": 2, "CreatedAt": "2025-06-02T10:00:00.123456789+02:00", "ArtifactName": "hub:5000/shop:1.2", "Results": [
          {"Class": "secret", "Secrets": [{"Match": "hunter2"}]},
          {"Class": "os-pkgs", "Vulnerabilities": [
            {"VulnerabilityID": "CVE-2024-0002", "Status": "not_affected"},
            {"VulnerabilityID": "CVE-2024-0001", "PkgName": "zlib", "InstalledVersion": "1", "FixedVersion": "2", "Title": "A\u001b\nB",
             "CVSS": {"other": {"V3Vector": "AV:L", "V3Score": 5}, "nvd": {"V2Vector": "AV:A", "V3Vector": "AV:N", "V3Score": 9.8}}}]}]}
        """;

    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public void Greenbone_gives_ports_vectors_and_fixes()
    {
        var scan = Read(Sample(Greenbone)).Scans.Single(one => one.Names is ["db-1"]);
        Assert.Equal(("10.0.0.5", "2025-06-02 09:22:00Z", 2), (scan.Host, $"{scan.Time:u}", scan.Ports.Count));
        var flaw = new Vulnerability("CVE-2022-0543", "Lua sandbox escape in Redis", "CVSS:3.1/AV:N/AC:L/PR:N/UI:N/S:C/C:H/I:H/A:H", 10);
        Assert.Equal(new(flaw, "tcp", 6379, "Update to Redis 6.0.16-1+deb11u2"), scan.Findings[0]);
    }

    [Fact]
    public void Nmap_hosts_are_assessed_only_on_their_own_script_results()
    {
        Assert.Equal([(true, 1), (false, 0), (false, 0)], Read(Sample(Nmap)).Scans.Select(scan => (scan.IsAssessed, scan.Findings.Count)));
        var silent = Read(Sample(Nmap, "id=\"vulners\"", "id=\"banner\""));
        Assert.All(silent.Scans, scan => Assert.False(scan.IsAssessed));
        Assert.Single(silent.Warnings);
        Assert.Equal((true, false, false), (silent.Covers!("tcp", 10_000), silent.Covers("tcp", 10_001), silent.Covers("udp", 53)));
    }

    [Fact]
    public void Nmap_verdicts_are_read_and_silent_hosts_are_skipped()
    {
        var report = Read("""
            <nmaprun><host><status state="up" reason="user-set"/><address addr="10.0.0.1"/><ports/></host>
            <host><address addr="10.0.0.2"/><ports><port protocol="tcp" portid="445"><state state="open"/></port></ports>
            <hostscript><script id="smb-vuln-x"><table><elem key="title">No</elem><elem key="state">NOT VULNERABLE</elem></table>
            <table><elem key="title">Crash</elem><elem key="state">VULNERABLE (DoS)</elem></table>
            <table><elem key="title">Yes</elem><elem key="state">VULNERABLE</elem><table key="ids"><elem>CVE:CVE-2024-0001</elem></table>
            <table key="scores"><elem key="CVSSv2">7.5 (HIGH) (AV:N/AC:L)</elem></table></table></script></hostscript></host>
            <runstats><finished/></runstats></nmaprun>
            """);
        Assert.Equal(new(new("CVE-2024-0001", "Yes", "AV:N/AC:L", 7.5), "tcp", 445), report.Scans.Single().Findings[1]);
        Assert.EndsWith("C:N/I:N/A:P", report.Scans[0].Findings[0].Vulnerability.Vector, StringComparison.Ordinal);
        Assert.Equal(1, report.Skipped[ReportedHost.Down]);
    }

    [Fact]
    public void Nessus_local_checks_have_no_port_and_dead_or_unfinished_hosts_are_skipped()
    {
        var report = Read("""
            <NessusClientData_v2><Policy/><Report><ReportHost name="PC-1">
            <HostProperties><tag name="host-ip">10.0.8.1</tag><tag name="HOST_END">Mon Jun  2 09:00:00 2025</tag></HostProperties>
            <ReportItem port="3389" protocol="tcp" severity="0"/>
            <ReportItem port="445" protocol="tcp" severity="3" pluginName="Browser"><plugin_type>local</plugin_type>
            <cve>CVE-2024-0001</cve><cve>CVE-2024-0002</cve><cvss_vector>AV:L</cvss_vector><cvss3_vector>AV:N</cvss3_vector>
            <solution>Apply the patch.</solution></ReportItem></ReportHost>
            <ReportHost name="b"><HostProperties><tag name="HOST_START">Mon Jun  2 09:00:00 2025</tag></HostProperties></ReportHost>
            <ReportHost name="c"><ReportItem severity="0" pluginID="10180"><plugin_output>considered as dead</plugin_output></ReportItem>
            </ReportHost></Report></NessusClientData_v2>
            """);
        var (scan, flaw) = (report.Scans.Single(), new Vulnerability("CVE-2024-0001", "Browser", "AV:N", null));
        Assert.Equal(("pc-1", "2025-06-02 09:00:00Z", 3389), (scan.Names.Single(), $"{scan.Time:u}", scan.Ports.Single().Number));
        Assert.Equal(
            new(flaw with { OtherCves = "CVE-2024-0002", Login = ScanLogin.Unknown }, "", 0, "Browser: Apply the patch."),
            scan.Findings.Single());
    }

    [Fact]
    public void Trivy_is_read_from_gzipped_UTF16()
    {
        var report = ScanFile.Read(Gzip([.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes(Trivy)]), "dmz", "web-1");
        var scan = report.Scans.Single();
        Assert.Equal(("web-1", "hub:5000/shop", "2025-06-02 08:00:00Z"), (scan.Host, scan.Target, $"{scan.Time:u}"));
        Assert.Equal(new(new("CVE-2024-0001", "zlib before 2: A B", "AV:N", 9.8), "", 0, "Upgrade zlib from 1"), scan.Findings.Single());
        Assert.Equal("findings marked as not affected: 1; secrets: 1", report.SkippedText);
    }

    [Theory]
    [InlineData(Nmap, "<!DOCTYPE nmaprun>", "<!DOCTYPE nmaprun [<!ENTITY a \"b\">]>", "entities")]
    [InlineData(Nmap, "Postfix", "&a;", "undeclared entity")]
    [InlineData(Nmap, "</nmaprun>", "", "truncated")]
    [InlineData(Nmap, "</nmaprun>", "</nmaprun><nmaprun/>", "multiple root")]
    [InlineData(Nmap, "success", "error", "aborted")]
    [InlineData(Nmap, "<host ", "<host timedout=\"true\" ", "not finished: 3")]
    [InlineData(Nmap, "1748851260", "4000000000", "future")]
    [InlineData(Greenbone, "Done", "Stopped", "'Stopped'")]
    [InlineData(Greenbone, "<filtered>4", "<filtered>9", "only 4 of 9")]
    [InlineData(Greenbone, "end>", "other>", "not finished: 3")]
    [InlineData("kev.csv", "#", "#", "--kev")]
    public void A_damaged_or_incomplete_report_is_rejected(string sample, string find, string replace, string cause) =>
        Rejects(cause, () => Read(Sample(sample, find, replace)));

    [Theory]
    [InlineData("Plugin ID,CVE,CVSS v2.0 Base Score,Risk,Host,Protocol,Port,Name,CVSS v3.0 Base Score\n"
        + "7,CVE-2024-0001,5,High,192.0.2.5,tcp,22,\"A\nB\",8.1\n8,,,None,192.0.2.5,tcp,22,C,\n"
        + "7,CVE-2024-0002,5,High,192.0.2.5,tcp,22,A B,8.1\n")]
    [InlineData("Export\r\nPlugin;Plugin Name;Severity;IP Address;Protocol;Port;CVSS V3 Base Score;CVE\r\n"
        + "7;A B;High;192.0.2.5;TCP;22;8,1;CVE-2024-0001,CVE-2024-0002\r\n")]
    [InlineData("asset.display_ipv4_address,definition.cve,definition.cvss3.base_score,definition.id,definition.name,port,protocol,state\n"
        + "192.0.2.5,\"CVE-2024-0001, CVE-2024-0002\",8.1,7,A B,22,TCP,ACTIVE\n192.0.2.5,,9,8,C,23,TCP,FIXED\n")]
    [InlineData("\uFEFFIP,Port,Port Protocol,CVSS,Severity,NVT Name,NVT OID,CVEs\n"
        + "192.0.2.5,22,tcp,8.1,High,A B,1.3,\"CVE-2024-0001,CVE-2024-0002\"\n")]
    public void The_CSV_exports_give_the_same_finding(string text)
    {
        var scan = Assert.Single(Read(text).Scans);
        var finding = Assert.Single(scan.Findings);
        Assert.Equal(("192.0.2.5", 1, 22), (scan.Host, scan.Ports.Count, finding.Port));
        Assert.Equal(new Vulnerability("CVE-2024-0001", "A B", "", 8.1) { OtherCves = "CVE-2024-0002" }, finding.Vulnerability);
        Rejects("truncated", () => Read(text + "7"));
    }

    [Fact]
    public void Huge_deep_and_truncated_files_are_rejected()
    {
        using (var file = File.Create(_directory["huge"])) file.SetLength(1_000_000_000);
        Rejects("larger than", () => ScanFile.Read(_directory["huge"], "dmz"));
        Rejects("too deeply", () => Read("<nmaprun>" + string.Concat(Enumerable.Repeat("<host>", 100_000))));
        Rejects("truncated", () => Read(Trivy[..^2]));
        var path = Gzip(Encoding.UTF8.GetBytes(Sample("epss.csv")));
        Assert.Equal(1_600, RatingFile.Read(path, RatingList.Epss).Values[RatingList.NumberOf("CVE-2023-5869")!.Value]);
        File.WriteAllBytes(path, File.ReadAllBytes(path)[..^9]);
        Rejects("gzip data is truncated", () => RatingFile.Read(path, RatingList.Epss));
        Rejects("line 7", () => RatingFile.Read(_directory.Write("cut", Sample("epss.csv")[..^6]), RatingList.Epss));
        Rejects("not a date", () => RatingFile.Read(_directory.Write("kev", Sample("kev.csv", "2025-06-01", "1/6/25")), RatingList.Kev));
    }

    [Theory]
    [InlineData("kev", """{"dateReleased": "2025-06-01T17:00:00.1Z", "vulnerabilities": [{"cveID": "CVE-2024-0001"}]}""", 0)]
    [InlineData("kev", "\"cveID\",notes,dateAdded\r\nCVE-2024-0001,\"a,\nCVE-2024-0002\",2025-06-01", 0)]
    [InlineData("epss", "\uFEFF#score_date:2025-06-01\nCVE;EPSS\n\ncve-2024-0001;0,5\n", 50_000)]
    public void Rating_lists_are_read_with_their_date(string name, string text, int value)
    {
        var list = RatingFile.Read(_directory.Write("list", text), name);
        Assert.Equal(("2025-06-01 00:00:00Z", value), ($"{list.Date:u}", list.Values.Single().Value));
    }

    private static string Sample(string name, string find = "<", string replace = "<") =>
        File.ReadAllText(Path.Combine(Checkout.Root, "samples", "shop", name)).Replace(find, replace, StringComparison.Ordinal);

    private static void Rejects(string cause, Func<object> read) =>
        Assert.Contains(cause, Assert.Throws<FormatException>(read).Message, StringComparison.Ordinal);

    private ScanReport Read(string text) => ScanFile.Read(_directory.Write("report", text), "dmz");

    private string Gzip(byte[] content)
    {
        using var packed = new GZipStream(File.Create(_directory["packed"]), CompressionLevel.Fastest);
        packed.Write(content);
        return _directory["packed"];
    }
}
