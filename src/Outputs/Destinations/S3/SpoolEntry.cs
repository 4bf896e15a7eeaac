using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Massif.Storage;

namespace Massif.Outputs.Destinations.S3;

/// <summary>Records that the gateway always delivers together: the events of one batch and one day, or one other record.</summary>
/// <param name="Id">A hash that is the same when they are delivered again, even if another version formats them.</param>
/// <param name="Time">The time of the first record, in nanoseconds since 1970 UTC.</param>
/// <param name="Arrived">When the gateway stored them.</param>
/// <param name="Lines">The records, each followed by a line feed.</param>
internal readonly record struct SpoolEntry(UInt128 Id, long Time, DateTimeOffset Arrived, ReadOnlyMemory<byte> Lines)
{
    public const int HeaderBytes = 40; // CRC-32C of the rest (4), length of the lines (4), Id (16), Time (8), Arrived (8).

    /// <summary>The low bits of an ID. In a batch with several days they number its entries, and the other bits are equal.</summary>
    public const int PartBits = 32;

    /// <summary>Gets the records of an entry that is not stored yet.</summary>
    public IEnumerable<OutputRecord> Records { get; private init; } = [];

    /// <summary>Returns the number of a time's day in UTC.</summary>
    public static long DayOf(long time) => (DateTime.UnixEpoch.Ticks + (time / 100)) / TimeSpan.TicksPerDay;

    /// <summary>Divides a block into entries.</summary>
    public static IEnumerable<SpoolEntry> Of(RecordBlock block, DateTimeOffset now)
    {
        for (var (first, at) = (0, 0); first < block.Count;)
        {
            var (next, length) = (first, 0);
            do length += block[next++].Bytes.Length + 1;
            while (next < block.Count && block[next].Id.IsOfBatch(block[first].Id));
            var identity = FormattableString.Invariant($"{block[first].Id} {block[next - 1].Id} {next - first} {block[first].Time}");
            var (id, day) = (HashOf(identity), DayOf(block[first].Time));
            var records = Enumerable.Range(first, next - first).Select(index => block[index]);
            if (records.All(record => DayOf(record.Time) == day))
            {
                yield return new(id, block[first].Time, now, block.Lines.Slice(at, length)) { Records = records };
            }
            else
            {
                id = id >> PartBits << PartBits;
                foreach (var part in records.GroupBy(record => DayOf(record.Time)))
                    yield return new(id++, part.First().Time, now, RecordBlock.Of([.. part]).Lines) { Records = part };
            }

            (first, at) = (next, at + length);
        }
    }

    /// <summary>Returns 128 bits of the SHA-256 hash of a text.</summary>
    public static UInt128 HashOf(string text) => BinaryPrimitives.ReadUInt128BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    /// <summary>Reads the entries of a file. Afterward its position is the end of the last intact entry.</summary>
    public static IEnumerable<SpoolEntry> ReadAll(FileStream file, long start = 0)
    {
        var (header, size) = (new byte[HeaderBytes], file.Length);
        var end = file.Position = start;
        while (file.ReadAtLeast(header, HeaderBytes, throwOnEndOfStream: false) == HeaderBytes)
        {
            var length = BinaryPrimitives.ReadInt32LittleEndian(header.AsSpan(4));
            if (length <= 0 || length > size - file.Position) break;
            var lines = new byte[length];
            file.ReadExactly(lines);
            if (BinaryPrimitives.ReadUInt32LittleEndian(header) != Checksum(header, lines)) break;
            end = file.Position;
            yield return new(
                BinaryPrimitives.ReadUInt128LittleEndian(header.AsSpan(8)),
                BinaryPrimitives.ReadInt64LittleEndian(header.AsSpan(24)),
                new(BinaryPrimitives.ReadInt64LittleEndian(header.AsSpan(32)), TimeSpan.Zero),
                lines);
        }

        file.Position = end;
    }

    /// <summary>Returns whether the file ends within the entry at its position, as it can after a crash.</summary>
    public static bool IsIncomplete(FileStream file)
    {
        Span<byte> header = stackalloc byte[HeaderBytes];
        return RandomAccess.Read(file.SafeFileHandle, header, file.Position) < HeaderBytes
            || BinaryPrimitives.ReadInt32LittleEndian(header[4..]) > file.Length - file.Position - HeaderBytes;
    }

    /// <summary>Appends the entry to a file.</summary>
    public void WriteTo(Stream file)
    {
        Span<byte> header = stackalloc byte[HeaderBytes];
        BinaryPrimitives.WriteInt32LittleEndian(header[4..], Lines.Length);
        BinaryPrimitives.WriteUInt128LittleEndian(header[8..], Id);
        BinaryPrimitives.WriteInt64LittleEndian(header[24..], Time);
        BinaryPrimitives.WriteInt64LittleEndian(header[32..], Arrived.UtcTicks);
        BinaryPrimitives.WriteUInt32LittleEndian(header, Checksum(header, Lines.Span));
        file.Write(header);
        file.Write(Lines.Span);
    }

    private static uint Checksum(ReadOnlySpan<byte> header, ReadOnlySpan<byte> lines) =>
        Crc32C.Finish(Crc32C.Continue(Crc32C.Continue(Crc32C.Start, header[4..]), lines));
}
