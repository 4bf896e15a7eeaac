using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Api;
using Massif.Replicated;
using Massif.Replicated.Alarms;
using Massif.Replicated.Decisions;
using Massif.Replicated.Holds;
using Massif.Replicated.Losses;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>What a report takes from the replicated state.</summary>
/// <remarks>If it changes during a request, the cores may differ, and the client retries.</remarks>
internal sealed record AgreedFacts(
    IReadOnlyList<PastDecision> History, IReadOnlyDictionary<string, string> Incidents, IReadOnlyList<LegalHold> Holds,
    IReadOnlyList<WriteOff> WriteOffs)
{
    public static async Task<AgreedFacts> ReadAsync(ICoreReadModel model, DomainTenant tenant, CancellationToken cancel)
    {
        var writeOffs = await model.QueryAsync(state => state.Get<AgreedWriteOffs>().Current, cancel);
        return await model.For(tenant).QueryAsync(
            state => new AgreedFacts(
                state.Get<DecisionHistory>().Decisions, IncidentsOf(state), state.Get<AgreedHolds>().Current.Holds,
                writeOffs.For(tenant.Name).WriteOffs),
            cancel);
    }

    private static Dictionary<string, string> IncidentsOf(ReplicatedState state)
    {
        var book = state.Get<AgreedIncidents>().Book;
        return state.Triage.Store.ListIds().ToDictionary(id => $"{id}", id => $"{book.IncidentOf(id) ?? id}");
    }
}
