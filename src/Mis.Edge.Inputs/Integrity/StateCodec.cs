using System.Security.Cryptography;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>The form of the input's files: a version, the contents, and the SHA-256 digest of both.</summary>
internal static class StateCodec
{
    private const byte Version = 1;

    public static ReadOnlySpan<byte> Encode(Action<BinaryWriter> write)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        writer.Write(Version);
        write(writer);
        writer.Write(SHA256.HashData(bytes.GetBuffer().AsSpan(0, (int)bytes.Length)));
        return bytes.GetBuffer().AsSpan(0, (int)bytes.Length);
    }

    /// <summary>Returns null if the bytes are damaged or of another version.</summary>
    public static T? Decode<T>(byte[] bytes, Func<BinaryReader, T> read)
        where T : class
    {
        var length = bytes.Length - SHA256.HashSizeInBytes;
        if (length < 1 || bytes[0] != Version || !bytes.AsSpan(length).SequenceEqual(SHA256.HashData(bytes.AsSpan(0, length)))) return null;
        using var reader = new BinaryReader(new MemoryStream(bytes, 1, length - 1));
        return read(reader);
    }

    public static void WriteList<T>(this BinaryWriter writer, IReadOnlyCollection<T> items, Action<T> write)
    {
        writer.Write7BitEncodedInt(items.Count);
        foreach (var item in items) write(item);
    }

    public static List<T> ReadList<T>(this BinaryReader reader, Func<T> read) =>
        [.. Enumerable.Range(0, reader.Read7BitEncodedInt()).Select(_ => read())];

    public static void WriteBlock(this BinaryWriter writer, byte[] bytes)
    {
        writer.Write7BitEncodedInt(bytes.Length);
        writer.Write(bytes);
    }

    public static byte[] ReadBlock(this BinaryReader reader) => reader.ReadBytes(reader.Read7BitEncodedInt());

    public static void WriteText(this BinaryWriter writer, string text) => writer.WriteBlock(RawText.Encode(text));

    public static string ReadText(this BinaryReader reader) => RawText.Decode(reader.ReadBlock());

    public static void WriteEntry(this BinaryWriter writer, FileEntry entry)
    {
        writer.WriteText(entry.Path);
        writer.Write(entry.Mode);
        writer.Write(entry.Owner);
        writer.Write(entry.Group);
        writer.Write(entry.Stamp.Inode);
        writer.Write(entry.Stamp.Bytes);
        writer.Write(entry.Stamp.Modified);
        writer.Write(entry.Stamp.Changed);
        writer.Write(entry.Digest);
        writer.WriteText(entry.Target);
        writer.Write(entry.IsFresh);
    }

    public static FileEntry ReadEntry(this BinaryReader reader)
    {
        var (path, mode, owner, group) = (reader.ReadText(), reader.ReadUInt16(), reader.ReadUInt32(), reader.ReadUInt32());
        var stamp = new FileStamp(reader.ReadUInt64(), reader.ReadInt64(), reader.ReadInt64(), reader.ReadInt64());
        var (digest, target, isFresh) = (reader.ReadString(), reader.ReadText(), reader.ReadBoolean());
        return new(path, mode, owner, group, stamp) { Digest = digest, Target = target, IsFresh = isFresh };
    }
}
