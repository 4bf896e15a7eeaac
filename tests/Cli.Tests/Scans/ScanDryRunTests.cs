using System.Text.Json;

namespace Massif.Cli.Tests;

/// <summary><c>massif scan import --dry-run</c>, which needs no domain.</summary>
public sealed class ScanDryRunTests : IDisposable
{
    private const string Trivy = """
        {"SchemaVersion": 2, "CreatedAt": "2025-06-02T10:00:00Z", "ArtifactName": "shop:1.2", "Results": [
          {"Class": "secret", "Secrets": [{"Match": "hunter2"}]},
          {"Class": "os-pkgs", "Vulnerabilities": [{"VulnerabilityID": "CVE-2024-0001", "PkgName": "zlib", "InstalledVersion": "1"}]}]}
        """;

    private static readonly string Nmap = Path.Combine(Checkout.Root, "samples", "shop", "nmap-internet.xml");

    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task The_summary_counts_hosts_ports_and_findings()
    {
        var (code, output, _) = await ImportAsync(Nmap, "--from", "Internet");
        Assert.Equal(0, code);
        Assert.StartsWith("Read the nmap report from internet (hosts: 3, open ports: 3, findings: 1).\n", output, StringComparison.Ordinal);
        Assert.Contains("Hosts with only a port scan, which changes no findings: 2\n", output, StringComparison.Ordinal);
        Assert.EndsWith("Dry run: nothing was changed.\n", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ports_only_leaves_out_the_findings()
    {
        var summary = JsonElement.Parse((await ImportAsync(Nmap, "--from", "internet", "--ports-only", "--json")).Output);
        Assert.Equal((3, 0, 3), (Number("ports"), Number("findings"), Number("unassessed")));
        Assert.True(summary.GetProperty("dry_run").GetBoolean());

        int Number(string name) => summary.GetProperty(name).GetInt32();
    }

    [Fact]
    public async Task What_is_skipped_is_counted_but_not_printed()
    {
        var report = _directory.Write("trivy.json", Trivy);
        var (code, output, error) = await ImportAsync(report, "--from", "dmz", "--host", "web-1", "--target", "shop");
        Assert.Equal(0, code);
        Assert.StartsWith("Read the Trivy report from dmz (hosts: 1, open ports: 0, findings: 1).", output, StringComparison.Ordinal);
        Assert.Contains("Skipped secrets: 1\n", output, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", output + error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rating_lists_need_no_report()
    {
        var kev = _directory.Write("kev.csv", "cveID,dateAdded\nCVE-2024-0001,2025-05-01\nCVE-2024-0002,2025-05-03\n");
        var epss = _directory.Write("epss.csv", "#score_date:2025-06-01\ncve,epss,percentile\nCVE-2024-0001,0.5,0.9\n");
        var (code, output, _) = await ImportAsync("--kev", kev, "--epss", epss, "--strict");
        Assert.Equal(0, code);
        Assert.Equal(["KEV of 2025-05-03 (entries: 2): read", "EPSS of 2025-06-01 (entries: 1): read"], output.Split('\n')[..2]);
    }

    [Fact]
    public async Task Strict_fails_if_a_host_would_be_left_out()
    {
        var text = await File.ReadAllTextAsync(Nmap);
        var report = _directory.Write("nmap.xml", text.Insert(text.IndexOf("<host ", StringComparison.Ordinal) + 6, "timedout=\"true\" "));
        Assert.Equal(0, (await ImportAsync(report, "--from", "internet")).Code);
        var (code, _, error) = await ImportAsync(report, "--from", "internet", "--strict");
        Assert.Equal(1, code);
        Assert.Contains("--strict", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Name a report")]
    [InlineData("FILE is missing", "--from", "dmz")]
    [InlineData("FILE is missing", "--host", "web-1")]
    [InlineData("FILE is missing", "--target", "shop")]
    [InlineData("FILE is missing", "--ports-only")]
    [InlineData("--from is required", "report.xml")]
    [InlineData("--from must be a name", "report.xml", "--from", "")]
    [InlineData("--from must be a name", "report.xml", "--from", "a\nb")]
    [InlineData("--target must be a name", "report.xml", "--from", "dmz", "--target", "")]
    [InlineData("--target must be a name", "report.xml", "--from", "dmz", "--target", "a\nb")]
    public async Task A_usage_error_names_its_cause(string cause, params string[] arguments)
    {
        var (code, output, error) = await ImportAsync(arguments);
        Assert.Equal((2, ""), (code, output));
        Assert.Contains(cause, error, StringComparison.Ordinal);
    }

    private static Task<(int Code, string Output, string Error)> ImportAsync(params string[] arguments) =>
        InProcess.RunAsync(["scan", "import", "--dry-run", .. arguments]);
}
