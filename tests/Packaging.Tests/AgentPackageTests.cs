using System.Globalization;

namespace Massif.Packaging.Tests;

/// <summary>The package massif-agent. Its program is trimmed in the system tier, and native in the deep tier, as in a release.</summary>
[Collection(Packages.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class AgentPackageTests(Packages packages) : IDisposable
{
    private const string Unpack = """
        cd "$2" && dpkg-deb --extract "$1"/massif-agent_*.deb tree
        massif=$PWD/tree/usr/bin/massif

        """;

    private readonly TemporaryDirectory _directory = new();

    [ToolFact("dpkg-deb")]
    public async Task It_has_its_own_manuals_and_nothing_of_the_cores()
    {
        var files = await RunAsync("find tree -type f -not -path '*/share/doc/*' -not -path '*/share/massif/*'");
        string[] wanted = ["/massif-agent.service", "/massif-agent.1.gz", "/massif.fish", "/_massif", "/libsodium.so"];
        Assert.All(wanted, file => Assert.Contains(file, files, StringComparison.Ordinal));
        Assert.DoesNotMatch(@"(?i)akka|duckdb|kafka|Mis\.Core|Replicated|Admin|WebConsole|massif-search|@\.service", files);

        var notices = await RunAsync("grep '^==== ' tree/usr/share/doc/massif/THIRD-PARTY-NOTICES");
        Assert.Matches("(?s)libsodium.*microsoft.netcore.app.runtime.*yamldotnet", notices);
        Assert.DoesNotMatch("(?i)akka|duckdb|kafka|echarts", notices);
    }

    [ToolFact("syft", also: "jq")]
    public async Task Its_SBOM_lists_only_its_own_libraries()
    {
        var components = await RunAsync("""
            "$OLDPWD/packaging/sbom" tree/usr/libexec/massif | jq -r '.components[].purl // empty'
            """);
        string[] wanted = ["Microsoft.NETCore.App.Runtime.", "Microsoft.AspNetCore.App.Runtime.", "libsodium@", "YamlDotNet@"];
        Assert.All(wanted, package => Assert.Contains($"pkg:nuget/{package}", components, StringComparison.Ordinal));
        Assert.DoesNotMatch("(?i)akka|duckdb|kafka|echarts|nuget/massif", components);
    }

    [ToolFact("dpkg-deb")]
    public async Task Everything_else_names_the_full_package()
    {
        string[] lines =
        [
            "status", "core -c node.yaml", "agent invite", "agent ls --json", "sources -c node.yaml", "help search",
            "help --markdown", "check-config node.yaml", "check-config rules.yaml",
        ];
        await RunAsync("echo 'id: core1' >node.yaml; echo 'rules: []' >rules.yaml");
        foreach (var line in lines)
        {
            var result = await Bash.TryAsync($"""cd "$1" && tree/usr/bin/massif {line}""", _directory.Path);
            Assert.Equal((line, 2), (line, result.Code));
            Assert.Contains("Install the package massif", result.Error, StringComparison.Ordinal);
        }
    }

    [ToolFact("nft", asRoot: true, also: "journalctl")]
    [Trait(Tier.Name, Tier.AgainInDeep)]
    public async Task It_enrolls_collects_and_enforces_within_its_size()
    {
        var output = await RunAsync("""
            tar -xf "$1"/*.tar.gz
            unshare --net "$OLDPWD/tests/Packaging.Tests/agent-scenario" "$massif" "$PWD"/massif-*/massif
            """);
        if (!Tier.IsDeep) return;
        var idleKibibytes = int.Parse(output.TrimEnd().Split('\n')[^1], CultureInfo.InvariantCulture);
        Assert.InRange(idleKibibytes, 1, 50 * 1024);
        Assert.InRange(new FileInfo(await packages.FileAsync("massif-agent_*.deb")).Length, 1, 30_000_000);
        Assert.InRange(new FileInfo(await packages.FileAsync("massif-agent-*.rpm")).Length, 1, 30_000_000);
    }

    [ToolFact("objdump", also: "rpm")]
    [Trait(Tier.Name, Tier.AgainInDeep)]
    public async Task It_requires_the_glibc_that_its_files_need() => await RunAsync("""
        needed=$(find tree/usr/libexec -name massif -type f -o -name '*.so' | xargs objdump -T | grep -oP 'GLIBC_\K2\.\d+' | sort -V)
        deb=$(dpkg-deb --field "$1"/massif-agent_*.deb Depends | grep -oP 'libc6 \(>= \K[\d.]+')
        rpm -qp --requires "$1"/massif-agent-*.rpm | grep -F "GLIBC_$deb"
        printf '%s\n' "$needed" "$deb" | sort --check --version-sort
        """);

    public void Dispose() => _directory.Dispose();

    private async Task<string> RunAsync(string script) =>
        await Bash.RunAsync(Unpack + script, await packages.DirectoryAsync(), _directory.Path);
}
