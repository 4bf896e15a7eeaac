using Massif.Archive;
using Massif.Ledger;

namespace Massif.Mis.Core.Ledgers;

/// <summary>Fetches cold seals, one file at a time, through a cache. Thread-safe.</summary>
internal sealed class ColdSealReader(ColdShelf shelf, LostSeals lost)
{
    private const int CacheBytes = 4 * 1024 * 1024, MaxCached = 16;

    private readonly Lock _gate = new();
    private readonly List<(ShelvedFile File, Task<byte[]?> Bytes)> _cache = []; // Only the last one can be unfinished.

    public static ShelvedFile FileOf(MovedSeals moved) => new(moved.Name, moved.Version, moved.Length, moved.Hash);

    /// <inheritdoc cref="LedgerFiles.FetchMoved"/>
    public async Task<byte[]?> ReadAsync(MovedSeals moved, CancellationToken cancel)
    {
        if (lost.Contains(moved.Bundle) && !shelf.HasKey(FileOf(moved))) return null;
        while (true)
        {
            var (file, bytes) = Join(FileOf(moved));
            await Task.WhenAny(bytes).WaitAsync(cancel);
            if (file != FileOf(moved)) continue;
            if (await bytes is null) lost.Add(moved.Bundle);
            return await bytes;
        }
    }

    // Readers share the request, and one that has timed out finds the result when it is repeated.
    private (ShelvedFile File, Task<byte[]?> Bytes) Join(ShelvedFile file)
    {
        lock (_gate)
        {
            _cache.RemoveAll(one => one.Bytes.IsCompleted && one.Bytes is not { IsCompletedSuccessfully: true, Result: not null });
            if (_cache.FindIndex(one => one.File == file || !one.Bytes.IsCompleted) is >= 0 and var index) return _cache[index];
            while (_cache.Count >= MaxCached || _cache.Sum(one => one.File.Length) > CacheBytes) _cache.RemoveAt(0);
            _cache.Add((file, Task.Run(() => shelf.ReadAsync(file, CancellationToken.None))));
            return _cache[^1];
        }
    }
}
