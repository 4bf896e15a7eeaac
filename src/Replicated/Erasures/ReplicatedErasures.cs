using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Feeds;
using Massif.Replicated.Holds;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Erasures;

internal static class ReplicatedErasures
{
    // As text and as JSON, each with a copy.
    private const long ListBytes = 8L * AgreedErasures.MaxOpen * EventErasure.MaxListLength;
    private const long RecordBytes = 4 * 1024, VoteBytes = 1024, AlarmBytes = 256;

    public static StateModule Create(ModuleSet provider, Func<ushort, ModuleSet?> stateOf)
    {
        var erasures = new AgreedErasures(provider.Domain, provider.Get<AgreedLedger>(), stateOf);
        var perCore = (VoteBytes * AgreedErasures.MaxOpen * AgreedErasures.Window) + (64 * ErasurePost.MaxEntries);
        var listed = (RecordBytes * AgreedErasures.MaxListed) + (AlarmBytes * AgreedErasures.MaxUnlinked);
        var quotes = provider.Domain.Has(Feature.ErasedNames) ? AlarmBytes * AgreedErasures.MaxQuotes : 0;
        var unlinked = provider.Domain.Has(Feature.ErasedCopies) ? AlarmBytes * AgreedErasures.MaxUnlinkedInAll : 0;
        var bytes = ListBytes + listed + quotes + unlinked + (perCore * provider.Domain.Replicas.Count);
        return new(Feature.Erasure, [erasures], [], [new("erasures in progress, with their copies", bytes)]);
    }

    public static StateModule CreateHandler(ModuleSet state, AgreedFeed feed)
    {
        var tenant = state.Domain.Tenant.Number;
        var handler = new ErasureHandler(state.Get<AgreedErasures>(), tenant, state.Get<AgreedHolds>(), () => feed.Position);
        return new(Feature.Erasure, [], [handler], []);
    }
}
