using System.Buffers;
using System.Runtime.InteropServices;
using Massif.Get.Records;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>For each container stream, how many of its next lines are already part of a message that was passed on.</summary>
/// <param name="Stdout">The number for stdout, or <see cref="All"/>.</param>
/// <param name="Stderr">The number for stderr, or <see cref="All"/>.</param>
internal readonly record struct JoinedLines(int Stdout, int Stderr)
{
    /// <summary>The message was cut, so all lines up to the next complete one are skipped.</summary>
    public const int All = -1;

    /// <summary>Returns the number for the stream of a line.</summary>
    public int Of(in ContainerLine line) => line.IsError ? Stderr : Stdout;

    /// <summary>Returns these numbers with another one for the stream of a line.</summary>
    public JoinedLines With(in ContainerLine line, int count) => line.IsError ? this with { Stderr = count } : this with { Stdout = count };
}

/// <summary>A place in the text of a log.</summary>
/// <param name="At">Where the next part begins.</param>
/// <param name="Skips">Whether that is inside a message that was cut.</param>
/// <param name="Joined">The lines after it that were already joined.</param>
/// <param name="Envelope">Where it is in an envelope of records.</param>
internal readonly record struct LogPlace(int At, bool Skips, JoinedLines Joined, EnvelopePlace Envelope = default);

/// <summary>A part of the text of a log.</summary>
/// <param name="Message">Its message, valid until the next part is taken; empty if it has none.</param>
/// <param name="Next">The place after it.</param>
/// <param name="Skipped">How many of its bytes are beyond the message limit.</param>
internal readonly record struct LogPart(ReadOnlyMemory<byte> Message, LogPlace Next, int Skipped = 0)
{
    /// <summary>Gets where the last line of its message ends. That is beyond the next place if container lines were joined.</summary>
    public int End { get; init; } = Next.At;

    /// <summary>Gets whether lines of another container stream lie between those of its message.</summary>
    public bool IsInterleaved { get; init; }
}

/// <summary>Splits the text of a log into messages and envelopes into records, and joins the lines of each container stream.</summary>
/// <remarks>
/// It looks ahead for the rest of a container's message, and skips those lines when it reaches them. So a <see cref="LogPlace"/> is all
/// that has to be saved, even if stdout and stderr are interleaved.
/// </remarks>
/// <param name="bytesMax">The message limit. A longer message is returned with one more byte, which shows that it was cut.</param>
/// <param name="lines">Which lines belong together; null if each is a message.</param>
/// <param name="windowBytes">How far it looks ahead. The caller's buffer must hold this many bytes after the place.</param>
internal sealed class LogSplitter(int bytesMax, LineRule? lines, int windowBytes)
{
    private readonly MessageCutter _cutter = new(bytesMax, lines);
    private readonly ArrayBufferWriter<byte> _joined = new();

    /// <summary>Gets whether the last call of <see cref="TryTake"/> failed because a container's message may continue.</summary>
    public bool AwaitsRest { get; private set; }

    /// <summary>Gets how many continuation lines that message has so far.</summary>
    public int Continuations { get; private set; }

    /// <summary>Finds the next part. False if the text ends before the part does.</summary>
    /// <param name="text">The text that was read.</param>
    /// <param name="place">The place in it.</param>
    /// <param name="end">What is known about the end of the text.</param>
    /// <param name="part">The part.</param>
    public bool TryTake(ReadOnlyMemory<byte> text, LogPlace place, FileEnd end, out LogPart part)
    {
        (part, AwaitsRest, Continuations) = (default, false, 0);
        var bytes = text.Span;
        if (!place.Skips)
        {
            if (!EnvelopeCutter.TryTake(bytes[place.At..], place.Envelope, bytesMax, end == FileEnd.Final, out var record)) return false;
            if (record != default)
            {
                var after = place with { At = place.At + record.End, Envelope = record.Next };
                part = new(text.Slice(place.At, record.Length), after, place.Envelope.Depth > 0 ? record.End : 0);
                return true;
            }
        }

        if (!place.Skips && ContainerLine.CanStart(bytes[place.At..]))
        {
            var isWindowFull = bytes.Length - place.At >= windowBytes;
            if (!TryLine(bytes, place.At, end, out var line, out var next) && !isWindowFull) return false;
            if (ContainerLine.Of(line) is { } first)
            {
                if (place.Joined.Of(first) is not 0 and var left)
                {
                    var joined = place.Joined.With(first, left != JoinedLines.All ? left - 1 : first.IsPartial ? left : 0);
                    part = new(default, new(next, Skips: false, joined), left == JoinedLines.All ? first.TextEnd - first.TextStart : 0);
                    return true;
                }

                if (first.IsPartial || lines is not null)
                {
                    var count = Join(bytes, line, first, next, end, out var isOpen);
                    AwaitsRest = isOpen && !isWindowFull && end is not (FileEnd.Final or FileEnd.Overdue);
                    if (AwaitsRest) return false;
                    var message = _joined.WrittenMemory[..Math.Min(_joined.WrittenCount, bytesMax + 1)];
                    var beyond = first.IsPartial ? 0 : Math.Max(0, line.Length - message.Length);
                    part = new(message, new(next, Skips: false, place.Joined.With(first, count)), beyond);
                    part = WithExtent(part, new(bytes, next, first, end), count);
                    return true;
                }
            }
        }

        if (!_cutter.TryTake(bytes, place.At, place.Skips, end, out var cut)) return false;
        var skipped = place.Skips || cut.Length > bytesMax ? cut.End - place.At - cut.Length : 0;
        part = new(text.Slice(place.At, cut.Length), new(cut.End, cut.Skips, place.Joined), skipped);
        return true;
    }

    private static LogPart WithExtent(in LogPart part, StreamLines stream, int count)
    {
        for (var i = 0; i < count; i++) stream.MoveNext();
        return part with { End = stream.At, IsInterleaved = stream.HasPassedOthers };
    }

    private static bool TryLine(ReadOnlySpan<byte> bytes, int at, FileEnd end, out ReadOnlySpan<byte> line, out int next)
    {
        var length = bytes[at..].IndexOf((byte)'\n');
        var isWhole = length >= 0 || (end == FileEnd.Final && at < bytes.Length);
        next = length < 0 ? bytes.Length : at + length + 1;
        line = !isWhole ? [] : length < 0 ? bytes[at..] : bytes.Slice(at, length);
        if (line.EndsWith("\r"u8)) line = line[..^1];
        return isWhole;
    }

    /// <summary>Writes the joined message, with the wrapper of its first part. Returns how many later lines it contains.</summary>
    private int Join(ReadOnlySpan<byte> bytes, ReadOnlySpan<byte> line, in ContainerLine first, int at, FileEnd end, out bool isOpen)
    {
        _joined.ResetWrittenCount();
        Append(line[..first.TextEnd]);
        if (first.Tag >= 0 && !line[first.Tag..].Contains((byte)' ')) Append(" "u8);
        var suffix = line[first.TextEnd..];
        var stream = new StreamLines(bytes, at, first, end);
        AppendParts(ref stream);
        var (count, isPartial, isCut) = (stream.Count, stream.Current.IsPartial, _joined.WrittenCount > bytesMax);
        isOpen = stream.IsOpen;
        if (lines is not null && !isPartial && !isCut)
        {
            count = AppendContinuations(ref stream, first, bytesMax - suffix.Length, out var mayContinue);
            var isQuiet = end is FileEnd.Quiet or FileEnd.StreamQuiet && !stream.Current.IsPartial && bytes.EndsWith("\n"u8);
            isOpen = mayContinue && !isQuiet;
        }

        if (first.Tag < 0 && _joined.WrittenCount + suffix.Length > bytesMax) CloseCutObject(first.TextStart, suffix);
        else Append(suffix);
        // A line whose rest never came keeps the tag P.
        if (first.Tag >= 0 && (isCut || !isPartial)) MemoryMarshal.AsMemory(_joined.WrittenMemory).Span[first.Tag] = (byte)'F';
        return isCut && isPartial ? JoinedLines.All : count;
    }

    private void AppendParts(ref StreamLines stream)
    {
        while (stream.Current.IsPartial && _joined.WrittenCount <= bytesMax && stream.MoveNext()) Append(stream.Text);
    }

    /// <summary>Appends the whole lines that continue the message and fit. Returns how many lines of the file follow its first.</summary>
    /// <remarks>A line that does not fit begins the next message. Skipping to a first line would lose a stream that has none.</remarks>
    private int AppendContinuations(ref StreamLines stream, in ContainerLine first, int lengthMax, out bool mayContinue)
    {
        var (count, length, isDocker, isOver) = (stream.Count, _joined.WrittenCount, first.Tag < 0, false);
        var mayDescribeWrapper = !IsFirst(first.TextStart, isDocker);
        while (stream.MoveNext())
        {
            // A pattern may include the wrapper. One that only matches the wrapper's time is meant for a time in the text.
            isOver = mayDescribeWrapper && lines!.IsFirst(stream.Line) && !lines.IsFirst(stream.Line[..stream.Current.TextStart]);
            if (!isDocker) Append("\n"u8);
            var start = _joined.WrittenCount;
            Append(stream.Text);
            AppendParts(ref stream);
            var text = _joined.WrittenSpan;
            isOver = isOver || text.Length > lengthMax || (IsFirst(start, isDocker)
                && !lines!.ContinuesTrace(text[first.TextStart..start], text[start..], isDocker ? "\\n"u8 : "\n"u8));
            if (isOver || stream.Current.IsPartial) break;
            (count, Continuations) = (stream.Count, Continuations + 1);
            if (_joined.WrittenCount > start) length = _joined.WrittenCount; // Without trailing empty lines.
        }

        _joined.ResetWrittenCount();
        _joined.Advance(length);
        mayContinue = stream.IsOpen && !isOver;
        return count;
    }

    private bool IsFirst(int start, bool isDocker)
    {
        var text = _joined.WrittenSpan[start..];
        return isDocker ? lines!.IsFirst(ContainerLine.Unescape(text, stackalloc byte[LineRule.BytesMax])) : lines!.IsFirst(text);
    }

    /// <summary>Shortens the text, so that the Docker object stays valid JSON. Spaces fill it up to the length that marks a cut.</summary>
    private void CloseCutObject(int textStart, ReadOnlySpan<byte> suffix)
    {
        var bytes = _joined.WrittenSpan.ToArray();
        var (end, most) = (textStart, Math.Min(bytes.Length - 1, bytesMax - suffix.Length));
        for (var at = textStart; at <= most; at += bytes[at] != '\\' ? 1 : bytes.AsSpan(at).StartsWith("\\u"u8) ? 6 : 2)
        {
            if ((bytes[at] & 0xc0) != 0x80) end = at; // Not inside a UTF-8 character.
        }

        _joined.ResetWrittenCount();
        Append(bytes.AsSpan(0, end));
        Append(suffix);
        while (_joined.WrittenCount <= bytesMax) Append(" "u8);
    }

    private void Append(ReadOnlySpan<byte> bytes) => _joined.Write(bytes[..Math.Min(bytes.Length, bytesMax + 1 - _joined.WrittenCount)]);

    /// <summary>The later lines of one stream, up to the first line in another format.</summary>
    private ref struct StreamLines(ReadOnlySpan<byte> bytes, int at, ContainerLine first, FileEnd end)
    {
        private readonly ReadOnlySpan<byte> _bytes = bytes;

        /// <summary>Gets where the line after the current one begins.</summary>
        public int At { get; private set; } = at;

        public bool HasPassedOthers { get; private set; }

        public ContainerLine Current { get; private set; } = first;

        public ReadOnlySpan<byte> Line { get; private set; }

        public readonly ReadOnlySpan<byte> Text => Line[Current.TextStart..Current.TextEnd];

        public int Count { get; private set; }

        /// <summary>Gets whether the bytes have ended, so that more lines may follow.</summary>
        public bool IsOpen { get; private set; }

        public bool MoveNext()
        {
            while (TryLine(_bytes, At, end, out var line, out var after))
            {
                At = after;
                if (ContainerLine.Of(line) is not { } next || (next.Tag < 0) != (Current.Tag < 0)) return false;
                HasPassedOthers |= next.IsError != Current.IsError;
                if (next.IsError != Current.IsError) continue;
                Line = line;
                (Current, Count) = (next, Count + 1);
                return true;
            }

            IsOpen = true;
            return false;
        }
    }
}
