using Akka.Actor;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting;

/// <summary>Asks a node for the <see cref="ServiceStatus"/> of all its services.</summary>
internal sealed record GetServices
{
    /// <summary>The only one.</summary>
    public static readonly GetServices Instance = new();
}

/// <summary>Asks a node to stop its children, the last started first, and then to end.</summary>
internal sealed record StopNode
{
    /// <summary>The only one.</summary>
    public static readonly StopNode Instance = new();
}

/// <summary>Asks a node to start a child.</summary>
/// <param name="Name">Its name in the tree.</param>
/// <param name="Props">The properties of the actor.</param>
/// <param name="Stop">The message that makes it end normally.</param>
/// <param name="Service">The service that it runs; null for the host and its workers.</param>
internal sealed record StartChild(string Name, Props Props, object Stop, Service? Service);

/// <summary>The root of a node's actors. It starts them in order, stops them in the reverse order, and knows their state.</summary>
/// <remarks>
/// A service that may be restarted has its own supervisor below this actor. So a failure that reaches this actor must not lead to a
/// restart: the host has a broken invariant, or a necessary service has failed. The failed actor stays down, and the node ends.
/// </remarks>
internal sealed class NodeActor : ReceiveActor
{
    private readonly List<Child> _children = [];
    private readonly Dictionary<string, ServiceState> _services = new(StringComparer.Ordinal);
    private readonly TaskCompletionSource _completion;
    private readonly ILogger _logger;
    private Exception? _failure;
    private bool _stopping;

    /// <summary>Makes the actor.</summary>
    /// <param name="completion">Completes when the node was stopped; fails with an error that must not lead to a restart.</param>
    /// <param name="logger">Receives failures.</param>
    public NodeActor(TaskCompletionSource completion, ILogger logger)
    {
        (_completion, _logger) = (completion, logger);
        Receive<StartChild>(Start);
        Receive<RunBegan>(began => _services[began.Service].Begin(Now));
        Receive<RunFailed>(failed => _services[failed.Service].Fail(failed.Cause.Message, Now));
        Receive<GetServices>(_ => Sender.Tell(_services.Values.Select(service => service.Status(Now)).ToArray()));
        Receive<StopNode>(_ =>
        {
            _stopping = true;
            StopYoungest();
        });
        Receive<Terminated>(ended => OnEnded(ended.ActorRef));
    }

    private static TimeSpan Now => Context.System.Scheduler.MonotonicClock;

    protected override SupervisorStrategy SupervisorStrategy() => new OneForOneStrategy(
        -1,
        Timeout.Infinite,
        failure =>
        {
            _failure ??= failure;
            return Directive.Stop;
        },
        loggingEnabled: false); // The code that waits for the completion logs it.

    protected override void PostStop() => _completion.TrySetResult();

    private void Start(StartChild child)
    {
        if (_stopping) return;
        if (child.Service is { } service) _services.Add(service.Name, new(service, _logger));
        _children.Add(new(Context.Watch(Context.ActorOf(child.Props, Uri.EscapeDataString(child.Name))), child.Stop));
    }

    private void OnEnded(IActorRef actor)
    {
        _children.RemoveAll(child => child.Actor.Equals(actor));
        if (_stopping) StopYoungest();
        else if (_failure is { } failure) _completion.TrySetException(failure);
    }

    /// <summary>Stops the children one after another, because a listener may wait for the host, which ends after it.</summary>
    private void StopYoungest()
    {
        if (_children.Count == 0) Context.Stop(Self);
        else _children[^1].Actor.Tell(_children[^1].Stop);
    }

    private sealed record Child(IActorRef Actor, object Stop);
}
