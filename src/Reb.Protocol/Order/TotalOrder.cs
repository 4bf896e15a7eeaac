using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <summary>
/// Total order of batches that reliable broadcast has spread: replicas agree on cuts, one after the other. A cut says how far each
/// incarnation is ordered (rules T1 to T9 of docs/internals/protocols/order.md).
/// </summary>
/// <remarks>
/// Inputs are taken as they come; what follows from them is done in <see cref="EndTurn"/>. Time and signatures are arguments. The host
/// checks every signature before a message comes here.
/// </remarks>
public sealed partial class TotalOrder
{
    private const int EarlyMax = 8; // Messages of one replica for the next cut.
    private const int DecisionsPerAnswer = 64;
    private const int BatchesPerTurn = 64; // Handed on to the applications.
    private const int RequestsMax = 4; // That wait for a cut.
    private const int TenantRequestsMax = 2; // Of each tenant, besides those. One flooding tenant then delays another by two cuts.
    private const int AnswerBytes = 256 * 1024;
    private const int AnswerBytesPerSecond = 16 * 1024 * 1024; // To one replica.
    private const int LeastAnswerBytes = 64 * 1024; // What a question costs that reads little.

    private readonly ReplicaId _self;
    private readonly Quorums _quorums;
    private readonly OrderOptions _options;
    private readonly IOrderSigner _signer;
    private OrderRules _rules;
    private readonly ReplicaSet _others;

    // The cut under way: of each replica the newest message of a kind (T7).
    private readonly OrderReport?[] _reports;
    private readonly OrderVote?[] _prepares, _commits;
    private readonly ViewChange?[] _changes;
    private readonly ProvenValue?[] _certificates; // As they came with the changes.
    private Proposal? _proposal; // Of the view under way.
    private ProvenValue? _certificate; // The newest of this replica.
    private uint _view;

    // What came for the cut after that one, per replica in its order, and who is ahead (T7).
    private readonly List<object>[] _early;
    private ReplicaSet _ahead;
    private bool _isNewCut;

    private readonly List<OrderRequest> _requests = []; // That wait for a cut.
    private readonly ClaimQueue _claims = new();
    private readonly SortedSet<Fault> _faults = new(Fault.Order); // Of which this replica has evidence.

    // Who has sent decisions in this turn.
    private ReplicaSet _mayHaveMore;

    /// <summary>Makes the core; restore it, then call <see cref="EndTurn"/>.</summary>
    public TotalOrder(ReplicaId self, Quorums quorums, OrderOptions options, IOrderSigner signer)
    {
        Invariant.Holds(self.Index < quorums.Replicas);
        (_self, _quorums, _options, _signer) = (self, quorums, options, signer);
        _others = ReplicaSet.FirstOf(quorums.Replicas).Without(self);
        Agreed = new(quorums);
        _applied = new(quorums);
        _rules = new(quorums, Agreed, options);
        _statements = new(self, quorums);
        _viewMs = options.ViewMinMs;
        _reports = new OrderReport?[quorums.Replicas];
        _prepares = new OrderVote?[quorums.Replicas];
        _commits = new OrderVote?[quorums.Replicas];
        _changes = new ViewChange?[quorums.Replicas];
        _certificates = new ProvenValue?[quorums.Replicas];
        _answered = new Answered[quorums.Replicas];
        Array.Fill(_answered, new() { Credit = new(AnswerBytesPerSecond) });
        _early = [.. Enumerable.Range(0, quorums.Replicas).Select(_ => new List<object>())];
    }

    /// <summary>Gets what is agreed up to the last decided cut.</summary>
    public AgreedOrder Agreed { get; private set; }

    /// <summary>Gets the cut and view under way.</summary>
    public OrderPosition Position => new(_options.Epoch, Agreed.Height + 1, _view);

    /// <inheritdoc />
    public override string ToString() =>
        $"{Position}: {WaitingCuts} cuts wait, stranded {IsStranded}, may vote {MayVote}, {_open.Count} incarnations are open";

    /// <summary>Takes REPORT (T1). Of each replica the newest counts.</summary>
    public Verdict OnReport(ReplicaId from, OrderReport report)
    {
        if (Elsewhere(from, report.Replica, report.At, report) is { } elsewhere) return elsewhere;
        if (!_rules.IsReport(report)) return Verdict.NotEntitled;
        if (_reports[from.Index]?.At.View > report.At.View) return Verdict.Old;
        _reports[from.Index] = report;
        return Verdict.Accepted;
    }

    /// <summary>Takes PROPOSE (T2): the first valid one of a view is prepared, and one of a higher view leads there (T3).</summary>
    public Verdict OnProposal(ReplicaId from, Proposal proposal, Instant now)
    {
        if (Elsewhere(from, from, proposal.At, proposal) is { } elsewhere) return elsewhere;
        if (from != Agreed.LeaderOf(proposal.At.View)) return Verdict.NotEntitled;
        if (proposal.At.View < _view) return Verdict.Old;
        if (proposal.At.View == _view && _proposal is not null)
            return _proposal.Value.Digest == proposal.Value.Digest ? Verdict.Duplicate : Verdict.Equivocation;
        if (!_rules.IsProposal(proposal)) return Verdict.NotEntitled;
        if (proposal.At.View > _view) EnterView(proposal.At.View, now);
        _proposal = proposal;
        return Verdict.Accepted;
    }

    /// <summary>Takes PREPARE or COMMIT (T3).</summary>
    public Verdict OnVote(ReplicaId from, OrderVote vote)
    {
        if (Elsewhere(from, vote.Replica, vote.At, vote) is { } elsewhere) return elsewhere;
        ref var newest = ref (vote.Kind == OrderVoteKind.Prepare ? _prepares : _commits)[from.Index];
        if (newest is { } known && known.At.View >= vote.At.View)
        {
            if (known.At.View > vote.At.View) return Verdict.Old;
            return known.Digest == vote.Digest ? Verdict.Duplicate : Verdict.Equivocation;
        }

        newest = vote;
        return Verdict.Accepted;
    }

    /// <summary>Takes CHANGE with the certificate that it names (T4).</summary>
    public Verdict OnChange(ReplicaId from, ViewChange change, ProvenValue? certificate)
    {
        if (Elsewhere(from, change.Replica, change.At, (change, certificate)) is { } elsewhere) return elsewhere;
        if (_changes[from.Index] is { } known && known.At.View >= change.At.View)
            return known.At.View == change.At.View ? Verdict.Duplicate : Verdict.Old;
        if (!_rules.IsChange(change, certificate)) return Verdict.NotEntitled;
        (_changes[from.Index], _certificates[from.Index]) = (change, certificate);
        return Verdict.Accepted;
    }

    /// <summary>Takes DECIDED: the next cut with its proof (T7).</summary>
    public Verdict OnDecided(ReplicaId from, ProvenValue decision, Instant now, IOrderEffects effects)
    {
        if (from.Index >= _quorums.Replicas || from == _self || decision.Value.At.Epoch != _options.Epoch) return Verdict.NotEntitled;
        if (decision.Value.At.Height <= Agreed.Height) return Verdict.Old;
        if (decision.Value.At.Height > Agreed.Height + 1 || IsFarBehind || Agreed.HasEnded) return Verdict.Early;
        if (!_rules.IsProof(decision, OrderVoteKind.Commit)) return Verdict.NotEntitled;
        Decide(decision, now, effects);
        _mayHaveMore = _mayHaveMore.With(from);
        return Verdict.Accepted;
    }

    /// <summary>A replica says which cut is next there: one that is behind gets the decision (T7).</summary>
    public Verdict OnPosition(ReplicaId from, ulong height, Instant now, IOrderEffects effects)
    {
        if (Elsewhere(from, from, new(_options.Epoch, height, 0), message: null) is not Verdict.Old) return Verdict.Accepted;
        // What was sent lately is on its way, and every peer has a byte rate: a small question must not cause large answers for ever.
        ref var answered = ref _answered[from.Index];
        answered.Credit.Refill(now);
        if ((height < answered.Next && now < answered.Until) || answered.Credit.Left <= 0) return Verdict.Refused;
        var (bytes, next) = (0, height);
        for (; next <= Agreed.Height && next - height < DecisionsPerAnswer && bytes < AnswerBytes; next++)
        {
            var sent = effects.SendDecided(from, next);
            if (sent == 0) break;
            bytes += sent;
        }

        answered.Credit.Left -= Math.Max(bytes, LeastAnswerBytes);
        (answered.Next, answered.Until) = (next, now.PlusMilliseconds(_options.RepeatMs / 2));
        return Verdict.Accepted;
    }

    /// <summary>This replica has evidence of a fault. It is named in the next report that a cut has (T14).</summary>
    public void OnFault(Fault fault)
    {
        Invariant.Holds(fault.Node < _options.Nodes);
        _faults.Add(fault);
    }

    /// <summary>Takes a request of an operator, which one of the next cuts puts into the order (T13).</summary>
    /// <remarks>A leader may leave it out; the next one proposes it. The operator asks again until a cut has it.</remarks>
    public Verdict OnRequest(OrderRequest request)
    {
        if (Agreed.HasEnded) return Verdict.Old;
        if (_requests.Exists(other => other.Digest == request.Digest)) return Verdict.Duplicate;
        var waiting = _requests.Count(other => other.Tenant == request.Tenant);
        if (waiting >= (request.Tenant is null ? RequestsMax : TenantRequestsMax)) return Verdict.Refused;
        _requests.Add(request);
        return Verdict.Accepted;
    }

    /// <summary>Takes a claim, which goes into a cut that has no request of an operator (T17).</summary>
    /// <remarks>A faulty claimant may tell only this replica, so the claim asks the others for cuts instead of starting one.</remarks>
    public Verdict OnClaim(string claimant, OrderRequest claim)
    {
        if (Agreed.HasEnded) return Verdict.Old;
        _claims.Put(claimant, claim);
        _statements.Want(Agreed.Height + (ulong)_claims.Count);
        return Verdict.Accepted;
    }

    /// <summary>
    /// Hands on what is decided, and nothing else: for a replica whose start is not settled, so that it may not vote yet.
    /// </summary>
    public void HandOnDecided(IOrderEffects effects)
    {
        _batchesLeft = BatchesPerTurn;
        HandOn(effects);
    }

    /// <summary>Does what follows from what has come in, and what is due.</summary>
    public void EndTurn(Instant now, WallTime wall, IOrderEffects effects)
    {
        if (Agreed.HasEnded) // Nobody votes on a further cut in this epoch (T13).
        {
            _batchesLeft = BatchesPerTurn;
            HandOn(effects);
            NextDeadline = _batchesLeft < 0 ? now : null;
            return;
        }

        do
        {
            TakeEarly(now);
        }
        while (!Agreed.HasEnded
            && (TryDecide(now, effects) || TryFollow(now, effects) || TryPropose(now, effects) || TryPrepare(effects)
                || TryCommit(effects)));
        if (Agreed.HasEnded)
        {
            EndTurn(now, wall, effects);
            return;
        }

        foreach (var peer in _mayHaveMore)
            if (!IsFarBehind) effects.SendPosition(peer, Agreed.Height + 1);
        _mayHaveMore = default;
        _batchesLeft = BatchesPerTurn;
        HandOn(effects);
        KeepTime(now, effects);
        if (_statements.EndTurn(Agreed.Height, now)) effects.SendNotice(_others, _statements.Own);
        Report(now, wall, effects);
        Repeat(now, effects);
        // A single replica hears no answer that would wake it.
        NextDeadline = _quorums.Replicas == 1 && OwnReport is not null ? now : Instant.Earlier(Due(now, wall, effects), StatementsDue(now));
    }

    /// <summary>
    /// Returns a verdict on a message that is not for the cut under way. What is for the next one is kept until this one is decided.
    /// </summary>
    private Verdict? Elsewhere(ReplicaId from, ReplicaId signer, OrderPosition at, object? message)
    {
        if (from != signer || from.Index >= _quorums.Replicas || from == _self || at.Epoch != _options.Epoch || at.Height == 0)
            return Verdict.NotEntitled;
        if (at.Height == Agreed.Height + 1) return Agreed.HasEnded ? Verdict.NotEntitled : null;
        if (at.Height <= Agreed.Height) return Verdict.Old;
        _ahead = _ahead.With(from);
        var early = _early[from.Index];
        if (message is not null && at.Height == Agreed.Height + 2 && early.Count < EarlyMax) early.Add(message);
        return Verdict.Early;
    }

    /// <summary>Takes what came early for the cut that is now under way.</summary>
    private void TakeEarly(Instant now)
    {
        if (!_isNewCut) return;
        _isNewCut = false;
        for (byte index = 0; index < _early.Length; index++)
        {
            if (_early[index].Count == 0) continue;
            var (from, messages) = (new ReplicaId(index), _early[index].ToArray());
            _early[index].Clear();
            foreach (var message in messages)
            {
                _ = message switch
                {
                    OrderReport report => OnReport(from, report),
                    Proposal proposal => OnProposal(from, proposal, now),
                    OrderVote vote => OnVote(from, vote),
                    (ViewChange change, var certificate) => OnChange(from, change, certificate as ProvenValue),
                    _ => throw new InvariantViolationException($"No rule for {message}."),
                };
            }
        }
    }

    /// <summary>PREPARE for the proposal of this view: one per view, ever (T3).</summary>
    private bool TryPrepare(IOrderEffects effects)
    {
        if (_proposal is null || !MayVote || _prepares[_self.Index]?.At.View >= _view) return false;
        Vote(_prepares, OrderVoteKind.Prepare, _proposal.Value.Digest, certificate: null, effects);
        return true;
    }

    /// <summary>COMMIT on a quorum of PREPARE of this view for the value that is here (T3).</summary>
    private bool TryCommit(IOrderEffects effects)
    {
        if (_proposal is not { } proposal || !MayVote || _commits[_self.Index]?.At.View >= _view) return false;
        var votes = VotesFor(_prepares, _view, proposal.Value.Digest);
        if (votes.Length < _quorums.Intersecting) return false;
        _certificate = new(proposal.Value, _view, OrderVoteKind.Prepare, votes);
        Vote(_commits, OrderVoteKind.Commit, proposal.Value.Digest, _certificate, effects);
        return true;
    }

    private void Vote(OrderVote?[] votes, OrderVoteKind kind, in Digest digest, ProvenValue? certificate, IOrderEffects effects)
    {
        var vote = new OrderVote(_self, kind, Position, digest, _signer.Sign(OrderStatements.Of(kind, Position, digest)));
        votes[_self.Index] = vote;
        effects.LogVote(vote, certificate);
        effects.SendVote(_others, vote);
    }

    /// <summary>A quorum of COMMIT of one view decides, whatever view is under way here (T3).</summary>
    private bool TryDecide(Instant now, IOrderEffects effects)
    {
        if (IsFarBehind) return false;
        foreach (var commit in _commits)
        {
            if (commit is null) continue;
            var votes = VotesFor(_commits, commit.At.View, commit.Digest);
            if (votes.Length < _quorums.Intersecting || Find(commit.Digest) is not { } value) continue;
            Decide(new(value, commit.At.View, OrderVoteKind.Commit, votes), now, effects);
            return true;
        }

        return false;
    }

    private void Decide(ProvenValue decision, Instant now, IOrderEffects effects)
    {
        effects.LogDecided(decision);

        // A cut that was under way before a restart of all replicas has the time before the outage, and would hold agreed time back.
        var isOld = _derived is null && _options.ClockLeadMaxMs > 0
            && !decision.Value.Reports.Any(report => _reports[report.Replica.Index]?.Time == report.Time);
        Take(decision.Value);
        if (isOld) return;
        var derived = _derived is { } known ? known.Agreed + (now.Nanoseconds - known.At.Nanoseconds) : long.MinValue;
        _derived = (Math.Max(derived, Agreed.Time), now);
    }

    /// <summary>Goes to the next cut.</summary>
    private void Take(CutValue value)
    {
        Agreed.Apply(value);
        _waiting.Enqueue(value);
        if (value.Request is { } request) _requests.RemoveAll(waiting => waiting.Digest == request.Digest);
        _claims.Remove(value.Request);
        EndVotes();
    }

    /// <summary>Forgets everything about the cut that was under way.</summary>
    private void EndVotes()
    {
        BeginCut();
        Array.Clear(_reports);
        Array.Clear(_prepares);
        Array.Clear(_commits);
        Array.Clear(_changes);
        Array.Clear(_certificates);
        (_proposal, _certificate, _view, _ahead) = (null, null, 0, default);
        _isNewCut = true;
        foreach (var incarnation in _open.Where(open => _delivered[open] <= Agreed.OrderedOf(open)).ToList()) _open.Remove(incarnation);
    }

    private static ImmutableArray<OrderSignature> VotesFor(OrderVote?[] votes, uint view, Digest digest) =>
    [
        .. votes.Where(vote => vote is not null && vote.At.View == view && vote.Digest == digest)
            .Select(vote => new OrderSignature(vote!.Replica, vote.Signature)),
    ];

    private CutValue? Find(Digest digest)
    {
        if (_proposal?.Value.Digest == digest) return _proposal.Value;
        if (_certificate?.Value.Digest == digest) return _certificate.Value;
        return _certificates.FirstOrDefault(certificate => certificate?.Value.Digest == digest)?.Value;
    }
}
