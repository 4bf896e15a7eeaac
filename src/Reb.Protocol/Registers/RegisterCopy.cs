namespace Massif.Reb.Protocol;

/// <summary>Copies the registers from the other replicas, page by page: rule Q9 of docs/internals/protocols/registers.md.</summary>
public sealed class RegisterCopy
{
    private const int RetransmitMs = 500;
    private const int PauseMs = 30; // Between the pages of one replica, which limits the signature checks that it can cause.

    private readonly Quorums _quorums;
    private readonly RegisterStore _store;
    private readonly IRegisterReplicaEffects _effects;
    private readonly List<Source> _unfinished = [];
    private readonly Dictionary<Digest, ReplicaSet> _unverified = [];
    private int _finishedReady;

    /// <summary>Begins a copy. The first requests are due at once.</summary>
    public RegisterCopy(Quorums quorums, ReplicaId self, RegisterStore store, ulong nonce, IRegisterReplicaEffects effects, Instant now)
    {
        (_quorums, _store, _effects) = (quorums, store, effects);
        foreach (var other in ReplicaSet.FirstOf(quorums.Replicas).Without(self))
            _unfinished.Add(new(other) { Request = new(nonce, null), Due = now });
    }

    /// <summary>Gets the replica that was the only one in the previous epoch, whose values need no second witness.</summary>
    public ReplicaId? SolePredecessor { get; init; }

    /// <summary>Gets whether a quorum of ready replicas, or else every other replica, has sent all its pages.</summary>
    public bool IsDone => _finishedReady >= _quorums.Intersecting || _unfinished.Count == 0;

    /// <summary>Gets when <see cref="OnDeadline"/> is due.</summary>
    public Instant? NextDeadline => IsDone ? null : _unfinished.Min(source => source.Due);

    /// <summary>Sends the requests that are due.</summary>
    public void OnDeadline(Instant now)
    {
        foreach (var source in _unfinished.Where(source => now >= source.Due))
        {
            (source.Due, source.WasAsked) = (now.PlusMilliseconds(RetransmitMs), true);
            _effects.Send(source.Replica, source.Request);
        }
    }

    /// <summary>Processes a page.</summary>
    public void OnPage(ReplicaId from, RegisterPage page, Instant now, long wall)
    {
        if (_unfinished.Find(one => one.Replica == from) is not { WasAsked: true } source || page.Id != source.Request.Id) return;
        foreach (var value in page.Values) Merge(from, value, wall);
        source.IsReady &= page.IsReady;
        source.Values += page.Values.Count;

        // Registers come and go during the copy, but only a faulty replica sends twice the capacity.
        if (page.Values.Count == RegisterPage.ValuesMax && source.Values < 2 * _store.Capacity)
        {
            source.Request = new(unchecked(page.Id + 1), page.Values[^1].Key);
            (source.Due, source.WasAsked) = (now.PlusMilliseconds(PauseMs), false);
            return;
        }

        _unfinished.Remove(source);
        if (source.IsReady) _finishedReady++;
    }

    private void Merge(ReplicaId from, SignedRegister value, long wall)
    {
        var held = _store.Find(value.Key);
        if (!value.IsAfter(held)) return;

        // An expired value needs witnesses to take a place, so that one replica cannot fill the store with replays.
        var isProven = (held is not null || value.Value.Expires > wall) && _effects.Verify(value);
        if (!isProven && from != SolePredecessor)
        {
            var witnesses = _unverified[value.Id] = _unverified.GetValueOrDefault(value.Id).With(from);
            if (witnesses.Count < _quorums.OneCorrect) return; // Q7
        }

        if (held is null && _store.Count >= _store.Capacity) _effects.Count(RegisterError.Full);
        else _effects.Persist(_store.Put(value, wall));
    }

    private sealed record Source(ReplicaId Replica)
    {
        public RegisterPageRequest Request { get; set; }

        public Instant Due { get; set; }

        public bool WasAsked { get; set; }

        public bool IsReady { get; set; } = true;

        public int Values { get; set; }
    }
}
