using Massif.Reb.Marks;
using Massif.Reb.Protocol;

namespace Massif.Mis.Core.Marks;

/// <summary>The deposits whose batches are not ordered yet. Such a batch may never arrive, and its marks would then hide lines.</summary>
/// <param name="marks">Gets the marks once their batch is ordered.</param>
internal sealed class WaitingDeposits(DepositedMarks marks)
{
    /// <summary>The most deposits of one edge: each waits for a batch, and so many are in flight.</summary>
    public const int DepositsMax = 256;

    private readonly SortedDictionary<ushort, List<MarkDeposit>> _byEdge = []; // The oldest first.

    /// <summary>Gets whether none waits.</summary>
    public bool IsEmpty => _byEdge.Count == 0;

    /// <summary>Adds a deposit. Returns false if the edge's earlier ones were dropped for it; its next refresh repeats them.</summary>
    public bool Add(ushort edge, MarkDeposit deposit)
    {
        if (!_byEdge.TryGetValue(edge, out var waiting)) _byEdge.Add(edge, waiting = []);
        var newest = deposit with { Marks = [.. deposit.Marks.TakeLast(marks.Share)] };
        var hasRoom = waiting.Count < DepositsMax && waiting.Sum(one => one.Marks.Length) + newest.Marks.Length <= 2 * marks.Share;
        if (!hasRoom) waiting.Clear();
        waiting.Add(newest);
        return hasRoom;
    }

    /// <summary>Keeps the marks of the batches that are ordered.</summary>
    /// <param name="orderedOf">Returns the last seq of an incarnation that is ordered.</param>
    public void KeepOrdered(Func<StreamIncarnation, ulong> orderedOf)
    {
        foreach (var (edge, waiting) in _byEdge.ToList())
        {
            bool IsOrdered(MarkDeposit deposit) => orderedOf(new(new(edge, deposit.Class), deposit.Incarnation)) >= deposit.Seq;

            foreach (var deposit in waiting.Where(IsOrdered)) marks.Add(new(edge, deposit.Class), deposit.Marks);
            waiting.RemoveAll(IsOrdered);
            if (waiting.Count == 0) _byEdge.Remove(edge);
        }
    }
}
