using System.Collections.Immutable;
using Massif.Events;
using Massif.Hosting.Members;
using Massif.Replicated.Preparation;
using Massif.Telemetry;

namespace Massif.Mis.Core.Preparation;

/// <summary>Gives the batches of a core to its members, and to its own worker actors when no member takes them.</summary>
internal sealed class BatchWorkers : IBatchWorkers
{
    // Each one that gets work builds an index of the rules, so the limit bounds their memory.
    private const int MaxWorkers = 32;

    // The tables of columns, the unpacked batch, and the builders of channels and selections. The index of the rules is extra.
    private const long WorkerBytes = 24L * BatchBuilder.BytesMax;

    private readonly JobQueue _queue;
    private readonly MemberJobs _members;
    private readonly MemberWait _wait;
    private readonly Action<Action>[] _actors;
    private readonly BatchPreparer?[] _preparers;
    private volatile MatchSetup? _setup;
    private int _batchesSinceTrial;

    /// <summary>Starts the actors.</summary>
    /// <param name="startActor">Starts an actor with a name, and returns the function that sends work to it.</param>
    /// <param name="count">The number of local workers.</param>
    /// <param name="members">The members.</param>
    /// <param name="exclude">Stops using a member.</param>
    /// <param name="ownRules">The text of the core's own rule file.</param>
    /// <param name="wait">Decides how long the host waits for members.</param>
    public BatchWorkers(
        Func<string, Action<Action>> startActor, int count, IMembers members, Action<string> exclude, string ownRules,
        MemberWait wait)
    {
        _wait = wait;
        _preparers = new BatchPreparer?[count];
        _actors = [.. Enumerable.Range(1, count).Select(number => startActor($"batch-worker-{number}"))];
        _queue = new(count, worker => _actors[worker](() => Work(worker)));
        _members = new(members, exclude, ownRules, _queue, startActor("member-check"), wait);
    }

    /// <summary>Gets the memory of the jobs, in bytes.</summary>
    public long Bytes => _queue.Bytes;

    /// <summary>Returns the number of local workers. The host needs one processor, and links, disk and archive another.</summary>
    public static int CountFor(int processors) => Math.Clamp(processors - 2, 0, MaxWorkers);

    /// <inheritdoc />
    public void Use(MatchSetup setup)
    {
        _setup = setup;
        _members.Use(setup);
    }

    /// <inheritdoc />
    public IBatchJob? Start(PackedBatch batch, ImmutableArray<OutputFilter> outputs)
    {
        var usesMember = _members.CanStart && !BypassesMembers();
        if ((!usesMember && _actors.Length == 0) || _queue.Add(batch, outputs) is not { } job) return null;
        if (usesMember) _members.Start(job);
        else _queue.Enqueue(job);
        return job;
    }

    /// <inheritdoc />
    public IBatchJob? StartWith(MatchSetup setup, PackedBatch batch, ImmutableArray<OutputFilter> outputs)
    {
        if (_actors.Length == 0 || _queue.Add(batch, outputs) is not { } job) return null;
        job.Setup = setup;
        _queue.Enqueue(job);
        return job;
    }

    /// <inheritdoc cref="MemberWait.ShouldWaitFor"/>
    public bool ShouldWaitFor(IBatchJob? job) => job is BatchJob own && _wait.ShouldWaitFor(own);

    /// <inheritdoc cref="MemberJobs.CheckAll"/>
    public void CheckAllResults() => _members.CheckAll();

    /// <inheritdoc cref="MemberJobs.DropWrongSelections"/>
    public void DropWrongSelections(SelectionCache selections) => _members.DropWrongSelections(selections);

    /// <summary>Adds the limits of its memory. Members can be added at any time, so some apply to every core.</summary>
    public void AddTo(MemoryBound memory)
    {
        memory.Add("batches that workers and members prepare", JobQueue.MaxBytes + EventBuffers.MaxIdleBytes);
        memory.Add("buffers of these workers", _actors.Length + 1, WorkerBytes);
    }

    /// <summary>Returns the metrics.</summary>
    public IEnumerable<Metric> Metrics() =>
    [
        Metric.By("outcome", "massif_batch_jobs_total", _queue.Outcomes),
        Metric.By("outcome", "massif_member_checks_total", _members.Checks),
    ];

    private bool BypassesMembers()
    {
        if (_actors.Length == 0 || !_members.AreLate) return false;
        _batchesSinceTrial = (_batchesSinceTrial + 1) % MemberJobs.BatchesPerTrial;
        return _batchesSinceTrial != 0;
    }

    private void Work(int worker)
    {
        while (_queue.Next(worker) is { } job)
        {
            var setup = job.Setup ?? _setup!; // The latest one, because the host would discard the matches of any other.
            if (_preparers[worker] is not { } preparer || preparer.FeatureLevel != setup.FeatureLevel)
                _preparers[worker] = preparer = new(setup.FeatureLevel);
            preparer.Use(setup);
            var buffer = _queue.HasSpaceForEvents ? EventBuffers.Rent(job.Batch) : null;
            var prepared = preparer.Prepare(job.Batch, job.Outputs, buffer);
            _queue.Finish(job, new(buffer is null ? prepared with { Events = null } : prepared, buffer));
        }
    }
}
