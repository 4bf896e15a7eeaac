using System.Net;
using System.Security.Cryptography;
using System.Text;
using Massif.Configuration;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Source;
using Massif.Reb.Wire;

namespace Massif.Mis.Edge.Tests.Pipeline;

/// <summary>The host of an edge with a pipeline: what a step keeps reaches the spool in time.</summary>
public sealed class PipelineHostTests : IDisposable
{
    private static readonly IPEndPoint Peer = new(IPAddress.Loopback, 4000);

    private readonly TestDomain _test = new();
    private readonly DomainDescription _domain;
    private readonly PairwiseKeys _keys;
    private readonly FakeLinks _links = new FakeLinks().With([TestDomain.Index("core1")]);
    private readonly HostDisk _disk = new();
    private ClockReading _now = new(new(1_000_000_000), 1_700_000_000_000_000_000, ClockQuality.Sync, 100);

    public PipelineHostTests()
    {
        _domain = _test.Describe();
        _keys = new(_domain, TestDomain.Index("edge1"), _test.KeysOf("edge1").Agreement);
    }

    [Fact]
    public void Events_of_the_edge_itself_do_not_go_through_the_pipeline()
    {
        var host = Open("pipeline:\n  - {drop: all, if: massif.count > 0}");
        Datagram(host, "dropped");
        host.Step(new(EdgeInputKind.Lost, InputNumber: 0, Count: 17), _now);
        host.Flush(_now);
        Assert.Equal(["edge started", "listener udp lost 17 messages before they could be read", "edge stopped"], Messages(host));
    }

    [Theory]
    [InlineData("log.source.address", true)]
    [InlineData("process.name", false)]
    public void A_limit_per_address_keeps_a_flood_from_filling_the_spool(string key, bool hasRoom)
    {
        var host = Open($"pipeline:\n  - limit: {{events: 100, seconds: 60, key: [{key}]}}", spoolLimit: 256 * 1024);
        for (var i = 0; i < 2_000; i++) Datagram(host, RandomNumberGenerator.GetHexString(500), app: $"app{i}-");
        host.Step(new(EdgeInputKind.Datagram, Bytes: "quiet"u8.ToArray(), Peer: new(IPAddress.Parse("192.0.2.1"), 514)), _now);
        Pass(host, 100);
        Assert.Equal(hasRoom, host.Accepts);
        if (hasRoom) Assert.Contains("quiet", Messages(host));
    }

    [Fact]
    public void A_kept_event_wakes_the_host_when_its_window_ends()
    {
        var host = Open("pipeline:\n  - aggregate: {seconds: 10, key: [host.name]}");
        for (var i = 1; i <= 3; i++) Datagram(host, $"line {i}");
        Pass(host, 5);
        Assert.Equal(["edge started", "line 1"], Messages(host));
        Assert.InRange(host.NextDeadline!.Value.Nanoseconds, 0, 11_000_000_000);
        Pass(host, 9_994);
        Assert.Equal(["edge started", "line 1"], Messages(host));
        Pass(host, 1);
        Pass(host, 5);
        Assert.Equal(["edge started", "line 1", "2 times line 2"], Messages(host));
    }

    [Fact]
    public void What_an_input_is_told_is_durable_is_in_the_spool_also_if_a_step_kept_it()
    {
        var host = Open("pipeline:\n  - aggregate: {seconds: 10, key: [host.name]}");
        Datagram(host, "line 1");
        Datagram(host, "line 2");
        host.Step(new(EdgeInputKind.Durable, Count: 5), _now);
        Assert.False(host.TryTakeDurable(out _));
        Pass(host, 5);
        Assert.Equal(["edge started", "line 1", "1 times line 2"], Messages(host));
        Assert.True(host.TryTakeDurable(out var question));
        Assert.Equal(5, question);
    }

    [Fact]
    public void An_input_that_asks_again_ends_only_the_windows_with_its_own_events()
    {
        var host = Open("pipeline:\n  - aggregate: {seconds: 10, key: [process.name]}");
        host.Step(new(EdgeInputKind.Durable, InputNumber: 1, Count: 1), _now);
        foreach (var input in new[] { 0, 1, 0, 1 }) Datagram(host, $"from {input}", input);
        host.Step(new(EdgeInputKind.Durable, InputNumber: 1, Count: 2), _now);
        Pass(host, 5);
        Assert.Equal(["edge started", "from 0", "from 1", "1 times from 1"], Messages(host));
        Assert.True(host.TryTakeDurable(out _) && host.TryTakeDurable(out _));
        Pass(host, 10_000);
        Pass(host, 5);
        Assert.Equal("1 times from 0", Messages(host)[^1]);
    }

    [Fact]
    public void A_position_waits_for_the_window_of_its_events_and_not_for_later_ones()
    {
        var host = Open("pipeline:\n  - aggregate: {seconds: 10, key: [process.name]}");
        Datagram(host, "line 1");
        Datagram(host, "line 2");
        AskForPosition(host, input: 0, question: 1);
        AskForPosition(host, input: 1, question: 2); // None of its events is kept.
        Pass(host, 5_000);
        Assert.Equal([2], Answers(host));
        Datagram(host, "line 3");
        for (var i = 0; i < 2; i++) Datagram(host, "later", app: "other");
        Pass(host, 5);
        Pass(host, 4_995);
        Assert.Empty(Answers(host)); // The merged event is in a batch that is still open.
        Pass(host, 5);
        Assert.Equal([1], Answers(host));
        Assert.Equal(["edge started", "line 1", "later", "2 times line 2"], Messages(host));
    }

    [Fact]
    public void A_position_waits_for_a_second_step_that_keeps_what_the_first_releases()
    {
        var host = Open("pipeline:\n  - aggregate: {seconds: 10, key: [host.name]}\n  - aggregate: {seconds: 30, key: [host.name]}");
        Datagram(host, "line 1");
        Datagram(host, "line 2");
        AskForPosition(host, input: 0, question: 1);
        foreach (var milliseconds in new[] { 10_000, 5, 19_995 }) Pass(host, milliseconds);
        Assert.Empty(Answers(host));
        Pass(host, 5);
        Assert.Equal([1], Answers(host));
        Assert.Equal(["edge started", "line 1", "1 times line 2"], Messages(host));
    }

    [Fact]
    public void Only_the_last_position_of_its_input_ends_the_wait_of_a_position()
    {
        var host = Open("pipeline:\n  - aggregate: {seconds: 10, key: [host.name]}");
        foreach (var input in new[] { 0, 1 }) host.Step(new(EdgeInputKind.Durable, InputNumber: input), _now);
        AskForPosition(host, input: 0, question: 0);
        Datagram(host, "line 1");
        Datagram(host, "line 2");
        AskForPosition(host, input: 0, question: 1);
        host.Step(new(EdgeInputKind.Durable, InputNumber: 1), _now);
        Pass(host, 5);
        Assert.Equal([0, 0, 0, 0], Answers(host));
        host.Step(new(EdgeInputKind.Durable, InputNumber: 0, Count: 2), _now);
        Pass(host, 5);
        Assert.Equal([1, 2], Answers(host).Order());
        Assert.Equal(["edge started", "line 1", "1 times line 2"], Messages(host));
    }

    [Fact]
    public void A_host_that_stops_keeps_nothing()
    {
        var host = Open("pipeline:\n  - aggregate: {seconds: 10, key: [host.name]}");
        Datagram(host, "line 1");
        Datagram(host, "line 2");
        host.Flush(_now);
        Assert.Equal(["edge started", "line 1", "1 times line 2", "edge stopped"], Messages(host));
    }

    public void Dispose()
    {
        _keys.Dispose();
        _test.Dispose();
    }

    private EdgeHost Open(string pipeline, long spoolLimit = 1 << 30)
    {
        var errors = new ConfigErrors();
        var steps = TestPipeline.Read(pipeline, errors);
        SyslogUdpOptions[] inputs = [new("udp", Peer), new("other", Peer)];
        var options = new EdgeOptions(inputs, spoolLimit, 5, 5) { Pipeline = steps };
        Assert.Empty(errors.Items);
        var parts = new SourceParts(
            _domain, TestDomain.Index("edge1"), 0, _keys, _links, _disk, spoolLimit, 5, Guid.Empty, () => 4711, new());
        var host = new EdgeHost(options, parts, _now);
        host.Step(new(EdgeInputKind.Bus, HostInput.OfLinkUp(TestDomain.Index("core1"))), _now);
        return host;
    }

    private static List<long> Answers(EdgeHost host)
    {
        var answers = new List<long>();
        while (host.TryTakeDurable(out var question)) answers.Add(question);
        return answers;
    }

    private void AskForPosition(EdgeHost host, int input, long question) =>
        host.Step(new(EdgeInputKind.Durable, InputNumber: input, Count: question) { CanWait = true }, _now);

    private void Datagram(EdgeHost host, string text, int input = 0, string app = "app")
    {
        var line = Encoding.UTF8.GetBytes($"<13>Nov 14 22:13:20 web-1 {app}{input}: {text}");
        host.Step(new(EdgeInputKind.Datagram, InputNumber: input, Bytes: line, Peer: Peer), _now);
    }

    /// <summary>Lets time pass, as the node does: the host is called when a deadline is due.</summary>
    private void Pass(EdgeHost host, int milliseconds)
    {
        _now = _now with
        {
            Now = _now.Now.PlusMilliseconds(milliseconds),
            WallNanoseconds = _now.WallNanoseconds + (milliseconds * 1_000_000L),
        };
        if (host.NextDeadline <= _now.Now) host.OnDeadline(_now);
        host.EndTurn(_now);
        AnswerDisk(host);
    }

    private void AnswerDisk(EdgeHost host)
    {
        if (_disk.Answer() is { } ticket) host.Step(new(EdgeInputKind.Bus, HostInput.OfSynced(ticket)), _now);
    }

    /// <summary>Returns the messages of all events in the spool, with their counts if a step kept them.</summary>
    private List<string> Messages(EdgeHost host)
    {
        AnswerDisk(host);
        var (messages, seen) = (new List<string>(), new HashSet<ulong>());
        foreach (var (_, frame) in _links.Sent)
        {
            if (!Envelope.TryOpen(frame.Span, out var envelope) || !InitialMessage.TryRead(envelope.Body, out var initial)) continue;
            if (!seen.Add(initial.Header.Instance.Seq)) continue;
            var unpacked = new BatchUnpacker().Unpack(initial.Payload, initial.Header.UnpackedLength);
            Assert.True(BatchReader.TryOpen(unpacked, out var batch, out var reason), reason);
            foreach (var view in batch)
            {
                var text = Encoding.UTF8.GetString(view.Text(EventField.Message));
                messages.Add(view.Has(EventField.TimeLast) ? $"{view.Count} times {text}" : text);
            }
        }

        return messages;
    }
}
