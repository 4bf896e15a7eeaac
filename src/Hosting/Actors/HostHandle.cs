namespace Massif.Hosting;

/// <summary>Gives other threads access to the actor of a host: the inboxes of its senders, and its completion.</summary>
/// <typeparam name="TInput">The host's input.</typeparam>
/// <remarks>
/// It exists before the host, because links and disk are created first and may have inputs at once. These inputs wait here until the
/// actor exists.
/// </remarks>
public sealed class HostHandle<TInput>
{
    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _gate = new();
    private readonly LateActor _actor = new();
    private Inbox<TInput>[] _inboxes = [];
    private bool _closed;

    /// <summary>
    /// Gets the completion of the host. It completes after all accepted inputs were processed, or fails with the exception of the
    /// host.
    /// </summary>
    public Task Completion => _completion.Task;

    /// <summary>Gets the inboxes in the order in which they were added.</summary>
    public IReadOnlyList<Inbox<TInput>> Inboxes => Volatile.Read(ref _inboxes);

    /// <summary>Adds the inbox of one sender.</summary>
    /// <param name="sender">The name of the sender.</param>
    /// <param name="capacity">Most inputs that may wait in it, at least 1.</param>
    public Inbox<TInput> AddInbox(string sender, int capacity)
    {
        ArgumentException.ThrowIfNullOrEmpty(sender);
        ArgumentOutOfRangeException.ThrowIfLessThan(capacity, 1);
        lock (_gate)
        {
            var inbox = new Inbox<TInput>(this, _inboxes.Length, sender, capacity);
            if (_closed) inbox.Close();
            Volatile.Write(ref _inboxes, [.. _inboxes, inbox]);
            return inbox;
        }
    }

    internal void Tell(object message) => _actor.Tell(message);

    /// <summary>Sets how to reach the actor, and sends it the inputs that waited.</summary>
    internal void Attach(Action<object> tell) => _actor.Attach(tell);

    /// <summary>Closes all inboxes, including those that are added later.</summary>
    internal void Close()
    {
        lock (_gate)
        {
            if (_closed) return;
            _closed = true;
            foreach (var inbox in _inboxes) inbox.Close();
        }
    }

    internal void End(Exception? failure)
    {
        Close();
        if (failure is null) _completion.TrySetResult();
        else _completion.TrySetException(failure);
    }
}
