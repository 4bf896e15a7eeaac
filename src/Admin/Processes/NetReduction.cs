using Massif.Cep;

namespace Massif.Admin;

/// <summary>Removes silent transitions that only move a token along. The net allows the same sequences of activities afterwards.</summary>
internal static class NetReduction
{
    public static PetriNet Apply(PetriNet net)
    {
        var transitions = net.Transitions.ToList();
        for (var at = transitions.Count - 1; at >= 0; at--)
        {
            if (transitions[at] is not { Activity: "", From: [var from], To: [var to] }) continue;
            var isOnlyWayIn = !net.Start.Contains(to) && !net.End.Contains(to) && transitions.Count(one => one.To.Contains(to)) == 1;
            var isOnlyWayOut = !net.End.Contains(from) && transitions.Count(one => one.From.Contains(from)) == 1;
            if (!isOnlyWayIn && !isOnlyWayOut) continue;
            var (old, kept) = isOnlyWayIn ? (to, from) : (from, to);
            transitions.RemoveAt(at);
            transitions = transitions.ConvertAll(one => one with { From = Merge(one.From), To = Merge(one.To) });
            net = net with { Start = Merge(net.Start) };

            IReadOnlyList<string> Merge(IReadOnlyList<string> places) =>
                places.Contains(old) ? [.. places.Select(place => place == old ? kept : place)] : places;
        }

        return net with { Transitions = transitions };
    }
}
