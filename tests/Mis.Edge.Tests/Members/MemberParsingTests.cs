using Massif.Configuration;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Mis.Edge.AccessPoints;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Members;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Tests.AccessPoints;
using static Massif.Mis.Edge.Tests.AccessPoints.FedEdge;

namespace Massif.Mis.Edge.Tests.Members;

/// <summary>An edge sends the same events in the same order with members as without them, whatever the members do.</summary>
public sealed class MemberParsingTests : IDisposable
{
    private const string Parsed = "massif_member_parsed_events_total";
    private const string Received = "massif_events_received_total";
    private const int Full = MessageBundle.MessagesMax;

    private readonly TestDomain _test = new();

    [Theory]
    [InlineData("")]
    [InlineData(Steps)]
    [Trait(TestLoad.Name, TestLoad.Cpu)]
    public void The_examples_of_all_parsers_become_the_same_events_on_every_input(string settings)
    {
        var known = new MessageFacts { MayHaveHeader = true, Origin = "/var/log/x"u8.ToArray(), Labels = [MessageLabel.Of("a", "b")] };
        var counters = Compare(new(), settings, ParserSet.Standard, (edge, _) =>
        {
            edge.Lines(Tcp, Examples);
            edge.Lines(Zoned, [.. Examples, "<38>Dec  1 10:00:00 CST a b: c", "<38>Nov 15 23:00:00 a b: from the future"]);
            foreach (var line in Examples) edge.Datagram(line);
            foreach (var line in Examples) edge.Message(line, known);
            edge.OfAgent(Examples);
            edge.OfAgent([.. Examples, ""], new(TimeZones.Find("America/New_York")));
            edge.Lines(Tcp, Numbered(RoutedMessages.MessagesMin));
            edge.EndTurn();
        });
        Assert.InRange(counters[Parsed], 6 * Unjoined().Length, long.MaxValue);
    }

    [Fact]
    public void Replies_in_any_order_keep_the_order_of_the_events()
    {
        var counters = Compare(new() { Holds = true }, "", ParserSet.Standard, (edge, members) =>
        {
            edge.Lines(Tcp, Numbered(4 * Full));
            foreach (var deliver in Enumerable.Reverse(members.Held))
            {
                Assert.Equal(0, edge.Counters.Of(Received).Value);
                deliver();
                edge.EndTurn(afterMilliseconds: 0);
            }
        });
        Assert.Equal(4 * Full, counters[Parsed]);
    }

    [Fact]
    public void The_edge_parses_a_bundle_itself_if_its_reply_is_an_error_or_invalid()
    {
        var (number, first) = (0, Array.Empty<byte>());
        var members = new FakeMembers
        {
            Change = body => number++ switch
            {
                0 => new("m1", first = body),
                1 => new("", default, "m1 is unreachable"),
                2 => new("m1", first), // That of another bundle.
                3 => new("m1", body.AsMemory(0, body.Length - 1)),
                4 => new("m1", default),
                5 => new("m1", (byte[])[.. body[..^200], .. Enumerable.Repeat(byte.MaxValue, 200)]), // Only the last events are invalid.
                6 => new("m1", (byte[])[.. body[..8], .. first[8..]]), // The events of other lines.
                _ => new("m1", body),
            },
        };
        var counters = Compare(members, "", ParserSet.Standard, (edge, _) => edge.Lines(Tcp, Numbered(8 * Full)));
        Assert.Equal((2 * Full, 1, 5), (counters[Parsed], counters[Failed("error")], counters[Failed("invalid_reply")]));
    }

    [Fact]
    [Trait(TestLoad.Name, TestLoad.Cpu)]
    public void No_corrupt_reply_stops_the_edge_or_changes_the_number_of_events()
    {
        var random = new Random(1);
        var members = new FakeMembers();
        members.Change = body =>
        {
            body[random.Next(body.Length)] = (byte)random.Next();
            return new("m1", body);
        };
        using var edge = new FedEdge(_test, "pipeline: [{label: {zone: office}}]", ParserSet.Standard, null, members);
        var lines = Unjoined();
        for (var round = 0; round < 500; round++)
        {
            edge.Lines(Tcp, random.GetItems(lines, RoutedMessages.MessagesMin));
            edge.EndTurn();
        }

        Assert.InRange(edge.Counters.Of(Failed("invalid_reply")).Value, 100, 499);
        Assert.InRange(edge.Counters.Of(Received).Value, 500 * RoutedMessages.MessagesMin, long.MaxValue);
        Assert.Equal(edge.Counters.Of(Received).Value, edge.Counters.Of("massif_listener_events_total{listener=\"tcp\"}").Value);
    }

    [Fact]
    public void A_missing_reply_delays_the_events_briefly_and_members_are_used_again_after_a_pause()
    {
        var counters = Compare(new() { Holds = true }, "", ParserSet.Standard, (edge, members) =>
        {
            edge.Lines(Tcp, Numbered(3 * Full));
            foreach (var deliver in members.Held.Skip(1)) deliver();
            edge.EndTurn();
            edge.EndTurn(RoutedMessages.WaitMilliseconds);
            Assert.Equal(3 * Full, edge.Counters.Of(Received).Value);
            foreach (var late in members.Held.Take(1)) late();
            members.Holds = false;
            edge.Lines(Tcp, Numbered(Full));
            edge.EndTurn(RoutedMessages.PauseMilliseconds);
            edge.Lines(Tcp, Numbered(Full));
        });
        Assert.Equal((3 * Full, 1), (counters[Parsed], counters[Failed("no_reply")]));
    }

    [Fact]
    public void Frozen_members_get_a_limited_number_of_bundles()
    {
        var members = new FakeMembers { Holds = true };
        Compare(members, "", ParserSet.Standard, (edge, _) => edge.Lines(Tcp, Numbered((RoutedMessages.BundlesMax + 3) * Full)));
        Assert.Equal(RoutedMessages.BundlesMax, members.Requests);
    }

    [Fact]
    public void The_edge_does_not_wait_for_members_that_are_gone() =>
        Compare(new() { Holds = true }, "", ParserSet.Standard, (edge, members) =>
        {
            edge.Lines(Tcp, Numbered(Full + 3));
            members.IsReachable = false;
            edge.EndTurn(afterMilliseconds: 0);
            Assert.Equal(Full + 3, edge.Counters.Of(Received).Value);
        });

    [Fact]
    public void A_sender_hears_that_its_messages_are_durable_only_after_the_reply_and_the_sync()
    {
        var members = new FakeMembers { Holds = true };
        using var edge = new FedEdge(_test, "", ParserSet.Standard, null, members);
        edge.EndTurn();
        edge.OfAgent(Numbered(20));
        edge.Host.Step(new(EdgeInputKind.Durable, Connection: Agents + 1, Count: 1), edge.Now);
        edge.EndTurn();
        edge.EndTurn();
        Assert.False(edge.Host.TryTakeDurable(out _));
        Assert.True(edge.Host.NextDeadline <= edge.Now.Now.PlusMilliseconds(1));
        members.DeliverAll();
        edge.Host.EndTurn(edge.Now);
        Assert.False(edge.Host.TryTakeDurable(out _));
        edge.EndTurn();
        Assert.True(edge.Host.TryTakeDurable(out _));
        Assert.Equal(20, SentEvents.Of(edge.Links).Count(one => one.GetRawText().Contains("Failed password", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_lone_message_is_parsed_in_its_turn_and_a_steady_trickle_goes_to_members()
    {
        var members = new FakeMembers();
        using var edge = new FedEdge(_test, "", ParserSet.Standard, null, members);
        for (var sent = 1; sent <= 3; sent++)
        {
            edge.Datagram("<38>a: alone");
            edge.EndTurn(afterMilliseconds: 0);
            Assert.Equal((sent, 0), (edge.Counters.Of(Received).Value, members.Requests));
        }

        for (var turn = 0; turn < 100; turn++)
        {
            edge.Lines(Tcp, Numbered(5));
            edge.EndTurn(afterMilliseconds: 1);
        }

        Assert.InRange(edge.Counters.Of(Parsed).Value, 450, 500);
    }

    [Fact]
    public void What_depends_on_earlier_messages_keeps_its_place() => Compare(new(), "", ParserSet.Standard, (edge, _) =>
    {
        string[] months = ["Jan", "May", "Sep"];
        string[] audit =
        [
            .. Enumerable.Range(0, Full).SelectMany(i => (string[])
            [
                $"type=SYSCALL msg=audit(1700000000.000:{i}): arch=c000003e syscall=59 success=yes ppid=1 pid={i + 2} exe=\"/usr/bin/id\"",
                $"type=EXECVE msg=audit(1700000000.000:{i}): argc=1 a0=\"id\"",
            ]),
        ];
        Action[] between =
        [
            edge.SetClock,
            edge.LossOfAgent,
            () => edge.Lines(Tcp, audit),
            () => edge.Lines(Tcp, [new string('x', 60_000)]),
            () => edge.Lines(OldLog, [.. Enumerable.Range(0, Full).Select(i => $"<38>{months[i % 3]}  1 10:00:00 a b: c")]),
            () => edge.Host.Step(new(EdgeInputKind.Lost, InputNumber: Udp, Count: 3), edge.Now),
            () => edge.Host.RefuseParsers("wrong", edge.Now),
        ];
        foreach (var action in between)
        {
            edge.Lines(Tcp, Numbered(Full + 5));
            action();
        }
    });

    [Fact]
    public void A_window_of_the_pipeline_stays_open_for_the_messages_that_are_with_members()
    {
        const string Aggregate = "pipeline: [{aggregate: {seconds: 1, key: [event.action]}, if: event.outcome == failure}]";
        var members = new FakeMembers();
        using var edge = new FedEdge(_test, Aggregate, ParserSet.Standard, null, members);
        edge.Lines(Tcp, Numbered(20));
        edge.EndTurn();
        edge.EndTurn(afterMilliseconds: 900);
        members.Holds = true;
        edge.Lines(Tcp, Numbered(20));
        edge.EndTurn();
        edge.EndTurn(afterMilliseconds: 150);
        members.DeliverAll();
        edge.EndTurn();
        edge.EndTurn();
        var logins = SentEvents.Of(edge.Links).Where(one => one.GetProperty("event.dataset").GetString() == "sshd");
        Assert.Equal(40, logins.Sum(one => one.TryGetProperty("massif.count", out var count) ? count.GetInt32() : 1));
        Assert.InRange(logins.Count(), 1, 2);
    }

    [Fact]
    public void Parsers_that_fail_or_reach_their_limit_are_counted_and_left_out_in_the_same_way()
    {
        var broken = new EventTranslator(
            ParserList.Standard with { Messages = [new(new BrokenParser(), Version: 1) { Name = BrokenParser.Name }] });
        string[] kinds = ["boom", "fine", "slow"];
        var counters = Compare(new() { Worker = new ParseWorker(broken) }, "", new([], broken), (edge, _) =>
            edge.Lines(Tcp, [.. Enumerable.Range(0, 3 * (ParserFailures.LinesMax + 100)).Select(i => $"<38>a: {kinds[i % 3]}")]));
        Assert.Equal(1_999, counters["massif_parser_failures_total{parser=\"broken\"}"]);
        Assert.InRange(counters[Parsed], ParserFailures.LinesMax, long.MaxValue);
    }

    [Fact]
    public void Members_get_the_parser_files_of_the_edge_and_again_after_a_reload()
    {
        var directory = Directory.CreateTempSubdirectory("massif-parsers-");
        var first = Load(("gate.cfg", "[config]\n[one]\nregexp=gate opened by (?P<who>\\w+)\nusername={$who}\n"));
        var second = Load(("sshd.yaml", "parser: sshd\nwithdrawn: true\n"), ("door.yaml", """
            parser: door
            version: 1
            dataset: door
            messages: [{text: 'door opened by <user.name>'}]
            examples: [{line: 'door opened by kim', fields: {user.name: kim}}]
            """));
        directory.Delete(recursive: true);
        string[] lines = [.. Numbered(20), "<38>Dec  1 10:00:00 a b: gate opened by kim", "<38>Dec  1 10:00:00 a b: door opened by kim"];
        var members = new FakeMembers();
        var counters = Compare(members, "", first, (edge, _) =>
        {
            edge.Lines(Tcp, lines);
            edge.EndTurn();
            edge.Lines(Tcp, Numbered(Full)); // In flight during the reload.
            edge.Host.ChangeParsers(ParserChange.Of(first, second), edge.Now);
            edge.Lines(Tcp, Numbered(Full)); // The members do not have the new parsers yet.
            edge.EndTurn();
            edge.Lines(Tcp, lines);
            edge.EndTurn();
            var datasets = edge.Host.Sources.All.Select(source => source.Dataset.Text);
            Assert.Contains("ossim.gate", datasets);
        });
        Assert.Equal((2, (2 * lines.Length) + Full), (members.Setups, counters[Parsed]));

        ParserSet Load(params (string Name, string Text)[] files)
        {
            foreach (var (name, text) in files) File.WriteAllText(Path.Combine(directory.FullName, name), text);
            var errors = new ConfigErrors();
            return ParserSet.Load(directory.FullName, errors) ?? throw new InvalidDataException(errors.Items[0].ToString());
        }
    }

    [Fact]
    public void Members_are_configured_only_once_one_is_listed()
    {
        var members = new FakeMembers { Listed = [] };
        using var edge = new FedEdge(_test, "", ParserSet.Standard, null, members);
        Assert.Equal(0, members.Setups);
        members.Listed = [new("m1", IsAvailable: true)];
        edge.EndTurn();
        edge.EndTurn();
        Assert.Equal(1, members.Setups);
    }

    public void Dispose() => _test.Dispose();

    // The edge joins the records of audit events first, and drops those that are repeated.
    private static string[] Unjoined() => [.. Examples.Where(line => !line.Contains("audit", StringComparison.Ordinal))];

    private static string Failed(string reason) => $"massif_member_failed_bundles_total{{reason=\"{reason}\"}}";

    private static string[] Numbered(int count) =>
    [
        .. Enumerable.Range(0, count)
            .Select(i => $"<38>Dec  1 10:00:00 a sshd[{i}]: Failed password for u{i} from 192.0.2.7 port 22 ssh2"),
    ];

    /// <summary>Sends the same to an edge without members and to one with them. Returns the counters of the second.</summary>
    private Dictionary<string, long> Compare(FakeMembers members, string settings, ParserSet parsers, Action<FedEdge, FakeMembers> send)
    {
        using var accessPoints = new TestAccessPoints(Pace.Ahead, 50);
        using FedEdge alone = new(_test, settings, parsers, null), helped = new(_test, settings, parsers, accessPoints, members);
        send(alone, new());
        send(helped, members);
        foreach (var edge in (FedEdge[])[alone, helped])
        {
            edge.Host.Flush(edge.Now);
            edge.EndTurn();
        }

        Assert.Equal(EventsOf(alone), EventsOf(helped));
        Assert.Equal(SourcesOf(alone), SourcesOf(helped));
        var counters = helped.Counters.All().ToDictionary(counter => counter.Name, counter => counter.Value);
        foreach (var counter in alone.Counters.All().Where(one => one.Name.StartsWith("massif_listener", StringComparison.Ordinal)))
            Assert.Equal((counter.Name, counter.Value), (counter.Name, counters[counter.Name]));
        return counters;

        static IEnumerable<string> EventsOf(FedEdge edge) => SentEvents.Of(edge.Links).Select(one => one.GetRawText());

        static IEnumerable<(long, string, int, long)> SourcesOf(FedEdge edge) =>
            edge.Host.Sources.All.Select(source => (source.Events, source.Dataset.Text, source.ConfidencePercent, source.Unparsed.Total));
    }
}
