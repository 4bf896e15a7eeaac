using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The keys that encrypt the tenants' events in backups and in the cold store.</summary>
public static class TenantKeyApi
{
    /// <summary>Gets <c>GET /v1/tenant-keys</c>.</summary>
    public static ApiEndpoint<Empty, TenantKeyList> Get { get; } =
        new("getTenantKeys", "/v1/tenant-keys", "Get this core's keys of tenants")
        {
            Description = "Other cores may request them too. Those of removed tenants are left out.",
            RequiresAdmin = true,
            AllowsCores = true,
        };

    /// <summary>Gets <c>POST /v1/tenant-keys</c>.</summary>
    public static ApiEndpoint<Empty, Empty> Add { get; } =
        new("addTenantKeys", "/v1/tenant-keys", "Give keys of tenants to this core")
        {
            Description = "It ignores those of removed tenants, and never replaces a key.",
            Body = "JSON, like the response of GET.",
            MediaType = null,
            Errors = [400, 409],
            RequiresAdmin = true,
        };
}

/// <summary>Secret keys of tenants.</summary>
/// <param name="Keys">The keys.</param>
public sealed record TenantKeyList(IReadOnlyList<TenantKey> Keys)
{
    /// <summary>The largest number of keys.</summary>
    public const int MaxKeys = DomainTenant.MaxCount * TenantKey.MaxPerTenant;

    /// <summary>Returns the keys; null if one is malformed, or there are too many.</summary>
    public IReadOnlyList<TenantKey>? Parse() =>
        Keys.Count <= MaxKeys && Keys.All(key => key is not null && key.IsValid()) ? Keys : null;
}
