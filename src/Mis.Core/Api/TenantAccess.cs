using Massif.Contracts;
using Massif.Domain;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>Decides in which tenant a request reads. A route that declares nothing is the provider's alone.</summary>
internal static class TenantAccess
{
    /// <summary>Moves a scope into the tenant of a request. Returns why the request is forbidden; null if it may go on.</summary>
    public static string? Enter(HttpContext context, ApiEndpoint endpoint, DomainTrust trust, ref ReadScope scope)
    {
        var client = ApiClients.Of(context);
        var ofKey = trust.TenantOf(client.Signer);
        var own = ofKey ?? TenantOfUser(context);
        var name = (string?)context.Request.Headers[ApiEndpoint.TenantHeader] ?? own ?? DomainTenant.DefaultName;

        // The same for a tenant that does not exist, so that one tenant cannot probe for the names of others.
        if (own is not null && name != own) return "a key or user of a tenant may read only that tenant";
        if (name == DomainTenant.DefaultName) return null;
        if (trust.Description.FindTenant(name) is not { } tenant)
            return DomainTenant.IsValidName(name) ? $"the domain has no tenant {name}" : "the request names no single tenant";
        if (ofKey is null && (scope.IsRestricted || client.IsWarden || trust.IsHolder(client.Operator)))
            return "this key may read only the tenant default";
        if (endpoint.Tenancy == Tenancy.Provider) return "this concerns the whole domain, so only the provider reads it, without a tenant";
        if (own is not null && IsWholeDescription(endpoint) && (ofKey is null || TenantCopy.IsUsedIn(trust.Description)))
            return $"a tenant reads the description at {DecisionApi.Copy.Path}";
        scope = scope.In(tenant, isConfined: own is not null);
        return null;
    }

    /// <summary>Returns a rejection if a tenant's key submits what is not a decision or a claim of that tenant.</summary>
    /// <remarks>The usual checks differ by whether a signer or a tenant exists, so they would confirm guesses of others' names.</remarks>
    public static Rejection? CheckSubmission(ReadOnlySpan<byte> body, ReadScope scope, DomainDescription domain)
    {
        if (!scope.IsConfined || !SignedText.TryParse(body, out var text)) return null;
        var view = domain.ViewOf(scope.Tenant);
        var isOwn = Claim.Is(text, domain)
            ? scope.Tenant.Operators.Any(known => Claim.NameOf(known) == text.Operator)
            : text.Tenant == scope.Tenant.Name && view.Operators.Any(known => known.Id == text.Signer);
        return isOwn ? null : new(RejectionCodes.Forbidden, "a key of a tenant may submit only the decisions of that tenant");
    }

    private static bool IsWholeDescription(ApiEndpoint endpoint) =>
        endpoint == DecisionApi.Chain || endpoint == DecisionApi.NextDescription;

    private static string? TenantOfUser(HttpContext context) =>
        (string?)context.Request.Headers[ApiEndpoint.UserHeader] is { } user
        && DomainTenant.Split(user).Tenant is not DomainTenant.DefaultName and var tenant ? tenant : null;
}
