using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Replicated.Decisions;
using Massif.Replicated.Holds;

namespace Massif.Replicated.Ledgers;

/// <summary>A decision of the kind <c>ledger</c>, which has one of the two.</summary>
internal sealed record LedgerRequest(Erasure? Erasure, LedgerLimits? Limits);

/// <summary>Erases the bodies of ledger entries, and sets the quotas if the domain has them.</summary>
internal sealed class LedgerHandler(DomainDescription domain, AgreedLedger ledger, LedgerQuotas? quotas, HeldStores held)
    : DecisionHandler<LedgerRequest>(Leaf.LedgerDecision, ledger.Name)
{
    protected override LedgerRequest? Parse(string text, ConfigErrors errors)
    {
        if (quotas is not null && text.StartsWith(LedgerLimits.Prefix, StringComparison.Ordinal))
            return LedgerLimits.Parse(text, errors) is { } limits ? new(null, limits) : null;
        return Erasure.Parse(text, errors, domain.Tenants.Count > 0) is { } erasure ? new(erasure, null) : null;
    }

    // The state does not have the times of earlier entries, so any hold of their tenant may cover them.
    protected override Rejection? Validate(LedgerRequest request, DecisionContext context)
    {
        if (request.Erasure is not { } erasure) return null;
        if (erasure.Tenant != DomainTenant.DefaultName && domain.Tenants.All(one => one.Name != erasure.Tenant))
            return Rejection.Invalid("the domain has never had this tenant");
        return erasure.Indexes.Max() < ledger.Size
            ? held.CheckNone(erasure.Tenant, "ledger entries cannot be erased")
            : Rejection.Invalid("the ledger does not have all of these entries");
    }

    protected override IReadOnlyList<Change> Describe(LedgerRequest request) => request.Erasure is { } erasure
        ? [Change.Of("ledger.erased", ("entries", erasure.List))]
        : [Change.Of("ledger.quotas", ("quotas", $"{request.Limits}"))];

    protected override void Apply(LedgerRequest request, DecisionContext context, PastDecision entry)
    {
        if (request.Limits is { } limits) quotas!.Replace(limits);
        if (request.Erasure is not { } erasure) return;

        // The state cannot tell whose entries these are. So the leaf names the tenant, and each copy checks it.
        var tenant = held.HasAny ? erasure.Tenant : null;
        // The leaves of the right edge are part of the replicated state, so each must be short.
        foreach (var indexes in erasure.Indexes.Chunk(64)) ledger.Erase(indexes, tenant);
    }
}
