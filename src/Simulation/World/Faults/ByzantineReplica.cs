using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>A Byzantine replica: the production host behind links that change what it says, and frames of its own invention.</summary>
internal sealed class ByzantineReplica : CoreProcess
{
    private const int OwnInvention = -1;
    private readonly Prng _prng;
    private ByzantineLinks? _links;

    public ByzantineReplica(DomainWorld world, int index)
        : base(world, index) => _prng = Prng.Fork("lies");

    /// <summary>Gets or sets whether it behaves, and is checked, like a correct core. Set it only while the process is stopped.</summary>
    public bool IsDormant { get; set; }

    /// <summary>Gets the last epoch in which it ran as a Byzantine core; 0 for none.</summary>
    public uint LiedIn { get; private set; }

    public override bool IsByzantine => !IsDormant;

    /// <summary>Returns what it shows to a node of an epoch instead of how that epoch ended, or before it ends; mostly null.</summary>
    public SignedText? FalseDescription(uint epoch)
    {
        foreach (var driver in World.Drivers)
            if (driver.FalseDescription(epoch) is { } description) return description;
        if (World.Administration.UnorderedIn(epoch) is not { } unordered || !_prng.OneIn(3)) return null;
        var signature = Signer.Sign(OrderStatements.OfEnd(epoch, unordered.Digest));
        return unordered with { Ends = [.. Domain.Replicas.Select(core => new EndSignature(core.Id, signature))] };
    }

    /// <summary>An operator gives it a decision: as a leader it may leave that out.</summary>
    public override void Submit(ReadOnlyMemory<byte> decision)
    {
        if (IsDormant || _prng.Chance(50)) base.Submit(decision);
    }

    /// <summary>Keeps a decision for its next proposal.</summary>
    public void Propose(SignedText decision) => base.Submit(decision.ToBytes());

    /// <summary>Sends a frame of another Byzantine node over its own link.</summary>
    public void PassOn(NodeIndex to, byte[] frame) => Links?.TrySend(to, frame);

    /// <summary>Takes its part in a plan: each vote several times, as windows open late and frames get lost.</summary>
    public void Follow(int plan)
    {
        for (var times = 0; times < 4; times++) PlanAct(_prng.Between(0, (1 + (times * 100)) * 10 * VirtualTime.Millisecond), plan);
    }

    /// <summary>Says what a plan calls for, or what it invents.</summary>
    public void Act(int plan)
    {
        if (plan == OwnInvention) PlanAct(_prng.Between(5, 60) * VirtualTime.Millisecond, OwnInvention);
        if (!Alive || IsDormant || _links is null) return;
        if (plan != OwnInvention)
        {
            foreach (var replica in World.Plan.Correct) _links.Send(World.Adversary.Plans[plan], replica);
            return;
        }

        foreach (var driver in World.Drivers) driver.OnByzantineTurn(this);
        var to = _prng.Below(World.Kit.Replicas);
        if (to != Index && World.Adversary.Invent(Replica, Signer) is { } frame) Links!.TrySend(new NodeIndex((ushort)to), frame);
    }

    protected override ILinks NewLinks(NodeLinks links) =>
        IsDormant
            ? base.NewLinks(links)
            : _links = new(World, this, links, _prng.Fork(FormattableString.Invariant($"start {Incarnation}")));

    protected override void Observe()
    {
        if (IsDormant) base.Observe();
    }

    protected override void Started()
    {
        if (IsDormant) base.Started();
        else LiedIn = Domain.Epoch;
        if (Incarnation == 1 && !World.Plan.Uses(Tactics.Silent)) PlanAct(_prng.Between(5, 60) * VirtualTime.Millisecond, OwnInvention);
    }

    private void PlanAct(long delay, int plan) => World.Schedule(delay, new(WorldEventKind.Act, Index, 0, plan, default));
}
