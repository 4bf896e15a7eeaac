namespace Massif.Reb.Protocol;

/// <content>Who forwards, and what happens when nothing comes (F6).</content>
public sealed partial class ForwardingReceiver
{
    private readonly Instant[] _suspectUntil;
    private ReplicaSet _down;
    private ReplicaSet _lied;
    private ulong _block = ulong.MaxValue;
    private ReplicaId[] _ranks = [];
    private ReplicaSet _asked; // The forwarder of this block, and who was asked to forward it.
    private ReplicaId _forwarder; // Forwards this block, as far as is known.
    private ReplicaId? _server; // Has to send the next items; null if one must be chosen.
    private ulong _awaited; // The position that the time-outs below belong to.
    private ulong _target; // Must be reached before the time-out.
    private Instant? _itemDue;
    private Instant? _digestDue;
    private int _questions;

    /// <summary>The link to a replica came up or went down.</summary>
    public void OnLink(ReplicaId replica, bool isUp)
    {
        _down = isUp ? _down.Without(replica) : _down.With(replica);
        if (isUp) _ackIsNew = true; // It must learn where this gateway stands.
        else if (_server == replica) (_server, _itemDue) = (null, null);
    }

    private void Watch(Instant now, IForwardingReceiverEffects effects)
    {
        var next = Taken + 1;
        foreach (var liar in _lied) Suspect(liar, now);
        _lied = default;
        if (next != _awaited)
        {
            (_awaited, _digestDue, _questions) = (next, null, 0);
            ForgetGap();
        }

        if (next > Written + (ulong)_options.Payloads || SlotOf(next) is not { } slot)
        {
            (_itemDue, _digestDue) = (null, null); // The destination is behind, not the replicas.
            return;
        }

        Turn(next, now);
        WatchItem(slot, next, now, effects);
        WatchDigests(slot, next, now, effects);
        WatchGap(slot, next, now, effects);
    }

    /// <summary>The item is attested and has to come from the forwarder of its block.</summary>
    private void WatchItem(ForwardingSlot slot, ulong next, Instant now, IForwardingReceiverEffects effects)
    {
        if (next > _target)
        {
            _itemDue = null;
        }
        else if (now >= _itemDue)
        {
            if (_server is { } late) Suspect(late, now);
            _itemDue = null;
        }
        else if (_itemDue is not null && _server is not null)
        {
            return;
        }

        if (slot.Attested(OneCorrect) is null) return;
        if (_server is null)
        {
            _server = Choose(next, now, orSuspect: _itemDue is null); // Before the time-out, nobody is asked a second time.
            if (_server is null) return;
            Ask(_server.Value, next, effects);
        }

        // Several items must come within one time-out, so that a forwarder that is slow on purpose is noticed too. If all are under
        // suspicion, the line is slow, and one item is enough.
        var isSuspect = _suspectUntil[_server.Value.Index] > now;
        var last = isSuspect ? next : next + (ulong)(_options.Payloads / 4) - 1;
        for (_target = next; _target < last && SlotOf(_target + 1)?.Attested(OneCorrect) is not null;) _target++;
        _itemDue = now.PlusMilliseconds(isSuspect ? 2 * _options.TimeOutMaxMs : _options.TimeOutMs);
    }

    /// <summary>Asks a replica to forward the rest of this block, and the one before it to stop.</summary>
    private void Ask(ReplicaId replica, ulong next, IForwardingReceiverEffects effects)
    {
        if (_forwarder != replica) effects.SendFetch(_forwarder, 0);
        (_forwarder, _asked) = (replica, _asked.With(replica));
        effects.SendFetch(replica, next);
    }

    /// <summary>Some replicas have the position, but not enough say so.</summary>
    private void WatchDigests(ForwardingSlot slot, ulong next, Instant now, IForwardingReceiverEffects effects)
    {
        if (!slot.IsNamed || slot.Attested(OneCorrect) is not null)
        {
            _digestDue = null;
            return;
        }

        if (now < _digestDue) return;
        if (_digestDue is not null) effects.SendQuestion(next);
        _digestDue = now.PlusMilliseconds(3L * _options.TimeOutFor(_questions++));
    }

    /// <summary>Finds out who forwards the block of a position.</summary>
    private void Turn(ulong next, Instant now)
    {
        var block = next / (ulong)_options.Block;
        if (block == _block) return;
        (_block, _ranks) = (block, ForwardingRanks.Of(_quorums, _epoch, _output, block));
        (_forwarder, _asked) = (_ranks[0], ReplicaSet.Of(_ranks[0]));
        _server = Choose(next, now, orSuspect: false) == _ranks[0] ? _ranks[0] : null; // The first one forwards by itself.
        _itemDue = null;
    }

    /// <summary>
    /// Returns the first replica that is neither down nor under suspicion. If there is none, the one that has been under suspicion for
    /// longest can be taken.
    /// </summary>
    private ReplicaId? Choose(ulong next, Instant now, bool orSuspect)
    {
        (ReplicaId? Replica, Instant From) best = default;
        foreach (var replica in _ranks)
        {
            if (_down.Contains(replica) || _low[replica.Index] > next) continue;
            var from = _suspectUntil[replica.Index] > now ? _suspectUntil[replica.Index] : now;
            if (from > now && !orSuspect) continue;
            if (best.Replica is null || from < best.From) best = (replica, from);
        }

        return best.Replica;
    }

    private void Suspect(ReplicaId replica, Instant now)
    {
        _suspectUntil[replica.Index] = now.PlusMilliseconds(_options.SuspicionMs);
        if (_server == replica) _server = null;
    }

    private bool MayForward(ReplicaId from, ulong position)
    {
        var block = position / (ulong)_options.Block;
        return block == _block ? _asked.Contains(from) : ForwardingRanks.Of(_quorums, _epoch, _output, block)[0] == from;
    }
}
