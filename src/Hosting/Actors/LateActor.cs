namespace Massif.Hosting;

/// <summary>The address of an actor that may not exist yet. Messages wait here until it does; their senders limit their number.</summary>
internal sealed class LateActor
{
    private readonly Queue<object> _early = [];
    private readonly Lock _gate = new();
    private volatile Action<object>? _tell;

    /// <summary>Sends a message, without waiting. Thread-safe.</summary>
    public void Tell(object message)
    {
        if (_tell is { } tell)
        {
            tell(message);
            return;
        }

        lock (_gate)
        {
            if (_tell is null) _early.Enqueue(message);
            else _tell(message);
        }
    }

    /// <summary>Sets how to reach the actor, and sends it the messages that waited.</summary>
    public void Attach(Action<object> tell)
    {
        lock (_gate)
        {
            while (_early.TryDequeue(out var message)) tell(message);
            _tell = tell;
        }
    }
}
