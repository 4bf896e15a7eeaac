using Massif.Contracts;
using Massif.Domain;

namespace Massif.Client;

/// <summary>Tells a backup which of its tenants it has to delete.</summary>
public static class RemovedTenants
{
    /// <summary>Returns those of some tenants that were removed, each with whether a legal hold keeps its events.</summary>
    /// <exception cref="IOException">Too few cores report the holds.</exception>
    public static async Task<IReadOnlyList<(string Name, bool IsHeld)>> FindAsync(
        VotingClient client, DomainDescription domain, IReadOnlyCollection<string> names, CancellationToken cancel)
    {
        var removed = domain.Tenants.Where(tenant => tenant.IsRemoved && names.Contains(tenant.Name)).ToList();
        if (removed.Count == 0) return [];
        var list = await client.QueryAsync(HoldApi.List, Empty.Value, cancel)
            ?? throw new IOException("fewer than f + 1 cores agree on the legal holds");
        return removed.ConvertAll(tenant => (tenant.Name, list.Holds.Any(hold => hold.RemovedTenant == tenant.Name)));
    }
}
