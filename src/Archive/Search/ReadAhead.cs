using System.Diagnostics;
using Massif.Archive.Blocks;

namespace Massif.Archive.Search;

/// <summary>Reads blocks on other threads, ahead of the one that consumes the results, while no other search is in progress.</summary>
/// <remarks>
/// Small reads of cold segments mostly wait, so they get more threads, also beside other searches. One that turns out to be large is
/// canceled, and repeated in its turn.
/// </remarks>
internal static class ReadAhead
{
    private const int ColdAhead = 12;
    private const int Ahead = 2; // Blocks that are read at the same time. Each has up to 16 MiB, packed and unpacked.

    private static readonly TimeSpan WorthAThread = TimeSpan.FromMicroseconds(300);

    /// <summary>Returns a result for each block, in their order.</summary>
    public static IEnumerable<T> Each<TBlock, T>(
        IEnumerable<TBlock> blocks, Func<TBlock, CancellationToken, T> read, ISearchTurn? turn, CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var (running, token, isSlow, width) = (new Queue<(Task<T> Task, TBlock Block, ReadMeter? Cold)>(), end.Token, false, 0);
        try
        {
            foreach (var block in blocks)
            {
                cancel.ThrowIfCancellationRequested();
                if (Volatile.Read(ref width) is > Ahead and var limit && block is ArchiveBlock { IsSegment: true, File.IsCold: true })
                {
                    while (running.Count >= limit || (running.Count > 0 && ColdThreads.Permits.CurrentCount == 0)) yield return Next();
                    if (TryStartCold(block)) continue;
                }

                if (Volatile.Read(ref isSlow) && turn?.IsAlone is not false)
                {
                    running.Enqueue((Task.Run(() => Read(block), token), block, null));
                    while (running.Count > Ahead) yield return Next();
                    continue;
                }

                while (running.Count > 0) yield return Next();
                turn?.Yield();
                yield return Read(block);
            }

            while (running.Count > 0) yield return Next();
        }
        finally
        {
            end.Cancel(); // The caller may have enough.
            foreach (var (task, _, _) in running.Where(one => one.Cold is not null))
                _ = task.ContinueWith(_ => ColdThreads.Permits.Release(), TaskScheduler.Default);
        }

        bool TryStartCold(TBlock block)
        {
            if (!ColdThreads.Permits.Wait(0, token)) return false;
            var meter = new ReadMeter(isLimited: true);
            running.Enqueue((ColdThreads.RunAsync(() => Read(block, meter), token), block, meter));
            return true;
        }

        T Next()
        {
            var (task, block, cold) = running.Dequeue();
            if (cold is null) return task.GetAwaiter().GetResult();
            if (!task.IsCompleted) turn?.Release();
            ((Task)task).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
            ColdThreads.Permits.Release();
            turn?.Yield();
            return cold.IsLarge ? Read(block) : task.GetAwaiter().GetResult();
        }

        T Read(TBlock block, ReadMeter? limited = null)
        {
            var began = Stopwatch.GetTimestamp();
            var meter = ReadMeter.Current = limited ?? new(isLimited: false);
            try
            {
                return read(block, token);
            }
            finally
            {
                ReadMeter.Current = null;
                Volatile.Write(ref isSlow, Stopwatch.GetElapsedTime(began) > WorthAThread);
                Volatile.Write(ref width, meter.IsLarge ? 0 : Math.Clamp(width + (meter.HasWaited ? 3 : -1), 0, ColdAhead));
            }
        }
    }
}
