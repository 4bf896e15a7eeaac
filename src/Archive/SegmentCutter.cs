using Massif.Archive.Blocks;
using Massif.Events;

namespace Massif.Archive;

/// <summary>Decides from the agreed order alone where a fresh file ends, so that all cores build equal segments. Not thread-safe.</summary>
internal sealed class SegmentCutter(ArchiveOptions options)
{
    private const int MaxEvents = 65_536, MaxBatches = 16_384, MaxUnpackedBytes = 32 * 1024 * 1024;
    private const int MaxStoredBytes = 8 * 1024 * 1024; // With the heads of its blocks, a file fits in one request to a member.
    private const long PeriodNanoseconds = 15 * 60 * 1_000_000_000L;

    private static readonly TimeSpan IdleTime = TimeSpan.FromMinutes(20);

    private long _batches, _events, _unpacked, _stored, _period, _added = options.Time.GetTimestamp();

    /// <summary>Gets whether the file ends after the last batch.</summary>
    public bool IsFull => _events >= MaxEvents || _batches >= MaxBatches || _unpacked >= MaxUnpackedBytes
        || _stored >= Math.Min(MaxStoredBytes, options.FileBytes);

    /// <summary>Gets whether no batch has come for so long that the next one will be in another period.</summary>
    public bool IsIdle => options.Time.GetElapsedTime(_added) >= IdleTime;

    /// <summary>Gets the position of the last batch.</summary>
    public ulong Last { get; private set; }

    /// <summary>Returns the quarter of an hour of an agreed time. Cores that have cut differently agree again in the next one.</summary>
    public static long PeriodOf(long time) => time / PeriodNanoseconds;

    /// <summary>Returns whether the file ends before a batch.</summary>
    public bool EndsBefore(in PlacedBatch batch) => _batches > 0 && PeriodOf(batch.Time) != _period;

    public void Add(in PlacedBatch batch)
    {
        (Last, _period, _added) = (batch.Position, PeriodOf(batch.Time), options.Time.GetTimestamp());
        _batches++;
        _events += batch.Batch.Count;
        _unpacked += Math.Clamp(batch.Batch.UnpackedLength, 0, BatchBuilder.BytesMax);
        _stored += PlacedBatch.HeadBytes + batch.Batch.Bytes.Length;
    }

    public void Reset() => (_batches, _events, _unpacked, _stored) = (0, 0, 0, 0);

    /// <summary>Counts the batches of a file from an earlier run. Returns whether it accepts more.</summary>
    public bool TryResume(ArchiveFile open)
    {
        Reset();
        try
        {
            foreach (var batch in open.Blocks.SelectMany(block => block.ReadBatches())) Add(batch);
            return !IsFull;
        }
        catch (IOException)
        {
            return false; // Compaction deals with the damage.
        }
    }
}
