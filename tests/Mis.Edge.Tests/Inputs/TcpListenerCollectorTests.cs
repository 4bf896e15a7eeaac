using System.Net;
using System.Net.Sockets;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Sockets;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Inputs;

public sealed class TcpListenerCollectorTests : IAsyncDisposable
{
    private readonly RecordingSink _sink = new();
    private readonly FakeTimeProvider _time = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Socket> _senders = [];
    private TcpListenerCollector? _collector;
    private Task _run = Task.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        foreach (var sender in _senders) sender.Dispose(); // The stop waits for them.
        await _run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
        _collector?.Dispose();
    }

    [Fact]
    public async Task Bytes_come_in_order_with_the_senders_address_and_the_end_is_told()
    {
        Start(new() { ListenerId = 7, EndPoint = Loopback });
        var sent = new byte[1_000_000];
        new Random(1).NextBytes(sent);
        var sender = await Connect();
        var sending = sender.SendAsync(sent);

        var (listener, connection, peer) = await _sink.NextOpened();
        Assert.Equal((7, sender.LocalEndPoint), (listener, peer));
        Assert.Equal(sent, await _sink.Bytes(connection, sent.Length));
        await sending;
        Assert.Equal(1, _collector!.Counters.Open);
        sender.Shutdown(SocketShutdown.Send);

        Assert.Equal((connection, CloseReason.ByPeer), await _sink.NextClosed());
        Assert.Equal(sent.Length, _collector.Counters.Bytes);
        Assert.False(_sink.HasChunk);
    }

    [Fact]
    public async Task Ids_of_connections_of_different_listeners_differ()
    {
        Start(new() { ListenerId = 1, EndPoint = Loopback });
        using var other = TcpListenerCollector.Bind(new() { ListenerId = 2, EndPoint = Loopback }, _sink, _time);
        var running = other.RunAsync(_stop.Token);
        await Connect();
        var first = await _sink.NextOpened();
        await Connect(other.LocalEndPoint);
        var second = await _sink.NextOpened();

        Assert.NotEqual(first.Connection, second.Connection);
        await _stop.CancelAsync();
        await EndAsync(running);
    }

    [Fact]
    public async Task A_listener_that_is_opened_again_goes_on_with_its_port_numbers_and_counters()
    {
        using var collector = TcpListenerCollector.Bind(new() { ListenerId = 3, EndPoint = Loopback }, _sink, _time);
        var connections = new List<long>();
        for (var run = 0; run < 2; run++)
        {
            using var stop = new CancellationTokenSource();
            var running = collector.RunAsync(stop.Token);
            await Connect(collector.LocalEndPoint);
            connections.Add((await _sink.NextOpened()).Connection);
            await stop.CancelAsync();
            await EndAsync(running);
            if (run == 0) collector.Reopen();
        }

        Assert.True(connections[1] > connections[0]);
        Assert.Equal(2, collector.Counters.Accepted);
    }

    [Fact]
    public async Task While_the_sink_has_no_room_the_sender_waits_and_others_do_not()
    {
        var room = new TaskCompletionSource();
        var slow = 0L;
        _sink.OnChunk = connection => connection == Volatile.Read(ref slow) ? room.Task : Task.CompletedTask;
        Start(new() { ListenerId = 0, EndPoint = Loopback });
        var blocked = await Connect();
        slow = (await _sink.NextOpened()).Connection;

        // More than the buffers of both sockets, so sending completes only when the collector reads.
        var flood = new byte[32 * 1024 * 1024];
        var sending = blocked.SendAsync(flood);
        var first = (await _sink.NextChunk()).Bytes.Length;

        var other = await Connect();
        var id = (await _sink.NextOpened()).Connection;
        await other.SendAsync("hello"u8.ToArray());
        Assert.Equal("hello"u8.ToArray(), await _sink.Bytes(id, 5));
        Assert.False(sending.IsCompleted);
        Assert.False(_sink.HasChunk);

        // A slow sink must not count as silence of the sender.
        _time.Advance(TimeSpan.FromDays(3));
        room.SetResult();
        await _sink.Bytes(slow, flood.Length - first);
        await sending;
    }

    [Fact]
    public async Task Nothing_is_read_before_the_sink_lets_it_and_its_place_is_given_back_whatever_happens()
    {
        var mayRead = new TaskCompletionSource();
        var asked = new TaskCompletionSource();
        _sink.OnEnter = _ =>
        {
            asked.TrySetResult();
            return mayRead.Task;
        };
        Start(new() { ListenerId = 0, EndPoint = Loopback });
        var sender = await Connect();
        await _sink.NextOpened();
        await sender.SendAsync("hello"u8.ToArray());
        await asked.Task.WaitAsync(Wait.Hang);
        Assert.Equal(0, _collector!.Counters.Bytes);
        Assert.False(_sink.HasChunk);

        mayRead.SetResult();
        Assert.Equal("hello"u8.ToArray(), (await _sink.NextChunk()).Bytes);
        sender.Shutdown(SocketShutdown.Send);
        await _sink.NextClosed();
        Assert.Equal(0, _sink.Entered);
    }

    [Fact]
    public async Task A_sender_that_is_not_allowed_is_refused_and_counted()
    {
        Start(new() { ListenerId = 0, EndPoint = Loopback, AllowedSenders = AllowedSenders.Parse(["192.0.2.0/24"]) });
        var sender = await Connect();
        await AssertClosed(sender);
        Assert.Equal((1, 0, 0), (_collector!.Counters.RefusedSender, _collector.Counters.Accepted, _collector.Counters.Open));
    }

    [Fact]
    public async Task A_thousand_silent_connections_make_room_for_one_that_speaks()
    {
        Start(new() { ListenerId = 0, EndPoint = Loopback, ConnectionsMax = 1000 });
        var first = await Connect();
        var firstId = (await _sink.NextOpened()).Connection;
        await first.SendAsync("early"u8.ToArray());
        await _sink.Bytes(firstId, 5);
        for (var i = 0; i < 999; i++)
        {
            await Connect();
            await _sink.NextOpened();
        }

        Assert.Equal(1000, _collector!.Counters.Open);
        var late = await Connect();
        var lateId = (await _sink.NextOpened()).Connection;
        await late.SendAsync("late"u8.ToArray());
        Assert.Equal("late"u8.ToArray(), await _sink.Bytes(lateId, 4));

        var (victim, reason) = await _sink.NextClosed();
        Assert.Equal(CloseReason.MadeRoom, reason);
        Assert.Equal(firstId + 1, victim); // The oldest one that has sent nothing. The oldest of all has sent data and stays.
        await AssertClosed(_senders[1]);
        await first.SendAsync("again"u8.ToArray());
        Assert.Equal("again"u8.ToArray(), await _sink.Bytes(firstId, 5));
        Assert.Equal(1, _collector.Counters.ClosedToMakeRoom);
    }

    [Fact]
    public async Task When_all_have_spoken_one_more_is_refused_and_counted()
    {
        Start(new() { ListenerId = 0, EndPoint = Loopback, ConnectionsMax = 2 });
        for (var i = 0; i < 2; i++)
        {
            var sender = await Connect();
            await sender.SendAsync("x"u8.ToArray());
            await _sink.Bytes((await _sink.NextOpened()).Connection, 1);
        }

        await AssertClosed(await Connect());
        Assert.Equal((2, 2, 1), (_collector!.Counters.Open, _collector.Counters.Accepted, _collector.Counters.RefusedLimit));
    }

    [Fact]
    public async Task An_address_with_many_connections_makes_room_for_another_one()
    {
        Start(new() { ListenerId = 0, EndPoint = new(IPAddress.Any, 0), ConnectionsMax = 4 });
        var port = _collector!.LocalEndPoint.Port;
        var crowd = new List<long>();
        for (var i = 0; i < 4; i++) crowd.Add(await Speak("127.0.0.2"));
        await AssertClosed(await ConnectFrom("127.0.0.2")); // No room for one more of its own.

        await Speak("127.0.0.3");
        var (victim, reason) = await _sink.NextClosed();
        Assert.Equal(CloseReason.MadeRoom, reason);
        Assert.Contains(victim, crowd);
        Assert.Equal(1, _collector.Counters.RefusedLimit);

        async Task<long> Speak(string from)
        {
            await (await ConnectFrom(from)).SendAsync("x"u8.ToArray());
            var id = (await _sink.NextOpened()).Connection;
            await _sink.Bytes(id, 1);
            return id;
        }

        async Task<Socket> ConnectFrom(string address)
        {
            var sender = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            _senders.Add(sender);
            sender.Bind(new IPEndPoint(IPAddress.Parse(address), 0));
            await sender.ConnectAsync(IPAddress.Loopback, port);
            return sender;
        }
    }

    [Fact]
    public async Task A_connection_that_was_closed_to_make_room_before_it_was_served_is_refused_like_others()
    {
        using var listener = TcpListenerCollector.Listen(Loopback);
        await Connect((IPEndPoint)listener.LocalEndPoint!);
        var connection = new TcpConnection(await listener.AcceptAsync(), 1, Loopback, _time);
        connection.Close(CloseReason.MadeRoom);
        var start = connection.StartAsync(new() { ListenerId = 0, EndPoint = Loopback });
        Assert.Equal(CloseReason.MadeRoom, (await Assert.ThrowsAsync<RefusedConnectionException>(() => start)).Reason);
    }

    [Fact]
    public async Task Nothing_is_left_of_a_closed_connection_while_an_older_one_is_silent()
    {
        var streams = new List<WeakReference>();
        Start(new()
        {
            ListenerId = 0,
            EndPoint = Loopback,
            Replies = (_, stream, _) =>
            {
                streams.Add(new(stream));
                return new NoReplies();
            },
        });
        await Connect();
        await _sink.NextOpened();
        var sender = await Connect();
        var id = (await _sink.NextOpened()).Connection;
        await sender.SendAsync("x"u8.ToArray());
        await _sink.Bytes(id, 1);
        sender.Shutdown(SocketShutdown.Send);
        await _sink.NextClosed();
        await Wait.UntilAsync(() =>
        {
            GC.Collect();
            return !streams[1].IsAlive;
        });
        Assert.True(streams[0].IsAlive);
    }

    [Fact]
    public async Task A_connection_that_never_sent_anything_stays_open()
    {
        Start(new() { ListenerId = 0, EndPoint = Loopback });
        var sender = await Connect();
        var id = (await _sink.NextOpened()).Connection;
        _time.Advance(TimeSpan.FromDays(1));
        await sender.SendAsync("x"u8.ToArray());
        await _sink.Bytes(id, 1);
        Assert.Equal(1, _collector!.Counters.Open);
    }

    [Fact]
    public async Task A_reset_connection_is_told_as_broken_and_the_listener_goes_on()
    {
        Start(new() { ListenerId = 0, EndPoint = Loopback });
        var sender = await Connect();
        var id = (await _sink.NextOpened()).Connection;
        sender.LingerState = new LingerOption(true, 0);
        sender.Dispose();

        Assert.Equal((id, CloseReason.Broken), await _sink.NextClosed());
        await Connect();
        await _sink.NextOpened();
        Assert.Equal(1, _collector!.Counters.ClosedBroken);
    }

    [Fact]
    public async Task The_owner_can_close_a_connection()
    {
        Start(new() { ListenerId = 0, EndPoint = Loopback });
        var sender = await Connect();
        var id = (await _sink.NextOpened()).Connection;
        _collector!.Close(id);
        Assert.Equal((id, CloseReason.ByOwner), await _sink.NextClosed());
        await AssertClosed(sender);
        _collector.Close(id);
    }

    [Fact]
    public async Task A_stop_closes_all_tells_the_sink_and_frees_the_port_at_once()
    {
        Start(new() { ListenerId = 0, EndPoint = Loopback });
        for (var i = 0; i < 3; i++)
        {
            await (await Connect()).SendAsync("x"u8.ToArray());
            await _sink.NextOpened();
        }

        await _stop.CancelAsync();
        await EndAsync(_run);

        for (var i = 0; i < 3; i++) Assert.Equal(CloseReason.Stopping, (await _sink.NextClosed()).Reason);
        using var next = TcpListenerCollector.Bind(
            new() { ListenerId = 0, EndPoint = _collector!.LocalEndPoint }, _sink, _time);
    }

    [Fact]
    public async Task A_stop_reads_what_senders_have_written_and_tells_them_that_it_ends()
    {
        var room = new TaskCompletionSource();
        _sink.OnChunk = _ => room.Task;
        Start(new() { ListenerId = 0, EndPoint = Loopback });
        var sender = await Connect();
        var id = (await _sink.NextOpened()).Connection;
        var written = new byte[100_000]; // It fits into the buffers of the sockets.
        new Random(2).NextBytes(written);
        await sender.SendAsync(written);
        await _stop.CancelAsync();
        Assert.Equal(0, await sender.ReceiveAsync(new byte[1]).WaitAsync(Wait.Hang)); // The sender learns it while the edge still reads.
        _time.Advance(TcpListenerCollector.QuietBeforeEnd * 2); // The sink is slow, not the sender.
        room.SetResult();
        Assert.Equal(written, await _sink.Bytes(id, written.Length));
        await sender.SendAsync("last words"u8.ToArray());
        sender.Shutdown(SocketShutdown.Send);
        Assert.Equal("last words"u8.ToArray(), await _sink.Bytes(id, 10));
        await _run.WaitAsync(Wait.Hang); // No time has to pass when the sender ends the connection.
        Assert.Equal((id, CloseReason.Stopping), await _sink.NextClosed());
    }

    [Fact]
    public async Task A_stop_does_not_wait_for_ever_for_a_sender_that_goes_on()
    {
        Start(new() { ListenerId = 0, EndPoint = Loopback });
        var sender = await Connect();
        await _sink.NextOpened();
        var flood = Task.Run(() => SendForEverAsync(sender)); // Sending may never wait.
        await _sink.NextChunk();
        await _stop.CancelAsync();
        await Wait.UntilAsync(() =>
        {
            _time.Advance(TcpListenerCollector.LongestEnd / 20);
            return _run.IsCompleted;
        });
        await _run;
        await flood.WaitAsync(Wait.Hang);

        static async Task SendForEverAsync(Socket sender)
        {
            try
            {
                while (true) await sender.SendAsync("more"u8.ToArray());
            }
            catch (SocketException)
            {
                // The listener has closed the connection.
            }
        }
    }

    [Fact]
    public void A_port_in_use_is_named_with_what_to_do()
    {
        Start(new() { ListenerId = 0, EndPoint = Loopback });
        var refusal = Assert.Throws<ListenerException>(() =>
            TcpListenerCollector.Bind(new() { ListenerId = 1, EndPoint = _collector!.LocalEndPoint }, _sink, _time));
        Assert.Equal(
            $"Cannot listen on TCP {_collector!.LocalEndPoint}: Address already in use. "
            + "Another program is using this port: stop it, or choose another port for this listener.",
            refusal.Message);
    }

    [Fact]
    public async Task A_failing_sink_ends_the_collector_with_its_exception()
    {
        _sink.OnChunk = _ => throw new InvalidOperationException("broken sink");
        Start(new() { ListenerId = 0, EndPoint = Loopback });
        var sender = await Connect();
        await sender.SendAsync("x"u8.ToArray());
        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() => _run.WaitAsync(Wait.Hang));
        Assert.Equal("broken sink", failure.Message);
        await AssertClosed(sender);
    }

    private static IPEndPoint Loopback => OwnAddress.AnyPort;

    /// <summary>Lets the time pass that a stop waits for connections.</summary>
    private async Task EndAsync(Task run)
    {
        await Wait.UntilAsync(() =>
        {
            _time.Advance(TcpListenerCollector.QuietBeforeEnd);
            return run.IsCompleted;
        });
        await run;
    }

    private void Start(TcpListenerOptions options)
    {
        _collector = TcpListenerCollector.Bind(options, _sink, _time);
        _run = _collector.RunAsync(_stop.Token);
    }

    private async Task<Socket> Connect(IPEndPoint? to = null)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        _senders.Add(socket);
        await socket.ConnectAsync(to ?? _collector!.LocalEndPoint);
        return socket;
    }

    /// <summary>Waits until the other side has closed the connection, normally or with a reset.</summary>
    private static async Task AssertClosed(Socket sender)
    {
        try
        {
            Assert.Equal(0, await sender.ReceiveAsync(new byte[1]).WaitAsync(Wait.Hang));
        }
        catch (SocketException reset)
        {
            Assert.Equal(SocketError.ConnectionReset, reset.SocketErrorCode);
        }
    }

    private sealed class NoReplies : IReplies
    {
        public string Detail => "";

        public ValueTask<CloseReason?> TookAsync(ReadOnlyMemory<byte> bytes) => default;

        public Task EndAsync() => Task.CompletedTask;
    }
}
