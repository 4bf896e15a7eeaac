using System.Text.RegularExpressions;

namespace Massif.Packaging.Tests;

/// <summary>The systemd driver under a real systemd.</summary>
[Collection(Packages.Collection)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class WardenUnitTests(Packages packages)
{
    private const string Core = "systemctl show -P MainPID massif-supervised@core3";

    [ToolFact("systemd-nspawn", asRoot: true, also: "debootstrap")]
    public async Task A_core_is_renewed_adopts_its_archive_runs_in_its_sandbox_and_ends_with_its_warden()
    {
        await using var machine = await DebianMachine.BootAsync(await packages.DirectoryAsync());
        await new Guide("operate/install.md", machine).FollowAsync("Install from the tarball");
        await new Guide("operate/wardens.md", machine).FollowAsync("Run wardens under systemd");
        await machine.UntilAsync("""test -z "$(ls /etc/massif/nodes/.core3)" """);
        await machine.RunAsync($"""
            pid=$({Core})
            test $(stat -c %U /proc/$pid) = massif
            grep -q '^Seccomp:.2' /proc/$pid/status
            test $(grep -cz INVOCATION_ID /proc/$pid/environ) = 0
            grep -qz ^DOTNET_EnableDiagnostics=0 /proc/$pid/environ
            inside="nsenter -t $pid -m setpriv --reuid=massif --regid=massif --clear-groups"
            $inside test ! -r /etc/massif/wardens/core3/key.pem
            $inside test ! -w /etc/massif/nodes/core3/node.yaml
            $inside test -w /etc/massif/nodes/core3/data
            if cmp -s /root/massif/nodes/core3/key.pem /etc/massif/nodes/core3/key.pem; then exit 1; fi
            """);
        await ExpectAdoptionAsync(machine);
        Assert.Equal("", await machine.CrashesAsync());

        foreach (var unit in (string[])["massif-supervised@core3", "massif-warden@core3"])
        {
            var old = (await machine.RunAsync($"{Core}; kill -KILL $(systemctl show -P MainPID {unit})")).Trim();
            await Wait.UntilAsync(
                async () => (await machine.TryAsync($"test ! -e /proc/{old}; test /proc/$({Core})/exe -ef /usr/bin/massif")).Code == 0,
                () => $"core3 was not restarted after {unit} was killed");
        }

        Assert.Contains("exited with code 137", await machine.RunAsync("journalctl -u massif-warden@core3"), StringComparison.Ordinal);
        Assert.Equal("0\n", await machine.RunAsync($"systemctl stop massif-warden@core3; {Core}"));
    }

    private static async Task ExpectAdoptionAsync(DebianMachine machine)
    {
        const string Metrics = """
            port=$(sed -n 's|.*:\([0-9]*\)".*/metrics.*|\1|p' /etc/massif/nodes/core3/node.yaml)
            bash -c "exec 3<>/dev/tcp/127.0.0.1/$port; printf 'GET /metrics HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n' >&3; cat <&3"
            """;
        await machine.UntilAsync("seq 1000 | logger --server 127.0.0.1 --port 5514 --tcp");
        await machine.UntilAsync(Metrics, output => Regex.IsMatch(output, @"\nmassif_archive_events \d{4}"));
        await machine.RunAsync("massif warden renew core3 --domain /root/massif");
        await machine.UntilAsync("test $(journalctl -u massif-warden@core3 | grep -c renewal_finished) -ge 2");
        await machine.UntilAsync("""test -z "$(ls /etc/massif/nodes/.core3)" && test ! -e /etc/massif/nodes/core3/previous-archive""");
        var metrics = await machine.RunAsync(Metrics);
        Assert.Matches(@"\nmassif_adopted_events_total \d{4}", metrics);
        Assert.Contains("massif_adoption_drops_total{reason=\"malformed\"} 0", metrics, StringComparison.Ordinal); // Or unreadable.
    }
}
