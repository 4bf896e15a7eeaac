namespace Massif.Integration.Tests.Scans;

[Trait(Tier.Name, Tier.System)]
public sealed class ScanDomainTests
{
    [Fact]
    public async Task Reports_and_ratings_are_imported_without_an_edge_and_removed()
    {
        await using var it = new LiveDomain();
        await it.StartHereAsync(it.Cores);
        await it.ReadyAsync(it.Cores);
        var (nmap, greenbone) = (Sample("nmap-internet.xml"), Sample("greenbone-dmz.xml"));
        await ExpectAsync(0, "Scans added: 3", "scan", "import", nmap, "--from", "anywhere", "--dry-run");
        await ExpectAsync(0, "There are no scans", "scan", "list");
        var (_, plan, notes) = await Task.Run(() => InProcess.RunAsync(["exposure", "fixes", "--domain", it.Home]));
        Assert.DoesNotContain("No set of fixes", plan + notes, StringComparison.Ordinal);

        // Enough for several decisions and pages.
        await File.WriteAllLinesAsync(it.At("epss"), ["cve,epss", .. Enumerable.Range(0, 120_000).Select(i => $"CVE-2022-{i:0000},0.5")]);
        await ExpectAsync(0, "120,000): added", "scan", "import", "--kev", Sample("kev.csv"), "--epss", it.At("epss"));
        await File.WriteAllLinesAsync(it.At("epss"), ["cve,epss", "CVE-2022-0001,0.5"]);
        await ExpectAsync(2, "looks truncated", "scan", "import", "--epss", it.At("epss"));

        await ExpectAsync(0, "", "asset", "apply", Sample("assets.yaml"));
        await ExpectAsync(2, "Did you mean 'servers'?", "scan", "import", greenbone, "--from", "server");
        await Task.WhenAll(
            ExpectAsync(0, "added: 3", "scan", "import", nmap, "--from", "internet"),
            ExpectAsync(0, "added: 3", "scan", "import", greenbone, "--from", "DMZ"));
        await ExpectAsync(0, "unchanged: 3", "scan", "import", greenbone, "--from", "dmz");
        await ExpectAsync(0, "\"kev\":true,\"epss\":0.5", "scan", "show", "db-1", "--json");
        var patched = (await File.ReadAllTextAsync(greenbone)).Replace("CVE-2022-0543", "CVE-2022-0001", StringComparison.Ordinal);
        await File.WriteAllTextAsync(it.At("patched"), patched);
        string[] trial = ["scan", "import", it.At("patched"), "--from", "dmz", "--dry-run"];
        await ExpectAsync(0, "Read the Greenbone report", trial);
        await ExpectAsync(0, "removed: 1 (CVE-2022-0543 on 10.0.0.5)", trial);
        await ExpectAsync(0, "\"removed_findings\":[],\"kept_findings\":4", [.. trial, "--ports-only", "--json"]);
        await ExpectAsync(2, "Name a host", "scan", "remove");
        await ExpectAsync(0, "Planned: remove scans: 6", "scan", "rm", "--all", "--dry-run", "--yes");
        await ExpectAsync(0, "No scan matches", "scan", "ls", "--since", "now");
        await ExpectAsync(0, "Removed scans: 2", "scan", "remove", "web-1", "--before", "1d");
        await ExpectAsync(2, "unknown", "scan", "show", "web-1");

        static string Sample(string name) => Path.Combine(Checkout.Root, "samples", "shop", name);

        async Task ExpectAsync(int expected, string text, params string[] arguments)
        {
            var (code, output, error) = await it.TryAsync(arguments);
            Assert.True(code == expected && (output + error).Contains(text, StringComparison.Ordinal), $"{code}: {output}{error}");
        }
    }
}
