using System.Buffers;
using System.Net.Security;
using System.Net.Sockets;
using System.Threading.Channels;
using Massif.Broker.Network;
using Massif.Domain;
using Massif.Events;
using Massif.Hosting;
using Massif.Mis.Edge;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Broker.Tests.Network;

/// <summary>The gateway's link to a real edge, and to scripted edges that fail.</summary>
public sealed class EdgeLinkTests : IDisposable
{
    private readonly MadeDomain _made;
    private readonly CancellationTokenSource _stop = new(Wait.Hang);
    private readonly Channel<long> _durable = Channel.CreateUnbounded<long>();
    private readonly List<IDisposable> _owned = [];

    public EdgeLinkTests()
    {
        using var ports = new FreePorts();
        var address = OwnAddress.Value.ToString();
        _made = new(options => options with { Address = address, PickPort = ports.Next, Edges = 2, Gateways = 1, MqttPort = 0 });
    }

    [Fact]
    public async Task Bundles_wait_for_an_edge_and_become_durable_there()
    {
        var (link, bundle) = (Start(), new ArrayBufferWriter<byte>());
        new PublishedMessage { Address = [127, 0, 0, 1], Client = "dam"u8, Topic = "a"u8, Payload = "hello"u8 }.WriteTo(bundle);
        for (var i = 0; i < 5000; i++) link.Send(bundle.WrittenMemory);
        await Wait.UntilAsync(() => link.Error!.Contains("refused", StringComparison.Ordinal));
        await using var edge = await NodeHost.StartAsync(
            "edge2", (actors, _) => EdgeNode.StartAsync(Load("edge2"), actors, NullLogger.Instance), NullLogger.Instance);
        await _durable.Reader.ReadAllAsync().FirstAsync(count => count == 5000, _stop.Token);
        Assert.Null(link.Error);
    }

    [Theory]
    [InlineData("closes")]
    [InlineData("is silent")]
    [InlineData("stores nothing")]
    [InlineData("acknowledges too much")]
    public async Task The_next_edge_gets_what_is_unacknowledged_if_the_first(string fault)
    {
        var (one, two) = (AcceptAsync(0, "edge1"), AcceptAsync(1, "edge2"));
        var link = Start(fault == "is silent" ? TimeSpan.FromSeconds(5) : null, fault == "stores nothing" ? TimeSpan.Zero : null);
        link.Send(new byte[] { 1 });
        link.Send(new byte[] { 2 });
        var first = await one;
        Assert.Equal([(1, false), (2, false)], [await ReadAsync(first), await ReadAsync(first)]);
        await first.WriteAsync(BitConverter.GetBytes(1L));
        Assert.Equal(1, await _durable.Reader.ReadAsync(_stop.Token));
        if (fault == "closes") await first.DisposeAsync();
        else if (fault != "is silent") await first.WriteAsync(BitConverter.GetBytes(fault == "stores nothing" ? 1L : 3L));

        var second = await two;
        link.Send(new byte[] { 3 });
        Assert.Equal([(2, true), (3, false)], [await ReadAsync(second), await ReadAsync(second)]);
        await second.WriteAsync(BitConverter.GetBytes(2L));
        Assert.Equal(3, await _durable.Reader.ReadAsync(_stop.Token));
    }

    [Fact]
    public async Task An_edge_with_other_keys_is_rejected()
    {
        using var other = new MadeDomain();
        var accepting = AcceptAsync(0, "edge1", other);
        var link = Start();
        await Wait.UntilAsync(() => link.Error?.Contains(LinkRefusal.WrongKey.Text(), StringComparison.Ordinal) == true);
        await Assert.ThrowsAnyAsync<Exception>(() => accepting);
    }

    public void Dispose()
    {
        _stop.Cancel();
        _owned.ForEach(one => one.Dispose());
        _stop.Dispose();
        _made.Dispose();
    }

    private T Own<T>(T one)
        where T : IDisposable
    {
        lock (_owned) _owned.Add(one);
        return one;
    }

    private NodeConfig Load(string id, MadeDomain? domain = null) =>
        Own(NodeConfig.Load((domain ?? _made).Node(id), EdgeOptions.Read).Config!);

    private EdgeLink Start(TimeSpan? silence = null, TimeSpan? progress = null)
    {
        var link = new EdgeLink(Load("gateway1"), count => new(_durable.Writer.TryWrite(count)), new(), NullLogger.Instance)
        {
            SilenceTimeout = silence ?? Wait.Hang,
            ProgressTimeout = progress ?? Wait.Hang,
        };
        _ = link.Service.RunAsync(_stop.Token);
        return link;
    }

    private async Task<SslStream> AcceptAsync(int place, string id, MadeDomain? domain = null)
    {
        var config = Load(id, domain);
        var listener = Own(new TcpListener(OwnAddress.Value, Load("gateway1").Options.Mqtt!.Edges[place].Port));
        listener.Start();
        var tls = Own(new SslStream(new NetworkStream(await listener.AcceptSocketAsync(_stop.Token), ownsSocket: true)));
        await PublishWire.AuthenticateAsync(tls, config, _stop.Token);
        await tls.WriteAsync(new byte[sizeof(long)]);
        return tls;
    }

    private async Task<(int Content, bool IsResent)> ReadAsync(SslStream tls)
    {
        var frame = new byte[PublishWire.HeaderBytes + 1];
        await tls.ReadExactlyAsync(frame, _stop.Token);
        return (frame[^1], PublishWire.ReadHeader(frame).IsResent);
    }
}
