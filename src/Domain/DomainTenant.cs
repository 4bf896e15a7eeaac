using System.Net;

namespace Massif.Domain;

/// <summary>An organization whose events, rules and users the cores keep apart from all others (docs/operate/tenants.md).</summary>
/// <param name="Number">Its position in the description, from 1. A removed tenant keeps it.</param>
/// <param name="Name">Its name, which is never used again.</param>
public sealed record DomainTenant(ushort Number, string Name)
{
    /// <summary>The name of the provider's own tenant, which every domain has.</summary>
    public const string DefaultName = "default";

    /// <summary>Stands for every tenant in an option or a list. No tenant has this name.</summary>
    public const string All = "all";

    /// <summary>The number of a batch that belongs to no tenant, because its edge may not serve the one that it names.</summary>
    public const ushort Nobody = ushort.MaxValue;

    /// <summary>The most tenants, including removed ones. With more, the description would not fit into a decision.</summary>
    public const int MaxCount = 2_000;

    /// <summary>Gets the provider's own tenant. The description does not list it.</summary>
    public static DomainTenant Default { get; } = new(0, DefaultName);

    /// <summary>Gets whether it is the provider's own.</summary>
    public bool IsDefault => Number == 0;

    /// <summary>Gets whether it was removed. The cores then destroy its data.</summary>
    public bool IsRemoved { get; init; }

    /// <summary>Gets its retention, without a cold store; null for that of the domain.</summary>
    public DomainArchive? Archive { get; init; }

    /// <summary>Gets its quotas on the cores.</summary>
    public TenantQuotas Quotas { get; init; } = new();

    /// <summary>Gets the internal networks that its outputs may reach from the provider's gateways, besides public addresses.</summary>
    public IReadOnlyList<IPNetwork> OutputNetworks { get; init; } = [];

    /// <summary>Gets the keys that count in this tenant only. They are not among <see cref="DomainDescription.Operators"/>.</summary>
    public IReadOnlyList<DomainOperator> Operators { get; init; } = [];

    /// <summary>Returns a name with the tenant before it, as in <c>acme/rules</c>. Those of the default tenant stay as they are.</summary>
    public static string Qualify(string tenant, string name) => tenant == DefaultName ? name : $"{tenant}/{name}";

    /// <summary>Splits a result of <see cref="Qualify"/>. Any other text is a name of the default tenant.</summary>
    public static (string Tenant, string Name) Split(string qualified) =>
        qualified?.Split('/', 2) is [var tenant, var name] && IsValidName(tenant) ? (tenant, name) : (DefaultName, qualified ?? "");

    /// <summary>Returns whether a tenant can be added under a name.</summary>
    public static bool IsValidName(string name) => DomainNames.IsValid(name) && name is not (DefaultName or All);
}

/// <summary>The quotas of a tenant. Null stands for the default, or for no limit beyond those of the domain.</summary>
public sealed record TenantQuotas
{
    /// <summary>The value of <see cref="HoldDays"/> if it is not set.</summary>
    public const int DefaultHoldDays = 90;

    /// <summary>Gets <c>rate</c>: the events per second that the cores accept.</summary>
    public int? Rate { get; init; }

    /// <summary>Gets <c>memory_mib</c>: the memory for its rules, alarms and other state on each core.</summary>
    public int? MemoryMib { get; init; }

    /// <summary>Gets <c>archive_gib</c>: the size of its archive on each core.</summary>
    public int? ArchiveGib { get; init; }

    /// <summary>Gets <c>hold_days</c>: for how long a legal hold that it adds can be protected from being lifted.</summary>
    public int? HoldDays { get; init; }

    /// <summary>Returns the quotas that are set, with their keys in the description.</summary>
    public IEnumerable<(string Key, int Value)> Entries()
    {
        if (Rate is { } rate) yield return ("rate", rate);
        if (MemoryMib is { } memory) yield return ("memory_mib", memory);
        if (ArchiveGib is { } archive) yield return ("archive_gib", archive);
        if (HoldDays is { } days) yield return ("hold_days", days);
    }
}
