using System.Buffers;
using System.Buffers.Binary;
using System.Text;

namespace Massif.Mis.Edge.Inputs.Journal;

/// <summary>Reads the Journal Export Format of systemd.</summary>
/// <remarks>
/// An entry has one field per line, <c>NAME=text</c>, and ends with an empty line. A value that is no plain text follows the line with the
/// name: its length in 8 bytes, little endian, then the value, then a line break. Values are cut, so one entry needs little memory.
/// </remarks>
/// <param name="messageBytesMax">The largest message in bytes. Of a longer one, one byte more is kept, to show that it was longer.</param>
internal sealed class JournalExport(int messageBytesMax)
{
    private const int OtherBytesMax = 1024;

    private readonly ArrayBufferWriter<byte> _name = new();
    private readonly ArrayBufferWriter<byte> _value = new();
    private readonly byte[] _length = new byte[sizeof(ulong)];
    private Dictionary<string, byte[]> _fields = new(StringComparer.Ordinal);
    private Part _part;
    private int _lengthRead;
    private ulong _left;

    private enum Part : byte
    {
        Name,
        Text,
        Length,
        Binary,
        LineBreak,
    }

    private int ValueBytesMax => _name.WrittenSpan.SequenceEqual("MESSAGE"u8) ? messageBytesMax + 1 : OtherBytesMax;

    /// <summary>Reads to the end of the next entry, or to the end of the bytes.</summary>
    /// <param name="bytes">The next bytes; those that were read are removed.</param>
    /// <param name="entry">The fields of the entry; null if more bytes are needed.</param>
    public bool TryRead(ref ReadOnlySpan<byte> bytes, out IReadOnlyDictionary<string, byte[]>? entry)
    {
        entry = null;
        while (!bytes.IsEmpty && entry is null)
        {
            switch (_part)
            {
                case Part.Name: entry = ReadName(ref bytes); break;
                case Part.Text: ReadText(ref bytes); break;
                case Part.Length: ReadLength(ref bytes); break;
                case Part.Binary: ReadBinary(ref bytes); break;
                default:
                    bytes = bytes[1..];
                    EndField();
                    break;
            }
        }

        return entry is not null;
    }

    private Dictionary<string, byte[]>? ReadName(ref ReadOnlySpan<byte> bytes)
    {
        var end = bytes.IndexOfAny((byte)'=', (byte)'\n');
        Add(_name, end < 0 ? bytes : bytes[..end], OtherBytesMax);
        if (end < 0)
        {
            bytes = default;
            return null;
        }

        var isText = bytes[end] == '=';
        bytes = bytes[(end + 1)..];
        if (!isText && _name.WrittenCount == 0)
        {
            if (_fields.Count == 0) return null;
            (var entry, _fields) = (_fields, new(StringComparer.Ordinal));
            return entry;
        }

        (_part, _lengthRead) = (isText ? Part.Text : Part.Length, 0);
        return null;
    }

    private void ReadText(ref ReadOnlySpan<byte> bytes)
    {
        var end = bytes.IndexOf((byte)'\n');
        Add(_value, end < 0 ? bytes : bytes[..end], ValueBytesMax);
        bytes = end < 0 ? default : bytes[(end + 1)..];
        if (end >= 0) EndField();
    }

    private void ReadLength(ref ReadOnlySpan<byte> bytes)
    {
        _length[_lengthRead++] = bytes[0];
        bytes = bytes[1..];
        if (_lengthRead < _length.Length) return;
        _left = BinaryPrimitives.ReadUInt64LittleEndian(_length);
        _part = _left == 0 ? Part.LineBreak : Part.Binary;
    }

    private void ReadBinary(ref ReadOnlySpan<byte> bytes)
    {
        var taken = (int)Math.Min((ulong)bytes.Length, _left);
        Add(_value, bytes[..taken], ValueBytesMax);
        bytes = bytes[taken..];
        _left -= (ulong)taken;
        if (_left == 0) _part = Part.LineBreak;
    }

    /// <summary>A field can have several values. The first one counts.</summary>
    private void EndField()
    {
        _fields.TryAdd(Encoding.ASCII.GetString(_name.WrittenSpan), _value.WrittenSpan.ToArray());
        _name.ResetWrittenCount();
        _value.ResetWrittenCount();
        _part = Part.Name;
    }

    private static void Add(ArrayBufferWriter<byte> writer, ReadOnlySpan<byte> bytes, int most) =>
        writer.Write(bytes[..Math.Min(bytes.Length, most - writer.WrittenCount)]);
}
