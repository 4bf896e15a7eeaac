using Massif.Domain;

namespace Massif.Simulation;

/// <summary>The tenants of <see cref="TenantsScenario"/>: one that is observed, its rival, and guests that come and go.</summary>
internal static class TenantCast
{
    public const string Observed = "acme", Rival = "rival";

    public const ushort ObservedNumber = 2, RivalNumber = 3;

    public static string AdministratorOf(string tenant) => $"{tenant}-admin";

    /// <summary>Gives the first edge to the observed tenant, and the second to the rival.</summary>
    /// <param name="kit">Has the keys.</param>
    /// <param name="domain">A domain without tenants.</param>
    /// <param name="isThirdShared">Whether the third edge is the provider's and serves the rival. Otherwise the rival owns it.</param>
    public static DomainDescription Arrange(DomainKit kit, DomainDescription domain, bool isThirdShared)
    {
        var nodes = domain.Nodes.ToArray();
        var first = domain.Edges[0].Index.Value;
        nodes[first] = nodes[first] with { Tenant = Observed };
        nodes[first + 1] = nodes[first + 1] with { Tenant = Rival };
        nodes[first + 2] = isThirdShared ? nodes[first + 2] with { Serves = [Rival] } : nodes[first + 2] with { Tenant = Rival };
        DomainTenant[] tenants = [new(1, "guest-1"), WithAdministrator(ObservedNumber, Observed), WithAdministrator(RivalNumber, Rival)];
        return Copy(domain, nodes, domain.Operators, tenants);

        DomainTenant WithAdministrator(ushort number, string name)
        {
            var id = AdministratorOf(name);
            return new(number, name) { Operators = [new(id, OperatorRole.Admin, kit.KeysOf(id, 1).Signature.PublicKey) { Tenant = name }] };
        }
    }

    /// <summary>Returns the domain that the observed tenant would have on its own: its edge, its administrator, and no tenants.</summary>
    public static DomainDescription Alone(DomainDescription domain)
    {
        var nodes = domain.Nodes.Select(node => node.Role == NodeRole.Edge && node.Tenant != Observed
            ? new DomainNode(node.Index, node.Id, NodeRole.Retired, [], null, default, NodePublicKeys.None)
            : node with { Tenant = DomainTenant.DefaultName });
        var operators = domain.FindTenant(Observed)!.Operators.Select(one => one with { Tenant = null });
        return Copy(domain, [.. nodes], [.. domain.Operators, .. operators], []);
    }

    /// <summary>Returns the tenants of the next epoch: a guest comes, one may go, and the rival's memory is lowered or raised.</summary>
    public static List<DomainTenant> Next(IReadOnlyList<DomainTenant> tenants, Prng prng)
    {
        var next = tenants.ToList();
        var leaving = next.FindIndex(one => one is { IsRemoved: false, Name: not (Observed or Rival) });
        if (prng.Chance(70)) next[leaving] = next[leaving] with { IsRemoved = true };
        var rival = next[RivalNumber - 1];
        next[RivalNumber - 1] = rival with { Quotas = new() { MemoryMib = rival.Quotas.MemoryMib is null ? 4 : null } };
        next.Add(new((ushort)(next.Count + 1), FormattableString.Invariant($"guest-{next.Count + 1}")));
        return next;
    }

    private static DomainDescription Copy(
        DomainDescription domain, DomainNode[] nodes, IReadOnlyList<DomainOperator> operators, DomainTenant[] tenants) => new(
        domain.Name, domain.Quorums.Faults, domain.Quorums.Recovering, domain.PathFaults, epoch: 1, domain.Demo, nodes, domain.Channels,
        domain.Protocol, domain.FeatureLevel)
        {
            Operators = operators,
            Tenants = tenants,
        };
}
