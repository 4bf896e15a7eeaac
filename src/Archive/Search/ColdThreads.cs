using System.Collections.Concurrent;

namespace Massif.Archive.Search;

/// <summary>Threads that may wait for a cold store. Those of the thread pool must stay free to complete its requests.</summary>
internal sealed class ColdThreads : TaskScheduler
{
    public const int Count = 16;

    private static readonly BlockingCollection<Task> Queued = [];
    private static readonly Lazy<ColdThreads> Started = new(() => new());

    private ColdThreads()
    {
        for (var i = 0; i < Count; i++) new Thread(Work) { IsBackground = true, Name = "cold-reader" }.UnsafeStart();
    }

    /// <summary>Gets the permits, which all searches share. Each task needs one until its result is consumed.</summary>
    public static SemaphoreSlim Permits { get; } = new(Count);

    public static Task<T> RunAsync<T>(Func<T> read, CancellationToken cancel) =>
        Task.Factory.StartNew(read, cancel, TaskCreationOptions.HideScheduler, Started.Value);

    protected override void QueueTask(Task task) => Queued.Add(task);

    protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) => false;

    protected override IEnumerable<Task> GetScheduledTasks() => Queued;

    private void Work()
    {
        foreach (var task in Queued.GetConsumingEnumerable()) TryExecuteTask(task);
    }
}
