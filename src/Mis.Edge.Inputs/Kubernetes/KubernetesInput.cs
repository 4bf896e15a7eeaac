using System.Text.Json;
using Massif.Events;
using Massif.Mis.Edge.Inputs.Files;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Kubernetes;

/// <summary>Finds the logs in the kubelet's directory and reads them in turn, while the watches run beside it.</summary>
internal sealed partial class KubernetesInput(KubernetesOptions options, InputContext context) : IInput
{
    private static readonly TimeSpan ReadInterval = TimeSpan.FromMilliseconds(100), ScanInterval = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, PodLog> _logs = [];
    private readonly HashSet<string> _failed = []; // Until the next scan.
    private readonly InputOrigins _origins = new(options.Name, context);
    private readonly PositionSaver _saver = new(context);
    private readonly PodCache? _pods = options is { Api: not null, Common.Logs: true } ? new(options, context) : null;
    private FileReader? _reader;
    private PodRecorder? _recorder;
    private bool? _skipsExisting;
    private bool _hasPosition;
    private string? _error, _newError;
    private long _failures;

    public string? Warning =>
        string.Join("; ", new[] { _error, _recorder?.Error ?? _pods?.Error }.OfType<string>()) is [_, ..] all ? all : null;

    public IReadOnlyList<InputCounter> Counters =>
    [
        new("massif_listener_skipped_bytes_total", _reader?.Skipped ?? 0),
        new("massif_listener_log_errors_total", _failures),
        new("massif_listener_api_errors_total", (_pods?.Failures ?? 0) + (_recorder?.Failures ?? 0)),
    ];

    public void Open()
    {
        if (_skipsExisting is not null) return; // After a failed run it continues where it was.
        if (options.Channel is not null) _recorder = new(options, context);
        var saved = _saver.Read(KubernetesJson.Default.Positions);
        foreach (var (path, position) in saved ?? []) Add(path)?.Position = position;
        _reader = new(new(options.Name) { Messages = options.Messages, Lines = options.Common.Lines }, context, _origins);
        _hasPosition = saved is not null;
        _skipsExisting = saved is null && options.Common.From == FirstRead.End;
    }

    public async Task RunAsync(CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        Task?[] tasks = [_pods?.RunAsync(end.Token), _recorder?.RunAsync(end.Token), options.Common.Logs ? ReadAsync(end.Token) : null];
        await Task.WhenAny(tasks.OfType<Task>());
        await end.CancelAsync();
        await Task.WhenAll(tasks.OfType<Task>());
    }

    public void Dispose()
    {
        foreach (var log in _logs.Values) log.Dispose();
    }

    private async Task ReadAsync(CancellationToken cancel)
    {
        _origins.Begin(_hasPosition, options.Common.From);
        // Without a position, a crash would begin another reading, which repeats the lines.
        if (!_hasPosition && _skipsExisting == false) await _saver.EndAsync(Positions());
        var (scanned, hasMoved, archive) = (default(long?), true, default(PodLog));
        while (!cancel.IsCancellationRequested)
        {
            if (scanned is null || context.Time.GetElapsedTime(scanned.Value) >= ScanInterval) scanned = Scan();
            var hasMore = false;
            foreach (var (path, log) in _logs.Where(one => !_failed.Contains(one.Key)))
            {
                var before = log.Position;
                try
                {
                    hasMore |= await log.ReadAsync(_reader!, _pods, mayDecompress: archive?.HasArchive != true, cancel);
                }
                catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
                {
                    _failed.Add(path);
                    Fail(path, failure.Message);
                }

                if (log.HasArchive) archive = log;
                hasMoved |= (log.IsGone && _logs.Remove(path)) || log.Position != before;
            }

            if (hasMoved && _saver.IsFree)
            {
                _saver.Begin(Positions());
                hasMoved = false;
            }

            if (!hasMore) await Task.Delay(ReadInterval, context.Time, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await _saver.EndAsync(Positions());
    }

    private byte[] Positions() => JsonSerializer.SerializeToUtf8Bytes(
        _logs.ToDictionary(one => one.Key, one => one.Value.Position), KubernetesJson.Default.Positions);

    private long Scan()
    {
        if (_newError is not null && _newError != _error) LogFailure(context.Logger, options.Name, _newError);
        (_error, _newError) = (_newError, null);
        _failed.Clear();
        var denied = new HashSet<string>();
        foreach (var file in new FilePattern(Path.Combine(options.Directory, "*/*/*.log*")).Find(denied).Order(StringComparer.Ordinal))
        {
            if (PodLog.Suffix().Match(file) is not { Success: true, Index: var end }) continue;
            var path = Path.GetRelativePath(options.Directory, file[..end] + ".log");
            Add(path)?.SkipsExisting = _skipsExisting == true;
            _logs.GetValueOrDefault(path)?.Notice(file);
        }

        foreach (var path in denied) Fail(path, "Permission denied");
        if (!Directory.Exists(options.Directory))
        {
            _failed.UnionWith(_logs.Keys); // Their positions must outlast a missing mount.
            Fail(".", "no such directory");
        }

        _skipsExisting = false;
        return context.Time.GetTimestamp();
    }

    private PodLog? Add(string path)
    {
        var name = _logs.ContainsKey(path) ? null : LogName.Of(path);
        if (name is null || !options.Common.Reads($"{name.Key}/{name.Container}")) return null;
        var file = Path.Combine(options.Directory, path);
        if (new FileInfo(file).LinkTarget is not null && FileStatus.Of(file) is null) Fail(path, "the link's target is not mounted");
        if (_logs.Count < KubernetesOptions.MaxLogs) return _logs[path] = new(file, name, options, context);
        Fail(path, $"the input reached its limit of {KubernetesOptions.MaxLogs} logs");
        return null;
    }

    private void Fail(string path, string reason)
    {
        _failures++;
        _newError ??= EventText.Printable($"cannot read {Path.GetFullPath(path, options.Directory)}: {reason}");
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Input}: {Reason}")]
    public static partial void LogFailure(ILogger logger, string input, string reason);
}
