using Massif.Events;

namespace Massif.Cli;

/// <summary>Reads back the events that one replica delivered and compares them with the lines that were sent.</summary>
internal sealed class DeliveryAudit(int lineBytesMax, bool isLive = false) : IDisposable
{
    private readonly SortedDictionary<string, LineDigest> _digests = new(StringComparer.Ordinal); // By edge.

    /// <summary>Gets the number of distinct delivered events that come from sent lines.</summary>
    public long Delivered { get; private set; }

    /// <summary>Gets all events, also those that the edge created itself.</summary>
    public SeenEvents Seen { get; } = new();

    /// <summary>Gets how many events were delivered again or out of order.</summary>
    public long Repeated => Seen.Repeated;

    /// <summary>Gets the number of events that the edge created itself.</summary>
    public long Internal { get; private set; }

    /// <summary>Gets the number of events marked late.</summary>
    public long Late { get; private set; }

    /// <summary>Adds the next event in the order of the replica.</summary>
    /// <param name="id">Its identity.</param>
    /// <param name="flags">Its flags; one that is replayed, or is not where lines are sent live, is a line sent.</param>
    /// <param name="isInternal">Whether it was born in the edge itself.</param>
    /// <param name="raw">The bytes as they arrived at the edge.</param>
    public void Add(EventId id, EventFlags flags, bool isInternal, ReadOnlySpan<byte> raw)
    {
        if (!Seen.Add(id)) return;
        if ((flags & EventFlags.Late) != 0) Late++;
        if (isInternal) Internal++;
        if ((flags & EventFlags.Replayed) == 0 != isLive || isInternal) return;
        Delivered++;
        if (!_digests.TryGetValue(id.Edge, out var digest)) _digests.Add(id.Edge, digest = new(lineBytesMax));
        digest.Add(raw);
    }

    /// <summary>Returns for each edge of which lines were delivered the digest over them, in the order of delivery.</summary>
    public IReadOnlyList<string> Digests() => [.. _digests.Values.Select(digest => digest.Current())];

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var digest in _digests.Values) digest.Dispose();
    }
}
