using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Simulation;

/// <summary>
/// What Byzantine leaders propose although it does not count: decisions from before, in this epoch or an earlier one, one that was signed
/// with a clock far ahead, and one by an operator who does not belong to the domain any more (T13).
/// </summary>
internal sealed class StaleDecisions(DomainWorld world, Prng prng)
{
    /// <summary>When the decisions from the future were signed, in seconds since the start of the run: 75 years later.</summary>
    private const long Future = 75L * 365 * 86_400;

    /// <summary>After all decisions of a run, which count from its start, and not so far ahead that it would be rejected.</summary>
    private const long Late = 200;

    private const int Number = 1_000_000;

    /// <summary>
    /// Returns a decision that is signed for this epoch, so that everybody votes for a proposal with it: an earlier one, or one from the
    /// future.
    /// </summary>
    public SignedText Valid()
    {
        var present = world.Administration.Earlier
            .Where(signed => signed.Epoch == world.Domain.Epoch && signed.Kind != DecisionKind.Domain).ToList();
        return present.Count > 0 && prng.Chance(80) ? prng.Pick(present) : Sign(Future, byFormer: false);
    }

    /// <summary>
    /// Returns the proposal of a leader with a decision in it that is not signed for this epoch, or by nobody who may decide, and
    /// everything else as it was. The others refuse it. Null in the first epoch, where there is no such decision.
    /// </summary>
    public byte[]? PutInto(Proposal proposal)
    {
        var past = world.Administration.Earlier.Where(signed => signed.Epoch < world.Domain.Epoch).ToList();
        if (past.Count == 0) return null;
        var decision = prng.Chance(60) ? prng.Pick(past) : Sign(Late, byFormer: true);
        var before = proposal.Value;
        var request = new OrderRequest([.. decision.ToBytes()], decision.Kind == DecisionKind.Domain);
        var value = new CutValue(before.At, before.Maker, before.Reports, request);
        if (world.Trace.IsRead) world.Trace.Write($"a Byzantine leader proposes {decision.Kind} of epoch {decision.Epoch} at {before.At}");
        return OrderFrames.Build(FrameType.OrderProposal, body => OrderFrames.Write(body, proposal with { Value = value }));
    }

    private SignedText Sign(long second, bool byFormer)
    {
        var kind = prng.Chance(50) ? DecisionKind.Rules : DecisionKind.People;
        return world.Kit.SignInRun(world.Domain, kind, second, TextDecisions.Text(kind, Number), byFormer);
    }
}
