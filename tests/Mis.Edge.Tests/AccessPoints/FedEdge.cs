using System.Buffers;
using System.Net;
using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Get.Framing.Relp;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Hosting.Members;
using Massif.Mis.Edge.AccessPoints;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Packers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Source;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Tests.AccessPoints;

/// <summary>The host of an edge with several kinds of input, which a test feeds turn by turn.</summary>
internal sealed class FedEdge : IDisposable
{
    public const int Tcp = 0;
    public const int Udp = 1;
    public const int OldLog = 2;
    public const int Zoned = 3;
    public const int Agents = 4;

    private const string Inputs = """

        syslog:
          - {name: tcp, protocol: tcp, address: "127.0.0.1:5514", mode: live, max_message_bytes: 100000}
          - {name: udp, protocol: udp, address: "127.0.0.1:5514", mode: live}
          - {name: old, protocol: tcp, address: "127.0.0.1:5515", mode: replay, year: 2020}
          - {name: zoned, protocol: tcp, address: "127.0.0.1:5516", mode: replay, default_timezone: Asia/Shanghai}
        relp: [{name: agents, address: "127.0.0.1:2514"}]
        """;

    public const string Steps = """
        pipeline:
          - {drop: cron, if: event.dataset == cron}
          - {label: {zone: office}, if: exists user.name}
          - {aggregate: {seconds: 10, key: [event.action]}, if: event.outcome == failure}
          - anonymise: {fields: [user.name, source.ip], how: mask}
        """;

    private static readonly IPEndPoint Peer = new(IPAddress.Loopback, 4000);

    public static readonly string[] Examples =
        [.. ParserSet.Standard.Files.SelectMany(file => file.Examples).Select(one => one.Example.Line)];

    private readonly HostDisk _disk = new();
    private readonly PairwiseKeys _keys;
    private int _transaction = RelpCommand.OpenTransaction;

    public FedEdge(
        TestDomain test,
        string settings,
        ParserSet parsers,
        IAccessPoints? accessPoints,
        IMembers? members = null,
        IBatchPackers? packers = null)
    {
        var (domain, self, errors) = (test.Describe(), TestDomain.Index("edge1"), new ConfigErrors());
        var options = EdgeOptions.Read(YamlDocument.Parse("node.yaml", settings + Inputs, errors)!);
        Assert.Empty(errors.Items);
        _keys = new(domain, self, test.KeysOf("edge1").Agreement);
        var parts = new SourceParts(domain, self, 0, _keys, Links, _disk, 1 << 30, 5, Guid.Empty, () => 4711, Counters);
        Host = new(options with { Parsers = parsers }, parts, null, Now, null, accessPoints, members, packers);
        Host.Step(new(EdgeInputKind.Bus, HostInput.OfLinkUp(TestDomain.Index("core1"))), Now);
        foreach (var input in (int[])[Tcp, OldLog, Zoned, Agents])
            Host.Step(new(EdgeInputKind.Opened, InputNumber: input, Connection: input + 1, Peer: Peer), Now);
        var open = new ArrayBufferWriter<byte>();
        RelpCommand.WriteOpen(open);
        Chunks(Agents, open.WrittenSpan.ToArray());
    }

    public EdgeHost Host { get; }

    public FakeLinks Links { get; } = new FakeLinks().With([TestDomain.Index("core1")]);

    public Counters Counters { get; } = new();

    public ClockReading Now { get; private set; } = new(new(1_000_000_000), 1_700_000_000_000_000_000, ClockQuality.Sync, 100);

    public void Lines(int input, string[] lines) => Chunks(input, Encoding.UTF8.GetBytes(string.Join('\n', lines) + "\n"));

    public void Datagram(string line) => Take(new(EdgeInputKind.Datagram, default, Udp, 0, Encoding.UTF8.GetBytes(line), Peer));

    public void Message(string line, MessageFacts known) =>
        Take(new(EdgeInputKind.Message, default, Udp, 0, Encoding.UTF8.GetBytes(line), Peer, Known: known));

    /// <summary>Every third line comes as it is, because RELP has other senders too.</summary>
    public void OfAgent(string[] lines, LogZones? zones = null)
    {
        var frames = new ArrayBufferWriter<byte>();
        foreach (var line in lines.Select(Encoding.UTF8.GetBytes))
        {
            var message = new ArrayBufferWriter<byte>();
            var known = new AgentFacts(new() { MayHaveHeader = true, Host = "web-1"u8.ToArray() }) { ReadAt = Now.WallNanoseconds / 2 };
            AgentMessage.Write(message, line, known with { Zones = zones });
            RelpCommand.WriteSyslog(frames, ++_transaction, _transaction % 3 == 0 ? line : message.WrittenSpan);
        }

        Chunks(Agents, frames.WrittenSpan.ToArray());
    }

    public void LossOfAgent()
    {
        var (message, frame) = (new ArrayBufferWriter<byte>(), new ArrayBufferWriter<byte>());
        AgentMessage.Write(message, "3 are lost"u8, AgentReport.OfLoss("web-1"u8.ToArray(), 3, Now.WallNanoseconds));
        RelpCommand.WriteSyslog(frame, ++_transaction, message.WrittenSpan);
        Chunks(Agents, frame.WrittenSpan.ToArray());
    }

    public void SetClock() => Now = Now with { WallNanoseconds = Now.WallNanoseconds + 60_000_000_000 };

    /// <summary>Ends the turn, and the open batch with its sync.</summary>
    public void EndTurn(int afterMilliseconds = 10)
    {
        Pass(afterMilliseconds * 1_000_000L);
        Host.EndTurn(Now);
        while (_disk.Answer() is { } ticket)
        {
            Host.Step(new(EdgeInputKind.Bus, HostInput.OfSynced(ticket)), Now);
            Host.EndTurn(Now);
        }
    }

    public void Dispose() => _keys.Dispose();

    private void Chunks(int input, byte[] bytes)
    {
        foreach (var chunk in bytes.Chunk(20_000))
        {
            Take(new(EdgeInputKind.Chunk, Connection: input + 1, Bytes: chunk));
            Array.Clear(chunk); // The buffer is reused after the step.
        }
    }

    private void Take(in EdgeInput input)
    {
        Pass(1_000);
        Host.Step(input, Now);
    }

    private void Pass(long nanoseconds) =>
        Now = Now with { Now = new(Now.Now.Nanoseconds + nanoseconds), WallNanoseconds = Now.WallNanoseconds + nanoseconds };
}
