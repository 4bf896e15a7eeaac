namespace Massif.Archive.Search;

/// <summary>Reads blocks on other threads, ahead of the one that consumes the results.</summary>
internal static class ReadAhead
{
    private const int Ahead = 2; // Blocks that are read at the same time. Each has up to 16 MiB, packed and unpacked.

    /// <summary>Returns a result for each block, in their order.</summary>
    public static IEnumerable<T> Each<TBlock, T>(
        IEnumerable<TBlock> blocks, Func<TBlock, CancellationToken, T> read, CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var (running, token) = (new Queue<Task<T>>(), end.Token);
        try
        {
            foreach (var block in blocks)
            {
                running.Enqueue(Task.Run(() => read(block, token), token));
                if (running.Count > Ahead) yield return running.Dequeue().GetAwaiter().GetResult();
            }

            while (running.TryDequeue(out var last)) yield return last.GetAwaiter().GetResult();
        }
        finally
        {
            end.Cancel(); // The caller may have enough.
        }
    }
}
