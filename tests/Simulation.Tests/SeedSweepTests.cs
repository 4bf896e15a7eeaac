using System.Collections.Concurrent;

namespace Massif.Simulation.Tests;

public sealed class SeedSweepTests : IDisposable
{
    private readonly string _file = Path.GetTempFileName();

    [Fact]
    public void A_failing_seed_is_kept_once_and_runs_first_in_later_sweeps()
    {
        File.WriteAllLines(_file, ["# A comment", "Lines 7 5"]);
        var first = 0;
        void FailOnce(int seed)
        {
            Interlocked.CompareExchange(ref first, seed, 0);
            Assert.NotEqual(first, seed);
        }

        var error = Record.Exception(() => new SeedSweep("Lines 4", _file) { Replay = "a command" }.Run(TimeSpan.FromHours(1), FailOnce));
        Assert.Contains($"Seed {first} ", error.Message, StringComparison.Ordinal);
        Assert.EndsWith("Replay: a command", error.Message, StringComparison.Ordinal);
        Assert.NotNull(Record.Exception(() => new SeedSweep("Lines 4", _file).Run(TimeSpan.Zero, FailOnce)));
        Assert.Equal(["# A comment", "Lines 7 5", $"Lines 4 {first}"], File.ReadAllLines(_file));

        var seeds = new ConcurrentQueue<int>();
        var count = new SeedSweep("Lines 4", _file).Run(TimeSpan.Zero, seeds.Enqueue);
        Assert.Equal(first, seeds.First());
        Assert.Equal(1 + Environment.ProcessorCount, count);
        Assert.Distinct(seeds);
    }

    public void Dispose() => File.Delete(_file);
}
