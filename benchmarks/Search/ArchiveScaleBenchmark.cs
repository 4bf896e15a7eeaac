namespace Massif.Benchmarks;

/// <summary>One archive as it grows to 10, 30 and 100 million events: filling, opening, memory and searches.</summary>
internal static class ArchiveScaleBenchmark
{
    /// <summary>Measures. A run of fewer seconds than the default stores proportionally fewer events.</summary>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        var rows = new List<BenchRow>();
        using var archive = new BenchArchive(run.Request.ArchiveLines);
        foreach (var size in (long[])[10_000_000, 30_000_000, 100_000_000])
        {
            var events = size * Math.Min(run.Slices, BenchRequest.SecondsDefault) / BenchRequest.SecondsDefault;
            var name = FormattableString.Invariant($"scale-archive: {events / 1e6:0.##} million");
            run.Request.Progress($"{name} events, stored, opened and searched");
            OwnMemory.ResetPeak();
            var stored = archive.Fill(run, name, events, cancel);
            var opened = BenchRow.OfTime($"{name}, open", archive.Reopen().TotalMilliseconds);
            var searches = archive.Search($"{name}, ", "", cancel);
            rows.AddRange([stored with { MemoryMebibytes = OwnMemory.Peak() }, opened, .. searches]);
        }

        return Task.FromResult<IReadOnlyList<BenchRow>>(rows);
    }
}
