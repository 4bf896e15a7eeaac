using System.Globalization;
using System.Text;
using System.Threading.Channels;
using Massif.Domain;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Containers;

/// <summary>Reads the life cycle of containers and their logs.</summary>
/// <remarks>
/// An engine remembers only its last 256 events, and none after a new start. Therefore the input knows the state of each container,
/// compares it with the list of the engine from time to time, and reports what no event has explained.
/// </remarks>
internal sealed partial class ContainersInput : IInput
{
    private const int EventsMax = 256;
    private const long Second = 1_000_000_000;
    private const int Daemon = 3; // RFC 5424 table 1.
    private const int Informational = 6;

    private static readonly string[] OtherActions = ["exec_", "health_"];
    private static readonly byte[] App = "containers"u8.ToArray();
    private static readonly TimeSpan LastLines = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan FirstLook = TimeSpan.FromSeconds(1); // The engine first repeats the events that it remembers.
    private static readonly TimeSpan PauseBetweenLooks = TimeSpan.FromSeconds(30);

    private readonly ContainersOptions _options;
    private readonly InputContext _context;
    private readonly Dictionary<string, FollowedContainer> _containers = new(StringComparer.Ordinal);
    private readonly Engine _engine;
    private readonly PositionSaver _saver;
    private readonly InputOrigins _origins;
    private readonly Dictionary<string, Container?> _unexplained = new(StringComparer.Ordinal); // Null for one that is gone.
    private readonly ContainerLog _log;
    private readonly List<long> _outOfOrder = [];
    private ContainerRecorder? _recorder;
    private SourcePosition _events;
    private bool _isFirst;
    private bool _isRestored;
    private bool _isFull;
    private string _savedLast = "";
    private long _failures;

    public ContainersInput(ContainersOptions options, InputContext context)
    {
        (_options, _context, _engine, _saver) = (options, context, new(options.Socket), new(context));
        _origins = new(options.Name, context);
        _log = new(_engine, options, context, _origins);
    }

    public IReadOnlyList<InputCounter> Counters =>
    [
        new("massif_listener_log_errors_total", Interlocked.Read(ref _failures)),
    ];

    public void Open()
    {
        if (_isRestored) return; // After a failed run it goes on where it was.
        var bytes = _saver.Read();
        var saved = bytes is null ? null : SavedContainers.Read(bytes, _saver.Path);
        foreach (var one in saved?.Containers ?? [])
            _containers[one.Container.Id] = new(one.Container, one.HasTerminal) { Position = one.Position, IsDone = one.IsDone };
        (_isFirst, _isRestored, _events) = (saved is null, true, saved?.Events ?? new(Now(), 0));
        _outOfOrder.AddRange(saved?.OutOfOrder ?? []);
        if (_options.Ledger is not null) _recorder = new(_engine, _options, _context, saved?.Ledger);
    }

    public async Task RunAsync(CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var events = Channel.CreateBounded<ContainerEvent>(EventsMax);
        var oldest = new TaskCompletionSource<long>(TaskCreationOptions.RunContinuationsAsynchronously);
        var reading = ReadEventsAsync(events.Writer, oldest, end.Token);
        try
        {
            if (_recorder is not null)
            {
                if (_recorder.Position is not null) await Task.WhenAny(oldest.Task, Task.Delay(FirstLook, _context.Time, end.Token));
                await _recorder.ConnectAsync(oldest.Task.IsCompleted ? await oldest.Task : null, end.Token);
            }

            if (_isFirst) await LookFirstAsync(end.Token);
            else _origins.Begin(hasPosition: true, _options.From);
            await WatchAsync(events.Reader, end.Token);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            // What was not read stays with the engine.
        }
        finally
        {
            await end.CancelAsync();
            await reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            foreach (var container in _containers.Values)
            {
                if (container.Reading is { } log) await ((Task)log).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                container.Reading = null;
            }

            // Also after a failure: the edge can stop before the next run, for example together with the engine.
            if (!_isFirst) await _saver.EndAsync(Position().Write());
        }
    }

    public void Dispose() => _engine.Dispose();

    private long Now() => (_context.Time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;

    private SavedContainers Position() => new(SavedContainers.Current, _events, [.. _containers.Values.Select(one =>
        new SavedContainer(one.Container, one.HasTerminal, one.Position, one.IsDone))])
    {
        OutOfOrder = _outOfOrder,
        Ledger = _recorder?.Position,
    };

    /// <summary>Remembers which containers there are. What they did before is no news.</summary>
    private async Task LookFirstAsync(CancellationToken cancel)
    {
        var now = Now();
        foreach (var id in await _engine.ListAsync(cancel))
        {
            if (await _engine.InspectAsync(id, cancel) is not { } found || !_options.Reads(found.Container.Name)) continue;
            var container = new FollowedContainer(found.Container, found.HasTerminal);
            if (_options.From == FirstRead.End) container.Position = new(new(now, 0), new(now, 0));
            _containers[id] = container;
        }

        _origins.Begin(hasPosition: false, _options.From);
        await _saver.EndAsync(Position().Write());
        _isFirst = false;
    }

    private async Task ReadEventsAsync(ChannelWriter<ContainerEvent> to, TaskCompletionSource<long> oldest, CancellationToken cancel)
    {
        var (repetition, outOfOrder) = (new Repetition(_events), _outOfOrder.ToList());
        try
        {
            await foreach (var one in _engine.EventsAsync(_events.Time / Second, cancel))
            {
                oldest.TrySetResult(one.Time);
                if (repetition.Contains(one.Time) || outOfOrder.Remove(one.Time) || to.TryWrite(one)) continue;
                // Docker silently skips events for a slow reader. A new connection replays them, or records that they are missing.
                if (_recorder is not null) throw new IOException("the engine's events arrive faster than the edge can record them");
                await to.WriteAsync(one, cancel);
            }

            to.Complete(new IOException($"the container engine at {_options.Socket} has stopped"));
        }
        catch (Exception failure)
        {
            to.Complete(failure);
        }
    }

    private async Task WatchAsync(ChannelReader<ContainerEvent> events, CancellationToken cancel)
    {
        var (looked, pause) = (_context.Time.GetTimestamp(), FirstLook);
        while (true)
        {
            while (!cancel.IsCancellationRequested && events.TryRead(out var one)) await TakeAsync(one, cancel);
            cancel.ThrowIfCancellationRequested();
            if (events.Completion.IsCompleted) await events.Completion;
            if (_recorder is not null) await _recorder.LookAsync(cancel);
            if (_context.Time.GetElapsedTime(looked) >= pause)
            {
                pause = await LookAsync(cancel) ? PauseBetweenLooks : FirstLook;
                looked = _context.Time.GetTimestamp();
            }

            if (_options.Logs) foreach (var container in _containers.Values) Follow(container, cancel);
            Save();
            using var next = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            await Task.WhenAny(events.WaitToReadAsync(next.Token).AsTask(), Task.Delay(Pause, _context.Time, next.Token));
            await next.CancelAsync();
            cancel.ThrowIfCancellationRequested();
        }
    }

    private void Save()
    {
        if (!_saver.IsFree) return;
        var position = Position().Write();
        var text = Encoding.UTF8.GetString(position);
        if (text == _savedLast) return;
        _savedLast = text;
        _saver.Begin(position);
    }

    private async Task TakeAsync(ContainerEvent one, CancellationToken cancel)
    {
        if (_recorder is not null) await _recorder.TakeAsync(one);
        if (_options.Reads(one.Name))
        {
            if (_options.Events) await TellAsync(one);
            // Others do not change the state, and health checks cause them all the time.
            if (!one.IsOfService && !OtherActions.Any(other => one.Action.StartsWith(other, StringComparison.Ordinal)))
                await UpdateAsync(one, cancel);
        }

        // The event of a service has the time of the manager's decision, which can be earlier than that of the event before it.
        if (one.Time > _events.Time) _outOfOrder.Clear();
        if (one.Time >= _events.Time) _events = _events.After(one.Time);
        else if (_outOfOrder.Count < EventsMax) _outOfOrder.Add(one.Time);
    }

    private async Task UpdateAsync(ContainerEvent one, CancellationToken cancel)
    {
        _unexplained.Remove(one.Id);
        var known = _containers.GetValueOrDefault(one.Id);
        // Not canceled: the event was reported, so the position must move past it.
        if (await _engine.InspectAsync(one.Id, CancellationToken.None) is { } found)
        {
            Know(known, found);
            if (_options.Logs) Follow(_containers[one.Id], cancel); // At once: its log can be gone with it.
            return;
        }

        var hasRun = one.Action == "start" && known is null or { Container.Status: "created" };
        if (_options.Logs && hasRun) CountLoss(one.Name);
        else if (known is not null) await ForgetAsync(known);
    }

    /// <summary>Compares the containers with the list of the engine. Returns whether no difference waits for an explanation.</summary>
    private async Task<bool> LookAsync(CancellationToken cancel)
    {
        var isSettled = true;
        var listed = await _engine.ListAsync(cancel);
        foreach (var id in listed.Union(_containers.Keys).ToArray())
        {
            var known = _containers.GetValueOrDefault(id);
            var found = listed.Contains(id) ? await _engine.InspectAsync(id, cancel) : null;
            if (known is null && (found is null || !_options.Reads(found.Value.Container.Name))) continue;
            if (known is not null) known.Error = null; // It is tried again.
            var state = found?.Container;
            if (IsSame(known?.Container, state)) continue;
            if (!_unexplained.Remove(id, out var before) || !IsSame(before, state))
            {
                _unexplained[id] = state; // The event may be on its way.
                isSettled = false;
                continue;
            }

            if (_options.Events) await TellAsync(known?.Container, state);
            if (found is { } now) Know(known, now);
            else await ForgetAsync(known!);
        }

        return isSettled;
    }

    private static bool IsSame(Container? one, Container? other) => (one?.Status, one?.Started) == (other?.Status, other?.Started);

    private void Know(FollowedContainer? known, (Container Container, bool HasTerminal) found)
    {
        if (known is null)
        {
            _containers[found.Container.Id] = new(found.Container, found.HasTerminal);
            return;
        }

        if (known.Container.Started != found.Container.Started) (known.IsDone, known.Error) = (false, null);
        known.Container = found.Container;
    }

    /// <summary>The engine has removed a container, and its log with it.</summary>
    private async Task ForgetAsync(FollowedContainer known)
    {
        if (known.Reading is { } log)
        {
            await ((Task)log.WaitAsync(LastLines, _context.Time)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (log.IsCompletedSuccessfully && await log) known.HasReadRun = known.ReadsRun;
        }

        var isRead = known.IsDone || known.Container.Status == "created" || known.HasReadRun == known.Container.Started;
        if (_options.Logs && !isRead) CountLoss(known.Container.Name);
        _containers.Remove(known.Container.Id);
    }

    /// <summary>Reads the log of a container, unless everything in it was read.</summary>
    private void Follow(FollowedContainer followed, CancellationToken cancel)
    {
        if (followed.Reading is { IsCompleted: false }) return;
        if (followed.Reading is { } ended)
        {
            followed.Reading = null;
            if (ended.Exception?.GetBaseException() is { } failure) Note(followed, failure.Message);
            else if (ended is { IsCompletedSuccessfully: true, Result: true }) followed.HasReadRun = followed.ReadsRun;
            followed.IsDone = !followed.Container.IsRunning && followed.HasReadRun == followed.Container.Started;
        }

        if (followed.IsDone || followed.Error is not null || followed.Container.Status == "created") return;
        if (_containers.Values.Count(one => one.Reading is not null) >= ContainersOptions.LogsMax)
        {
            if (!_isFull) LogFull(_context.Logger, _options.Name, ContainersOptions.LogsMax, followed.Container.Name);
            _isFull = true;
            return;
        }

        (followed.ReadsRun, followed.Reading) = (followed.Container.Started, _log.ReadAsync(followed, cancel));
    }

    private void Note(FollowedContainer followed, string error)
    {
        followed.Error = error;
        Interlocked.Increment(ref _failures);
        if (followed.Told != error) LogFailure(_context.Logger, _options.Name, followed.Container.Name, error);
        followed.Told = error;
    }

    private ValueTask TellAsync(ContainerEvent one)
    {
        var code = one.ExitCode is { Length: > 0 } exit ? $", exit code {exit}" : "";
        var late = ContainerRecord.LateMilliseconds(one.Time, Now())?.ToString(CultureInfo.InvariantCulture);
        if (!one.IsOfService)
        {
            var container = new Container(one.Id, one.Name, one.Image, "", "", 0) { Swarm = one.Swarm };
            var text = $"container {one.Name}: {one.Action}{code}";
            return TellAsync(container, one.Action, text, one.Time, ("exit_code", one.ExitCode), ("late_ms", late));
        }

        var replicas = one.ReplicasNew.Length > 0 ? $", replicas {one.ReplicasOld} to {one.ReplicasNew}" : "";
        var service = new Container("", "", one.Image, "", "", 0) { Swarm = new("", one.Name, one.Id) };
        return TellAsync(
            service, one.Action, $"service {one.Name}: {one.Action}{replicas}", one.Time,
            ("replicas_old", one.ReplicasOld), ("replicas_new", one.ReplicasNew), ("late_ms", late));
    }

    /// <summary>Reports a change that no event has explained.</summary>
    private ValueTask TellAsync(Container? before, Container? now)
    {
        var state = now is null ? "removed" : now.Status == before?.Status ? "started again" : now.Status;
        var code = now is { IsRunning: false, Status: not "created" } ? now.ExitCode.ToString(CultureInfo.InvariantCulture) : null;
        var container = (now ?? before)!;
        var exit = code is null ? "" : $", exit code {code}";
        var text = $"container {container.Name}: {state}{exit}, found without an event of the engine";
        return TellAsync(container, "found", text, Now(), ("exit_code", code));
    }

    private ValueTask TellAsync(Container container, string action, string text, long time, params (string Name, string? Value)[] labels)
    {
        var facts = ContainerLog.FactsOf(container);
        var swarm = container.Swarm;
        labels = [("action", action), .. labels, ("service", swarm?.Service), ("service_id", swarm?.ServiceId), ("task", swarm?.Id)];
        var more = labels.SelectMany(label => ContainerLog.Label(label.Name, label.Value ?? ""));
        // Events can be out of order, so each has its own origin. The position tells equal ones apart.
        var name = FormattableString.Invariant($"{container.Id} {time} {_events.After(time).Lines} {_outOfOrder.Count} {text}");
        var mark = new SourceMark(_origins.OfMessage(name), 1);
        return _context.Sink.MarkedMessage(_context.Number, Encoding.UTF8.GetBytes(text), mark, facts with
        {
            App = App,
            Time = time,
            Facility = Daemon,
            Severity = Informational,
            Labels = [.. facts.Labels, .. more],
        });
    }

    private void CountLoss(string name)
    {
        _context.Gaps.Add(InputGap.OfContainer(name, "it was removed before its log was read to the end"));
        LogLoss(_context.Logger, _options.Name, name);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Input}: the container {Container} was removed before its log was read to the end")]
    private static partial void LogLoss(ILogger logger, string input, string container);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Input}: over {Limit} containers are running; {Container} and others are not read yet. Add inputs or exclude some")]
    private static partial void LogFull(ILogger logger, string input, int limit, string container);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Input}: cannot read the log of the container {Container}: {Reason}")]
    private static partial void LogFailure(ILogger logger, string input, string container, string reason);
}
