using System.Runtime.InteropServices;

namespace Massif.Cep;

/// <summary>Orders the events that a case holds. Clock errors can swap the events of two streams, but not those of one.</summary>
internal static class GraceOrder
{
    /// <summary>Inserts an event by its time, but after those of its own stream that are at most some nanoseconds later.</summary>
    public static void Insert(List<InstanceEvent> held, in InstanceEvent item, long reach)
    {
        var at = held.Count;
        while (at > 0 && held[at - 1].Time > item.Time && (held[at - 1].Time - item.Time > reach || !IsSameStream(held[at - 1], item)))
            at--;
        held.Insert(at, item);
    }

    /// <summary>Returns whether an event may have to count before one of a history.</summary>
    public static bool MayPrecede(List<InstanceEvent> events, in InstanceEvent item, long grace)
    {
        for (var i = events.Count - 1; i >= 0 && events[i].Time + grace >= item.Time; i--)
            if (events[i].Time > item.Time || !IsSameStream(events[i], item)) return true;
        return false;
    }

    /// <summary>Removes the event that begins the longest order without a finding; the oldest if no such order includes it.</summary>
    public static InstanceEvent TakeNext(ProcessInstance one, List<InstanceEvent> held) => TakeNext(one, held, held.Count);

    /// <summary>Likewise, but it looks only at the events within the grace period of the oldest.</summary>
    public static InstanceEvent TakeNextOfHistory(ProcessInstance one, List<InstanceEvent> events)
    {
        var count = 1;
        while (count < events.Count && events[count].Time <= events[0].Time + one.Model.Grace) count++;
        return TakeNext(one, events, count);
    }

    private static InstanceEvent TakeNext(ProcessInstance one, List<InstanceEvent> events, int count)
    {
        var held = CollectionsMarshal.AsSpan(events)[..Math.Min(count, ProcessInstance.HeldMax)];
        var hasChoice = false;
        for (var i = 1; i < held.Length; i++) hasChoice |= CanBeNext(held, i, taken: 0, one.Model.Grace);
        var at = hasChoice ? Search(one.Version, held, one.Position, taken: 0).First : 0;
        var item = held[at];
        events.RemoveAt(at);
        return item;
    }

    private static (int Length, int First) Search(ProcessVersion version, Span<InstanceEvent> held, in ModelPosition position, int taken)
    {
        var (model, best) = (version.Model, (Length: (taken & 1) == 0 ? 0 : int.PopCount(taken), First: 0));
        for (var i = 0; i < held.Length && best.Length < held.Length; i++)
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

    private static bool CanBeNext(Span<InstanceEvent> held, int at, int taken, long grace)
    {
        for (var i = 0; i < at; i++)
            if ((taken >> i & 1) == 0 && (IsSameStream(held[i], held[at]) || held[at].Time > held[i].Time + grace)) return false;
        return (taken >> at & 1) == 0;
    }

    private static bool IsSameStream(in InstanceEvent x, in InstanceEvent y) =>
        x.Link.Origin == y.Link.Origin || x.Link.Origin.Stream == y.Link.Origin.Stream;
}
