using Massif.Analysis.Inventory;
using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Scans;

internal static class ReplicatedScans
{
    public static StateModule Create(ModuleSet state)
    {
        var scans = new AgreedScans();
        return new(
            Feature.Scans, [scans], [new ScansHandler(scans, state.Domain.Tenant, state.Domain.Has(Feature.ScanLogins))],
            [new("scan inventory, with its index and copies in checkpoints", 8 * state.Domain.Tenant.Scale(ScanTable.BytesMax))]);
    }
}
