namespace Massif.Benchmarks;

/// <summary>The archive of one replica: storing and compacting events, and searches in them.</summary>
internal static class ArchiveBenchmark
{
    /// <summary>Measures a million events for each second of the run. The value of the first row is events per CPU-second.</summary>
    public static Task<IReadOnlyList<BenchRow>> RunAsync(BenchRun run, CancellationToken cancel)
    {
        run.Request.Progress($"archive: {run.Slices} million events, stored, compressed and searched");
        using var archive = new BenchArchive(run.Request.ArchiveLines);
        var stored = archive.Fill(run, "archive", run.Slices * 1_000_000L, cancel);
        return Task.FromResult<IReadOnlyList<BenchRow>>(
            [stored, .. archive.Search("archive: ", $" in {run.Slices} million events", cancel)]);
    }
}
