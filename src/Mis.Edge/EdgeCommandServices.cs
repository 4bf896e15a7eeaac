using Massif.Hosting;
using Massif.Mis.Edge.Commands;
using Massif.Reb.Kernel;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge;

/// <summary>What an edge node does for commands beside its host: it runs the enforcers, and looks at its surroundings.</summary>
internal sealed partial class EdgeCommandServices : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PauseOfNames = TimeSpan.FromMinutes(1);

    private readonly NodeRuntime<EdgeInput> _runtime;
    private readonly CommandOptions _options;
    private readonly EnforcerRunner _runner;
    private readonly ILogger _logger;
    private readonly Counters.Counter _stopped;
    private readonly SurroundingsReader _reader = new();

    /// <summary>Makes the services without opening anything.</summary>
    public EdgeCommandServices(NodeRuntime<EdgeInput> runtime, CommandOptions options, ILogger logger)
    {
        (_runtime, _options, _logger) = (runtime, options, logger);
        _stopped = runtime.Counters.Of("massif_commands_stopped");
        _runner = new(
            options.Enforcers,
            Path.Combine(runtime.Config.Options.DataDirectory, "enforcers"),
            runtime.Counters,
            result => _ = PostAsync(result, default),
            logger,
            TimeProvider.System)
        {
            Fetched = blocks => _ = PostAsync(blocks, default),
            Delivered = blocks => _ = PostAsync(blocks, default),
        };
    }

    /// <summary>Gets where commands take effect.</summary>
    public IEnforcement Enforcement => _runner;

    /// <summary>Gets the services.</summary>
    public IEnumerable<Service> Services => [new("surroundings", WatchAsync), new("names", AskAsync), .. _runner.Services];

    private string StopFile => _options.StopFile ?? Path.Combine(_runtime.Config.Options.DataDirectory, "commands.stop");

    /// <summary>Opens the enforcers, and tells the host its surroundings before the first command can arrive.</summary>
    public async Task OpenAsync(CancellationToken cancel)
    {
        await PostAsync(Read(), cancel);
        await _runner.OpenAsync();
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync() => _runner.DisposeAsync();

    private async Task WatchAsync(CancellationToken cancel)
    {
        using var timer = new PeriodicTimer(Pause);
        EdgeSurroundings? before = null;
        while (await timer.WaitForNextTickAsync(cancel))
        {
            var next = Read();
            if (before is not null && before.IsStopped == next.IsStopped && before.Never.Count == next.Never.Count
                && next.Never.Keys.All(before.Never.ContainsKey) && next.Own.SequenceEqual(before.Own))
                continue; // The host is not woken for nothing.
            before = next;
            await PostAsync(next, cancel);
        }
    }

    private EdgeSurroundings Read()
    {
        var isStopped = File.Exists(StopFile);
        if (isStopped && _stopped.Value == 0) LogStopped(_logger, StopFile);
        if (!isStopped && _stopped.Value == 1) LogGoesOn(_logger, StopFile);
        _stopped.Value = isStopped ? 1 : 0;
        return _reader.Read(_runtime.Config.Domain, isStopped) with { StopFile = StopFile };
    }

    // Apart, because a name server can take long to answer, and nothing else may wait for it.
    private async Task AskAsync(CancellationToken cancel)
    {
        while (true)
        {
            await _reader.AskAsync(_runtime.Config.Domain, cancel);
            await Task.Delay(PauseOfNames, cancel);
        }
    }

    private async Task PostAsync(object message, CancellationToken cancel) =>
        await _runtime.AskAsync(HostInput.OfRequest(new Message(message)), cancel);

    [LoggerMessage(
        Level = LogLevel.Warning,
        EventName = "commands_stopped",
        Message = "all commands are stopped, so nothing is blocked: the file {File} exists")]
    private static partial void LogStopped(ILogger logger, string file);

    [LoggerMessage(
        Level = LogLevel.Warning,
        EventName = "commands_go_on",
        Message = "commands have resumed: the file {File} was removed")]
    private static partial void LogGoesOn(ILogger logger, string file);

    private sealed class Message(object content) : IHostRequest
    {
        public void Answer(object host) => ((EdgeHost)host).Post(content);
    }
}
