namespace Massif.Cli.Tests;

public sealed class StrictImportTests
{
    private const string Intel = "intel add t FILE --dry-run", Scan = "scan import FILE --from dmz --dry-run --json";
    private const string Sigma = "title: T\nlogsource: {product: linux, category: process_creation}\ndetection:\n  condition: a\n  a:\n"
        + "    - CommandLine: x\n";

    private const string Nft = """
        {"nftables": [{"chain": {"family": "ip", "table": "t", "name": "c", "hook": "input"}},
          {"rule": {"family": "ip", "table": "t", "chain": "c", "expr": [
        """;

    [Theory]
    [InlineData(Intel, "domain,ip\na.example,192.0.2.1\n", 0, "column domain, ip")]
    [InlineData(Intel, "url,ip\nhttp://a.example/x,192.0.2.1\n", 1, "ignored in column ip")]
    [InlineData(Intel + " --column url,2", "url,ip\nhttp://a.example/x,192.0.2.1\n", 0, "address: 1, url: 1")]
    [InlineData(Intel, "192.0.2.1:443\n", 1, "their port: 1")]
    [InlineData(Intel, "||a.example^\n@@||b.a.example^\n", 1, "exception: 1")]
    [InlineData(Intel, """[{"ip": "192.0.2.1"}, {"asn": 64500}]""", 1, "without an indicator: 1")]
    [InlineData(Intel, """{"type": "indicator", "pattern": "[hostname:value = 'a.example'] OR [mutex:name = 'm']"}""", 1, "a pattern: 1")]
    [InlineData(Scan, "Plugin ID,Risk,Host\n1,High,a\n2,None,a\n", 0, "prefer the XML")]
    [InlineData(Scan, "Plugin ID,Risk,Host\n1,High,a\n2,High,\n", 1, "findings of skipped hosts")]
    [InlineData("rules add sigma FILE --out FILE.out --json", Sigma, 0, "\"changed\":[]")]
    [InlineData("rules add sigma FILE --out FILE.out --json", Sigma + "    - Moon: y\n", 1, "alternatives that need Moon")]
    [InlineData("response import FILE --host 192.0.2.1", Nft + """{"accept": null}]}}]}""", 0, "permit")]
    [InlineData("response import FILE --host 192.0.2.1", Nft + """{"limit": {}}, {"accept": null}]}}]}""", 1, "permission widened")]
    [InlineData(
        "diversity a=FILE b=FILE", """{"matches": [{"vulnerability": {"id": "X"}, "artifact": {"name": "kernel-headers"}}]}""", 1,
        "kernel headers: 2")]
    public async Task A_difference_is_in_the_result_and_stops_a_strict_import(string command, string text, int strictCode, string said)
    {
        using var directory = new TemporaryDirectory();
        var file = directory.Write("input", text);
        string[] arguments = [.. command.Split(' ').Select(word => word.Replace("FILE", file, StringComparison.Ordinal))];
        Assert.Equal(strictCode, (await InProcess.RunAsync([.. arguments, "--strict"])).Code);
        if (strictCode == 1) Assert.Single(Directory.GetFiles(directory.Path));
        var (code, output, error) = await InProcess.RunAsync(arguments);
        Assert.True(code == 0 && output.Contains(said, StringComparison.Ordinal), output + error);
    }
}
