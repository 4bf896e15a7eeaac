using System.Net;
using System.Net.Sockets;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Sockets;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Inputs;

public sealed class TcpConnectionTests
{
    /// <summary>The system can report bytes that were read before. Here the test takes them away, which has the same effect.</summary>
    [Fact]
    public async Task A_reader_that_finds_no_bytes_leaves_its_place_while_it_waits_and_counts_as_quiet()
    {
        using Socket listener = new(SocketType.Stream, ProtocolType.Tcp), sender = new(SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(OwnAddress.AnyPort);
        listener.Listen();
        await sender.ConnectAsync(listener.LocalEndPoint!);
        using var socket = await listener.AcceptAsync();
        var (time, entries) = (new FakeTimeProvider(), 0);
        var sink = new RecordingSink();
        sink.OnEnter = _ => Task.FromResult(Interlocked.Increment(ref entries) == 1 ? socket.Receive(new byte[1]) : 0);
        sink.OnChunk = _ => sink.Entered == 1 ? Task.CompletedTask : throw new InvalidOperationException("A chunk has no place.");
        var connection = new TcpConnection(socket, 1, (IPEndPoint)sender.LocalEndPoint!, time);
        await connection.StartAsync(new() { ListenerId = 0, EndPoint = OwnAddress.AnyPort });
        time.Advance(TimeSpan.FromSeconds(1));
        var reading = connection.ReadToEndAsync(sink, _ => { });

        await sender.SendAsync("a"u8.ToArray());
        await Wait.UntilAsync(() => Volatile.Read(ref entries) == 1 && connection.QuietFor > TimeSpan.Zero && sink.Entered == 0);
        await sender.SendAsync("bcd"u8.ToArray());
        Assert.Equal("bcd"u8.ToArray(), await sink.Bytes(1, 3));
        sender.Shutdown(SocketShutdown.Send);
        Assert.Equal(CloseReason.ByPeer, await reading.WaitAsync(Wait.Hang));
        Assert.Equal(0, sink.Entered);
    }
}
