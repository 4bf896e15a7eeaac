using System.Net.Sockets;
using Massif.Reb.Links;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Reb.Tests.Links;

public sealed class TurnWritesTests
{
    private readonly LinkOptions _withoutPings = LinkWorld.Options with { Time = new FakeTimeProvider() };

    [Fact]
    public async Task Small_frames_wait_for_the_end_of_the_turn_whose_thread_then_writes_them()
    {
        await using var world = new LinkWorld();
        var edge = await ConnectAsync(world);
        var (writes, sent) = (new TurnWrites(), 0);

        // A writer that has not gone to sleep yet takes the frames itself, so not every turn shows it.
        await Wait.UntilAsync(() =>
        {
            writes.Begin();
            for (var i = 0; i < 3; i++) Assert.True(edge.TrySend(LinkWorld.Core1, LinkWorld.Frame(sent++)));
            var waiting = edge.StatusOf(LinkWorld.Core1).QueuedBytes;
            writes.End();
            return (waiting, edge.StatusOf(LinkWorld.Core1).QueuedBytes) == (3 * LinkWorld.Frame(0).Length, 0);
        });
        for (var i = 0; i < sent; i++) Assert.Equal(i, LinkWorld.NumberOf((await world.At.NextFrame()).Frame));
    }

    [Theory]
    [InlineData(16 * 1024, true)]
    [InlineData(64, false)]
    public async Task A_turn_that_never_ends_holds_back_neither_large_frames_nor_those_of_other_threads(int length, bool isInTurn)
    {
        await using var world = new LinkWorld();
        var edge = await ConnectAsync(world);
        var host = new Thread(() =>
        {
            new TurnWrites().Begin();
            edge.TrySend(LinkWorld.Core1, LinkWorld.Frame(0));
            if (isInTurn) edge.TrySend(LinkWorld.Core1, LinkWorld.Frame(1, length));
        });
        host.Start();
        host.Join();
        if (!isInTurn) edge.TrySend(LinkWorld.Core1, LinkWorld.Frame(1, length));
        for (var i = 0; i < 2; i++) Assert.Equal(i, LinkWorld.NumberOf((await world.At.NextFrame()).Frame));
    }

    [Fact]
    public void This_runtime_can_complete_the_reads_of_one_socket_inline()
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        Assert.True(InlineReads.TryEnable(socket));
    }

    [Fact]
    public async Task A_read_that_need_not_wait_leaves_a_borrowed_thread()
    {
        using var listener = new TcpListener(OwnAddress.AnyPort);
        listener.Start();
        using var sender = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await sender.ConnectAsync(listener.LocalEndpoint);
        var socket = await listener.AcceptSocketAsync();
        await using var stream = new TransportStream(socket);
        stream.StartBuffering();
        await sender.SendAsync(new byte[1]);
        await Wait.UntilAsync(() => socket.Available > 0);

        // The pool can finish a read before its caller looks, so not every one shows it.
        await Wait.UntilAsync(async () =>
        {
            var isOnPool = Task.FromResult(false);
            var borrowed = new Thread(() => isOnPool = ReadAsync());
            borrowed.Start();
            borrowed.Join();
            var hasLeft = await isOnPool;
            await sender.SendAsync(new byte[1]);
            await Wait.UntilAsync(() => socket.Available > 0);
            return hasLeft;
        }, () => "every read stayed on the borrowed thread");

        async Task<bool> ReadAsync()
        {
            Assert.Equal(1, await stream.ReadAsync(new byte[8]));
            return Thread.CurrentThread.IsThreadPoolThread;
        }
    }

    private async Task<LinkManager> ConnectAsync(LinkWorld world)
    {
        var (edge, atEdge) = world.Dial(options: _withoutPings);
        await atEdge.WaitForEvent("up");
        return edge;
    }
}
