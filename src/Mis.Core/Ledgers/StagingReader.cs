using System.Buffers.Binary;
using Massif.Storage;

namespace Massif.Mis.Core.Ledgers;

/// <summary>The kinds of records in the staging log.</summary>
internal enum StagedKind : byte
{
    /// <summary>The sealed size, the origin and the right edge.</summary>
    Edge = 1,

    /// <summary>The index, the leaf, and its salt and body.</summary>
    Leaf = 2,

    /// <summary>The start of a long record, which the next one continues.</summary>
    Part = 3,
}

/// <summary>A record of the staging log: a number (8 bytes), the length of a text (2), both little-endian, the text and the rest.</summary>
internal readonly record struct StagedRecord(StagedKind Kind, long Number, ReadOnlyMemory<byte> Text, ReadOnlyMemory<byte> Rest)
{
    public const int HeadLength = sizeof(long) + sizeof(ushort);
}

/// <summary>Reads the staging log in order, from its oldest file on.</summary>
/// <param name="staging">The log.</param>
internal sealed class StagingReader(LedgerStaging staging)
{
    private const int RunBytes = 64 * 1024;

    private readonly Queue<(byte Kind, ReadOnlyMemory<byte> Body)> _run = []; // The records from Next on.
    private ReadOnlyMemory<byte> _parts;

    /// <summary>Gets the address of the next record.</summary>
    public RecordAddress Next { get; private set; }

    /// <summary>Returns the next record before an address; null if there is none, or if it is not on the disk yet.</summary>
    public StagedRecord? Read(RecordAddress end)
    {
        if (Next.FileIndex == 0) Next = RecordLog.FirstOf(staging.OldestFile);
        while (Next < end)
        {
            var found = ReadNext();
            if (found is null)
            {
                // A file is created after everything before it is durable. So what is unreadable then is the end, or corrupt.
                if (Next.FileIndex == end.FileIndex || staging.Reader.Read(RecordLog.FirstOf(end.FileIndex), out _) is null) return null;
                found = ReadNext();
            }

            if (found is not var (kind, body))
            {
                (Next, _parts) = (RecordLog.FirstOf(Next.FileIndex + 1), default);
                continue;
            }

            Next = RecordLog.After(Next, body.Length);
            if (_parts.Length > 0) body = (byte[])[.. _parts.Span, .. body.Span];
            _parts = (StagedKind)kind == StagedKind.Part ? body : default;
            if (_parts.Length > 0) continue;
            var split = StagedRecord.HeadLength + BinaryPrimitives.ReadUInt16LittleEndian(body.Span[sizeof(long)..]);
            return new(
                (StagedKind)kind, BinaryPrimitives.ReadInt64LittleEndian(body.Span), body[StagedRecord.HeadLength..split], body[split..]);
        }

        return null;
    }

    private (byte Kind, ReadOnlyMemory<byte> Body)? ReadNext()
    {
        if (_run.Count == 0)
            foreach (var record in staging.Reader.ReadRun(Next, RunBytes)) _run.Enqueue(record);
        return _run.TryDequeue(out var first) ? first : staging.Reader.Read(Next, out var kind) is { } large ? (kind, large) : null;
    }
}
