using System.Net;
using System.Net.Sockets;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>A connection that a node keeps open.</summary>
/// <param name="Peer">The peer.</param>
/// <param name="Uplink">The name of the uplink; null if the routing table alone decides.</param>
/// <param name="IsMetered">Whether the uplink is metered.</param>
public readonly record struct DialTarget(NodeIndex Peer, string? Uplink = null, bool IsMetered = false);

/// <summary>Connects to one peer over one uplink or none, trying the peer's addresses in turn.</summary>
internal sealed class LinkDialer(
    NodeIndex peer,
    LinkOptions options,
    RefusalLog refusals,
    LinkSlot slot,
    Func<AuthenticatedConnection, LinkCounters, CancellationToken, Task> serve)
{
    private readonly LinkCounters _counters = new(); // Of the uplink, if it is part of a MultiLink.
    private readonly NeighbourAddresses _names = new(Dns.GetHostAddressesAsync);
    private string? _lastUnreachable;
    private volatile bool _isConnected;

    /// <summary>Gets the uplink; null for none.</summary>
    public UplinkTag? Tag { get; init; }

    /// <summary>Gets whether the connections belong to a <see cref="MultiLink"/>.</summary>
    public bool IsOfMultiLink { get; init; }

    /// <summary>Gets what it connects.</summary>
    public DialTarget Target => new(peer, Uplink?.Name, Tag?.Cost > 1);

    /// <summary>Gets the state of the uplink; null without one.</summary>
    public UplinkStatus? Status
    {
        get
        {
            if (Uplink is not { } uplink) return null;
            var counters = IsOfMultiLink ? _counters : slot.Counters;
            var received = Volatile.Read(ref counters.BytesIn) + (Volatile.Read(ref counters.PingsIn) * Frames.HeaderLength);
            var isActive = _isConnected && slot.Current?.Uplink == Tag;
            return new(peer, uplink.Name, _isConnected, isActive, received, Volatile.Read(ref counters.BytesOut));
        }
    }

    private Uplink? Uplink => Tag is { } tag ? options.Uplinks[tag.Index] : null;

    /// <summary>Tries every address once. If a connection succeeds, returns when it ends.</summary>
    /// <exception cref="OperationCanceledException">Also if the epoch has ended, and no connection was carried over.</exception>
    public async Task RunAsync(LinkEpoch epoch, CancellationToken cancel)
    {
        using var inEpoch = CancellationTokenSource.CreateLinkedTokenSource(cancel, epoch.Ended);
        foreach (var address in epoch.Domain[peer].Addresses)
        {
            if (await ConnectAsync(epoch, address, inEpoch.Token) is not { } connection) continue;
            _lastUnreachable = null;
            _isConnected = true;
            await serve(connection with { Uplink = Tag }, _counters, cancel);
            _isConnected = false;
            inEpoch.Token.ThrowIfCancellationRequested();
        }
    }

    private async Task<AuthenticatedConnection?> ConnectAsync(LinkEpoch epoch, HostPort address, CancellationToken cancel)
    {
        using var late = new CancellationTokenSource(options.HandshakeTimeout, options.Time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel, late.Token);
        var local = Uplink?.Address;
        var socket = local is null
            ? new Socket(SocketType.Stream, ProtocolType.Tcp)
            : new Socket(local.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        socket.NoDelay = true;
        var connected = false;
        try
        {
            if (local is not null) await ConnectFromAsync(socket, local, address, limit.Token);
            else if (address.Address is { } ip) await socket.ConnectAsync(ip, address.Port, limit.Token);
            else await socket.ConnectAsync(address.Host, address.Port, limit.Token);
            connected = true;
            var announced = IsOfMultiLink ? Tag : null;
            return await epoch.Handshake.ConnectAsync(socket, epoch.Domain[peer], address.ToString(), announced, limit.Token);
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

    private async Task ConnectFromAsync(Socket socket, IPAddress local, HostPort address, CancellationToken cancel)
    {
        try
        {
            socket.Bind(new IPEndPoint(local, 0));
        }
        catch (SocketException e) when (e.SocketErrorCode == SocketError.AddressNotAvailable)
        {
            throw new IOException($"the local address {local} does not exist on this machine", e);
        }

        var remote = address.Address ?? await _names.NextAsync(address.Host, local.AddressFamily, cancel);
        if (remote?.AddressFamily != local.AddressFamily)
            throw new IOException($"it has no address of the same IP version as the local address {local}");
        await socket.ConnectAsync(remote, address.Port, cancel);
    }

    private string Describe(HostPort address) => Uplink is { } uplink ? $"{address} over uplink {uplink.Name}" : address.ToString();

    private void Refused(LinkRefusal reason, HostPort address, string detail)
    {
        slot.Error($"{Describe(address)}: {reason.Text()}{(detail.Length > 0 ? $" ({detail})" : "")}");
        refusals.Add(reason, Describe(address), peer, detail, Uplink?.Name);
    }

    // A peer is often down for a long time. This is logged once, and again only when something changes.
    private void Unreachable(HostPort address, string detail)
    {
        var text = $"{Describe(address)}: {detail}";
        slot.Error(text);
        if (text == _lastUnreachable) return;
        _lastUnreachable = text;
        refusals.Add(LinkRefusal.Unreachable, Describe(address), peer, detail, Uplink?.Name);
    }
}
