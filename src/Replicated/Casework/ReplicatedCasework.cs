using Massif.Domain;
using Massif.Replicated.Alarms;
using Massif.Replicated.Detection;
using Massif.Replicated.Feeds;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Casework;

internal static class ReplicatedCasework
{
    public static StateModule Create(ModuleSet state, AgreedFeed feed)
    {
        var desk = new CaseDesk(state, feed);
        if (state.Domain.Has(Feature.Incidents)) state.Get<AlarmTriage>().Casework = desk;
        state.Get<AgreedIncidents>().Changed += desk.Follow;
        var files = new CaseFiles(state.Counters, state.Domain.Has(Feature.StoreReserves), state.Domain.Tenant);
        return new(
            Feature.Incidents, [files], [new CaseworkHandler(desk, state.Get<Correlation>(), state.Domain)],
            [new("cases of incidents, with their copies", 10L * files.ByteLimit)]);
    }
}
