using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Feeds;
using Massif.Replicated.Holds;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Losses;

internal static class ReplicatedLosses
{
    private const long MaxBytes = 4 * 1024L * LossApi.MaxWriteOffs;

    public static StateModule Create(ModuleSet state, AgreedFeed feed)
    {
        var writeOffs = new AgreedWriteOffs(state.Domain);
        var ledger = state.Get<AgreedLedger>();
        var longestDays = state.Domain.Archive is { } archive
            ? state.Domain.PresentTenants().Max(tenant => (tenant.Archive ?? archive).LongestDays())
            : (int?)null;
        var handler = new WriteOffHandler(writeOffs, () => feed.Position, () => (ulong)ledger.Size, longestDays)
        {
            IsHeld = () => new HeldStores(state).HasAny,
        };
        var reportBytes = 8L * AgreedWriteOffs.MaxPostLength * state.Domain.Replicas.Count;
        return new(Feature.WriteOffs, [writeOffs], [handler], [new("write-offs, with their copies", MaxBytes + reportBytes)]);
    }
}
