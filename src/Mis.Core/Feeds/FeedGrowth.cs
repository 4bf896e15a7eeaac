namespace Massif.Mis.Core.Feeds;

/// <summary>Lets other threads wait until the feed has reached a position. The host never waits for them.</summary>
public sealed class FeedGrowth
{
    private TaskCompletionSource _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ulong _head;

    /// <summary>Waits until there is an entry at a position.</summary>
    public async Task ReachAsync(ulong position, CancellationToken cancel)
    {
        while (true)
        {
            var next = Volatile.Read(ref _next); // First: if the feed grows after the comparison, this one is completed.
            if (Volatile.Read(ref _head) >= position) return;
            await next.Task.WaitAsync(cancel);
        }
    }

    /// <summary>Releases all who wait, because the feed of the next epoch replaces this one.</summary>
    internal void End() => Set(ulong.MaxValue);

    /// <summary>The feed has grown. Called by the host.</summary>
    /// <param name="head">The position of the last entry.</param>
    internal void Set(ulong head)
    {
        if (head == _head) return;
        Volatile.Write(ref _head, head);
        Interlocked.Exchange(ref _next, new(TaskCreationOptions.RunContinuationsAsynchronously)).TrySetResult();
    }
}
