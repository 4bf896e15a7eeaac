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
        var own = trust.TenantOf(client.Signer) ?? TenantOfUser(context);
        var name = (string?)context.Request.Headers[ApiEndpoint.TenantHeader] ?? own ?? DomainTenant.DefaultName;

        // The same for a tenant that does not exist, so that one tenant cannot probe for the names of others.
        if (own is not null && name != own) return "a key or user of a tenant may read only that tenant";
        if (name == DomainTenant.DefaultName) return null;
        if (trust.Description.FindTenant(name) is not { } tenant)
            return DomainTenant.IsValidName(name) ? $"the domain has no tenant {name}" : "the request names no single tenant";
        if (own is null && (scope.IsRestricted || client.IsWarden || trust.IsHolder(client.Operator)))
            return "this key may read only the tenant default";
        if (endpoint.Tenancy == Tenancy.Provider) return "this concerns the whole domain, so only the provider reads it, without a tenant";
        scope = scope.In(tenant, isConfined: own is not null);
        return null;
    }

    private static string? TenantOfUser(HttpContext context) =>
        (string?)context.Request.Headers[ApiEndpoint.UserHeader] is { } user
        && DomainTenant.Split(user).Tenant is not DomainTenant.DefaultName and var tenant ? tenant : null;
}
