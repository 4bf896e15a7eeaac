using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Kernel;

/// <summary>
/// Encodes and decodes small journal records. A record that cannot be decoded although its checksum is valid is an error.
/// </summary>
internal static class RecordFormat
{
    /// <summary>Writes the fields of a record.</summary>
    public delegate void Writing<T>(ref WireWriter writer, in T value);

    /// <summary>Returns the encoded record; <paramref name="most"/> is its largest length in bytes.</summary>
    public static byte[] Encode<T>(int most, in T value, Writing<T> write)
    {
        Span<byte> buffer = stackalloc byte[most];
        var writer = new WireWriter(buffer);
        write(ref writer, value);
        return buffer[..writer.Written].ToArray();
    }

    /// <summary>Writes the address of a record, in 12 bytes.</summary>
    public static void Write(ref WireWriter writer, RecordAddress address)
    {
        writer.Int64(address.FileIndex);
        writer.UInt32((uint)address.Offset);
    }

    /// <summary>Reads the address of a record.</summary>
    public static RecordAddress ReadAddress(ref WireReader reader) => new(reader.Int64(), (int)reader.UInt32());

    /// <summary>Returns the value if the whole record was read.</summary>
    /// <exception cref="StorageFormatException">The record is too short or too long.</exception>
    public static T Checked<T>(in WireReader reader, T value) => reader.OkAndEmpty
        ? value
        : throw new StorageFormatException("A journal record has a valid checksum but an unsupported format version.");
}
