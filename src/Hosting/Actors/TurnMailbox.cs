using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

namespace Massif.Hosting;

/// <summary>The mailbox of a host; see <see cref="TurnQueue"/>. The configuration of the actor system refers to it by name.</summary>
public sealed class TurnMailbox(Settings settings, Config config) : MailboxType(settings, config), IProducesMessageQueue<TurnQueue>
{
    /// <inheritdoc />
    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new TurnQueue();
}

/// <summary>Presents a <see cref="TurnOrder{T}"/> to Akka.</summary>
public sealed class TurnQueue : IMessageQueue
{
    private readonly TurnOrder<Envelope> _order = new(new(TurnEnd.Instance, ActorRefs.NoSender));

    /// <inheritdoc />
    public bool HasMessages => _order.HasMessages;

    /// <inheritdoc />
    public int Count => _order.Count;

    /// <inheritdoc />
    public void Enqueue(IActorRef receiver, Envelope envelope) => _order.Enqueue(envelope, envelope.Message as IFromSender);

    /// <inheritdoc />
    public bool TryDequeue(out Envelope envelope) => _order.TryDequeue(out envelope);

    /// <inheritdoc />
    public void CleanUp(IActorRef owner, IMessageQueue deadletters)
    {
        foreach (var envelope in _order.Drain()) deadletters.Enqueue(owner, envelope);
    }
}
