using Akka.Actor;

namespace Massif.Hosting;

/// <summary>Runs a host as an actor.</summary>
internal sealed class HostActor<TInput> : UntypedActor, IHostRunner
{
    private readonly HostHandle<TInput> _handle;
    private readonly HostLoop<TInput> _loop;
    private readonly IActorRef _self;
    private readonly Action _tellDeadline;
    private Exception? _failure;

    private HostActor(ISynchronousHost<TInput> host, Func<long> clock, HostHandle<TInput> handle)
    {
        (_handle, _self) = (handle, Self);
        _loop = new(host, clock, handle, this);
        _tellDeadline = () => Tell(DeadlineReached.Instance);
    }

    /// <summary>Returns the properties of the actor for a host.</summary>
    public static Props Of(ISynchronousHost<TInput> host, Func<long> clock, HostHandle<TInput> handle) =>
        Props.CreateBy(new Producer(() => new HostActor<TInput>(host, clock, handle)))
            .WithDispatcher(ActorSettings.HostDispatcher)
            .WithMailbox(ActorSettings.HostMailbox);

    public void Tell(object message) => _self.Tell(message, ActorRefs.NoSender);

    public void WakeIn(long? nanoseconds) => ((HostDispatcher)Context.Dispatcher).CallBackIn(nanoseconds, _tellDeadline);

    public void End() => Context.Stop(_self);

    protected override void PreStart() => _loop.Begin();

    protected override void PostStop()
    {
        WakeIn(null);
        _handle.End(_failure);
    }

    protected override void OnReceive(object message)
    {
        try
        {
            _loop.Handle(message);
        }
        catch (Exception failure)
        {
            _failure = failure;
            throw; // The supervisor stops this actor: see NodeActor.
        }
    }

    /// <summary>Creates the actor. A factory is needed, because the constructor takes objects of this process.</summary>
    private sealed class Producer(Func<ActorBase> make) : IIndirectActorProducer
    {
        public Type ActorType => typeof(HostActor<TInput>);

        public ActorBase Produce() => make();

        public void Release(ActorBase actor)
        {
        }
    }
}
