using Massif.Events;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Packers;

/// <summary>The packers of a running edge: an actor for each. They get the batches in turn.</summary>
/// <remarks>They are not the parser workers, because the host would wait for a bundle that is queued behind a batch.</remarks>
internal sealed class PackerActors : IBatchPackers
{
    private const int Most = ClosedBatches.WaitingMax / 2; // Together they are faster than the host.

    private readonly Worker<PackJob>[] _workers;
    private readonly Inbox<EdgeInput> _host;
    private readonly WorkWaiter<PackJob> _waiter = new(job => !job.IsOffered);
    private int _next;

    private PackerActors(NodeSupervisor actors, HostHandle<EdgeInput> host, int count)
    {
        _host = host.AddInbox("packers", count);
        _workers = [.. Enumerable.Range(1, count).Select(number =>
        {
            var packer = new BatchPacker();
            return actors.Start<PackJob>($"packer-{number}", job => Run(job, packer));
        })];
    }

    /// <inheritdoc />
    /// <remarks>These take the host about a millisecond. For fewer, two changes of thread are not worth their delay.</remarks>
    public int EventsMin => BatchBuilder.EventsMax / 4;

    /// <summary>Starts one for each processor besides those of the host and a parser worker. Null if there is none.</summary>
    public static PackerActors? Start(NodeSupervisor actors, HostHandle<EdgeInput> host, int processors) =>
        processors > 2 ? new(actors, host, Math.Min(processors - 2, Most)) : null;

    /// <summary>Adds the limits of its memory.</summary>
    public void AddTo(MemoryBound bound)
    {
        bound.Add("batches queued for packers", ClosedBatches.JobsMax, PackJob.MemoryBytes);
        bound.Add("buffers of packers", _workers.Length, BatchPacker.MemoryBytes);
    }

    /// <inheritdoc />
    public void Offer(PackJob job)
    {
        _workers[_next].Tell(job); // The mailbox has a limit, because the number of jobs has one.
        _next = (_next + 1) % _workers.Length;
    }

    /// <inheritdoc />
    public void Await(PackJob job) => _waiter.Wait(job, ClosedBatches.WaitMilliseconds);

    private void Run(PackJob job, BatchPacker packer)
    {
        job.Run(packer);
        _waiter.OnDone(job);
        if (_host.Depth == 0) _host.TryPost(new(EdgeInputKind.Packed)); // One turn publishes all that are ready.
    }
}
