using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Massif.Tests.Support;

/// <summary>A TCP proxy in front of a test's own server. It records all traffic, and can insert bytes into a connection.</summary>
public sealed class RecordingProxy : IAsyncDisposable
{
    private readonly TcpListener _listener = new(OwnAddress.Value, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentQueue<(bool IsToServer, byte[] Bytes)> _seen = [];
    private readonly Task _accepting;
    private byte[]? _splice;

    public RecordingProxy(IPEndPoint server)
    {
        _listener.Start();
        _accepting = AcceptAsync(server);
    }

    public IPEndPoint Address => (IPEndPoint)_listener.LocalEndpoint;

    public IEnumerable<byte[]> Requests => _seen.Where(one => one.IsToServer).Select(one => one.Bytes);

    public bool Saw(string text) =>
        _seen.OrderBy(one => one.IsToServer).SelectMany(one => one.Bytes).ToArray().AsSpan()
            .IndexOf(System.Text.Encoding.UTF8.GetBytes(text)) >= 0;

    /// <summary>Inserts bytes before the next ones that a client sends.</summary>
    public void Splice(byte[] bytes) => Volatile.Write(ref _splice, bytes);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _listener.Dispose();
        _stop.Dispose();
    }

    private async Task AcceptAsync(IPEndPoint server)
    {
        while (true) _ = ServeAsync(await _listener.AcceptTcpClientAsync(_stop.Token), server, _stop.Token);
    }

    private async Task ServeAsync(TcpClient accepted, IPEndPoint address, CancellationToken cancel)
    {
        using var client = accepted;
        using var server = new TcpClient();
        await server.ConnectAsync(address, cancel);
        await Task.WhenAny(CopyAsync(client, server, true, cancel), CopyAsync(server, client, false, cancel));
    }

    private async Task CopyAsync(TcpClient from, TcpClient to, bool isToServer, CancellationToken cancel)
    {
        var buffer = new byte[1 << 16];
        while (await from.GetStream().ReadAsync(buffer, cancel) is > 0 and var count)
        {
            _seen.Enqueue((isToServer, buffer[..count]));
            if (isToServer && Interlocked.Exchange(ref _splice, null) is { } extra) await to.GetStream().WriteAsync(extra, cancel);
            await to.GetStream().WriteAsync(buffer.AsMemory(0, count), cancel);
        }
    }
}
