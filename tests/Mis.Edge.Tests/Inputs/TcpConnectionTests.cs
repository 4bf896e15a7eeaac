using System.Net;
using System.Net.Sockets;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Sockets;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Inputs;

public sealed class TcpConnectionTests
{
    private static TcpListenerOptions Plain => new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort };

    /// <summary>The system can report bytes that were read before. Here the test takes them away, which has the same effect.</summary>
    [Fact]
    public async Task A_reader_that_finds_no_bytes_leaves_its_place_while_it_waits_and_counts_as_quiet()
    {
        using var sender = new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var socket = await ConnectAsync(sender);
        var (time, entries) = (new FakeTimeProvider(), 0);
        var sink = new RecordingSink();
        sink.OnEnter = _ => Task.FromResult(Interlocked.Increment(ref entries) == 1 ? socket.Receive(new byte[1]) : 0);
        sink.OnChunk = _ => sink.Entered == 1 ? Task.CompletedTask : throw new InvalidOperationException("A chunk has no place.");
        var connection = new TcpConnection(socket, 1, (IPEndPoint)sender.LocalEndPoint!, time);
        await connection.StartAsync(Plain);
        var reading = connection.ReadToEndAsync(sink, _ => { });
        time.Advance(TimeSpan.FromSeconds(1));

        await sender.SendAsync("a"u8.ToArray());
        await Wait.UntilAsync(() => Volatile.Read(ref entries) == 1 && connection.QuietFor > TimeSpan.Zero && sink.Entered == 0);
        await sender.SendAsync("bcd"u8.ToArray());
        Assert.Equal("bcd"u8.ToArray(), await sink.Bytes(1, 3));
        sender.Shutdown(SocketShutdown.Send);
        Assert.Equal(CloseReason.ByPeer, await reading.WaitAsync(Wait.Hang));
        Assert.Equal(0, sink.Entered);
    }

    [Fact]
    public async Task A_sender_is_not_quiet_while_the_edge_is_late()
    {
        using var sender = new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var socket = await ConnectAsync(sender);
        var (time, quiet) = (new FakeTimeProvider(), TcpListenerCollector.QuietBeforeEnd);
        var connection = new TcpConnection(socket, 1, (IPEndPoint)sender.LocalEndPoint!, time);
        Assert.False(IsQuietLater(), "before its handshake has ended");
        await connection.StartAsync(Plain);
        Assert.False(IsQuietLater(), "before the sink knows it");

        var reading = connection.ReadToEndAsync(new RecordingSink(), _ => { });
        Assert.False(connection.IsQuietFor(quiet), "when reading begins");
        Assert.True(IsQuietLater());
        sender.Shutdown(SocketShutdown.Send);
        await reading.WaitAsync(Wait.Hang);

        bool IsQuietLater()
        {
            time.Advance(quiet);
            return connection.IsQuietFor(quiet);
        }
    }

    [Fact]
    public async Task Lines_that_arrive_during_a_rest_are_read_together_on_the_thread_pool()
    {
        using var sender = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        using var socket = await ConnectAsync(sender);
        var (time, rest, isOnPool) = (new FakeTimeProvider(), new TaskCompletionSource(), true);
        var sink = new RecordingSink { Rested = rest.Task };
        sink.OnEnter = _ => Task.FromResult(isOnPool &= Thread.CurrentThread.IsThreadPoolThread);
        var connection = new TcpConnection(socket, 1, (IPEndPoint)sender.LocalEndPoint!, time);
        await connection.StartAsync(Plain);
        var reading = Task.Run(() => connection.ReadToEndAsync(sink, _ => { }));
        for (var sent = 1; sent <= 3; sent++)
        {
            await sender.SendAsync("a"u8.ToArray());
            await Wait.UntilAsync(() => socket.Available == sent);
        }

        rest.SetResult();
        Assert.Equal("aaa"u8.ToArray(), (await sink.NextChunk()).Bytes);
        await sender.SendAsync("b"u8.ToArray());
        await sink.NextChunk();
        sender.Shutdown(SocketShutdown.Send);
        await reading.WaitAsync(Wait.Hang);
        Assert.True(isOnPool);
    }

    [Fact]
    public async Task A_sender_with_unread_bytes_is_not_quiet()
    {
        using var sender = new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var socket = await ConnectAsync(sender);
        var connection = new TcpConnection(socket, 1, (IPEndPoint)sender.LocalEndPoint!, new FakeTimeProvider());
        await connection.StartAsync(Plain);
        Assert.True(connection.IsQuietFor(TimeSpan.Zero));
        await sender.SendAsync("a"u8.ToArray());
        await Wait.UntilAsync(() => socket.Available > 0);
        Assert.False(connection.IsQuietFor(TimeSpan.Zero));
    }

    [Fact]
    public async Task A_sender_learns_of_a_stop_that_began_during_its_handshake()
    {
        using var sender = new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var socket = await ConnectAsync(sender);
        var connection = new TcpConnection(socket, 1, (IPEndPoint)sender.LocalEndPoint!, new FakeTimeProvider());
        connection.EndSoon();
        await connection.StartAsync(Plain);
        Assert.Equal(0, await sender.ReceiveAsync(new byte[1]).WaitAsync(Wait.Hang));
    }

    [Fact]
    public async Task A_stop_reads_the_connections_that_were_not_accepted_yet_also_beyond_the_limit()
    {
        var sink = new RecordingSink();
        using var collector = TcpListenerCollector.Bind(Plain with { ConnectionsMax = 1 }, sink, new FakeTimeProvider());
        for (var i = 0; i < 3; i++)
        {
            using var sender = new Socket(SocketType.Stream, ProtocolType.Tcp);
            await sender.ConnectAsync(collector.LocalEndPoint);
            await sender.SendAsync("line"u8.ToArray()); // On loopback all of it has arrived when this returns.
        }

        await collector.RunAsync(new(canceled: true)).WaitAsync(Wait.Hang);
        Assert.Equal(3 * 4, collector.Counters.Bytes);
        Assert.Equal("line"u8.ToArray(), (await sink.NextChunk()).Bytes);
    }

    /// <summary>A connection that has not sent anything is the first that is closed to make room.</summary>
    [Fact]
    public async Task A_connection_has_sent_as_soon_as_its_bytes_have_arrived()
    {
        using var sender = new Socket(SocketType.Stream, ProtocolType.Tcp);
        using var socket = await ConnectAsync(sender);
        var connection = new TcpConnection(socket, 1, OwnAddress.AnyPort, new FakeTimeProvider());
        Assert.False(connection.HasSent);
        await sender.SendAsync("line"u8.ToArray());
        await socket.ReceiveAsync(new byte[1], SocketFlags.Peek);
        Assert.True(connection.HasSent);
    }

    /// <summary>Connects a sender, and returns the other end.</summary>
    private static async Task<Socket> ConnectAsync(Socket sender)
    {
        using var listener = new Socket(SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(OwnAddress.AnyPort);
        listener.Listen();
        await sender.ConnectAsync(listener.LocalEndPoint!);
        return await listener.AcceptAsync();
    }
}
