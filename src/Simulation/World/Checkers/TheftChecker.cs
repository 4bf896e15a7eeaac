using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>
/// Holds the replicas to what they promise when an edge is stolen and replaced: what was agreed on before stays, and nothing more that was
/// made with the old keys counts (T13).
/// </summary>
internal sealed class TheftChecker(DomainWorld world)
{
    private readonly HashSet<Digest> _made = [];
    private readonly Dictionary<StreamIncarnation, ulong> _ends = []; // How far the old spools were ordered when the epoch began.

    /// <summary>The thief makes a batch with the old keys.</summary>
    public void Made(ReadOnlySpan<byte> payload) => _made.Add(Digest.Of(payload));

    /// <summary>Returns whether the thief made a batch.</summary>
    public bool IsOfThief(ReadOnlySpan<byte> payload) => _made.Count > 0 && _made.Contains(Digest.Of(payload));

    /// <summary>Returns whether the keys that an edge has in an epoch are stolen: nothing is promised of it there.</summary>
    public bool IsStolen(NodeIndex edge, uint epoch) => world.Stolen is { } stolen && stolen.Node == edge && epoch <= stolen.Domain.Epoch;

    /// <summary>A correct replica delivers a batch.</summary>
    public void Delivered(CoreProcess core, in InstanceId instance, ReadOnlySpan<byte> payload) => Demand.That(
        !IsOfThief(payload) || IsStolen(new(instance.Stream.Source), instance.Epoch),
        "OldKeys",
        $"{core.Name} delivered {instance}, which was made with keys that do not count any more");

    /// <summary>Looks at a correct replica after a turn: of the old spools nothing more may be ordered.</summary>
    public void Observe(CoreProcess core)
    {
        if (world.Stolen is not { } stolen || core.Domain.Epoch <= stolen.Domain.Epoch || core.Host!.Replica.Order.LacksStart) return;
        foreach (var tip in core.Host.Replica.Order.Core.Agreed.Tips)
        {
            if (tip.Incarnation.Stream.Source != stolen.Node.Value || stolen.IsOfNewEdge(tip.Incarnation)) continue;
            if (_ends.TryAdd(tip.Incarnation, tip.Seq)) continue;
            var end = _ends[tip.Incarnation];
            Demand.That(tip.Seq == end, "OldKeys", $"{core.Name} ordered {tip.Incarnation} up to {tip.Seq}, and its edge ended at {end}");
        }
    }
}
