using System.Globalization;
using System.Net;
using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Tests;

/// <summary>To add an input, only one folder (here one file) and one line in a list are needed.</summary>
public sealed class NewInputTests : IDisposable
{
    private static readonly InputKind[] Kinds =
    [
        .. InputKinds.All,
        new("countdown", Protocol: null, CountdownOptions.Read),
    ];

    private readonly MadeDomain _made = new();

    public NewInputTests() =>
        MadeDomain.Edit(_made.Node("edge1"), "  syslog:\n", "  countdown:\n    - {name: rocket, from: 3}\n  syslog:\n");

    [Fact]
    public async Task Its_messages_become_events_under_its_name()
    {
        var (node, errors) = NodeOptions.Load(_made.Node("edge1"), Read);
        Assert.Empty(errors);
        var edge = EdgeOptions.Of(node!);
        var number = edge.Inputs.ToList().FindIndex(input => input.Name == "rocket");

        using var test = new TestDomain();
        var domain = test.Describe();
        using var keys = new PairwiseKeys(domain, TestDomain.Index("edge1"), test.KeysOf("edge1").Agreement);
        var counters = new Counters();
        var now = new ClockReading(new(1), 1_700_000_000_000_000_000, ClockQuality.Sync, 100);
        var host = new EdgeHost(
            edge,
            new(domain, TestDomain.Index("edge1"), 0, keys, new FakeLinks(), new HostDisk(), 1 << 30, 5, Guid.Empty, () => 1, counters),
            now);

        using var input = edge.Inputs[number].Create(new(number, new HostSink(host, now), TimeProvider.System));
        input.Open();
        await input.RunAsync(CancellationToken.None);
        Assert.Equal(3, counters.Of("massif_listener_events_total{listener=\"rocket\"}").Value);
        Assert.Equal(3, Assert.Single(input.Counters).Value);
    }

    [Fact]
    public void An_error_in_its_section_is_told_as_any_other()
    {
        MadeDomain.Edit(_made.Node("edge1"), "from: 3", "from: 30");
        var error = Assert.Single(NodeConfig.Check(_made.Node("edge1"), Read));
        var line = MadeDomain.LineOf(_made.Node("edge1"), "from: 30");
        Assert.Equal($"{_made.Node("edge1")}:{line}: edge.countdown[0].from: is 30 (allowed: 1 to 10)", error.ToString());
    }

    public void Dispose() => _made.Dispose();

    private static EdgeOptions Read(YamlMap section, string data) => EdgeOptions.Read(section, Kinds, data: data);

    /// <summary>The code for a new input: its settings, and the class that runs.</summary>
    private sealed record CountdownOptions(string Name, int From) : InputOptions(Name), IInputFactory
    {
        public static CountdownOptions Read(string name, YamlMap entry) => new(name, (int)entry.Integer("from", 1, 10));

        public IInput Create(InputContext context) => new Countdown(this, context);
    }

    private sealed class Countdown(CountdownOptions options, InputContext context) : IInput
    {
        private int _said;

        public IReadOnlyList<InputCounter> Counters => [new("countdown_numbers_total", "Numbers said.", _said)];

        public void Open()
        {
        }

        public async Task RunAsync(CancellationToken cancel)
        {
            for (var i = options.From; i > 0; i--, _said++)
                await context.Sink.Message(context.Number, Encoding.UTF8.GetBytes(i.ToString(CultureInfo.InvariantCulture)), peer: null);
        }

        public void Dispose()
        {
        }
    }

    /// <summary>A sink without inboxes.</summary>
    private sealed class HostSink(EdgeHost host, ClockReading now) : IInputSink
    {
        public ValueTask Message(int input, ReadOnlyMemory<byte> bytes, IPEndPoint? peer, MessageFacts? known = null)
        {
            host.Step(new(EdgeInputKind.Message, InputNumber: input, Bytes: bytes, Peer: peer, Known: known), now);
            return ValueTask.CompletedTask;
        }

        public ValueTask Opened(int input, long connectionId, IPEndPoint peer, string? subject = null) => throw Unexpected();

        public ValueTask Enter(long connectionId) => throw Unexpected();

        public void Leave(long connectionId) => throw Unexpected();

        public ValueTask Chunk(long connectionId, ReadOnlyMemory<byte> bytes) => throw Unexpected();

        public ValueTask Closed(long connectionId, CloseReason reason) => throw Unexpected();

        public int Datagrams(int input, ReadOnlySpan<Datagram> datagrams) => throw Unexpected();

        public Task Durable(long connectionId) => throw Unexpected();

        public Task MessagesDurable(int input) => throw Unexpected();

        private static InvalidOperationException Unexpected() => new("It brings whole messages.");
    }
}
