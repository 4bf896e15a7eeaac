using System.Buffers;
using Massif.Ledger;

namespace Massif.Backup;

/// <summary>Copies the bodies of the seals that a backup lacks.</summary>
/// <remarks>A part has all seals of its range or none. So one without can be replaced, although the backup may be encrypted.</remarks>
/// <param name="run">The backup.</param>
/// <param name="ledger">The cores' ledger, which extends that of the state.</param>
/// <param name="findSeal">Asks all cores for the body of a seal, and returns null if they lack it.</param>
internal sealed class SealSaver(BackupRun run, LedgerReader ledger, Func<long, Leaf, CancellationToken, Task<Body?>> findSeal)
{
    // The seals of a day and a half. A part is tried again as a whole, and most missing seals have expired.
    private const int MaxMissing = 65_536;

    /// <summary>Copies the seals that no part covers.</summary>
    public async Task SaveAsync(CancellationToken cancel)
    {
        foreach (var (first, last) in Coverage.Holes(run.PartsOf(Part.Seals), 0, run.Point.LedgerSize - 1))
            await SaveAsync(first, last, cancel);
    }

    /// <summary>Asks again for the missing seals from the backup's oldest event on, because a store may have got them back.</summary>
    public async Task RetryAsync(CancellationToken cancel)
    {
        var oldest = run.Parts.Where(part => part.Kind is Part.Events or Part.Cold).Min(part => (long?)part.First);
        if (oldest is null) return;
        var needed = await ledger.FindFirstAsync(leaf => leaf.Position >= (ulong)oldest, cancel);
        run.Remove(part => part is { Kind: Part.Seals, Count: > 0 } && part.Last >= needed);
        await SaveAsync(cancel);
    }

    private async Task SaveAsync(long first, long last, CancellationToken cancel)
    {
        var content = new ArrayBufferWriter<byte>();
        var missing = 0L;
        var previous = first;
        await foreach (var (index, leaf, listed) in ledger.ReadAsync(first, leaf => leaf.Kind == LeafKind.Seal, cancel))
        {
            if (index > last) break;
            if (leaf.Commitment is null) continue;
            var body = listed ?? await findSeal(index, leaf, cancel);
            var isOtherKind = body is null ? content.WrittenCount > 0 : missing > 0;
            if (isOtherKind || content.WrittenCount >= Part.TargetBytes || missing == MaxMissing) Close(previous);
            if (body is { } present) present.Write(content);
            else missing++;
            previous = index;
        }

        Close(last);

        void Close(long end)
        {
            run.Add(new(Part.Seals, first, end) { Count = missing }, content.WrittenSpan);
            content.ResetWrittenCount();
            missing = 0;
            first = end + 1;
        }
    }
}
