namespace Massif.Reb.Protocol;

/// <content>What a start takes back from the journal, in its order.</content>
public sealed partial class TotalOrder
{
    /// <summary>Restores what was handed on when a snapshot was made; it replaces all that was restored before.</summary>
    public void RestoreState(AgreedOrder state, CutProgress? progress)
    {
        Jump(state);
        _underWay = progress;
    }

    /// <summary>Restores a value that was decided and waited when a snapshot was made.</summary>
    public void RestoreWaiting(CutValue value)
    {
        if (value.At.Height == Agreed.Height + 1) Take(value);
    }

    /// <summary>Restores a decided cut. What it orders is handed on from the first turn on.</summary>
    public void RestoreDecided(ProvenValue decision) => RestoreWaiting(decision.Value);

    /// <summary>Continues after a checkpoint: the applications have its state now (T11).</summary>
    /// <remarks>
    /// Only what is handed on changes. Cuts that are decided beyond the checkpoint stay decided, and votes stay votes: a replica that
    /// forgot them could vote for another value.
    /// </remarks>
    public void Jump(AgreedOrder state)
    {
        (_applied, IsStranded, _underWay) = (state, false, null);
        while (_waiting.TryPeek(out var next) && next.At.Height <= state.Height) _waiting.Dequeue();
        if (state.Height <= Agreed.Height) return;
        Agreed = state.Copy();
        _rules = new(_quorums, Agreed, _options);
        foreach (var early in _early) early.Clear();
        _open.Clear();
        _open.UnionWith(_delivered.Keys);
        EndVotes();
    }

    /// <summary>Applies nothing more until <see cref="Jump"/>, because the state is wrong (T21). Voting continues.</summary>
    /// <returns>The height of the lowest checkpoint from which the decided cuts continue.</returns>
    public ulong Strand()
    {
        IsStranded = true;
        return _applied.Height;
    }

    /// <summary>A batch was applied, which brings the next regular checkpoint nearer (T11).</summary>
    public void CountApplied(long payloadBytes, long unpackedBytes) =>
        _applied.CheckpointDebt = Math.Max(0, _applied.CheckpointDebt - CheckpointPace.BytesOf(payloadBytes, unpackedBytes));

    /// <summary>Hands the live state to a new journal file.</summary>
    public void Snapshot(IOrderStateSink sink)
    {
        sink.State(_applied, _underWay);
        foreach (var value in _waiting) sink.Waiting(value);
        if (_prepares[_self.Index] is { } prepare) sink.Vote(prepare, certificate: null);
        if (_commits[_self.Index] is { } commit) sink.Vote(commit, _certificate);
        if (_changes[_self.Index] is { } change) sink.Change(change, _certificates[_self.Index]);
    }

    /// <summary>Restores a vote of this replica, and with COMMIT the certificate behind it (T3).</summary>
    public void RestoreVote(OrderVote vote, ProvenValue? certificate)
    {
        if (vote.At.Height != Agreed.Height + 1) return;
        (vote.Kind == OrderVoteKind.Prepare ? _prepares : _commits)[_self.Index] = vote;
        _certificate = certificate ?? _certificate;
        _view = Math.Max(_view, vote.At.View);
    }

    /// <summary>Restores that no vote may follow in a lower view, with the certificate that the change names (T4).</summary>
    public void RestoreChange(ViewChange change, ProvenValue? certificate)
    {
        if (change.At.Height != Agreed.Height + 1) return;
        (_changes[_self.Index], _certificates[_self.Index]) = (change, certificate);
        if (certificate?.View > _certificate?.View || _certificate is null) _certificate = certificate;
        _view = Math.Max(_view, change.At.View);
    }
}
