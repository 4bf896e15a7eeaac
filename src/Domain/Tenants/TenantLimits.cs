using static System.FormattableString;

namespace Massif.Domain;

/// <summary>Scales the limits of the stores by a tenant's <c>memory_mib</c>. The results decide on replicated state.</summary>
public static class TenantLimits
{
    /// <summary>The memory of a tenant without that quota, in MiB.</summary>
    public const int DefaultMib = 32;

    /// <summary>The quota that gives the limits of the default tenant, in MiB.</summary>
    public const int FullMib = 512;

    /// <summary>Returns a tenant's part of a limit that the default tenant has in full.</summary>
    public static long Scale(this DomainTenant tenant, long limit) =>
        tenant.IsDefault ? limit : limit * Math.Min(tenant.Quotas.MemoryMib ?? DefaultMib, FullMib) / FullMib;

    /// <summary>The same for a store that is useless below some size.</summary>
    public static int Scale(this DomainTenant tenant, int limit, int least) => (int)Math.Max(tenant.Scale(limit), least);

    /// <summary>Returns why a store cannot grow to a size; null if it can. One that is above a lowered quota may shrink.</summary>
    /// <param name="tenant">The tenant. The limits of the default one are checked elsewhere.</param>
    /// <param name="what">What the store holds.</param>
    /// <param name="bytes">Its size before and after the change.</param>
    /// <param name="limit">The limit of the default tenant.</param>
    /// <param name="least">The limit of the smallest quota.</param>
    public static string? CheckGrowth(
        this DomainTenant tenant, string what, (long Before, long After) bytes, long limit, long least = 0)
    {
        var most = Math.Max(tenant.Scale(limit), least);
        if (tenant.IsDefault || bytes.After <= Math.Max(bytes.Before, most)) return null;
        return Invariant($"{what} would exceed {most / 1024} KiB{tenant.QuotaHint()}");
    }

    /// <summary>Returns whom a message about a scaled limit names.</summary>
    public static string Noun(this DomainTenant tenant) => tenant is { IsDefault: true } ? "a domain" : "this tenant";

    /// <summary>Returns what a message about a scaled limit ends with; empty in the default tenant.</summary>
    public static string QuotaHint(this DomainTenant tenant) => tenant.IsDefault ? "" : "; the provider can raise the tenant's memory_mib";
}
