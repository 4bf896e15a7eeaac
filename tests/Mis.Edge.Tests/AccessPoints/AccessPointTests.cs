using Massif.Get.Ossim;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Hosting;
using Massif.Mis.Edge.AccessPoints;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Packers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Telemetry;
using Microsoft.Extensions.Logging.Abstractions;
using static Massif.Mis.Edge.Tests.AccessPoints.FedEdge;

namespace Massif.Mis.Edge.Tests.AccessPoints;

/// <summary>An edge sends the same bytes to the cores with access points as without them, however fast they are.</summary>
public sealed class AccessPointTests : IDisposable
{
    private const string Probes = "probes: [all]\n";

    private readonly TestDomain _test = new();

    public static TheoryData<Pace, int, string> Paces { get; } = new()
    {
        { Pace.Ahead, 256, "" }, { Pace.Ahead, 1, Steps }, { Pace.Half, 50, Steps }, { Pace.Frozen, 7, "" }, { Pace.Threads, 40, "" },
        { Pace.Awaited, 100, "" }, { Pace.Probed, 5, Steps },
    };

    [Theory]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    [MemberData(nameof(Paces))]
    [Trait(TestLoad.Name, TestLoad.Cpu)]
    public async Task The_examples_of_all_parsers_become_the_same_events_on_every_input(Pace pace, int bundleMessages, string settings)
    {
        var rounds = Tier.Cases(4, fast: 1);

        // On a busy machine, threads may come too late for every message.
        if (pace == Pace.Threads) await Wait.UntilAsync(() => CompareExamples() > 0);
        else Assert.InRange(CompareExamples(), pace == Pace.Frozen ? 0 : rounds * Examples.Length, long.MaxValue);

        long CompareExamples() => Compare(pace, bundleMessages, settings, ParserSet.Standard, edge =>
        {
            for (var round = 0; round < rounds; round++)
            {
                edge.Lines(Tcp, Examples);
                foreach (var line in Examples) edge.Datagram(line);
                edge.OfAgent(Examples);
                edge.Lines(Tcp, [.. Examples.Select(line => line + new string('x', 300))]); // Their events overfill a bundle.
                edge.EndTurn();
            }
        });
    }

    [Theory]
    [InlineData(Pace.Ahead)]
    [InlineData(Pace.Probed)]
    public void What_depends_on_earlier_messages_is_the_same(Pace pace) => Compare(pace, 2, "", ParserSet.Standard, edge =>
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

    [Theory]
    [InlineData(Pace.Probed)]
    [InlineData(Pace.Awaited)] // The worker of the probes never runs.
    public void Probes_beside_the_host_raise_the_same_alerts_at_the_same_places(Pace pace) =>
        Compare(pace, 3, "", ParserSet.Standard, edge =>
        {
            edge.Lines(Tcp, Sessions(90));
            edge.EndTurn();
            Assert.Equal(30, edge.Counters.Of("massif_probe_alerts_total{probe=\"ssh-session\"}").Value);
        });

    [Fact]
    public async Task The_actors_of_a_large_machine_change_no_event()
    {
        var started = new TaskCompletionSource<NodeSupervisor>();
        await using var node = await NodeHost.StartAsync(
            "edge", (actors, _) => IdleNode.StartAsync(actors, started), NullLogger.Instance);
        var accessPoints = AccessPointActors.Start(await started.Task, processors: 16);
        var packers = PackerActors.Start(await started.Task, new(), processors: 16);
        using FedEdge alone = new(_test, Probes, ParserSet.Standard, null);
        using FedEdge helped = new(_test, Probes, ParserSet.Standard, accessPoints, packers: packers);
        foreach (var edge in (FedEdge[])[alone, helped])
        {
            edge.Lines(Tcp, Sessions(2_400, auditEvery: 700));
            edge.Host.Flush(edge.Now);
            edge.EndTurn();
        }

        var events = SentEvents.Of(alone.Links).Select(one => one.GetRawText()).ToList();
        Assert.InRange(events.Count, 4_800, int.MaxValue);
        Assert.Equal(events, SentEvents.Of(helped.Links).Select(one => one.GetRawText()));
    }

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

    [Theory]
    [InlineData(Pace.Ahead, 100)]
    [InlineData(Pace.Probed, 1)]
    public void Parsers_that_fail_or_reach_their_limit_are_counted_and_left_out_in_the_same_way(Pace pace, int bundleMessages)
    {
        var parsers = ParserList.Standard with { Messages = [new(new BrokenParser(), Version: 1) { Name = BrokenParser.Name }] };
        string[] kinds = ["boom", "fine", "slow"];
        Compare(pace, bundleMessages, "", new([], new(parsers)), edge =>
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
        using var edge = new FedEdge(_test, "", ParserSet.Standard, accessPoints);
        edge.EndTurn();
        edge.OfAgent(Examples[..20]);
        edge.Host.Step(new(EdgeInputKind.Durable, Connection: Agents + 1, Count: 1), edge.Now);
        edge.Host.EndTurn(edge.Now);
        Assert.False(edge.Host.TryTakeDurable(out _));
        edge.EndTurn();
        Assert.True(edge.Host.TryTakeDurable(out _));
    }

    [Fact]
    public void A_host_that_waits_for_access_points_parses_no_message_of_a_long_turn()
    {
        using var accessPoints = new TestAccessPoints(Pace.Awaited, 8);
        using var edge = new FedEdge(_test, "", ParserSet.Standard, accessPoints);
        edge.Lines(Tcp, Examples[..3]);
        edge.Host.Step(new(EdgeInputKind.Packed), edge.Now);
        edge.Lines(Tcp, Examples[3..100]);
        edge.EndTurn();
        Assert.Equal(100, edge.Counters.Of("massif_access_point_events_total").Value);
    }

    [Fact]
    public void An_access_point_that_never_runs_gets_only_a_few_bundles()
    {
        using var accessPoints = new TestAccessPoints(Pace.Frozen, 2);
        using var edge = new FedEdge(_test, "", ParserSet.Standard, accessPoints);
        edge.Lines(Tcp, Examples);
        Assert.InRange(accessPoints.Waiting, 1, WaitingMessages.MemoryBytes / MessageBundle.MemoryBytes);
    }

    [Fact]
    public void An_event_does_not_depend_on_the_lines_that_its_draft_had_before()
    {
        // The URL has an escape, so it is appended. The user agent after it fits only as a part of the line.
        var http = $$"""{"url":"\/{{new string('a', 5_000)}}","http_user_agent":"{{new string('b', 28_000)}}"}""";
        var line = $$"""<38>Dec  1 10:00:00 ids suricata: {"flow_id":1,"event_type":"http","http":{{http}},"src_ip":"203.0.113.9"}""";
        using var edge = new FedEdge(_test, "", ParserSet.Standard, null);
        edge.Lines(Tcp, [line, line]);
        edge.EndTurn();
        Assert.Equal(2, SentEvents.Of(edge.Links).Count(one => one.TryGetProperty("user_agent.original", out _)));
    }

    [Fact]
    public void The_labels_of_waiting_messages_have_a_limit()
    {
        using var accessPoints = new TestAccessPoints(Pace.Ahead, MessageBundle.MessagesMax);
        using var edge = new FedEdge(_test, "", ParserSet.Standard, accessPoints);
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
            using var edge = new FedEdge(_test, "", ParserSet.Of([file]), helpers);
            var bound = new MemoryBound();
            edge.Host.AddTo(bound);
            return bound.Items.Single(item => item.What == "OSSIM plugin expressions").Bytes / OssimPlugin.LineBytes;
        }
    }

    public void Dispose() => _test.Dispose();

    /// <summary>Every third session of sshd has no login, which is an alert. The host must complete the audit records.</summary>
    private static string[] Sessions(int count, int auditEvery = 7) => [.. Enumerable.Range(0, count).SelectMany(i => (string[])
    [
        .. i % 3 == 0 ? (string[])[] : [$"<38>Dec  1 10:05:00 a sshd[{i}]: Accepted password for al from 192.0.2.9 port 22 ssh2"],
        .. i % auditEvery > 0 ? (string[])[] : [$"type=EXECVE msg=audit(1700000000.000:{i}): argc=1 a0=\"id\""],
        $"<86>Dec  1 10:05:00 a sshd[{i}]: pam_unix(sshd:session): session opened for user root(uid=0) by (uid=0)",
    ])];

    /// <summary>Returns how many events the access points have made.</summary>
    private long Compare(Pace pace, int bundleMessages, string settings, ParserSet parsers, Action<FedEdge> send)
    {
        using var accessPoints = new TestAccessPoints(pace, bundleMessages);
        settings = Probes + settings;
        using FedEdge alone = new(_test, settings, parsers, null), helped = new(_test, settings, parsers, accessPoints);
        foreach (var edge in (FedEdge[])[alone, helped])
        {
            send(edge);
            edge.Host.Flush(edge.Now);
            edge.EndTurn();
        }

        var events = SentEvents.Of(alone.Links).Select(one => one.GetRawText()).ToList();
        Assert.InRange(events.Count, 40, int.MaxValue);
        Assert.Equal(events, SentEvents.Of(helped.Links).Select(one => one.GetRawText()));
        Assert.Equal(FramesOf(alone), FramesOf(helped));
        var ahead = helped.Counters.Of("massif_access_point_events_total").Value;
        Assert.True(ahead > 0 || pace is Pace.Frozen or Pace.Threads, "No access point has made an event.");
        Assert.Equal(pace == Pace.Probed, accessPoints.Probed > 0);
        return ahead;

        // As text, because xUnit compares nested arrays slowly, byte by byte.
        static IEnumerable<string> FramesOf(FedEdge edge) => edge.Links.Sent.Select(sent => Convert.ToBase64String(sent.Frame.Span));
    }

    /// <summary>A node that only lends its tree of actors.</summary>
    private sealed class IdleNode(NodeSupervisor actors) : INode
    {
        public Task Completion => actors.Completion;

        public static Task<INode> StartAsync(NodeSupervisor actors, TaskCompletionSource<NodeSupervisor> started)
        {
            started.SetResult(actors);
            return Task.FromResult<INode>(new IdleNode(actors));
        }

        public async ValueTask DisposeAsync() => await actors.StopAsync();
    }
}
