using Massif.Contracts;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>The observed tenant repeats each of its decisions until it is applied. The rival signs for all tenants.</summary>
internal sealed class TenantDecisions(DomainWorld world, Prng prng)
{
    /// <summary>The rule that only the shared rules have. Their other one has the ID of the tenants' own rule.</summary>
    public const string OnlyShared =
        "  - {id: failures, version: 1, title: Failures, where: event.outcome == failure, key: [source.ip], threshold: 7}\n";

    private static readonly string[] Kinds = [DecisionKind.Rules, DecisionKind.People, DecisionKind.Tuning];

    private readonly Dictionary<DateTimeOffset, SignedText> _relevant = [];
    private SignedText? _pending;
    private int _signatures;

    public bool IsPending => _pending is not null;

    /// <summary>Returns the decision behind an entry of the history; null unless it concerns the observed tenant.</summary>
    public SignedText? FindRelevant(PastDecision entry) =>
        _relevant.GetValueOrDefault(entry.DecidedAt) is { } signed && signed.Operator == entry.Operator ? signed : null;

    public void OnDecided(PastDecision entry)
    {
        if (FindRelevant(entry) == _pending) _pending = null;
    }

    public void Next()
    {
        if (_pending is null && !world.HasHealed && prng.OneIn(4)) SignOwn(prng.Pick(Kinds), text: null);
        if (_pending is { } stale && stale.Epoch < world.Domain.Epoch) SignOwn(stale.Kind, stale.Text);
        world.Administration.Submit(_pending);
        if (world.HasHealed) return;

        if (prng.OneIn(6)) Share();

        // The provider decides only for guests here, so that the default tenant must end without decisions of these kinds.
        var tenant = prng.Pick([.. world.Domain.PresentTenants()]);
        var isGuest = tenant.Operators.Count == 0 && !tenant.IsDefault;
        var signer = isGuest && prng.Chance(50) ? world.Domain.Operators[0].Id : TenantCast.AdministratorOf(TenantCast.Rival);
        world.Administration.Submit(Sign(tenant, signer, prng.Pick(Kinds), text: null));
    }

    private void Share()
    {
        var text = TextDecisions.Text(DecisionKind.Rules, _signatures) + OnlyShared;
        var signed = Sign(DomainTenant.Default, world.Domain.Operators[0].Id, DecisionKind.SharedRules, text);
        _relevant.Add(signed.Time, signed);
        world.Administration.Submit(signed);
    }

    private void SignOwn(string kind, string? text)
    {
        _pending = Sign(world.Domain.FindTenant(TenantCast.Observed)!, TenantCast.AdministratorOf(TenantCast.Observed), kind, text);
        _relevant.Add(_pending.Time, _pending);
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
