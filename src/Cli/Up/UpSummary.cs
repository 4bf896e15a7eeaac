using Massif.Admin;
using Massif.Domain;
using Massif.Mis.Edge.Settings;

namespace Massif.Cli;

/// <summary>The lines that <c>massif up</c> prints when the nodes are ready: where to send events and how to see them.</summary>
internal static class UpSummary
{
    private const int MostEdges = 3;

    /// <summary>Returns the lines. Unless <paramref name="verbose"/>, their number does not grow with the domain.</summary>
    public static IEnumerable<string> Of(string directory, IReadOnlyList<NodeDirectory> nodes, bool verbose)
    {
        var edges = nodes.Where(node => node.Options!.Edge is not null).ToList();
        var shown = verbose ? edges.Count : MostEdges;
        foreach (var (index, node) in edges.Take(shown).Index())
        {
            foreach (var line in OfEdge(node, verbose || index == 0)) yield return line;
        }

        if (edges.Count > shown) yield return $"more edges: {edges.Count - shown} (--verbose lists them)";
        if (edges.Count > 0)
            yield return $"your logs: massif sources add {DomainLocation.Argument(directory)} --file PATH (or --from NETWORK for syslog)";
        var mqtt = nodes.SelectMany(node => node.Options!.Mqtt?.Listens ?? []).Select(listener => listener.Address).ToList();
        if (mqtt.Count > 0) yield return $"MQTT: {string.Join(", ", mqtt)}";
        var operatorHome = Path.Combine(directory, "clients", "operator");
        if (Directory.Exists(operatorHome))
        {
            yield return $"status: massif status --domain {operatorHome}";
            yield return $"new events: massif tail --domain {operatorHome}";
        }

        if (!verbose) yield return "logs: routine lines and repeated startup warnings are hidden (--verbose shows them)";
    }

    private static IEnumerable<string> OfEdge(NodeDirectory node, bool withDetails)
    {
        var (id, edge) = (node.Id, EdgeOptions.Of(node.Options!));
        var live = edge.Inputs.Where(input => input.Messages.Mode == InputMode.Live).Select(input => input.Listens)
            .OfType<ListenAddress>().Where(listener => !listener.Name.StartsWith("edge.gateways", StringComparison.Ordinal)).ToArray();
        var places = live.GroupBy(listener => listener.Address)
            .Select(place => $"{place.Key} ({string.Join(", ", place.Select(listener => listener.IsUdp ? "udp" : "tcp"))})");
        if (live.Length > 0) yield return $"{id} receives events at {string.Join(", ", places)}";
        if (!withDetails) yield break;
        if (FirstSource.TestLine(node) is { } test) yield return $"  try it: {test}";
        if (edge.Commands.Enforcers.OfType<DecisionsOptions>().FirstOrDefault() is { } decisions)
            yield return $"  block list for firewalls: http://{decisions.Address} (keys in {decisions.KeyFile})";
    }
}
