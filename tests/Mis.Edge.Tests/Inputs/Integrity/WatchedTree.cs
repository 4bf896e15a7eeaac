using System.Text;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Parsers;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Inputs.Integrity;

/// <summary>A directory with an integrity input that scans only when the test lets it, so that no scan sees half a change.</summary>
internal sealed class WatchedTree : IAsyncDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly PausingTime _time = new();
    private RunningInput? _running;
    private int _taken;

    public WatchedTree(params string[] paths)
    {
        Directory.CreateDirectory(this["etc"]);
        Options = new("watch") { AuditLog = this["audit.log"], SystemRoot = _directory.Path };
        Watch(paths.Length > 0 ? paths : ["etc"]);
    }

    public IntegrityOptions Options { get; set; }

    public Func<string, string?>? Guard { get; set; }

    public MessageSink Sink { get; } = new();

    public IInput Input => _running!.Input;

    public string State => this["data/inputs/watch"];

    public string this[string name] => _directory[name];

    public void Watch(params string[] paths) => Options = Options with { Paths = [.. paths.Select(path => this[path])] };

    public string Write(string name, string text = "")
    {
        Directory.CreateDirectory(Path.GetDirectoryName(this[name])!);
        return _directory.Write(name, text);
    }

    public async Task RunAsync(string script)
    {
        var result = await Shell.RunAsync("sh", ["-ec", $"cd '{_directory.Path}'; {script}"]);
        Assert.True(result.Code == 0, result.Error);
    }

    public void Begin()
    {
        _time.Expect();
        _running = new(Options, Sink, State, _time, guard: Guard);
    }

    /// <summary>Starts the input, and returns the events of its first scan.</summary>
    public async Task<List<ParsedLine>> StartAsync()
    {
        await StopAsync();
        Begin();
        await Wait.ForAsync(_time.Paused);
        return Take();
    }

    /// <summary>Returns the events of the notifications so far; with a longer time, those of a rescan.</summary>
    public async Task<List<ParsedLine>> ScanAsync(int seconds = 1)
    {
        for (var round = 0; round < 2; round++) // Notices are taken before a pause, and scanned after it.
        {
            _time.Expect();
            _time.Advance(TimeSpan.FromSeconds(seconds));
            await Wait.ForAsync(_time.Paused);
        }

        return Take();
    }

    /// <summary>Returns the action and relative path of each event.</summary>
    public List<string> Summary(IEnumerable<ParsedLine> events) =>
        [.. events.Select(one => $"{one["event.action"]} {one["file.path"].Replace(_directory.Path + "/", "", StringComparison.Ordinal)}")];

    public async Task StopAsync()
    {
        if (_running is not null) await _running.DisposeAsync();
        _running = null;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _directory.Dispose();
    }

    private static ParsedLine Parse(byte[] bytes, MessageFacts? known) => new(Encoding.UTF8.GetString(bytes), known: known);

    private List<ParsedLine> Take()
    {
        var events = Sink.Messages.Skip(_taken).Select(message => Parse(message.Bytes, message.Known)).ToList();
        _taken += events.Count;
        return events;
    }

    /// <summary>Timers are manual, and tell when the input waits. The date is real, because files have real times.</summary>
    private sealed class PausingTime : TimeProvider
    {
        private readonly FakeTimeProvider _timers = new();
        private volatile TaskCompletionSource _paused = new();

        public Task Paused => _paused.Task;

        public override long TimestampFrequency => _timers.TimestampFrequency;

        public override long GetTimestamp() => _timers.GetTimestamp();

        public void Expect() => _paused = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Advance(TimeSpan time) => _timers.Advance(time);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = _timers.CreateTimer(callback, state, dueTime, period);
            _paused.TrySetResult();
            return timer;
        }
    }
}
