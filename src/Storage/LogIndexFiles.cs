using System.Buffers.Binary;
using System.Globalization;

namespace Massif.Storage;

/// <summary>The index files of a <see cref="RecordLog"/>. Index N holds what the owner has derived from all files before N.</summary>
/// <remarks>
/// An index is only a shortcut, so it may be deleted at any time. It names the last record that it covers, which tells it from the index
/// of an earlier log with the same name, and from one whose last file has grown. All numbers are little-endian.
/// <code>
///  0  u32 CRC-32C of the rest      8  u32 offset of the last record in file N - 1      16  the owner's bytes
///  4  u32 the owner's layout      12  u32 check value of that record's body
/// </code>
/// </remarks>
/// <param name="disk">The directory.</param>
/// <param name="name">The name of the log.</param>
/// <param name="layout">Changes whenever the owner's bytes get another meaning.</param>
public sealed class LogIndexFiles(IDisk disk, string name, uint layout)
{
    private const string Prefix = "index_";
    private const int HeaderBytes = 16;
    private const int Digits = 16;
    private const int BytesMax = 1024 * 1024 * 1024;

    /// <summary>Deletes the indexes of logs that have no files, because a release without indexes or an operator removed them.</summary>
    public static void DeleteOrphans(IDisk disk)
    {
        var files = disk.Files;
        var logs = files.Select(file => file.Split('-')[0]).ToHashSet(StringComparer.Ordinal);
        foreach (var file in files)
            if (LogOf(file) is { } log && !logs.Contains(log)) disk.Delete(file);
    }

    /// <summary>Returns the owner's bytes of an index; null if it is missing, damaged or stale. Only for the start.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public ReadOnlyMemory<byte>? Read(long before)
    {
        var length = disk.LengthOf(FileOf(before));
        if (length is < HeaderBytes or > BytesMax) return null;
        var (reader, bytes) = (new LogFileReader(disk, name), new byte[length]);
        if (reader.ReadFully(FileOf(before), 0, bytes) < length || Field(0) != Crc32C.Of(bytes.AsSpan(4))) return null;
        if (Field(4) != layout) return null;

        var last = new RecordAddress(before - 1, (int)Field(8));
        if (reader.Read(last, out _) is not { } body || Crc32C.Of(body) != Field(12)) return null;
        if (RecordLog.After(last, body.Length).Offset != disk.LengthOf(LogFileFormat.FileName(name, last.FileIndex))) return null;
        return bytes.AsMemory(HeaderBytes);

        uint Field(int offset) => BinaryPrimitives.ReadUInt32LittleEndian(bytes.AsSpan(offset));
    }

    /// <summary>Writes an index, whose bytes must not change afterwards. The log must have written or scanned file N - 1.</summary>
    public void Write(RecordLog log, long before, ReadOnlyMemory<byte> bytes)
    {
        if (log.LastRecordOf(before - 1) is not var (offset, check)) return;
        var header = new byte[HeaderBytes];
        BinaryPrimitives.WriteUInt32LittleEndian(header.AsSpan(4), layout);
        BinaryPrimitives.WriteInt32LittleEndian(header.AsSpan(8), offset);
        BinaryPrimitives.WriteUInt32LittleEndian(header.AsSpan(12), check);
        var crc = Crc32C.Continue(Crc32C.Continue(Crc32C.Start, header.AsSpan(4)), bytes.Span);
        BinaryPrimitives.WriteUInt32LittleEndian(header, Crc32C.Finish(crc));
        disk.Delete(FileOf(before));
        disk.Append(FileOf(before), header);
        if (!bytes.IsEmpty) disk.Append(FileOf(before), bytes);
    }

    /// <summary>Deletes all indexes except the given ones.</summary>
    public void KeepOnly(params long[] kept)
    {
        foreach (var file in disk.Files)
            if (LogOf(file) == name && !kept.Any(before => FileOf(before) == file)) disk.Delete(file);
    }

    private static string? LogOf(string file) =>
        file.Length > Prefix.Length + Digits + 1 && file.StartsWith(Prefix, StringComparison.Ordinal) && file[^(Digits + 1)] == '_'
            ? file[Prefix.Length..^(Digits + 1)]
            : null;

    private string FileOf(long before) => string.Create(CultureInfo.InvariantCulture, $"{Prefix}{name}_{before:x16}");
}
