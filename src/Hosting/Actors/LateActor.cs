using Akka.Actor;

namespace Massif.Hosting;

/// <summary>The address of an actor that may not exist yet. Messages wait here until it does; their senders limit their number.</summary>
internal sealed class LateActor
{
    private readonly Queue<object> _early = [];
    private readonly Lock _gate = new();
    private volatile IActorRef? _actor;

    /// <summary>Sends a message, without waiting. Thread-safe.</summary>
    public void Tell(object message)
    {
        if (_actor is { } actor)
        {
            actor.Tell(message, ActorRefs.NoSender);
            return;
        }

        lock (_gate)
        {
            if (_actor is null) _early.Enqueue(message);
            else _actor.Tell(message, ActorRefs.NoSender);
        }
    }

    /// <summary>Sets the actor and sends it the messages that waited.</summary>
    public void Attach(IActorRef actor)
    {
        lock (_gate)
        {
            while (_early.TryDequeue(out var message)) actor.Tell(message, ActorRefs.NoSender);
            _actor = actor;
        }
    }
}
