using System.Text.Json;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Edge.Inputs.Containers;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Kubernetes;

/// <summary>Writes the life cycle of the cluster's containers as signed records (docs/operate/container-ledger.md).</summary>
/// <remarks>Events have the times in the pod's status, so those that a crash repeats are equal, and readers count them once.</remarks>
internal sealed class PodRecorder : PodWatch
{
    private const long Second = 1_000_000_000;

    private readonly PositionSaver _saver;
    private readonly Dictionary<string, Life> _lives = [];
    private readonly string _scope;
    private HashSet<string> _unlisted = [];
    private long _series, _run, _number, _complete, _confirmed;
    private bool _isConnected;

    public PodRecorder(KubernetesOptions options, InputContext context)
        : base(options, context, node: "")
    {
        _saver = new(context with { StateDirectory = Path.Combine(context.StateDirectory, "ledger") });
        _scope = string.Join(' ', [.. options.Common.Included, options.Api!.Url.AbsoluteUri, .. options.Common.Excluded]);
        if (_saver.Read(KubernetesJson.Default.Saved) is not { } saved) return;
        (_series, _run, _number, _complete, _lives) = (saved.Series, saved.Run, saved.Number, saved.Complete, saved.Lives);
        if (saved.Scope == _scope) Version = saved.Version;
    }

    private long Now => (Context.Time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;

    public override async Task RunAsync(CancellationToken cancel)
    {
        await base.RunAsync(cancel);
        await SaveAsync();
    }

    protected override async Task BeginAsync()
    {
        if (Version is null || !_isConnected)
        {
            var (now, record) = (Now, new ContainerRecord(ContainerRecord.OfInput, ContainerRecord.Connect, _complete));
            if (_series == 0) record = record with { Time = _series = _complete = now / Second * Second };
            else record = record with { PreviousRun = _run, PreviousNumber = _number, MissedUntil = Version is null ? now : null };
            if (record.MissedUntil is not null) Report($"the API server cannot replay the changes since {Rfc3339.ToString(_complete)}");
            (_run, _number, _confirmed, _unlisted) = (Math.Max(now, _run + 1), 0, 0, Version is null ? [.. _lives.Keys] : []);
            await WriteAsync(record);
            _isConnected = true;
        }

        await SaveAsync();
    }

    protected override async Task ApplyAsync(Pod pod, bool isDeleted)
    {
        foreach (var container in pod.Containers)
        {
            var (id, name) = ($"{pod.Uid}/{container.Name}", $"{pod.Name}/{container.Name}");
            _unlisted.Remove(id);
            if (!_lives.TryGetValue(id, out _))
            {
                if (!Options.Common.Reads(name)) continue;
                if (_lives.Count >= KubernetesOptions.MaxContainers)
                {
                    Report($"{name} exceeds the limit of {KubernetesOptions.MaxContainers} containers");
                    _number++; // Bills are then incomplete.
                    continue;
                }

                _lives[id] = new(name, container.Image, pod.Workload, -1, 0, IsRunning: false, Time: 0);
                if (pod.Created >= _series) await WriteAsync(id, "create", pod.Created);
            }

            _lives[id] = _lives[id] with { Image = container.Image };
            foreach (var run in container.Runs) await ApplyAsync(id, run);
            if (_lives[id].IsRunning != container.IsRunning)
                await WriteAsync(id, ContainerRecord.Found, Now, container.IsRunning ? ContainerState.Running : ContainerState.Stopped);
            if (isDeleted && container.IsRunning) await WriteAsync(id, ContainerRecord.Found, Now, ContainerState.Removed);
            else if (isDeleted) await WriteAsync(id, "destroy", pod.Deleted ?? Now);
        }
    }

    protected override async Task EndAsync()
    {
        var now = Now;
        foreach (var id in _unlisted.Where(_lives.ContainsKey)) await WriteAsync(id, ContainerRecord.Found, now, ContainerState.Removed);
        _unlisted = [];
        if (Math.Abs(now - _confirmed) >= ContainerRecord.ConfirmInterval.Ticks * 100)
        {
            foreach (var (id, _) in _lives.Where(one => one.Value.IsRunning).ToList())
                await WriteAsync(id, ContainerRecord.Confirm, now, ContainerState.Running);
            _confirmed = now;
        }

        await WriteAsync(new(ContainerRecord.OfInput, ContainerRecord.Heartbeat, now));
        _complete = now;
    }

    private async Task ApplyAsync(string id, ContainerRun run)
    {
        var life = _lives[id];
        var order = (run.Started, run.Number).CompareTo((life.Started, life.Number));
        if (order > 0)
        {
            if (life.IsRunning || (run.Started >= _series && run.Number > life.Number + 1))
            {
                Report($"{life.Name} restarted more often than its status shows");
                await WriteAsync(id, ContainerRecord.Found, run.Started, ContainerState.Stopped, finished: run.Started);
            }

            // Readers would take two starts or exits in one second for a repetition.
            if (run.Started >= _series) await WriteAsync(id, "start", life.Number < 0 ? run.Started : Math.Max(run.Started, life.Time + 1));
            else if (!(run.Finished < _series)) await WriteAsync(id, ContainerRecord.Found, _series, ContainerState.Running);
            _lives[id] = _lives[id] with { Started = run.Started, Number = run.Number };
        }

        if (order >= 0 && _lives[id].IsRunning && run.Finished is { } finished) await WriteAsync(id, "die", finished, code: run.ExitCode);
    }

    private async Task WriteAsync(
        string id, string action, long time, ContainerState? state = null, string? code = null, long? finished = null)
    {
        var (life, after) = (_lives[id], state ?? ContainerRecord.StateAfter(action));
        time = Math.Max(Math.Min(time, Now), life.Time); // An exit before a confirmation would leave the container running for good.
        var record = new ContainerRecord(ContainerRecord.OfContainer, action, time) { State = state, ExitCode = code, Finished = finished };
        await WriteAsync(record with { Id = id, Name = life.Name, Image = life.Image, Service = life.Workload, ServiceId = life.Workload });
        if (after == ContainerState.Removed) _lives.Remove(id);
        else _lives[id] = life with { Time = time, IsRunning = after == ContainerState.Running };
    }

    private async Task WriteAsync(ContainerRecord record)
    {
        await ContainerRecorder.SendAsync(record with { Series = _series, Run = _run, Number = _number + 1 }, Options, Context);
        _number++;
    }

    private void Report(string reason) => Context.Gaps.Add(new($"the container ledger may lack records of pods: {reason}"));

    private Task SaveAsync() => _saver.EndAsync(JsonSerializer.SerializeToUtf8Bytes(
        new Saved(_scope, Version, _series, _run, _number, _complete, _lives), KubernetesJson.Default.Saved));

    /// <summary>A container, with the number and start of its latest run, and the time of its latest record.</summary>
    internal sealed record Life(string Name, string Image, string Workload, int Number, long Started, bool IsRunning, long Time);

    internal sealed record Saved(
        string Scope, string? Version, long Series, long Run, long Number, long Complete, Dictionary<string, Life> Lives);
}
