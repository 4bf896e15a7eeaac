using Massif.Domain;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Hosting;

/// <summary>A running node.</summary>
public interface INode : IAsyncDisposable
{
    /// <summary>Gets the completion of the node; it fails if the node cannot continue.</summary>
    Task Completion { get; }

    /// <summary>
    /// Gets the description of the next epoch, if the node ended to be started again with it, in the same process; else null.
    /// </summary>
    SignedText? Next => null;
}

/// <summary>Starts a node and adds its parts to the tree.</summary>
/// <param name="actors">The tree of actors.</param>
/// <param name="next">The description with which it goes on; null at the start of the process.</param>
public delegate Task<INode> NodeStart(NodeSupervisor actors, SignedText? next);

/// <summary>Runs a node in a Generic Host.</summary>
public sealed class NodeHost : IAsyncDisposable
{
    /// <summary>Time limit for a node to end. systemd waits for 30 s, and an actor that hangs can take up to 10 s more.</summary>
    private static readonly TimeSpan StopTimeMax = TimeSpan.FromSeconds(20);

    private readonly IHost _host;
    private readonly NodeService _service;
    private readonly IHostApplicationLifetime _lifetime;
    private Task<bool>? _stop;

    private NodeHost(IHost host) => (_host, _service, _lifetime) = (
        host,
        host.Services.GetRequiredService<NodeService>(),
        host.Services.GetRequiredService<IHostApplicationLifetime>());

    /// <summary>Gets the completion of the node; it fails if the node cannot continue.</summary>
    public Task Completion => _service.Completion;

    /// <summary>Starts a node.</summary>
    /// <param name="name">Its name in the tree of actors.</param>
    /// <param name="start">Starts the node, and starts it again at the begin of each later epoch.</param>
    /// <param name="logger">Receives failures and warnings of the actors.</param>
    /// <param name="ownsProcess">
    /// Whether the process belongs to the node. The node then handles signals and tells systemd when it is ready.
    /// </param>
    /// <param name="stopTimeMax">Time limit for its end; null for 20 s.</param>
    /// <exception cref="OperationCanceledException">A signal came before the start.</exception>
    public static Task<NodeHost> StartAsync(
        string name, NodeStart start, ILogger logger, bool ownsProcess = false, TimeSpan? stopTimeMax = null) => HostAsync(
        services => NodeActors.AddTo(services, logger),
        (services, run, next) => start(NodeActors.CreateTree(services, run == 0 ? name : $"{name}-{run}", logger), next),
        ownsProcess,
        stopTimeMax);

    /// <summary>Starts a node that has no epochs under a <see cref="TaskSupervisor"/>, without an actor system.</summary>
    /// <param name="start">Starts the node.</param>
    /// <param name="logger">Receives failures of its services.</param>
    /// <param name="ownsProcess">Whether the node handles signals and tells systemd when it is ready.</param>
    /// <exception cref="OperationCanceledException">A signal came before the start.</exception>
    public static Task<NodeHost> StartWithoutActorsAsync(Func<INodeSupervisor, Task<INode>> start, ILogger logger, bool ownsProcess) =>
        HostAsync(static _ => { }, (_, _, _) => start(new TaskSupervisor(logger, TimeProvider.System)), ownsProcess, stopTimeMax: null);

    /// <summary>Asks the node to stop, and returns at once.</summary>
    public void RequestStop() => _lifetime.StopApplication();

    /// <summary>Waits for a signal, for <see cref="RequestStop"/>, or for the end of the node.</summary>
    public async Task WaitForStopAsync()
    {
        var stop = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var stopping = _lifetime.ApplicationStopping.Register(() => stop.TrySetResult());
        await stop.Task;
    }

    /// <summary>Stops the node and its actor system.</summary>
    /// <returns>Whether the node ended in time. If not, only the end of the process can end it.</returns>
    public Task<bool> StopAsync() => _stop ??= StopOnceAsync();

    /// <inheritdoc />
    public async ValueTask DisposeAsync() => await StopAsync();

    private static async Task<NodeHost> HostAsync(
        Action<IServiceCollection> add,
        Func<IServiceProvider, int, SignedText?, Task<INode>> start,
        bool ownsProcess,
        TimeSpan? stopTimeMax)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new());
        builder.Services.Replace(ServiceDescriptor.Singleton<ILoggerFactory>(NullLoggerFactory.Instance)); // The node has its own log.
        builder.Services.Configure<HostOptions>(options => options.ShutdownTimeout = stopTimeMax ?? StopTimeMax);
        if (ownsProcess) builder.Services.AddSystemd();
        else builder.Services.Replace(ServiceDescriptor.Singleton<IHostLifetime, NoSignals>());
        add(builder.Services);
        builder.Services.AddSingleton(services => new NodeService(
            (run, next) => start(services, run, next),
            services.GetRequiredService<IHostApplicationLifetime>()));
        builder.Services.AddHostedService(services => services.GetRequiredService<NodeService>()); // After Akka, to stop before it.
        var host = builder.Build();
        var node = new NodeHost(host);
        try
        {
            await host.StartAsync();
            return node;
        }
        catch
        {
            await node.DisposeAsync();
            throw;
        }
    }

    private async Task<bool> StopOnceAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
        return !_service.Hangs;
    }

    private sealed class NodeService(Func<int, SignedText?, Task<INode>> start, IHostApplicationLifetime lifetime) : IHostedService
    {
        private INode? _node;
        private Task? _run;
        private Task _change = Task.CompletedTask; // From one epoch to the next.
        private volatile bool _stops;

        public Task Completion => _run!;

        public bool Hangs { get; private set; }

        public async Task StartAsync(CancellationToken cancellationToken)
        {
            _node = await start(0, null);
            _run = RunAsync();
            _ = _run.ContinueWith(_ => lifetime.StopApplication(), TaskScheduler.Default);
        }

        public async Task StopAsync(CancellationToken cancellationToken)
        {
            if (_node is null) return;
            _stops = true;
            try
            {
                // Otherwise a new node would start after this one has stopped.
                await _change.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                await _node.DisposeAsync().AsTask().WaitAsync(cancellationToken);
            }
            catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
            {
                Hangs = true;
            }
        }

        private async Task RunAsync()
        {
            for (var run = 1; ; run++)
            {
                await _node!.Completion;
                if (_node.Next is not { } next || _stops || lifetime.ApplicationStopping.IsCancellationRequested) return;
                await (_change = ChangeAsync(run, next));
            }
        }

        private async Task ChangeAsync(int run, SignedText next)
        {
            await _node!.DisposeAsync();
            _node = await start(run, next);
        }
    }
}
