using System.Net;
using Massif.Configuration;
using static System.FormattableString;

namespace Massif.Domain;

/// <summary>Reads and writes the section <c>tenants</c> of a description, and the keys with which nodes name tenants.</summary>
internal static class TenantSection
{
    public const string Key = "tenants";

    /// <summary>The key that marks a copy for one tenant's keys.</summary>
    public const string CopyKey = "copy_for";

    private const int MaxRate = 10_000_000, MaxMemoryMib = 1024 * 1024, MaxArchiveGib = 1024 * 1024;
    private const int MinMemoryMib = 4; // The built-in rules need room for their windows and alarms.
    private const int MaxNetworks = 16;

    /// <summary>Reads the section.</summary>
    /// <param name="domain">The description.</param>
    /// <param name="readOperators">Reads the operators of a tenant. It gets those that were read before, which must differ.</param>
    /// <param name="provider">The operators of the provider.</param>
    /// <param name="level">The feature level of the description.</param>
    public static List<DomainTenant> Read(
        YamlMap domain, Func<YamlMap, IReadOnlyList<DomainOperator>, List<DomainOperator>> readOperators,
        IReadOnlyList<DomainOperator> provider, int level)
    {
        var tenants = new List<DomainTenant>();
        var known = provider.ToList();
        foreach (var item in domain.Maps(Key, 0, DomainTenant.MaxCount))
        {
            var tenant = new DomainTenant((ushort)(tenants.Count + 1), ReadName(item, tenants)) { IsRemoved = item.Flag("removed", false) };
            if (!tenant.IsRemoved)
            {
                var operators = readOperators(item, known).ConvertAll(one => one with { Tenant = tenant.Name });
                if (operators.Exists(one => one.Role == OperatorRole.Holder))
                    item.Error("operators", "a holder reads the whole ledger, so it cannot belong to a tenant");
                known.AddRange(operators);
                tenant = tenant with
                {
                    Archive = ReadArchive(item),
                    Quotas = ReadQuotas(item, level),
                    OutputNetworks = item.Values("output_networks", NetworkOf, "a network such as 10.1.0.0/16", 0, MaxNetworks),
                    Operators = operators,
                };
            }

            item.End();
            tenants.Add(tenant);
        }

        return tenants;
    }

    /// <summary>Returns a node after checking that its role allows the tenants that its entry names.</summary>
    public static DomainNode Assign(YamlMap item, DomainNode node)
    {
        if (node.Tenant != DomainTenant.DefaultName && node.Role is NodeRole.Core or NodeRole.Relay)
            item.Error("tenant", "only an edge or a gateway can belong to a tenant");
        if (node.IsShared() && (node.Role != NodeRole.Edge || node.Tenant != DomainTenant.DefaultName))
            item.Error(node.Serves.Count > 0 ? "serves" : "draining", "only an edge of the provider can serve several tenants");
        return node;
    }

    /// <summary>Reads the keys <c>tenant</c>, <c>serves</c> and <c>draining</c> of a node.</summary>
    public static (string Owner, IReadOnlyList<string> Served, IReadOnlyList<string> Draining) ReadNames(YamlMap item)
    {
        var owner = item.Text("tenant", DomainTenant.DefaultName, DomainReader.Name(), DomainReader.NameForm);
        return (owner, ReadList("serves"), ReadList("draining"));

        List<string> ReadList(string key)
        {
            if (!item.Has(key)) return [];
            var items = item.List(key, 1, DomainTenant.MaxCount);
            foreach (var wrong in items.Where(one => one is not YamlScalar name || !DomainNames.IsValid(name.Text)))
                item.Error(wrong, "is not the name of a tenant", DomainReader.NameForm);
            return [.. items.OfType<YamlScalar>().Select(name => name.Text).Distinct()];
        }
    }

    /// <summary>Reports each node that names a tenant which the domain lacks.</summary>
    public static void CheckNodes(YamlMap domain, IEnumerable<DomainNode> nodes, List<DomainTenant> tenants)
    {
        var present = tenants.Where(one => !one.IsRemoved).Select(one => one.Name).Append(DomainTenant.DefaultName).ToHashSet();
        foreach (var node in nodes)
        {
            var isKnown = node.Role == NodeRole.Retired && tenants.Exists(one => one.Name == node.Tenant);
            var named = node.Serves.Concat(node.Draining).Where(name => name != DomainTenant.All)
                .Concat(isKnown ? [] : [node.Tenant]);
            foreach (var missing in named.Where(name => !present.Contains(name)))
                domain.Error("nodes", $"\"{node.Id}\" names the tenant \"{missing}\", which the domain does not have");
        }
    }

    /// <summary>Returns the lines of a tenant's entry, without its operators and without indentation.</summary>
    public static IEnumerable<string> LinesOf(DomainTenant tenant)
    {
        yield return $"- name: {YamlText.Value(tenant.Name)}";
        if (tenant.IsRemoved) yield return "  removed: true";
        foreach (var (key, value) in tenant.Quotas.Entries()) yield return Invariant($"  {key}: {value}");
        if (tenant.OutputNetworks.Count > 0)
            yield return $"  output_networks: [{string.Join(", ", tenant.OutputNetworks.Select(network => $"\"{network}\""))}]";
        if (tenant.Archive is not { } archive) yield break;
        yield return $"  {DomainArchive.Key}:";
        foreach (var line in archive.ToLines()) yield return $"    {line}";
    }

    /// <summary>Returns why the tenants of one description may not follow those of another.</summary>
    public static IEnumerable<(string Key, string Message)> Failures(DomainDescription present, DomainDescription next)
    {
        if (next.CopyFor is not null) yield return (CopyKey, "this is a tenant's copy, and not the whole description");
        if (next.Tenants.Count < present.Tenants.Count) yield return (Key, "a removed tenant must stay in the list, as removed");
        foreach (var (before, after) in present.Tenants.Zip(next.Tenants))
        {
            if (before.Name != after.Name)
                yield return (Key, $"\"{after.Name}\" takes the position of \"{before.Name}\"; positions cannot change");
            else if (before.IsRemoved && !after.IsRemoved)
                yield return (Key, $"\"{after.Name}\" was removed, and its name cannot be used again");
        }

        // What a node has spooled or queued would go to its new tenant.
        foreach (var (before, after) in present.Nodes.Zip(next.Nodes).Where(pair => pair.First.Tenant != pair.Second.Tenant))
            yield return ("nodes", $"\"{after.Id}\" belongs to the tenant {before.Tenant} for good; add a node with another ID");
    }

    private static string ReadName(YamlMap item, List<DomainTenant> earlier)
    {
        var name = item.Text("name", pattern: DomainReader.Name(), allowed: DomainReader.NameForm);
        if (name is DomainTenant.DefaultName or DomainTenant.All) item.Error("name", $"\"{name}\" is reserved");
        if (earlier.Exists(other => other.Name == name)) item.Error("name", $"\"{name}\" is a duplicate tenant name");
        return name;
    }

    private static IPNetwork? NetworkOf(string text) => IPNetwork.TryParse(text, out var network) ? network : null;

    private static DomainArchive? ReadArchive(YamlMap item)
    {
        var archive = DomainArchive.Read(item.Map(DomainArchive.Key, required: false));
        if (archive?.Cold is not null) item.Error(DomainArchive.Key, "a tenant uses the cold store of the domain");
        return archive;
    }

    private static TenantQuotas ReadQuotas(YamlMap item, int level)
    {
        return new()
        {
            Rate = Optional("rate", 1, MaxRate),
            MemoryMib = Optional("memory_mib", MinMemoryMib, MaxMemoryMib),
            ArchiveGib = Optional("archive_gib", 1, MaxArchiveGib),
            HoldDays = Feature.WholeHolds.IsAt(level) ? Optional("hold_days", 1, DomainArchive.MaxDays) : null,
        };

        int? Optional(string key, int min, int max) => item.Integer(key, min, max, 0) is > 0 and var value ? (int)value : null;
    }
}
