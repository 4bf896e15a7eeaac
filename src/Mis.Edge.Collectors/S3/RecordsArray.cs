using System.Buffers;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>Splits a text of the form <c>{"Records":[...]}</c>, or several of them, without holding it in memory.</summary>
/// <remarks>It follows only brackets and strings, so a record that is too long or invalid does not cost those after it.</remarks>
/// <param name="text">The text.</param>
/// <param name="bytesMax">The longest record. Of a longer one, one more byte is returned, which shows that it was cut.</param>
internal sealed class RecordsArray(PeekStream text, int bytesMax)
{
    private const int OpeningBytesMax = 256;

    private readonly ArrayBufferWriter<byte> _record = new();
    private bool _isInArray;
    private bool _isInString;
    private bool _isEscaped;
    private long _depth;

    private static ReadOnlySpan<byte> Blanks => " \t\r\n"u8;

    /// <summary>Returns whether a text continues with such an array. It consumes nothing.</summary>
    public static bool Begins(PeekStream text) => OpeningLength(text) > 0;

    /// <summary>Returns the next record, which is valid until the next call. False at the end.</summary>
    /// <exception cref="LogFileException">The text is truncated, or has something else than records.</exception>
    public bool TryRead(out ReadOnlyMemory<byte> record)
    {
        record = default;
        while (true)
        {
            var next = SkipWhile(_isInArray ? " \t\r\n,"u8 : " \t\r\n}"u8);
            if (next < 0) return _isInArray ? throw Truncated() : false;
            if (_isInArray && next == '{') break;
            var length = !_isInArray ? OpeningLength(text) : next == ']' ? 1 : 0;
            if (length == 0) throw new LogFileException("", $"is corrupt: it has something else than records at byte {text.Position}");
            text.Skip(length);
            _isInArray = !_isInArray;
        }

        record = TakeObject();
        return true;
    }

    private static LogFileException Truncated() => new("", "is truncated: it ends inside its list of records");

    private static int OpeningLength(PeekStream text)
    {
        var start = text.Peek(OpeningBytesMax);
        start = start[..Math.Min(start.Length, OpeningBytesMax)];
        var rest = start.StartsWith("\uFEFF"u8) ? start[3..] : start;
        var isOpening = Take(ref rest, "{"u8) && Take(ref rest, "\"Records\""u8) && Take(ref rest, ":"u8) && Take(ref rest, "["u8);
        return isOpening ? start.Length - rest.Length : 0;

        static bool Take(ref ReadOnlySpan<byte> rest, ReadOnlySpan<byte> token)
        {
            rest = rest.TrimStart(Blanks);
            if (!rest.StartsWith(token)) return false;
            rest = rest[token.Length..];
            return true;
        }
    }

    /// <summary>Returns the first other byte, without consuming it; -1 at the end.</summary>
    private int SkipWhile(ReadOnlySpan<byte> skipped)
    {
        for (var bytes = text.Peek(1); !bytes.IsEmpty; bytes = text.Peek(1))
        {
            var other = bytes.IndexOfAnyExcept(skipped);
            text.Skip(other < 0 ? bytes.Length : other);
            if (other >= 0) return bytes[other];
        }

        return -1;
    }

    private ReadOnlyMemory<byte> TakeObject()
    {
        _record.ResetWrittenCount();
        do
        {
            var bytes = text.Peek(1);
            if (bytes.IsEmpty) throw Truncated();
            var length = Follow(bytes);
            _record.Write(bytes[..Math.Min(length, bytesMax + 1 - _record.WrittenCount)]);
            text.Skip(length);
        }
        while (_depth > 0);

        return _record.WrittenMemory;
    }

    /// <summary>Returns how many of some bytes belong to the current object.</summary>
    private int Follow(ReadOnlySpan<byte> bytes)
    {
        for (var i = 0; i < bytes.Length; i++)
        {
            if (_isEscaped) _isEscaped = false;
            else if (bytes[i] == '"') _isInString = !_isInString;
            else if (_isInString) _isEscaped = bytes[i] == '\\';
            else if (bytes[i] == '{') _depth++;
            else if (bytes[i] == '}' && --_depth == 0) return i + 1;
        }

        return bytes.Length;
    }
}
