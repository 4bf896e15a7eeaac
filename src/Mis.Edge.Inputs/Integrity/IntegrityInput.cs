using Massif.Events;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Reports created, changed and deleted files. It scans a path after a notification, and all paths at intervals.</summary>
internal sealed partial class IntegrityInput(IntegrityOptions options, InputContext context) : IInput
{
    // A notice waits this long for its scan, so that the writer can finish, and auditd can write its record.
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan LongScan = TimeSpan.FromMinutes(1);

    private readonly BaselineStore _store = new(context.StateDirectory);
    private readonly ChangeNotices _notices = new((int)Admission.PlacesMax(options));
    private readonly WatchScope _scope = new(options.Paths, [.. options.Excluded, .. NeverWatched(context.StateDirectory)]);
    private HashSet<string> _hidden = [];
    private Baseline _baseline = new();
    private string? _loss;
    private volatile string? _blindSpot;
    private volatile RunningScan? _scanning;
    private long _errors;

    public IReadOnlyList<InputCounter> Counters => [new("massif_listener_file_errors_total", Interlocked.Read(ref _errors))];

    public string? Warning =>
        _scanning is { } scan && context.Time.GetElapsedTime(scan.Began) > LongScan ? $"the scan of {scan.Path} does not end"
        : _store.Failure is { } failure ? $"cannot save the baseline: {failure}"
        : _notices.Failure is { } limit ? $"some changes are found only by rescans: {limit}"
        : _blindSpot;

    public void Open()
    {
        if (!OperatingSystem.IsLinux() || !Environment.Is64BitProcess) throw new IOException("integrity inputs require 64-bit Linux");
        if (options.Paths.FirstOrDefault(new WatchScope([], NeverWatched(context.StateDirectory)).Excludes) is { } own)
            throw new IOException($"{own} cannot be watched, because it is in /proc, /sys or the node's data directory");
        _hidden = HiddenPaths.Read(options.SystemRoot);
        _baseline = _store.Load(out _loss);
    }

    public async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            var reporter = new ChangeReporter(options, context, _baseline, _store);
            await reporter.ResumeAsync(_loss, cancel);
            _baseline.KeepOnly(_scope);
            await WatchAsync(reporter, cancel);
        }
        catch (OperationCanceledException)
        {
            // The node stops. A report that is not durable yet is saved, and the next run sends it.
        }
    }

    public void Dispose() => _notices.Dispose();

    /// <summary>The node's own data changes with each event, and the kernel's files have no lasting contents.</summary>
    private static string[] NeverWatched(string state)
    {
        var inputs = Path.GetDirectoryName(state)!;
        return ["/proc", "/sys", Path.GetFileName(inputs) == "inputs" ? Path.GetDirectoryName(inputs)! : state];
    }

    private async Task WatchAsync(ChangeReporter reporter, CancellationToken cancel)
    {
        var paths = _scope.Patterns.Select(pattern => new WatchedPath(pattern, context.Time)).ToList();
        while (true)
        {
            _notices.Reset();
            var hasChanged = _baseline.Scope != _scope;
            foreach (var path in paths) hasChanged |= await ScanAsync(path, reporter, cancel);
            _baseline.Scope = _scope;
            if (hasChanged || _store.Failure is not null) _store.Save(_baseline);

            var rescanned = context.Time.GetTimestamp();
            while (context.Time.GetElapsedTime(rescanned) < options.Rescan)
            {
                foreach (var notice in _notices.Take().Where(notice => notice.Path is null || !_scope.Excludes(notice.Path)))
                    paths.ForEach(path => path.Take(notice));
                await Task.Delay(Pause, context.Time, cancel);
                foreach (var path in paths.Where(path => path.IsDue)) await ScanAsync(path, reporter, cancel);
            }
        }
    }

    /// <summary>Scans a path and reports the result. Returns whether the baseline has changed.</summary>
    private async Task<bool> ScanAsync(WatchedPath path, ChangeReporter reporter, CancellationToken cancel)
    {
        var shared = new ScanContext(options, _scope, _baseline, _notices, context.FileGuard, _hidden);
        var scan = new PathScan(shared, path.Pattern, path.Begin(), reporter.Now, cancel);
        _scanning = new(path.Pattern.Text, context.Time.GetTimestamp());
        await Task.Run(scan.Run, cancel).WaitAsync(cancel); // A file server that does not respond must not prevent a stop.
        _scanning = null;
        foreach (var spot in await reporter.ReportAsync(path.Pattern, scan, cancel))
        {
            Interlocked.Increment(ref _errors);
            LogBlindSpot(context.Logger, options.Name, Describe(spot));
        }

        path.End(scan.HasMore);
        _blindSpot = _baseline.BlindSpots.FirstOrDefault() is { } first ? Describe(first) : null;
        return scan.Changes.Count > 0;
    }

    private static string Describe(BlindSpot spot) =>
        $"changes in {EventText.Printable(RawText.Show(spot.Path))} can go unnoticed: {spot.Reason}";

    [LoggerMessage(Level = LogLevel.Warning, Message = "input {Input}: {Problem}")]
    private static partial void LogBlindSpot(ILogger logger, string input, string problem);

    private sealed record RunningScan(string Path, long Began);
}
