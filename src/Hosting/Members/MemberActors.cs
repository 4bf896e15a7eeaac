using System.Diagnostics;
using System.Text;
using Akka.Actor;
using Akka.Routing;
using Massif.Hosting.Clustering;

namespace Massif.Hosting.Members;

/// <summary>The actor of a member that takes the requests of its node, and reports its status.</summary>
internal sealed class MemberEntrance : ReceiveActor, IWithTimers
{
    private readonly IActorRef _node;
    private readonly IMemberWork _work;
    private readonly IMemberStore? _store;
    private readonly CancellationToken _stopping;
    private readonly IActorRef _workers;
    private readonly LoadMeter _meter = new();
    private Prepared _prepared = new(0, null, null);
    private WorkMessage? _wanted; // The latest setup.
    private bool _isPreparing;
    private int _load;

    public MemberEntrance(IActorRef node, IMemberWork work, IMemberStore? store, CancellationToken stopping)
    {
        (_node, _work, _store, _stopping) = (node, work, store, stopping);
        var worker = Props.Create(() => new MemberWorker()).WithDispatcher(ClusterSystem.WorkerDispatcher);
        _workers = Context.ActorOf(worker.WithRouter(new SmallestMailboxPool(Environment.ProcessorCount)), "workers");
        Receive<WorkMessage>(Take);
        Receive<Prepared>(prepared =>
        {
            (_prepared, _isPreparing) = (prepared, false);
            Report();
            PrepareLatest();
        });
        Receive<Tick>(_ =>
        {
            _load = _meter.Take();
            Report();
        });
    }

    /// <inheritdoc />
    public ITimerScheduler Timers { get; set; } = null!;

    /// <inheritdoc />
    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), new Tick(), TimeSpan.Zero, TimeSpan.FromSeconds(1));

    private void Report() => _node.Tell(
        new MemberStatusReport(_prepared.Number, _prepared.Error, _load, _store is not null, _store?.Error, _store?.IsFull == true));

    private void Take(WorkMessage message)
    {
        var job = new MemberJob(message, _node, Self, Stopwatch.GetTimestamp(), _prepared.Create);
        switch (message.Kind)
        {
            case WorkKind.Setup:
                _wanted = message;
                PrepareLatest();
                break;
            case WorkKind.Work when message.Tag == _prepared.Number && _prepared.Create is not null:
                _workers.Tell(job);
                break;
            case WorkKind.Store when _store is { } store:
                _ = Task.Run(() => StoreAsync(store, job), CancellationToken.None);
                break;
            default:
                job.Fail("the member is not set up for this request");
                break;
        }
    }

    private void PrepareLatest()
    {
        if (_isPreparing || _wanted is not { } setup || setup.Tag == _prepared.Number) return;
        _isPreparing = true;
        _ = Task.Run(() => new Prepared(setup.Tag, _work.Prepare(setup.Body), null)).PipeTo(
            Self, failure: failure => new Prepared(setup.Tag, null, $"cannot use the configuration: {failure.GetBaseException().Message}"));
    }

    private async Task StoreAsync(IMemberStore store, MemberJob job)
    {
        try
        {
            using var timeout = CancellationTokenSource.CreateLinkedTokenSource(_stopping);
            timeout.CancelAfter(job.Request.Timeout);
            job.Reply(await store.HandleAsync(job.Request.Body, timeout.Token));
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            job.Fail(failure.Message);
        }
    }

    private sealed record Tick;

    private sealed record Prepared(ulong Number, Func<IMemberWorker>? Create, string? Error);
}

/// <summary>A request at a member.</summary>
/// <param name="Request">The message.</param>
/// <param name="Node">The recipient of the reply.</param>
/// <param name="Entrance">The sender of the reply.</param>
/// <param name="Arrived">The timestamp of its arrival.</param>
/// <param name="Create">Creates a worker for its setup.</param>
internal sealed record MemberJob(WorkMessage Request, IActorRef Node, IActorRef Entrance, long Arrived, Func<IMemberWorker>? Create)
{
    /// <summary>Sends the result.</summary>
    public void Reply(ReadOnlyMemory<byte> body)
    {
        if (body.Length > IMembers.MessageBytesMax) Fail("the reply is too large");
        else Node.Tell(new WorkMessage(WorkKind.Reply, Request.Id, 0, default, body), Entrance);
    }

    /// <summary>Sends an error.</summary>
    public void Fail(string error) =>
        Node.Tell(new WorkMessage(WorkKind.Error, Request.Id, 0, default, Encoding.UTF8.GetBytes(error)), Entrance);
}

/// <summary>One of the actors that match rules or parse. The node limits how many requests wait for them.</summary>
internal sealed class MemberWorker : ReceiveActor
{
    private (ulong Setup, IMemberWorker Worker)? _current;

    public MemberWorker() => Receive<MemberJob>(Run);

    private void Run(MemberJob job)
    {
        if (Stopwatch.GetElapsedTime(job.Arrived) > job.Request.Timeout) return; // The node has counted the timeout.
        try
        {
            if (_current?.Setup != job.Request.Tag) _current = (job.Request.Tag, job.Create!());
            job.Reply(_current.Value.Worker.Process(job.Request.Body));
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            _current = null;
            job.Fail(failure.Message);
        }
    }
}
