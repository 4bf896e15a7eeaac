using System.Collections.Immutable;
using Massif.Events;
using Massif.Replicated.Preparation;

namespace Massif.Mis.Core.Preparation;

/// <summary>The jobs that the host has started and not yet ended, with their memory. Thread-safe.</summary>
/// <remarks>
/// Workers take the newest job, and the host needs the oldest first. When the workers fall behind, the two therefore compute different
/// batches instead of the same ones.
/// </remarks>
/// <param name="workers">The number of local workers.</param>
/// <param name="wake">Makes an idle worker call <see cref="Next"/> until there is no job.</param>
internal sealed class JobQueue(int workers, Action<int> wake)
{
    /// <summary>The most memory of all payloads and results. It covers the wait for other edges at a million events per second.</summary>
    public const long MaxBytes = 64 * 1024 * 1024;

    // The host seldom reads the events, so they must leave space for the rest.
    private const long MaxBytesWithEvents = MaxBytes / 2;

    // What a job costs with an empty payload and result. This limits their number.
    private const int JobBytes = 4 * 1024;

    private readonly Lock _lock = new();
    private readonly LinkedList<BatchJob> _waiting = [];
    private readonly bool[] _isBusy = new bool[workers];
    private readonly Dictionary<string, long> _outcomes = [];
    private long _bytes;

    /// <summary>Gets the memory that is in use, in bytes.</summary>
    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>Gets whether a result may include the unpacked events.</summary>
    public bool HasSpaceForEvents => Bytes < MaxBytesWithEvents;

    /// <summary>Gets the number of ended jobs by outcome.</summary>
    public IReadOnlyDictionary<string, long> Outcomes
    {
        get
        {
            lock (_lock) return new Dictionary<string, long>(_outcomes);
        }
    }

    /// <summary>Creates a job, which the caller gives to a member or to <see cref="Enqueue"/>; null if there is no memory.</summary>
    public BatchJob? Add(PackedBatch batch, ImmutableArray<OutputFilter> outputs)
    {
        var job = new BatchJob(this, batch, outputs);
        lock (_lock)
        {
            if (TryCharge(job, JobBytes + batch.Bytes.Length)) return job;
            Count("no_memory");
            return null;
        }
    }

    /// <summary>Gives a job to the local workers, or leaves it to the host if there are none.</summary>
    public void Enqueue(BatchJob job)
    {
        int idle;
        lock (_lock)
        {
            if (workers == 0) job.IsClosed = true;
            if (job.IsClosed) return;
            _waiting.AddLast(job.Node);
            idle = Array.IndexOf(_isBusy, false); // The first one, so that a worker builds its tables only if the load needs it.
            if (idle < 0) return;
            _isBusy[idle] = true;
        }

        wake(idle);
    }

    /// <summary>Returns the next job of a worker; null if there is none, and the worker is idle from then on.</summary>
    public BatchJob? Next(int worker)
    {
        lock (_lock)
        {
            var job = _waiting.Last?.Value;
            if (job is null) _isBusy[worker] = false;
            else _waiting.RemoveLast();
            return job;
        }
    }

    /// <summary>Shows a result to the host, unless the job has ended or there is no memory.</summary>
    public void Finish(BatchJob job, JobResult result)
    {
        var bytes = result.Batch.MemoryBytes + (result.Buffer?.Length ?? 0) + (result.Batch.Events?.CopiedBytes ?? 0);
        lock (_lock)
        {
            var isStored = !job.IsClosed && TryCharge(job, bytes);
            if (isStored) job.Finished = result;
            else EventBuffers.Return(result.Buffer);
            if (!isStored) job.Failure ??= "no_memory";
            job.IsClosed = true;
        }
    }

    /// <inheritdoc cref="IBatchJob.TryCancel"/>
    public bool TryCancel(BatchJob job)
    {
        lock (_lock)
        {
            job.Failure ??= "late";
            if (job.Node.List is not null) Close(job);
            return job.IsClosed && job.Result is null;
        }
    }

    /// <inheritdoc cref="IBatchJob.End"/>
    public void End(BatchJob job)
    {
        lock (_lock)
        {
            Count(job.Failure ?? (job.Result is null ? "late" : job.Finished!.Member is null ? "worker" : "member"));
            Close(job);
            _bytes -= job.Bytes;
            EventBuffers.Return(job.Finished?.Buffer);
            job.Finished = null;
        }
    }

    private void Close(BatchJob job)
    {
        if (job.Node.List is not null) _waiting.Remove(job.Node);
        job.IsClosed = true;
    }

    private bool TryCharge(BatchJob job, long bytes)
    {
        if (_bytes + bytes > MaxBytes) return false;
        job.Bytes += bytes;
        _bytes += bytes;
        return true;
    }

    private void Count(string outcome) => _outcomes[outcome] = _outcomes.GetValueOrDefault(outcome) + 1;
}

/// <summary>What a worker or a member has computed.</summary>
/// <param name="Batch">The result.</param>
/// <param name="Buffer">The memory of its events, from <see cref="EventBuffers"/>; null if it has none.</param>
/// <param name="Member">The member that has computed it; null for a local worker.</param>
internal sealed record JobResult(PreparedBatch Batch, byte[]? Buffer = null, MemberRecord? Member = null);

/// <summary>The preparation of one batch. Its queue changes it under the lock of the queue, except where stated.</summary>
internal sealed class BatchJob(JobQueue queue, PackedBatch batch, ImmutableArray<OutputFilter> outputs) : IBatchJob
{
    private volatile JobResult? _finished;
    private volatile bool _isClosed;

    public PackedBatch Batch => batch;

    public ImmutableArray<OutputFilter> Outputs => outputs;

    /// <summary>Gets or sets the setup of its tenant, which is set before it is queued; null for the default tenant.</summary>
    public MatchSetup? Setup { get; set; }

    /// <inheritdoc />
    public PreparedBatch? Result => _finished is { } finished && finished.Member?.IsWrong != true ? finished.Batch : null;

    public JobResult? Finished
    {
        get => _finished;
        set => _finished = value;
    }

    /// <summary>Gets or sets whether it accepts no result any more.</summary>
    public bool IsClosed
    {
        get => _isClosed;
        set => _isClosed = value;
    }

    /// <summary>Gets or sets why the host had to compute some or all of it; null if it did not.</summary>
    public string? Failure { get; set; }

    public long Bytes { get; set; }

    /// <summary>Gets or sets when it went to a member; null if nobody waits for it. <see cref="MemberWait"/> guards it.</summary>
    public long? AwaitedSince { get; set; }

    public LinkedListNode<BatchJob> Node => field ??= new(this);

    /// <inheritdoc />
    public bool TryCancel() => queue.TryCancel(this);

    /// <inheritdoc />
    public void End() => queue.End(this);
}
