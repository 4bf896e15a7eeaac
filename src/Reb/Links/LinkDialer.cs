using System.Net.Sockets;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>Connects to one peer, trying its addresses in turn.</summary>
internal sealed class LinkDialer(
    DomainNode peer,
    LinkHandshake handshake,
    LinkOptions options,
    RefusalLog refusals,
    LinkSlot slot,
    Func<AuthenticatedConnection, CancellationToken, Task> serve)
{
    private string? _lastUnreachable;

    /// <summary>Tries every address once. If a connection succeeds, returns when it ends.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        foreach (var address in peer.Addresses)
        {
            if (await ConnectAsync(address, cancel) is not { } connection) continue;
            _lastUnreachable = null;
            await serve(connection, cancel);
            cancel.ThrowIfCancellationRequested();
        }
    }

    private async Task<AuthenticatedConnection?> ConnectAsync(HostPort address, CancellationToken cancel)
    {
        using var late = new CancellationTokenSource(options.HandshakeTimeout, options.Time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel, late.Token);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        var connected = false;
        try
        {
            if (address.Address is { } ip) await socket.ConnectAsync(ip, address.Port, limit.Token);
            else await socket.ConnectAsync(address.Host, address.Port, limit.Token);
            connected = true;
            return await handshake.ConnectAsync(socket, peer, address.ToString(), limit.Token);
        }
        catch (LinkRefusedException e)
        {
            Refused(e.Reason, address, e.Detail);
        }
        catch (Exception e) when (e is SocketException or IOException or OperationCanceledException && !cancel.IsCancellationRequested)
        {
            var isLate = limit.IsCancellationRequested;
            if (!connected) Unreachable(address, isLate ? "timed out" : e.Message);
            else if (isLate) Refused(LinkRefusal.HandshakeTimeout, address, "");
            else Refused(LinkRefusal.HandshakeFailed, address, e.Message);
        }
        catch
        {
            socket.Dispose();
            cancel.ThrowIfCancellationRequested(); // Errors while the node stops are not failures.
            throw;
        }

        socket.Dispose();
        return null;
    }

    private void Refused(LinkRefusal reason, HostPort address, string detail)
    {
        slot.Trouble($"{address}: {reason.Text()}{(detail.Length > 0 ? $" ({detail})" : "")}");
        refusals.Add(reason, address.ToString(), peer.Index, detail);
    }

    // A peer is often down for a long time. This is logged once, and again only when something changes.
    private void Unreachable(HostPort address, string detail)
    {
        var text = $"{address}: {detail}";
        slot.Trouble(text);
        if (text == _lastUnreachable) return;
        _lastUnreachable = text;
        refusals.Add(LinkRefusal.Unreachable, address.ToString(), peer.Index, detail);
    }
}
