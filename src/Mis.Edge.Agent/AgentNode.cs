using Massif.Get.Audit;
using Massif.Hosting;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Central;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Kernel;
using Massif.Storage;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Agent;

/// <summary>An agent: the inputs of an edge on the machine where events happen, a durable queue, and a connection to an edge.</summary>
public sealed partial class AgentNode : INode
{
    private const int DiskAnswers = 64; // One for the queue, and few for commands.
    private const int Requests = 64;

    private readonly AgentOptions _options;
    private readonly INodeSupervisor _actors;
    private readonly ILogger _logger;
    private readonly CentralSlot _central = new();
    private readonly HostHandle<EdgeInput> _handle = new();
    private readonly Counters _counters = new();
    private readonly MemoryBound _memory = new();
    private readonly SystemClock _clock = new();
    private readonly Inbox<EdgeInput> _diskInbox;
    private readonly Inbox<EdgeInput> _requests;
    private readonly FileDisk _disk;
    private readonly AgentHost _host;
    private readonly CentralService? _applier; // Null unless the agent has opted in.
    private readonly ConditionUpgrade _conditions;
    private readonly EdgeConnection _connection;
    private readonly HostWithInputs _inputs;
    private readonly CommandServices? _commands; // Null if the agent executes no commands.
    private readonly CommandConnection? _polls;

    private AgentNode(AgentOptions options, INodeSupervisor actors, ILogger logger)
    {
        (_options, _actors, _logger) = (options, actors, logger);
        _diskInbox = _handle.AddInbox("disk", DiskAnswers);
        _requests = _handle.AddInbox("requests", Requests);
        _conditions = new(options.Earlier, logger);
        var disk = new FileDiskOptions { Durability = options.Durability, FreePercentMin = options.StopAtFreePercent / 2 };
        _disk = FileDisk.Open(options.DataDirectory, disk, OnSynced, LogError);
        try
        {
            AgentCommandStart? start = null;
            var domain = options.Identity?.Domain;
            if (options.Commands is { } commands)
            {
                domain ??= new(commands.Domain, commands.DomainFile, options.DataDirectory);
                var listeners = options.Inputs.Select(one => one.Listens).Concat(commands.Limits.Enforcers.Select(one => one.Listens));
                var reader = new SurroundingsReader
                {
                    SendTo = options.SendTo.Host,
                    Listeners = [.. listeners.OfType<Domain.ListenAddress>()],
                    Endpoints = () => [options.SendTo],
                };
                _commands = new(commands.Limits, options.DataDirectory, _counters, () => domain.Current, PostAsync, logger, reader);
                start = new(domain.Current, commands.Limits.Enforcers.Count > 0 ? _commands.Enforcement : null, _clock.Read());
            }

            _host = new(options, _disk, _counters, start);
            if (domain is not null) _polls = new(options, domain, AskAsync, logger) { Central = _central, Backlog = () => _host.Waiting };
        }
        catch
        {
            _disk.Dispose();
            throw;
        }

        _inputs = new(_host, _handle, _clock, new(logger, () => Health().Reason)) { Commands = _host.Demands.Inputs };
        if (_commands is not null) _inputs.Commands.Collected = _commands.Post;
        _connection = new(options, AskAsync, logger)
        {
            Backlog = () => _host.Waiting,
            PurgedSeconds = () => _host.PurgedSeconds(_clock.MonotonicNanoseconds),
        };
        var enrollment = Path.GetDirectoryName(options.Identity?.PinnedFile);
        if (options.Fleet is { } limits)
        {
            _applier = new(_central, limits, _host, _inputs, options.DataDirectory, keyFile: null, logger)
            {
                Enrollment = enrollment,
            };
        }
        else if (enrollment is not null)
        {
            File.Delete(CentralService.FileIn(enrollment).Path); // It would be outdated when the agent opts in.
        }

        _applier?.Restore(_clock.Read());
        _conditions.Finish(_applier, []);
        AddTo(_memory);
    }

    /// <inheritdoc />
    public Task Completion => _actors.Completion;

    /// <summary>Starts an agent. The queue is opened before the first input.</summary>
    /// <param name="options">Its checked settings.</param>
    /// <param name="actors">The supervisor to which its parts are added.</param>
    /// <param name="logger">Its log.</param>
    /// <exception cref="IOException">An address or the data directory cannot be used.</exception>
    /// <exception cref="StorageFormatException">The queue has another format version.</exception>
    public static async Task<INode> StartAsync(AgentOptions options, INodeSupervisor actors, ILogger logger)
    {
        var node = new AgentNode(options, actors, logger);
        try
        {
            await node.StartAsync();
            if (node._applier is { } applier) actors.Start(applier.Service);
            return node;
        }
        catch
        {
            await node.DisposeAsync();
            throw;
        }
    }

    /// <summary>Stops the inputs, then the connection, and writes what is left to the queue.</summary>
    public async ValueTask DisposeAsync()
    {
        _inputs.EndInputs();
        await _actors.StopAsync();
        if (_commands is not null) await _commands.DisposeAsync();
        _inputs.Dispose();
        _disk.Dispose();
    }

    private async Task StartAsync()
    {
        LogMemory(_logger, MemoryBound.Megabytes(_memory.Total));
        _actors.Start(new Service("disk", _disk.RunAsync) { Restart = null });
        _actors.Start(_handle, _inputs, () => _clock.MonotonicNanoseconds);
        _actors.Start(new Service("connection", _connection.RunAsync));
        if (_commands is not null)
        {
            await _commands.OpenAsync(default);
            foreach (var service in _commands.Services) _actors.Start(service);
        }

        if (_polls is not null) _actors.Start(new Service("commands", _polls.RunAsync) { ShowsInHealth = false }); // Events flow anyway.

        foreach (var service in _inputs.Open(_options.Inputs, Path.Combine(_options.DataDirectory, "inputs"), static () => true, _logger))
            _actors.Start(service);
        var telemetry = new NodeTelemetry(
            _counters, TurnAsync, _actors.StatusAsync, Metrics, () => Health() with { Warning = Warning() });
        if (_options.MonitorListen is { } monitor)
            _actors.Start(await Service.OpenServerAsync("monitor", () => MetricsServer.StartMonitorAsync(monitor, telemetry)));
        if (_options.HttpListen is not { } address) return;
        _actors.Start(await Service.OpenServerAsync("telemetry", async () => await MetricsServer.StartAsync(address, telemetry)));
    }

    private IEnumerable<Metric> Metrics() =>
    [
        .. _inputs.Metrics(),
        .. _applier?.Metrics() ?? [],
        _memory.ToMetric(),
        Metric.Of("massif_agent_connected", _connection.IsOpen ? 1 : 0),
        .. _polls is null ? Array.Empty<Metric>() : [Metric.Of("massif_agent_commands_connected", _polls.IsOpen ? 1 : 0)],
    ];

    private string? Warning() =>
        string.Join("; ", new[] { _inputs.Warning(), _conditions.Warning }.OfType<string>()) is { Length: > 0 } all ? all : null;

    private NodeHealth Health()
    {
        if (_inputs.HoldReason is { } reason) return new(false, reason);
        if (!_host.Accepts) return new(false, $"inputs paused: the queue is full or the disk is not writable. {_disk.Error}".TrimEnd());
        return _connection.IsOpen ? new(true, "ok") : new(false, $"not connected to the edge {_options.SendTo}");
    }

    private async ValueTask AskAsync(Action<AgentHost> question)
    {
        if (!await _requests.PostAsync(new(EdgeInputKind.Bus, HostInput.OfRequest(new Question(question)))))
            throw new OperationCanceledException("The agent has stopped.");
    }

    private async Task PostAsync(object message, CancellationToken cancel) =>
        await _requests.PostAsync(new(EdgeInputKind.Bus, HostInput.OfRequest(new Question(host => host.Commands!.Post(message)))), cancel);

    private async ValueTask TurnAsync(CancellationToken cancel)
    {
        var turn = new EmptyRequest();
        await _requests.PostAsync(new(EdgeInputKind.Bus, HostInput.OfRequest(turn)), cancel);
        await turn.Answered.WaitAsync(cancel);
    }

    private void OnSynced(long ticket) => _diskInbox.TryPost(new(EdgeInputKind.Bus, HostInput.OfSynced(ticket)));

    private void LogError(string? error)
    {
        if (error is null) LogDiskWell(_logger);
        else LogDiskError(_logger, error);
    }

    private void AddTo(MemoryBound bound)
    {
        InputGate.AddTo(bound);
        bound.Add("incomplete messages", EdgeOptions.PartialFrameBytesDefault);
        bound.Add("messages waiting to be written to disk", 2 * MessageQueue.UnsyncedBytesMax);
        bound.Add("marks of queued messages", QueueMarks.MemoryBytes);
        bound.Add("audit records", AuditJoiner.MemoryBytes);
        if (_host.ProbeBytes > 0) bound.Add("probe state, pipeline windows and their parsers", _host.ProbeBytes);
        if (_commands is not null) bound.Add("command states", 16L * CommandPoll.ResponseBytesMax);
        foreach (var input in _options.Inputs)
            bound.Add($"connections, buffers and known senders of {input.Name}", input.MemoryBytes());
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "memory: upper bound is {Size}, excluding the runtime")]
    private static partial void LogMemory(ILogger logger, string size);

    [LoggerMessage(Level = LogLevel.Error, Message = "disk: {Trouble}; inputs are paused until writes succeed")]
    private static partial void LogDiskError(ILogger logger, string trouble);

    [LoggerMessage(Level = LogLevel.Information, Message = "disk: writable again")]
    private static partial void LogDiskWell(ILogger logger);

    private sealed class Question(Action<AgentHost> question) : IHostRequest
    {
        public void Answer(object host) => question((AgentHost)host);
    }
}
