using System.Text;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>What is known about the end of the bytes that were read from a file.</summary>
internal enum FileEnd : byte
{
    /// <summary>More can follow at any time.</summary>
    Open,

    /// <summary>Nothing has followed for a while, so a message with several lines is probably complete.</summary>
    Quiet,

    /// <summary>More can follow, but the container stream of the next message has been quiet for a while.</summary>
    StreamQuiet,

    /// <summary>More can follow, but the rest of a partial container line has been missing for too long.</summary>
    Overdue,

    /// <summary>Nothing will follow.</summary>
    Final,
}

/// <summary>A part of a file: a message, or bytes without one.</summary>
/// <param name="Length">The bytes of the message, without the line break at its end; 0 if there is none.</param>
/// <param name="End">Where the next part begins.</param>
/// <param name="Skips">Whether the next part begins inside a message that was cut; its rest is skipped.</param>
internal readonly record struct FilePart(int Length, int End, bool Skips);

/// <summary>Finds the messages in the bytes of a file: one for each line, or several lines together.</summary>
/// <remarks>
/// It is a function of the bytes, so the position of a file is all that has to be kept. An incomplete message is read again when more of it
/// is there.
/// </remarks>
/// <param name="bytesMax">The largest message in bytes. Of a longer one, one more byte is taken, which shows that it was longer.</param>
/// <param name="lines">Which lines belong together; null if each is a message.</param>
internal sealed class MessageCutter(int bytesMax, LineRule? lines)
{
    /// <summary>How far it looks ahead for the end of a message, in bytes of text.</summary>
    public const int WindowBytes = (2 * MessageLimit.MaxBytes) - 4; // A converted character may not fit at the end.

    // A message with more blank lines than this beyond its limit is too long. Otherwise one that never ends could fill the buffer.
    private const int BlankBytesMax = 4 * 1024;

    // So many NUL bytes inside a line are a hole that a crash has left, and end the line. Fewer are part of the text.
    private static readonly byte[] Hole = new byte[64];

    /// <summary>Finds the next part.</summary>
    /// <param name="bytes">The bytes that were read.</param>
    /// <param name="at">Where the part begins; there may be earlier bytes before it.</param>
    /// <param name="skips">Whether it begins inside a message that was cut.</param>
    /// <param name="end">What is known about the end of the bytes.</param>
    /// <param name="part">The part.</param>
    /// <returns>False if the bytes end before the part does.</returns>
    public bool TryTake(ReadOnlySpan<byte> bytes, int at, bool skips, FileEnd end, out FilePart part)
    {
        part = default;
        if (at == bytes.Length) return false;
        if (skips) return TrySkip(bytes, at, end, out part);
        if (bytes[at] == 0) return TrySkipHole(bytes, at, end, out part);
        if (bytes[at..].StartsWith(Encoding.UTF8.Preamble)) // At any line, because files get concatenated.
        {
            part = new(0, at + Encoding.UTF8.Preamble.Length, Skips: false);
            return true;
        }

        var next = EndOfMessage(bytes, at, end, out var known);
        if (next < 0 && LengthOf(bytes[at..known]) > bytesMax)
        {
            part = new(bytesMax + 1, at + bytesMax + 1, Skips: true);
            return true;
        }

        if (next < 0 && !IsComplete(bytes[at..], end)) return false;
        if (next < 0) next = bytes.Length;
        part = new(LengthOf(bytes[at..next]), next, Skips: false);
        return true;
    }

    /// <summary>NUL bytes at the end of a file stay unread, because some programs preallocate space and overwrite it later.</summary>
    private static bool TrySkipHole(ReadOnlySpan<byte> bytes, int at, FileEnd end, out FilePart part)
    {
        var length = bytes[at..].IndexOfAnyExcept((byte)0);
        part = new(0, length < 0 ? bytes.Length : at + length, Skips: false);
        return length >= 0 || end == FileEnd.Final || bytes.Length - at >= WindowBytes;
    }

    /// <summary>Returns the bytes of a message without the line breaks at its end; one more than the limit if it is too long.</summary>
    private int LengthOf(ReadOnlySpan<byte> message) =>
        message.Length > bytesMax + BlankBytesMax ? bytesMax + 1 : Math.Min(WithoutLineBreaks(message).Length, bytesMax + 1);

    private static ReadOnlySpan<byte> WithoutLineBreaks(ReadOnlySpan<byte> message)
    {
        while (message.EndsWith("\n"u8)) message = message[..^(message.EndsWith("\r\n"u8) ? 2 : 1)];
        return message;
    }

    private bool IsComplete(ReadOnlySpan<byte> message, FileEnd end) =>
        end == FileEnd.Final || (end == FileEnd.Quiet && lines is not null && message.EndsWith("\n"u8));

    /// <summary>Returns where the next message begins; -1 if that is not known yet.</summary>
    /// <param name="bytes">The bytes that were read.</param>
    /// <param name="at">Where the message begins.</param>
    /// <param name="end">What is known about the end of the bytes.</param>
    /// <param name="known">Up to where the bytes surely belong to the message.</param>
    private int EndOfMessage(ReadOnlySpan<byte> bytes, int at, FileEnd end, out int known)
    {
        var next = EndOfLine(bytes, at);
        while (lines is not null && next >= 0)
        {
            known = next;
            if (lines.Begins(bytes[next..], end) is not { } begins) return -1;
            if (begins) return next;
            next = EndOfLine(bytes, next);
        }

        known = next < 0 ? bytes.Length : next;
        return next;
    }

    private bool TrySkip(ReadOnlySpan<byte> bytes, int at, FileEnd end, out FilePart part)
    {
        var next = at > 0 && bytes[at - 1] == '\n' ? at : EndOfLine(bytes, at);
        bool? begins = lines is null ? true : null;
        while (lines is not null && next >= 0 && (begins = lines.Begins(bytes[next..], end)) == false) next = EndOfLine(bytes, next);
        var isOver = next >= 0 && begins == true;
        part = new(0, next < 0 ? bytes.Length : next, !isOver);
        return isOver || part.End > at;
    }

    private static int EndOfLine(ReadOnlySpan<byte> bytes, int at)
    {
        var length = bytes[at..].IndexOf((byte)'\n');
        var hole = (length < 0 ? bytes[at..] : bytes.Slice(at, length)).IndexOf(Hole);
        return hole >= 0 ? at + hole : length < 0 ? -1 : at + length + 1;
    }
}
