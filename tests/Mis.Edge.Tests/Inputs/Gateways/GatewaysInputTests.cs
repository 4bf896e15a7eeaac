using System.Net.Security;
using System.Net.Sockets;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs.Gateways;

namespace Massif.Mis.Edge.Tests.Inputs.Gateways;

/// <summary>Whom the listener for gateways accepts, and when it acknowledges.</summary>
public sealed class GatewaysInputTests : IDisposable, IBundleSink
{
    private readonly MadeDomain _made = new(options => options with { Gateways = 1 });
    private readonly ListenAddress _listen = new("test", IsUdp: false, new(OwnAddress.Value, OwnPort.Next()));
    private readonly CancellationTokenSource _stop = new(Wait.Hang);
    private readonly TaskCompletionSource _durable = new();
    private readonly GatewaysInput _input;
    private NodeConfig _edge;
    private int _bundles;

    public GatewaysInputTests()
    {
        _edge = Load(_made, "edge1");
        _input = new(_listen, 0, this, () => _edge);
        _input.Open();
        _ = _input.RunAsync(_stop.Token);
    }

    [Fact]
    public async Task Heartbeats_acknowledge_nothing_until_it_is_durable()
    {
        await using var gateway = await ConnectAsync("gateway1");
        await gateway.WriteAsync(new byte[2 * PublishWire.HeaderBytes]);
        await Wait.UntilAsync(() => _bundles == 2);
        Assert.Equal([0L, 0L], await AcknowledgmentsAsync(gateway).Take(2).ToListAsync());
        _durable.SetResult();
        Assert.True(await AcknowledgmentsAsync(gateway).ContainsAsync(2));
    }

    [Theory]
    [InlineData("FFFFFF7F")]
    [InlineData("03000000010203")]
    public async Task An_invalid_bundle_closes_the_connection(string frame)
    {
        await using var gateway = await ConnectAsync("gateway1");
        await gateway.WriteAsync(Convert.FromHexString(frame));
        await AssertRejectedAsync(gateway, "protocol_error");
    }

    [Fact]
    public async Task Another_role_is_rejected()
    {
        await using var relay = await ConnectAsync("relay1");
        await Wait.UntilAsync(() => _input.Counters.Any(counter => counter.Reason == "tls_handshake"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task A_removed_or_replaced_gateway_is_cut_off(int gateways)
    {
        await using var gateway = await ConnectAsync("gateway1");
        await AcknowledgmentsAsync(gateway).FirstAsync();
        using var next = new MadeDomain(options => options with { Gateways = gateways });
        using var before = Interlocked.Exchange(ref _edge, Load(next, "edge1"));
        await AssertRejectedAsync(gateway, "sender_not_allowed");
    }

    [Fact]
    public async Task A_new_connection_replaces_the_previous_one()
    {
        await using var first = await ConnectAsync("gateway1");
        await AcknowledgmentsAsync(first).FirstAsync();
        await using var second = await ConnectAsync("gateway1");
        await AcknowledgmentsAsync(first).CountAsync();
        await second.WriteAsync(new byte[PublishWire.HeaderBytes]);
        await Wait.UntilAsync(() => _bundles == 1);
    }

    ValueTask<Task> IBundleSink.PublishAsync(int input, ArraySegment<byte> bundle, bool isResent, CancellationToken cancel)
    {
        Interlocked.Increment(ref _bundles);
        return new(_durable.Task);
    }

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
        _input.Dispose();
        _edge.Dispose();
        _made.Dispose();
    }

    private static NodeConfig Load(MadeDomain made, string id) => NodeConfig.Load(made.Node(id), MadeDomain.ReadEdge).Config!;

    private async Task AssertRejectedAsync(SslStream gateway, string reason)
    {
        Assert.True(await AcknowledgmentsAsync(gateway).AllAsync(count => count == 0));
        Assert.Contains(_input.Counters, counter => counter.Reason == reason);
        Assert.Equal(0, _bundles);
    }

    private async Task<SslStream> ConnectAsync(string id)
    {
        using var config = Load(_made, id);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(_listen.Address);
        var tls = new SslStream(new NetworkStream(socket, ownsSocket: true));
        await PublishWire.AuthenticateAsync(tls, config, _stop.Token);
        return tls;
    }

    private async IAsyncEnumerable<long> AcknowledgmentsAsync(SslStream tls)
    {
        var bytes = new byte[sizeof(long)];
        while (await tls.ReadAtLeastAsync(bytes, bytes.Length, false, _stop.Token) > 0) yield return BitConverter.ToInt64(bytes);
    }
}
