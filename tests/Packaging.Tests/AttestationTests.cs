namespace Massif.Packaging.Tests;

/// <summary>Signed releases and encrypted credentials with the packages and a real systemd.</summary>
[Collection(Packages.Collection)]
[Trait(Tier.Name, Tier.System)]
public sealed class AttestationTests(Packages packages)
{
    private const string Encrypt = """
        encrypt() { # file, unit
          systemd-creds encrypt --name=${1##*/} $1 $1.cred && rm $1 && mkdir /etc/systemd/system/massif-$2.service.d
          printf '[Service]\nLoadCredentialEncrypted=%s:%s.cred\n' ${1##*/} $1 >/etc/systemd/system/massif-$2.service.d/key.conf
          systemctl daemon-reload
        }

        """;

    [ToolFact("dpkg-deb", also: "rpm2archive")]
    public async Task The_list_of_every_package_matches_its_files()
    {
        using var work = new TemporaryDirectory();
        await Bash.RunAsync(
            """
            cd "$2"
            tar -xf "$1"/*.tar.gz
            massif-*/massif release key key
            check() { test -s "$1/SHA256SUMS"; massif-*/massif release sign "$1" --key key; } # It rejects any difference.
            check massif-*
            for package in "$1"/*.deb "$1"/*.rpm; do
              mkdir tree
              if [[ $package == *.deb ]]; then dpkg-deb -x "$package" tree; else rpm2archive -n - <"$package" | tar -xC tree; fi
              check tree/usr/libexec/massif
              rm -r tree
            done
            """,
            await packages.DirectoryAsync(),
            work.Path);
    }

    [ToolFact("systemd-nspawn", asRoot: true, also: "debootstrap")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Services_run_with_encrypted_keys_and_an_unsigned_upgrade_stops_nothing()
    {
        await using var machine = await BootAsync();
        await machine.RunAsync("""
            massif init /root/massif --replicas 1 --relays 0
            cp -r /root/massif/nodes/* /etc/massif/nodes && chown -R massif:massif /etc/massif/nodes
            """);
        await new Guide("operate/certificates.md", machine).FollowAsync("Encrypt a key with systemd");
        await machine.UntilAsync("massif status");
        await new Guide("operate/attestation.md", machine).FollowAsync("Attest a node");
        await machine.RunAsync(Encrypt + """
            massif domain add console console1 --yes
            massif domain add operator auditor --role holder --yes
            cd /etc/massif
            cp -r /root/massif/clients/{console1,auditor} clients && chown -R massif:massif clients/*
            for name in agent input; do
              mkdir $name
              openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout $name/$name.key -out $name/cert.pem
            done
            chown massif input/input.key
            tls='certificate: ../../input/cert.pem, key: ../../input/input.key, client_ca: ../../agent/cert.pem'
            sed -i '/^edge:/,$d' nodes/edge1/node.yaml
            echo "edge: {relp: [{name: agents, address: '127.0.0.1:2514', $tls}]}" >>nodes/edge1/node.yaml
            cat >agent.yaml <<END
            send_to: 127.0.0.1:2514
            data: /var/lib/massif-agent
            tls: {name: localhost, ca: input/cert.pem, certificate: agent/cert.pem, key: agent/agent.key}
            inputs: {journal: [{name: journal, units: [probe.service]}]}
            END
            encrypt $PWD/agent/agent.key agent
            encrypt $PWD/clients/console1/key.pem console@console1
            encrypt $PWD/clients/auditor/key.pem holder@auditor
            encrypt $PWD/wardens/edge1/key.pem warden@edge1
            systemd-creds encrypt --name=key.pem nodes/edge1/key.pem{,.cred} && rm nodes/edge1/key.pem
            massif check-config agent.yaml nodes/*/node.yaml
            systemctl start massif-agent massif-console@console1 massif-holder@auditor
            """);
        await machine.RunAsync(
            $"systemd-run --unit probe --description probe sh -c 'while {Wait.ShellPause}; do echo from-the-agent; done'");
        await new Guide("operate/attestation.md", machine).FollowAsync("Change the configuration", "Releases");
        await machine.UntilAsync("journalctl -u massif-console@console1 | grep :7700/");
        await machine.UntilAsync("massif ledger status | grep 'auditor.* ago'");
        await machine.UntilAsync("massif search from-the-agent | grep from-the-agent");
        await machine.RunAsync("systemctl stop massif-agent massif-console@console1 massif-holder@auditor probe");

        const string Process = "systemctl show -P MainPID massif-supervised@edge1";
        var before = await machine.RunAsync(Process);
        var unsigned = await machine.TryAsync("rm -r /{etc,root}/massif/wardens/edge1/releases; dpkg -i massif_*.deb");
        Assert.Contains("would not start this release", unsigned.Error, StringComparison.Ordinal);
        Assert.Equal(before, await machine.RunAsync(Process));
        await new Guide("operate/upgrade.md", machine).FollowAsync("With wardens");
        await machine.UntilAsync(Process, id => id != before && id != "0\n");
        Assert.Equal("", await machine.CrashesAsync());
    }

    [ToolFact("systemd-nspawn", asRoot: true, also: "debootstrap")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_renewal_stores_the_new_keys_only_as_a_credential()
    {
        await using var machine = await BootAsync();
        await machine.RunAsync("""
            massif init /root/massif --relays 0
            cp -r /root/massif/nodes/* /etc/massif/nodes && chown -R massif:massif /etc/massif/nodes/*
            systemctl start massif-core@core{1,2,3,4}
            """);
        await machine.UntilAsync("massif status");
        await machine.RunAsync("""
            massif domain add warden core4 --yes
            cp -r /root/massif/wardens /etc/massif/
            echo 'encrypt_keys: true' >>/etc/massif/wardens/core4/warden.yaml
            systemctl stop massif-core@core4 && systemctl start massif-warden@core4
            """);
        await machine.UntilAsync("massif status && massif ledger ls --kind attest | grep 'core4: started'");
        await machine.RunAsync("massif warden renew core4");
        await machine.UntilAsync("journalctl -u massif-warden@core4 | grep 'is renewed'");
        await machine.RunAsync("""
            test -s /etc/massif/nodes/core4/key.pem.cred
            ! grep -rl 'PRIVATE KEY' /etc/massif/nodes/core4 /etc/massif/wardens/core4/data
            """);
    }

    private async Task<DebianMachine> BootAsync()
    {
        var machine = await DebianMachine.BootAsync(await packages.DirectoryAsync());
        await machine.TryAsync("dpkg -i massif_*.deb; echo 'export MASSIF_DOMAIN=/root/massif' >>/root/.profile");
        return machine;
    }
}
