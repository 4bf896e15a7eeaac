namespace Massif.Packaging.Tests;

[Collection(Packages.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class PackageTests(Packages packages)
{
    // Only massif-bench itself reads the rules, so their error shows that it has started.
    private const string Companions = """
        tools/massif simulate --scenario pair --seeds 1 | grep 'every invariant held'
        echo 'rules: 5' >bad.yaml
        { tools/massif bench --rules bad.yaml 2>&1 || true; } | grep bad.yaml
        """;

    [ToolFact("lintian")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Lintian_finds_no_error() =>
        await Bash.RunAsync(
            """printf '%s\0' "$1"/*.deb | xargs -0 -n 1 -P 2 lintian --allow-root --fail-on error""", await packages.DirectoryAsync());

    [ToolFact("dpkg-deb", also: "rpm")]
    public async Task Every_package_has_the_units_completions_man_pages_and_manual()
    {
        (string Pattern, string List)[] formats =
        [
            ($"massif_{Packages.Version}_*.deb", "dpkg-deb --contents"),
            ($"massif-{Packages.Version}-1.*.rpm", "rpm --query --list --package"),
            ($"massif-{Packages.Version}-linux-*.tar.gz", "tar -tf"),
            ($"massif.{Packages.Version}.nupkg", "unzip -Z1"),
        ];
        string[] wanted =
        [
            "/massif-core@.service", "/massif-agent.service", "/massif.fish", "/massif.1", "/massif-search.1", "/docs/operate/install.md",
            "/monitoring/prometheus/alerts.yaml", "/THIRD-PARTY-NOTICES", "/libduckdb.so", "librdkafka.so", "/Massif.WebConsole.dll",
            "/massif-refresh@.timer", "/refresh.sh", "/massif-simulate.dll", "/massif-bench.dll", "/massif-attest@.service",
        ];
        foreach (var (pattern, list) in formats)
        {
            var files = await Bash.RunAsync($"{list} \"$1\"", await packages.FileAsync(pattern));
            Assert.All(wanted, file => Assert.True(files.Contains(file, StringComparison.Ordinal), $"{pattern} lacks {file}"));
        }
    }

    [Fact]
    public async Task The_simulator_and_the_benchmarks_start_from_the_tarball()
    {
        using var elsewhere = new TemporaryDirectory();
        await Bash.RunAsync(
            $"""
            cd "$2" && tar -xf "$1" && mkdir tools && ln -s ../massif-{Packages.Version}/massif tools
            {Companions}
            """,
            await packages.FileAsync($"massif-{Packages.Version}-linux-*.tar.gz"),
            elsewhere.Path);
    }

    [ToolFact("syft", also: "jq")]
    public async Task The_SBOM_lists_the_runtime_and_the_native_libraries()
    {
        using var program = new TemporaryDirectory();
        var components = await Bash.RunAsync(
            """
            tar -xf "$1" -C "$2" --strip-components 1
            packaging/sbom "$2" | jq -r '.components[] | .purl // "\(.name) \(.hashes[0].alg)"'
            """,
            await packages.FileAsync($"massif-{Packages.Version}-linux-*.tar.gz"),
            program.Path);
        string[] wanted =
        [
            "pkg:nuget/Microsoft.NETCore.App.Runtime.linux-", "pkg:nuget/Microsoft.AspNetCore.App.Runtime.linux-", "pkg:nuget/Akka@",
            "pkg:nuget/libsodium@", "pkg:nuget/librdkafka.redist@", "pkg:nuget/DuckDB.NET.Bindings.Full@", "pkg:nuget/Vizor.ECharts@",
            "libcoreclr.so SHA-256", "libduckdb.so SHA-256", "massif-simulate SHA-256",
        ];
        Assert.All(wanted, component => Assert.Contains($"\n{component}", $"\n{components}", StringComparison.Ordinal));
        Assert.DoesNotContain("pkg:nuget/Massif", components, StringComparison.Ordinal);
    }

    [ToolFact("rpm")]
    public async Task The_rpm_has_license_files_and_names_a_license_of_every_library() => await Bash.RunAsync(
        """
        rpm -qp --licensefiles "$1" | grep /THIRD-PARTY-NOTICES
        named=$(rpm -qp --qf '%{LICENSE}' "$1")
        tar -xOf "$2" --wildcards '*/THIRD-PARTY-NOTICES' | sed -n 's/^license: //p' | grep -vi 'licen[sc]e' | sort -u |
          while read -r one; do grep -qwE "${one// OR /|}" <<<"$named" || { echo "massif.spec lacks $one"; exit 1; }; done
        """,
        await packages.FileAsync($"massif-{Packages.Version}-1.*.rpm"),
        await packages.FileAsync($"massif-{Packages.Version}-linux-*.tar.gz"));

    [Fact]
    public async Task The_rpm_scriptlets_succeed_although_their_steps_fail() => Assert.Equal("5\n", await Bash.RunAsync(
        """
        {
          cat packaging/hooks.sh
          sed -nE '/^finish/d; s/^([a-z_]+\(\)).*/\1 { false; }/p' packaging/hooks.sh
          sed -n '/^%post$/,/^%files/p' packaging/rpm/massif.spec | grep -v '^%'
        } | sh -s 0 2>&1 | grep -c failed
        """));

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_demo_runs_from_the_tool_package()
    {
        using var elsewhere = new TemporaryDirectory();
        var output = await Bash.RunAsync(
            $"""
            cd "$2"
            NUGET_PACKAGES=$2/cache dotnet tool install --tool-path tools --source "$1" massif
            {Companions}
            tools/massif demo --plain --seconds 10
            """,
            await packages.DirectoryAsync(),
            elsewhere.Path);
        Assert.Contains(" 0 lost, 0 duplicates", output, StringComparison.Ordinal);
    }
}
