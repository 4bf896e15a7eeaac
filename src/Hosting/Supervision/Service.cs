namespace Massif.Hosting;

/// <summary>The pauses before a service is restarted.</summary>
/// <param name="First">The pause after the first failure; it doubles with each further failure.</param>
/// <param name="Longest">The longest pause.</param>
/// <param name="WellAfter">After a run of this length, earlier failures no longer count.</param>
public sealed record RestartPolicy(TimeSpan First, TimeSpan Longest, TimeSpan WellAfter)
{
    /// <summary>
    /// Gets the default: 100 ms, doubling to 5 s, reset after 5 s. A port that another program used is taken soon after it is free,
    /// and an attempt every five seconds costs almost nothing.
    /// </summary>
    public static RestartPolicy Default { get; } = new(TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(5));
}

/// <summary>Work beside the host that runs until it is stopped: a listener, the link to one neighbour, or a web server.</summary>
/// <param name="Name">Its name in logs, metrics and health, and in the tree of actors.</param>
/// <param name="RunAsync">Runs it once; ends soon after the token is cancelled.</param>
public sealed record Service(string Name, Func<CancellationToken, Task> RunAsync)
{
    /// <summary>Gets the pauses before a restart; null if the node must end when the service ends.</summary>
    public RestartPolicy? Restart { get; init; } = RestartPolicy.Default;

    /// <summary>
    /// Gets whether its failures affect the health of the node. They do not for a link, because the other node may be down.
    /// </summary>
    public bool ShowsInHealth { get; init; } = true;

    /// <summary>Gets whether a core begins the next epoch before it has stopped. Only its successor waits for it then.</summary>
    public bool MayOutlastEpoch { get; init; }

    /// <summary>Creates a service that must be opened, and opens it now. If that fails, the start of the node fails.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="open">Opens it, and returns a function that runs until cancelled and then closes it. Called before each run.</param>
    public static async Task<Service> OpenAsync(string name, Func<Task<Func<CancellationToken, Task>>> open)
    {
        Func<CancellationToken, Task>? opened = await open();
        return new(name, async cancel => await (Interlocked.Exchange(ref opened, null) ?? await open())(cancel));
    }

    /// <summary>Creates a service for a server that runs from its opening to its disposal, and opens it now.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="open">Opens it.</param>
    public static Task<Service> OpenServerAsync(string name, Func<Task<IAsyncDisposable>> open) => OpenAsync(name, async () =>
    {
        var server = await open();
        return async cancel =>
        {
            await Task.Delay(Timeout.Infinite, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await server.DisposeAsync();
        };
    });
}

/// <summary>The state of a service.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Restarts">How often it was restarted.</param>
/// <param name="Error">The reason of the last failure; null if it works.</param>
/// <param name="ShowsInHealth">See <see cref="Service.ShowsInHealth"/>.</param>
public sealed record ServiceStatus(string Name, long Restarts, string? Error, bool ShowsInHealth);
