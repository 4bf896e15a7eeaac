namespace Massif.Reb.Protocol;

/// <summary>The digest of a replica's state after a cut.</summary>
/// <param name="Height">The cut.</param>
/// <param name="State">The digest.</param>
public readonly record struct StateSample(ulong Height, Digest State);

/// <summary>Compares the states of the replicas, and decides who has diverged and whether this one may repair itself (T20, T21).</summary>
/// <remarks>A state is attested if f + 1 replicas have it after the same cut.</remarks>
/// <param name="self">This replica.</param>
/// <param name="quorums">The thresholds.</param>
public sealed class StateComparison(ReplicaId self, Quorums quorums)
{
    /// <summary>The most samples that are stored of one replica.</summary>
    public const int MaxSamples = 4;

    /// <summary>How long a repair waits for replicas that could still attest a second state, in milliseconds.</summary>
    public const int GraceMs = 10_000;

    /// <summary>The shortest time between two repairs, in milliseconds.</summary>
    public const int RepairIntervalMs = 600_000;

    private readonly StateSample[][] _samples = [.. Enumerable.Repeat<StateSample[]>([], quorums.Replicas)];
    private Instant? _divergedAt;
    private bool _isConclusive;
    private Instant _nextRepair;

    /// <summary>Gets this replica's samples, oldest first.</summary>
    public IReadOnlyList<StateSample> Own => _samples[self.Index];

    /// <summary>Gets whether the last comparison attested a state, and it was not this replica's.</summary>
    public bool HasDiverged => _divergedAt is not null;

    /// <summary>Gets whether two states were attested. The absence of a replica does not end that.</summary>
    public bool IsSplit { get; private set; }

    /// <summary>Gets the peers that differed at the last comparison, if it attested this replica's state.</summary>
    public ReplicaSet Differing { get; private set; }

    /// <summary>Gets when this replica should repair itself; null if it need not or must not.</summary>
    public Instant? RepairDue
    {
        get
        {
            if (IsSplit || _divergedAt is not { } since) return null;
            var due = _isConclusive ? since : since.PlusMilliseconds(GraceMs);
            return due < _nextRepair ? _nextRepair : due;
        }
    }

    /// <summary>Adds a sample of this replica.</summary>
    public void AddOwn(StateSample sample, Instant now) =>
        OnSamples(self, [.. Own.Where(own => own.Height < sample.Height).TakeLast(MaxSamples - 1), sample], now);

    /// <summary>Replaces the samples of a replica, and compares the newest cut that has an attested state.</summary>
    public void OnSamples(ReplicaId from, StateSample[] samples, Instant now)
    {
        _samples[from.Index] = samples;
        for (var i = Own.Count - 1; i >= 0; i--)
            if (TryCompare(Own[i], now)) return;
    }

    /// <summary>Notes that a repair begins, which makes this replica's samples obsolete.</summary>
    public void OnRepair(Instant now)
    {
        _samples[self.Index] = [];
        _divergedAt = null;
        _nextRepair = now.PlusMilliseconds(RepairIntervalMs);
    }

    private bool TryCompare(StateSample own, Instant now)
    {
        var holders = new Dictionary<Digest, ReplicaSet>();
        var sampled = default(ReplicaSet);
        foreach (var replica in ReplicaSet.FirstOf(quorums.Replicas))
        {
            foreach (var sample in _samples[replica.Index].Where(sample => sample.Height == own.Height).Take(1))
            {
                holders[sample.State] = holders.GetValueOrDefault(sample.State).With(replica);
                sampled = sampled.With(replica);
            }
        }

        var sizes = holders.Values.Select(set => set.Count).OrderDescending().Append(0).ToList();
        if (sizes[0] < quorums.OneCorrect) return false;
        _isConclusive = sizes[1] + quorums.Replicas - sampled.Count < quorums.OneCorrect;
        IsSplit = sizes[1] >= quorums.OneCorrect || (IsSplit && !_isConclusive);
        var isAttested = holders[own.State].Count >= quorums.OneCorrect;
        _divergedAt = isAttested ? null : _divergedAt ?? now;
        Differing = isAttested ? new(sampled.Bits & ~holders[own.State].Bits) : default;
        return true;
    }
}
