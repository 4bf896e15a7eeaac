using Massif.Domain;
using static System.FormattableString;

namespace Massif.Replicated;

/// <summary>Scales the limits of the stores by a tenant's <c>memory_mib</c>. The results decide on replicated state.</summary>
public static class TenantLimits
{
    /// <summary>The memory of a tenant without that quota, in MiB.</summary>
    public const int DefaultMib = 32;

    /// <summary>The quota that gives the limits of the default tenant, in MiB. Its scaled stores then hold two thirds of that.</summary>
    public const int FullMib = 512;

    /// <summary>Returns a tenant's part of a limit that the default tenant has in full.</summary>
    public static long Scale(this DomainTenant tenant, long limit)
    {
        ArgumentNullException.ThrowIfNull(tenant);
        return tenant.IsDefault ? limit : limit * Math.Min(tenant.Quotas.MemoryMib ?? DefaultMib, FullMib) / FullMib;
    }

    /// <summary>Returns why a store cannot grow to a size; null if it can. One that is above a lowered quota may shrink.</summary>
    /// <param name="tenant">The tenant. The limits of the default one are checked elsewhere.</param>
    /// <param name="what">What the store holds.</param>
    /// <param name="bytes">Its size before and after the change.</param>
    /// <param name="limit">The limit of the default tenant.</param>
    internal static string? CheckGrowth(this DomainTenant tenant, string what, (long Before, long After) bytes, long limit) =>
        tenant.IsDefault || bytes.After <= Math.Max(bytes.Before, tenant.Scale(limit))
            ? null
            : Invariant($"{what} would exceed {tenant.Scale(limit) / 1024} KiB; the provider can raise the tenant's memory_mib");
}
