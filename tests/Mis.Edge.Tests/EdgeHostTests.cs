using System.Net;
using System.Security.Cryptography;
using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Reb.Wire;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Tests;

/// <summary>The host of an edge without sockets and bus: bytes go in, and batches are in the spool.</summary>
public sealed class EdgeHostTests : IDisposable
{
    private const long Start = 1_700_000_000_000_000_000;
    private static readonly IPEndPoint Peer = new(IPAddress.Parse("192.0.2.7"), 4000);

    private readonly TestDomain _test = new();
    private readonly DomainDescription _domain;
    private readonly PairwiseKeys _keys;
    private readonly FakeLinks _links = new FakeLinks().With([.. Enumerable.Range(0, 4).Select(i => new NodeIndex((ushort)i))]);
    private readonly Counters _counters = new();
    private HostDisk _disk = new();
    private EdgeHost? _host;
    private ClockReading _now = new(new(1_000_000_000), Start, ClockQuality.Sync, 100);

    public EdgeHostTests()
    {
        _domain = _test.Describe();
        _keys = new(_domain, TestDomain.Index("edge1"), _test.KeysOf("edge1").Agreement);
    }

    [Fact]
    public void A_start_is_an_event_and_a_batch_closes_after_its_delay()
    {
        var host = Open(64L * 1024 * 1024);
        host.Step(new(EdgeInputKind.Bus, HostInput.OfLinkUp(TestDomain.Index("core1"))), _now);
        host.OnDeadline(_now); // The new path is probed at once.
        Assert.Equal(new Instant(1_005_000_000), host.NextDeadline);
        Assert.Empty(Events());
        Pass(5);
        host.OnDeadline(_now);
        host.EndTurn(_now);
        Assert.Equal("started", Assert.Single(Events()).Action);
    }

    [Fact]
    public void A_batch_closes_at_its_limit_of_events_at_once()
    {
        var host = Settled();
        var lines = new StringBuilder();
        for (var i = 0; i <= BatchBuilder.EventsMax; i++) lines.Append("<13>line\n");
        host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: 1, Peer: Peer), _now);
        Chunk(host, 1, lines.ToString());
        host.EndTurn(_now);
        Assert.Equal(BatchBuilder.EventsMax, Events().Count);
        CloseBatch(host);
        Assert.Equal(BatchBuilder.EventsMax + 1, Events().Count);
    }

    [Fact]
    public void A_replayed_EVTX_file_becomes_events_and_its_damage_a_loss()
    {
        var host = Settled();
        host.Step(new(EdgeInputKind.Opened, InputNumber: 2, Connection: 1, Peer: Peer), _now);
        foreach (var part in EvtxWriter.FileOf([EvtxWriter.Logons(1)], counted: 2).Chunk(5))
            host.Step(new(EdgeInputKind.Chunk, Connection: 1, Bytes: part), _now);
        host.Step(new(EdgeInputKind.Closed, Connection: 1), _now);
        CloseBatch(host);
        Assert.Matches("user1.*user2.*Records read: 2; chunks missing", string.Concat(Events().Select(one => one.Raw)));
    }

    [Fact]
    public void Connections_are_framed_apart_and_their_rest_counts_when_they_end()
    {
        var host = Settled();
        host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: 1, Peer: Peer), _now);
        host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: 2, Peer: Peer), _now);
        Chunk(host, 1, "<13>fir");
        Chunk(host, 2, "10 <13>second<1");
        Chunk(host, 1, "st\n<13>without end");
        Chunk(host, 2, "3>third\n");
        Chunk(host, 3, "nobody opened this\n");
        Assert.Equal(2, _counters.Of("massif_syslog_connections").Value);
        host.Step(new(EdgeInputKind.Closed, Connection: 1), _now);
        host.Step(new(EdgeInputKind.Closed, Connection: 1), _now);
        CloseBatch(host);
        Assert.Equal(["<13>second", "<13>first", "<13>third", "<13>without end"], Events().Select(e => e.Raw));
        Assert.Equal(1, _counters.Of("massif_syslog_connections").Value);
        Assert.Equal(4, _counters.Of("massif_listener_events_total{listener=\"live\"}").Value);
    }

    [Fact]
    public void A_datagram_beyond_the_limit_is_cut_flagged_and_counted()
    {
        var host = Settled();
        Datagram(host, 1, new string('x', 600));
        Datagram(host, 1, "<13>short");
        Datagram(host, 1, "");
        var known = new MessageFacts { MayHaveHeader = true, LeftOutBytes = 1_000 };
        host.Step(new(EdgeInputKind.Message, InputNumber: 1, Bytes: new byte[513], Known: known), _now);
        CloseBatch(host);
        var events = Events();
        Assert.True(events[0].Flags.HasFlag(EventFlags.Truncated));
        Assert.False(events[1].Flags.HasFlag(EventFlags.Truncated));
        Assert.Equal(512, events[0].Raw.Length);
        Assert.Equal(88 + 1_001, _counters.Of("massif_listener_discarded_bytes_total{listener=\"udp\"}").Value);
        Assert.Equal(2, _counters.Of("massif_listener_truncated_messages_total{listener=\"udp\"}").Value);
    }

    [Fact]
    public void A_late_line_has_its_own_time_and_only_a_replay_listener_flags_it()
    {
        var host = Settled();
        const string Line = "<13>1 2001-02-03T04:05:06Z h a - - - text\n";
        host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: 1, Peer: Peer), _now);
        host.Step(new(EdgeInputKind.Opened, InputNumber: 2, Connection: 2, Peer: Peer), _now);
        Chunk(host, 1, Line);
        Chunk(host, 2, Line);
        CloseBatch(host);
        var events = Events();
        Assert.Equal((false, 981_173_106_000_000_000), (events[0].Flags.HasFlag(EventFlags.Replayed), events[0].EventTime));
        Assert.Equal((true, 981_173_106_000_000_000), (events[1].Flags.HasFlag(EventFlags.Replayed), events[1].EventTime));
    }

    [Fact]
    public void A_sender_is_named_and_its_claimed_time_is_read_in_the_listeners_zone()
    {
        var host = Settled();
        host.Step(new(EdgeInputKind.Opened, InputNumber: 3, Connection: 1, Peer: Peer), _now);
        Chunk(host, 1, "<13>1 2001-02-03T04:05:06Z h a - - - with its own zone\n<13>Nov 14 22:13:00 h a: without one\n");
        CloseBatch(host);
        var events = Events();
        Assert.All(events, e => Assert.Equal("192.0.2.7", e.Peer));
        Assert.Equal(981_173_106_000_000_000, events[0].EventTime);
        Assert.Equal(1_699_992_780_000_000_000, events[1].EventTime); // 22:13:00 +02:00 is 20:13:00 UTC.
    }

    [Fact]
    public void Each_connection_to_a_listener_with_a_year_begins_in_it_and_goes_on()
    {
        var host = Settled();
        foreach (var connection in (long[])[1, 2])
        {
            host.Step(new(EdgeInputKind.Opened, InputNumber: 4, Connection: connection, Peer: Peer), _now);
            foreach (var day in (string[])["Nov 30", "Dec 31", "Mar  1", "Aug  1", "Jan  2", "Apr  3"])
                Chunk(host, connection, $"<13>{day} 00:00:00 h a: text\n");
        }

        CloseBatch(host);
        int[] years = [2019, 2019, 2020, 2020, 2021, 2021];
        Assert.Equal([.. years, .. years], Events().Select(e => DateTime.UnixEpoch.AddTicks(e.EventTime / 100).Year));
    }

    [Fact]
    public void Each_file_and_the_standard_input_have_their_own_years()
    {
        var (host, errors) = (Settled(), new ConfigErrors());
        var files = FilesOptions.Read("old", YamlDocument.Parse("node.yaml", "{paths: [a, b], mode: replay, year: 2019}", errors)!);
        var stdin = StandardInputOptions.Read("old", YamlDocument.Parse("node.yaml", "{mode: replay, year: 2010}", errors)!);
        Assert.Empty(errors.Items);
        var logs = new[] { files.FactsOf("a"), files.FactsOf("b"), stdin.Facts };
        foreach (var (log, day) in new[] { (0, "Dec 31"), (0, "Jan  2"), (1, "Jan  2"), (2, "Dec 31"), (0, "Jan  3"), (2, "Jan  2") })
        {
            var line = Encoding.UTF8.GetBytes($"{day} 00:00:00 h a: text");
            host.Step(new(EdgeInputKind.Message, InputNumber: 2, Bytes: line, Known: logs[log]), _now);
        }

        CloseBatch(host);
        Assert.Equal([2019, 2020, 2019, 2010, 2020, 2011], Events().Select(e => DateTime.UnixEpoch.AddTicks(e.EventTime / 100).Year));
    }

    [Fact]
    public void A_spool_that_was_changed_is_an_event_at_the_start()
    {
        var host = Settled();
        Datagram(host, 1, "<13>one");
        CloseBatch(host);
        _disk = _disk.Reopened();
        var file = _disk.Files.First(name => name.StartsWith("spool", StringComparison.Ordinal));
        _disk.Medium.Flip(file, (int)_disk.LengthOf(file) / 2);
        Settled(keepSent: true);
        Assert.Equal(["started", "loss"], Events().Select(e => e.Action));
        Assert.Contains("Corrupt record", Events()[1].Raw, StringComparison.Ordinal);
    }

    [Fact]
    public void After_a_clock_was_set_back_an_hour_events_have_its_time_and_it_is_an_event_once()
    {
        var host = Settled();
        Datagram(host, 1, "<13>before");
        var last = _now.WallNanoseconds;
        for (var i = 0; i < 3; i++)
        {
            _now = _now with { WallNanoseconds = last - 3_600_000_000_000 + (i * 1_000_000), Now = _now.Now.PlusMilliseconds(1) };
            Datagram(host, 1, "<13>after");
        }

        CloseBatch(host);
        var events = Events();
        Assert.Equal(
            ["", "clock_stepped", "", "", ""],
            events.Select(e => e.Action));
        Assert.Contains("the system clock was stepped back by 3600.001 s", events[1].Raw, StringComparison.Ordinal);
        var right = last - 3_600_000_000_000;
        Assert.Equal([last, right, right, right + 1_000_000, right + 2_000_000], events.Select(e => e.TimeObserved));
        Assert.Equal([false, true, true, false, false], events.Select(e => e.Flags.HasFlag(EventFlags.ClockStep)));

        // The spool has the last time, not the highest one, so a restart does not report it again.
        _disk = _disk.Reopened();
        Settled(keepSent: true);
        var again = _host!;
        for (var replica = 0; replica < 3; replica++) Report(again, replica, again.Source.NextSeq - 2); // Releases all earlier batches.
        again.EndTurn(_now);
        Assert.False(Events().Last(e => e.Raw.EndsWith("edge started", StringComparison.Ordinal)).Flags.HasFlag(EventFlags.ClockStep));
    }

    [Fact]
    public void Losses_are_events()
    {
        var host = Settled();
        Pass(60_000);
        var time = _now.WallNanoseconds;
        host.Step(new(EdgeInputKind.Lost, InputNumber: 1, Count: 17), _now);
        CloseBatch(host);
        var loss = Assert.Single(Events());
        Assert.Equal(("loss", time), (loss.Action, loss.TimeObserved));
        Assert.Contains("listener udp lost 17 messages", loss.Raw, StringComparison.Ordinal);
        Assert.Equal(17, _counters.Of("massif_listener_lost_datagrams_total{listener=\"udp\"}").Value);
    }

    [Fact]
    public void A_source_that_falls_silent_is_an_event()
    {
        var host = Settled();
        for (var i = 0; i < 160; i++)
        {
            Pass(20_000);
            Datagram(host, 1, "<13>Nov 14 22:13:00 web1 app: text");
            CloseBatch(host);
        }

        for (var replica = 0; replica < 3; replica++) Report(host, replica, host.Source.NextSeq - 1); // Grants credit.
        Pass(400_000);
        Assert.True(host.NextDeadline <= _now.Now);
        host.OnDeadline(_now);
        CloseBatch(host);
        Assert.Contains("app on web1 (192.0.2.7) of listener udp: silent for 7 min", Assert.Single(
            Events(), e => e.Action == "source_silent").Raw, StringComparison.Ordinal);
    }

    [Fact]
    public void It_accepts_no_more_when_the_spool_is_full_and_again_when_it_is_freed()
    {
        var host = Settled(spoolLimit: 256 * 1024);
        Assert.True(host.Accepts);
        for (var batches = 0; host.Accepts; batches++)
        {
            Assert.True(batches < 100, "It takes more than the spool's limit.");
            // Random data, so that packing does not make it shorter.
            for (var i = 0; i < 100; i++) Datagram(host, 1, Convert.ToBase64String(RandomNumberGenerator.GetBytes(375)));
            CloseBatch(host);
        }

        Assert.True(host.Source.SpoolBytes >= 256 * 1024);
        var newest = host.Source.NextSeq - 1;
        for (var replica = 0; replica < 3; replica++) Report(host, replica, newest);
        host.EndTurn(_now);
        Assert.Equal(newest, host.Source.Released);
        Assert.True(host.Accepts);
    }

    [Fact]
    public void Messages_without_an_end_close_the_oldest_connection_at_their_bound_and_nothing_of_them_is_lost()
    {
        var host = Settled(partialFrames: 64 * 1024);
        for (var i = 1; i <= 400; i++)
        {
            host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: i, Peer: Peer), _now);
            Chunk(host, i, $"<13>half {i} " + new string('x', 400));
            Assert.InRange(host.PartialFrameBytes, 0, 64 * 1024);
        }

        var closed = new List<long>();
        while (host.TryTakeDropped(out var number)) closed.Add(number);
        Assert.NotEmpty(closed);
        Assert.Equal(Enumerable.Range(1, closed.Count).Select(i => (long)i), closed); // Oldest first, and not more than necessary.
        Assert.True(400 - closed.Count > 64 * 1024 / 450);
        CloseBatch(host);
        var events = Events();
        Assert.Equal(closed.Count, events.Count);
        Assert.All(events, (e, i) => Assert.StartsWith($"<13>half {i + 1} xxx", e.Raw, StringComparison.Ordinal));
        Assert.All(events, e => Assert.True(e.Flags.HasFlag(EventFlags.Unterminated)));

        // Bytes that arrive before the node has closed the connection are ignored.
        Chunk(host, 1, " more\n");
        host.Step(new(EdgeInputKind.Closed, Connection: 1), _now);
        Assert.Equal(400 - closed.Count, _counters.Of("massif_syslog_connections").Value);
    }

    [Fact]
    public void A_connection_that_finishes_its_messages_is_never_the_oldest()
    {
        var host = Settled(partialFrames: 16 * 1024);
        host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: 1, Peer: Peer), _now);
        Chunk(host, 1, "<13>busy 0 ");
        for (var i = 2; i <= 200; i++)
        {
            host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: i, Peer: Peer), _now);
            Chunk(host, i, $"<13>half {i} " + new string('x', 400));
            Chunk(host, 1, $"end\n<13>busy {i} ");
        }

        var closed = new List<long>();
        while (host.TryTakeDropped(out var number)) closed.Add(number);
        Assert.NotEmpty(closed);
        Assert.DoesNotContain(1, closed);
    }

    [Fact]
    public void Connections_that_have_sent_and_rest_do_not_keep_their_buffers()
    {
        var host = Settled(partialFrames: 64 * 1024);
        var line = new string('x', 8000) + "\n";
        for (var i = 1; i <= 100; i++)
        {
            host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: i, Peer: Peer), _now);
            Chunk(host, i, line);
            Assert.InRange(host.PartialFrameBytes, 0, 64 * 1024);
        }

        Assert.False(host.TryTakeDropped(out _));
        Assert.Equal(100, _counters.Of("massif_syslog_connections").Value);
    }

    [Fact]
    public void Connections_between_two_messages_do_not_keep_large_buffers_although_there_is_room()
    {
        var host = Settled();
        var lines = string.Concat(Enumerable.Repeat("<13>" + new string('x', 500) + "\n", 100)) + "<13>next ";
        for (var i = 1; i <= 100; i++)
        {
            host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: i, Peer: Peer), _now);
            Chunk(host, i, lines);
        }

        Assert.InRange(host.PartialFrameBytes, 100 * 9, 100 * 1024);
    }

    [Fact]
    public void Flush_spools_what_is_under_way_and_says_goodbye()
    {
        var host = Settled();
        host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: 1, Peer: Peer), _now);
        Chunk(host, 1, "<13>unfinished");
        host.Flush(_now);
        Assert.Equal(1, _disk.Asked);
        Assert.Equal(["<13>unfinished", "massif edge1: edge stopped"], Events().Select(e => e.Raw));
    }

    [Fact]
    public void Bytes_of_neighbours_do_not_end_it_and_lies_are_counted()
    {
        var host = Settled();
        var random = new Random(1);
        byte[][] honest = [StatusOf(0, 1), StatusOf(1, 1), StatusOf(0, 1, host.Source.Incarnation)];
        for (var i = 0; i < 5000; i++)
        {
            var frame = (byte[])honest[random.Next(honest.Length)].Clone();
            for (var flips = random.Next(1, 4); flips > 0; flips--)
                frame[5 + random.Next(frame.Length - 5)] = (byte)random.Next(256);
            var part = frame.AsMemory(0, random.Next(6, frame.Length + 1));
            host.Step(new(EdgeInputKind.Bus, HostInput.OfFrame(TestDomain.Index("core1"), part)), _now);
        }

        host.EndTurn(_now);
        Assert.True(_counters.All().Where(c => c.Name.StartsWith("massif_path_faults", StringComparison.Ordinal)).Sum(c => c.Value) > 1000);
        Assert.NotEmpty(_links.Closed);
    }

    public void Dispose()
    {
        _keys.Dispose();
        _test.Dispose();
    }

    private EdgeHost Open(long spoolLimit, long partialFrames = EdgeOptions.PartialFrameBytesDefault)
    {
        var messages = new MessageOptions { BytesMax = 512 };
        var replay = messages with { Mode = InputMode.Replay };
        InputOptions[] inputs =
        [
            new SyslogTcpOptions("live", Peer) { Messages = messages },
            new SyslogUdpOptions("udp", Peer) { Messages = messages },
            new SyslogTcpOptions("replay", Peer) { Messages = replay },
            new SyslogTcpOptions("abroad", Peer) { Messages = replay with { DefaultTimezoneMinutes = 120 } },
            new SyslogTcpOptions("old", Peer) { Messages = replay with { Year = 2019 } },
        ];
        var parts = new SourceParts(
            _domain, TestDomain.Index("edge1"), 0, _keys, _links, _disk, spoolLimit, 5, Guid.Empty, () => 4711, _counters);
        return _host = new(new(inputs, spoolLimit, 5, 5, partialFrames), parts, _now);
    }

    /// <summary>An edge that has already published its first batch with the start event.</summary>
    private EdgeHost Settled(
        long spoolLimit = 64L * 1024 * 1024, bool keepSent = false, long partialFrames = EdgeOptions.PartialFrameBytesDefault)
    {
        _links.Sent.Clear();
        var host = Open(spoolLimit, partialFrames);
        host.Step(new(EdgeInputKind.Bus, HostInput.OfLinkUp(TestDomain.Index("core1"))), _now);
        CloseBatch(host);
        if (!keepSent) _links.Sent.Clear();
        return host;
    }

    private void Pass(int milliseconds) => _now = _now with
    {
        Now = _now.Now.PlusMilliseconds(milliseconds),
        WallNanoseconds = _now.WallNanoseconds + (milliseconds * 1_000_000L),
    };

    private void CloseBatch(EdgeHost host)
    {
        Pass(5);
        host.EndTurn(_now);
        AnswerDisk(host);
    }

    private void AnswerDisk(EdgeHost host)
    {
        if (_disk.Answer() is { } ticket) host.Step(new(EdgeInputKind.Bus, HostInput.OfSynced(ticket)), _now);
    }

    private void Chunk(EdgeHost host, long connection, string text) =>
        host.Step(new(EdgeInputKind.Chunk, Connection: connection, Bytes: Encoding.UTF8.GetBytes(text)), _now);

    private void Datagram(EdgeHost host, int listener, string text) =>
        host.Step(new(EdgeInputKind.Datagram, InputNumber: listener, Bytes: Encoding.UTF8.GetBytes(text), Peer: Peer), _now);

    private void Report(EdgeHost host, int replica, ulong durable) => host.Step(
        new(EdgeInputKind.Bus, HostInput.OfFrame(new((ushort)replica), StatusOf(replica, durable, host.Source.Incarnation))), _now);

    private byte[] StatusOf(int replica, ulong durable, StreamIncarnation incarnation = default)
    {
        using var keys = new PairwiseKeys(_domain, new((ushort)replica), _test.KeysOf(TestDomain.Members[replica].Id).Agreement);
        var body = StatusFrame.BuildForSource([new(1, incarnation, durable + 1, durable + 257, durable, default)], canAgree: true);
        return Reb.Overlay.Envelope.Build(
            new(new((ushort)replica), 1, 1, Reb.Overlay.EnvelopeContent.Status, 0, default),
            [TestDomain.Index("edge1")],
            Digest.Of(body),
            body,
            keys);
    }

    /// <summary>Returns the new events in the spool since the last call, read from the INITIALs sent to the first replica.</summary>
    private List<Seen> Events()
    {
        AnswerDisk(_host!);
        var events = new List<Seen>();
        var seen = new HashSet<ulong>();
        foreach (var (to, frame) in _links.Sent)
        {
            if (to.Value != 0 || !Reb.Overlay.Envelope.TryOpen(frame.Span, out var envelope)) continue;
            if (envelope.Content != Reb.Overlay.EnvelopeContent.Initial) continue;
            Assert.True(InitialMessage.TryRead(envelope.Body, out var initial));
            if (!seen.Add(initial.Header.Instance.Seq)) continue;
            var unpacked = new BatchUnpacker().Unpack(initial.Payload, initial.Header.UnpackedLength);
            Assert.True(BatchReader.TryOpen(unpacked, out var batch, out _));
            foreach (var view in batch)
            {
                events.Add(new(
                    Encoding.UTF8.GetString(view.Raw),
                    view.Flags,
                    Encoding.UTF8.GetString(view.Action),
                    view.TimeObserved,
                    view.EventTime,
                    PeerOf(view)));
            }
        }

        return events;
    }

    private static string PeerOf(EventView view) => view.TryGetAddress(EventField.PeerAddress, out var peer) ? peer.ToString() : "";

    private sealed record Seen(string Raw, EventFlags Flags, string Action, long TimeObserved, long EventTime, string Peer);
}
