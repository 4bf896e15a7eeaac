namespace Massif.Reb.Protocol;

/// <content>What happens when replicas have deleted what comes next (F7).</content>
/// <remarks>What only a Byzantine replica still has, it can send as slowly as it likes: nobody else can say that it is missing.</remarks>
public sealed partial class ForwardingReceiver
{
    private readonly ulong[] _low; // By replica: the lowest position that it still has, as it said; 0 when it said nothing.
    private const int StepsMax = 8; // A Byzantine replica could name one position after another.
    private readonly ulong[] _above; // By replica: the lowest position above the probe that it has, as it said; 0 when it said nothing.
    private readonly ulong[] _least; // By replica: the lowest of its reports about this gap; 0 when it said nothing.
    private readonly int[] _steps; // By replica: how often its answer was probed.
    private readonly ForwardingSlot _probe; // Of the first position behind a gap.
    private readonly GapWait _wait;
    private Instant? _gapDue;
    private Instant? _repeatDue; // Of the last questions about the gap.
    private bool _allAsked; // For what f + 1 replicas have deleted.
    private ulong _probeAt;
    private ReplicaId _probed;
    private bool _probesLowest; // The probe is at what that replica reported as its lowest position.
    private ReplicaSet _tried;
    private ReplicaSet _triedAgain;

    private Instant? GapDeadline => Instant.Earlier(_gapDue, _repeatDue);

    /// <summary>A replica has deleted everything below a position.</summary>
    public Verdict OnGone(ReplicaId from, ulong low, Instant now)
    {
        if (low <= Taken + 1) return Verdict.Old;
        var hasFetchedMore = low < Math.Min(_least[from.Index], _probeAt);
        if (_least[from.Index] == 0 || low < _least[from.Index]) _least[from.Index] = low;
        _low[from.Index] = low;
        if (_probeAt > 0 && low > _probeAt && _steps[from.Index] < StepsMax) _above[from.Index] = low;
        if (_server == from) (_server, _itemDue) = (null, null);
        var hasChanged = low > _probeAt || (_probesLowest && low < _probeAt);
        if (_probeAt > 0 && (from == _probed ? hasChanged : hasFetchedMore) && !_triedAgain.Contains(from))
        {
            // It has deleted or fetched more since it last said so. Once, because a Byzantine replica could go on like that.
            (_tried, _triedAgain) = (_tried.Without(from), _triedAgain.With(from));
            if (_probesLowest) _tried = _tried.Without(_probed); // Otherwise a liar could take a correct replica's turn away.
            (_probeAt, _gapDue) = (0, now);
        }

        return Verdict.Accepted;
    }

    /// <summary>
    /// f + 1 replicas have deleted the next position. After a while in which nobody had it, the gateway goes on with the lowest one that a
    /// replica really has (F7).
    /// </summary>
    private void WatchGap(ForwardingSlot slot, ulong next, Instant now, IForwardingReceiverEffects effects)
    {
        var gone = 0;
        foreach (var low in _low) gone += low > next ? 1 : 0;
        if (gone < OneCorrect)
        {
            ForgetGap();
            return;
        }

        var isAttested = slot.Attested(OneCorrect) is not null;
        _wait.Watch(Silent(slot, next, isAttested), now);
        if (_probeAt > next && _probe.Attested(OneCorrect) is { } digest && (digest == default || _probe.Has(digest)))
        {
            _wait.OnGap(now);
            LeaveOut(_probeAt - 1, effects);
            return;
        }

        // An attested item may be on its way over a slow line, and asking again would have it sent twice.
        if (!_allAsked) _gapDue = _wait.End(leastMs: isAttested ? _options.TimeOutMaxMs : _options.TimeOutMs);
        if (!_allAsked && HasNobodyToAsk(next)) (_allAsked, _gapDue) = (true, now);
        if (now >= _gapDue)
        {
            if (_allAsked) BeginProbe(next);
            _allAsked = true;
            _gapDue = now.PlusMilliseconds(_options.TimeOutMaxMs);
            _repeatDue = now.PlusMilliseconds(_options.TimeOutMaxMs / 2);
            SendGapQuestions(next, effects);
        }
        else if (now >= _repeatDue)
        {
            // A replica ignores questions beyond its rate, and the gap would then include what it has.
            _repeatDue = null;
            SendGapQuestions(next, effects);
        }
    }

    /// <summary>Returns the replicas that owe the item at a position, or their digest if it is not attested.</summary>
    private ReplicaSet Silent(ForwardingSlot slot, ulong next, bool isAttested)
    {
        ReplicaSet silent = default;
        foreach (var replica in _ranks)
            if (_low[replica.Index] <= next && (isAttested || !slot.IsNamedBy(replica))) silent = silent.With(replica);
        return silent;
    }

    /// <summary>Returns whether each replica has deleted a position, or is down and has been waited for.</summary>
    private bool HasNobodyToAsk(ulong next)
    {
        foreach (var replica in _ranks)
            if (_low[replica.Index] <= next && !(_down.Contains(replica) && _wait.IsUsedUp(replica))) return false;
        return true;
    }

    private void BeginProbe(ulong next)
    {
        (_probed, _probeAt, _probesLowest) = NextProbe(next);
        Array.Clear(_above);
        _probe.Clear();
    }

    private void SendGapQuestions(ulong next, IForwardingReceiverEffects effects)
    {
        if (_probeAt == 0)
        {
            AskAll(next, effects);
            return;
        }

        if (_probesLowest) effects.SendFind(_probed, next); // A replica that is fetching entries corrects its report only when asked.
        // So the others are asked too. They may have fetched something below the probe.
        foreach (var replica in _ranks)
            if (_least[replica.Index] > _probeAt && !_down.Contains(replica)) effects.SendFind(replica, next);
        effects.SendFetch(_probed, _probeAt);
        effects.SendQuestion(_probeAt);
    }

    /// <summary>
    /// Asks everybody who has not said that the next position is deleted. Some may not have been asked yet. Others know that nothing there
    /// belongs to the output, but can have items behind it that nobody else has.
    /// </summary>
    private void AskAll(ulong next, IForwardingReceiverEffects effects)
    {
        foreach (var replica in _ranks)
        {
            if (_down.Contains(replica) || _low[replica.Index] > next) continue;
            _asked = _asked.With(replica);
            effects.SendFind(replica, next);
        }

        effects.SendQuestion(next); // Unasked, replicas repeat only the digests behind what is written, up to their next hole.
    }

    private void LeaveOut(ulong last, IForwardingReceiverEffects effects)
    {
        effects.ReportGap(Taken + 1, last);
        foreach (var slot in _slots) slot.Clear();
        Taken = last;
        (_server, _itemDue) = (null, null); // Whoever had to send what was left out may not have the rest.
        ForgetGap();
    }

    /// <summary>
    /// Returns the lowest position that was not probed yet, and who has it. Retention leaves holes, so f + 1 replicas may have a position
    /// that is not the lowest one of any of them.
    /// </summary>
    private (ReplicaId Owner, ulong Position, bool IsLowest) NextProbe(ulong next)
    {
        var (above, at) = (default(ReplicaId?), ulong.MaxValue);
        for (byte i = 0; i < _above.Length; i++)
            if (_above[i] > _probeAt && _above[i] < at) (above, at) = (new(i), _above[i]);
        var untried = LowestUntried(next);
        if (above is { } owner && (untried is null || _low[untried.Value.Index] > at))
        {
            _steps[owner.Index]++;
            return (owner, at, false);
        }

        if (untried is null)
        {
            (_tried, _triedAgain) = (default, default);
            untried = LowestUntried(next);
        }

        _tried = _tried.With(untried!.Value);
        return (untried.Value, _low[untried.Value.Index], true);
    }

    /// <summary>Returns who still has most of what comes after a position that it has deleted.</summary>
    private ReplicaId? LowestUntried(ulong next)
    {
        ReplicaId? lowest = null;
        for (byte i = 0; i < _low.Length; i++)
        {
            if (_low[i] <= next || _tried.Contains(new(i))) continue;
            if (lowest is not { } other || _low[i] < _low[other.Index]) lowest = new(i);
        }

        return lowest;
    }

    private void ForgetGap()
    {
        (_gapDue, _allAsked, _probeAt, _tried, _triedAgain) = (null, false, 0, default, default);
        Array.Clear(_above);
        Array.Clear(_least);
        Array.Clear(_steps);
        _repeatDue = null;
        _wait.Forget();
    }
}
