using Massif.Analysis.Exposure;

namespace Massif.WebConsole.Exposure.Pages;

/// <summary>Lays out attack paths with one column per hop.</summary>
internal static class ExposureChart
{
    public const int TargetsMax = 15;

    public static ChartData Of(ExposureReport report)
    {
        var paths = report.Targets.Where(target => target.Steps.Count > 0).Take(TargetsMax).ToList();
        var hops = paths.SelectMany(target => target.Steps).Where(step => step.From != step.To.Name).Distinct().ToList();

        // Sorting by the route from the start keeps siblings together, so that edges do not cross.
        var places = new Dictionary<string, (int Depth, string Route, NetworkHost? Host)>();
        foreach (var hop in hops)
        {
            places.TryAdd(hop.From, (0, $"{places.Count:D5}", null));
            places.TryAdd(hop.To.Name, (places[hop.From].Depth + 1, $"{places[hop.From].Route}{places.Count:D5}", hop.To));
        }

        var names = places.Keys.OrderBy(name => places[name].Depth).ThenBy(name => places[name].Route, StringComparer.Ordinal).ToList();
        var reached = paths.SelectMany(target => target.Steps.TakeWhile(step => step.Weight > 0)).Select(step => step.To.Name).ToHashSet();
        var columns = names.GroupBy(name => places[name].Depth, Point)
            .Select(column => new ChartSeries(column.Key == 0 ? "Start" : $"Hop {column.Key}", [.. column]));
        return new(ChartKind.Graph, "Best attack paths", [.. columns])
        {
            Unit = "worth",
            Edges = [.. hops.Select(hop => new ChartEdge(
                names.IndexOf(hop.From), names.IndexOf(hop.To.Name), hop.Evidence, hop.Weight is null))],
        };

        ChartPoint Point(string name) => new(name, places[name].Host?.Worth ?? 0, AttackSteps.LinkFrom(name))
        {
            Group = places[name].Depth == 0 ? "attacker" : reached.Contains(name) ? "reachable" : "unknown",
        };
    }
}
