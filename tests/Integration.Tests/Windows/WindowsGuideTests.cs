using YamlDotNet.RepresentationModel;

namespace Massif.Integration.Tests.Windows;

/// <summary>Follows docs/collect/windows.md, except for what runs only on Windows.</summary>
public sealed class WindowsGuideTests
{
    // Sends one event of Winlogbeat 8 in a compressed window, and waits for its acknowledgment.
    private const string Winlogbeat = """
        import json, socket, ssl, struct, sys, time, zlib
        address, host, ca, certificate, key, channel = sys.argv[1:]
        event = json.dumps({
            "@timestamp": time.strftime("%Y-%m-%dT%H:%M:%S.000Z", time.gmtime()),
            "@metadata": {"beat": "winlogbeat", "type": "_doc", "version": "8.15.0"},
            "message": "Process Create:\nRuleName: -", "host": {"name": "pc-7.example"}, "log": {"level": "information"},
            "winlog": {
                "api": "wineventlog", "channel": channel, "computer_name": "pc-7.example", "event_id": "1", "record_id": 41,
                "provider_name": "Microsoft-Windows-Sysmon", "process": {"pid": 2100, "thread": {"id": 3}},
                "user": {"identifier": "S-1-5-18", "name": "SYSTEM"},
                "event_data": {"Image": r"C:\Windows\System32\whoami.exe", "CommandLine": "whoami /priv", "User": r"EXAMPLE\alice"}},
            "event": {"code": "1", "kind": "event", "provider": "Microsoft-Windows-Sysmon"},
            "ecs": {"version": "8.0.0"}, "agent": {"type": "winlogbeat", "name": "pc-7"}}, separators=(",", ":")).encode()
        tls = ssl.create_default_context(cafile=ca)
        tls.load_cert_chain(certificate, key)
        name, port = host.split(":")
        edge = tls.wrap_socket(socket.create_connection((address, int(port))), server_hostname=name)
        frame = zlib.compress(b"2J" + struct.pack(">II", 1, len(event)) + event)
        edge.sendall(b"2W\0\0\0\1" + b"2C" + struct.pack(">I", len(frame)) + frame)
        while (reply := edge.recv(6)) != b"2A\0\0\0\1":
            assert reply
        """;

    [Fact]
    [Trait(Tier.Name, Tier.System)]
    public async Task The_guide_leads_to_a_Sigma_alarm_and_replays_a_file()
    {
        using var directory = new TemporaryDirectory();
        var address = OwnAddress.Another();
        var page = (await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs", "collect", "windows.md")))
            .Replace("127.0.0.1", $"{address}", StringComparison.Ordinal)
            .Replace("0.0.0.0", $"{address}", StringComparison.Ordinal);
        var (shell, yaml, shipper) = (Blocks("bash"), Blocks("yaml"), new YamlStream());
        shipper.Load(new StringReader(yaml[1]));
        var (output, logs) = (shipper.Documents[0].RootNode["output.logstash"], shipper.Documents[0].RootNode["winlogbeat.event_logs"]);
        YamlNode[] settings =
            [output["hosts"][0], output["ssl.certificate_authorities"][0], output["ssl.certificate"], output["ssl.key"], logs[0]["name"]];
        directory.Write("input.yaml", yaml[0]);
        directory.Write("whoami.yml", yaml[2]);
        directory.Write("winlogbeat.py", Winlogbeat);
        await File.WriteAllBytesAsync(directory["Security.evtx"], EvtxWriter.FileOf([EvtxWriter.Logons(1, 30)]));
        var script = $$"""
            massif() { dotnet '{{PublishedProgram.Assembly}}' "$@"; }
            trap 'kill -9 $(jobs -p) || true; wait' EXIT
            export MASSIF_DOMAIN=$PWD/dom
            massif init dom --replicas 1 --relays 0 --address {{address}} --host server
            {{shell[0]}}
            cp beats.pem beats.key windows-ca.pem dom/nodes/edge1
            sed -i -e 's/"127.0.0.1:/"{{address}}:/' -e '/^edge:/{r input.yaml' -e 'd}' dom/nodes/*/node.yaml
            for role in core edge; do dotnet '{{PublishedProgram.Assembly}}' $role -c dom/nodes/${role}1/node.yaml >&2 & done
            until massif alarm ls && : >/dev/tcp/{{address}}/5044; do kill -0 %1; kill -0 %2; {{Wait.ShellPause}}; done
            {{shell[1]}}
            /usr/bin/python3 winlogbeat.py {{address}} {{string.Join(' ', settings.Select(one => $"{one}".Split('\\')[^1]))}}
            {{shell[3]}}
            until massif alarm ls | grep 203.0.113.7; do {{Wait.ShellPause}}; done
            echo LISTED
            {{shell[2]}}
            """;
        var result = await Shell.RunAsync("bash", ["-exc", script], directory.Path);
        Assert.True(result.Code == 0, result.Output + result.Error);
        Assert.Matches("(?s)wrong password.*30 events.*LISTED.*pc-7.example", result.Output);

        string[] Blocks(string kind) => [.. page.Split($"```{kind}\n").Skip(1).Select(rest => rest.Split("```")[0])];
    }
}
