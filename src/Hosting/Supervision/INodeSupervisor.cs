namespace Massif.Hosting;

/// <summary>Runs the parts of a node: its host, and the services beside it.</summary>
public interface INodeSupervisor
{
    /// <summary>The completion of the node. It fails with an error that must not lead to a restart, such as a broken invariant.</summary>
    Task Completion { get; }

    /// <summary>Starts the host.</summary>
    /// <param name="handle">Its inboxes.</param>
    /// <param name="host">The host; only its own thread may call it from now on.</param>
    /// <param name="clock">Monotonic time in nanoseconds, with the same origin as the host's deadline.</param>
    void Start<TInput>(HostHandle<TInput> handle, ISynchronousHost<TInput> host, Func<long> clock);

    /// <summary>Starts a service.</summary>
    void Start(Service service);

    /// <summary>Returns the state of all services.</summary>
    Task<ServiceStatus[]> StatusAsync(CancellationToken cancel);

    /// <summary>Stops everything in the reverse order of its start. Accepted inputs of the host are still processed.</summary>
    Task StopAsync();
}
