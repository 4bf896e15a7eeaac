using System.Buffers;
using Massif.Get.Framing.Relp;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Tests.Tenants;

namespace Massif.Mis.Edge.Tests.Quiet;

/// <summary>Senders that wait for acknowledgments while a trickle keeps the edge in rounds (H2). All times are virtual.</summary>
public sealed class PacedSenderTests : IDisposable
{
    private const int Period = 350, BatchDelay = 5, Own = 0;

    private readonly SharedEdge _edge = new(settings: $"quiet_batch_delay_ms: {Period}\nrelp: [{{name: r, address: '127.0.0.1:2'}}]");
    private int _transaction = RelpCommand.OpenTransaction;

    public PacedSenderTests()
    {
        // This uses up what the edge has saved, and shows it that a sender waits.
        for (var i = 0; i < 40; i++)
        {
            _edge.Send(Own, "earlier");
            if (i == 0) _edge.Ask(Own, 0);
            _edge.Pass(2 * BatchDelay);
            _edge.ReleaseAll();
        }

        _edge.Pass(Period - (int)(_edge.Now.WallNanoseconds / 1_000_000 % Period));
        _edge.ReleaseAll();
        _edge.Answers();
    }

    private ulong LastBatch => _edge.Host.Source.LastBatch;

    [Fact]
    public void Each_message_is_acknowledged_after_the_batch_delay_and_all_share_one_batch()
    {
        var before = LastBatch;
        for (var question = 1; question <= 20; question++)
        {
            _edge.Send(Own, "a line");
            _edge.Ask(Own, question);
            _edge.Pass(BatchDelay);
            Assert.Equal([question], _edge.Answers());
        }

        Assert.Equal(before, LastBatch);
        _edge.Pass(Period);
        Assert.Equal(20, Assert.Single(_edge.Batches(before + 1)).Messages.Count);
    }

    [Fact]
    public void A_power_cut_between_two_rounds_loses_nothing_that_was_acknowledged()
    {
        var before = LastBatch;
        _edge.Send(Own, "acknowledged");
        _edge.Ask(Own, 1);
        _edge.Syncs = false;
        _edge.Pass(BatchDelay);
        Assert.Empty(_edge.Answers());
        _edge.Syncs = true;
        _edge.Pass(0);
        Assert.Equal([1], _edge.Answers());
        Assert.Equal(before, LastBatch);
        _edge.Restart();
        Assert.Equal(["acknowledged"], _edge.Batches(before + 1)[0].Messages);
    }

    [Fact]
    public void A_marked_message_is_durable_only_with_its_batch_and_delays_no_other_acknowledgment()
    {
        var (before, file) = (LastBatch, _edge.NumberOf("r"));
        SendMarked(file);
        _edge.Step(new(EdgeInputKind.Durable, InputNumber: file, Count: 1) { CanWait = true });
        _edge.Send(Own, "acknowledged");
        _edge.Ask(Own, 2);
        _edge.Pass(BatchDelay);
        Assert.Equal([2], _edge.Answers());
        _edge.Restart();
        Assert.Equal(["acknowledged"], _edge.Batches(before + 1)[0].Messages);
    }

    [Fact]
    public void A_waiting_sender_with_marks_closes_the_batch()
    {
        var (before, input) = (LastBatch, _edge.NumberOf("r"));
        _edge.Send(Own, "a line");
        SendMarked(input);
        _edge.Ask(input, 1);
        _edge.Pass(BatchDelay);
        Assert.Equal([1], _edge.Answers());
        Assert.Equal(before + 1, LastBatch);
    }

    [Theory]
    [InlineData(10, false)]
    [InlineData(300, true)]
    public void An_agent_waits_for_the_round_unless_its_window_fills(int messages, bool isAnswered)
    {
        var bytes = new ArrayBufferWriter<byte>();
        RelpCommand.WriteOpen(bytes);
        RelpCommand.WriteHeartbeat(bytes, "web-1"u8);
        for (var i = 0; i < messages; i++) RelpCommand.WriteSyslog(bytes, ++_transaction, "<13>a line"u8);
        _edge.Step(new(EdgeInputKind.Opened, InputNumber: _edge.NumberOf("r"), Connection: 1, Peer: SharedEdge.Peer));
        _edge.Step(new(EdgeInputKind.Chunk, Connection: 1, Bytes: bytes.WrittenMemory));
        _edge.Step(new(EdgeInputKind.Durable, Connection: 1, Count: 1));
        _edge.Pass(Period - 1);
        Assert.Equal(isAnswered, _edge.Answers() is [1]);
        _edge.Pass(1);
        Assert.Equal(!isAnswered, _edge.Answers() is [1]);
    }

    [Fact]
    public void No_record_of_a_marked_envelope_is_in_a_part()
    {
        var before = LastBatch;
        var envelope = """{"Records":[{"eventName":"a"},{"eventName":"b"}]}"""u8.ToArray();
        _edge.Step(new(EdgeInputKind.Message, InputNumber: _edge.NumberOf("r"), Bytes: envelope) { Mark = new(7, 1) });
        _edge.Send(Own, "acknowledged");
        _edge.Ask(Own, 1);
        _edge.Pass(BatchDelay);
        _edge.Restart();
        Assert.Equal(["acknowledged"], _edge.Batches(before + 1)[0].Messages);
    }

    [Fact]
    public void A_large_batch_of_a_served_tenant_waits_for_no_round()
    {
        var before = LastBatch;
        _edge.Send(input: 1, "a line");
        for (var i = 0; i < 600; i++) _edge.Send(input: 2, "a line");
        _edge.Pass(10 * BatchDelay);
        Assert.Equal([1, 600], _edge.Batches(before + 1).Select(batch => batch.Messages.Count));
    }

    [Fact]
    public void Served_tenants_share_the_rounds_unless_a_sender_waits()
    {
        var before = LastBatch;
        for (var i = 0; i < 10; i++)
        {
            _edge.Send(input: 1, "a line");
            _edge.Send(input: 2, "a line");
            _edge.Pass(2 * BatchDelay);
        }

        Assert.Equal(before, LastBatch);
        _edge.Ask(input: 2, question: 1);
        _edge.Pass(BatchDelay);
        Assert.Equal([1], _edge.Answers());
        _edge.Pass(Period);
        Assert.Equal([10, 10], _edge.Batches(before + 1).Select(batch => batch.Messages.Count));
    }

    [Fact]
    public void The_batch_of_a_served_tenant_has_the_time_of_its_round()
    {
        _edge.Pass(BatchDelay);
        _edge.Send(input: 1, "a line");
        _edge.Pass(Period);
        Assert.Equal(0, _edge.Batches(LastBatch)[0].Header.WallNanoseconds % (Period * 1_000_000L));
    }

    public void Dispose() => _edge.Dispose();

    private void SendMarked(int input) =>
        _edge.Step(new(EdgeInputKind.Message, InputNumber: input, Bytes: "<13>marked"u8.ToArray()) { Mark = new(7, 1) });
}
