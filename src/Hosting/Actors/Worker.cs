using Akka.Actor;

namespace Massif.Hosting;

/// <summary>An actor that does work for the host on the thread pool, one piece after another.</summary>
/// <remarks>An exception of the work ends the node, as one of the host does. The sender has to limit how much work waits.</remarks>
/// <typeparam name="TWork">A piece of work.</typeparam>
public sealed class Worker<TWork>
    where TWork : class
{
    private readonly LateActor _actor = new();

    internal Worker()
    {
    }

    /// <summary>Gives it a piece of work, without waiting. After the node has stopped, nothing happens.</summary>
    public void Tell(TWork work) => _actor.Tell(work);

    /// <summary>Returns the properties of its actor.</summary>
    internal Props Around(Action<TWork> work) => Props.Create(() => new WorkerActor(_actor, work));

    private sealed class WorkerActor(LateActor address, Action<TWork> work) : UntypedActor
    {
        protected override void PreStart()
        {
            var self = Self;
            address.Attach(message => self.Tell(message, ActorRefs.NoSender));
        }

        protected override void OnReceive(object message) => work((TWork)message);
    }
}
