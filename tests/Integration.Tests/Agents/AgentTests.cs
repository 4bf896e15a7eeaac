using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text;
using Massif.Events;
using Massif.Provisioning;

namespace Massif.Integration.Tests.Agents;

/// <summary>A real agent reads files that are rotated, and sends them to real receivers that crash and come back.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class AgentTests : IAsyncLifetime, IAsyncDisposable
{
    private const int LinesPerFile = 2_000;
    private const int Files = 6;

    private readonly LiveDomain _domain;
    private readonly TestCertificates _certificates;
    private readonly List<IDisposable> _started = [];
    private int _written;

    public AgentTests()
    {
        var certificates = default(TestCertificates);
        _domain = new(edit: domain =>
        {
            using var ports = new FreePorts();
            certificates = new(domain.At("tls"));
            File.AppendAllText(domain.NodeFile("edge1"), $$"""
                  relp:
                    - name: agents
                      address: "{{new IPEndPoint(OwnAddress.Value, ports.Next())}}"
                      certificate: {{domain.At("tls/server.pem")}}
                      key: {{domain.At("tls/server.key")}}

                """);
        });
        _certificates = certificates!;
        Directory.CreateDirectory(_domain.At("logs"));
    }

    public Task InitializeAsync() => Task.CompletedTask;

    Task IAsyncLifetime.DisposeAsync() => DisposeAsync().AsTask(); // The other interface alone is not called.

    public async ValueTask DisposeAsync()
    {
        foreach (var one in _started) one.Dispose();
        await _domain.DisposeAsync();
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Every_line_arrives_although_files_are_rotated_and_the_edge_and_the_agent_are_killed()
    {
        var edge = _domain.StartProcess("edge1");
        var agent = StartAgent(_domain.Listener("agents"), "");
        WriteFile();
        await StoredAsync(LinesPerFile / 2);
        edge.Kill();
        WriteFile();
        WriteFile();
        agent.Kill();
        WriteFile();
        StartAgent(_domain.Listener("agents"), "");
        _domain.StartProcess("edge1");
        WriteFile();
        await StoredAsync((Files - 2) * LinesPerFile);
        _domain.Process("edge1").Kill();
        _domain.StartProcess("edge1");
        WriteFile();
        await StoredAsync(Files * LinesPerFile);

        // The event is the one that the edge would have made of the file.
        var seen = false;
        ReadSpool(view =>
        {
            if (!EventText.Decode(view.Raw).StartsWith("line-000007 ", StringComparison.Ordinal)) return;
            seen = true;
            Assert.Equal("shop", EventText.Decode(view.Text(EventField.App)));
            Assert.Equal(Environment.MachineName, EventText.Decode(view.Text(EventField.Host)));
            var labels = view.Attributes;
            Assert.True(labels.MoveNext());
            Assert.Equal(("file", _domain.At("logs/app.log")), (EventText.Decode(labels.Name), EventText.Decode(labels.Value)));
        });
        Assert.True(seen);
    }

    [RsyslogFact("rsyslog-relp")]
    public async Task It_can_also_send_to_rsyslog()
    {
        using var ports = new FreePorts();
        var receiver = new IPEndPoint(OwnAddress.Value, ports.Next());
        ports.Dispose();
        await File.WriteAllTextAsync(_domain.At("rsyslog.conf"), $"""
            global(workDirectory="{_domain.At(".")}")
            module(load="imrelp")
            template(name="parts" type="string" string="%HOSTNAME% %APP-NAME% %msg%\n")
            input(type="imrelp" address="{receiver.Address}" port="{receiver.Port}" tls="on" tls.cacert="{_certificates.Authority}"
                tls.mycert="{_certificates.Certificate("server")}" tls.myprivkey="{_certificates.Key("server")}"
                tls.authmode="name" tls.permittedpeer="gateway.example")
            action(type="omfile" file="{_domain.At("received")}" template="parts")

            """);
        var own = $", certificate: {_certificates.Certificate("client")}, key: {_certificates.Key("client")}";
        var agent = StartAgent(receiver, own);
        var rsyslog = StartRsyslog();
        WriteFile();
        await ReceivedAsync(LinesPerFile);
        Terminate(rsyslog);
        WriteFile();
        StartRsyslog();
        await ReceivedAsync(2 * LinesPerFile);
        Assert.Equal(0, await agent.TerminateAsync());

        Task ReceivedAsync(int count)
        {
            var lines = 0;
            return Wait.UntilAsync(
                () =>
                {
                    var text = File.Exists(_domain.At("received")) ? File.ReadLines(_domain.At("received")) : [];
                    lines = text.Where(line => line.StartsWith($"{Environment.MachineName} shop", StringComparison.Ordinal))
                        .Select(line => line[line.IndexOf("line-", StringComparison.Ordinal)..]).Distinct().Count();
                    return Task.FromResult(lines == count);
                },
                () => $"{lines} of {count} lines. {agent.LastWords()}");
        }
    }

    private TestProcess StartAgent(IPEndPoint edge, string certificate)
    {
        File.WriteAllText(_domain.At("agent.yaml"), $$"""
            send_to: "{{edge}}"
            tls: {ca: {{_certificates.Authority}}, name: {{TestCertificates.ServerName}}{{certificate}}}
            data: {{_domain.At("agent")}}
            durability: process
            inputs:
              files:
                - {name: logs, paths: [{{_domain.At("logs/*.log")}}], app: shop}

            """);
        var agent = new TestProcess(_domain.At("agent.log"), ["agent", "-c", _domain.At("agent.yaml")]);
        _started.Add(agent);
        return agent;
    }

    /// <summary>Rotates the file as logrotate does, and writes a new one.</summary>
    private void WriteFile()
    {
        for (var i = Files; i > 0; i--)
        {
            var older = i == 1 ? _domain.At("logs/app.log") : _domain.At($"logs/app.log.{i - 1}");
            if (File.Exists(older)) File.Move(older, _domain.At($"logs/app.log.{i}"), overwrite: true);
        }

        var lines = new StringBuilder();
        for (var i = 0; i < LinesPerFile; i++) lines.Append(CultureInfo.InvariantCulture, $"line-{_written++:D6} was written\n");
        File.WriteAllText(_domain.At("logs/app.log"), lines.ToString());
    }

    private Task StoredAsync(int count)
    {
        var stored = 0;
        return Wait.UntilAsync(
            () =>
            {
                stored = EventLines.InSpool(_domain.DataOf("edge1"), "line-").Distinct().Count();
                return Task.FromResult(stored >= count);
            },
            () => $"{stored} of {count} lines. {_domain.LastWords("edge1")} {File.ReadAllText(_domain.At("agent.log"))}");
    }

    private void ReadSpool(Action<EventView> take)
    {
        _domain.Process("edge1").Kill();
        using var disk = Storage.FileDisk.Open(_domain.DataOf("edge1"), new(), _ => { });
        EventLines.ReadSpool(disk, payload =>
        {
            Assert.True(BatchReader.TryOpen(payload.Span, out var reader, out var reason), reason);
            foreach (var view in reader) take(view);
        });
    }

    private Process StartRsyslog()
    {
        var rsyslog = Shell.Start("/usr/sbin/rsyslogd", ["-n", "-f", _domain.At("rsyslog.conf"), "-i", _domain.At("rsyslog.pid")]);
        _started.Add(new Ended(rsyslog));
        return rsyslog;
    }

    private static void Terminate(Process process)
    {
        using var kill = Process.Start("kill", [process.Id.ToString(CultureInfo.InvariantCulture)]);
        process.WaitForExit();
    }

    private sealed class Ended(Process process) : IDisposable
    {
        public void Dispose()
        {
            if (!process.HasExited) process.Kill();
            process.Dispose();
        }
    }
}
