using System.Globalization;
using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Containers;

/// <summary>A container as the records so far describe it.</summary>
/// <param name="Name">Its name.</param>
/// <param name="State">Its state.</param>
/// <param name="Started">The latest start that was recorded, in nanoseconds since 1970 UTC; 0 if there is none.</param>
internal sealed record RecordedContainer(string Name, ContainerState State, long Started);

/// <summary>The saved position of a <see cref="ContainerRecorder"/>.</summary>
/// <param name="Series">When it began to record.</param>
/// <param name="Run">When it last connected.</param>
/// <param name="Number">The last number of that run.</param>
/// <param name="Complete">The time up to which all events were recorded.</param>
/// <param name="Containers">The containers, by ID.</param>
internal sealed record SavedRecorder(long Series, long Run, long Number, long Complete, Dictionary<string, RecordedContainer> Containers);

/// <summary>Writes signed, numbered records of the life cycle to a ledger channel (docs/operate/container-ledger.md).</summary>
/// <remarks>
/// It signs only what it has read from the engine's API. Each connection is a run with its own numbers, because after a crash the
/// numbers that followed the saved position are unknown.
/// </remarks>
internal sealed class ContainerRecorder(Engine engine, ContainersOptions options, InputContext context, SavedRecorder? saved)
{
    private const int TextMax = 256; // A container's author chooses its labels.

    // Other actions do not affect the life cycle, and exec_* contain command lines.
    private static readonly string[] Actions =
    [
        "create", "start", "restart", "pause", "unpause", "kill", "stop", "die", "died", "oom", "destroy", "remove", "rename", "update",
        "checkpoint", "restore",
    ];

    private static readonly TimeSpan HeartbeatInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, RecordedContainer> _containers = new(saved?.Containers ?? [], StringComparer.Ordinal);
    private readonly HashSet<string> _toConfirm = new(StringComparer.Ordinal);
    private Dictionary<string, (ContainerState, long)> _differences = [];
    private long _series = saved?.Series ?? 0, _run = saved?.Run ?? 0, _number = saved?.Number ?? 0, _complete = saved?.Complete ?? 0;
    private long _looked;
    private long? _heartbeat, _confirmed; // Timestamps; null if one is due.

    /// <summary>Gets the position; null before the first record.</summary>
    public SavedRecorder? Position => _series == 0 ? null : new(_series, _run, _number, _complete, _containers);

    /// <summary>Starts a run.</summary>
    /// <param name="oldest">The time of the oldest event that the engine has replayed; null if there was none.</param>
    /// <param name="cancel">Cancels the requests.</param>
    public async Task ConnectAsync(long? oldest, CancellationToken cancel)
    {
        await engine.ListAsync(cancel); // An engine that does not respond must look silent.
        var (now, isFirst) = (Now(), _series == 0);
        if (isFirst) (_series, _complete) = (now, now);
        // The engine forgets its oldest events first, so it has all events after one that it has replayed.
        var remembered = Math.Min(oldest ?? now, now);
        var record = new ContainerRecord(ContainerRecord.OfInput, ContainerRecord.Connect, _complete)
        {
            PreviousRun = isFirst ? null : _run,
            PreviousNumber = isFirst ? null : _number,
            MissedUntil = !isFirst && remembered > _complete ? remembered : null,
        };
        (_run, _number, _looked) = (Math.Max(now, _run + 1), 0, context.Time.GetTimestamp());
        (_heartbeat, _confirmed, _differences) = (null, null, []);
        await WriteAsync(record);
        if (isFirst) await CompareAsync(now, waits: false, cancel);
    }

    /// <summary>Records an event. A container stays selected if it is renamed.</summary>
    public async Task TakeAsync(ContainerEvent one)
    {
        var known = _containers.GetValueOrDefault(one.Id);
        if (one.Time >= _series && Actions.Contains(one.Action) && (known is not null || options.Reads(one.Name)))
        {
            var type = one.IsOfService ? ContainerRecord.OfService : ContainerRecord.OfContainer;
            await WriteAsync(About(new(type, one.Action, one.Time), one.Id, one.Name, one.Image, one.Swarm) with
            {
                ExitCode = Clip(one.ExitCode),
                ReplicasOld = Clip(one.ReplicasOld),
                ReplicasNew = Clip(one.ReplicasNew),
            });
            if (!one.IsOfService && (ContainerRecord.StateAfter(one.Action) ?? known?.State) is { } state)
                Remember(one.Id, new(one.Name, state, one.Action == "start" ? one.Time : known?.Started ?? 0));
        }

        _complete = Math.Max(_complete, Math.Min(one.Time, Now()));
    }

    /// <summary>Compares the records with the engine and writes a heartbeat, if that is due. No event may be waiting.</summary>
    public async Task LookAsync(CancellationToken cancel)
    {
        var isHeartbeatDue = IsDue(_heartbeat, HeartbeatInterval);
        if (!IsDue(_looked, Settling) || (!isHeartbeatDue && _differences.Count == 0)) return;
        if (IsDue(_confirmed, ContainerRecord.ConfirmInterval))
        {
            _confirmed = context.Time.GetTimestamp();
            _toConfirm.UnionWith(_containers.Where(one => one.Value.State != ContainerState.Stopped).Select(one => one.Key));
        }

        var now = Now();
        await CompareAsync(now, waits: true, cancel);
        _looked = context.Time.GetTimestamp();
        if (!isHeartbeatDue) return;
        await WriteAsync(new(ContainerRecord.OfInput, ContainerRecord.Heartbeat, now));
        (_heartbeat, _complete) = (_looked, Math.Max(_complete, now));
    }

    private static ContainerState StateOf(Container? container) => container?.Status switch
    {
        null => ContainerState.Removed,
        "running" or "stopping" => ContainerState.Running,
        "paused" => ContainerState.Paused,
        _ => ContainerState.Stopped,
    };

    private static ContainerRecord About(ContainerRecord record, string id, string name, string? image, SwarmTask? swarm) => record with
    {
        Id = Clip(id),
        Name = Clip(name),
        Image = Clip(image),
        Service = Clip(swarm?.Service),
        ServiceId = Clip(swarm?.ServiceId),
        Task = Clip(swarm?.Id),
    };

    public static string? Clip(string? text) =>
        string.IsNullOrEmpty(text) ? null : text.Length <= TextMax ? text : string.Concat(text.EnumerateRunes().Take(TextMax));

    private bool IsDue(long? last, TimeSpan interval) => last is null || context.Time.GetElapsedTime(last.Value) >= interval;

    private long Now() => (context.Time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;

    /// <summary>Records the differences from the engine's state, and confirms the containers that are due.</summary>
    /// <param name="now">A time before the first request.</param>
    /// <param name="waits">Whether a difference must be seen twice, because the event that explains it may be on its way.</param>
    /// <param name="cancel">Cancels the requests.</param>
    private async Task CompareAsync(long now, bool waits, CancellationToken cancel)
    {
        var differences = new Dictionary<string, (ContainerState, long)>(StringComparer.Ordinal);
        foreach (var id in (await engine.ListAsync(cancel)).Union(_containers.Keys).ToArray())
        {
            var (known, found) = (_containers.GetValueOrDefault(id), (await engine.InspectAsync(id, cancel))?.Container);
            var (state, started) = (StateOf(found), Engine.TimeOf(found?.Started) ?? 0);
            if (known is null && (found is null || !options.Reads(found.Name))) continue;
            if (known is null && state == ContainerState.Stopped && (Engine.TimeOf(found!.Finished) ?? 0) < _series) continue;
            if (known?.State == state && started <= known.Started)
            {
                if (_toConfirm.Remove(id) && state != ContainerState.Stopped)
                    await WriteStateAsync(ContainerRecord.Confirm, now, id, found!.Name, found);
            }
            else if (waits && (!_differences.TryGetValue(id, out var before) || before != (state, started)))
            {
                differences[id] = (state, started);
            }
            else
            {
                var name = found?.Name ?? known!.Name;
                await WriteStateAsync(ContainerRecord.Found, now, id, name, found);
                Remember(id, new(name, state, started));
            }
        }

        _differences = differences;
    }

    private void Remember(string id, RecordedContainer container)
    {
        _toConfirm.Remove(id); // The record has just stated it.
        if (container.State == ContainerState.Removed) _containers.Remove(id);
        else _containers[id] = container;
    }

    private ValueTask WriteStateAsync(string action, long now, string id, string name, Container? found)
    {
        var (state, finished) = (StateOf(found), Engine.TimeOf(found?.Finished));
        // After a power failure, Podman still reports the end of the previous run.
        var hasExited = state == ContainerState.Stopped && finished >= (Engine.TimeOf(found?.Started) ?? 0);
        return WriteAsync(About(new(ContainerRecord.OfContainer, action, now), id, name, found?.Image, found?.Swarm) with
        {
            State = state,
            Created = Engine.TimeOf(found?.Created),
            Started = Engine.TimeOf(found?.Started),
            Finished = hasExited ? finished : null,
            ExitCode = hasExited ? found!.ExitCode.ToString(CultureInfo.InvariantCulture) : null,
        });
    }

    private async ValueTask WriteAsync(ContainerRecord record)
    {
        await SendAsync(record with { Series = _series, Run = _run, Number = _number + 1 }, options, context);
        _number++;
    }

    /// <summary>Signs a numbered record, and passes it to the input's ledger channel.</summary>
    public static async ValueTask SendAsync(ContainerRecord record, InputOptions options, InputContext context)
    {
        record = record with { Input = options.Name, Received = (context.Time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100 };
        var (signed, isOfService) = (context.Sign!(record), record.Type == ContainerRecord.OfService);
        (string Name, string? Value)[] labels =
        [
            ("signature", signed.Signature), ("type", record.Type), ("action", record.Action), ("id", record.Id),
            ("container", isOfService ? null : record.Name), ("service", isOfService ? record.Name : record.Service),
            ("image", record.Image), ("late_ms", record.LateMilliseconds()?.ToString(CultureInfo.InvariantCulture)),
        ];
        await context.Sink.Message(context.Number, Encoding.UTF8.GetBytes(signed.Text), peer: null, new MessageFacts
        {
            RecordChannel = EventChannel.Encode(options.Channel!.Name),
            Time = record.Time,
            Text = Encoding.UTF8.GetBytes($"{record.Type} {record.Name ?? record.Input}: {record.Describe()}"),
            Labels = [.. labels.SelectMany(label => ContainerLog.Label(label.Name, label.Value ?? ""))],
        });
    }
}
