using System.Buffers;
using System.Net;
using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Domain.Tests;
using Massif.Events;
using Massif.Get.Framing.Relp;
using Massif.Get.Ossim;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Mis.Edge.AccessPoints;
using Massif.Mis.Edge.Parsers;
using Massif.Reb.Kernel;
using Massif.Reb.Source;
using Massif.Reb.Tests.Kernel;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Tests.AccessPoints;

/// <summary>An edge sends the same bytes to the cores with access points as without them, however fast they are.</summary>
public sealed class AccessPointTests : IDisposable
{
    private const int Tcp = 0;
    private const int Udp = 1;
    private const int OldLog = 2;
    private const int Agents = 3;

    private const string Inputs = """

        syslog:
          - {name: tcp, protocol: tcp, address: "127.0.0.1:5514", mode: live, max_message_bytes: 100000}
          - {name: udp, protocol: udp, address: "127.0.0.1:5514", mode: live}
          - {name: old, protocol: tcp, address: "127.0.0.1:5515", mode: replay, year: 2020}
        relp: [{name: agents, address: "127.0.0.1:2514"}]
        """;

    private const string Steps = """
        pipeline:
          - {drop: cron, if: event.dataset == cron}
          - {label: {zone: office}, if: exists user.name}
          - {aggregate: {seconds: 10, key: [event.action]}, if: event.outcome == failure}
          - anonymise: {fields: [user.name, source.ip], how: mask}
        """;

    private static readonly IPEndPoint Peer = new(IPAddress.Loopback, 4000);

    private static readonly string[] Examples =
        [.. ParserSet.Standard.Files.SelectMany(file => file.Examples).Select(one => one.Example.Line)];

    private readonly TestDomain _test = new();

    public static TheoryData<Pace, int, string> Paces { get; } = new()
    {
        { Pace.Ahead, 256, "" }, { Pace.Ahead, 1, Steps }, { Pace.Half, 50, Steps }, { Pace.Frozen, 7, "" }, { Pace.Threads, 40, "" },
    };

    [Theory]
    [MemberData(nameof(Paces))]
    [Trait(TestLoad.Name, TestLoad.Cpu)]
    public async Task The_examples_of_all_parsers_become_the_same_events_on_every_input(Pace pace, int bundleMessages, string settings)
    {
        // On a busy machine, threads may come too late for every message.
        if (pace == Pace.Threads) await Wait.UntilAsync(() => CompareExamples() > 0);
        else Assert.InRange(CompareExamples(), pace == Pace.Frozen ? 0 : 4 * Examples.Length, long.MaxValue);

        long CompareExamples() => Compare(pace, bundleMessages, settings, ParserSet.Standard, edge =>
        {
            for (var round = 0; round < 4; round++)
            {
                edge.Lines(Tcp, Examples);
                foreach (var line in Examples) edge.Datagram(line);
                edge.OfAgent(Examples);
                edge.Lines(Tcp, [.. Examples.Select(line => line + new string('x', 300))]); // Their events overfill a bundle.
                edge.EndTurn();
            }
        });
    }

    [Fact]
    public void What_depends_on_earlier_messages_is_the_same() => Compare(Pace.Ahead, 2, "", ParserSet.Standard, edge =>
    {
        string[] months = ["Jan", "May", "Sep"];
        edge.Lines(OldLog, [.. Enumerable.Range(0, 12).Select(i => $"<38>{months[i % 3]}  1 10:00:00 a b: c")]);
        edge.Lines(Tcp, [.. Enumerable.Range(0, 12).Select(i => $"<86>Dec  1 10:05:00 a sshd[{i}]: pam_unix(sshd:session): session opened "
            + "for user root(uid=0) by (uid=0)")]); // Each raises an alert.
        edge.Lines(Tcp, [.. Enumerable.Range(0, 12).SelectMany(i => (string[])
        [
            $"type=SYSCALL msg=audit(1700000000.000:{i}): arch=c000003e syscall=59 success=yes ppid=1 pid={i + 2} exe=\"/usr/bin/id\"",
            $"type=EXECVE msg=audit(1700000000.000:{i}): argc=1 a0=\"id\"",
        ])]);
    });

    [Fact]
    public void Events_of_the_edge_and_long_messages_keep_their_place_among_the_others() =>
        Compare(Pace.Ahead, 3, "", ParserSet.Standard, edge =>
        {
            Action[] between =
            [
                edge.SetClock,
                edge.LossOfAgent,
                () => edge.Lines(Tcp, [new string('x', 60_000)]),
                () => edge.Host.Step(new(EdgeInputKind.Lost, InputNumber: Udp, Count: 3), edge.Now),
                () => edge.Host.RefuseParsers("wrong", edge.Now),
                () => edge.Host.ChangeParsers(ParserChange.Of(ParserSet.Standard, ParserSet.Of([])), edge.Now),
            ];
            foreach (var action in between)
            {
                edge.Lines(Tcp, Examples[..20]);
                action();
                edge.Lines(Tcp, Examples[..20]);
            }
        });

    [Fact]
    public void Parsers_that_fail_or_reach_their_limit_are_counted_and_left_out_in_the_same_way()
    {
        var parsers = ParserList.Standard with { Messages = [new(new BrokenParser(), Version: 1) { Name = BrokenParser.Name }] };
        string[] kinds = ["boom", "fine", "slow"];
        Compare(Pace.Ahead, 100, "", new([], new(parsers)), edge =>
        {
            // The parser is left out in the middle of bundles that were read with it.
            edge.Lines(Tcp, [.. Enumerable.Range(0, 3 * (ParserFailures.LinesMax + 500)).Select(i => $"<38>a: {kinds[i % 3]}")]);
            edge.EndTurn();
            Assert.Equal((BrokenParser.Name, 1_999L, true), Assert.Single(edge.Host.Sources.Failures.All));
        });
    }

    [Fact]
    public void A_sender_hears_that_its_messages_are_durable_only_after_their_sync()
    {
        using var accessPoints = new TestAccessPoints(Pace.Ahead, 4);
        using var edge = new Edge(_test, "", ParserSet.Standard, accessPoints);
        edge.EndTurn();
        edge.OfAgent(Examples[..20]);
        edge.Host.Step(new(EdgeInputKind.Durable, Connection: Agents + 1, Count: 1), edge.Now);
        edge.Host.EndTurn(edge.Now);
        Assert.False(edge.Host.TryTakeDurable(out _));
        edge.EndTurn();
        Assert.True(edge.Host.TryTakeDurable(out _));
    }

    [Fact]
    public void An_access_point_that_never_runs_gets_only_a_few_bundles()
    {
        using var accessPoints = new TestAccessPoints(Pace.Frozen, 2);
        using var edge = new Edge(_test, "", ParserSet.Standard, accessPoints);
        edge.Lines(Tcp, Examples);
        Assert.InRange(accessPoints.Waiting, 1, WaitingMessages.MemoryBytes / MessageBundle.MemoryBytes);
    }

    [Fact]
    public void An_event_does_not_depend_on_the_lines_that_its_draft_had_before()
    {
        // The URL has an escape, so it is appended. The user agent after it fits only as a part of the line.
        var http = $$"""{"url":"\/{{new string('a', 5_000)}}","http_user_agent":"{{new string('b', 28_000)}}"}""";
        var line = $$"""<38>Dec  1 10:00:00 ids suricata: {"flow_id":1,"event_type":"http","http":{{http}},"src_ip":"203.0.113.9"}""";
        using var edge = new Edge(_test, "", ParserSet.Standard, null);
        edge.Lines(Tcp, [line, line]);
        edge.EndTurn();
        Assert.Equal(2, SentEvents.Of(edge.Links).Count(one => one.TryGetProperty("user_agent.original", out _)));
    }

    [Fact]
    public void The_labels_of_waiting_messages_have_a_limit()
    {
        using var accessPoints = new TestAccessPoints(Pace.Ahead, MessageBundle.MessagesMax);
        using var edge = new Edge(_test, "", ParserSet.Standard, accessPoints);
        var known = new MessageFacts { Labels = [.. Enumerable.Repeat(MessageLabel.Of("a", "b"), 500)] };
        for (var i = 0; i < 100; i++) edge.Host.Step(new(EdgeInputKind.Message, Bytes: "x"u8.ToArray(), Known: known), edge.Now);
        var waiting = 100 - edge.Counters.Of("massif_events_received_total").Value;
        Assert.InRange(waiting * known.EstimateBytes(), 1, WaitingMessages.MemoryBytes);
    }

    [Fact]
    public void The_memory_for_plug_ins_has_room_for_a_line_at_the_host_and_at_each_access_point()
    {
        var file = PluginFile.Parse("gate.cfg", "[config]\n[one]\nregexp=gate\n", new())!;
        using var accessPoints = new TestAccessPoints(Pace.Ahead, 4);
        Assert.Equal((1, 5), (Lines(null), Lines(accessPoints)));

        long Lines(IAccessPoints? helpers)
        {
            using var edge = new Edge(_test, "", ParserSet.Of([file]), helpers);
            var bound = new MemoryBound();
            edge.Host.AddTo(bound);
            return bound.Items.Single(item => item.What == "OSSIM plugin expressions").Bytes / OssimPlugin.LineBytes;
        }
    }

    public void Dispose() => _test.Dispose();

    /// <summary>Returns how many events the access points have made.</summary>
    private long Compare(Pace pace, int bundleMessages, string settings, ParserSet parsers, Action<Edge> send)
    {
        using var accessPoints = new TestAccessPoints(pace, bundleMessages);
        using Edge alone = new(_test, settings, parsers, null), helped = new(_test, settings, parsers, accessPoints);
        foreach (var edge in (Edge[])[alone, helped])
        {
            send(edge);
            edge.Host.Flush(edge.Now);
            edge.EndTurn();
        }

        var events = SentEvents.Of(alone.Links).Select(one => one.GetRawText()).ToList();
        Assert.InRange(events.Count, 40, int.MaxValue);
        Assert.Equal(events, SentEvents.Of(helped.Links).Select(one => one.GetRawText()));
        Assert.Equal(alone.Links.Sent.Select(sent => sent.Item2.ToArray()), helped.Links.Sent.Select(sent => sent.Item2.ToArray()));
        var ahead = helped.Counters.Of("massif_access_point_events_total").Value;
        Assert.True(ahead > 0 || pace is Pace.Frozen or Pace.Threads, "No access point has made an event.");
        return ahead;
    }

    private sealed class Edge : IDisposable
    {
        private readonly HostDisk _disk = new();
        private readonly PairwiseKeys _keys;
        private int _transaction = RelpCommand.OpenTransaction;

        public Edge(TestDomain test, string settings, ParserSet parsers, IAccessPoints? accessPoints)
        {
            var (domain, self, errors) = (test.Describe(), TestDomain.Index("edge1"), new ConfigErrors());
            var options = EdgeOptions.Read(YamlDocument.Parse("node.yaml", settings + Inputs, errors)!);
            Assert.Empty(errors.Items);
            _keys = new(domain, self, test.KeysOf("edge1").Agreement);
            var parts = new SourceParts(domain, self, 0, _keys, Links, _disk, 1 << 30, 5, Guid.Empty, () => 4711, Counters);
            Host = new(options with { Parsers = parsers }, parts, null, Now, accessPoints: accessPoints);
            Host.Step(new(EdgeInputKind.Bus, HostInput.OfLinkUp(TestDomain.Index("core1"))), Now);
            foreach (var input in (int[])[Tcp, OldLog, Agents])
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

        /// <summary>Every third line comes as it is, because RELP has other senders too.</summary>
        public void OfAgent(string[] lines)
        {
            var frames = new ArrayBufferWriter<byte>();
            foreach (var line in lines.Select(Encoding.UTF8.GetBytes))
            {
                var message = new ArrayBufferWriter<byte>();
                var known = new AgentFacts(new() { MayHaveHeader = true, Host = "web-1"u8.ToArray() }) { ReadAt = Now.WallNanoseconds / 2 };
                AgentMessage.Write(message, line, known);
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
        public void EndTurn()
        {
            Pass(10_000_000);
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

    private sealed class BrokenParser : IMessageParser
    {
        public static EventWord Name { get; } = EventWord.Of("broken");

        public IReadOnlyList<string> Applications => [];

        public bool TryRead(ReadOnlySpan<byte> app, ReadOnlySpan<byte> message, scoped in ReceiveContext context, EventDraft draft)
        {
            if (message.EndsWith("boom"u8)) throw new InvalidOperationException("boom");
            if (message.EndsWith("slow"u8)) ParserFailures.AddOverLimit(Name, context, draft);
            return message.EndsWith("fine"u8);
        }
    }
}
