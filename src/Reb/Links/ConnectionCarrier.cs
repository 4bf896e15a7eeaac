using Massif.Domain;

namespace Massif.Reb.Links;

/// <summary>Carries connections from the link of one epoch to the link of the next (docs/internals/protocols/links.md).</summary>
/// <param name="options">Limits and times.</param>
/// <param name="observer">Receives the descriptions that peers show.</param>
/// <param name="refusals">Counts the connections that are rejected.</param>
/// <param name="current">Returns the newest epoch, once it has begun.</param>
internal sealed class ConnectionCarrier(
    LinkOptions options, ILinkObserver observer, RefusalLog refusals, Func<CancellationToken, Task<LinkEpoch>> current)
{
    private readonly Dictionary<(NodeIndex Peer, bool IsSecondMachine, byte? Uplink), CancellationTokenSource> _waiting = [];
    private readonly Lock _lock = new();

    /// <summary>Waits until both ends are in the next epoch, and compares their Hellos.</summary>
    /// <param name="connection">The connection.</param>
    /// <param name="link">Its link, which has ended with <see cref="Link.EndEpoch"/>.</param>
    /// <param name="ended">The epoch of that link.</param>
    /// <param name="cancel">Closes the connection.</param>
    /// <returns>The connection in the next epoch; null if it was closed.</returns>
    public async Task<AuthenticatedConnection?> CarryAsync(
        AuthenticatedConnection connection, Link link, LinkEpoch ended, CancellationToken cancel)
    {
        var (peer, key) = (connection.Peer, (connection.Peer.Index, connection.PeerMachine == 2, connection.Uplink?.Index));
        using var late = new CancellationTokenSource(options.EpochChangeTimeout, options.Time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel, late.Token);
        lock (_lock)
        {
            // One for each machine and uplink, so that a peer cannot accumulate waiting connections.
            if (_waiting.Remove(key, out var older)) _ = older.CancelAsync();
            _waiting.Add(key, limit);
        }

        try
        {
            if (await ResumeAsync(connection, link, ended, limit.Token) is { } resumed) return resumed;
        }
        catch (LinkRefusedException e)
        {
            refusals.Add(e.Reason, connection.Remote, peer.Index, e.Detail);
        }
        catch (Exception e) when (e is OperationCanceledException or IOException or System.Net.Sockets.SocketException)
        {
            if (late.IsCancellationRequested) refusals.Add(LinkRefusal.HandshakeTimeout, connection.Remote, peer.Index, "epoch change");
        }
        finally
        {
            lock (_lock)
            {
                if (_waiting.GetValueOrDefault(key) == limit) _waiting.Remove(key);
            }
        }

        await connection.Tls.DisposeAsync();
        return null;
    }

    private async Task<AuthenticatedConnection?> ResumeAsync(
        AuthenticatedConnection connection, Link link, LinkEpoch ended, CancellationToken cancel)
    {
        var end = await link.ReadEndAsync(cancel);
        cancel.ThrowIfCancellationRequested();
        if (end is null) return link.Offence is { } offence ? throw new LinkRefusedException(offence, "") : null;
        if (!ended.Next.IsCompleted && SignedText.TryParse(end.Description.Span, out var description))
            observer.OnDescriptions(new(connection.Peer.Index, connection.Peer.PublicKey, [description]));
        await ended.Next.WaitAsync(cancel);
        var next = await current(cancel);
        return connection.IsValidIn(next.Domain) ? await next.Handshake.ResumeAsync(connection, end.Unread, cancel) : null;
    }
}

/// <summary>The end of an epoch in the stream of a peer.</summary>
/// <param name="Description">The signed description that the peer continues with; empty if it only responds.</param>
/// <param name="Unread">The bytes after it that have already been received.</param>
internal sealed record PeerEpochEnd(ReadOnlyMemory<byte> Description, byte[] Unread);
