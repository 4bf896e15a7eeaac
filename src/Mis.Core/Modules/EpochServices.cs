using Massif.Hosting;

namespace Massif.Mis.Core;

/// <summary>Runs the services of one epoch after those of another, under the same supervisors.</summary>
/// <param name="start">Adds a supervised service to the node.</param>
internal sealed class EpochServices(Action<Service> start)
{
    private readonly Lock _gate = new();
    private readonly HashSet<string> _started = [];
    private readonly Dictionary<string, (CancellationTokenSource End, Task Awaited)> _runs = [];
    private TaskCompletionSource _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private IReadOnlyList<Service> _current = [];

    /// <summary>Starts the services of an epoch.</summary>
    public void Begin(IReadOnlyList<Service> services)
    {
        lock (_gate)
        {
            _current = services;
            _next.SetResult();
            _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }

        foreach (var service in services)
        {
            var name = service.Name;
            if (_started.Add(name)) start(service with { RunAsync = cancel => RunAsync(name, cancel) });
        }
    }

    /// <summary>Stops them, and waits for those that must not outlast the epoch.</summary>
    public async Task EndAsync()
    {
        var tasks = new List<Task>();
        lock (_gate)
        {
            _current = [];
            foreach (var (end, task) in _runs.Values) tasks.AddRange(end.CancelAsync(), task);
        }

        await Task.WhenAll(tasks).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task RunAsync(string name, CancellationToken cancel)
    {
        while (true) await (await RunOnceAsync(name, cancel)).WaitAsync(cancel);
    }

    /// <summary>Runs a service of the current epoch, if it has one of this name. Returns the start of the next epoch.</summary>
    private async Task<Task> RunOnceAsync(string name, CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        Task next, run;
        lock (_gate)
        {
            next = _next.Task;
            if (_current.FirstOrDefault(one => one.Name == name) is not { } service) return next;
            run = Task.Run(() => service.RunAsync(end.Token), CancellationToken.None);
            _runs[name] = (end, service.MayOutlastEpoch ? Task.CompletedTask : run);
        }

        await run.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_gate) _runs.Remove(name);
        if (!end.IsCancellationRequested) await run; // The supervisor handles a failure.
        return next;
    }
}
