using Akka.Actor;

namespace Massif.Hosting;

/// <summary>Asks the actor of a host to process the accepted inputs and then to end.</summary>
internal sealed record StopHost
{
    /// <summary>The only one.</summary>
    public static readonly StopHost Instance = new();
}

/// <summary>Runs a host: passes it the inputs from the mailbox, ends each turn, and handles its deadline.</summary>
internal sealed class HostActor<TInput> : UntypedActor
{
    private const long ShortTurnNanoseconds = 2_000_000, UrgentNanoseconds = 10_000_000_000;

    private readonly ISynchronousHost<TInput> _host;
    private readonly Func<long> _clock;
    private readonly HostHandle<TInput> _handle;
    private readonly Action _tellDeadline;
    private Exception? _failure;
    private bool _stopping;
    private bool _pausesBulk;
    private long? _turnEnds;

    public HostActor(ISynchronousHost<TInput> host, Func<long> clock, HostHandle<TInput> handle)
    {
        (_host, _clock, _handle) = (host, clock, handle);
        var self = Self;
        _tellDeadline = () => self.Tell(DeadlineReached.Instance, ActorRefs.NoSender);
    }

    protected override void PreStart()
    {
        _handle.Attach(Self);
        KeepDeadline();
    }

    protected override void PostStop()
    {
        ((HostDispatcher)Context.Dispatcher).CallBackIn(null, _tellDeadline);
        _handle.End(_failure);
    }

    protected override void OnReceive(object message)
    {
        try
        {
            Handle(message);
        }
        catch (Exception failure)
        {
            _failure = failure;
            throw; // The supervisor stops this actor: see NodeActor.
        }
    }

    private void Handle(object message)
    {
        switch (message)
        {
            case Input<TInput> input:
                input.Inbox.Took();
                Step(input);
                break;
            case TurnEnd:
                EndTurn();
                break;
            case DeadlineReached:
                break; // Causes a turn, at the end of which the clock is checked.
            case StopHost:
                _stopping = true;
                _handle.Close();
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Step(Input<TInput> input)
    {
        if (_host.KeepsTurnsShort) _turnEnds ??= _clock() + ShortTurnNanoseconds;
        _host.Step(in input.Value);
        if (_host.WasUrgent) input.State.UrgentUntil = _clock() + UrgentNanoseconds;
        input.State.IsBulk = _host.WasBulk && input.State.UrgentUntil <= _clock();
        UpdatePause();
        input.State.IsPaused = _pausesBulk && input.State.IsBulk;
        if (_turnEnds is { } end && end <= _clock()) EndTurn();
    }

    private void EndTurn()
    {
        _turnEnds = null;
        if (_host.NextDeadlineNanoseconds is { } deadline && deadline <= _clock()) _host.OnDeadline();
        _host.EndTurn();
        UpdatePause();
        if (_stopping) StopWhenDrained();
        else KeepDeadline();
    }

    // A sender without a backlog is not paused in advance, because its next input may be urgent.
    private void UpdatePause()
    {
        if (_pausesBulk == (_host.PausesBulk && !_stopping)) return;
        _pausesBulk = !_pausesBulk;
        foreach (var inbox in _handle.Inboxes) inbox.State.IsPaused = _pausesBulk && inbox.State.IsBulk && inbox.Depth > 0;
    }

    private void KeepDeadline() =>
        ((HostDispatcher)Context.Dispatcher).CallBackIn(_host.NextDeadlineNanoseconds - _clock(), _tellDeadline);

    private void StopWhenDrained()
    {
        if (_handle.Inboxes.Any(inbox => !inbox.IsDrained))
        {
            Self.Tell(StopHost.Instance, ActorRefs.NoSender); // One more turn, because an accepted input may not have arrived yet.
            return;
        }

        _host.Stop();
        _host.EndTurn();
        Context.Stop(Self);
    }

    private sealed class DeadlineReached
    {
        public static readonly DeadlineReached Instance = new();
    }
}
