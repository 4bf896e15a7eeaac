using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Transfer;

namespace Massif.Simulation;

/// <summary>Checks the batches that a correct replica counts as delivered and cannot read, in a run without retention.</summary>
/// <remarks>
/// A replica cannot tell a false GONE from a true one, so R11 lets it skip batches that no correct replica has deleted. It must report
/// the gap, and f + 1 correct replicas must not skip: only they can name the checkpoint of the order that it then needs (T11).
/// </remarks>
/// <param name="rtoMax">The longest time-out in nanoseconds.</param>
public sealed class SkipChecker(long rtoMax)
{
    private const string Property = "HoldsWhatItSays";

    private readonly long _standstill = 5 * rtoMax * 95 / 100; // The clock of a replica may be 5 % fast.
    private readonly Dictionary<(ReplicaId Replica, StreamIncarnation Incarnation), (long Rose, long? EndOfStandstill)> _lows = [];
    private readonly Dictionary<InstanceId, ReplicaSet> _skippers = [];

    /// <summary>The low of an incarnation has risen at a replica, by deliveries or by a jump.</summary>
    public void Rose(ReplicaId replica, StreamIncarnation incarnation, long now)
    {
        var low = _lows.GetValueOrDefault((replica, incarnation));
        _lows[(replica, incarnation)] = (now, now - low.Rose >= _standstill ? now : low.EndOfStandstill);
    }

    /// <summary>A replica cannot read a batch by which its low has just risen; <paramref name="gaps"/> are those that it reports.</summary>
    public void Unreadable(ReplicaId replica, InstanceId instance, IEnumerable<StreamGap> gaps, Quorums quorums, int byzantine)
    {
        var isReported = gaps.Any(gap => gap.Incarnation == instance.Incarnation && gap.From <= instance.Seq && instance.Seq <= gap.To);
        Demand.That(isReported, Property, $"core-{replica.Index} delivered {instance} and cannot read it");

        var earlier = _skippers.GetValueOrDefault(instance);
        var maySayGone = byzantine + earlier.Count;
        var low = _lows.GetValueOrDefault((replica, instance.Incarnation));
        var stoodStill = low.Rose - low.EndOfStandstill <= 2 * rtoMax; // A delivery does not end a transfer at once.
        Demand.That(
            maySayGone >= (stoodStill ? 1 : quorums.OneCorrect),
            Property,
            $"core-{replica.Index} skipped {instance}, and R11 gives it no reason");

        var skippers = _skippers[instance] = earlier.With(replica);
        Demand.That(
            quorums.Replicas - byzantine - skippers.Count >= quorums.OneCorrect,
            Property,
            $"{skippers} skipped {instance}, so fewer than f + 1 correct replicas can have it");
    }
}
