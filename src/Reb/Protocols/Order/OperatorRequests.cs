using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Reb.Protocols.Order;

/// <summary>Judges the decisions of operators before the total order sees them (T13). All replicas of an epoch judge alike.</summary>
internal sealed class OperatorRequests(DomainDescription domain)
{
    private Digest _lastGood; // The same one comes in the messages of all replicas.

    /// <summary>Reads a request. Null if it does not count, with the reason.</summary>
    public OrderRequest? Read(ReadOnlySpan<byte> bytes, out string refusal)
    {
        refusal = "it is not a signed decision, or exceeds 512 KiB";
        if (!SignedText.TryParse(bytes, out var decision) || decision.Ends.Count > 0) return null;
        refusal = (Claim.Is(decision, domain) ? Claim.Verify(decision, domain)?.Message : decision.Refusal(domain)) ?? "";
        if (refusal.Length == 0 && decision.Kind == DecisionKind.Domain)
            refusal = string.Join("; ", NextDomain.Read(domain, decision).Errors.Select(error => $"{error.Key} {error.Message}".Trim()));
        if (refusal.Length > 0) return null;
        return new([.. bytes], decision.Kind == DecisionKind.Domain, decision.ExpiresAt)
        {
            ClockRule = new(() => NextDomain.ExpiresByClocks(decision)),
            Tenant = IsOfTenantItself(decision) ? decision.Tenant : null,
        };
    }

    /// <summary>Returns the hash of the state with which a decision restarts the domain; null if it does not.</summary>
    public static Digest? RestartOf(SignedText decision) =>
        decision.Kind == DecisionKind.Domain ? DomainDescription.Parse(decision.Text).Domain?.RestartState : null;

    /// <summary>Returns whether a request in a message of another replica counts.</summary>
    public bool IsGood(OrderRequest request)
    {
        if (request.Digest == _lastGood) return true;
        if (Read(request.Bytes.AsSpan(), out _) is null) return false;
        if (SignedText.TryParse(request.Bytes.AsSpan(), out var text) && RestartOf(text) is not null) return false; // Never by a cut.
        _lastGood = request.Digest;
        return true;
    }

    // What the provider decides in a tenant must not wait for room that this tenant has used up.
    private bool IsOfTenantItself(SignedText decision) => decision.Tenant != DomainTenant.DefaultName
        && (domain.Operators.All(known => known.Id != decision.Signer)
            || DomainTenant.Split(decision.PersonName ?? "").Tenant == decision.Tenant);
}
