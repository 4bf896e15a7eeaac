using Massif.Contracts;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>
/// The operators of a run: they sign the description of the next epoch, give it to some cores until one of the cuts has it, and install new
/// machines for the cores that it replaces (T13).
/// </summary>
internal sealed class Administration(DomainWorld world, Prng prng)
{
    private const long MeanPause = 150 * VirtualTime.Millisecond;

    private readonly List<SignedText> _pending = []; // Signed for the present epoch.
    private readonly Dictionary<uint, SignedText> _unordered = [];
    private readonly List<SignedText> _earlier = [];

    /// <summary>Gets how many changes of members and keys the operators have yet to sign.</summary>
    public int ChangesLeft { get; private set; } = world.Plan.EpochChanges;

    /// <summary>Gets whether a signed description is not ordered yet.</summary>
    public bool IsChangePending => _pending.Count > 0;

    /// <summary>Gets the decisions that the adversary has read, and may propose again.</summary>
    public IReadOnlyList<SignedText> Earlier => _earlier;

    /// <summary>Gets the operator that decides the outputs; null where there is no gateway.</summary>
    public OutputDecisions? Outputs { get; } = world.Plan.HasOutputs ? new(world, prng.Fork("outputs")) : null;

    private bool IsActive => world.Plan.EpochChanges > 0 || world.Plan.HasOutputs;

    /// <summary>Returns whether a core will be replaced or removed when one of the signed descriptions is ordered.</summary>
    public bool IsLeaving(CoreProcess core) => _pending.Exists(signed => world.Kit.EpochOf(signed).SinceOf(core.Index) != core.KeysSince);

    /// <summary>Returns a description that was signed in an epoch and given to no correct core; null if there is none.</summary>
    public SignedText? UnorderedIn(uint epoch) => _unordered.GetValueOrDefault(epoch);

    /// <summary>An operator signs something. The adversary reads it, and keeps it.</summary>
    public void Note(SignedText signed) => _earlier.Add(signed);

    public void Begin()
    {
        if (IsActive) PlanNext();
    }

    /// <summary>Looks at the domain, and does what is due.</summary>
    public void Next()
    {
        PlanNext();
        _pending.RemoveAll(signed => signed.Epoch < world.Domain.Epoch);
        Install();
        if (!IsChangePending && ChangesLeft > 0 && IsChangeDue() && prng.Chance(40)) SignChange();
        foreach (var signed in _pending) Submit(signed);
        Submit(Outputs?.Next());
        foreach (var driver in world.Drivers) driver.OnOperatorTurn();
    }

    /// <summary>Returns what operators still wait for; null if everything is done.</summary>
    public string? Missing()
    {
        if (!IsActive) return null;
        if (_pending.Exists(signed => signed.Epoch == world.Domain.Epoch)) return $"epoch {world.Domain.Epoch} does not end";
        var isComplete = world.Domain.Replicas.All(node => world.Cores.Any(core => core.Index == node.Index.Value)) && !ToInstall().Any();
        return isComplete ? Outputs?.Missing() : "a machine has to be installed";
    }

    /// <summary>Gives a decision, if there is one, to f + 1 cores at least: one of them is correct and proposes it when it leads.</summary>
    public void Submit(SignedText? signed)
    {
        if (signed is null) return;
        var cores = world.Cores.Where(core => core.Domain.Epoch == signed.Epoch).ToArray();
        prng.Shuffle(cores.AsSpan());
        var bytes = signed.ToBytes();
        foreach (var core in cores.Take(world.Domain.Quorums.OneCorrect + prng.Below(world.Domain.Quorums.Faults + 1))) core.Submit(bytes);
    }

    /// <summary>Signs the description of the next epoch.</summary>
    /// <param name="edit">Changes it further. The descriptions that compete with it lack that change.</param>
    public void SignChange(Func<DomainDescription, DomainDescription>? edit = null)
    {
        ChangesLeft--;
        var present = world.Domain;
        _pending.Add(Signed(present, edit));
        if (prng.OneIn(4)) _pending.Add(Signed(present)); // Two operators at once: one of them comes too late.
        _earlier.AddRange(_pending);
        var unordered = Signed(present);
        if (!_pending.Exists(signed => signed.Text == unordered.Text)) _unordered.Add(present.Epoch, unordered);
    }

    /// <summary>Returns the nodes of a domain, one of which is new or has new keys.</summary>
    public IReadOnlyList<DomainNode> WithNewKeys(DomainDescription present, int node, NodeRole role = NodeRole.Core) =>
        DomainEdit.Add(present, world.Kit.NewNode(node, role, present.Epoch + 1));

    private void PlanNext() => world.Schedule(prng.Between(1, 2 * MeanPause), new(WorldEventKind.Operator, 0, 0, 0, default));

    private bool IsChangeDue()
    {
        var isDue = !world.HasHealed;
        foreach (var driver in world.Drivers)
        {
            if (!driver.AllowsEpochChange) return false;
            isDue = driver.IsEpochChangeDue ?? isDue;
        }

        return isDue;
    }

    private SignedText Signed(DomainDescription present, Func<DomainDescription, DomainDescription>? edit = null)
    {
        var next = DomainEdit.Next(present, Changed(present));
        foreach (var driver in world.Drivers) next = driver.Amend(next);
        var signed = world.Kit.Sign(present, edit?.Invoke(next) ?? next);
        var changes = string.Join(", ", DomainDifference.Between(present, world.Kit.EpochOf(signed).Domain));
        if (world.Trace.IsRead) world.Trace.Write($"an operator signs epoch {present.Epoch + 1}: {changes}");
        return signed;
    }

    /// <summary>Replaces a core that lost its disk, changes the number of cores, or only the keys between the nodes.</summary>
    private IReadOnlyList<DomainNode> Changed(DomainDescription present)
    {
        foreach (var driver in world.Drivers)
            if (driver.NextNodes(present) is { } nodes) return nodes;
        var lost = world.CorrectCores.Where(core => core.LostState).ToArray();
        if (lost.Length > 0 && prng.Chance(80)) return WithNewKeys(present, prng.Pick(lost).Index);
        if (present.Nodes.Count < world.Kit.Nodes.Count + 1 && prng.Chance(25)) return WithNewKeys(present, world.Kit.Nodes.Count);
        if (world.Unfit + world.Plan.Byzantine.Count >= present.Quorums.Faults) return present.Nodes;
        var any = prng.Pick([.. world.CorrectCores]); // It counts among the f until the epoch has begun.
        if (present.Nodes.Count > world.Kit.Nodes.Count && prng.Chance(50) && (present.Replicas.Count - 2) / 3 == present.Quorums.Faults)
            return DomainEdit.Remove(present, any.Name);
        return prng.Chance(50) ? WithNewKeys(present, any.Index) : present.Nodes;
    }

    /// <summary>Starts new machines for the cores and edges that have new keys in this epoch.</summary>
    private void Install()
    {
        var added = world.Kit.Nodes.Count;
        if (world.Newest.SinceOf(added) != 0 && !world.Cores.Any(core => core.Index == added))
            world.AddCore(added).Start(20 * VirtualTime.Millisecond);
        foreach (var node in ToInstall().ToList())
        {
            if (node is CoreProcess core) world.Checker.Replaced(core);
            node.Install(world.Newest);
        }
    }

    private IEnumerable<SimulatedNode> ToInstall() => world.Cores.Concat<SimulatedNode>(world.Edges).Where(node =>
        node is not ByzantineReplica && world.Newest.SinceOf(node.Index) is var since && since != 0 && since != node.KeysSince);
}
