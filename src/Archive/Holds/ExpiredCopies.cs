using Massif.Archive.Blocks;
using Massif.Events;

namespace Massif.Archive;

/// <summary>Finds out which batches of another archive this one would delete as soon as it had them. For any thread.</summary>
internal static class ExpiredCopies
{
    /// <summary>Returns the last position of some batches that must stay; 0 for none, and null if this archive cannot tell.</summary>
    /// <param name="held">The holds of this archive.</param>
    /// <param name="files">The channel of the files that they would be in.</param>
    /// <param name="batches">The batches, by position.</param>
    /// <param name="cutoff">The agreed time before which batches expire, in nanoseconds since 1970 UTC.</param>
    public static ulong? FindLastKept(HeldFiles held, string files, IReadOnlyList<PlacedBatch> batches, long cutoff)
    {
        var known = held.Current;
        var holds = held.Of(files, known);
        if (holds.Count == 0 || !held.Confirm(known)) return null;
        var unpacker = new BatchUnpacker();
        return batches.LastOrDefault(batch => batch.Time >= cutoff || IsHeld(batch, holds, unpacker)).Position;
    }

    private static bool IsHeld(PlacedBatch placed, List<HeldPeriod> holds, BatchUnpacker unpacker)
    {
        if (!BatchReader.TryOpen(unpacker.Unpack(placed.Batch.Bytes.Span, placed.Batch.UnpackedLength), out var batch, out _)) return false;
        foreach (var view in batch)
        {
            foreach (var hold in holds)
                if (hold.Keeps(Math.Min(view.ArrivalTime, placed.Time), placed.Time) || hold.Times.Has(view.OwnTime)) return true;
        }

        return false;
    }
}
