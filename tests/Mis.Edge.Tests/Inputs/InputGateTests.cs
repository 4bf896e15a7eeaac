using System.Net;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs;

/// <summary>The gate between sockets and host: which senders wait for a slow host, and which data is dropped.</summary>
public sealed class InputGateTests
{
    private static readonly IPEndPoint Peer = new(IPAddress.Loopback, 514);
    private readonly HostHandle<EdgeInput> _host = new(); // Without an actor, so that no input is processed.
    private readonly InputGate _gate;

    public InputGateTests() => _gate = new(_host);

    [Fact]
    public async Task As_many_readers_as_an_inbox_holds_have_a_buffer_and_the_next_waits_for_one_to_leave()
    {
        var readers = Enumerable.Range(0, 5).Select(i => _gate.Enter(16 * i).AsTask()).ToArray(); // All use the same inbox.
        var other = _gate.Enter(1).AsTask();
        Assert.All(readers[..4], reader => Assert.True(reader.IsCompletedSuccessfully));
        Assert.False(readers[4].IsCompleted);
        Assert.True(other.IsCompletedSuccessfully);
        _gate.Leave(0);
        await readers[4].WaitAsync(Wait.Hang);
    }

    [Fact]
    public async Task While_the_gate_is_closed_nobody_reads()
    {
        _gate.Set(false);
        var reader = _gate.Enter(3).AsTask();
        var message = _gate.Message(0, new byte[10], null).AsTask();
        Assert.False(reader.IsCompleted);
        Assert.False(message.IsCompleted);
        _gate.Set(true);
        await Task.WhenAll(reader, message).WaitAsync(Wait.Hang);
    }

    [Fact]
    public async Task While_only_the_bulk_spool_is_full_only_paused_senders_wait()
    {
        Datagram[] datagram = [new(Peer, new byte[1])];
        _gate.Set(false, openForUrgent: true);
        _gate.Pause(new(EdgeInputKind.Chunk, Connection: 1));
        _gate.Pause(new(EdgeInputKind.Datagram, InputNumber: 2));
        var bulk = _gate.Enter(1).AsTask();
        Assert.False(bulk.IsCompleted);
        Assert.True(_gate.Enter(2).AsTask().IsCompletedSuccessfully);
        Assert.Equal((1, 0), (_gate.Datagrams(1, datagram), _gate.Datagrams(2, datagram)));

        _gate.Set(false);
        var urgent = _gate.Enter(2).AsTask();
        Assert.False(urgent.IsCompleted);
        _gate.Set(true);
        await Task.WhenAll(bulk, urgent).WaitAsync(Wait.Hang);

        _gate.Set(false, openForUrgent: true);
        Assert.Equal(1, _gate.Datagrams(2, datagram));
    }

    [Fact]
    public void Datagrams_are_bounded_in_bytes_and_there_is_room_again_when_the_host_has_taken_one()
    {
        var large = new Datagram(Peer, new byte[60_000]);
        var taken = 0;
        while (_gate.Datagrams(0, [large with { Peer = new(taken, 514) }]) == 1) taken++;
        Assert.Equal(DatagramMemory.InputBytesMax / 60_000, taken);
        Assert.Equal(1, _gate.Datagrams(0, [new(Peer, new byte[100])])); // Accepts what still fits.
        _gate.Took(0, [large]);
        Assert.Equal(1, _gate.Datagrams(0, [large, large]));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(60_000)]
    public void A_flood_of_datagrams_leaves_room_for_another_input(int bytes)
    {
        var datagram = new Datagram(Peer, new byte[bytes]);
        Assert.InRange(Enumerable.Range(0, 100_000).TakeWhile(_ => _gate.Datagrams(0, [datagram]) == 1).Count(), 1, 99_999);
        Assert.Equal(1, _gate.Datagrams(1, [datagram]));
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(1, 64)]
    [InlineData(5, 64)]
    public void A_flood_of_datagrams_leaves_room_for_another_address(int flooders, int batchLength)
    {
        var memory = new DatagramMemory();
        var queued = new Queue<Datagram[]>();
        var floods = Enumerable.Range(1, flooders)
            .Select(address => Enumerable.Repeat(new Datagram(new(address, 514), new byte[200]), batchLength).ToArray()).ToList();
        var refused = 0;
        for (var step = 0; step < 20_000; step++)
        {
            foreach (var flood in floods.Concat(floods).Concat(floods)) refused += batchLength - Offer(flood);
            if (step % 10 == 0) Assert.Equal(1, Offer([new(Peer, new byte[200])]));
            memory.Release(0, queued.Dequeue());
        }

        Assert.True(refused > 20_000);

        int Offer(Datagram[] batch)
        {
            var taken = memory.Reserve(0, batch);
            if (taken > 0) queued.Enqueue(batch[..taken]);
            return taken;
        }
    }

    [Fact]
    public void Datagrams_that_arrive_together_take_one_place()
    {
        Assert.Equal(3, _gate.Datagrams(0, [new(Peer, new byte[1]), new(Peer, new byte[2]), new(Peer, new byte[3])]));
        Assert.Equal(1, _host.Inboxes.Single(inbox => inbox.Sender == "datagrams").Depth);
        Assert.Equal((3, 0), (_gate.AcceptedDatagrams(0), _gate.AcceptedDatagrams(1)));
    }

    [Fact]
    public void An_input_that_cuts_its_messages_itself_waits_when_many_of_them_wait_for_the_host()
    {
        var count = 0;
        Task last;
        while ((last = _gate.Message(0, new byte[10], null).AsTask()).IsCompletedSuccessfully) count++;
        Assert.Equal(InputGate.MessageBytesMax / (2 * MessageOptions.BytesLimitMax), count);
        Assert.Equal(1, _gate.Datagrams(0, [new(Peer, new byte[100])])); // Datagrams have a separate limit.
    }

    [Fact]
    public void Of_each_input_one_message_waits_for_the_next_place_so_that_many_requests_do_not_delay_a_file()
    {
        while (Send(0).IsCompletedSuccessfully)
        {
        }

        for (var request = 0; request < 100; request++) _ = (Send(0), _gate.MessagesDurable(0));
        var inbox = _host.Inboxes.Single(inbox => inbox.Sender == "messages");
        Assert.Equal(1, inbox.Counters.Waited);
        Assert.False(Send(1).IsCompleted);
        Assert.Equal(2, inbox.Counters.Waited);

        Task Send(int input) => _gate.Message(input, new byte[10], null).AsTask();
    }

    [Fact]
    public void A_loss_is_told_when_the_spool_has_room_for_the_event()
    {
        _gate.Set(false);
        Assert.False(_gate.TryPostLoss(new(EdgeInputKind.Lost, Count: 5)));
        _gate.Set(true);
        Assert.True(_gate.TryPostLoss(new(EdgeInputKind.Lost, Count: 7)));
    }
}
