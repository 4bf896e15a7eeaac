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

    /// <summary>The reason with which a link goes down if its connection stays open for the next epoch.</summary>
    public const string Carried = Link.Carried;

    private readonly NodeIndex _self;
    private readonly NodeIdentity _identity;
    private readonly LinkOptions _options;
    private readonly ILinkObserver _observer;
    private readonly RefusalLog _refusals;
    private readonly ConnectionCarrier _carrier;
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskSet _running = new();

    // Replaced as a whole in each epoch.
    private volatile LinkSlot[] _slots = [];
    private volatile LinkSlot?[] _seconds = []; // Of the second machines of paired edges; null for other nodes.
    private volatile Dictionary<DialTarget, LinkDialer> _dialers = [];
    private volatile LinkEpoch _epoch;
    private LinkListener? _listener;

    /// <summary>Prepares the links without opening anything.</summary>
    /// <param name="domain">The domain.</param>
    /// <param name="self">This node.</param>
    /// <param name="identity">The certificate and key of this node; the caller must not dispose of them before the links.</param>
    /// <param name="options">Limits and times.</param>
    /// <param name="observer">Receives frames and events.</param>
    public LinkManager(DomainDescription domain, NodeIndex self, NodeIdentity identity, LinkOptions options, ILinkObserver observer)
    {
        (_self, _identity, _options, _observer) = (self, identity, options, observer);
        _refusals = new(observer);
        _carrier = new(options, observer, _refusals, CurrentAsync);
        _epoch = Prepare(domain);
        _epoch.Begin();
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
    public void Listen() => _listener = new(_options.Listen!, CurrentAsync, _options, _refusals, ServeAcceptedAsync);

    /// <summary>Accepts links until cancelled. When it completes, the observer knows that all of them are down.</summary>
    public Task AcceptAsync(CancellationToken cancel) => RunAsync(_listener!.RunAsync, cancel);

    /// <summary>Tries once to connect to a peer. Returns when the attempt has failed or the connection has ended.</summary>
    public Task DialAsync(DialTarget target, CancellationToken cancel) => RunAsync(stop => DialOnceAsync(target, stop), cancel);

    /// <summary>Checks all links once per Ping interval, until cancelled.</summary>
    public Task WatchAsync(CancellationToken cancel) => RunAsync(LookAfterLinksAsync, cancel);

    /// <summary>
    /// Ends all links. When it completes, the observer knows that they are down, and none comes up before <see cref="BeginEpoch"/>.
    /// From feature level 3, the connections of peers that are unchanged in <paramref name="next"/> stay open.
    /// </summary>
    public Task EndEpochAsync(DomainDescription next)
    {
        var ended = _epoch;
        _epoch = Prepare(next);
        return ended.EndAsync(_epoch, _options.DescriptionAfter(ended.Domain.Epoch) ?? default);
    }

    /// <summary>Allows links in the epoch that was passed to <see cref="EndEpochAsync"/>.</summary>
    public void BeginEpoch() => _epoch.Begin();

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
    public bool IsNearlyFull(NodeIndex to) => _slots[to.Value].Current is { } link
        && (link.QueuedBytes >= _options.QueueBytesMax / 4 * 3 || link.QueuedFrames >= _options.QueueFramesMax / 4 * 3);

    /// <inheritdoc />
    public bool IsUp(NodeIndex to) =>
        _slots[to.Value].Current is { IsClosed: false } || _seconds[to.Value]?.Current is { IsClosed: false };

    /// <inheritdoc />
    public bool IsConnected(NodeIndex to) => Volatile.Read(ref _slots[to.Value].Counters.OpenConnections) > 0;

    /// <inheritdoc />
    public string? VersionErrorOf(NodeIndex peer) => _refusals.VersionErrorOf(peer);

    /// <inheritdoc />
    public byte MissingMachine(NodeIndex edge) => MissingMachineOf(OpenLinks(edge));

    /// <inheritdoc />
    /// <remarks>Frames go to both machines of a paired edge, so the higher cost counts.</remarks>
    public int CostOf(NodeIndex to) =>
        Math.Max(_slots[to.Value].Current?.Uplink?.Cost ?? 1, _seconds[to.Value]?.Current?.Uplink?.Cost ?? 1);

    /// <summary>Returns the feature level that a peer supports, or null if it is not connected.</summary>
    public PeerFeatures? FeaturesOf(DomainNode peer)
    {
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

    /// <summary>Adds what the nodes of an epoch need. Positions never change, so slots and dialers stay, with their counters.</summary>
    private LinkEpoch Prepare(DomainDescription domain)
    {
        var added = domain.Nodes.Skip(_slots.Length).ToList();
        _seconds = [.. _seconds, .. added.Select(node => node.Role == NodeRole.Edge ? new LinkSlot(node.Index, _observer) : null)];
        _slots = [.. _slots, .. added.Select(node => new LinkSlot(node.Index, _observer))];
        _dialers = domain.Nodes.Where(node => node.Index != _self && domain.Dials(_self, node.Index))
            .SelectMany(node => DialersOf(node, domain.FeatureLevel))
            .Select(one => _dialers.GetValueOrDefault(one.Target) is { } old && old.IsOfMultiLink == one.IsOfMultiLink ? old : one)
            .ToDictionary(dialer => dialer.Target);
        return new(domain, new(domain, _self, _identity, _options, _observer));
    }

    private async Task<LinkEpoch> CurrentAsync(CancellationToken cancel)
    {
        var epoch = _epoch;
        await epoch.Begun.WaitAsync(cancel);
        return epoch;
    }

    private async Task DialOnceAsync(DialTarget target, CancellationToken cancel)
    {
        while (true)
        {
            var epoch = await CurrentAsync(cancel);
            try
            {
                if (_dialers.TryGetValue(target, out var dialer)) await dialer.RunAsync(epoch, cancel);
                else await epoch.Next.WaitAsync(cancel);
                if (!epoch.Next.IsCompleted) return;
            }
            catch (OperationCanceledException) when (epoch.Next.IsCompleted && !cancel.IsCancellationRequested)
            {
                // A new epoch gets a new attempt, without backoff.
            }
        }
    }

    private IEnumerable<LinkDialer> DialersOf(DomainNode peer, int level)
    {
        var tags = _options.Uplinks.Index().Where(one => one.Item.Serves(peer.Id))
            .Select(one => (UplinkTag?)new UplinkTag((byte)one.Index, (ushort)one.Item.Cost)).ToList();
        // A single unmetered uplink needs only its local address, and level 1 allows no more than that.
        var isMulti = Feature.Uplinks.IsAt(level) && (tags.Count > 1 || tags.Exists(tag => tag?.Cost > 1));
        return (isMulti ? tags : [tags.FirstOrDefault()]).Select(tag =>
            new LinkDialer(peer.Index, _options, _refusals, _slots[peer.Index.Value], ServeAsync)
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
        var counters = _slots[connection.Peer.Index.Value].Counters;
        _refusals.OnConnected(connection.Peer.Index);
        Interlocked.Increment(ref counters.OpenConnections);
        try
        {
            await ServeEpochsAsync(connection, ofUplink, cancel);
        }
        finally
        {
            Interlocked.Decrement(ref counters.OpenConnections);
        }
    }

    /// <summary>Runs a link on a connection in each epoch, until the connection ends.</summary>
    private async Task ServeEpochsAsync(AuthenticatedConnection first, LinkCounters ofUplink, CancellationToken cancel)
    {
        for (var connection = first; connection is not null;)
        {
            var epoch = _epoch;
            if (connection.Domain != epoch.Domain || !epoch.TryEnter())
            {
                await connection.Tls.DisposeAsync(); // The epoch has ended during the handshake.
                return;
            }

            Link link;
            try
            {
                var slot = SlotOf(connection);
                link = await (connection.IsOfMultiLink
                    ? slot.JoinAsync(connection, epoch, _options, ofUplink, cancel)
                    : ServeAloneAsync(slot, connection, epoch, cancel));
            }
            finally
            {
                epoch.Leave();
            }

            if (!link.IsCarried && link.Offence is { } reason) _refusals.Add(reason, connection.Remote, connection.Peer.Index, "");
            connection = link.IsCarried ? await _carrier.CarryAsync(connection, link, epoch, cancel) : null;
        }
    }

    private async Task<Link> ServeAloneAsync(LinkSlot slot, AuthenticatedConnection connection, LinkEpoch epoch, CancellationToken cancel)
    {
        var link = new Link(connection, _options, slot.Counters);
        using var stopping = cancel.Register(() => link.Abort("this node is shutting down"));
        using var ending = epoch.Bind(link, connection);
        await slot.RunAsync(link, connection.IsCarried);
        return link;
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
