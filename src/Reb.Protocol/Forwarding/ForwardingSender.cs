namespace Massif.Reb.Protocol;

/// <summary>A replica's part in forwarding one output to its gateway (F1, F3, F5).</summary>
/// <remarks>
/// One replica sends the items of a block, and a cluster of 2f + k + 1 sends their digests. The gateway decides who forwards when
/// something fails: no replica takes over by itself (F6).
/// </remarks>
public sealed class ForwardingSender(ReplicaId self, Quorums quorums, uint epoch, uint output, ForwardingOptions options)
{
    private ulong _block = ulong.MaxValue;
    private ReplicaId[] _ranks = [];
    private ulong _said; // Highest position whose digest was sent.
    private ulong _sent; // Highest position whose item was sent or is of another forwarder.
    private ulong? _asked; // Block that the gateway asked this replica to forward.
    private ulong? _forwarded; // Block of the last item that was sent.
    private ulong? _stopped; // Block that another replica forwards instead of this one.
    private Instant _moved; // When the acknowledged position rose, or the digests above it were repeated.
    private int _repeats;

    /// <summary>Gets the life of the gateway's state: a number that rises whenever the gateway starts (F5).</summary>
    public ulong Life { get; private set; }

    /// <summary>Gets the highest position that the gateway has written durably.</summary>
    public ulong Acked { get; private set; }

    /// <summary>Gets whether the gateway has said where it stands since it connected.</summary>
    public bool IsKnown { get; private set; }

    /// <summary>Restores what the gateway said before this replica started.</summary>
    public void Restore(ulong life, ulong acked) => (Life, Acked) = (life, acked);

    /// <summary>The link came up or went down. The gateway says where it stands before it gets anything.</summary>
    public void OnLink() => IsKnown = false;

    /// <summary>The gateway acknowledges. False if it is an earlier life, which must learn the present one first.</summary>
    public bool OnAck(ulong life, ulong position, Instant now)
    {
        if (life < Life) return false;
        if (life > Life || !IsKnown)
        {
            if (life > Life) (_asked, _stopped) = (null, null);
            (Life, Acked, IsKnown) = (life, position, true); // A gateway with older state gets again what it lacks.
            (_said, _sent, _moved, _repeats) = (position, position, now, 0);
        }
        else if (position > Acked)
        {
            (Acked, _moved, _repeats) = (position, now, 0);
        }

        return true;
    }

    /// <summary>The gateway asks this replica to forward from a position on, to the end of its block.</summary>
    /// <param name="from">The position; 0: another replica forwards the rest of the block under way.</param>
    /// <param name="head">The highest position here.</param>
    /// <param name="effects">Carries it out.</param>
    public void OnFetch(ulong from, ulong head, IForwardingSenderEffects effects)
    {
        if (from == 0)
        {
            (_asked, _stopped) = (null, _forwarded);
            return;
        }

        if (!IsKnown || from <= Acked || from > Acked + (ulong)options.Payloads)
        {
            if (from <= head) effects.SendItem(from); // Behind a gap: a single item.
            return;
        }

        (_asked, _stopped) = (BlockOf(from), null);
        _sent = from - 1;
        Forward(head, effects);
    }

    /// <summary>Others have deleted a position, and the gateway looks for what there still is (F7).</summary>
    public void OnFind(ulong from, ulong head, IForwardingSenderEffects effects)
    {
        if (from == 0 || from > head) return;
        OnFetch(from, head, effects);
        effects.SendLow(from);
    }

    /// <summary>The gateway asks for digests from a position on.</summary>
    public void OnQuestion(ulong from, ulong head, IForwardingSenderEffects effects)
    {
        if (from > 0 && from <= head) effects.SendDigests(from, Math.Min(head, from + (ulong)options.Window - 1));
    }

    /// <summary>Sends what is new up to the head, and repeats digests when the gateway stands still.</summary>
    /// <param name="head">The highest position here.</param>
    /// <param name="now">The time.</param>
    /// <param name="effects">Carries it out.</param>
    public void Advance(ulong head, Instant now, IForwardingSenderEffects effects)
    {
        if (!IsKnown) return;
        var last = Math.Min(head, Acked + (ulong)options.Window);
        for (_said = Math.Max(_said, Acked); _said < last;)
        {
            var end = Math.Min(last, ((BlockOf(_said + 1) + 1) * (ulong)options.Block) - 1);
            if (IsMember(_said + 1)) effects.SendDigests(_said + 1, end);
            _said = end;
        }

        Forward(head, effects);
        if (NextDeadline(head) is not { } due || now < due) return;
        // After the third time-out everybody attests, because members of the cluster may be down.
        if (IsMember(Acked + 1) || _repeats >= 2) effects.SendDigests(Acked + 1, last);
        (_moved, _repeats) = (now, _repeats + 1);
    }

    /// <summary>Returns when <see cref="Advance"/> has something to repeat; null while nothing waits for the gateway.</summary>
    public Instant? NextDeadline(ulong head) =>
        IsKnown && head > Acked ? _moved.PlusMilliseconds(options.TimeOutFor(_repeats)) : null;

    private void Forward(ulong head, IForwardingSenderEffects effects)
    {
        var last = Math.Min(head, Acked + (ulong)options.Payloads);
        for (_sent = Math.Max(_sent, Acked); _sent < last; _sent++)
        {
            var (position, block) = (_sent + 1, BlockOf(_sent + 1));
            var isMine = block != _stopped && (RanksOf(position)[0] == self || _asked == block);
            if (!isMine) continue;
            _forwarded = block;
            if (!effects.SendItem(position)) return; // The next acknowledgement or time-out goes on here.
        }
    }

    private bool IsMember(ulong position) => Array.IndexOf(RanksOf(position), self) < quorums.CorrectMajority;

    private ReplicaId[] RanksOf(ulong position)
    {
        if (BlockOf(position) != _block) _ranks = ForwardingRanks.Of(quorums, epoch, output, _block = BlockOf(position));
        return _ranks;
    }

    private ulong BlockOf(ulong position) => position / (ulong)options.Block;
}
