using System.ComponentModel;
using System.Diagnostics;
using Massif.Events;
using Massif.Mis.Edge.Inputs.Programs;
using Massif.Mis.Edge.Settings;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Programs;

/// <summary>Runs a program of the operator when a block or a suspension begins, and again when it ends.</summary>
/// <remarks>
/// Nobody can read back what a program did. So each run is written down before it starts, with an unknown outcome, and this is replaced
/// when the program has ended. The beginning of a block is never repeated. An end that did not work is, because the block would stay for
/// ever. Runs for different addresses go on side by side, also from one list to the next, so that a slow one does not hold up the others.
/// </remarks>
internal sealed partial class ProgramEnforcer(ProgramOptions options, EnforcerContext context, TimeProvider time) : IEnforcer
{
    /// <summary>Most runs at a time.</summary>
    public const int RunsMax = 8;

    // How long a call waits for runs. A newer list waits for no more than that.
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(200);

    private static readonly TimeSpan RepeatMin = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan RepeatMax = TimeSpan.FromHours(1);

    private readonly RunFiles _files = new(context.Directory);
    private readonly Counters.Counter _blocks = context.Counters.Of($"massif_enforcer_blocks{{enforcer=\"{options.Name}\"}}");
    private readonly Counters.Counter _failures = context.Counters.Of($"massif_enforcer_failures_total{{enforcer=\"{options.Name}\"}}");
    private readonly Dictionary<RunTarget, (int Attempts, DateTimeOffset Next)> _repeats = []; // Of ends that did not work.
    private readonly Dictionary<RunTarget, (ProgramRun Run, Task<string> Problem)> _going = [];
    private readonly CancellationTokenSource _stop = new();
    private Dictionary<RunTarget, ProgramRun>? _runs; // Null before the first call.
    private List<ProgramRun> _stranded = []; // Stored runs that the configuration has no arguments to end.

    public IReadOnlyCollection<string> Unfinished { get; private set; } = [];

    public TimeSpan? CallAgainAfter => _repeats.Count > 0 ? RepeatMin / 4 : null;

    public Task<IReadOnlyList<EnforcerFailure>> ApplyAsync(IReadOnlyList<Block> blocks, CancellationToken cancel) =>
        ApplyAsync(blocks, RestrictionList.None, cancel);

    public async Task<IReadOnlyList<EnforcerFailure>> ApplyAsync(
        IReadOnlyList<Block> blocks, RestrictionList restrictions, CancellationToken cancel)
    {
        // Of several commands for one account, the one that ends last is run, and the others share its outcome.
        var accounts = restrictions.Accounts.GroupBy(one => one.Account)
            .Select(same => same.OrderByDescending(one => one.Until).ThenBy(one => one.Command, StringComparer.Ordinal).ToList())
            .ToDictionary(same => same[0].Command);
        IEnumerable<string> Sharing(string command) => accounts.GetValueOrDefault(command)?.Select(one => one.Command) ?? [command];
        var wanted = blocks.Select(block => (ProgramRun.Of(new(block.Range), block.Command, block.Reason), block.Until)).ToList();
        foreach (var one in accounts.Values.Select(same => same[0]))
            wanted.Add((ProgramRun.Of(new(default, one.Account), one.Command, one.Reason), one.Until));
        try
        {
            _runs ??= Read();
            for (var timeout = Task.Delay(Timeout, cancel); ;)
            {
                Settle(_runs);
                Unfinished = [.. Begin(_runs, wanted).SelectMany(Sharing)];
                if (_going.Count == 0 || timeout.IsCompleted) break;
                await Task.WhenAny([timeout, .. _going.Values.Select(one => one.Problem)]);
            }

            cancel.ThrowIfCancellationRequested();
        }
        catch (IOException)
        {
            _failures.Add();
            throw;
        }

        var ended = _runs.Values.Where(run => !_going.ContainsKey(run.Target)).ToList();
        var wrong = ended.Where(run => run.Problem.Length > 0).ToList();
        _blocks.Value = ended.Count - wrong.Count;
        wrong.AddRange(_stranded);
        return [.. wrong.SelectMany(run => Sharing(run.Command).Select(command => new EnforcerFailure(command, ReasonOf(run))))];
    }

    /// <summary>Stops what still runs.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        Task all = Task.WhenAll(_going.Values.Select(one => one.Problem));
        await all.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    /// <summary>Begins the runs that are needed now. Returns the commands that still wait for a run or its end.</summary>
    private HashSet<string> Begin(Dictionary<RunTarget, ProgramRun> runs, List<(ProgramRun Run, DateTimeOffset Until)> wanted)
    {
        var now = time.GetUtcNow();
        var current = wanted.Where(one => one.Until > now).ToDictionary(one => one.Run.Target);
        // A directory may ignore case, so resuming "alice" could also resume "Alice".
        var suspended = current.Keys.Select(target => target.Account).OfType<string>().ToHashSet(StringComparer.OrdinalIgnoreCase);
        // Ends come first, because lifting a block must not wait for others.
        // Also if the beginning did not work or its outcome is unknown: the program may have blocked something.
        var ends = runs.Values
            .Where(run => run.Target.Account is { } account ? !suspended.Contains(account) : !current.ContainsKey(run.Target))
            .Where(run => !run.IsEnd || (_repeats.TryGetValue(run.Target, out var repeat) && repeat.Next <= now))
            .Select(run => (run with { IsEnd = true }, now));
        // If a new command prolongs a block, the program runs for the new one, and the block does not end in between.
        var begins = current.Values
            .Where(one => runs.GetValueOrDefault(one.Run.Target) is not { IsEnd: false } last || last.Command != one.Run.Command);

        var unfinished = _going.Values.Select(one => one.Run.Command).ToHashSet();
        var earlier = _going.Keys.ToList(); // Runs for the same addresses keep their order, also if one is for a network around them.
        foreach (var (run, until) in ends.Concat(begins).ToList())
        {
            unfinished.Add(run.Command);
            if (_going.Count == RunsMax) continue;
            if (!earlier.Exists(run.Target.Overlaps)) Begin(runs, run, until);
            earlier.Add(run.Target);
        }

        return unfinished;
    }

    private Dictionary<RunTarget, ProgramRun> Read()
    {
        // The arguments for a kind of target may have been removed from the configuration.
        var runs = _files.Read();
        _stranded = [];
        foreach (var run in runs.Values.Where(run => run.ArgumentsIn(options).Count == 0).ToList())
        {
            var key = run.Target.Account is null ? "unblock" : "resume";
            var problem = $"it cannot be lifted until '{key}' is configured again";
            runs.Remove(run.Target);
            _stranded.Add(run with { Problem = problem });
            _failures.Add();
            LogFailure(context.Logger, options.Name, key, run.Target, run.Command, problem);
        }

        foreach (var run in runs.Values.Where(run => run.IsEnd)) PlanRepeat(run.Target);
        return runs;
    }

    private void PlanRepeat(RunTarget target)
    {
        var attempts = _repeats.GetValueOrDefault(target).Attempts + 1;
        var minutes = Math.Min(RepeatMin.TotalMinutes * Math.Pow(2, attempts - 1), RepeatMax.TotalMinutes);
        _repeats[target] = (attempts, time.GetUtcNow().AddMinutes(minutes));
    }

    // With the number each attempt is news, so the cores hear that the block is still there.
    private string ReasonOf(ProgramRun run) =>
        _repeats.TryGetValue(run.Target, out var repeat) ? $"attempt {repeat.Attempts}: {run.Problem}" : run.Problem;

    private void Begin(Dictionary<RunTarget, ProgramRun> runs, ProgramRun run, DateTimeOffset until)
    {
        var program = SealedProgram.Of(options.Run, options.Sha256);
        var seconds = Math.Max(0, (long)Math.Ceiling((until - time.GetUtcNow()).TotalSeconds));
        var target = run.Target.Account ?? run.Target.Range.ToString();
        var arguments = ProgramOptions.Fill(run.ArgumentsIn(options), target, seconds, run.Command, run.Reason);
        var start = new ProcessStartInfo(program.Path, arguments);
        start.Environment.Clear();
        start.Environment["PATH"] = LimitedRun.SearchPath;

        var before = runs.GetValueOrDefault(run.Target);
        try
        {
            Note(runs, run with { Problem = $"the edge stopped while {options.Run} was running, so it is unknown whether it took effect" });
        }
        catch
        {
            program.Dispose();
            throw;
        }

        var problem = ResultAsync(program, start, _stop.Token);
        if (problem.Exception?.InnerException is Win32Exception failure)
        {
            // It did not run, so this is no attempt.
            if (before is null) Remove(runs, run.Target);
            else Note(runs, before);
            throw new IOException($"{options.Run} cannot be started: {failure.Message}", failure);
        }

        _going.Add(run.Target, (run, problem));
    }

    /// <summary>Notes what became of the runs that have ended.</summary>
    private void Settle(Dictionary<RunTarget, ProgramRun> runs)
    {
        foreach (var (target, (run, end)) in _going.Where(one => one.Value.Problem.IsCompleted).ToList())
        {
            _going.Remove(target);
            if (!end.IsCompletedSuccessfully) continue; // The edge stops.
            var problem = end.Result;
            if (problem.Length > 0)
            {
                _failures.Add();
                LogFailure(context.Logger, options.Name, run.IsEnd ? "unblock" : "block", target, run.Command, problem);
            }

            if (run.IsEnd && problem.Length > 0) PlanRepeat(target);
            else _repeats.Remove(target);
            if (run.IsEnd && problem.Length == 0) Remove(runs, target);
            else Note(runs, run with { Problem = problem });
        }
    }

    /// <summary>Runs the program and returns what did not work; empty if it worked.</summary>
    /// <remarks>If the program cannot be started, the task has failed when the method returns.</remarks>
    private async Task<string> ResultAsync(SealedProgram program, ProcessStartInfo start, CancellationToken cancel)
    {
        using var running = program; // A script is read while it runs.
        try
        {
            var end = await LimitedRun.RunAsync(start, input: "", options.Timeout, cancel);
            if (end.Code == 0) return "";
            return $"{options.Run} exited with code {end.Code}{(end.LastError.Length > 0 ? ": " : "")}{EventText.Printable(end.LastError)}";
        }
        catch (TimeoutException late)
        {
            return $"{options.Run} {late.Message}, so it is unknown whether it took effect";
        }
    }

    private void Note(Dictionary<RunTarget, ProgramRun> runs, ProgramRun run)
    {
        _files.Write(run);
        runs[run.Target] = run;
    }

    private void Remove(Dictionary<RunTarget, ProgramRun> runs, RunTarget target)
    {
        runs.Remove(target);
        _files.Delete(target);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Enforcer}: {Kind} {Range} of command {Command}: {Problem}")]
    private static partial void LogFailure(
        ILogger logger, string enforcer, string kind, RunTarget range, string command, string problem);
}
