using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Detection;
using Massif.Replicated.Intel;
using Massif.Replicated.Modules;
using Massif.Replicated.Policies;

namespace Massif.Replicated.Tables;

internal static class ReplicatedTables
{
    public static StateModule Create(ModuleSet state)
    {
        var (intel, correlation) = (state.Get<AgreedIntel>(), state.Get<Correlation>());
        var areListed = state.Domain.Has(Feature.ListedTables);
        var tables = new AgreedTables(
            state.Domain, name => intel.Table.Find(name) is not null,
            all => correlation.ChangeLists(lists => lists.Tables = areListed ? all : null));
        if (areListed) correlation.ChangeLists(lists => lists.Tables = []);
        var handler = new TableHandler(state.Domain, tables, correlation, state.Get<AgreedPolicy>().ActsWithoutApproval);

        // The tables and the uploads with their copies in checkpoints, and the versions that running searches may still read.
        var bytes = (3 * (state.Domain.Tenant.Scale(TableApi.TotalBytesMax) + tables.SpareBytes)) + tables.SpareBytes;
        return new(Feature.LookupTables, [tables], [handler], [new("lookup tables, with their copies", bytes)]);
    }
}
