using System.Net;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Reb.Links;

/// <summary>
/// The links of one node to its neighbours: TCP with TLS 1.3, both sides authenticated against the domain description, one connection
/// per pair of nodes, or one for each uplink and for each machine of a paired edge. It transports frames and does not interpret them.
/// </summary>
/// <remarks>
/// The node must run <see cref="AcceptAsync"/>, <see cref="WatchAsync"/> and one <see cref="DialAsync"/> for each of <see
/// cref="Dialled"/>, and run them again when they end. <see cref="DomainDescription.Dials"/> decides which side of a pair connects.
/// Received frames go to the <see cref="ILinkObserver"/>. <see cref="TrySend"/>, <see cref="IsUp"/> and <see cref="Close"/> are
/// thread-safe and never wait. Memory per peer: <see cref="LinkOptions.QueueBytesMax"/> of waiting frames, one frame being received,
/// and 0.7 MiB of buffers. In addition, there are at most <see cref="LinkOptions.UnauthenticatedMax"/> unauthenticated connections.
/// </remarks>
public sealed class LinkManager : ILinks, IAsyncDisposable
{
    /// <summary>The memory of one connection of a link with uplinks, without its buffers: its queue, and a frame being received.</summary>
    public const int UplinkBytesMax = UplinkConnection.QueueBytesMax + Frames.MaxLength;

    private readonly LinkOptions _options;
    private readonly LinkHandshake _handshake;
    private readonly RefusalLog _refusals;
    private readonly LinkSlot[] _slots;
    private readonly LinkSlot?[] _seconds; // Of the second machines of paired edges; null for other nodes.
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskSet _running = new();
    private readonly Dictionary<DialTarget, LinkDialer> _dialers;
    private LinkListener? _listener;

    /// <summary>Prepares the links without opening anything.</summary>
    /// <param name="domain">The domain.</param>
    /// <param name="self">This node.</param>
    /// <param name="identity">The certificate and key of this node; the caller must not dispose of them before the links.</param>
    /// <param name="options">Limits and times.</param>
    /// <param name="observer">Receives frames and events.</param>
    public LinkManager(DomainDescription domain, NodeIndex self, NodeIdentity identity, LinkOptions options, ILinkObserver observer)
    {
        _options = options;
        _handshake = new(domain, self, identity, options, observer);
        _refusals = new(observer);
        _slots = [.. domain.Nodes.Select(node => new LinkSlot(node.Index, observer))];
        _seconds = [.. domain.Nodes.Select(node => node.Role == NodeRole.Edge ? new LinkSlot(node.Index, observer) : null)];
        _dialers = domain.Nodes.Where(node => node.Index != self && domain.Dials(self, node.Index))
            .SelectMany(node => DialersOf(node, domain.FeatureLevel)).ToDictionary(dialer => dialer.Target);
    }

    /// <summary>Gets the limits and times.</summary>
    public LinkOptions Options => _options;

    /// <summary>Gets the connections that this node opens.</summary>
    public IReadOnlyCollection<DialTarget> Dialled => _dialers.Keys;

    /// <summary>Gets the state of each connection over an uplink of this node.</summary>
    public IReadOnlyList<UplinkStatus> Uplinks => [.. _dialers.Values.Select(dialer => dialer.Status).OfType<UplinkStatus>()];

    /// <summary>Gets the address on which links are accepted; null before <see cref="Listen"/>.</summary>
    public IPEndPoint? ListenAddress => _listener?.Address;

    /// <summary>Gets how often each reason occurred.</summary>
    public IReadOnlyDictionary<LinkRefusal, long> Refusals => _refusals.Counts;

    /// <summary>Gets how many accepted connections are not authenticated yet.</summary>
    public int Unauthenticated => _listener?.Unauthenticated ?? 0;

    /// <summary>Opens the port of <see cref="LinkOptions.Listen"/>. Call it before each <see cref="AcceptAsync"/>.</summary>
    /// <exception cref="IOException">The port is in use, or the address is not on this machine.</exception>
    public void Listen() => _listener = new(_options.Listen!, _handshake, _options, _refusals, ServeAcceptedAsync);

    /// <summary>Accepts links until cancelled. When it completes, the observer knows that all of them are down.</summary>
    public Task AcceptAsync(CancellationToken cancel) => RunAsync(_listener!.RunAsync, cancel);

    /// <summary>Tries once to connect to a peer. Returns when the attempt has failed or the connection has ended.</summary>
    public Task DialAsync(DialTarget target, CancellationToken cancel) => RunAsync(_dialers[target].RunAsync, cancel);

    /// <summary>Checks all links once per Ping interval, until cancelled.</summary>
    public Task WatchAsync(CancellationToken cancel) => RunAsync(LookAfterLinksAsync, cancel);

    /// <summary>Waits until these links are disposed of.</summary>
    public Task WhenDisposedAsync(CancellationToken cancel) => RunAsync(static stop => Task.Delay(Timeout.Infinite, stop), cancel);

    /// <inheritdoc />
    /// <remarks>The frame includes its header (<see cref="Frames"/>), and its type does not belong to the links.</remarks>
    public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        // The peer would refuse an invalid frame and close the link, so the error is detected here.
        Invariant.Holds(frame.Length >= Frames.HeaderLength && Frames.TryReadHeader(frame.Span, out var header) is null
            && header.TotalLength == frame.Length && header.Type >= Frames.FirstOpaque);
        var slot = _slots[to.Value];
        var isSentToSecond = _seconds[to.Value]?.Current?.TrySend(frame) == true;
        if (slot.Current?.TrySend(frame) == true || isSentToSecond) return true;
        Interlocked.Increment(ref slot.Counters.Dropped);
        return false;
    }

    /// <inheritdoc />
    public bool IsUp(NodeIndex to) =>
        _slots[to.Value].Current is { IsClosed: false } || _seconds[to.Value]?.Current is { IsClosed: false };

    /// <inheritdoc />
    public byte MissingMachine(NodeIndex edge) => MissingMachineOf(OpenLinks(edge));

    /// <inheritdoc />
    /// <remarks>Frames go to both machines of a paired edge, so the higher cost counts.</remarks>
    public int CostOf(NodeIndex to) =>
        Math.Max(_slots[to.Value].Current?.Uplink?.Cost ?? 1, _seconds[to.Value]?.Current?.Uplink?.Cost ?? 1);

    /// <summary>Returns the feature level that a peer supports, or null if it is not connected.</summary>
    public PeerFeatures? FeaturesOf(DomainNode peer)
    {
        ArgumentNullException.ThrowIfNull(peer);
        if (OpenLinks(peer.Index) is not { Count: > 0 } links) return null;
        return new(peer.Id, links.Min(link => link.SupportedLevel), MissingMachineOf(links) is > 0 and var missing ? missing : null);
    }

    /// <inheritdoc />
    public void Close(NodeIndex to, string reason)
    {
        _slots[to.Value].Current?.Abort(reason);
        _seconds[to.Value]?.Current?.Abort(reason);
    }

    /// <summary>Returns the counters of a peer. Those of a paired edge are of both machines.</summary>
    public LinkStatus StatusOf(NodeIndex peer)
    {
        var status = _slots[peer.Value].Status;
        return _seconds[peer.Value]?.Status is { Connects: > 0 } second ? status.With(second) : status;
    }

    /// <summary>Closes everything that still runs. When it completes, the observer knows that all links are down.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_stop.IsCancellationRequested) return;
        await _stop.CancelAsync();
        await _running.WhenEmptyAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // Their callers got the exceptions.
        _listener?.Dispose();
        foreach (var slot in AllSlots) slot.Dispose();
        _stop.Dispose();
    }

    private IEnumerable<LinkSlot> AllSlots => _slots.Concat(_seconds.OfType<LinkSlot>());

    private List<IPeerLink> OpenLinks(NodeIndex peer) =>
        [.. new[] { _slots[peer.Value].Current, _seconds[peer.Value]?.Current }.OfType<IPeerLink>().Where(link => !link.IsClosed)];

    private static byte MissingMachineOf(List<IPeerLink> links) =>
        links is [{ PeerMachine: 1 or 2 } only] ? (byte)(3 - only.PeerMachine) : (byte)0;

    private IEnumerable<LinkDialer> DialersOf(DomainNode peer, int level)
    {
        var tags = _options.Uplinks.Index().Where(one => one.Item.Serves(peer.Id))
            .Select(one => (UplinkTag?)new UplinkTag((byte)one.Index, (ushort)one.Item.Cost)).ToList();
        // A single unmetered uplink needs only its local address, and level 1 allows no more than that.
        var isMulti = Feature.Uplinks.IsAt(level) && (tags.Count > 1 || tags.Exists(tag => tag?.Cost > 1));
        return (isMulti ? tags : [tags.FirstOrDefault()]).Select(tag =>
            new LinkDialer(peer, _handshake, _options, _refusals, _slots[peer.Index.Value], ServeAsync)
            {
                Tag = tag,
                IsOfMultiLink = isMulti,
            });
    }

    private Task RunAsync(Func<CancellationToken, Task> run, CancellationToken cancel)
    {
        ObjectDisposedException.ThrowIf(_stop.IsCancellationRequested, this);
        var running = RunUntilDisposedAsync(run, cancel);
        _running.Add(running);
        return running;
    }

    private async Task RunUntilDisposedAsync(Func<CancellationToken, Task> run, CancellationToken cancel)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancel, _stop.Token);
        await run(stop.Token);
    }

    private Task ServeAcceptedAsync(AuthenticatedConnection connection, CancellationToken cancel) => ServeAsync(connection, new(), cancel);

    private async Task ServeAsync(AuthenticatedConnection connection, LinkCounters ofUplink, CancellationToken cancel)
    {
        var slot = SlotOf(connection);
        var offence = await (connection.IsOfMultiLink
            ? slot.JoinAsync(connection, _options, ofUplink, cancel)
            : ServeAloneAsync(slot, connection, cancel));
        if (offence is { } reason) _refusals.Add(reason, connection.Remote, connection.Peer.Index, "");
    }

    private async Task<LinkRefusal?> ServeAloneAsync(LinkSlot slot, AuthenticatedConnection connection, CancellationToken cancel)
    {
        var link = new Link(connection, _options, slot.Counters);
        using var stopping = cancel.Register(() => link.Abort("this node is shutting down"));
        await slot.RunAsync(link);
        return link.Offence;
    }

    /// <summary>
    /// Returns the place of a connection. An edge that says to have one machine has one link, so a thief of its key cannot stay unnoticed
    /// beside it: each takes the link from the other.
    /// </summary>
    private LinkSlot SlotOf(AuthenticatedConnection connection)
    {
        var (first, second) = (_slots[connection.Peer.Index.Value], _seconds[connection.Peer.Index.Value]);
        if (connection.PeerMachine == 0) second?.Current?.Abort("this edge is not paired");
        return connection.PeerMachine == 2 && first.Current is not { PeerMachine: 0 } && second is not null ? second : first;
    }

    private async Task LookAfterLinksAsync(CancellationToken stop)
    {
        using var timer = new PeriodicTimer(_options.PingInterval, _options.Time); // One for all links, because it wakes the node.
        var before = _options.Now;
        while (await timer.WaitForNextTickAsync(stop))
        {
            var now = _options.Now;
            var weSlept = now - before > (_options.PingInterval + (_options.SilenceMax / 2)).TotalMilliseconds;
            before = now;
            foreach (var slot in AllSlots)
            {
                if (weSlept) slot.Current?.Forgive(now);
                slot.Current?.Tick(now);
            }
        }
    }
}
