using Massif.Hosting;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Enforcement;

/// <summary>Runs the enforcers of an edge: each gets the newest list of blocks, and is tried again while it fails.</summary>
internal sealed partial class EnforcerRunner : IEnforcement, IAsyncDisposable
{
    private const string NotFinished = ": not finished yet";
    private const string NoEnforcer = "no enforcer is configured under edge.commands in the edge's node.yaml";

    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan LateAfter = TimeSpan.FromSeconds(5);

    private readonly List<Runner> _runners;
    private readonly Action<EnforcementResult> _answer;
    private readonly ILogger _logger;
    private readonly TimeProvider _time;
    private readonly string? _appliedBy;
    private readonly Lock _lock = new();
    private Dictionary<string, string> _unenforced = []; // Blocks of the newest list that no enforcer receives.
    private long _late; // The number of the newest list whose time is over.

    /// <summary>Makes it without opening anything. The host can give it lists already.</summary>
    /// <param name="options">The settings of the enforcers.</param>
    /// <param name="directory">Here each enforcer gets a directory for its state.</param>
    /// <param name="counters">The counters of the node.</param>
    /// <param name="answer">Passes results to the host.</param>
    /// <param name="logger">The log of the node.</param>
    /// <param name="time">The clock.</param>
    public EnforcerRunner(
        IEnumerable<EnforcerOptions> options,
        string directory,
        Counters counters,
        Action<EnforcementResult> answer,
        ILogger logger,
        TimeProvider time)
    {
        (_answer, _logger, _time) = (answer, logger, time);
        _runners = [.. options.Select(one => new Runner(one, new(Path.Combine(directory, one.Name), counters, logger)
        {
            Fetched = commands => Fetched?.Invoke(new(commands)),
            Delivered = firewalls => Delivered?.Invoke(new(firewalls)),
        }))];
        var direct = _runners.Where(runner => runner.AppliesBlocks && !runner.IsPolled).Select(runner => runner.Name).ToList();
        _appliedBy = direct.Count == 0 ? null : string.Join(", ", direct);
    }

    /// <summary>Gets who is told when a firewall has fetched blocks.</summary>
    public Action<FetchedBlocks>? Fetched { get; init; }

    /// <summary>Gets the callback for changes in the set of blocks that firewalls have received.</summary>
    public Action<DeliveredBlocks>? Delivered { get; init; }

    /// <summary>Gets the services that run the enforcers, one for each.</summary>
    public IEnumerable<Service> Services => _runners.Select(runner =>
        new Service($"enforcer-{runner.Name}", cancel => RunAsync(runner, cancel)));

    /// <summary>
    /// Opens all enforcers. One that cannot be opened is tried again when it runs: events and the other enforcers must not wait for it.
    /// </summary>
    public async Task OpenAsync()
    {
        foreach (var runner in _runners)
        {
            try
            {
                await runner.OpenAsync();
            }
            catch (Exception failure) when (IsExpected(failure))
            {
                Fail(runner, failure);
            }
        }
    }

    /// <inheritdoc />
    public void Enforce(long number, IReadOnlyList<Block> blocks, RestrictionList restrictions)
    {
        lock (_lock)
        {
            var orphans = _runners.Exists(runner => runner.AppliesBlocks) ? [] : blocks.Select(block => block.Command);
            _unenforced = FailuresOf(orphans, _runners.Count == 0 ? NoEnforcer : "no enforcer of this edge blocks addresses");
        }

        foreach (var runner in _runners) runner.Give(new(number, blocks, restrictions));
        if (_runners.Count == 0) _answer(new(number, _unenforced));
        else _ = LookLaterAsync(number);
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        foreach (var runner in _runners) await runner.DisposeAsync();
    }

    private static bool IsExpected(Exception failure) => failure is IOException or UnauthorizedAccessException;

    private static Dictionary<string, string> FailuresOf(IEnumerable<string> commands, string reason) =>
        commands.Distinct().ToDictionary(id => id, _ => reason);

    private async Task RunAsync(Runner runner, CancellationToken cancel)
    {
        for (var pause = PauseMin; ;)
        {
            var list = runner.Newest;
            var state = list is null ? Applied.Whole : await ApplyAsync(runner, list, cancel);
            if (state == Applied.Partly) continue; // The call has taken its time.
            // A newer list is tried at once.
            var isNewer = await runner.WaitForNewerAsync(list, state == Applied.Whole ? runner.Rest : pause, cancel);
            pause = isNewer || state == Applied.Whole ? PauseMin : TimeSpan.FromTicks(Math.Min(2 * pause.Ticks, PauseMax.Ticks));
        }
    }

    private async Task<Applied> ApplyAsync(Runner runner, BlockList list, CancellationToken cancel)
    {
        try
        {
            var enforcer = await runner.OpenAsync();
            var failures = (await enforcer.ApplyAsync(list.Blocks, list.Restrictions, cancel))
                .DistinctBy(one => one.Command).ToDictionary(one => one.Command, one => $"{runner.Name}: {one.Reason}");
            var unfinished = enforcer.Unfinished;
            if (runner.Error is not null) LogWorks(_logger, runner.Name);
            Tell(runner, new(list.Number, failures, unfinished, null));
            return unfinished.Count == 0 ? Applied.Whole : Applied.Partly;
        }
        catch (Exception failure) when (IsExpected(failure))
        {
            Fail(runner, failure, list);
            return Applied.NotAtAll;
        }
    }

    /// <summary>An enforcer can do nothing at all.</summary>
    private void Fail(Runner runner, Exception failure, BlockList? list = null)
    {
        var reason = failure.Message.TrimEnd('.'); // More text follows.
        var error = $"{runner.Name}: {reason}";
        if (runner.Error != error) LogFailed(_logger, runner.Name, reason);
        Tell(runner, new(list?.Number ?? 0, FailuresOf(list?.Commands ?? [], error), [], error));
    }

    private void Tell(Runner runner, Progress progress)
    {
        lock (_lock)
        {
            if (runner.Progress.IsSameAs(progress)) return; // While a program runs, this comes several times a second.
            runner.Progress = progress;
            Tell();
        }
    }

    /// <summary>The host learns after some seconds which enforcers have not finished a list. They go on.</summary>
    private async Task LookLaterAsync(long number)
    {
        await Task.Delay(LateAfter, _time);
        lock (_lock)
        {
            _late = number;
            if (_runners.Exists(one => one.Progress.Number < number || one.Progress.Unfinished.Count > 0)) Tell();
        }
    }

    /// <summary>Tells the host how far all enforcers are. The lock keeps the answers in order.</summary>
    private void Tell()
    {
        var all = _runners.ConvertAll(one => (one.Name, one.Progress));
        var late = all.Where(one => one.Progress.Number < _late).Select(one => one.Name);
        var unfinished = all.SelectMany(one => one.Progress.Unfinished.Select(id => KeyValuePair.Create(id, one.Name)));
        var errors = all.Select(one => one.Progress.Error).OfType<string>().ToList();
        _answer(new(all.Min(one => one.Progress.Number), Join(all.SelectMany(one => one.Progress.Failures).Concat(_unenforced), "; "))
        {
            Unfinished = Join(unfinished, ", ", NotFinished),
            AppliedBy = _appliedBy,
            LateNumber = _late,
            Late = string.Join(", ", late) + NotFinished,
            Error = errors.Count == 0 ? null : string.Join("; ", errors),
        });
    }

    private static Dictionary<string, string> Join(
        IEnumerable<KeyValuePair<string, string>> texts, string between, string end = "") =>
        texts.GroupBy(one => one.Key).ToDictionary(same => same.Key, same => string.Join(between, same.Select(one => one.Value)) + end);

    [LoggerMessage(
        Level = LogLevel.Error,
        EventName = "enforcer_failed",
        Message = "enforcer {Enforcer} failed: {Reason}; retrying")]
    private static partial void LogFailed(ILogger logger, string enforcer, string reason);

    [LoggerMessage(Level = LogLevel.Information, EventName = "enforcer_works", Message = "enforcer {Enforcer} has recovered")]
    private static partial void LogWorks(ILogger logger, string enforcer);

    /// <summary>What a call of an enforcer has achieved.</summary>
    private enum Applied
    {
        NotAtAll,
        Partly,
        Whole,
    }

    private sealed record BlockList(long Number, IReadOnlyList<Block> Blocks, RestrictionList Restrictions)
    {
        public IEnumerable<string> Commands => Blocks.Select(block => block.Command).Concat(Restrictions.Commands);
    }

    /// <summary>How far an enforcer is.</summary>
    /// <param name="Number">The number of the last list that it has tried.</param>
    /// <param name="Failures">What did not work, by the ids of the commands.</param>
    /// <param name="Unfinished">The ids of the commands on which it still works.</param>
    /// <param name="Error">Why it can do nothing at all; null if it can.</param>
    private sealed record Progress(
        long Number, Dictionary<string, string> Failures, IReadOnlyCollection<string> Unfinished, string? Error)
    {
        public bool IsSameAs(Progress other) => (Number, Error) == (other.Number, other.Error)
            && Failures.Count == other.Failures.Count && !Failures.Except(other.Failures).Any()
            && Unfinished.ToHashSet().SetEquals(other.Unfinished);
    }

    private sealed class Runner(EnforcerOptions options, EnforcerContext context) : IAsyncDisposable
    {
        private readonly SemaphoreSlim _given = new(0);
        private readonly Counters.Counter _stuck = context.Counters.Of($"massif_enforcer_stuck{{enforcer=\"{options.Name}\"}}");
        private IEnforcer? _enforcer;
        private volatile BlockList? _newest;

        public string Name => options.Name;

        public bool AppliesBlocks => options.Applies(CommandKind.Deny);

        public bool IsPolled => options.IsPolled;

        /// <summary>Gets the newest list, the only one that counts; null before the first.</summary>
        public BlockList? Newest => _newest;

        public string? Error => Progress.Error;

        /// <summary>Gets how long it needs no call after one that has worked.</summary>
        public TimeSpan Rest => _enforcer?.CallAgainAfter ?? Timeout.InfiniteTimeSpan;

        public Progress Progress
        {
            get;
            set
            {
                field = value;
                _stuck.Value = value.Error is null ? 0 : 1;
            }
        } = new(0, [], [], null);

        public void Give(BlockList list)
        {
            _newest = new(list.Number, AppliesBlocks ? list.Blocks : [], list.Restrictions with
            {
                Flows = options.Applies(CommandKind.Restrict) ? list.Restrictions.Flows : [],
                Accounts = options.Applies(CommandKind.Suspend) ? list.Restrictions.Accounts : [],
            });
            _given.Release();
        }

        /// <summary>Waits for a newer list. Returns false if none comes in time.</summary>
        public async Task<bool> WaitForNewerAsync(BlockList? than, TimeSpan longest, CancellationToken cancel)
        {
            while (_newest == than)
                if (!await _given.WaitAsync(longest, cancel)) return false;
            return true;
        }

        public async Task<IEnforcer> OpenAsync()
        {
            if (_enforcer is not null) return _enforcer;
            Directory.CreateDirectory(context.Directory);
            return _enforcer = await options.OpenAsync(context);
        }

        public async ValueTask DisposeAsync()
        {
            if (_enforcer is not null) await _enforcer.DisposeAsync();
            _given.Dispose();
        }
    }
}
