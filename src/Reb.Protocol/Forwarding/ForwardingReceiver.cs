namespace Massif.Reb.Protocol;

/// <summary>A gateway's part in forwarding one output: it takes exactly what f + 1 replicas attest, in order and once (F4 to F7).</summary>
/// <remarks>
/// The gateway holds the items and calls <see cref="Advance"/> at the end of each turn. The default digest stands for a position with
/// nothing for this output. A new epoch needs a new object, so that digests of two epochs never add up.
/// </remarks>
public sealed partial class ForwardingReceiver
{
    private readonly Quorums _quorums;
    private readonly uint _epoch;
    private readonly uint _output;
    private readonly ForwardingOptions _options;
    private readonly ForwardingSlot[] _slots; // By position, modulo the window.
    private Instant _ackAt;
    private int _ackPauseMs;
    private bool _ackIsNew = true; // The first turn says where the gateway stands.

    /// <summary>Begins behind what is written durably.</summary>
    /// <param name="quorums">The group of replicas.</param>
    /// <param name="epoch">The epoch.</param>
    /// <param name="output">The number of the output.</param>
    /// <param name="options">The constants.</param>
    /// <param name="written">The highest position that is written durably.</param>
    public ForwardingReceiver(Quorums quorums, uint epoch, uint output, ForwardingOptions options, ulong written)
    {
        (_quorums, _epoch, _output, _options) = (quorums, epoch, output, options);
        (Taken, Written) = (written, written);
        _slots = [.. Enumerable.Range(0, options.Window).Select(_ => new ForwardingSlot(quorums.Replicas))];
        (_low, _above, _steps) = (new ulong[quorums.Replicas], new ulong[quorums.Replicas], new int[quorums.Replicas]);
        _least = new ulong[quorums.Replicas];
        _suspectUntil = new Instant[quorums.Replicas];
        _probe = new(quorums.Replicas);
        _wait = new(quorums.Replicas, options);
    }

    /// <summary>Gets the highest position that was handed on.</summary>
    public ulong Taken { get; private set; }

    /// <summary>Gets the highest position that is written durably, together with everything before it.</summary>
    public ulong Written { get; private set; }

    /// <summary>Gets the replica that forwards what comes next; null if there is none.</summary>
    public ReplicaId? Forwarder => _server;

    /// <summary>Gets whether the replicas have something that is not written durably yet.</summary>
    public bool IsBehind => Taken > Written || SlotOf(Taken + 1)?.Attested(OneCorrect) is not null;

    /// <summary>Gets when <see cref="Advance"/> must be called although nothing arrives.</summary>
    public Instant NextDeadline =>
        Instant.Earlier(_ackAt, Instant.Earlier(_itemDue, Instant.Earlier(_digestDue, GapDeadline)))!.Value;

    private int OneCorrect => _quorums.OneCorrect;

    /// <summary>Returns the receiver for the next epoch. It has the same positions, but no digests, items or links.</summary>
    public ForwardingReceiver InEpoch(Quorums quorums, uint epoch) =>
        new(quorums, epoch, _output, _options, Written) { Taken = Taken, _down = ReplicaSet.FirstOf(quorums.Replicas) };

    /// <summary>A replica names the digests of positions in a row.</summary>
    public Verdict OnDigests(ReplicaId from, ulong first, ReadOnlySpan<Digest> digests)
    {
        var verdict = Verdict.Old;
        for (var i = 0; i < digests.Length; i++)
        {
            var position = first + (ulong)i;
            if (position == _probeAt) _probe.Name(from, digests[i]);
            if (SlotOf(position) is not { } slot) continue;
            var one = slot.Name(from, digests[i]);
            if (one == Verdict.Equivocation) return one;
            if (one == Verdict.Accepted) verdict = one;
        }

        return verdict;
    }

    /// <summary>A replica sent an item, whose digest the gateway has calculated. The gateway keeps it if the answer is Accepted.</summary>
    public Verdict OnItem(ReplicaId from, ulong position, in Digest digest)
    {
        if (position == _probeAt && from == _probed) _probe.Take(from, digest); // Behind a gap. It comes again when the gap is closed.
        if (position > Written + (ulong)_options.Payloads) return Verdict.Early;
        if (SlotOf(position) is not { } slot) return Verdict.Old;
        if (!MayForward(from, position)) return Verdict.NotWanted;
        var attested = slot.Attested(OneCorrect);
        if (attested is null || attested == digest) return slot.Take(from, digest);
        _lied = _lied.With(from); // Another item than the one that a correct replica has.
        return Verdict.Equivocation;
    }

    /// <summary>Everything up to a position is written durably.</summary>
    public void OnWritten(ulong position)
    {
        Invariant.Holds(position <= Taken);
        if (position <= Written) return;
        (Written, _ackIsNew) = (position, true);
    }

    /// <summary>Hands on what is complete, asks for what is missing, and acknowledges.</summary>
    public void Advance(Instant now, IForwardingReceiverEffects effects)
    {
        while (SlotOf(Taken + 1) is { } slot && slot.Attested(OneCorrect) is { } digest)
        {
            if (digest != default && !slot.Has(digest)) break;
            slot.Clear();
            Taken++;
            if (digest == default) effects.Skip(Taken);
            else effects.Deliver(Taken, digest);
            effects.Forget(Taken);
            if (digest != default && _server is { } server) _wait.OnSupplied(server);
        }

        if (Taken > Written) _ackAt = Instant.Earlier(_ackAt, now.PlusMilliseconds(_options.AckMs))!.Value;
        if (_ackIsNew || now >= _ackAt)
        {
            _ackPauseMs = _ackIsNew || Taken > Written ? _options.AckMs : Math.Min(2 * _ackPauseMs, _options.AckMaxMs);
            (_ackIsNew, _ackAt) = (false, now.PlusMilliseconds(_ackPauseMs));
            effects.SendAck(Written); // First, because a replica forwards only what is near the acknowledged position.
        }

        Watch(now, effects);
    }

    /// <summary>Returns the slot of a position in the window; null for one outside.</summary>
    private ForwardingSlot? SlotOf(ulong position) =>
        position > Taken && position <= Written + (ulong)_options.Window ? _slots[position % (ulong)_options.Window] : null;
}
