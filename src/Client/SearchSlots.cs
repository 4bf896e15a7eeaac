using Massif.Contracts;

namespace Massif.Client;

/// <summary>Queues the searches that a core would not start yet, so that they use neither a connection nor their timeout.</summary>
/// <remarks>Searches can be endless, so a user who has had no slot for a while gets an extra one. The cores then make room.</remarks>
internal sealed class SearchSlots
{
    private const int MaxWithExtra = 3 * SearchApi.SearchesPerClient;

    private readonly List<Slot> _queued = [], _running = [];
    private readonly Lock _lock = new();

    /// <summary>Gets how long a user waits for an extra slot.</summary>
    public TimeSpan ExtraAfter { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Runs a search once a slot is free. The user with the fewest running searches goes first.</summary>
    public async Task<T> RunAsync<T>(string? user, Func<Task<T>> search, CancellationToken cancel)
    {
        var slot = new Slot(user, new(TaskCreationOptions.RunContinuationsAsynchronously));
        lock (_lock)
        {
            _queued.Add(slot);
            StartNext();
        }

        try
        {
            while (!slot.Started.Task.IsCompleted)
            {
                await slot.Started.Task.WaitAsync(ExtraAfter, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                cancel.ThrowIfCancellationRequested();
                lock (_lock)
                {
                    if (RunningFor(slot) == 0 && _running.Count < MaxWithExtra) Start(slot);
                }
            }

            return await search();
        }
        finally
        {
            lock (_lock)
            {
                if (!_running.Remove(slot)) _queued.Remove(slot);
                StartNext();
            }
        }
    }

    private void StartNext()
    {
        if (_running.Count >= SearchApi.SearchesPerClient || _queued.MinBy(RunningFor) is not { } next) return;
        if (RunningFor(next) < SearchApi.SearchesPerUser) Start(next);
    }

    private void Start(Slot next)
    {
        _queued.Remove(next);
        _running.Add(next);
        next.Started.SetResult();
    }

    private int RunningFor(Slot slot) => _running.Count(other => other.User == slot.User);

    private sealed record Slot(string? User, TaskCompletionSource Started);
}
