using Massif.Admin;
using Massif.Analysis.Inventory;

namespace Massif.Cli.Tests;

public sealed class ScanEvidenceTests : IDisposable
{
    private const string Finished = "<runstats><finished/></runstats>", Failed = "<script id='a' output='ERROR: failed'/>";
    private const string Vulners = "<script id='vulners' output='CVE-2024-0001 9.8'/>";
    private const string Login = "19506,None,0,Credentialed checks : yes,", NoLogin = "19506,None,0,Credentialed checks : no,";

    private readonly TemporaryDirectory _directory = new();
    private ScanTable _table = ScanTable.Empty;

    public void Dispose() => _directory.Dispose();

    [Fact]
    public void An_nmap_finding_stays_until_its_check_answers_or_its_port_closes()
    {
        Import(Nmap(Vulners + Verdict("a"), Verdict("host")));
        Assert.Equal("kept 3, removed ", Import(Nmap(Failed + Verdict("b"))));
        Assert.Equal("kept 3, removed nmap:a", Import(Nmap(Verdict("a", "NOT VULNERABLE"))));
        Assert.Equal("kept 2, removed CVE-2024-0001", Import(Nmap(Vulners.Replace("0001", "0002", StringComparison.Ordinal))));
        Assert.Equal("kept 0, removed CVE-2024-0002 nmap:b nmap:host", Import(Nmap("", Verdict("host", "NOT VULNERABLE"), "closed")));
        Assert.Empty(_table.ReadScans().Single().Findings);
    }

    [Fact]
    public void A_Nessus_finding_stays_until_its_check_runs_again()
    {
        const string Remote = "<ReportItem port='8443' protocol='tcp' severity='3' pluginID='1'/>";
        const string Local = "<ReportItem port='22' severity='3' pluginID='2'><plugin_type>local</plugin_type></ReportItem>";
        Import(Scan(1, "true", "default", Remote + Local));
        Assert.Equal("kept 2, removed ", Import(Scan(2, "false", "22,80-1024", "")));
        Assert.Equal("kept 1, removed nessus:1", Import(Scan(3, "false", "default", "")));
        Assert.Equal("kept 0, removed nessus:2", Import(Scan(4, "true", "default", "")));

        static string Scan(int day, string hasLogin, string ports, string items) => $"""
            <NessusClientData_v2><Report><ReportHost name="10.0.0.1"><HostProperties><tag name="Credentialed_Scan">{hasLogin}</tag>
            <tag name="HOST_END_TIMESTAMP">{1748851200 + (day * 86_400)}</tag></HostProperties><ReportItem severity="0" pluginID="3"/>
            <ReportItem severity="0" pluginID="19506"><plugin_output>Scan type : Normal
            Port range : {ports}
            </plugin_output></ReportItem>{items}</ReportHost></Report></NessusClientData_v2>
            """;
    }

    [Fact]
    public void A_Greenbone_finding_stays_until_its_check_runs_again()
    {
        const string Error = "<error><host>10.0.0.1</host><description>NVT timed out</description><nvt><name>tls</name></nvt></error>";
        Import(Scan(1, "Auth-SSH-Success", Result("tls", "443/tcp", 5) + Result("sudo", "general/tcp", 7)));
        Assert.Equal("kept 2, removed ", Import(Scan(2, "Auth-SSH-Failure", Result("log", "443/tcp", 0), Error)));
        Assert.Equal("kept 1, removed greenbone:tls", Import(Scan(3, "OS", Result("log", "443/tcp", 0))));
        Assert.Equal("kept 0, removed ", Import(Scan(4, "OS", Result("sudo", "general/tcp", 8))));
        Assert.Equal("kept 0, removed greenbone:sudo", Import(Scan(5, "Auth-SSH-Success", "")));

        static string Result(string name, string port, int score) =>
            $"<result><host>10.0.0.1</host><port>{port}</port><severity>{score}</severity>"
            + $"<nvt oid='{name}'><name>{name}</name></nvt></result>";

        static string Scan(int day, string detail, string results, string errors = "") => $"""
            <report><results>{results}</results><host><ip>10.0.0.1</ip><end>2025-06-0{day}T09:00:00Z</end>
            <detail><name>{detail}</name></detail></host><errors>{errors}</errors></report>
            """;
    }

    [Theory]
    [InlineData(Login, NoLogin, 2)]
    [InlineData(Login, "", 2)]
    [InlineData("", NoLogin, 2)]
    [InlineData("", "21745,None,0,,", 2)]
    [InlineData(Login, Login, 0)]
    [InlineData(NoLogin, NoLogin, 0)]
    [InlineData("", "", 0)]
    [InlineData(Login, "1,High,445,,Fixed", 1)]
    [InlineData(Login, "2,High,0,,Fixed", 1)]
    public void A_Nessus_CSV_keeps_local_findings_if_it_shows_less_of_a_login_than_before(string before, string after, int kept)
    {
        Import(NessusCsv(1, before, "1,High,445,,", "2,High,0,,"));
        Import(NessusCsv(2, after, "3,None,80,,"));
        Assert.Equal(kept, _table.ReadScans().Single().Findings.Count);
    }

    [Theory]
    [InlineData("", 1)]
    [InlineData(NoLogin, 1)]
    [InlineData(Login, 0)]
    public void A_local_finding_without_a_recorded_login_stays_until_a_scan_has_logged_in(string after, int kept)
    {
        Import(NessusCsv(1, Login, "2,High,0,,"), storesLogins: false);
        Import(NessusCsv(2, after, "3,None,80,,"));
        Assert.Equal(kept, _table.ReadScans().Single().Findings.Count);
    }

    [Theory]
    [InlineData("default", "3,None,80,,", "kept 1, removed nessus:1")]
    [InlineData("default", "3,None,47123,,", "kept 0, removed nessus:1 nessus:2")]
    [InlineData("default,47000-48000", "3,None,80,,", "kept 0, removed nessus:1 nessus:2")]
    [InlineData("all", "3,None,80,,", "kept 0, removed nessus:1 nessus:2")]
    public void The_default_range_of_Nessus_has_only_common_ports(string range, string row, string expected)
    {
        Import(NessusCsv(1, "1,High,3389,,", "2,High,47123,,"));
        Assert.Equal(expected, Import(NessusCsv(2, $"19506,None,0,\"Port range : {range}\",", row)));
    }

    [Theory]
    [InlineData(0, "SSH Login Successful")]
    [InlineData(0, "VMware ESXi Login Successful")]
    [InlineData(0, "SMB Login Successful")]
    [InlineData(1, "SNMP Login Successful")]
    [InlineData(1, "SMB Login Successful", "SSH Login Failed")]
    public void A_Greenbone_CSV_needs_the_login_that_package_checks_use(int kept, params string[] logins)
    {
        Import(Csv(1, [Row("SSH Login Successful"), "7,High,sudo,2"]));
        Import(Csv(2, logins.Select(Row)));
        Assert.Equal(kept, _table.ReadScans().Single().Findings.Count);

        static string Row(string login) => $"0,Log,{login} For Authenticated Checks,1";

        static string Csv(int day, IEnumerable<string> rows) =>
            "IP,Timestamp,CVSS,Severity,NVT Name,NVT OID\n" + string.Concat(rows.Select(row => $"10.0.0.1,2025-06-0{day},{row}\n"));
    }

    [Fact]
    public void A_host_with_a_failed_script_is_not_clean() =>
        Assert.False(Read(Nmap(Failed + Verdict("b", "NOT VULNERABLE"))).Scans[0].IsAssessed);

    [Theory]
    [InlineData("")]
    [InlineData("<runstats/>")]
    public void Nmap_without_totals_is_accepted_with_a_warning(string totals) =>
        Assert.Single(Read(Nmap(Vulners).Replace(Finished, totals, StringComparison.Ordinal)).Warnings);

    [Fact]
    public void A_weak_key_exchange_only_discloses_data() =>
        Assert.EndsWith("C:P/I:N/A:N", FlawOf(Nmap(Verdict("Weak Diffie-Hellman group"))).Vector, StringComparison.Ordinal);

    [Fact]
    public void The_severity_replaces_a_missing_score() =>
        Assert.Equal((9, 7), (FlawOf(Trivy("shop", "container_image")).Cvss, FlawOf(Nessus(3)).Cvss));

    [Fact]
    public void A_file_name_is_no_host() => Rejects("--host", Trivy("sbom.json", "cyclonedx"));

    [Fact]
    public void Trivy_without_results_names_the_remedy() => Rejects("--list-all-pkgs", """{"SchemaVersion": 2, "ArtifactName": "a"}""");

    [Theory]
    [InlineData("/", "filesystem", null, "")]
    [InlineData("", "", null, "unnamed")]
    [InlineData("postgres:12", "container_image", "old", "old")]
    public void Only_a_root_file_system_is_the_whole_host(string name, string type, string? target, string expected) =>
        Assert.Equal(expected, ScanFile.Read(_directory.Write("trivy", Trivy(name, type)), "dmz", "db-1", target).Scans[0].Target);

    [Theory]
    [InlineData("Weekly inventory", "--ports-only")]
    [InlineData("Vulnerability discovery", "'discovery'")]
    public void A_possible_discovery_scan_gets_a_warning(string policy, string text) =>
        Assert.Contains(Read(Nessus(0, policy)).Warnings, warning => warning.Mentions(text));

    private static string Verdict(string name, string state = "VULNERABLE") =>
        $"<script id='{name}'><table><elem key='title'>{name}</elem><elem key='state'>{state}</elem></table></script>";

    private static string Nmap(string scripts, string hostScripts = "", string state = "open") => $"""
        <nmaprun args="nmap --script vuln" start="1748851200"><host><address addr="10.0.0.1"/>
        <ports><port protocol="tcp" portid="443"><state state="{state}"/>{scripts}</port></ports>
        <hostscript>{hostScripts}</hostscript></host>{Finished}</nmaprun>
        """;

    private static string Nessus(int severity, string policy = "") => $"""
        <NessusClientData_v2><Report><ReportHost name="a"><HostProperties><tag name="policy-used">{policy}</tag></HostProperties>
        <ReportItem severity="{severity}"/></ReportHost></Report></NessusClientData_v2>
        """;

    private static string NessusCsv(int day, params string[] rows) => "Host,Host End,Protocol,Plugin ID,Risk,Port,Plugin Output,State\n"
        + string.Concat(rows.Where(row => row != "").Select(row => $"10.0.0.1,2025-06-0{day},tcp,{row}\n"));

    private static string Trivy(string name, string type) => $$"""
        {"SchemaVersion": 2, "ArtifactName": "{{name}}", "ArtifactType": "{{type}}",
         "Results": [{"Class": "os-pkgs", "Vulnerabilities": [{"VulnerabilityID": "TEMP-1", "Severity": "CRITICAL"}]}]}
        """;

    private ScanReport Read(string text) => ScanFile.Read(_directory.Write("report", text), "dmz");

    private Vulnerability FlawOf(string text) => Read(text).Scans[0].Findings[0].Vulnerability;

    private void Rejects(string cause, string text) =>
        Assert.Contains(cause, Assert.Throws<FormatException>(() => Read(text)).Message, StringComparison.Ordinal);

    private string Import(string text, bool storesLogins = true)
    {
        var (report, plan) = (Read(text), new ScanPlan(_table) { StoresLogins = storesLogins });
        plan.Add(report.Scans.Single(), report.Covers, report.Rechecks);
        _table = _table.With(ScanRecord.ReadAll(plan.ToEdits().Single().Records), keepsUnused: false)!;
        return $"kept {plan.Kept}, removed {string.Join(' ', plan.Removed.Select(one => one.Id).Order(StringComparer.Ordinal))}";
    }
}
