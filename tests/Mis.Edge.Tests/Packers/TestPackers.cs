using Massif.Events;
using Massif.Mis.Edge.Packers;

namespace Massif.Mis.Edge.Tests.Packers;

/// <summary>Packers that work only when a test says so, or when the host waits for them.</summary>
internal sealed class TestPackers : IBatchPackers
{
    private readonly BatchPacker _packer = new();

    public int EventsMin { get; init; } = 10;

    /// <summary>Gets whether they do not even work when the host waits.</summary>
    public bool AreDead { get; init; }

    /// <summary>Gets the jobs that are not done, oldest first.</summary>
    public List<PackJob> Jobs { get; } = [];

    public int Offers { get; private set; }

    public void Offer(PackJob job)
    {
        Jobs.Add(job);
        Offers++;
    }

    public void Await(PackJob job)
    {
        if (!AreDead) Finish(job);
    }

    public void Finish(PackJob job)
    {
        if (Jobs.Remove(job)) job.Run(_packer);
    }
}
