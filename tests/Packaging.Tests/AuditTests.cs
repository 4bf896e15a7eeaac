namespace Massif.Packaging.Tests;

/// <summary>The check for known vulnerabilities, with the packaged program and a local feed of made-up advisories.</summary>
[Collection(Packages.Collection)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class AuditTests(Packages packages)
{
    private const string Canary = "log4net";
    private const string Audit = """packaging/audit "$2" """, Build = """PUBLISHED=$2 packaging/build "$2/out" """;

    // The server has its own network, so the port is free.
    private const string Feed = """
        ip link set lo up
        tar -xf "$1" -C "$2" --strip-components 1 --wildcards '*/massif.deps.json' '*/SHA256SUMS'
        at=http://127.0.0.1:8000
        echo '{"version":"3.0.0","resources":[{"@id":"'$at'/pages.json","@type":"VulnerabilityInfo/6.7.0"}]}' >"$2/index.json"
        echo '[{"@name":"base","@id":"'$at'/base.json","@updated":"2025-01-01T00:00:00Z"}]' >"$2/pages.json"
        coproc { exec python3 -um http.server --bind 127.0.0.1 --directory "$2" 8000 2>/dev/null; }
        trap "kill $COPROC_PID; wait" EXIT
        read -r <&"${COPROC[0]}"
        export AUDIT_SOURCE=$at/index.json

        """;

    [ToolFact("python3", asRoot: true)]
    public async Task A_vulnerable_runtime_or_transitive_package_fails_the_build()
    {
        foreach (var package in new[] { "microsoft.netcore.app.runtime.linux-", "system.text.json", "libsodium" })
            await ExpectAsync(Build, [Canary, package, $"{package}x64", $"{package}arm64"], 1, $"'{package}.* known (.|\n)*the runtime\n$");
        await ExpectAsync($"AUDIT_ACCEPT=https://advisories.example/libsodium {Audit}", [Canary, "libsodium"], 0, "accepted: .*libsodium");
    }

    [ToolFact("python3", asRoot: true)]
    public async Task No_vulnerability_is_reported_only_with_advisories()
    {
        await ExpectAsync(Audit, [Canary], 0, "knows no vulnerability");
        await ExpectAsync(Audit, [], 3, "NOT CHECKED");
        await ExpectAsync($"rm \"$2/base.json\"; {Audit}", [Canary], 3, "NOT CHECKED");
        await ExpectAsync($"rm \"$2/index.json\"; AUDIT=required {Build}", [Canary], 1, "NOT CHECKED.*\n.*AUDIT=optional.*\n$");
    }

    private async Task ExpectAsync(string command, string[] vulnerable, int code, string pattern)
    {
        using var directory = new TemporaryDirectory();
        var advisories = vulnerable.Select(
            id => $$""" "{{id}}": [{"severity": 0, "url": "https://advisories.example/{{id}}", "versions": "(, 99.0.0)"}]""");
        directory.Write("base.json", $"{{{string.Join(',', advisories)}}}");
        var result = await Bash.TryAsync(
            """unshare --net bash -ec "$1" bash "$2" "$3" """, Feed + command, await packages.FileAsync("*.tar.gz"), directory.Path);
        Assert.True(result.Code == code, $"exit code {result.Code}: {result.Error}");
        Assert.Matches(pattern, result.Error);
    }
}
