using System.Buffers;
using System.Buffers.Binary;
using Massif.Archive.Blocks;

namespace Massif.Archive.Copies;

/// <summary>All batches that an archive has for the end of a span, in the form in which they are sent to another archive.</summary>
/// <remarks>The encoding is u64 <see cref="First"/>, u64 <see cref="SingleCoreUntil"/>, and the batches as in a new block.</remarks>
/// <param name="First">The first position that it covers. It ends where the span ends.</param>
/// <param name="Batches">The batches by position. One can be in several parts, whose events are in their original order.</param>
public sealed record ArchiveCopy(ulong First, IReadOnlyList<PlacedBatch> Batches)
{
    /// <summary>The most bytes that the batches of a copy have when unpacked.</summary>
    public const long UnpackedBytesMax = 128 * 1024 * 1024;

    private const int HeadBytes = 2 * sizeof(ulong);
    private const ulong ExpiredMark = ulong.MaxValue; // In place of SingleCoreUntil.

    /// <summary>Gets whether it only says that the events have expired, while a legal hold keeps earlier ones.</summary>
    public bool IsExpired { get; init; }

    /// <summary>Gets the position up to which the archive took events from a single core, without proof; 0 for none.</summary>
    public ulong SingleCoreUntil { get; init; }

    /// <summary>Reads an untrusted copy; null if it is malformed or does not fit the span.</summary>
    public static ArchiveCopy? Read(ReadOnlyMemory<byte> bytes, ArchiveSpan span)
    {
        try
        {
            var copy = new ArchiveCopy(BinaryPrimitives.ReadUInt64LittleEndian(bytes.Span), PlacedBatch.ReadAll(bytes[HeadBytes..], null))
            {
                SingleCoreUntil = BinaryPrimitives.ReadUInt64LittleEndian(bytes.Span[sizeof(ulong)..]),
            };
            if (copy is { SingleCoreUntil: ExpiredMark, Batches: [] }) copy = copy with { SingleCoreUntil = 0, IsExpired = true };
            return copy.Fits(span) ? copy : null;
        }
        catch (Exception truncated) when (truncated is ArgumentException or IndexOutOfRangeException)
        {
            return null;
        }
    }

    /// <summary>Copies the selected channels from all batches of a span, as they were agreed on.</summary>
    public static ArchiveCopy Of(ArchiveSpan span, IEnumerable<PlacedBatch> batches) => new CopyReader(span).Read(batches);

    /// <summary>Returns its part from a position on.</summary>
    public ArchiveCopy From(ulong position) =>
        position <= First ? this : this with { First = position, Batches = [.. Batches.Where(batch => batch.Position >= position)] };

    /// <summary>Returns its events in a span, whose last position it must cover.</summary>
    public ArchiveCopy Select(ArchiveSpan span)
    {
        var batches = Batches.Where(batch => batch.Position >= span.First && batch.Position <= span.Last);
        return new(Math.Max(First, span.First), span.Channels.IsAll ? [.. batches] : new CopyReader(span).Narrow(batches))
        {
            IsExpired = IsExpired,
        };
    }

    /// <summary>Encodes it.</summary>
    public void Write(IBufferWriter<byte> destination)
    {
        var head = destination.GetSpan(HeadBytes);
        BinaryPrimitives.WriteUInt64LittleEndian(head, First);
        BinaryPrimitives.WriteUInt64LittleEndian(head[sizeof(ulong)..], IsExpired ? ExpiredMark : SingleCoreUntil);
        destination.Advance(HeadBytes);
        foreach (var batch in Batches) batch.Write(destination);
    }

    /// <summary>Returns whether a part directly continues the batch of another one. Searches rely on the order of the events.</summary>
    internal static bool Continues(in PlacedBatch part, in PlacedBatch before) =>
        part with { Batch = default, Numbers = default } == before with { Batch = default, Numbers = default }
        && !part.Numbers.IsEmpty && !before.Numbers.IsEmpty && part.Numbers.Span[0] > before.Numbers.Span[^1];

    private static bool IsAscending(ReadOnlySpan<ushort> numbers)
    {
        for (var i = 1; i < numbers.Length; i++)
            if (numbers[i] <= numbers[i - 1]) return false;
        return true;
    }

    /// <summary>Returns whether it is well-formed, within the size limit, and a copy of the end of a span.</summary>
    public bool Fits(ArchiveSpan span)
    {
        var unpacked = 0L;
        for (var i = 0; i < Batches.Count; i++)
        {
            var batch = Batches[i];
            unpacked += batch.Batch.UnpackedLength;
            if (batch.LacksBytes || batch.Batch.UnpackedLength < 0 || !IsAscending(batch.Numbers.Span)) return false;
            if (batch.Position < First || batch.Position > span.Last) return false;
            if (i > 0 && batch.Position <= Batches[i - 1].Position && !Continues(batch, Batches[i - 1])) return false;
        }

        return First >= span.First && First <= span.Last && unpacked <= UnpackedBytesMax;
    }
}
