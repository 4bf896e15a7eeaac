namespace Massif.Cep;

/// <summary>Orders the events that a case holds. Clock errors can swap the events of two streams, but not those of one.</summary>
internal static class GraceOrder
{
    /// <summary>Inserts an event by its time, but after those of its own stream.</summary>
    public static void Insert(List<InstanceEvent> held, in InstanceEvent item)
    {
        var at = held.Count;
        while (at > 0 && held[at - 1].Time > item.Time && !IsSameStream(held[at - 1], item)) at--;
        held.Insert(at, item);
    }

    /// <summary>Removes the event that begins the longest order without a finding; the oldest if no such order includes it.</summary>
    public static InstanceEvent TakeNext(ProcessInstance one, List<InstanceEvent> held)
    {
        var hasChoice = false;
        for (var i = 1; i < held.Count; i++) hasChoice |= CanBeNext(held, i, taken: 0, one.Model.Grace);
        var at = hasChoice ? Search(one.Version, held, one.Position, taken: 0).First : 0;
        var item = held[at];
        held.RemoveAt(at);
        return item;
    }

    private static (int Length, int First) Search(ProcessVersion version, List<InstanceEvent> held, in ModelPosition position, int taken)
    {
        var (model, best) = (version.Model, (Length: (taken & 1) == 0 ? 0 : int.PopCount(taken), First: 0));
        for (var i = 0; i < held.Count && best.Length < held.Count; i++)
        {
            if (!CanBeNext(held, i, taken, model.Grace)) continue;
            var next = position;
            if (version.ActivityOf(held[i]) is >= 0 and var activity)
            {
                if (model.HasEnded(next)) next = new() { Net = NetAutomaton.Start };
                if (model.Step(ref next, activity) is not (Fits: true, Violated: 0)) continue;
            }

            var length = Search(version, held, next, taken | (1 << i)).Length;
            if (length > best.Length) best = (length, i);
        }

        return best;
    }

    private static bool CanBeNext(List<InstanceEvent> held, int at, int taken, long grace)
    {
        for (var i = 0; i < at; i++)
            if ((taken >> i & 1) == 0 && (IsSameStream(held[i], held[at]) || held[at].Time > held[i].Time + grace)) return false;
        return (taken >> at & 1) == 0;
    }

    private static bool IsSameStream(in InstanceEvent x, in InstanceEvent y) =>
        x.Link.Origin == y.Link.Origin || x.Link.Origin.Stream == y.Link.Origin.Stream;
}
