using Akka.Actor;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting;

/// <summary>The tree of a node's actors: its host, and the services beside it.</summary>
public sealed class NodeSupervisor : INodeSupervisor
{
    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly IActorRef _node;

    /// <summary>Makes the root of the tree.</summary>
    /// <param name="system">The actor system of the process.</param>
    /// <param name="name">The node's name in it.</param>
    /// <param name="logger">Receives failures.</param>
    internal NodeSupervisor(ActorSystem system, string name, ILogger logger)
    {
        var completion = _completion;
        _node = system.ActorOf(Props.Create(() => new NodeActor(completion, logger)), Uri.EscapeDataString(name));
    }

    /// <inheritdoc />
    public Task Completion => _completion.Task;

    /// <inheritdoc />
    public void Start<TInput>(HostHandle<TInput> handle, ISynchronousHost<TInput> host, Func<long> clock) =>
        _node.Tell(new StartChild("host", HostActor<TInput>.Of(host, clock, handle), StopHost.Instance, null));

    /// <summary>Starts an actor that works for the host. Start it before the host, so that it stops after it.</summary>
    /// <param name="name">Its name in the tree.</param>
    /// <param name="work">Does one piece of work; never called twice at the same time.</param>
    /// <param name="hasOwnThread">Whether it stays off the thread pool, because a piece of work would hold up the links there.</param>
    public Worker<TWork> Start<TWork>(string name, Action<TWork> work, bool hasOwnThread = false)
        where TWork : class
    {
        var worker = new Worker<TWork>();
        var props = worker.Around(work);
        if (hasOwnThread) props = props.WithDispatcher(ActorSettings.OwnThreadDispatcher);
        _node.Tell(new StartChild(name, props, PoisonPill.Instance, null));
        return worker;
    }

    /// <inheritdoc />
    public void Start(Service service) => _node.Tell(new StartChild(service.Name, ServiceActor.Of(service), StopService.Instance, service));

    /// <inheritdoc />
    public Task<ServiceStatus[]> StatusAsync(CancellationToken cancel) => _node.Ask<ServiceStatus[]>(GetServices.Instance, cancel);

    /// <inheritdoc />
    public async Task StopAsync()
    {
        var ended = _node.WatchAsync();
        _node.Tell(StopNode.Instance);
        await ended;
    }
}
