using System.Buffers.Binary;
using Massif.Contracts;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Replicated.Feeds;

/// <summary>One entry of the feed: a batch, an alarm, a decision or a fault.</summary>
/// <param name="Head">The head of the whole entry as an item of an output.</param>
/// <param name="Events">How many events the batch has; 0 for others.</param>
/// <param name="Data">
/// The bytes of anything but a batch, which is in the journal. For a batch with messages for subscribers, one bit for each event.
/// A second such bitmap follows if the cores refused to retain any.
/// </param>
public readonly record struct FeedEntry(OutputItemHead Head, int Events, ReadOnlyMemory<byte> Data)
{
    /// <summary>Returns whether a reader of this content has to look at it.</summary>
    public bool IsFor(OutputContent content) => Head.Kind != OutputItemKind.Frontier && content == Head.Kind switch
    {
        OutputItemKind.Alarm => OutputContent.Alarms,
        OutputItemKind.Decision => OutputContent.Changes,
        OutputItemKind.Fault => OutputContent.Evidence,
        OutputItemKind.Incident => OutputContent.Incidents,
        _ => content == OutputContent.Gaps ? OutputContent.Gaps : OutputContent.Events, // A batch can have both.
    };
}

/// <summary>A link of the feed's hash chain, which names a record. The default precedes the first record of the chain.</summary>
/// <param name="Epoch">The epoch that ordered the record.</param>
/// <param name="Digest">The hash of the record's bytes, which include the link before it.</param>
public readonly record struct FeedLink(uint Epoch, Digest Digest)
{
    internal const int Length = sizeof(uint) + Digest.Length;

    internal static FeedLink Read(ReadOnlySpan<byte> bytes) =>
        new(BinaryPrimitives.ReadUInt32LittleEndian(bytes), Digest.Read(bytes[sizeof(uint)..]));

    internal byte[] ToBytes()
    {
        var bytes = new byte[Length];
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, Epoch);
        Digest.Write(bytes.AsSpan(sizeof(uint)));
        return bytes;
    }
}

/// <summary>Entries of the feed in a row, from one cut: what the log of the feed stores as one record.</summary>
/// <param name="First">The position of the first entry.</param>
/// <param name="EventsBefore">How many events all entries before it have.</param>
/// <param name="Entries">The entries, at least one.</param>
public sealed record FeedRecord(ulong First, long EventsBefore, IReadOnlyList<FeedEntry> Entries)
{
    private const int HeadBytes = 8 + 8 + 4;
    private const int EntryBytes = 2 + 4; // Behind its head.

    /// <summary>Gets the link to the record before it; null below feature level 3.</summary>
    public FeedLink? Previous { get; init; }

    /// <summary>Gets the position of the last entry.</summary>
    public ulong Last => First + (ulong)Entries.Count - 1;

    /// <summary>Gets the entry at a position of this record.</summary>
    public FeedEntry this[ulong position] => Entries[(int)(position - First)];

    /// <summary>Returns how many events are before a position of this record, since the domain began.</summary>
    public long CountEvents(ulong position) => EventsBefore + Entries.Take((int)(position - First)).Sum(entry => entry.Events);

    /// <summary>Returns the bytes of the record.</summary>
    public byte[] ToBytes()
    {
        var link = Previous?.ToBytes() ?? [];
        var bytes = new byte[HeadBytes + Entries.Sum(entry => entry.Head.Length + EntryBytes + entry.Data.Length) + link.Length];
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, First);
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(8), EventsBefore);
        BinaryPrimitives.WriteInt32LittleEndian(bytes.AsSpan(16), Entries.Count);
        var rest = bytes.AsSpan(HeadBytes);
        foreach (var entry in Entries)
        {
            entry.Head.Write(rest);
            rest = rest[entry.Head.Length..];
            BinaryPrimitives.WriteUInt16LittleEndian(rest, (ushort)entry.Events);
            BinaryPrimitives.WriteInt32LittleEndian(rest[2..], entry.Data.Length);
            entry.Data.Span.CopyTo(rest[EntryBytes..]);
            rest = rest[(EntryBytes + entry.Data.Length)..];
        }

        link.CopyTo(rest);
        return bytes;
    }

    /// <summary>Reads what <see cref="ToBytes"/> wrote; the log has checked that the bytes did not change.</summary>
    public static FeedRecord Read(ReadOnlySpan<byte> bytes)
    {
        var entries = new FeedEntry[BinaryPrimitives.ReadInt32LittleEndian(bytes[16..])];
        var rest = bytes[HeadBytes..];
        for (var i = 0; i < entries.Length; i++)
        {
            if (!OutputItemHead.TryRead(rest, out var head)) throw new FormatException("The feed has an unknown entry.");
            rest = rest[head.Length..];
            var length = BinaryPrimitives.ReadInt32LittleEndian(rest[2..]);
            entries[i] = new(head, BinaryPrimitives.ReadUInt16LittleEndian(rest), rest.Slice(EntryBytes, length).ToArray());
            rest = rest[(EntryBytes + length)..];
        }

        var previous = rest.IsEmpty ? default(FeedLink?) : FeedLink.Read(rest);
        return new(FirstOf(bytes), BinaryPrimitives.ReadInt64LittleEndian(bytes[8..]), entries) { Previous = previous };
    }

    /// <summary>Returns the position of the first entry without reading the others.</summary>
    public static ulong FirstOf(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadUInt64LittleEndian(bytes);
}
