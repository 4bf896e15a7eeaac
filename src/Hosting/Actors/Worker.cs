using Akka.Actor;

namespace Massif.Hosting;

/// <summary>An actor that does work for the host on the thread pool, one piece after another.</summary>
/// <remarks>An exception of the work ends the node, as one of the host does. The sender has to limit how much work waits.</remarks>
/// <typeparam name="TWork">A piece of work.</typeparam>
public sealed class Worker<TWork>
    where TWork : class
{
    private volatile IActorRef? _actor;
    private readonly Queue<TWork> _early = [];
    private readonly Lock _gate = new();

    internal Worker()
    {
    }

    /// <summary>Gives it a piece of work, without waiting. After the node has stopped, nothing happens.</summary>
    public void Tell(TWork work)
    {
        if (_actor is { } actor)
        {
            actor.Tell(work, ActorRefs.NoSender);
            return;
        }

        lock (_gate)
        {
            if (_actor is null) _early.Enqueue(work);
            else _actor.Tell(work, ActorRefs.NoSender);
        }
    }

    /// <summary>Returns the properties of its actor.</summary>
    internal Props Around(Action<TWork> work) => Props.Create(() => new WorkerActor(this, work));

    private void Attach(IActorRef actor)
    {
        lock (_gate)
        {
            while (_early.TryDequeue(out var work)) actor.Tell(work, ActorRefs.NoSender);
            _actor = actor;
        }
    }

    private sealed class WorkerActor(Worker<TWork> worker, Action<TWork> work) : UntypedActor
    {
        protected override void PreStart() => worker.Attach(Self);

        protected override void OnReceive(object message) => work((TWork)message);
    }
}
