using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Massif.Configuration;
using Massif.Domain;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Inputs;
using Massif.Provisioning;
using Massif.Reb.Kernel;

namespace Massif.Mis.Edge.Tests;

/// <summary>A line of 1 MB from a real connection or file to the bus: it is cut and flagged, and the next line is whole.</summary>
public sealed class LongLineTests : IDisposable
{
    private const string Header = "<38>Nov 14 22:13:20 web-1 app: ";
    private const string Next = Header + "next";

    private static readonly string Long = Header + new string('x', 1024 * 1024);

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-long-").FullName;
    private readonly TestDomain _test = new();
    private readonly Socket _sender = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private readonly IPEndPoint _address;

    public LongLineTests()
    {
        using var ports = new FreePorts();
        _address = new(OwnAddress.Value, ports.Next());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task Over_TCP(bool countsOctets) => CheckAsync(
        $"syslog: [{{name: in, protocol: tcp, address: '{_address}'}}]",
        () => SendAsync(countsOctets ? $"{Long.Length} {Long}{Next.Length} {Next}" : $"{Long}\n{Next}\n"));

    [Fact]
    public Task Over_RELP() => CheckAsync(
        $"relp: [{{name: in, address: '{_address}'}}]",
        () => SendAsync($"1 open 30 relp_version=0\ncommands=syslog\n2 syslog {Long.Length} {Long}\n3 syslog {Next.Length} {Next}\n"));

    [Fact]
    public Task In_a_file() => CheckAsync(
        $"files: [{{name: in, paths: ['{_directory}/*.log']}}]",
        () => File.WriteAllTextAsync(Path.Combine(_directory, "app.log"), $"{Long}\n{Next}\n"));

    [Theory]
    [InlineData("/", "LONG\nNEXT\n")]
    [InlineData("/services/collector", """{"event":"LONG"}{"event":"NEXT"}""")]
    public Task Over_HTTP(string path, string body) => CheckAsync($"http: [{{name: in, address: '{_address}'}}]", async () =>
    {
        using var client = new HttpClient { Timeout = Wait.Hang };
        using var content = new StringContent(
            body.Replace("NEXT", Next, StringComparison.Ordinal).Replace("LONG", Long, StringComparison.Ordinal));
        using var answer = await client.PostAsync(new Uri($"http://{_address}{path}"), content);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    });

    public void Dispose()
    {
        _sender.Dispose();
        _test.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    private static string Line(JsonElement one) => one.GetProperty("event.original").GetString()!.TrimEnd('\n');

    private static bool IsCut(JsonElement one) =>
        one.TryGetProperty("tags", out var tags) && tags.EnumerateArray().Any(tag => tag.ValueEquals("truncated"));

    private async Task SendAsync(string text)
    {
        await _sender.ConnectAsync(_address);
        await using var stream = new NetworkStream(_sender);
        await stream.WriteAsync(Encoding.UTF8.GetBytes(text));
    }

    private async Task CheckAsync(string settings, Func<Task> send)
    {
        var errors = new ConfigErrors();
        var options = EdgeOptions.Read(YamlDocument.Parse("node.yaml", settings, errors)!);
        Assert.Empty(errors.Items);
        var domain = _test.Describe();
        using var keys = new PairwiseKeys(domain, TestDomain.Index("edge1"), _test.KeysOf("edge1").Agreement);
        var edge = new HostSink(options, domain, keys);
        await using var input = new RunningInput(options.Inputs[0], edge, Path.Combine(_directory, "state"));
        await send().WaitAsync(Wait.Hang);
        await Wait.UntilAsync(() => edge.Events().Count >= 2);
        _sender.Close();

        var events = edge.Events();
        Assert.Equal([true, false], events.Select(IsCut));
        Assert.Equal(options.Inputs[0].Messages.BytesMax, Line(events[0]).Length);
        Assert.Contains(Header + "xxx", Line(events[0]), StringComparison.Ordinal);
        Assert.Equal(Next, Line(events[1]));
    }

    /// <summary>Passes what an input reads to the host of an edge.</summary>
    private sealed class HostSink : IInputSink
    {
        private readonly FakeLinks _links = new FakeLinks().With([TestDomain.Index("core1")]);
        private readonly HostDisk _disk = new();
        private readonly Lock _gate = new();
        private readonly EdgeHost _host;
        private ClockReading _now = new(new(1_000_000_000), 1_700_000_000_000_000_000, ClockQuality.Sync, 100);

        public HostSink(EdgeOptions options, DomainDescription domain, PairwiseKeys keys)
        {
            var self = TestDomain.Index("edge1");
            _host = new(options, new(domain, self, 0, keys, _links, _disk, 1 << 30, 5, Guid.Empty, () => 1, new()), _now);
            _host.Step(new(EdgeInputKind.Bus, HostInput.OfLinkUp(TestDomain.Index("core1"))), _now);
        }

        /// <summary>Closes the open batch, and returns the events of the input.</summary>
        public List<JsonElement> Events()
        {
            lock (_gate)
            {
                _now = _now with { Now = _now.Now.PlusMilliseconds(5), WallNanoseconds = _now.WallNanoseconds + 5_000_000 };
                _host.EndTurn(_now);
                while (_disk.Answer() is { } ticket) _host.Step(new(EdgeInputKind.Bus, HostInput.OfSynced(ticket)), _now);
                return [.. SentEvents.Of(_links).Where(one => !one.GetProperty("event.dataset").ValueEquals("massif"))];
            }
        }

        public ValueTask Message(int input, ReadOnlyMemory<byte> bytes, IPEndPoint? peer, MessageFacts? known = null) =>
            Step(new(EdgeInputKind.Message, InputNumber: input, Bytes: bytes, Peer: peer, Known: known));

        public ValueTask Opened(int input, long connectionId, IPEndPoint peer, string? subject = null) =>
            Step(new(EdgeInputKind.Opened, default, input, connectionId, Peer: peer));

        public ValueTask Chunk(long connectionId, ReadOnlyMemory<byte> bytes) =>
            Step(new(EdgeInputKind.Chunk, Connection: connectionId, Bytes: bytes));

        public ValueTask Closed(long connectionId, CloseReason reason) => Step(new(EdgeInputKind.Closed, Connection: connectionId));

        public ValueTask Enter(long connectionId) => ValueTask.CompletedTask;

        public void Leave(long connectionId)
        {
        }

        public int Datagrams(int input, ReadOnlySpan<Datagram> datagrams) => throw new InvalidOperationException("No datagram is so long.");

        public Task Durable(long connectionId) => Task.CompletedTask;

        public Task MessagesDurable(int input) => Task.CompletedTask;

        private ValueTask Step(in EdgeInput input)
        {
            lock (_gate) _host.Step(input, _now);
            return ValueTask.CompletedTask;
        }
    }
}
