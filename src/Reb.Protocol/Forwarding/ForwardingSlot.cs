namespace Massif.Reb.Protocol;

/// <summary>What replicas said about one position of an output.</summary>
internal sealed class ForwardingSlot(int replicas)
{
    private readonly Digest?[] _said = new Digest?[replicas];
    private readonly List<Digest> _items = [];
    private ReplicaSet _senders;

    /// <summary>Gets whether any replica has named a digest.</summary>
    public bool IsNamed { get; private set; }

    /// <summary>Returns whether a replica has named a digest.</summary>
    public bool IsNamedBy(ReplicaId replica) => _said[replica.Index] is not null;

    /// <summary>Notes the digest that a replica names. The first one counts.</summary>
    public Verdict Name(ReplicaId from, in Digest digest)
    {
        ref var said = ref _said[from.Index];
        if (said is { } before) return before == digest ? Verdict.Duplicate : Verdict.Equivocation;
        (said, IsNamed) = (digest, true);
        return Verdict.Accepted;
    }

    /// <summary>Notes an item that arrived; one per replica is kept.</summary>
    public Verdict Take(ReplicaId from, in Digest digest)
    {
        if (_senders.Contains(from) || _items.Contains(digest)) return Verdict.Duplicate;
        _senders = _senders.With(from);
        _items.Add(digest);
        return Verdict.Accepted;
    }

    /// <summary>Returns whether the item with this digest is here.</summary>
    public bool Has(in Digest digest) => _items.Contains(digest);

    /// <summary>Returns the digest that so many replicas name alike; null if there is none yet (F4).</summary>
    public Digest? Attested(int needed)
    {
        foreach (var said in _said)
        {
            if (said is not { } digest) continue;
            var count = 0;
            foreach (var other in _said) count += other == digest ? 1 : 0;
            if (count >= needed) return digest;
        }

        return null;
    }

    /// <summary>Makes room for the next position.</summary>
    public void Clear()
    {
        Array.Clear(_said);
        _items.Clear();
        (_senders, IsNamed) = (default, false);
    }
}
