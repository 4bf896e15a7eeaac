using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using System.Text.Unicode;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>Converts a piece of a file to UTF-8 with LF, and maps offsets in the result back to the file.</summary>
/// <param name="capacity">The most bytes of text.</param>
internal sealed class ConvertedText(int capacity)
{
    /// <summary>Where the converted text begins. The byte before it tells whether the piece follows a line break.</summary>
    public const int Start = 1;

    private byte[]? _text; // Most inputs never need it.
    private int _from;
    private bool _isUtf16;
    private (int At, int RawBytes) _mapped; // The last offset that was mapped, so that the text is walked only once.

    /// <summary>Converts the bytes after an offset. An incomplete character at the end is left for the next call.</summary>
    /// <param name="raw">Bytes of the file.</param>
    /// <param name="start">Where the piece begins in them.</param>
    /// <param name="isOdd">Whether that is an odd offset in the file, because the bytes before it were read as UTF-8.</param>
    /// <param name="form">The form of the file.</param>
    /// <param name="isWhole">Whether all bytes fit.</param>
    public ReadOnlyMemory<byte> Convert(ReadOnlySpan<byte> raw, int start, bool isOdd, in TextForm form, out bool isWhole)
    {
        _text ??= new byte[Start + capacity];
        var isBigEndian = Encoding.BigEndianUnicode.Equals(form.Utf16);
        (_isUtf16, _from, _mapped) = (form.Utf16 is not null, start, (Start, 0));
        if (_isUtf16 && isOdd) _from = isBigEndian ? start - 1 : Math.Min(start + 1, raw.Length);
        var before = _from - (_isUtf16 && !isBigEndian ? 2 : 1);
        _text[0] = before < 0 ? (byte)'\n' : raw[before];
        var length = Math.Min(raw.Length - _from, capacity);
        isWhole = _from + length == raw.Length;
        if (_isUtf16)
        {
            var units = MemoryMarshal.Cast<byte, ushort>(raw[_from..]).ToArray();
            if (isBigEndian == BitConverter.IsLittleEndian) BinaryPrimitives.ReverseEndianness(units, units);
            var characters = MemoryMarshal.Cast<ushort, char>(units.AsSpan());
            var status = Utf8.FromUtf16(characters, _text.AsSpan(Start), out _, out length, isFinalBlock: false);
            isWhole = status != System.Buffers.OperationStatus.DestinationTooSmall;
        }
        else
        {
            raw.Slice(_from, length).CopyTo(_text.AsSpan(Start));
        }

        if (form.IsCrOnly) _text.AsSpan(0, Start + length).Replace((byte)'\r', (byte)'\n');
        return _text.AsMemory(0, Start + length);
    }

    /// <summary>Returns the offset in the raw bytes that corresponds to an offset in the last converted text.</summary>
    public int RawOffsetOf(int at)
    {
        if (!_isUtf16) return _from + at - Start;
        var (from, bytes) = at < _mapped.At ? (Start, 0) : _mapped;
        foreach (var one in _text.AsSpan(from, at - from)) bytes += one >= 0xf0 ? 4 : (one & 0xc0) == 0x80 ? 0 : 2;
        _mapped = (at, bytes);
        return _from + bytes;
    }
}
