using Massif.Hosting;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Settings;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs;

/// <summary>All inputs of an edge. They are opened together; each is a separate service, and their counters become metrics.</summary>
internal sealed partial class EdgeInputs : IDisposable
{
    private static readonly TimeSpan PauseBetweenLooks = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PauseBetweenTurns = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan LongestEnd = TimeSpan.FromSeconds(5);

    private readonly ILogger _logger;
    private readonly (string Name, IInput Input)[] _inputs;
    private readonly Func<int, IInput> _make;
    private readonly Func<int, Task> _marksKnown;
    private readonly InputLosses[] _losses;
    private readonly CancellationTokenSource _end = new();
    private readonly Func<bool> _holdsTurn;
    private readonly IReadOnlyList<InputOptions> _options;
    private readonly InputCommands _commands;
    private readonly string _directory;
    private readonly bool _hasCores;
    private bool _isRestored, _isOpen;
    private int _turns; // How many inputs run now that must run once.

    /// <summary>Creates the inputs without opening them.</summary>
    /// <param name="options">Their settings.</param>
    /// <param name="gate">Receives their losses.</param>
    /// <param name="shared">The context, with the number of the first input and the parent of their state directories.</param>
    /// <param name="holdsTurn">Returns whether inputs that must run once run on this machine.</param>
    public EdgeInputs(IReadOnlyList<InputOptions> options, InputGate gate, InputContext shared, Func<bool> holdsTurn)
    {
        (_logger, _commands, _directory) = (shared.Logger, shared.Commands, shared.StateDirectory);
        (_holdsTurn, _options, _hasCores) = (holdsTurn, options, shared.HasCores);
        _losses = [.. options.Select((one, i) => new InputLosses(shared.Number + i, one.Name, gate, _directory, _logger))];
        _marksKnown = i => gate.MarksKnown(shared.Number + i);
        _make = i => options[i].Create(shared with
        {
            Number = shared.Number + i,
            Gaps = _losses[i].Gaps,
            StateDirectory = Path.Combine(_directory, options[i].Name),
        });
        _inputs = [.. options.Select((one, i) => (one.Name, _make(i)))];
    }

    /// <summary>Opens the inputs before their services start.</summary>
    /// <exception cref="IOException">An address or a file is not available.</exception>
    public void Open()
    {
        for (var i = 0; i < _inputs.Length; i++)
            if (!RunsInTurns(i)) _inputs[i].Input.Open();
        _isOpen = true;
    }

    /// <summary>Returns the services that run the inputs; called once.</summary>
    public IEnumerable<Service> Services(Task? after = null) =>
    [
        new("reports", ReportAsync), // The first service stops last, so it reports all losses.
        .. _inputs.Select((one, i) => ServiceOf(one.Name, one.Input, i, after)),
    ];

    public IEnumerable<string> Warnings(Func<InputOptions, bool>? matches = null) =>
        from one in _inputs.Where((_, i) => matches?.Invoke(_options[i]) != false)
        let text = one.Input.Warning
        where text is not null
        select $"{one.Name}: {text}";

    /// <summary>Returns the counters.</summary>
    public static IEnumerable<Metric> Metrics(IReadOnlyList<EdgeInputs> all) => all.Any(one => one._options.Any(input => input.IsOnce))
        ? Counters(all).Append(Metric.Of("massif_pair_turn", all.Sum(one => Volatile.Read(ref one._turns))))
        : Counters(all);

    private static IEnumerable<Metric> Counters(IEnumerable<EdgeInputs> all) => all.SelectMany(one => one._inputs)
        .SelectMany(one => one.Input.Counters.Select(counter => (Counter: counter, one.Name)))
        .GroupBy(one => one.Counter.Name)
        .Select(group => new Metric(
            group.Key, Metric.KindOf(group.Key), group.First().Counter.Help, [.. group.Select(one => Sample(one.Counter, one.Name))]));

    /// <summary>Closes a connection that the host has dropped. Does nothing if it is already closed.</summary>
    public void Close(long connection)
    {
        foreach (var (_, input) in _inputs) input.Close(connection);
    }

    /// <summary>
    /// Lets all inputs end, because the node stops. They read at the same time what senders have already written. As services they end
    /// one after another, and each would need its own time.
    /// </summary>
    public void End() => _end.Cancel();

    /// <inheritdoc />
    public void Dispose()
    {
        for (var i = 0; i < _inputs.Length; i++)
            if (!RunsInTurns(i)) _inputs[i].Input.Dispose();
        _end.Dispose();
    }

    /// <summary>The first run uses the input as opened at the start; later runs open it again.</summary>
    private Service ServiceOf(string name, IInput input, int number, Task? after)
    {
        var isOpen = _isOpen;
        return new($"listener-{name}", async cancel =>
        {
            using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel, _end.Token);
            if (after is not null) await after.WaitAsync(end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (MayHaveStoredMarks(_options[number]))
                await _marksKnown(number).WaitAsync(end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (RunsInTurns(number))
            {
                await RunInTurnAsync(number, end.Token);
            }
            else if (!end.IsCancellationRequested)
            {
                if (!isOpen) input.Open();
                isOpen = false;
                await input.RunAsync(end.Token);
            }

            // A service that ends by itself is started again.
            if (_end.IsCancellationRequested)
                await Task.Delay(Timeout.Infinite, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        });
    }

    /// <summary>A reader that begins at the end must not wait, because it would skip the lines of that time.</summary>
    private bool MayHaveStoredMarks(InputOptions input) => input.HasMarks
        && (input is CollectorOptions or RelpOptions || (_hasCores && ReadsExisting(input))
            || File.Exists(new StateFile(Path.Combine(_directory, input.Name)).Path));

    private static bool ReadsExisting(InputOptions input) => input is FilesOptions { From: FirstRead.Beginning }
        or JournalOptions { From: FirstRead.Beginning } or ContainersOptions { From: FirstRead.Beginning }
        or KubernetesOptions { Common.From: FirstRead.Beginning };

    private bool RunsInTurns(int number) => _options[number].IsOnce || _options[number].OnDemand is not null;

    private bool IsDemanded(InputOptions input) => input.OnDemand is not { } detail || _commands.Details.Contains(detail);

    private bool MayRun(InputOptions input) => IsDemanded(input) && (!input.IsOnce || _holdsTurn());

    /// <summary>Runs an input while its detail is switched on, and while this machine of a pair has the turn.</summary>
    /// <remarks>
    /// Each turn has an input of its own: one that has run before would go on from where it was, and the other machine has read on since.
    /// </remarks>
    private async Task RunInTurnAsync(int number, CancellationToken cancel)
    {
        var options = _options[number];
        var turns = options.IsOnce ? 1 : 0;
        while (!cancel.IsCancellationRequested)
        {
            // The input begins at the end, so any delay would skip lines that are written after the command is reported as active.
            using var wake = CancellationTokenSource.CreateLinkedTokenSource(cancel, _commands.NextChange);
            // What is written while the detail is off is not wanted later either. A restart while it is on keeps the position.
            if (!IsDemanded(options)) ForgetPosition(options);
            if (MayRun(options))
            {
                using var turn = CancellationTokenSource.CreateLinkedTokenSource(cancel);
                using var input = _make(number);
                _inputs[number].Input = input;
                Interlocked.Add(ref _turns, turns);
                try
                {
                    input.Open();
                    var run = input.RunAsync(turn.Token);
                    while (MayRun(options) && !run.IsCompleted && !cancel.IsCancellationRequested) await NextAsync(cancel);
                    await turn.CancelAsync();
                    await run;
                }
                finally
                {
                    Interlocked.Add(ref _turns, -turns);
                }
            }

            await NextAsync(wake.Token);
        }
    }

    /// <summary>The ID of the reading goes first, because without the position it would show a loss.</summary>
    private void ForgetPosition(InputOptions input)
    {
        var directory = Path.Combine(_directory, input.Name);
        StateFile[] files = [new(directory, InputOrigins.FileName), new(directory)];
        foreach (var file in files.Where(file => File.Exists(file.Path))) File.Delete(file.Path);
    }

    private static async Task NextAsync(CancellationToken cancel) =>
        await Task.Delay(PauseBetweenTurns, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

    private static MetricSample Sample(in InputCounter counter, string input)
    {
        var listener = new MetricLabel("listener", input);
        return counter.Reason is { } reason ? new(counter.Value, listener, new("reason", reason)) : new(counter.Value, listener);
    }

    /// <summary>Reports losses as events (guarantee G3), and logs refused senders.</summary>
    private async Task ReportAsync(CancellationToken cancel)
    {
        if (!_isRestored) Array.ForEach(_losses, losses => losses.Restore());
        _isRestored = true;
        using var timer = Beat.Every(PauseBetweenLooks);
        try
        {
            while (await timer.WaitForNextTickAsync(cancel))
            {
                for (var i = 0; i < _inputs.Length; i++) _losses[i].Report(_inputs[i].Input);
                foreach (var (name, input) in _inputs)
                    foreach (var refused in input.Refused)
                        if (refused.Take(Environment.TickCount64) is { } senders) LogRefused(_logger, name, refused.Who, senders);
            }
        }
        finally
        {
            using var limit = new CancellationTokenSource(LongestEnd);
            if (cancel.IsCancellationRequested)
                await Task.WhenAll(_losses.Select((losses, i) => losses.EndAsync(_inputs[i].Input, limit.Token)));
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "listener {Listener} rejected {Who}: {Senders}")]
    private static partial void LogRefused(ILogger logger, string listener, string who, string senders);
}
