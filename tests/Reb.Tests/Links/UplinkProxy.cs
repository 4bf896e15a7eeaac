using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Massif.Configuration;

namespace Massif.Reb.Tests.Links;

/// <summary>A TCP proxy on loopback that can freeze or reset the connections from one source address.</summary>
internal sealed class UplinkProxy : IDisposable
{
    private readonly TcpListener _listener = new(OwnAddress.AnyPort);
    private readonly ConcurrentDictionary<IPAddress, TaskCompletionSource> _frozen = new();
    private readonly ConcurrentBag<(IPAddress From, Socket Socket)> _sockets = [];

    public UplinkProxy(IPEndPoint target)
    {
        _listener.Start();
        Address = new(OwnAddress.Value.ToString(), ((IPEndPoint)_listener.LocalEndpoint).Port);
        _ = AcceptAsync(target);
    }

    public HostPort Address { get; }

    /// <summary>Gets the addresses from which connections came.</summary>
    public IEnumerable<IPAddress> Sources => _sockets.Select(one => one.From).Distinct();

    /// <summary>Holds back everything in both directions, including the end of a connection.</summary>
    public void Freeze(IPAddress from) => _frozen.TryAdd(from, new(TaskCreationOptions.RunContinuationsAsynchronously));

    public void Thaw(IPAddress from)
    {
        if (_frozen.TryRemove(from, out var gate)) gate.SetResult();
    }

    public void Reset(IPAddress from)
    {
        foreach (var (_, socket) in _sockets.Where(one => one.From.Equals(from))) socket.Dispose();
    }

    public void Dispose()
    {
        _listener.Dispose();
        foreach (var (_, socket) in _sockets) socket.Dispose();
        foreach (var from in _frozen.Keys) Thaw(from);
    }

    private async Task AcceptAsync(IPEndPoint target)
    {
        while (true) _ = ServeAsync(await _listener.AcceptSocketAsync(), target);
    }

    private async Task ServeAsync(Socket accepted, IPEndPoint target)
    {
        using var client = accepted;
        using var server = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        var from = ((IPEndPoint)client.RemoteEndPoint!).Address;
        client.NoDelay = true;
        _sockets.Add((from, client));
        await server.ConnectAsync(target);
        await Task.WhenAny(CopyAsync(from, client, server), CopyAsync(from, server, client));
        await GateOf(from);
    }

    private async Task CopyAsync(IPAddress from, Socket source, Socket destination)
    {
        var buffer = new byte[16 * 1024];
        await using var output = new NetworkStream(destination);
        while (await source.ReceiveAsync(buffer.AsMemory()) is > 0 and var count)
        {
            await GateOf(from);
            await output.WriteAsync(buffer.AsMemory(0, count));
        }
    }

    private Task GateOf(IPAddress from) => _frozen.GetValueOrDefault(from)?.Task ?? Task.CompletedTask;
}
