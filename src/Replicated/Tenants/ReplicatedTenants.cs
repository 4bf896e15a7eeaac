using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Tenants;

internal static class ReplicatedTenants
{
    public static StateModule Create(ReplicatedState provider, Func<DomainTenant, ReplicatedState> create)
    {
        var prepared = provider.Correlation.Prepared;
        var scratch = provider.ScratchOfTenants = new(provider.Domain, () => prepared.Workers);
        var tenants = new AgreedTenants(provider.Domain, create, scratch.Matchers, provider.Counters);
        provider.Feed.PreparedOf = number => provider.Of(number)?.Correlation.Prepared;
        provider.Feed.OutputsOfTenants = () => tenants.States.Select(state => state.Outputs);
        var bytes = tenants.States.Sum(state => state.Memory.Sum(item => item.Bytes));
        return new(Feature.Tenants, [tenants], [], [new("states of the tenants", 64 + bytes)]);
    }
}
