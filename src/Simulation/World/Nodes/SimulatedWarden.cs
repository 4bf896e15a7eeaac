using Massif.Contracts;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>The steps of a renewal.</summary>
internal enum WardenStep
{
    Ask,
    Submit,
    Install,
    Report,
}

/// <summary>A warden that derives its next step from the agreed state, so a crash only delays or repeats a step.</summary>
internal sealed class SimulatedWarden(DomainWorld world, ByzantineReplica core, Prng prng)
{
    private long _downUntil;
    private (long? Grant, WardenStep Step)? _crashedAt;

    /// <summary>Gets or sets the step that a faulty warden never takes in time.</summary>
    public WardenStep? Omits { get; set; }

    /// <summary>Gets whether it crashes after each step while faults last.</summary>
    public bool IsUnstable { get; init; }

    private bool Crashes => IsUnstable && !world.HasHealed;

    private NSec.Cryptography.Key Key => world.Kit.WardenOf(core.Name).Signature;

    public void Next(RenewalState state, DateTimeOffset now, bool mayAsk)
    {
        var own = state.Find(core.Name)!;
        if (world.Time.Now < _downUntil || StepFor(own, now) is not { } step || step == Omits) return;
        switch (step)
        {
            case WardenStep.Ask:
                if (Omits == WardenStep.Submit && own.Grant is { } expired && mayAsk && prng.OneIn(20)) Submit(expired, now);
                // Only the cores decide whether it is due, so it also asks when it is not.
                if (!mayAsk || (new RenewalRules(world.Domain, state).ReasonFor(own, now) is null && !prng.OneIn(200))) return;
                Post(RenewalApi.Ask, now);
                break;
            case WardenStep.Submit:
                if (prng.Chance(50)) core.Kill(power: false);
                Submit(own.Grant!, now);
                break;
            case WardenStep.Install:
                core.Kill(power: false);
                core.IsDormant = !world.Plan.Byzantine.Contains(core.Replica);
                world.Checker.Replaced(core);
                core.Install(world.Newest);
                var started = new Attestation(core.KeysSince, new("1.0.0", 1, new('a', 64), "signer", new('b', 64)), null, null);
                Send(Claim.SignPost(world.Domain, Claim.NameOfWarden(core.Name), Key, now, Attestation.Topic, ApiJson.Write(started)));
                break;
            default: Post(RenewalApi.Done(own.Grant!.Number), now); break;
        }

        if (!Crashes || _crashedAt == (own.Grant?.Number, step)) return;
        _crashedAt = (own.Grant?.Number, step);
        _downUntil = world.Time.Now + prng.Between(1, (prng.OneIn(8) ? 6 : 1) * VirtualTime.Second);
        if (step == WardenStep.Install) core.Kill(power: true);
    }

    /// <summary>Signs the core's next keys, whatever the permits are worth.</summary>
    public SignedText Sign(DateTimeOffset now, DateTimeOffset deadline, IEnumerable<Approval> permits)
    {
        var keys = world.Kit.NewNode(core.Index, NodeRole.Core, world.Domain.Epoch + 1);
        var next = Renewal.Next(world.Domain, core.Name, keys.PublicKey, keys.EndToEndKeys);
        return Renewal.Sign(world.Domain, next, core.Name, Key, now, deadline, permits);
    }

    private WardenStep? StepFor(CoreRenewal own, DateTimeOffset now)
    {
        if (world.Newest.SinceOf(core.Index) != core.KeysSince) return WardenStep.Install;
        if (own.Grant is { NewEpoch: null } && RenewalRules.IsAway(own, now)) return WardenStep.Submit;
        if (own.Grant is not null && own.KeysSince == core.KeysSince && !core.Alive) core.Start(20 * VirtualTime.Millisecond);
        if (own.Grant?.NewEpoch is null) return WardenStep.Ask;
        if (own.KeysSince == core.KeysSince && core.Host?.Replica is { IsSettled: true, Order.LacksStart: false }) return WardenStep.Report;
        return RenewalRules.IsAway(own, now) ? null : WardenStep.Ask;
    }

    private void Submit(RenewalGrant grant, DateTimeOffset now)
    {
        var permits = world.Cores.Select(other => other.Host?.Permit(core.Name)).OfType<Approval>()
            .Where(permit => Renewal.IsPermit(world.Domain, core.Name, grant.Deadline, permit)).Take(world.Domain.Quorums.OneCorrect);
        Send(Sign(now, grant.Deadline, permits));
    }

    private void Post(string body, DateTimeOffset now) =>
        Send(Claim.SignPost(world.Domain, Claim.NameOfWarden(core.Name), Key, now, RenewalApi.Topic, body));

    /// <summary>Skips admission, as a Byzantine leader would. A warden that is about to crash reaches only some cores.</summary>
    private void Send(SignedText signed)
    {
        var bytes = signed.ToBytes();
        foreach (var other in world.Cores)
            if (!Crashes || prng.Chance(70)) other.Submit(bytes);
    }
}
