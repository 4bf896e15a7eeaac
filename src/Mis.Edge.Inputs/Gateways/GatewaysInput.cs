using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Massif.Domain;
using Massif.Hosting;
using Massif.Reb.Links;

namespace Massif.Mis.Edge.Inputs.Gateways;

/// <summary>Accepts one connection from each current gateway of the domain. A new connection replaces the gateway's previous one.</summary>
internal sealed class GatewaysInput(ListenAddress listen, int number, IBundleSink sink, Func<NodeConfig> config) : IInput
{
    public const int HandshakesMax = 64, GatewaysMax = 64;

    private readonly UnauthenticatedConnections _handshakes = new(HandshakesMax, HandshakesMax / 4);
    private readonly Dictionary<string, CancellationTokenSource> _connections = []; // By gateway; cancelling one closes it.
    private readonly ConcurrentDictionary<string, long> _rejections = []; // By reason.
    private readonly RefusedSenders _refused = new("connections");
    private TcpAcceptor? _acceptor;
    private long _accepted;

    public IReadOnlyList<RefusedSenders> Refused => [_refused];

    public IReadOnlyList<InputCounter> Counters =>
    [
        new("massif_listener_connections_total", Interlocked.Read(ref _accepted)),
        .. _rejections.Select(one => new InputCounter("massif_listener_connections_refused_total", one.Value, one.Key)),
    ];

    public void Open() => _acceptor = new(listen);

    public Task RunAsync(CancellationToken cancel) =>
        _acceptor!.RunAsync((stream, peer) => ServeAsync(stream, peer.Address, cancel), _ => Count("accept_failed"), cancel);

    public void Dispose() => _acceptor?.Dispose();

    private async Task ServeAsync(NetworkStream stream, IPAddress peer, CancellationToken cancel)
    {
        Interlocked.Increment(ref _accepted);
        await using var tls = new SslStream(stream);
        if (await AuthenticateAsync(stream.Socket, tls, peer, cancel) is not { } gateway) return;
        using var close = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        try
        {
            if (!TryAdd(gateway.Id, close)) Reject("too_many", peer, $"{GatewaysMax} gateways are connected");
            else await new GatewayConnection(tls, number, sink, () => IsCurrent(gateway)).RunAsync(close.Token);
            if (!IsCurrent(gateway)) Reject("sender_not_allowed", peer, $"{gateway.Id} was removed or replaced");
        }
        catch (InvalidDataException failure)
        {
            Reject("protocol_error", peer, $"{gateway.Id} sent {failure.Message}");
        }
        finally
        {
            lock (_connections)
            {
                if (_connections.GetValueOrDefault(gateway.Id) == close) _connections.Remove(gateway.Id);
            }
        }
    }

    private bool TryAdd(string gateway, CancellationTokenSource close)
    {
        lock (_connections)
        {
            if (_connections.Remove(gateway, out var previous)) previous.Cancel();
            return _connections.Count < GatewaysMax && _connections.TryAdd(gateway, close);
        }
    }

    private bool IsCurrent(DomainNode gateway) =>
        config().Domain.Find(gateway.Id) is { Role: NodeRole.Gateway } now && now.PublicKey.Span.SequenceEqual(gateway.PublicKey.Span);

    private async Task<DomainNode?> AuthenticateAsync(Socket socket, SslStream tls, IPAddress peer, CancellationToken cancel)
    {
        var visit = _handshakes.Enter(peer);
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel, visit.Evicted);
        timeout.CancelAfter(PublishWire.Timeout);
        try
        {
            await Task.Yield();
            await socket.ReceiveAsync(Memory<byte>.Empty, timeout.Token);
            visit.HasSpoken = true;
            return await PublishWire.AuthenticateAsync(tls, config(), timeout.Token);
        }
        catch (Exception failure) when (TcpAcceptor.IsConnectionError(failure) && !cancel.IsCancellationRequested)
        {
            if (visit.IsEvicted) Count("made_room");
            else Reject("tls_handshake", peer, timeout.IsCancellationRequested ? "the TLS handshake timed out" : failure.Message);
            return null;
        }
        finally
        {
            visit.Leave();
        }
    }

    private void Reject(string reason, IPAddress peer, string detail)
    {
        Count(reason);
        _refused.Add(peer, detail);
    }

    private void Count(string reason) => _rejections.AddOrUpdate(reason, 1, static (_, count) => count + 1);
}
