using System.Diagnostics;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;

namespace Massif.Tests.Support;

/// <summary>Runs the seeds that have failed before, and then fresh ones until the time is over. It keeps each seed that fails.</summary>
/// <param name="name">Names the sweep in the file, where each line is a name, a space and a seed.</param>
/// <param name="file">The file of failing seeds.</param>
public sealed class SeedSweep(string name, string file)
{
    private static readonly Lock Files = new();

    private Exception? _failure;
    private long _runs;

    /// <summary>Creates a sweep that uses the file of the repository.</summary>
    public SeedSweep(string name)
        : this(name, Path.Combine(Checkout.Root, "tests", "failing-seeds.txt"))
    {
    }

    /// <summary>Gets the command that repeats a kept seed; null if the message of a failure names one.</summary>
    public string? Replay { get; init; }

    /// <summary>Sweeps the world of a protocol in the deep tier. Elsewhere it runs the first seeds, which is repeatable.</summary>
    /// <param name="size">The number of replicas, which distinguishes the rows of the test.</param>
    /// <param name="fixedSeeds">How many seeds run outside the deep tier.</param>
    /// <param name="run">Runs one seed, and throws if it fails.</param>
    /// <param name="test">The name of the test.</param>
    public static void OfProtocol(int size, int fixedSeeds, Action<int> run, [CallerMemberName] string test = "")
    {
        if (Tier.IsDeep)
        {
            new SeedSweep($"{test} {size}") { Replay = $"./massif test --deep {test}" }.Run(Budget.ProtocolWorld, run);
            return;
        }

        for (var seed = 0; seed < fixedSeeds; seed++)
        {
            // The runner of the mutants looks for an assertion among the inner exceptions, and counts no other as a kill.
            if (Record.Exception(() => run(seed)) is { } error)
                throw new InvalidOperationException($"Seed {seed} of {size} replicas fails.", error);
        }
    }

    /// <summary>Runs seeds on all processors, and at least one fresh seed on each. Returns how many have run.</summary>
    /// <param name="budget">The time for all of them.</param>
    /// <param name="run">Runs one seed, and throws if it fails. Seeds fit into an <see cref="int"/>.</param>
    public long Run(TimeSpan budget, Action<int> run)
    {
        var clock = Stopwatch.StartNew();
        foreach (var seed in KeptSeeds()) RunOne(seed, run);

        // Consecutive seeds, because some scenarios take their variant from the remainder of the seed.
        var next = Random.Shared.Next(1_000_000, 1_000_000_000);
        var workers = Enumerable.Range(0, Environment.ProcessorCount).Select(_ => new Thread(Work)).ToList();
        if (_failure is null)
        {
            workers.ForEach(worker => worker.Start());
            workers.ForEach(worker => worker.Join());
        }

        if (_failure is not null) ExceptionDispatchInfo.Throw(_failure);
        return _runs;

        void Work()
        {
            TimeSpan lastRun;
            do
            {
                var began = clock.Elapsed;
                RunOne(Interlocked.Increment(ref next), run);
                lastRun = clock.Elapsed - began;
            }
            while (_failure is null && clock.Elapsed + (lastRun / 2) < budget); // So it ends early as often as late.
        }
    }

    private List<int> KeptSeeds()
    {
        lock (Files)
        {
            return
            [
                .. from line in File.ReadAllLines(file)
                   let space = line.LastIndexOf(' ')
                   where space > 0 && line[..space] == name
                   select int.Parse(line[space..], CultureInfo.InvariantCulture),
            ];
        }
    }

    private void RunOne(int seed, Action<int> run)
    {
        try
        {
            run(seed);
            Interlocked.Increment(ref _runs);
        }
        catch (Exception error)
        {
            lock (Files)
            {
                if (!KeptSeeds().Contains(seed)) File.AppendAllLines(file, [FormattableString.Invariant($"{name} {seed}")]);
                var message = $"Seed {seed} of '{name}' fails. It is kept in {file}, and runs first from now on.\n{error.Message}";
                _failure ??= new Xunit.Sdk.XunitException(Replay is null ? message : $"{message}\nReplay: {Replay}", error);
            }
        }
    }
}
