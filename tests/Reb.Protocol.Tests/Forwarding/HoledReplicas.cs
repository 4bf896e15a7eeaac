namespace Massif.Reb.Protocol.Tests.Forwarding;

/// <summary>Four replicas whose retention has left holes, and a gateway that has nothing yet. All answer at once.</summary>
/// <param name="kept">By replica: the positions that it still has, in order.</param>
internal sealed class HoledReplicas(ulong[][] kept) : IForwardingReceiverEffects
{
    private static readonly Digest Item = Digest.Of("item"u8);

    private readonly ForwardingReceiver _receiver = new(Quorums.ForGroupOf(4), epoch: 1, output: 1, new(), written: 0);
    private readonly Queue<Action> _answers = new();
    private Instant _now = new(1_000_000_000);

    /// <summary>Gets the gaps that were reported.</summary>
    public List<(ulong From, ulong To)> Gaps { get; } = [];

    /// <summary>Gets the positions that the gateway tried behind the first gap. A repeat counts once.</summary>
    public List<ulong> Tried { get; } = [];

    /// <summary>Gets or sets the replica that is fetching skipped entries, and reports what it lacks only when asked for that.</summary>
    public ReplicaId? Fetching { get; set; }

    /// <summary>Gets whether all replicas can attest what they have deleted.</summary>
    public bool KeepsDigests { get; init; }

    /// <summary>Lets time pass, in steps of 100 ms.</summary>
    public void Pass(int seconds)
    {
        for (var step = 0; step < 10 * seconds; step++)
        {
            _now = _now.PlusMilliseconds(100);
            _receiver.Advance(_now, this);
            while (_answers.TryDequeue(out var answer)) answer();
        }
    }

    void IForwardingReceiverEffects.Deliver(ulong position, in Digest digest)
    {
    }

    void IForwardingReceiverEffects.Skip(ulong position)
    {
    }

    void IForwardingReceiverEffects.ReportGap(ulong from, ulong to) => Gaps.Add((from, to));

    void IForwardingReceiverEffects.Forget(ulong position)
    {
    }

    void IForwardingReceiverEffects.SendFetch(ReplicaId to, ulong from)
    {
        if (Gaps.Count == 0 && from > 1 && Tried.LastOrDefault() != from) Tried.Add(from);
        Answer(to, from, () => _receiver.OnItem(to, from, Item));
    }

    void IForwardingReceiverEffects.SendFind(ReplicaId to, ulong from) =>
        Answer(to, from, () => _receiver.OnItem(to, from, Item), isFind: true);

    void IForwardingReceiverEffects.SendQuestion(ulong from) => Ask(from);

    // From this the replicas know what the gateway lacks.
    void IForwardingReceiverEffects.SendAck(ulong position) => Ask(position + 1);

    private void Ask(ulong from)
    {
        for (byte i = 0; i < kept.Length; i++)
        {
            var replica = new ReplicaId(i);
            void Attest() => _receiver.OnDigests(replica, from, [Item]);
            if (KeepsDigests) _answers.Enqueue(Attest);
            else Answer(replica, from, Attest);
        }
    }

    private void Answer(ReplicaId replica, ulong position, Action has, bool isFind = false)
    {
        var next = kept[replica.Index].FirstOrDefault(one => one >= position);
        if (next == position) _answers.Enqueue(has);
        else if (next > 0 && (isFind || replica != Fetching)) _answers.Enqueue(() => _receiver.OnGone(replica, next, _now));
    }
}
