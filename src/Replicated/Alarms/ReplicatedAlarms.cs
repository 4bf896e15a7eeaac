using Massif.Cep;
using Massif.Domain;
using Massif.Replicated.Modules;
using Massif.Replicated.Scans;

namespace Massif.Replicated.Alarms;

internal static class ReplicatedAlarms
{
    private const int AlarmBytes = 20 * 1024; // An alarm with 1,024 events.

    public static StateModule Create(ModuleSet state)
    {
        var alarmBytes = state.Domain.Tenant.Scale(AlarmStore.BytesDefault);
        var triage = new AlarmTriage(state.Counters, state.Domain);
        return new(
            null, [triage], [new AlarmsHandler(triage)],
            [
                new("alarm triage state, with a copy of it", 4L * triage.ByteLimit), // As JSON and as objects.
                new("stored alarms, with their copies in snapshots and checkpoints", 3 * (alarmBytes + AlarmBytes)),
            ]);
    }

    public static StateModule CreateIncidents(ModuleSet state, Func<long> time, Action<IncidentChange> changed)
    {
        var bytes = state.Domain.Tenant.Scale(IncidentGrouper.MemoryBytes);
        var incidents = new AgreedIncidents(
            state.Get<AlarmTriage>().Store, Inventory, time, state.Counters, bytes, isByTime: state.Domain.Has(Feature.EventTimes));
        incidents.Changed += changed;
        return new(Feature.Incidents, [incidents], [], [new("incidents and links, with their copies", bytes)]);

        AgreedIncidents.Inventory Inventory()
        {
            var (assets, scans) = (state.Get<AgreedAssets>(), state.Get<AgreedScans>());
            return new(assets.Current, scans.Table, Math.Max(assets.Revision, scans.Revision));
        }
    }
}
