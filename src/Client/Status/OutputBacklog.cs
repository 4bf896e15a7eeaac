using Massif.Contracts;

namespace Massif.Client;

/// <summary>What outputs have not written yet. A gateway writes only what f + 1 cores have.</summary>
public static class OutputBacklog
{
    /// <summary>Returns the outputs that would lose events without a core, if some others only claim to have them.</summary>
    public static IEnumerable<(string Name, long Events)> AtRisk(DomainStatus status, string core, int liars)
    {
        var reports = status.Replicas.Where(replica => replica.Report is not null).ToList();
        var needed = Math.Clamp(reports.Count(replica => replica.Id != core), status.Faults + 1, status.Faults + 1 + liars);
        foreach (var name in reports.SelectMany(replica => replica.Report!.Outputs).Select(output => output.Name).Distinct())
        {
            var waiting = reports
                .Select(replica => (replica.Id, Events: AtCore(replica.Report!.Outputs.FirstOrDefault(one => one.Name == name))))
                .ToList();
            var all = new Votes(status.Faults).Highest(waiting.Select(one => one.Events));
            // While events arrive, the answers are from different moments.
            var keeping = waiting.Count(one => one.Id != core && one.Events >= all - (all / 10));
            if (all == 0 || keeping >= needed || waiting.Count(one => one.Events > 0) <= status.Faults) continue;
            yield return (name, all);
        }
    }

    private static long AtCore(OutputReport? output) => output is null ? 0 : output.LagEvents - (output.Queued ?? 0);
}
