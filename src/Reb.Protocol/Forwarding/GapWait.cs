namespace Massif.Reb.Protocol;

/// <summary>How long a gateway waits for replicas that are silent about what f + 1 others have deleted (F7).</summary>
/// <remarks>
/// Retention leaves many holes in a row. If the wait began anew at each of them, one silent replica would hold up the output
/// for minutes. So each replica has one wait for the whole series, and only its own silence uses that up.
/// </remarks>
internal sealed class GapWait(int replicas, ForwardingOptions options)
{
    private readonly long[] _usedMs = new long[replicas];
    private readonly Instant[] _renewedAt = new Instant[replicas]; // From then on it has its whole wait again.
    private readonly long[] _silentMs = new long[replicas]; // At the present position.
    private ReplicaSet _silent;
    private Instant? _since;

    /// <summary>Notes which replicas the gateway is waiting for at the present position.</summary>
    public void Watch(ReplicaSet silent, Instant now)
    {
        if (_since is null) Begin(now);
        foreach (var replica in _silent) _silentMs[replica.Index] = (now.Nanoseconds - _since!.Value.Nanoseconds) / 1_000_000;
        _silent = silent;
    }

    /// <summary>Returns whether a replica has used up its wait at earlier gaps.</summary>
    public bool IsUsedUp(ReplicaId replica) => _usedMs[replica.Index] == options.GapMs;

    /// <summary>Returns when the wait at the present position ends.</summary>
    /// <param name="leastMs">The shortest wait in milliseconds.</param>
    public Instant End(long leastMs)
    {
        var waitMs = leastMs;
        foreach (var replica in _silent) waitMs = Math.Max(waitMs, options.GapMs - _usedMs[replica.Index]);
        return _since!.Value.PlusMilliseconds(waitMs);
    }

    /// <summary>The present position is left out. A replica that responded within a time-out has used none of its wait.</summary>
    public void OnGap(Instant now)
    {
        foreach (var replica in ReplicaSet.FirstOf(replicas))
        {
            var i = replica.Index;
            if (_silentMs[i] <= options.TimeOutMaxMs && !_silent.Contains(replica)) continue;
            _usedMs[i] = Math.Min(_usedMs[i] + _silentMs[i], options.GapMs);
            _renewedAt[i] = now.PlusMilliseconds(options.SuspicionMs);
        }
    }

    /// <summary>A forwarded item earns back one time-out. With more, a liar could buy a whole wait per item.</summary>
    public void OnSupplied(ReplicaId replica) => _usedMs[replica.Index] = Math.Max(0, _usedMs[replica.Index] - options.TimeOutMs);

    /// <summary>The gateway no longer waits at the present position.</summary>
    public void Forget() => (_since, _silent) = (null, default);

    private void Begin(Instant now)
    {
        _since = now;
        Array.Clear(_silentMs);
        for (var i = 0; i < replicas; i++)
            if (now >= _renewedAt[i]) _usedMs[i] = 0;
    }
}
