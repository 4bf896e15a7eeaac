namespace Massif.Reb.Protocol;

/// <summary>Tracks the credit that replicas have granted to one bulk incarnation, and admits its batches in order (R15).</summary>
/// <remarks>
/// As with a TCP receive window, a credit counts from a position in the stream. A lost, late or repeated STATUS therefore never adds
/// credit, and no timeout is needed.
/// </remarks>
public sealed class ArchiveCredit
{
    /// <summary>The credit of a replica without an archive.</summary>
    public const long Unlimited = long.MaxValue;

    /// <summary>The credit in bytes before a replica's first STATUS, which it sends only for incarnations that it knows.</summary>
    public const long Initial = 64 * 1024;

    private const int BatchOverheadBytes = 512; // The votes and the delivery record in the journal.
    private const int History = 4_096; // A replica that is more batches behind grants no new credit.

    private readonly Quorums _quorums;
    private readonly long[] _limits; // By replica: batches that start below this offset may be sent.
    private readonly long[] _offsets = new long[History]; // Where the latest admitted batches start.
    private readonly ulong _first;
    private long _end;

    internal ArchiveCredit(Quorums quorums, ulong oldest)
    {
        (_quorums, _first, Admitted) = (quorums, oldest, oldest - 1);
        _limits = new long[quorums.Replicas];
        Array.Fill(_limits, Initial);
    }

    /// <summary>Gets the highest seq that may be sent.</summary>
    internal ulong Admitted { get; private set; }

    /// <summary>Gets whether enough replicas have room for another batch.</summary>
    internal bool HasRoom
    {
        get
        {
            var granting = 0;
            foreach (var limit in _limits)
                if (_end < limit) granting++;
            return granting >= _quorums.Available;
        }
    }

    /// <summary>A replica has room for this many bytes of the batches after a seq.</summary>
    internal void Grant(ReplicaId from, ulong after, long bytes)
    {
        if (bytes == Unlimited) _limits[from.Index] = Unlimited;
        else _limits[from.Index] = OffsetAfter(after) is { } offset ? offset + Math.Min(bytes, Unlimited - offset) : 0;
    }

    /// <summary>Admits batches up to a seq while there is room, and returns whether it is admitted. Released ones are free.</summary>
    internal bool TryAdmit(ulong seq, ulong released, Func<ulong, int> bytesOf)
    {
        while (Admitted < seq && (Admitted < released || HasRoom))
        {
            _offsets[++Admitted % History] = _end;
            if (Admitted > released) _end += bytesOf(Admitted) + BatchOverheadBytes;
        }

        return Admitted >= seq;
    }

    private long? OffsetAfter(ulong seq)
    {
        if (seq >= Admitted) return _end;
        var next = Math.Max(seq + 1, _first);
        return next + History > Admitted ? _offsets[next % History] : null;
    }
}
