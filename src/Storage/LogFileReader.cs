namespace Massif.Storage;

/// <summary>Reads durable records of a <see cref="RecordLog"/> on any thread, while its owner appends and deletes.</summary>
/// <param name="disk">The directory.</param>
/// <param name="name">The name of the log.</param>
public sealed class LogFileReader(IDisk disk, string name)
{
    /// <summary>Returns the body of a record; null if it is deleted, corrupt or beyond the end of its file.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public byte[]? Read(RecordAddress address, out byte kind) =>
        Read(LogFileFormat.FileName(name, address.FileIndex), address, out kind, out var body) is null ? body : null;

    /// <summary>Returns the intact records from an address on that fit into one read; none if the first one does not.</summary>
    /// <exception cref="IOException">The disk cannot be read.</exception>
    public IEnumerable<(byte Kind, ReadOnlyMemory<byte> Body)> ReadRun(RecordAddress address, int bytes)
    {
        var buffer = GC.AllocateUninitializedArray<byte>(bytes);
        ReadOnlyMemory<byte> rest = buffer.AsMemory(0, ReadFully(LogFileFormat.FileName(name, address.FileIndex), address.Offset, buffer));
        while (rest.Length >= LogFileFormat.RecordHeaderBytes
            && LogFileFormat.TryReadRecordHeader(rest.Span[..LogFileFormat.RecordHeaderBytes], address, out var header)
            && header.BodyBytes <= rest.Length - LogFileFormat.RecordHeaderBytes)
        {
            var body = rest.Slice(LogFileFormat.RecordHeaderBytes, header.BodyBytes);
            if (Crc32C.Of(body.Span) != header.CheckOfBody) yield break;
            yield return (header.Kind, body);
            (rest, address) = (rest[(LogFileFormat.RecordHeaderBytes + body.Length)..], RecordLog.After(address, body.Length));
        }
    }

    /// <summary>Reads and checks a record. Returns what is corrupt, and how many bytes; null if it is intact.</summary>
    internal (string Reason, int Bytes)? Read(string file, RecordAddress address, out byte kind, out byte[] body)
    {
        (kind, body) = (0, []);
        Span<byte> bytes = stackalloc byte[LogFileFormat.RecordHeaderBytes];
        var read = ReadFully(file, address.Offset, bytes);
        if (!LogFileFormat.TryReadRecordHeader(bytes[..read], address, out var header)) return ("Corrupt record header", read);

        var found = new byte[header.BodyBytes];
        read = ReadFully(file, address.Offset + LogFileFormat.RecordHeaderBytes, found);
        if (read != found.Length || Crc32C.Of(found) != header.CheckOfBody) return ("Corrupt record body", bytes.Length + read);

        (kind, body) = (header.Kind, found);
        return null;
    }

    internal int ReadFully(string file, long offset, Span<byte> destination)
    {
        var got = 0;
        while (got < destination.Length)
        {
            var read = disk.Read(file, offset + got, destination[got..]);
            if (read == 0) break;
            got += read;
        }

        return got;
    }
}
