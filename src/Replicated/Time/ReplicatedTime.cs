using Massif.Domain;
using Massif.Replicated.Detection;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Time;

internal static class ReplicatedTime
{
    public static StateModule Create(ModuleSet state) =>
        new(Feature.TimeReset, [new TimeAlarm(state.Domain.Name, state.Get<Correlation>())], [], [new("alarm for a wrong time", 64)]);

    public static StateModule CreateGaps() =>
        new(Feature.TimeGaps, [new TimeGaps()], [], [new("gaps in agreed time, with their copies", 4 * 16L * (TimeGaps.MaxGaps + 1))]);
}
