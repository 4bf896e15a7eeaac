using Massif.Reb.Links;

namespace Massif.Hosting;

/// <summary>Asks the actor of a host to process the accepted inputs and then to end.</summary>
internal sealed record StopHost
{
    /// <summary>The only one.</summary>
    public static readonly StopHost Instance = new();
}

/// <summary>Makes a host take a turn, because its deadline has passed.</summary>
internal sealed record DeadlineReached
{
    /// <summary>The only one.</summary>
    public static readonly DeadlineReached Instance = new();
}

/// <summary>The actor or thread on which a <see cref="HostLoop{TInput}"/> runs.</summary>
internal interface IHostRunner
{
    /// <summary>Puts a message into the mailbox. Thread-safe.</summary>
    void Tell(object message);

    /// <summary>Sets when to send <see cref="DeadlineReached"/>, in nanoseconds from now; null for never.</summary>
    void WakeIn(long? nanoseconds);

    /// <summary>Ends after the current message.</summary>
    void End();
}

/// <summary>Runs a host: passes it the inputs from the mailbox, ends each turn, and handles its deadline.</summary>
internal sealed class HostLoop<TInput>(ISynchronousHost<TInput> host, Func<long> clock, HostHandle<TInput> handle, IHostRunner runner)
{
    private const long ShortTurnNanoseconds = 2_000_000, UrgentNanoseconds = 10_000_000_000;
    private const long LongTurnNanoseconds = 5_000_000, BusyNanoseconds = 50_000_000;

    private readonly TurnWrites _writes = new();
    private bool _stopping;
    private bool _pausesBulk;
    private long? _turnBegan, _turnEnds;
    private long _busyUntil = long.MinValue;

    /// <summary>Lets inputs reach the mailbox, and sets the first deadline.</summary>
    public void Begin()
    {
        handle.Attach(runner.Tell);
        KeepDeadline();
    }

    /// <summary>Processes one message of the mailbox.</summary>
    public void Handle(object message)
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
                handle.Close();
                break;
        }
    }

    // A busy host leaves the writing to other threads, so that no frame waits for the end of a long turn.
    private void BeginTurn()
    {
        if (_turnBegan is null && (_turnBegan = clock()) >= _busyUntil) _writes.Begin();
    }

    private void Step(Input<TInput> input)
    {
        BeginTurn();
        if (host.KeepsTurnsShort) _turnEnds ??= clock() + ShortTurnNanoseconds;
        host.Step(in input.Value);
        if (host.WasUrgent) input.State.UrgentUntil = clock() + UrgentNanoseconds;
        input.State.IsBulk = host.WasBulk && input.State.UrgentUntil <= clock();
        UpdatePause();
        input.State.IsPaused = _pausesBulk && input.State.IsBulk;
        if (_turnEnds is { } end && end <= clock()) EndTurn();
    }

    private void EndTurn()
    {
        _turnEnds = null;
        BeginTurn();
        if (host.NextDeadlineNanoseconds is { } deadline && deadline <= clock()) host.OnDeadline();
        host.EndTurn();
        _writes.End();
        var now = clock();
        if (now - _turnBegan > LongTurnNanoseconds) _busyUntil = now + BusyNanoseconds;
        _turnBegan = null;
        UpdatePause();
        if (_stopping) StopWhenDrained();
        else KeepDeadline();
    }

    // A sender without a backlog is not paused in advance, because its next input may be urgent.
    private void UpdatePause()
    {
        if (_pausesBulk == (host.PausesBulk && !_stopping)) return;
        _pausesBulk = !_pausesBulk;
        foreach (var inbox in handle.Inboxes) inbox.State.IsPaused = _pausesBulk && inbox.State.IsBulk && inbox.Depth > 0;
    }

    private void KeepDeadline() => runner.WakeIn(host.NextDeadlineNanoseconds - clock());

    private void StopWhenDrained()
    {
        if (handle.Inboxes.Any(inbox => !inbox.IsDrained))
        {
            runner.Tell(StopHost.Instance); // One more turn, because an accepted input may not have arrived yet.
            return;
        }

        host.Stop();
        host.EndTurn();
        runner.End();
    }
}
