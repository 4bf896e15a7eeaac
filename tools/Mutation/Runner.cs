using System.Collections.Concurrent;
using Massif.Mutation.Compiling;
using Massif.Mutation.Inputs;

namespace Massif.Mutation;

/// <summary>Selects mutants, distributes them among lanes, and records and reports their results.</summary>
internal sealed class Runner(string root, Options options, TextWriter output)
{
    private readonly KillCache _cache = new(root);
    private int _passed;
    private int _failed;

    /// <summary>Returns the exit code: 0 if every selected mutant is killed, 1 if not, and 2 for wrong arguments.</summary>
    public static async Task<int> RunAsync(string root, string[] arguments, TextWriter output)
    {
        Options options;
        try
        {
            options = Options.Parse(arguments);
            if (!Directory.Exists(Path.Combine(root, MutantFiles.Folder)))
                throw new ArgumentException($"{root} has no {MutantFiles.Folder}");
            if (options.ChangedFiles is { } file && !File.Exists(file)) throw new ArgumentException($"{file} does not exist");
        }
        catch (ArgumentException error)
        {
            await output.WriteLineAsync($"{error.Message}\n{Options.Usage}");
            return 2;
        }

        return await new Runner(root, options, TextWriter.Synchronized(output)).RunAsync();
    }

    private async Task<int> RunAsync()
    {
        var pending = new List<Trial>();
        foreach (var trial in Select())
        {
            if (options.Restart) _cache.Remove(trial);
            if (_cache.Contains(trial)) _passed++;
            else pending.Add(trial);
        }

        Report($"{pending.Count} mutants to run; {_passed} more were killed on the same inputs");
        var scratch = Directory.CreateTempSubdirectory("mutants");
        try
        {
            await RunLanesAsync(pending, scratch.FullName);
        }
        finally
        {
            scratch.Delete(recursive: true);
        }

        Report($"{_passed} passed, {_failed} failed");
        return _failed == 0 ? 0 : 1;
    }

    private List<Trial> Select()
    {
        List<Mutant> mutants;
        try
        {
            mutants = MutantFiles.Read(root);
        }
        catch (InvalidDataException error)
        {
            Fail(error.Message);
            return [];
        }

        var tests = new TestIndex(root);
        var changes = options.ChangedFiles is null ? null : new Changes(root, File.ReadLines(options.ChangedFiles));
        var trials = new List<Trial>();
        foreach (var mutant in mutants.Where(MatchesFilter))
        {
            try
            {
                var trial = Trial.Resolve(root, mutant, tests);
                if (changes?.CanAffect(trial) != false) trials.Add(trial);
            }
            catch (InvalidDataException error)
            {
                Fail($"{mutant}: {error.Message}");
            }
        }

        return trials;
    }

    private bool MatchesFilter(Mutant mutant) =>
        mutant.Name.Contains(options.Filter, StringComparison.Ordinal)
        || Path.GetFileName(mutant.ListedIn).Contains(options.Filter, StringComparison.Ordinal);

    private Task RunLanesAsync(List<Trial> pending, string scratch)
    {
        var assemblies = pending.GroupBy(trial => trial.Mutated)
            .ToDictionary(trials => trials.Key, trials => new MutantAssemblies(trials.Key, [.. trials], scratch));
        Lane NewLane(Project host)
        {
            var mutated = pending.Where(trial => trial.Host == host).Select(trial => trial.Mutated).Distinct();
            return new(host, mutated.ToDictionary(one => one, one => assemblies[one]), options.TimeLimit, scratch);
        }

        // Tests come first, because they are quick. The mutants of a test project stay together, because they share a process.
        var ordered = pending.OrderBy(trial => trial.Test is null).ThenBy(trial => trial.Host.Folder, StringComparer.Ordinal);
        var queue = new ConcurrentQueue<Trial>(ordered);
        return Task.WhenAll(Enumerable.Range(0, options.Workers).Select(_ => Task.Run(() => WorkAsync(queue, NewLane))));
    }

    private async Task WorkAsync(ConcurrentQueue<Trial> queue, Func<Project, Lane> newLane)
    {
        queue.TryDequeue(out var trial);
        while (trial is not null)
        {
            var host = trial.Host;
            using var lane = newLane(host);
            while (trial?.Host == host)
            {
                await TryAsync(trial, lane);
                queue.TryDequeue(out trial);
            }
        }
    }

    private async Task TryAsync(Trial trial, Lane lane)
    {
        var mutant = trial.Mutant;
        var hunt = new Hunt(trial, options.SearchBudget);
        Verdict verdict;
        try
        {
            verdict = await lane.TryAsync(trial, hunt);
        }
        catch (InvalidDataException error)
        {
            verdict = new(error.Message, [], RanAlone: false);
        }

        if (verdict.Failure is not null)
        {
            Fail($"{mutant}: {verdict.Failure}");
            return;
        }

        var notes = verdict.RanAlone ? ", alone" : "";
        if (hunt.Seed is { } seed && seed != mutant.Seed)
        {
            MutantFiles.WriteSeed(root, mutant, seed);
            notes += $", recorded the new seed {seed}";
        }

        _cache.Add(trial with { Mutant = mutant with { Seed = hunt.Seed } }, verdict.Assemblies);
        Interlocked.Increment(ref _passed);
        Report($"killed {mutant} ({hunt.ProcessorTime.TotalSeconds:F1} s{notes})");
    }

    private void Fail(string message)
    {
        Interlocked.Increment(ref _failed);
        Report($"FAILED {message.ReplaceLineEndings("\n    ")}");
    }

    private void Report(string line) => output.WriteLine(line);
}
