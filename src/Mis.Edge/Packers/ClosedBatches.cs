using Massif.Events;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Storage.Marks;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Packers;

/// <summary>Compresses the closed batches of a stream, on workers if it has any, and publishes them in order.</summary>
/// <remarks>A batch has the same bytes whoever compresses it. Only the host's thread uses this class.</remarks>
/// <param name="source">The source of the stream.</param>
/// <param name="packers">The workers; null if the host compresses every batch.</param>
/// <param name="counters">The counters of the edge.</param>
internal sealed class ClosedBatches(SourceHost source, IBatchPackers? packers, Counters counters)
{
    /// <summary>Most batches that wait: two for each worker, so that none is idle until the host's next turn.</summary>
    public const int WaitingMax = 8;

    /// <summary>Most jobs. Those that do not wait are with a worker that was late.</summary>
    public const int JobsMax = WaitingMax + 2;

    /// <summary>The host compresses a batch itself after this time. A worker needs less than a tenth of it.</summary>
    public const int WaitMilliseconds = 100;

    private readonly PackJob _own = new();
    private readonly BatchPacker _packer = new();
    private readonly PackJob?[] _jobs = new PackJob?[JobsMax];
    private readonly Queue<(PackJob Job, ClockReading ClosedAt, ushort Tenant, SourceMark[] Marks)> _waiting = [];
    private readonly Counters.Counter _published = counters.Of("massif_batches_published_bytes_total");

    /// <summary>Gets or sets what is told the number of each published batch that advances marks, and those marks.</summary>
    public Action<ulong, SourceMark[]>? MarksPublished { get; set; }

    /// <summary>Gets the number of batches that are closed, but not in the spool yet.</summary>
    public int Count => _waiting.Count;

    /// <summary>Gets when the host stops waiting for the oldest batch; null if none waits.</summary>
    public Instant? NextDeadline =>
        _waiting.TryPeek(out var oldest) ? oldest.ClosedAt.Now.PlusMilliseconds(WaitMilliseconds) : null;

    /// <summary>Adds a copy of a batch. A small one is published at once, unless others are before it.</summary>
    /// <param name="batch">The batch.</param>
    /// <param name="wasHeld">Whether the stream is quiet (see <see cref="BatchPacker.Pack"/>).</param>
    /// <param name="closedAt">The times for its header.</param>
    /// <param name="tenant">The tenant for its header.</param>
    /// <param name="marks">The source marks that it advances.</param>
    public void Add(BatchBuilder batch, bool wasHeld, in ClockReading closedAt, ushort tenant, SourceMark[] marks)
    {
        PublishReady(closedAt.Now);
        if (Count == WaitingMax) AwaitAndPublishOldest();
        if (packers is not null && (batch.Count >= packers.EventsMin || Count > 0) && FindFreeJob() is { } job)
        {
            job.Fill(batch, source.FeatureLevel, wasHeld);
            job.OnOffered();
            _waiting.Enqueue((job, closedAt, tenant, marks));
            packers.Offer(job);
            return;
        }

        PublishAll();
        _own.Fill(batch, source.FeatureLevel, wasHeld);
        Publish(_own, closedAt, tenant, marks);
    }

    /// <summary>Publishes the oldest batches, as far as they are compressed or overdue.</summary>
    public void PublishReady(Instant now)
    {
        while (_waiting.TryPeek(out var oldest) && (oldest.Job.Result is not null || NextDeadline <= now)) PublishOldest();
    }

    /// <summary>Publishes all batches.</summary>
    public void PublishAll()
    {
        while (Count > 0) AwaitAndPublishOldest();
    }

    private PackJob? FindFreeJob()
    {
        foreach (ref var job in _jobs.AsSpan())
            if ((job ??= new()).IsFree) return job;
        return null;
    }

    private void AwaitAndPublishOldest()
    {
        packers!.Await(_waiting.Peek().Job);
        PublishOldest();
    }

    private void PublishOldest()
    {
        var (job, closedAt, tenant, marks) = _waiting.Dequeue();
        job.OnPublished();
        Publish(job, closedAt, tenant, marks);
    }

    private void Publish(PackJob job, in ClockReading closedAt, ushort tenant, SourceMark[] marks)
    {
        var packed = job.Result is { } result ? result : job.Pack(_packer);
        source.Publish(packed, job.Length, closedAt, tenant, marks);
        if (marks.Length > 0) MarksPublished?.Invoke(source.LastBatch, marks);
        _published.Add(packed.Length);
    }
}
