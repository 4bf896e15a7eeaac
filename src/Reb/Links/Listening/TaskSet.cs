namespace Massif.Reb.Links;

/// <summary>A set of running tasks, so that their owner can wait for all of them when it stops.</summary>
public sealed class TaskSet
{
    private readonly Lock _lock = new();
    private readonly HashSet<Task> _running = [];

    /// <summary>Keeps a task until it completes.</summary>
    public void Add(Task task)
    {
        lock (_lock) _running.Add(task);
        task.ContinueWith(Remove, CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
    }

    /// <summary>Waits for all running tasks; throws if one of them failed.</summary>
    public Task WhenEmptyAsync()
    {
        lock (_lock) return Task.WhenAll(_running);
    }

    private void Remove(Task task)
    {
        lock (_lock) _running.Remove(task);
    }
}
