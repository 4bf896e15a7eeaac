using Massif.Cep;

namespace Massif.Cli;

/// <summary>Writes a Petri net for Graphviz.</summary>
internal static class NetDot
{
    /// <summary>Writes one graph.</summary>
    public static void Write(TextWriter output, string name, PetriNet net)
    {
        output.WriteLine($"digraph {Quote(name)} {{");
        var places = net.Start.Union(net.Transitions.SelectMany(one => one.From.Concat(one.To))).ToList();
        foreach (var (index, place) in places.Index())
        {
            var style = (net.Start.Contains(place) ? ", style=bold" : "") + (net.End.Contains(place) ? ", peripheries=2" : "");
            output.WriteLine($"  p{index} [label={Quote(place)}{style}];");
        }

        foreach (var (index, (activity, from, to)) in net.Transitions.Index())
        {
            var style = activity.Length == 0 ? ", style=filled, fillcolor=black, height=0.1" : "";
            output.WriteLine($"  t{index} [shape=box, label={Quote(activity)}{style}];");
            foreach (var place in from) output.WriteLine($"  p{places.IndexOf(place)} -> t{index};");
            foreach (var place in to) output.WriteLine($"  t{index} -> p{places.IndexOf(place)};");
        }

        output.WriteLine("}");
    }

    private static string Quote(string text) =>
        $"\"{Output.Printable(text).Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";
}
