using System.Net;
using System.Security.Cryptography;
using System.Text;
using Massif.Domain;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Reb.Wire;

namespace Massif.Mis.Edge.Tests;

/// <summary>The host answers an input when everything that came before the question is durable, and not earlier.</summary>
public sealed class DurableTests : IDisposable
{
    private static readonly IPEndPoint Peer = new(IPAddress.Loopback, 4000);

    private readonly TestDomain _test = new();
    private readonly DomainDescription _domain;
    private readonly PairwiseKeys _keys;
    private HostDisk _disk = new();
    private EdgeHost _host;
    private ClockReading _now = new(new(1_000_000_000), 1_700_000_000_000_000_000, ClockQuality.Sync, 100);
    private long _asked;

    public DurableTests()
    {
        _domain = _test.Describe();
        _keys = new(_domain, TestDomain.Index("edge1"), _test.KeysOf("edge1").Agreement);
        _host = Open();
        CloseBatch(); // The event of the start.
        AnswerDisk();
    }

    [Fact]
    public void An_event_in_the_open_batch_is_durable_after_the_sync_that_follows_its_batch()
    {
        Send("<13>one\n");
        var first = Ask();
        _host.EndTurn(_now);
        Assert.Empty(Answers());
        CloseBatch();
        Send("<13>two\n");
        var second = Ask();
        Assert.Empty(Answers());
        AnswerDisk();
        Assert.Equal([first], Answers());
        CloseBatch();
        AnswerDisk();
        Assert.Equal([second], Answers());
    }

    [Fact]
    public void A_sender_that_waits_after_each_message_does_not_wait_for_the_batch_delay()
    {
        Send("<13>one\n");
        _host.Step(new(EdgeInputKind.Durable, Count: 7) { IsPrompt = true }, _now);
        _host.EndTurn(_now);
        Assert.Empty(Answers());
        AnswerDisk();
        Assert.Equal([7], Answers());
    }

    [Fact]
    public void The_answer_is_yes_at_once_when_nothing_waits_for_the_disk()
    {
        Assert.Equal([Ask(), Ask()], Answers());
    }

    [Fact]
    public void While_the_spool_is_full_questions_are_answered()
    {
        _host = Open(spoolLimit: 1);
        CloseBatch();
        AnswerDisk();
        _host.EndTurn(_now);
        Assert.False(_host.Accepts);
        Send("<13>was read before the spool was full\n");
        var question = Ask();
        CloseBatch();
        Assert.Empty(Answers());
        AnswerDisk();
        Assert.Equal([question], Answers());
    }

    [Fact]
    public void A_change_of_epoch_between_the_event_and_its_sync_neither_answers_nor_forgets()
    {
        Send("<13>one\n");
        var question = Ask();
        CloseBatch();
        _host.ChangeDomain(Parts(_test.Describe(epoch: 2)), _now);
        Assert.Empty(Answers());
        AnswerDisk();
        Assert.Equal([question], Answers());
    }

    [Fact]
    public void Events_that_move_to_a_new_incarnation_are_durable_when_they_are_there()
    {
        // The spool is an old copy: the replicas have more of its batches than it has.
        _disk = _disk.Reopened();
        _host = Open();
        CloseBatch();
        AnswerDisk();
        var old = _host.Source.Incarnation;
        Send("<13>one\n");
        CloseBatch();
        var question = Ask();
        for (ushort core = 0; core < 4; core++) _host.Step(new(EdgeInputKind.Bus, HostInput.OfLinkUp(new(core))), _now);
        for (var replica = 0; replica < 3; replica++) Report(replica, durable: 100, old);
        _host.EndTurn(_now);
        Assert.Equal(old, _host.Source.Incarnation); // It asks first which batches they have.
        _now = _now with { Now = _now.Now.PlusMilliseconds(DeliveredCheck.SilentMs) };
        _disk.IsStuck = true;
        _host.EndTurn(_now);
        Assert.NotEqual(old, _host.Source.Incarnation);
        Assert.Empty(Answers());
        _disk.IsStuck = false;
        AnswerDisk();
        Assert.Equal([question], Answers());
        Send("<13>two\n");
        var next = Ask();
        Assert.Empty(Answers());
        CloseBatch();
        AnswerDisk();
        Assert.Equal([next], Answers());
    }

    [Fact]
    public void What_was_answered_is_there_after_a_power_failure()
    {
        var random = new Random(5);
        for (var round = 0; round < 20; round++)
        {
            var text = Convert.ToBase64String(RandomNumberGenerator.GetBytes(15));
            Send($"<13>{text}\n");
            var question = Ask();
            CloseBatch();
            AnswerDisk();
            Assert.Equal([question], Answers());
            Send("<13>nobody was told that this one is durable\n");
            CloseBatch();
            _disk = _disk.Crash(random);
            Assert.Contains(text, Content(), StringComparison.Ordinal);
            _host = Open();
            CloseBatch();
            AnswerDisk();
        }
    }

    public void Dispose()
    {
        _keys.Dispose();
        _test.Dispose();
    }

    private EdgeHost Open(long spoolLimit = 1 << 30)
    {
        var host = new EdgeHost(
            new([new SyslogTcpOptions("tcp", Peer), new SyslogUdpOptions("udp", Peer)], spoolLimit, 5, 5),
            Parts(_domain, spoolLimit),
            _now);
        host.Step(new(EdgeInputKind.Opened, InputNumber: 0, Connection: 1, Peer: Peer), _now);
        return host;
    }

    private static FakeLinks Links => new FakeLinks().With(new(0), new(1), new(2), new(3)); // To the cores.

    private SourceParts Parts(DomainDescription domain, long spoolLimit = 1 << 30) =>
        new(domain, TestDomain.Index("edge1"), 0, _keys, Links, _disk, spoolLimit, 5, Guid.Empty, () => 4711, new());

    private void Send(string text) =>
        _host.Step(new(EdgeInputKind.Chunk, Connection: 1, Bytes: Encoding.UTF8.GetBytes(text)), _now);

    private long Ask()
    {
        _host.Step(new(EdgeInputKind.Durable, Count: ++_asked), _now);
        return _asked;
    }

    private List<long> Answers()
    {
        var answers = new List<long>();
        while (_host.TryTakeDurable(out var question)) answers.Add(question);
        return answers;
    }

    private void CloseBatch()
    {
        _now = _now with { Now = _now.Now.PlusMilliseconds(5), WallNanoseconds = _now.WallNanoseconds + 5_000_000 };
        _host.EndTurn(_now);
    }

    private void AnswerDisk()
    {
        if (_disk.Answer() is { } ticket) _host.Step(new(EdgeInputKind.Bus, HostInput.OfSynced(ticket)), _now);
    }

    private void Report(int replica, ulong durable, StreamIncarnation incarnation)
    {
        using var keys = new PairwiseKeys(_domain, new((ushort)replica), _test.KeysOf(TestDomain.Members[replica].Id).Agreement);
        var body = StatusFrame.BuildForSource([new(1, incarnation, durable + 1, durable + 257, durable, default)], canAgree: true);
        var frame = Envelope.Build(
            new(new((ushort)replica), 1, 1, EnvelopeContent.Status, 0, default), [TestDomain.Index("edge1")], Digest.Of(body), body, keys);
        _host.Step(new(EdgeInputKind.Bus, HostInput.OfFrame(new((ushort)replica), frame)), _now);
    }

    /// <summary>Returns the bytes of all files as Latin-1. Random text is in a packed batch as it is.</summary>
    private string Content() => string.Concat(_disk.Files.Select(file => Encoding.Latin1.GetString(_disk.Medium.Content(file))));
}
