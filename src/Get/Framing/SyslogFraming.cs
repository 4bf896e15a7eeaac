using System.Buffers;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Framing;

/// <summary>
/// Cuts the byte stream of one connection into syslog messages. Both framings of RFC 6587 are supported, and the choice is made for
/// each frame. If a frame begins with a length, a space and a PRI, it uses octet counting (section 3.4.1). Otherwise it ends at the
/// next LF, or at the next NUL before a PRI (section 3.4.2). Any other NUL is part of the message.
/// </summary>
/// <remarks>
/// Usage: call <see cref="Push"/> with a chunk, then <see cref="TryRead"/> until it returns false, and repeat. When the connection
/// ends, call <see cref="End"/> and read again. The memory is limited to one frame and one chunk, and grows only with received data.
/// <see cref="Compact"/> releases unused memory. Bytes that are not part of any frame are counted in <see cref="DiscardedBytes"/>.
/// A message that is an envelope, of whatever size, gives one frame for each of its records.
/// </remarks>
/// <param name="limit">Largest frame in bytes; a longer one is cut there and flagged.</param>
/// <param name="overTls">Whether the connection uses TLS, for which RFC 5425 section 4.3 allows only octet counting.</param>
public sealed class SyslogFraming(int limit, bool overTls) : IMessageFraming
{
    /// <summary>
    /// Largest accepted length prefix, 16 MiB. Bytes beyond the limit of a frame are skipped up to this length, so that the next
    /// frame is found. A larger number is a framing error.
    /// </summary>
    public const int CountMax = 16 * 1024 * 1024;

    private static readonly SearchValues<byte> ResyncStarts = SearchValues.Create("\n123456789"u8);

    private readonly ReceivedBytes _received = new();
    private MessageRecords? _records; // Of the last message, until all are read.
    private int _scanned;
    private long _skip;
    private State _state = State.ConnectionStart;
    private EventFlags _pending;
    private bool _ended;
    private bool _previousCounted;

    private enum State : byte
    {
        ConnectionStart,
        FrameStart,
        Line,
        Counted,
        Lost,
        SkipCounted,
        SkipLine,
    }

    /// <summary>Gets all flags that were set on this connection so far.</summary>
    public EventFlags Flags { get; private set; }

    /// <summary>Gets the number of bytes that are in no frame, because they were cut off or invalid. Delimiters do not count.</summary>
    public long DiscardedBytes { get; private set; }

    /// <summary>Gets the number of received bytes that are not part of a frame yet.</summary>
    public int BufferedBytes => _received.Count + (_records?.BufferedBytes ?? 0);

    /// <summary>Gets the allocated memory in bytes. It may be larger than the buffered data.</summary>
    public int CapacityBytes => _received.Capacity + (_records?.CapacityBytes ?? 0);

    /// <summary>Gets the number of frames read so far.</summary>
    public long Frames { get; private set; }

    /// <summary>Adds the next bytes of the connection, which are copied. Read all frames before the next call.</summary>
    public void Push(ReadOnlySpan<byte> chunk) => _received.Add(chunk);

    /// <summary>Releases memory that the buffered data does not need. Read all frames before.</summary>
    public void Compact()
    {
        _received.Compact();
        _records?.Compact();
    }

    /// <summary>The connection has ended. The remaining bytes become a frame.</summary>
    public void End() => _ended = true;

    /// <summary>Returns the next complete frame; false if more bytes are needed.</summary>
    public bool TryRead(out MessageFrame frame)
    {
        while (true)
        {
            frame = default;
            if (_records is not null && TryReadRecord(_records, out frame)) break;
            var step = _state switch
            {
                State.ConnectionStart => StripByteOrderMark(),
                State.FrameStart => StartFrame(),
                State.Line => ReadLine(out frame),
                State.Counted => ReadCounted(out frame),
                State.Lost => ReadUntilResync(out frame),
                State.SkipCounted => SkipCounted(),
                _ => SkipLine(),
            };
            if (step == Step.NeedMore) return false;
            if (step != Step.Frame) continue;
            _records = MessageRecords.Open(frame.Bytes, isWhole: !IsSkipping, limit);
            if (_records is null) break;
        }

        Frames++;
        return true;
    }

    private enum Step : byte
    {
        Again,
        Frame,
        NeedMore,
    }

    private ReadOnlySpan<byte> Buffered => _received.Span;

    private bool IsSkipping => _state is State.SkipCounted or State.SkipLine;

    private bool TryReadRecord(MessageRecords records, out MessageFrame frame)
    {
        var (isOver, discarded) = (!IsSkipping || (_ended && Buffered.IsEmpty), records.DiscardedBytes);
        if (isOver) records.End();
        var isRead = records.TryRead(out frame);
        DiscardedBytes += records.DiscardedBytes - discarded;
        if (isOver && !isRead) _records = null;
        return isRead;
    }

    /// <summary>Handles bytes beyond the limit. Returns what follows if the message continues.</summary>
    private Step PassOver(int count)
    {
        if (_records is null) DiscardedBytes += count;
        else _records.Push(Buffered[..count]);
        _received.Take(count);
        return _records is not null && count > 0 ? Step.Again : Step.NeedMore;
    }

    private Step StripByteOrderMark()
    {
        var bom = "\uFEFF"u8;
        if (Buffered.Length < bom.Length && !_ended && bom.StartsWith(Buffered)) return Step.NeedMore;
        if (Buffered.StartsWith(bom))
        {
            _received.Take(bom.Length);
            Note(EventFlags.LeadingBom);
        }

        _state = State.FrameStart;
        return Step.Again;
    }

    private Step StartFrame()
    {
        if (Buffered is [> (byte)'9', ..]) return Decide(default); // A PRI or a letter: neither a delimiter, a space nor a length.
        if (!StripDelimiters() || Buffered.Length == 0) return Step.NeedMore;

        // Some firewalls send LF SP between messages, so the space seems to belong to the next message. If the spaces fill a whole
        // frame, they count as text, whatever follows. The decision must not depend on how many bytes have already arrived.
        var spaces = Buffered.IndexOfAnyExcept((byte)' ');
        if (spaces < 0 && !_ended && Buffered.Length < limit) return Step.NeedMore;
        if (spaces > 0 && spaces < limit && Buffered[spaces] == '<')
        {
            _received.Take(spaces);
            Note(EventFlags.ExtraSpace);
        }

        var prefix = CountPrefix.Read(Buffered, _ended);
        if (prefix.Kind == CountPrefixKind.Incomplete) return Step.NeedMore;
        return Decide(prefix);
    }

    private Step Decide(CountPrefix prefix)
    {
        _scanned = 0;
        switch (prefix.Kind)
        {
            case CountPrefixKind.Count:
                _received.Take(prefix.Length);
                _skip = prefix.Count;
                _state = State.Counted;
                break;
            case CountPrefixKind.TooLarge:
                Flags |= EventFlags.FramingError;
                _state = State.SkipLine;
                _pending |= EventFlags.Resync;
                break;
            case CountPrefixKind.LeadingZero: // MSG-LEN = NONZERO-DIGIT *DIGIT
                Note(EventFlags.FramingError);
                _state = State.Line;
                break;
            case CountPrefixKind.None when _previousCounted && Buffered[0] != '<':
                // A sender with octet counting left bytes over, for example because it counts characters instead of octets.
                Note(EventFlags.FramingError);
                _state = State.Lost;
                break;
            default:
                _state = State.Line;
                break;
        }

        return Step.Again;
    }

    private Step ReadLine(out MessageFrame frame)
    {
        frame = default;
        var found = FindEndOfLine(ref _scanned);
        var noted = overTls ? EventFlags.NonconformantFraming : EventFlags.None;
        if (_scanned - 1 > limit) return Cut(State.SkipLine, noted, out frame); // - 1: a CR does not count.
        if (found && Buffered[_scanned] == 0) noted |= EventFlags.TrailerStripped;
        if (found) return Emit(_scanned, 1, noted, out frame);
        return _ended ? Emit(_scanned, 0, noted | EventFlags.Unterminated, out frame) : Step.NeedMore;
    }

    // Moves to the LF at the end of the line, or to a NUL that is followed by a PRI or is the last byte. If there is none, moves to
    // the position where the search continues when more bytes have arrived.
    private bool FindEndOfLine(ref int at)
    {
        var bytes = Buffered;
        while (true)
        {
            var found = bytes[at..].IndexOfAny((byte)'\n', (byte)0);
            at = found < 0 ? bytes.Length : at + found;
            if (found < 0) return false;
            if (bytes[at] == '\n') return true;
            if (at + 1 == bytes.Length) return _ended;
            if (bytes[at + 1] == '<') return true;
            at++;
        }
    }

    private Step ReadCounted(out MessageFrame frame)
    {
        frame = default;
        _previousCounted = true;
        if (_skip <= limit && Buffered.Length >= _skip) return Emit((int)_skip, 0, EventFlags.None, out frame, counted: true);
        if (_skip > limit && Buffered.Length >= limit)
        {
            _skip -= limit;
            return Cut(State.SkipCounted, EventFlags.None, out frame);
        }

        if (!_ended) return Step.NeedMore;
        if (Buffered.Length == 0)
        {
            Flags |= EventFlags.Truncated;
            return Step.NeedMore;
        }

        return Emit(Buffered.Length, 0, EventFlags.Truncated, out frame, counted: true);
    }

    // After a framing error, frames begin again after the next LF, or at the next length before a PRI. All bytes before that are
    // kept, in pieces up to the limit.
    private Step ReadUntilResync(out MessageFrame frame)
    {
        var bytes = Buffered;
        while (_scanned < bytes.Length)
        {
            var found = bytes[_scanned..].IndexOfAny(ResyncStarts);
            if (found < 0) break;
            _scanned += found;
            if (_scanned > limit) return EmitLostPiece(out frame);
            if (bytes[_scanned] == '\n') return Emit(_scanned, 1, EventFlags.None, out frame);

            var prefix = CountPrefix.Read(bytes[_scanned..], _ended);
            frame = default;
            if (prefix.Kind == CountPrefixKind.Incomplete) return Step.NeedMore;
            if (prefix.Kind == CountPrefixKind.Count) return Emit(_scanned, 0, EventFlags.None, out frame);
            _scanned += Math.Max(1, prefix.Length);
        }

        if (bytes.Length > limit) return EmitLostPiece(out frame);
        frame = default;
        _scanned = bytes.Length;
        return _ended ? Emit(bytes.Length, 0, EventFlags.None, out frame) : Step.NeedMore;
    }

    private Step EmitLostPiece(out MessageFrame frame)
    {
        frame = Take(Buffered[..limit], EventFlags.None);
        _received.Take(limit);
        _scanned = 0;
        _pending = EventFlags.FramingError;
        return Step.Frame;
    }

    private Step SkipCounted()
    {
        var skipped = (int)Math.Min(_skip, Buffered.Length);
        var next = PassOver(skipped);
        _skip -= skipped;
        if (_skip > 0) return next;
        _state = State.FrameStart;
        return Step.Again;
    }

    private Step SkipLine()
    {
        var skipped = 0;
        var found = FindEndOfLine(ref skipped);
        var next = PassOver(skipped);
        if (!found) return next;
        _received.Take(1);
        _previousCounted = false;
        _state = State.FrameStart;
        return Step.Again;
    }

    // Between frames, LF, CR LF and NUL are extra delimiters. Returns false if the last one may be incomplete.
    private bool StripDelimiters()
    {
        while (Buffered.Length > 0)
        {
            var length = Buffered[0] switch
            {
                (byte)'\n' or 0 => 1,
                (byte)'\r' when Buffered.Length == 1 => _ended ? 1 : -1,
                (byte)'\r' when Buffered[1] == '\n' => 2,
                _ => 0,
            };
            if (length == 0) return true;
            if (length < 0) return false;
            _received.Take(length);
            Flags |= EventFlags.StrayDelimiter;
        }

        return true;
    }

    private Step Cut(State next, EventFlags noted, out MessageFrame frame)
    {
        var bytes = Buffered[..limit];
        _received.Take(limit);
        _state = next;
        frame = Take(bytes, noted | EventFlags.Truncated);
        return Step.Frame;
    }

    private Step Emit(int length, int delimiter, EventFlags noted, out MessageFrame frame, bool counted = false)
    {
        var bytes = Buffered[..length];
        var kept = SyslogTrailer.Strip(bytes, beforeLineFeed: delimiter > 0 && Buffered[length] == '\n');
        if (kept < length) noted |= EventFlags.TrailerStripped;
        if (kept > limit)
        {
            DiscardedBytes += kept - limit;
            (kept, noted) = (limit, noted | EventFlags.Truncated);
        }

        _received.Take(length + delimiter);
        _state = State.FrameStart;
        _previousCounted = counted;
        frame = Take(bytes[..kept], noted);
        return Step.Frame;
    }

    private MessageFrame Take(ReadOnlySpan<byte> bytes, EventFlags noted)
    {
        var flags = _pending | noted;
        Flags |= flags;
        // After an invalid frame, the next one was found by searching.
        _pending = (flags & EventFlags.FramingError) != 0 ? EventFlags.Resync : EventFlags.None;
        return new(bytes, flags);
    }

    private void Note(EventFlags flags) => _pending |= flags;
}
