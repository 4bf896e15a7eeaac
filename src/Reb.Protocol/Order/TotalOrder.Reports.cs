using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <content>What this replica says and when (T1, T7, T9), and what it hands on (T8).</content>
public sealed partial class TotalOrder
{
    // In these cuts all correct replicas report their bulk tips, so that a flood of urgent batches cannot starve the others (T1).
    private const int FullCutInterval = 4;

    private readonly Dictionary<StreamIncarnation, ulong> _delivered = [];
    private readonly SortedSet<StreamIncarnation> _open = new(IncarnationComparer.Instance); // Delivered beyond what is ordered.
    private readonly Queue<CutValue> _waiting = []; // Decided, not begun to be handed on.
    private readonly Answered[] _answered; // Per replica.
    private readonly DeadlineBackoff _backoff = new();
    private int _batchesLeft; // That may be handed on in this turn.
    private AgreedOrder _applied; // Behind the cut that was handed on last, or is.
    private CutProgress? _underWay;
    private Instant _firstReport; // When the first one for the last cut that was reported on left.
    private Instant? _repeat;
    private ReplicaId _asked; // The last one that was asked for a decision.
    private (long Agreed, Instant At)? _derived; // The reading that other readings are derived from (T9).

    /// <summary>Gets how many decided cuts wait for their batches.</summary>
    public int WaitingCuts => _waiting.Count + (_underWay is null ? 0 : 1);

    /// <summary>Returns how far a cut's time would be ahead of this replica's clock, in nanoseconds; negative if behind (T18).</summary>
    public long TimeOffset(Instant now, WallTime wall) => Math.Max(Agreed.Time, Read(now, wall).Nanoseconds) - wall.Nanoseconds;

    /// <summary>Gets whether batches are delivered here that are not handed on in order yet.</summary>
    public bool HasWork => _open.Count > 0 || WaitingCuts > 0;

    /// <summary>Gets or sets whether the last cut ordered so many bytes that fewer cuts are worth their delay (T1).</summary>
    public bool IsUnderLoad { get; set; }

    /// <summary>Gets or sets whether a few cuts after a pause may follow each other at once (H5).</summary>
    public bool MayUseSkippedCuts { get; set; }

    /// <summary>Gets or sets a test that postpones the next batch. Its owner must cause a turn when that ends.</summary>
    public Func<StreamIncarnation, ulong, bool>? Postpones { get; set; }

    /// <summary>Gets whether a batch that comes next in the order cannot be had any more: only a checkpoint helps (T11).</summary>
    public bool IsStranded { get; private set; }

    /// <summary>
    /// Gets what is agreed behind the last cut, when all its batches were handed on; null while some of them are to come.
    /// </summary>
    public AgreedOrder? Applied => _underWay is null ? _applied : null;

    /// <summary>Returns the state of an epoch that begins behind the last batch that was handed on here.</summary>
    public AgreedOrder NextEpoch(Quorums next) => _applied.NextEpoch(next, _underWay);

    /// <summary>Gets how many batches were handed on since the first cut.</summary>
    public ulong BatchesHandedOn
    {
        get
        {
            if (_underWay is not { } progress) return _applied.Batches;
            var left = 0UL;
            foreach (var range in progress.Cut.Ranges.AsSpan(progress.Range..)) left += range.Last + 1 - range.First;
            return _applied.Batches - left + progress.Batches;
        }
    }

    /// <summary>Returns the deadline of the applications; null while decided cuts wait, because they may already meet it.</summary>
    private long? DeadlineOf(IOrderEffects effects) => WaitingCuts == 0 ? effects.AgreedDeadline : null;

    private bool HasUrgentBatches => _open.Any(IsUrgent);

    private bool WantsUrgentCut => _options.HasUrgentCuts && IsUnderLoad && HasUrgentBatches;

    private static bool IsUrgent(StreamIncarnation open) => open.Stream.Class == StreamClass.Urgent;

    private bool IsFarBehind => _waiting.Count >= _options.WaitingCutsMax;

    private OrderReport? OwnReport => _reports[_self.Index];

    /// <summary>Batches of an incarnation are delivered and durable here up to this seq (T1).</summary>
    public void OnDelivered(StreamIncarnation incarnation, ulong seq)
    {
        if (seq <= _delivered.GetValueOrDefault(incarnation)) return;
        _delivered[incarnation] = seq;
        if (seq > Agreed.OrderedOf(incarnation)) _open.Add(incarnation);
    }

    /// <summary>Gets when <see cref="EndTurn"/> is due; null while there is nothing to wait for.</summary>
    public Instant? NextDeadline { get; private set; }

    /// <summary>A link to a replica is up: it hears again what this one has said, and where it stands (T7).</summary>
    public void OnPeerConnected(ReplicaId peer, IOrderEffects effects)
    {
        effects.SendPosition(peer, Agreed.Height + 1);
        if (OwnReport is { } report) effects.SendReport(ReplicaSet.Of(peer), report);
        if (_statements.HasNotice(Agreed.Height)) effects.SendNotice(ReplicaSet.Of(peer), _statements.Own);
        SayAgain(ReplicaSet.Of(peer), effects);
    }

    /// <summary>Hands on what is ordered and here, in order; waits for what is not (T8).</summary>
    private void HandOn(IOrderEffects effects)
    {
        while (!IsStranded && (_underWay is not null || _waiting.Count > 0))
        {
            if (_underWay is null)
            {
                _underWay = new(_applied.Apply(_waiting.Dequeue()), 0, 0);
                effects.BeginCut(_underWay.Value.Cut);
            }

            var progress = _underWay.Value;
            if (!HandOn(ref progress, effects)) return;
            _underWay = null;
            effects.EndCut(progress.Cut, _applied);
        }
    }

    /// <summary>Returns the last seq of an incarnation that was handed on.</summary>
    public ulong HandedOn(StreamIncarnation incarnation)
    {
        if (_underWay is { } progress)
        {
            for (var i = progress.Range; i < progress.Cut.Ranges.Length; i++)
            {
                var range = progress.Cut.Ranges[i];
                if (range.Incarnation == incarnation) return range.First - 1 + (i == progress.Range ? progress.Batches : 0);
            }
        }

        return _applied.OrderedOf(incarnation);
    }

    private bool HandOn(ref CutProgress progress, IOrderEffects effects)
    {
        while (progress.Range < progress.Cut.Ranges.Length)
        {
            var range = progress.Cut.Ranges[progress.Range];
            var next = range.First + progress.Batches;
            if (next > range.Last)
            {
                progress = new(progress.Cut, progress.Range + 1, 0);
                continue;
            }

            if (next > _delivered.GetValueOrDefault(range.Incarnation)) return false;
            if (Postpones?.Invoke(range.Incarnation, next) == true) return false;
            if (_batchesLeft-- <= 0) return false; // The rest in the next turn: votes and answers must not wait for a backlog.
            IsStranded = !effects.Order(range.Incarnation, next);
            if (IsStranded) return false;
            progress = progress with { Batches = progress.Batches + 1 };
            _underWay = progress;
        }

        return true;
    }

    /// <summary>Reports when there is a reason: at once in a new view, again with fresh values while the cut is open (T1).</summary>
    private void Report(Instant now, WallTime wall, IOrderEffects effects)
    {
        if (IsFarBehind) return;
        var isFirst = OwnReport is null && _view == 0;
        if (isFirst && (FirstReportDue(now, wall, effects) is not { } due || now < due)) return;
        if (!isFirst && OwnReport?.At.View == _view && now < _repeat) return;
        if (isFirst) _firstReport = MayUseSkippedCuts && !IsUnderLoad ? SkippedSlot(now) : now;
        if (isFirst) _backoff.OnReport(DueDeadline(now, wall, effects));
        _viewBegan ??= now;
        _repeat ??= now.PlusMilliseconds(_options.RepeatMs);
        var time = _requests.Exists(request => request.ExpiresByClocks) ? wall : Read(now, wall);
        ImmutableArray<Tip> tips = [.. Tips()];
        ImmutableArray<Fault> faults = [.. _faults.Where(fault => !Agreed.HasReported(_self, fault)).Take(OrderReport.FaultsMax)];
        var statements = StatementsToReport(now);
        var signature = _signer.Sign(OrderStatements.Of(_self, Position, tips, time, faults, statements));
        var report = new OrderReport(_self, Position, tips, time, signature, faults, statements);
        _reports[_self.Index] = report;
        effects.SendReport(_others, report);
    }

    /// <summary>Returns the earliest unused time for a report, of the last few. The average rate of cuts keeps its limit.</summary>
    private Instant SkippedSlot(Instant now)
    {
        const long SkippedMax = 3;
        var next = _firstReport.PlusMilliseconds(_options.BetweenCutsMs);
        var oldest = now.PlusMilliseconds(-SkippedMax * _options.BetweenCutsMs);
        return next > oldest ? next : oldest;
    }

    /// <summary>Returns from when this replica may report for the next cut; null while it has no reason to (T1).</summary>
    private Instant? FirstReportDue(Instant now, WallTime wall, IOrderEffects effects)
    {
        if (WantsUrgentCut) return _firstReport;
        var due = DueDeadline(now, wall, effects);
        if (HasUrgentReason || due <= Agreed.Time || (due is not null && _open.Count > 0))
            return _firstReport.PlusMilliseconds(_options.BetweenCutsMs);
        if (due is not null) return _firstReport.PlusMilliseconds(_backoff.IntervalFor(due.Value, Agreed.Time, _options.BetweenCutsMs));
        if (_open.Count == 0) return null;
        return _firstReport.PlusMilliseconds(IsUnderLoad ? _options.BetweenBulkCutsMs : _options.BetweenCutsMs);
    }

    private long? DueDeadline(Instant now, WallTime wall, IOrderEffects effects) =>
        DeadlineOf(effects) is { } deadline && deadline <= Read(now, wall).Nanoseconds ? deadline : null;

    private bool HasUrgentReason =>
        HasUrgentBatches || _requests.Count > 0
        || _statements.NeedsCut(Position.Height)
        || Agreed.ResetsTime
        || _reports.Count(report => report is not null && report.Replica != _self) >= _quorums.OneCorrect;

    /// <summary>Returns what is delivered and not ordered: at most so many, from the one after the last that was moved on (T1).</summary>
    private IEnumerable<Tip> Tips()
    {
        IEnumerable<StreamIncarnation> chosen = _open;
        if (_open.Count > OrderReport.TipsMax && Agreed.LastMoved is { } last)
        {
            var after = _open.Where(open => IncarnationComparer.Instance.Compare(open, last) > 0);
            chosen = after.Concat(_open).Distinct().Take(OrderReport.TipsMax).Order(IncarnationComparer.Instance);
        }

        if (WantsUrgentCut && Position.Height % FullCutInterval != 0) chosen = _open.Where(IsUrgent);
        return chosen.Take(OrderReport.TipsMax).Select(open => new Tip(open, _delivered[open]));
    }

    /// <summary>
    /// Returns the clock if it is synchronised; else the highest agreed time seen here with the time since then, or the clock before the
    /// first cut since the start (T9).
    /// </summary>
    /// <remarks>
    /// The derived time lags by the duration of a cut and never catches up by itself, which delays every deadline. A clock that is
    /// slightly ahead of it is therefore the better reading.
    /// </remarks>
    private WallTime Read(Instant now, WallTime wall)
    {
        if (wall.IsSynchronised || _derived is not { } known) return wall;
        var derived = known.Agreed + (now.Nanoseconds - known.At.Nanoseconds);
        var lead = wall.Nanoseconds - derived;
        return lead > 0 && lead <= _options.ClockLeadMaxMs * 1_000_000L ? wall : new(derived, IsSynchronised: false);
    }

    /// <summary>
    /// Says again what this replica has said for the cut under way, and asks one replica whether it has the decision (T7).
    /// </summary>
    private void Repeat(Instant now, IOrderEffects effects)
    {
        if (_ahead.IsEmpty && OwnReport is null) return;
        if (_repeat is null) _repeat = now.PlusMilliseconds(_options.RepeatMs);
        if (now < _repeat) return;
        _repeat = now.PlusMilliseconds(_options.RepeatMs);
        SayAgain(_others, effects);
        if (IsFarBehind || _others.IsEmpty) return;
        do _asked = new((byte)((_asked.Index + 1) % _quorums.Replicas)); // All in turn: who is ahead may have forgotten the decision.
        while (_asked == _self);
        effects.SendPosition(_asked, Agreed.Height + 1);
    }

    private Instant? Due(Instant now, WallTime wall, IOrderEffects effects)
    {
        if (_batchesLeft < 0) return now; // More is here to be handed on.
        var due = Instant.Earlier(_repeat, ViewDeadline);
        if (OwnReport is not null || _view > 0 || IsFarBehind) return due;
        due = Instant.Earlier(due, FirstReportDue(now, wall, effects));
        var left = DeadlineOf(effects) - Read(now, wall).Nanoseconds;
        return left > 0 ? Instant.Earlier(due, now.PlusMilliseconds((left.Value / 1_000_000) + 1)) : due;
    }

    private void SayAgain(ReplicaSet to, IOrderEffects effects)
    {
        if (_changes[_self.Index] is { } change) effects.SendChange(to, change, _certificates[_self.Index]);
        if (_proposal is { } proposal && Agreed.LeaderOf(_view) == _self) effects.SendProposal(to, proposal);
        if (_prepares[_self.Index] is { } prepare) effects.SendVote(to, prepare);
        if (_commits[_self.Index] is { } commit) effects.SendVote(to, commit);
    }

    /// <summary>What a replica that is behind was sent.</summary>
    private struct Answered
    {
        /// <summary>The first decision that was not sent, and until when those before it are not sent again.</summary>
        public ulong Next;
        public Instant Until;

        /// <summary>What it may still have, in bytes.</summary>
        public RateCredit Credit;
    }
}
