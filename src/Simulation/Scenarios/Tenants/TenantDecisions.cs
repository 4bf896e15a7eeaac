using Massif.Contracts;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>The administrators of the tenants. The observed one repeats each decision until it is applied. The rival signs for all.</summary>
internal sealed class TenantDecisions(DomainWorld world, Prng prng)
{
    private static readonly string[] Kinds = [DecisionKind.Rules, DecisionKind.People, DecisionKind.Tuning];

    private readonly Dictionary<DateTimeOffset, SignedText> _ofObserved = [];
    private SignedText? _pending;
    private int _signatures;

    public bool IsPending => _pending is not null;

    /// <summary>Returns the decision behind an entry of the history; null unless the observed tenant has signed it.</summary>
    public SignedText? FindOwn(PastDecision entry) =>
        entry.Operator == TenantCast.AdministratorOf(TenantCast.Observed) ? _ofObserved[entry.DecidedAt] : null;

    public void OnDecided(PastDecision entry)
    {
        if (FindOwn(entry) == _pending) _pending = null;
    }

    public void Next()
    {
        if (_pending is null && !world.HasHealed && prng.OneIn(4)) SignOwn(prng.Pick(Kinds), text: null);
        if (_pending is { } stale && stale.Epoch < world.Domain.Epoch) SignOwn(stale.Kind, stale.Text);
        world.Administration.Submit(_pending);
        if (world.HasHealed) return;

        // The provider decides only for guests here, so that the default tenant must end without decisions.
        var tenant = prng.Pick([.. world.Domain.PresentTenants()]);
        var isGuest = tenant.Operators.Count == 0 && !tenant.IsDefault;
        var signer = isGuest && prng.Chance(50) ? world.Domain.Operators[0].Id : TenantCast.AdministratorOf(TenantCast.Rival);
        world.Administration.Submit(Sign(tenant, signer, prng.Pick(Kinds), text: null));
    }

    private void SignOwn(string kind, string? text)
    {
        _pending = Sign(world.Domain.FindTenant(TenantCast.Observed)!, TenantCast.AdministratorOf(TenantCast.Observed), kind, text);
        _ofObserved.Add(_pending.Time, _pending);
    }

    private SignedText Sign(DomainTenant tenant, string signer, string kind, string? text)
    {
        // Rules must be signed in a later second than those that they replace, and at most five minutes ahead.
        var time = DateTimeOffset.FromUnixTimeSeconds((SimulatedClock.WallStart / VirtualTime.Second) + ++_signatures);
        text ??= kind == DecisionKind.Tuning
            ? new TuningEdit(TuningEdit.Disable, ["ssh-bruteforce"], "noise", 1).ToString()
            : TextDecisions.Text(kind, _signatures);
        var signed = SignedText.Sign(world.Domain.ViewOf(tenant), kind, signer, world.Kit.KeysOf(signer, 1).Signature, time, text);
        world.Administration.Note(signed);
        if (world.Trace.IsRead) world.Trace.Write($"{signer} signs {kind} for {tenant.Name}");
        return signed;
    }
}
