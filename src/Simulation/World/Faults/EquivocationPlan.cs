using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>What a message of an equivocation plan is.</summary>
internal enum PlannedMessage
{
    Initial,
    Echo,
    Ready,
    Done,
}

/// <summary>
/// Who is shown what of one instance: to every correct replica one of two digests or none, by the edge as INITIAL, and by each
/// Byzantine replica as ECHO, READY and DONE. Sizes aim at the thresholds, where a count that is wrong by one becomes visible.
/// </summary>
internal sealed class EquivocationPlan
{
    private readonly ReplicaSet[][] _shown = [.. Enum.GetValues<PlannedMessage>().Select(_ => new ReplicaSet[2])];

    private EquivocationPlan(InstanceId instance, Digest one, Digest other) => (Instance, Digests) = (instance, [one, other]);

    public InstanceId Instance { get; }

    /// <summary>Gets the two digests; they may be equal when the edge does not equivocate this time.</summary>
    public Digest[] Digests { get; }

    public static EquivocationPlan Draw(InstanceId instance, Digest one, Digest other, RunPlan run, Quorums quorums, Prng prng)
    {
        var plan = new EquivocationPlan(instance, one, other);
        switch (prng.Below(4))
        {
            case 0: plan.TwoHalves(run, prng); break;
            case 1: plan.JustEnough(run, quorums, prng, exact: false); break;
            case 2: plan.JustEnough(run, quorums, prng, exact: true); break;
            default: plan.Anyhow(run, prng); break;
        }

        return plan;
    }

    /// <summary>Returns which of the two digests a message of this kind names to a replica; −1: it gets none.</summary>
    public int ShownTo(PlannedMessage message, ReplicaId to)
    {
        var shown = _shown[(int)message];
        return shown[0].Contains(to) ? 0 : shown[1].Contains(to) ? 1 : -1;
    }

    /// <summary>Half of the replicas are shown one digest, the rest the other, by everybody: only quorum intersection helps.</summary>
    private void TwoHalves(RunPlan run, Prng prng)
    {
        var one = Take(run.Correct, (run.Correct.Count + prng.Below(2)) / 2, prng);
        var other = new ReplicaSet(run.Correct.Bits & ~one.Bits);
        foreach (var shown in _shown) (shown[0], shown[1]) = (one, other);
        if (prng.Chance(50)) Set(PlannedMessage.Done, default, default);
    }

    /// <summary>
    /// So many see the payload that the ECHOs of the Byzantine replicas make a quorum at few replicas, whose READYs together with
    /// theirs reach a deciding count at fewer still. One less anywhere, and nothing happens; nobody else hears anything.
    /// </summary>
    private void JustEnough(RunPlan run, Quorums quorums, Prng prng, bool exact)
    {
        var byzantine = run.Byzantine.Count;
        var seers = Take(run.Correct, quorums.Intersecting - byzantine + (exact ? 0 : prng.Below(3) - 1), prng);
        var echoed = Take(run.Correct, exact ? quorums.Faults : prng.Below(quorums.CorrectMajority + 1), prng);
        Set(PlannedMessage.Echo, echoed, default);
        Set(PlannedMessage.Ready, Take(echoed, exact ? 1 : prng.Below(3), prng), default);
        if (!exact && prng.Chance(50)) Set(PlannedMessage.Done, Take(run.Correct, prng.Below(3), prng), default);
        var others = !exact && prng.Chance(30) ? new ReplicaSet(run.Correct.Bits & ~seers.Bits) : default;
        Set(PlannedMessage.Initial, seers, others);
    }

    private void Anyhow(RunPlan run, Prng prng)
    {
        foreach (var shown in _shown)
        {
            shown[0] = new(prng.Subset(run.Correct.Bits));
            shown[1] = new(prng.Subset(run.Correct.Bits & ~shown[0].Bits));
        }
    }

    private void Set(PlannedMessage message, ReplicaSet one, ReplicaSet other) =>
        (_shown[(int)message][0], _shown[(int)message][1]) = (one, other);

    private static ReplicaSet Take(ReplicaSet from, int count, Prng prng)
    {
        var members = new List<ReplicaId>();
        foreach (var member in from) members.Add(member);
        var taken = default(ReplicaSet);
        for (; count > 0 && members.Count > 0; count--)
        {
            var index = prng.Below(members.Count);
            taken = taken.With(members[index]);
            members.RemoveAt(index);
        }

        return taken;
    }
}
