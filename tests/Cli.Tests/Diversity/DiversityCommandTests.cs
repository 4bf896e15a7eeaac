using System.Text.Json.Nodes;

namespace Massif.Cli.Tests;

public sealed class DiversityCommandTests : IDisposable
{
    private const string Grype = """
        {"matches":[
          {"vulnerability":{"id":"GHSA-aaaa"},"artifact":{"name":"tls"}},
          {"vulnerability":{"id":"ELSA-1"},"relatedVulnerabilities":[{"id":"CVE-2030-0002"},{"id":"CVE-2030-0003"}]}]}
        """;

    private const string Osv = """
        {"results":[{"packages":[{"package":{"name":"tls-source","os_package_name":"tls"},"vulnerabilities":[
          {"id":"GO-1","aliases":["GHSA-aaaa"]},
          {"id":"GO-2","aliases":["GO-1","CVE-2030-0001"],"related":["CVE-2030-0003"]},
          {"id":"UBUNTU-CVE-2030-0002","severity":[{"type":"CVSS_V3","score":"CVSS:3.1/AV:N/AC:L/PR:N/UI:N/S:U/C:N/I:N/A:H"}]}]}]}]}
        """;

    private readonly TemporaryDirectory _files = new();

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task Common_flaws_count_once_across_scanners_and_aliases()
    {
        string[] arguments =
        [
            "diversity", _files.Write("a.json", ScannerReports.Trivy), $"b={_files.Write("x", Grype)}",
            "--candidate", _files.Write("c.json", Osv),
            "--kev", _files.Write("kev", "cveID,dateAdded\nCVE-2030-0002,2020-01-01\n"),
        ];
        var report = JsonNode.Parse((await InProcess.RunAsync([.. arguments, "--json"])).Output)!;
        Assert.Equal(
            ["a b 17.3 3 1", "a c 17.3 2 0", "b c 17.3 2 0"],
            report["pairs"]!.AsArray().Select(pair => string.Join(' ', pair!.AsObject().Select(field => field.Value))));
        var text = (await InProcess.RunAsync(arguments)).Output;
        Assert.Contains("All cores run the same Massif", text, StringComparison.Ordinal);
        Assert.Matches("CVE-2030-0002 +7.5 +yes +a, b .*\nCVE-2030-0001 +9.8 .*\nCVE-2030-0003 +unrated", text);
        Assert.Matches("\ntls +a, b\n", text);
    }

    [Theory]
    [InlineData(ScannerReports.Trivy)]
    [InlineData(Osv)]
    public async Task Binary_packages_count_except_kernel_headers(string report)
    {
        var (_, output, error) = await InProcess.RunAsync(
            "diversity", _files.Write("a", ScannerReports.Trivy), _files.Write("b", report));
        Assert.Matches("\ntls +a, b\n", output);
        Assert.DoesNotContain("CVE-2030-0004", output, StringComparison.Ordinal);
        Assert.Empty(error);
    }

    [Theory]
    [InlineData("""{"SchemaVersion":2,"Results":[{"Class":"lang-pkgs","Vulnerabilities":[{"VulnerabilityID":"a"}]}]}""")]
    [InlineData("""{"matches":[{"vulnerability":{"id":"a"},"artifact":{"type":"dotnet"}}]}""")]
    [InlineData("""{"results":[]}""")]
    public async Task An_image_without_findings_in_its_OS_gets_a_warning(string report)
    {
        var (_, _, error) = await InProcess.RunAsync(
            "diversity", _files.Write("a", ScannerReports.Trivy), _files.Write("b", report));
        Assert.StartsWith("warning: b has no findings in OS packages", error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "it is empty")]
    [InlineData("{}", "it is not the JSON of Trivy")]
    [InlineData("""{"results":[{"check_id":"x"}]}""", "it is not the JSON of Trivy")]
    [InlineData("""{"matches":[{"vulnerability":""", "truncated")]
    [InlineData("""{"matches":[{"vulnerability":{}}]}""", "has no ID")]
    [InlineData("""{"matches":[{"vulnerability":{"id":"a","cvss":[{"metrics":{"baseScore":98}}]}}]}""", "not between 0 and 10")]
    [InlineData("""{"SchemaVersion":2}""", "does not show that Trivy checked any packages")]
    public async Task A_bad_report_is_not_a_flawless_system(string text, string cause)
    {
        var (code, output, error) = await InProcess.RunAsync(
            "diversity", _files.Write("a", ScannerReports.Trivy), _files.Write("bad", text));
        Assert.Equal((2, ""), (code, output));
        Assert.Matches($"bad: .*{cause}", error);
    }

    [Theory]
    [InlineData("core9=north", "unknown node")]
    [InlineData("core1=", "invalid name")]
    public async Task Init_rejects_a_bad_site(string site, string cause) =>
        Assert.Contains(cause, (await InProcess.RunAsync("init", _files["dom"], "--site", site)).Error, StringComparison.Ordinal);
}
