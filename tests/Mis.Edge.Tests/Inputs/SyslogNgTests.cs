using System.Net;
using System.Text;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;

namespace Massif.Mis.Edge.Tests.Inputs;

/// <summary>What syslog-ng sends over HTTP and with GELF.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class SyslogNgTests
{
    private const string Program = "syslog-ng";
    private const int Count = 25;
    private const long Time = 1_795_176_001_000_000_000;

    [ToolFact(Program)]
    public Task Objects_in_lines_arrive() => ExpectAsync(Http, Time, address => $$"""
        http(url("http://{{address}}/") headers("Authorization: Bearer secret") batch-lines(10) batch-timeout(100)
             body("$(format-json --scope rfc5424 --key ISODATE)"))
        """);

    [ToolFact(Program)]
    public Task Events_for_Splunk_arrive() => ExpectAsync(Http, Time, address => $$"""
        http(url("http://{{address}}/services/collector/event") user("any") password("secret") batch-lines(10) batch-timeout(100)
             body("$(format-json time=$UNIXTIME host=$HOST sourcetype=$PROGRAM event=$MESSAGE fields.pid=$PID fields.level=$LEVEL)"))
        """);

    // The time that syslog-ng sends with GELF says when it has read the line.
    [ToolFact(Program)]
    public Task Gelf_arrives_over_TCP() => ExpectAsync(
        address => new GelfTcpOptions("gelf", address), null, address => $"graylog2(host(\"{address.Address}\") port({address.Port}))");

    [ToolFact(Program)]
    public Task Gelf_arrives_over_UDP() => ExpectAsync(
        address => new GelfUdpOptions("gelf", address),
        null,
        address => $"graylog2(host(\"{address.Address}\") port({address.Port}) transport(udp))");

    private static HttpOptions Http(IPEndPoint address) => new("http", address) { Token = new("secret", null) };

    private static async Task ExpectAsync(Func<IPEndPoint, InputOptions> options, long? time, Func<IPEndPoint, string> destination)
    {
        var (sink, address) = (new MessageSink(), FreeAddress());
        using var stop = new CancellationTokenSource();
        using var input = options(address).Create(new(0, sink, TimeProvider.System));
        input.Open();
        var run = input.RunAsync(stop.Token);
        var texts = Enumerable.Range(1, Count).Select(port => $"Failed password for \"jörg\" from 203.0.113.9 port {port} ssh2").ToList();
        try
        {
            await SendAsync(texts.Select(text => $"<35>1 2026-11-20T13:00:01+01:00 web1 sshd 7 - - {text}\n"), destination(address), sink);
        }
        finally
        {
            await stop.CancelAsync();
            await run.WaitAsync(Wait.Hang);
        }

        Assert.Equal(texts, sink.Texts);
        Assert.All(sink.Messages.Select(message => message.Known!), known =>
        {
            Assert.Equal(("web1", "sshd", "7", 3), (Text(known.Host), Text(known.App), Text(known.ProcId), known.Severity));
            Assert.NotNull(known.Time);
            if (time is not null) Assert.Equal(time, known.Time);
        });
    }

    private static async Task SendAsync(IEnumerable<string> lines, string destination, MessageSink sink)
    {
        using var directory = new TemporaryDirectory();
        var log = directory.Write("log", string.Concat(lines));
        var configuration = directory.Write("conf", $$"""
            @version: current
            @include "{{Installation()}}/share/syslog-ng/include/scl/graylog2/plugin.conf"
            options { keep-hostname(yes); time-reopen(1); };
            log { source { file("{{log}}" flags(syslog-protocol)); }; destination { {{destination}}; }; };

            """);
        using var sender = Shell.Start(
            Program, ["-F", "--no-caps", "-f", configuration, "-R", directory["state"], "-p", directory["pid"], "-c", directory["socket"]]);
        var errors = sender.StandardError.ReadToEndAsync();
        try
        {
            await Wait.UntilAsync(() => sender.HasExited || sink.Messages.Count >= Count);
            if (sender.HasExited) Assert.Fail(await errors);
        }
        finally
        {
            sender.Kill();
            await sender.WaitForExitAsync().WaitAsync(Wait.Hang);
        }
    }

    // The program can be unpacked anywhere, because its package cannot be installed beside rsyslog.
    private static string Installation() => Path.GetDirectoryName(
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':').FirstOrDefault(folder => File.Exists(Path.Combine(folder, Program))))
        ?? "/usr";

    private static IPEndPoint FreeAddress()
    {
        using var ports = new FreePorts();
        return new(OwnAddress.Value, ports.Next());
    }

    private static string Text(ReadOnlyMemory<byte> bytes) => Encoding.UTF8.GetString(bytes.Span);
}
