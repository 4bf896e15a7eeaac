using Massif.Events;
using Massif.Mis.Edge.Packers;

namespace Massif.Simulation;

/// <summary>The packers of an edge, with the code of production. Their results come late, in any order, or never.</summary>
/// <param name="prng">The generator.</param>
/// <param name="trace">Gets the marks.</param>
/// <param name="offered">Called for each batch, with whether the host is to be told of a result.</param>
internal sealed class SimulatedPackers(Prng prng, Trace trace, Action<bool> offered) : IBatchPackers
{
    private const int LostMax = 3; // Older ones are released, or the host would soon have no free job.

    private readonly BatchPacker _packer = new();
    private readonly List<PackJob> _running = [];
    private readonly Queue<PackJob> _lost = [];

    /// <inheritdoc />
    public int EventsMin => 2;

    /// <inheritdoc />
    public void Offer(PackJob job)
    {
        var isLost = prng.OneIn(4);
        if (isLost) _lost.Enqueue(job);
        else _running.Add(job);
        if (_lost.Count > LostMax) _lost.Dequeue().Run(_packer);
        trace.Mark(isLost ? Marks.PackedBatchLost : Marks.PackedBatchLate);
        offered(!isLost);
    }

    /// <inheritdoc />
    public void Await(PackJob job)
    {
        if (_running.Remove(job)) job.Run(_packer);
    }

    /// <summary>Finishes one of the jobs.</summary>
    public void FinishOne()
    {
        if (_running.Count > 0) Await(_running[prng.Below(_running.Count)]);
    }
}
