using Massif.Cep;
using Massif.Query;

namespace Massif.WebConsole.Incidents.Pages;

/// <summary>The charts of an incident.</summary>
internal static class IncidentCharts
{
    private const int NodesMax = 6; // Per column; the others share one node.

    private static readonly (string Name, Func<IReadOnlyList<AlarmKeyField>, AlarmKeyField?> Pick)[] Columns =
        [("Sources", AlarmRoles.SourceOf), ("Accounts", AlarmRoles.UserOf), ("Targets", AlarmRoles.TargetOf)];

    /// <summary>Returns the graph in which each alarm is a path from its source through its account to its target.</summary>
    public static ChartData Graph(Incident incident)
    {
        var span = AlarmTime.Around(incident);
        var (series, edges) = (new List<ChartSeries>(), new HashSet<ChartEdge>());
        var reached = new int?[incident.Alarms.Count]; // The last node on each alarm's path.
        foreach (var (name, pick) in Columns)
        {
            var entities = incident.Alarms.Select(alarm => pick(alarm.Fields)).ToList();
            var ranked = entities.OfType<AlarmKeyField>().GroupBy(one => one.Value).OrderByDescending(same => same.Count()).ToList();
            var named = ranked[..(ranked.Count > NodesMax ? NodesMax - 1 : ranked.Count)];
            var points = named.ConvertAll(same => new ChartPoint(same.Key, same.Count(), EntityType.LinkTo(same.First(), span)));
            if (ranked[named.Count..] is [_, ..] rest) points.Add(new($"{Text.Count(rest.Count)} others", rest.Sum(same => same.Count())));
            var offset = series.Sum(one => one.Points.Count);
            foreach (var (alarm, entity) in entities.Index())
            {
                if (entity is not { Value: var value }) continue;
                var node = offset + (named.FindIndex(same => same.Key == value) is >= 0 and var index ? index : named.Count);
                if (reached[alarm] is { } previous) edges.Add(new(previous, node));
                reached[alarm] = node;
            }

            if (points.Count > 0) series.Add(new(name, points));
        }

        return new(ChartKind.Graph, "Sources, accounts and targets", series) { Unit = "alarms", Edges = [.. edges] };
    }

    /// <summary>Returns how many alarms began when.</summary>
    public static ChartData Activity(Incident incident)
    {
        var span = AlarmTime.Around(incident);
        var step = span.Step;
        long Bucket(DateTimeOffset time) => time.UtcTicks / step.Ticks;
        var counts = incident.Alarms.CountBy(alarm => Bucket(Text.Time(alarm.First))).ToDictionary();
        var points = new List<ChartPoint>();
        for (var bucket = Bucket(span.Since); bucket <= Bucket(span.Until); bucket++)
            points.Add(new("", counts.GetValueOrDefault(bucket), Time: new(bucket * step.Ticks, TimeSpan.Zero)));
        return new(ChartKind.Columns, "New alarms over time", [new("New alarms", points)]) { Unit = "alarms", Step = step };
    }
}
