using Massif.Domain;

namespace Massif.Client;

/// <summary>Reads the same thing in every tenant.</summary>
public static class TenantReads
{
    /// <summary>The most tenants that are read at a time. More would only wait at the cores until they time out.</summary>
    public const int MaxAtOnce = 4;

    /// <summary>Returns views of a client for all tenants that its key may read, the default one first.</summary>
    public static IReadOnlyList<VotingClient> InAllTenants(this VotingClient client)
    {
        return client.Options is { Tenant: DomainTenant.DefaultName, IsRestricted: false, Follower.Current: { Tenants.Count: > 0 } domain }
            ? [.. domain.PresentTenants().Select(tenant => client.In(tenant.Name))]
            : [client];
    }

    /// <summary>Runs a query with several clients, a few at a time, and returns the results in their order.</summary>
    public static async Task<T[]> ReadEachAsync<T>(
        this IReadOnlyList<VotingClient> clients, Func<VotingClient, Task<T>> read, CancellationToken cancel)
    {
        var results = new T[clients.Count];
        var options = new ParallelOptions { MaxDegreeOfParallelism = MaxAtOnce, CancellationToken = cancel };
        await Parallel.ForAsync(0, results.Length, options, async (i, _) => results[i] = await read(clients[i]));
        return results;
    }
}
