using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <content>Views: who proposes, and what happens when nothing is decided in time (T2, T4, T5).</content>
public sealed partial class TotalOrder
{
    private int _viewMs; // The time-out of the view under way.
    private bool _timedOut; // In this cut.
    private Instant? _viewBegan; // Null while this replica has nothing to say about the cut.
    private Instant? _timer; // Since when enough replicas are there for the view to end well.

    /// <summary>
    /// Gets or sets whether this replica may vote. It may not while its start is not settled, nor in this epoch if it lost its votes (T12).
    /// </summary>
    public bool MayVote { get; set; }

    /// <summary>Gets when the view under way ends; null when it does not, or this replica has no vote and only follows.</summary>
    private Instant? ViewDeadline => MayVote
        ? _timer?.PlusMilliseconds(_viewMs) ?? _viewBegan?.PlusMilliseconds(_options.WithoutQuorumMs)
        : null;

    /// <summary>The leader proposes as soon as enough replicas are there (T2, T4).</summary>
    private bool TryPropose(Instant now, IOrderEffects effects)
    {
        if (_proposal is not null || Agreed.LeaderOf(_view) != _self || _prepares[_self.Index]?.At.View >= _view) return false;
        var proposal = _view == 0
            ? NewValue([], now)
            : ValueAfter([.. _changes.OfType<ViewChange>().Where(change => change.At == Position)], now);
        if (proposal is null) return false;
        effects.SendProposal(_others, proposal);
        _proposal = proposal;
        return true;
    }

    /// <summary>
    /// Proposes the value of the newest certificate in a quorum of changes, unchanged; a new one only when there is none.
    /// </summary>
    private Proposal? ValueAfter(ImmutableArray<ViewChange> changes, Instant now)
    {
        if (changes.Length < _quorums.Intersecting) return null;
        if (OrderRules.NewestOf(changes) is not { } newest) return NewValue(changes, now);
        var certificate = _certificates.First(one => one is not null && one.View == newest.View && one.Value.Digest == newest.Digest)!;
        return new(Position, certificate.Value, changes, certificate);
    }

    private Proposal? NewValue(ImmutableArray<ViewChange> changes, Instant now)
    {
        var received = Enumerable.Range(0, _quorums.Replicas) // From this replica on, so that none is left out because of its index.
            .Select(step => _reports[(_self.Index + step) % _quorums.Replicas])
            .OfType<OrderReport>().Where(report => report.At == Position).ToList();
        var reports = SupportersFirst(received, now).Take(_quorums.Available).OrderBy(report => report.Replica.Index).ToImmutableArray();
        if (reports.Length < _quorums.Available) return null;
        return new(Position, new(Position, _self, reports, _requests.FirstOrDefault() ?? _claims.First), changes, Certificate: null);
    }

    /// <summary>Goes to the highest view that a correct replica among the others has reached (T4).</summary>
    private bool TryFollow(Instant now, IOrderEffects effects)
    {
        var views = _changes.OfType<ViewChange>().Where(change => change.Replica != _self)
            .Select(change => change.At.View).Order().ToList();
        if (views.Count < _quorums.OneCorrect || views[^_quorums.OneCorrect] <= _view) return false;
        ChangeView(views[^_quorums.OneCorrect], now, effects);
        return true;
    }

    private void ChangeView(uint view, Instant now, IOrderEffects effects)
    {
        EnterView(view, now);
        if (!MayVote) return;
        PreparedValue? prepared = _certificate is null ? null : new(_certificate.View, _certificate.Value.Digest);
        var change = new ViewChange(_self, Position, prepared, _signer.Sign(OrderStatements.Of(Position, prepared)));
        (_changes[_self.Index], _certificates[_self.Index]) = (change, _certificate);
        effects.LogChange(change, _certificate);
        effects.SendChange(_others, change, _certificate);
    }

    private void EnterView(uint view, Instant now)
    {
        Invariant.Holds(view > _view);
        (_view, _proposal, _timer, _viewBegan) = (view, null, null, now);
    }

    /// <summary>Ends the view when its time is over. The next one of this cut has twice the time (T5).</summary>
    private void KeepTime(Instant now, IOrderEffects effects)
    {
        if (_timer is null && _viewBegan is not null && IsQuorumThere()) _timer = now;
        if (ViewDeadline is not { } due || now < due) return;
        if (_timer is not null) (_timedOut, _viewMs) = (true, Math.Min(2 * _viewMs, _options.ViewMaxMs));
        ChangeView(_view + 1, now, effects);
        if (IsQuorumThere()) _timer = now;
    }

    private bool IsQuorumThere() => _view == 0
        ? _reports.Count(report => report is { At.View: 0 }) >= _quorums.Available
        : _changes.Count(change => change?.At.View >= _view) >= _quorums.Intersecting;

    private void BeginCut()
    {
        _viewMs = _timedOut ? Math.Min(_viewMs, _options.FirstViewMaxMs) : Math.Max(_viewMs * 9 / 10, _options.ViewMinMs);
        (_timedOut, _viewBegan, _timer, _repeat, _supportersDue) = (false, null, null, null, null);
    }
}
