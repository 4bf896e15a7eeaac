using System.Diagnostics.CodeAnalysis;
using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>One epoch of a node's links. A link belongs to exactly one; only its connection can outlive it. Thread-safe.</summary>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "See the field.")]
internal sealed class LinkEpoch(DomainDescription domain, LinkHandshake handshake)
{
    private readonly CancellationTokenSource _ended = new(); // Not disposed: it has no timer, and connections may still use it.
    private readonly TaskCompletionSource _begun = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _empty = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<LinkEpoch> _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _lock = new();
    private byte[] _endFrame = [];
    private int _connections;

    public DomainDescription Domain => domain;

    public LinkHandshake Handshake => handshake;

    /// <summary>Gets a task that completes when the host is in this epoch.</summary>
    public Task Begun => _begun.Task;

    public CancellationToken Ended => _ended.Token;

    /// <summary>Gets the epoch that follows, once this one ends.</summary>
    public Task<LinkEpoch> Next => _next.Task;

    public void Begin() => _begun.TrySetResult();

    /// <summary>Admits a connection, which must call <see cref="Leave"/> when its link is down. Returns false after the end.</summary>
    public bool TryEnter()
    {
        lock (_lock)
        {
            if (Next.IsCompleted) return false;
            _connections++;
            return true;
        }
    }

    public void Leave()
    {
        lock (_lock)
        {
            if (--_connections == 0 && Next.IsCompleted) _empty.TrySetResult();
        }
    }

    /// <summary>Ends all links. When it completes, the observer knows that they are down. It waits for no peer.</summary>
    /// <param name="next">The epoch that follows.</param>
    /// <param name="description">The signed description with which this one ends, for peers that are behind; empty if unknown.</param>
    public async Task EndAsync(LinkEpoch next, ReadOnlyMemory<byte> description)
    {
        _endFrame = Frames.Make(Frames.EpochEnd, description.Span);
        lock (_lock)
        {
            _next.SetResult(next);
            if (_connections == 0) _empty.TrySetResult();
        }

        await _ended.CancelAsync();
        await _empty.Task;
    }

    /// <summary>Ends the link of a connection with this epoch, and retains the connection if it is valid in the next one.</summary>
    public CancellationTokenRegistration Bind(IPeerLink link, AuthenticatedConnection connection) => Ended.Register(() =>
    {
        if (connection.IsValidIn(Next.Result.Domain)) link.EndEpoch(_endFrame);
        else link.Abort("the epoch has ended");
    });
}
