using Microsoft.Extensions.Logging;

namespace Massif.Hosting;

/// <summary>Supervises a node with a thread and tasks, for the agent, whose native program cannot contain Akka.</summary>
/// <param name="logger">Receives failures.</param>
/// <param name="time">The clock for the pauses before restarts.</param>
public sealed class TaskSupervisor(ILogger logger, TimeProvider time) : INodeSupervisor
{
    private const double Jitter = 0.2; // Agents that have lost the same edge must not all return at once.

    private readonly TaskCompletionSource _completion = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _gate = new();
    private readonly Stack<Part> _parts = [];
    private readonly List<ServiceState> _services = [];
    private Task? _stop;

    /// <inheritdoc />
    public Task Completion => _completion.Task;

    private TimeSpan Now => time.GetElapsedTime(0);

    /// <inheritdoc />
    public void Start<TInput>(HostHandle<TInput> handle, ISynchronousHost<TInput> host, Func<long> clock)
    {
        lock (_gate)
        {
            if (_stop is not null) return;
            var thread = new HostThread<TInput>(host, clock, handle);
            _parts.Push(new(() => thread.Tell(StopHost.Instance), WatchAsync(handle.Completion)));
            thread.Start();
        }
    }

    /// <inheritdoc />
    public void Start(Service service)
    {
        lock (_gate)
        {
            if (_stop is not null) return;
            var state = new ServiceState(service, logger);
            var stop = new CancellationTokenSource(); // Not disposed: it has no timer, and the service may keep its token.
            _services.Add(state);
            _parts.Push(new(() => _ = stop.CancelAsync(), WatchAsync(Task.Run(() => RunAsync(service, state, stop.Token)))));
        }
    }

    /// <inheritdoc />
    public Task<ServiceStatus[]> StatusAsync(CancellationToken cancel)
    {
        lock (_gate) return Task.FromResult(_services.Select(service => service.Status(Now)).ToArray());
    }

    /// <inheritdoc />
    public Task StopAsync()
    {
        lock (_gate) return _stop ??= StopPartsAsync([.. _parts]);
    }

    /// <summary>Stops one part after another, because a listener may wait for the host, which ends after it.</summary>
    private async Task StopPartsAsync(Part[] youngestFirst)
    {
        foreach (var part in youngestFirst)
        {
            part.Stop();
            await part.Ended;
        }

        _completion.TrySetResult();
    }

    private async Task WatchAsync(Task part)
    {
        try
        {
            await part;
        }
        catch (Exception failure)
        {
            _completion.TrySetException(failure);
        }
    }

    private async Task RunAsync(Service service, ServiceState state, CancellationToken stop)
    {
        var pause = TimeSpan.Zero;
        do
        {
            var began = Now;
            await RunOnceAsync(service, state, stop);
            if (service.Restart is not { } policy) return;
            pause = pause == TimeSpan.Zero || Now - began >= policy.WellAfter ? policy.First : 2 * pause;
            if (pause > policy.Longest) pause = policy.Longest;
            var delay = pause * (1 + (Jitter * Random.Shared.NextDouble()));
            await Task.Delay(delay, time, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        while (!stop.IsCancellationRequested);
    }

    /// <summary>Throws only the failure of a service that the node cannot do without.</summary>
    private async Task RunOnceAsync(Service service, ServiceState state, CancellationToken stop)
    {
        lock (_gate) state.Begin(Now);
        try
        {
            await service.RunAsync(stop);
        }
        catch (Exception) when (stop.IsCancellationRequested)
        {
            // A service that is told to stop may end in any way.
        }
        catch (Exception failure) when (service.Restart is not null)
        {
            lock (_gate) state.Fail(failure.Message, Now);
        }
    }

    private sealed record Part(Action Stop, Task Ended);
}
