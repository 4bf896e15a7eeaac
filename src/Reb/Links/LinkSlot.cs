using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>Counters of one peer over all its links. Written by the current link, read by any thread.</summary>
internal sealed class LinkCounters
{
    public long FramesIn;
    public long BytesIn;
    public long FramesOut;
    public long BytesOut;
    public long Dropped;
    public long Connects;
    public long PingsIn;
    public long Switches;
    public int OpenConnections;
}

/// <summary>
/// The slot for the link to one peer. There is at most one link, and a newer authenticated connection replaces the older one.
/// </summary>
internal sealed class LinkSlot(NodeIndex peer, ILinkObserver observer) : IDisposable
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly Lock _joining = new();
    private (MultiLink Link, Task Ended)? _multi;
    private IPeerLink? _newest;
    private volatile IPeerLink? _current;
    private volatile string? _lastError;

    public LinkCounters Counters { get; } = new();

    public IPeerLink? Current => _current;

    public LinkStatus Status
    {
        get
        {
            var link = _current; // Read only once, because another thread may change it.
            return new(
                peer,
                link is not null,
                link?.Remote ?? "",
                Volatile.Read(ref Counters.FramesIn),
                Volatile.Read(ref Counters.BytesIn),
                Volatile.Read(ref Counters.FramesOut),
                Volatile.Read(ref Counters.BytesOut),
                link?.QueuedBytes ?? 0,
                Volatile.Read(ref Counters.Dropped),
                Volatile.Read(ref Counters.Connects),
                Volatile.Read(ref Counters.PingsIn),
                _lastError)
            {
                Switches = Volatile.Read(ref Counters.Switches),
            };
        }
    }

    /// <summary>Records why there is no link.</summary>
    public void Error(string reason) => _lastError = reason;

    /// <summary>Replaces the old link with a new one and runs it until it ends. A carried one does not count as a connect.</summary>
    public async Task RunAsync(IPeerLink link, bool isCarried)
    {
        // A peer that connects again has lost the first connection, perhaps before this node detected it.
        Interlocked.Exchange(ref _newest, link)?.Abort("replaced by a newer connection");
        if (!await TryTakeTurnAsync(link)) return;
        try
        {
            _current = link; // Set before the observer is told, because the host may answer at once.
            if (!isCarried) Counters.Connects++;
            await TellAsync(() => observer.OnUpAsync(peer, link.PeerStartNonce), link);
            var reason = await link.RunAsync(observer.OnFrameAsync);
            _current = null;
            _lastError = reason;
            await TellAsync(() => observer.OnDownAsync(peer, reason), link);
        }
        finally
        {
            await link.DisposeAsync();
            Interlocked.CompareExchange(ref _newest, null, link);
            lock (_joining) _multi = _multi?.Link == link ? null : _multi; // Frees its frames.
            _turn.Release();
        }
    }

    /// <summary>Adds the connection of an uplink to the peer's link, or starts a new link with it, and runs it until it ends.</summary>
    /// <returns>The ended link of that one connection.</returns>
    public async Task<Link> JoinAsync(
        AuthenticatedConnection connection, LinkEpoch epoch, LinkOptions options, LinkCounters counters, CancellationToken cancel)
    {
        UplinkConnection? added;
        (MultiLink Link, Task Ended) multi;
        lock (_joining)
        {
            added = _multi?.Link.TryAdd(connection, counters);
            if (added is null)
            {
                var link = new MultiLink(connection, options, Counters, observer.OnSwitched);
                added = link.TryAdd(connection, counters)!;
                _multi = (link, RunAsync(link, connection.IsCarried));
            }

            multi = _multi!.Value;
        }

        using var stopping = cancel.Register(() => multi.Link.Abort("this node is shutting down"));
        using var ending = epoch.Bind(multi.Link, connection);
        await multi.Link.ServeAsync(added);
        if (multi.Link.IsClosed) await multi.Ended;
        return added.Link;
    }

    public void Dispose() => _turn.Dispose();

    // Waits until the observer knows that the old link is down. A link that is replaced while it waits ends at once. So a peer that
    // connects again and again has at most two links: the current and the newest.
    private async Task<bool> TryTakeTurnAsync(IPeerLink link)
    {
        try
        {
            await _turn.WaitAsync(link.Closed);
            return true;
        }
        catch (OperationCanceledException)
        {
            await link.DisposeAsync();
            return false;
        }
    }

    // A failure of the observer ends its link, but not the dialler or the listener.
    private async Task TellAsync(Func<ValueTask> tell, IPeerLink link)
    {
        try
        {
            await tell();
        }
        catch (Exception e)
        {
            _lastError = $"the receiver failed: {e.Message}";
            link.Abort(_lastError);
        }
    }
}
