namespace Massif.Packaging.Tests;

/// <summary>The packages on a machine with a real systemd, used as the manual says.</summary>
[Collection(Packages.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class SystemdTests(Packages packages)
{
    private const string Active =
        "systemctl list-units --plain --no-legend --state=active 'massif-*.service' 'massif-*.timer' | cut -d ' ' -f 1";
    private const string Events = "/var/log/massif/events.jsonl";

    // The same program as a package with a higher version, and with one more file to tell them apart.
    private const string MakeNewerPackage = """
        mkdir /root/newer && cd /root/newer && dpkg-deb --raw-extract /packages/massif_*.deb tree
        sed -i 's/^Version: .*/&+1/' tree/DEBIAN/control && touch tree/usr/libexec/massif/newer
        dpkg-deb -Znone --build tree massif_newer.deb && rm -r tree
        """;

    private const string ConfigureAgent = """
        printf 'send_to: 127.0.0.1:2514\ndata: /var/lib/massif-agent\ninputs:\n  journal: [{name: journal, units: [probe.service]}]\n' \
          >/etc/massif/agent.yaml
        massif check-config /etc/massif/agent.yaml
        systemctl enable --now massif-agent
        systemd-run --unit probe --description probe sh -c 'printf "from-the-%s\n" journal; exec sleep infinity'
        """;

    [ToolFact("systemd-nspawn", asRoot: true, also: "debootstrap")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_installation_guide_works_through_a_reboot_an_upgrade_and_a_removal()
    {
        await using var machine = await DebianMachine.BootAsync(await packages.DirectoryAsync());
        var guide = new Guide("operate/install.md", machine);
        await machine.RunAsync("test ! -e /usr/share/dotnet && ! command -v dotnet");
        await guide.FollowAsync("Install the package", "Rehearse on one machine", "Add an output");
        await machine.RunAsync(Guide.CodeOf("operate/install.md", "Send logs").Replace("10.0.0.10", "127.0.0.1", StringComparison.Ordinal));
        await guide.FollowAsync("See the alarm", "Read the output", "Add optional services");
        await machine.RunAsync("""
            # There is no mail server, so the timer must not elapse during the test.
            mkdir /etc/systemd/system/timer.d
            printf '[Timer]\nOnCalendar=\nOnCalendar=2199-01-01\n' >/etc/systemd/system/timer.d/late.conf
            systemctl enable --now massif-report@overview.timer massif-refresh@drop.timer
            systemctl daemon-reload && systemctl restart massif-backup@main.timer
            """);
        await StartAgentAsync(machine);
        var units = await machine.RunAsync(Active);
        foreach (var file in Directory.GetFiles(Path.Combine(Checkout.Root, "packaging", "systemd")))
        {
            // WardenUnitTests and JoinDefaultsTests run those two.
            if (Path.GetFileNameWithoutExtension(file) is not ("massif-warden@" or "massif-attest@") and var unit)
                Assert.Contains(unit, units, StringComparison.Ordinal);
        }

        // What the sandbox could break without ending a node: the clock's state, the archive, and the edge's runtime settings.
        await machine.UntilAsync("massif search 'port 40005' --count", output => output.Trim() == "1");
        await ExpectSqlAsync(machine);
        await machine.RunAsync("""
            systemctl show -P SystemCallFilter massif-core@core1 | grep -qw clock_adjtime
            test $(systemctl show -P ProtectClock massif-core@core1) = no
            """);
        await machine.RunAsync("systemctl start massif-backup@main && massif domain restore /var/backups/massif/main --verify");
        await machine.RunAsync("grep -qz ^DOTNET_GCConserveMemory= /proc/$(systemctl show -P MainPID massif-edge@edge1)/environ");

        // A member can write only its data directory, and the unit creates one that is missing.
        await machine.RunAsync("""
            systemctl stop massif-member@m1 && rm -r /etc/massif/members/m1/data && systemctl start massif-member@m1
            inside="nsenter -t $(systemctl show -P MainPID massif-member@m1) -m setpriv --reuid=massif --regid=massif --clear-groups"
            $inside test -w /etc/massif/members/m1/data && $inside test ! -w /etc/massif/members/m1
            """);

        await machine.RebootAsync();
        await ExpectWorkingAsync(machine, units, "after-reboot");

        // The file system of the program has no room for a second copy.
        await machine.RunAsync(MakeNewerPackage);
        await machine.RunAsync("""
            mount -t tmpfs -o size=$(($(du -sm /usr/libexec/massif | cut -f 1) + 20))m tmpfs /mnt
            cp -a /usr/libexec/massif/. /mnt && mount --bind /mnt /usr/libexec/massif
            """);
        var full = await machine.TryAsync("dpkg -i /root/newer/massif_newer.deb");
        Assert.NotEqual(0, full.Code);
        Assert.Contains("No space left on device", full.Error, StringComparison.Ordinal);
        Assert.Equal($"{Packages.Version} installed", await machine.RunAsync("dpkg-query -W -f '${Version} ${db:Status-Status}' massif"));
        await ExpectWorkingAsync(machine, units, "after-full-disk");

        await machine.RunAsync("mount -o remount,size=1g /mnt && echo 'cd /root/newer' >>/root/.profile");
        await new Guide("operate/upgrade.md", machine).FollowAsync("With a package");
        await machine.RunAsync("test -e /usr/libexec/massif/newer");
        await ExpectWorkingAsync(machine, units, "after-upgrade");
        Assert.Equal("1\n", await machine.RunAsync($"grep -c 'port 40005' {Events}"));
        await machine.UntilAsync("massif alarm ls | grep ssh-bruteforce");

        await machine.RunAsync("umount -l /usr/libexec/massif");
        await guide.FollowAsync("Remove the package");
        Assert.Equal("", await machine.RunAsync(Active));
        const string Data = "find /etc/massif /var/lib/massif-agent /var/log/massif -type f -user massif | sort | xargs sha256sum";
        var kept = await machine.RunAsync(Data);
        Assert.All(
            ["/etc/massif/nodes/core1/key.pem", "/etc/massif/nodes/core1/data/", "/var/lib/massif-agent/", Events],
            path => Assert.Contains(path, kept, StringComparison.Ordinal));
        await machine.RunAsync("dpkg --purge massif; test ! -e /usr/bin/massif; test ! -e /usr/libexec/massif");
        Assert.Equal(kept, await machine.RunAsync(Data));
        Assert.Equal("", await machine.RunAsync("find /etc/systemd/system -name 'massif-*'"));
        Assert.Equal("", await machine.CrashesAsync());
    }

    [ToolFact("systemd-nspawn", asRoot: true, also: "debootstrap")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_tarball_installation_runs_and_moves_to_the_package_with_its_data()
    {
        await using var machine = await DebianMachine.BootAsync(await packages.DirectoryAsync());
        await new Guide("operate/install.md", machine).FollowAsync("Install from the tarball");
        await machine.RunAsync("""
            test -s /usr/share/man/man1/massif.1 -a -s /usr/share/bash-completion/completions/massif
            test -s /usr/share/doc/massif/docs/README.md
            massif init /root/massif --replicas 1 --relays 0
            cp -r /root/massif/nodes/* /etc/massif/nodes && chown -R massif:massif /etc/massif/nodes
            systemctl enable --now massif-core@core1 massif-edge@edge1
            """);
        await machine.UntilAsync("logger --server 127.0.0.1 --port 5514 --tcp kept-line");
        const string Find = "massif search kept-line --count --domain /root/massif";
        await machine.UntilAsync(Find, output => output.Trim() == "1");

        await ExpectErrorAsync(machine, "dpkg -i massif_*.deb", "already installed with install.sh");
        await ExpectErrorAsync(
            machine,
            "mount -t tmpfs -o size=16k tmpfs /usr/share/massif; trap 'umount /usr/share/massif' EXIT; /opt/massif-*/install.sh",
            "No space left on device");
        await ExpectErrorAsync(machine, "cp -al /opt/massif-* /opt/cut; rm /opt/cut/Akka.dll; /opt/cut/install.sh", "incomplete");
        Assert.Equal("", await machine.RunAsync("find /etc/systemd /usr/bin /usr/share -name '*.massif-new'"));
        await machine.RunAsync("readlink /usr/bin/massif | grep ^/opt/massif-; systemctl is-active massif-core@core1");

        await new Guide("operate/upgrade.md", machine).FollowAsync("Switch from install.sh to a package");
        await machine.UntilAsync(Find, output => output.Trim() == "1");
        await machine.RunAsync("test /proc/$(systemctl show -P MainPID massif-edge@edge1)/exe -ef /usr/libexec/massif/massif");
        await ExpectErrorAsync(machine, "/opt/massif-*/install.sh", "installed as a package");
        await ExpectErrorAsync(machine, "dpkg -i massif-agent_*.deb", "conflicts with massif");

        await machine.RunAsync("""
            systemctl stop massif-core@core1
            systemd-run --unit by-hand --uid massif -p Type=exec massif core -c /etc/massif/nodes/core1/node.yaml
            """);
        await ExpectErrorAsync(machine, "dpkg -i massif_*.deb", "outside the units of the package");
        await machine.RunAsync("systemctl is-active by-hand; systemctl is-active massif-edge@edge1");
        Assert.Equal("", await machine.CrashesAsync());
    }

    [ToolFact("systemd-nspawn", asRoot: true, also: "debootstrap")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_agent_package_delivers_the_journal_and_the_rpm_runs_a_domain()
    {
        await using var machine = await DebianMachine.BootAsync(await packages.DirectoryAsync());

        // rpm does not know the libraries that dpkg has installed, hence --nodeps.
        await machine.RunAsync("""
            apt-get install -y rpm
            rpm --install --nodeps massif-[0-9]*.rpm
            massif init /root/massif --replicas 1 --relays 0
            printf '  relp:\n    - {name: agents, address: "127.0.0.1:2514", allowed_senders: [127.0.0.1]}\n' \
              >>/root/massif/nodes/edge1/node.yaml
            cp -r /root/massif/nodes/* /etc/massif/nodes && chown -R massif:massif /etc/massif/nodes
            systemctl enable --now massif-core@core1 massif-edge@edge1
            """);
        await machine.UntilAsync("massif status --domain /root/massif");
        const string Core = "systemctl show -P MainPID massif-core@core1";
        var before = await machine.RunAsync(Core);
        await machine.RunAsync("rpm --reinstall --nodeps massif-[0-9]*.rpm");
        await machine.UntilAsync("massif status --domain /root/massif");
        Assert.NotEqual(before, await machine.RunAsync(Core));
        await machine.RunAsync("cp -aL /usr/libexec/massif /opt/full; rpm --erase massif; test ! -e /usr/bin/massif");
        Assert.Equal("", await machine.RunAsync(Active));

        // The domain continues with the data that the package has left, and stands in for the other machines.
        await machine.RunAsync($"""
            systemd-run --unit domain --uid massif /opt/full/massif up /etc/massif
            dpkg -i massif-agent_*.deb
            {ConfigureAgent}
            massif --help; massif agent --help; massif get parsers
            """);
        await machine.UntilAsync("/opt/full/massif search from-the-journal --count --domain /root/massif", output => output.Trim() == "1");
        await ExpectErrorAsync(machine, "massif core -c /etc/massif/nodes/core1/node.yaml", "Install the package massif");
        Assert.Equal("", await machine.CrashesAsync());
    }

    /// <summary>The sandbox lets a core start its SQL process, and lets that process limit its memory.</summary>
    private static async Task ExpectSqlAsync(DebianMachine machine)
    {
        await machine.UntilAsync(
            "massif search 'port 40005' --csv --sql 'SELECT count(*) AS n FROM events'", output => output.Trim() == "n\n1");
        var rounds = string.Concat(Enumerable.Repeat("::BLOB::BIT::VARCHAR", 9));
        await ExpectErrorAsync(machine, $"massif search --sql \"SELECT length('ab'{rounds})\"", "exceeds its memory limit");
        await machine.RunAsync("test $(systemctl show -P OOMPolicy massif-core@core1) = continue");
    }

    private static async Task StartAgentAsync(DebianMachine machine)
    {
        await machine.RunAsync($$"""
            printf '  relp:\n    - {name: agents, address: "127.0.0.1:2514", allowed_senders: [127.0.0.1]}\n' \
              >>/etc/massif/nodes/edge1/node.yaml
            systemctl restart massif-edge@edge1
            {{ConfigureAgent}}
            """);
        await machine.UntilAsync($"grep from-the-journal {Events} | grep labels.unit");
    }

    /// <summary>The same units run, and a new line travels from rsyslog to the gateway's file.</summary>
    private static async Task ExpectWorkingAsync(DebianMachine machine, string units, string marker)
    {
        await machine.UntilAsync(Active, output => output == units);
        await machine.UntilAsync("massif status", output => output.Contains(" up     active ", StringComparison.Ordinal));

        // Plain TCP loses what rsyslog writes to a connection that the edge has closed, and rsyslog is slow to reconnect.
        await machine.RunAsync($"systemctl restart rsyslog; logger {marker}");
        await machine.UntilAsync($"grep {marker} {Events}");
    }

    private static async Task ExpectErrorAsync(DebianMachine machine, string script, string message)
    {
        var result = await machine.TryAsync(script);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
        Assert.NotEqual(0, result.Code);
    }
}
