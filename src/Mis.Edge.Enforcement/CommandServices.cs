using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Edge.Settings;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>What an edge or agent does for commands beside its host: it runs the enforcers, and looks at its surroundings.</summary>
internal sealed partial class CommandServices : IAsyncDisposable
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PauseOfNames = TimeSpan.FromMinutes(1);

    private readonly Func<DomainDescription> _domain;
    private readonly Func<object, CancellationToken, Task> _post;
    private readonly string _stopFile;
    private readonly EnforcerRunner _runner;
    private readonly ILogger _logger;
    private readonly Counters.Counter _stopped;
    private readonly SurroundingsReader _reader;

    /// <summary>Makes the services without opening anything.</summary>
    /// <param name="options">The limits and enforcers.</param>
    /// <param name="directory">The data directory of the node.</param>
    /// <param name="counters">The counters of the node.</param>
    /// <param name="domain">Returns the domain in its present epoch.</param>
    /// <param name="post">Passes a message to <see cref="CommandHost.Post"/>, in a turn of the host.</param>
    /// <param name="logger">The log of the node.</param>
    /// <param name="reader">Finds what the node must never block.</param>
    public CommandServices(
        CommandOptions options, string directory, Counters counters, Func<DomainDescription> domain,
        Func<object, CancellationToken, Task> post, ILogger logger, SurroundingsReader reader)
    {
        (_domain, _post, _logger, _reader) = (domain, post, logger, reader);
        _stopFile = options.StopFile ?? Path.Combine(directory, "commands.stop");
        _stopped = counters.Of("massif_commands_stopped");
        _runner = new(
            options.Enforcers,
            Path.Combine(directory, "enforcers"),
            counters,
            Post,
            logger,
            TimeProvider.System)
        {
            Fetched = Post,
            Delivered = Post,
        };
    }

    /// <summary>Gets where commands take effect.</summary>
    public IEnforcement Enforcement => _runner;

    /// <summary>Gets the services.</summary>
    public IEnumerable<Service> Services => [new("surroundings", WatchAsync), new("names", AskAsync), .. _runner.Services];

    /// <summary>Passes a result to the host.</summary>
    public void Post(object result) => _ = _post(result, default);

    /// <summary>Opens the enforcers, and tells the host its surroundings before the first command can arrive.</summary>
    public async Task OpenAsync(CancellationToken cancel)
    {
        await _post(Read(), cancel);
        await _runner.OpenAsync();
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync() => _runner.DisposeAsync();

    private async Task WatchAsync(CancellationToken cancel)
    {
        using var timer = Beat.Every(Pause);
        EdgeSurroundings? before = null;
        while (await timer.WaitForNextTickAsync(cancel))
        {
            var next = Read();
            if (before is not null && before.IsStopped == next.IsStopped && before.Never.Count == next.Never.Count
                && next.Never.Keys.All(before.Never.ContainsKey) && next.Own.SequenceEqual(before.Own)
                && next.Needed.SequenceEqual(before.Needed))
                continue; // The host is not woken for nothing.
            before = next;
            await _post(next, cancel);
        }
    }

    private EdgeSurroundings Read()
    {
        var isStopped = File.Exists(_stopFile);
        if (isStopped && _stopped.Value == 0) LogStopped(_logger, _stopFile);
        if (!isStopped && _stopped.Value == 1) LogGoesOn(_logger, _stopFile);
        _stopped.Value = isStopped ? 1 : 0;
        return _reader.Read(_domain(), isStopped) with { StopFile = _stopFile };
    }

    // Apart, because a name server can take long to answer, and nothing else may wait for it.
    private async Task AskAsync(CancellationToken cancel)
    {
        while (true)
        {
            await _reader.AskAsync(_domain(), cancel);
            await Task.Delay(PauseOfNames, cancel);
        }
    }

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
}
