using Massif.Reb.Protocol;
using Massif.Replicated.Renewals;

namespace Massif.Mis.Core.Renewals;

/// <summary>What one core has observed of another in this epoch (W3).</summary>
/// <param name="timeoutMs">How long the peer may be unable to vote.</param>
public sealed class PeerWatch(int timeoutMs)
{
    private const int LeaderFailures = 3;

    private Instant? _silentAt;
    private int _failures;

    /// <summary>Gets or sets whether this core has evidence against it.</summary>
    public bool HasEvidence { get; set; }

    /// <summary>Gets or sets whether its state differed at the last cut that could be compared.</summary>
    public bool Differs { get; set; }

    /// <summary>Notes whether it can vote. A renewal does not repair a disk, so disk errors do not count.</summary>
    public void OnState(VoterState state, Instant now) => _silentAt =
        state is VoterState.Silent or VoterState.Starting or VoterState.VotesLost ? _silentAt ?? now.PlusMilliseconds(timeoutMs) : null;

    /// <summary>Notes the outcome of a cut that it led first.</summary>
    public void OnLed(bool failed) => _failures = failed ? _failures + 1 : 0;

    /// <summary>Returns the causes for which it is suspected.</summary>
    public IEnumerable<SuspicionCause> Causes(Instant now)
    {
        if (HasEvidence) yield return SuspicionCause.Evidence;
        if (now >= _silentAt) yield return SuspicionCause.Silence;
        if (_failures >= LeaderFailures) yield return SuspicionCause.FailedLeader;
        if (Differs) yield return SuspicionCause.DifferentState;
    }
}
