using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Get.Framing;
using Massif.Mis.Edge.Inputs.Positions;

namespace Massif.Mis.Edge.Inputs.Containers;

/// <summary>One line of a container.</summary>
/// <param name="Source">0 for its standard output or its terminal, 1 for its standard error.</param>
/// <param name="Time">When it was written, nanoseconds since 1970 UTC; null if the engine does not say it.</param>
/// <param name="Text">The text without its line break. Of a longer one than allowed, one byte more is kept.</param>
internal readonly record struct LogLine(int Source, long? Time, byte[] Text);

/// <summary>A line after which a log ended without a line break. When the container runs again, the engine continues this line.</summary>
/// <param name="Source">As in <see cref="LogLine"/>.</param>
/// <param name="Place">Its time, and which of the lines with this time it is.</param>
/// <param name="Bytes">Its length with all times in it.</param>
/// <param name="Until">The time of its last frame, nanoseconds since 1970 UTC.</param>
internal readonly record struct OpenLine(int Source, SourcePosition Place, long Bytes, long Until);

/// <summary>Cuts the log of a container into lines.</summary>
/// <remarks>
/// Without a terminal the log consists of frames (Docker Engine API, "Attach to a container"): a byte for the source, three zeros, the
/// length in four bytes, big endian, then the text. Every frame begins with a time and a space. A long line has several frames. With a
/// terminal there are no frames, and every line begins with a time. A frame with source 3 carries an error message of the engine.
/// </remarks>
/// <param name="hasTerminal">Whether the container has a terminal.</param>
/// <param name="bytesMax">The largest line in bytes.</param>
/// <param name="open">Lines that end where the log ended before.</param>
/// <param name="room">Lets an envelope be longer than that; null if none may be.</param>
internal sealed class LogCutter(bool hasTerminal, int bytesMax, IReadOnlyList<OpenLine>? open = null, EnvelopeRoom? room = null)
{
    private const int HeaderBytes = 8;
    private const int TimeBytesMax = 40;
    private const int ErrorSource = 3;
    private const int ErrorBytesMax = 500;

    private readonly Part[] _parts = [new(0, bytesMax, open ?? [], room), new(1, bytesMax, open ?? [], room)];
    private readonly byte[] _header = new byte[HeaderBytes];
    private ArrayBufferWriter<byte>? _error; // Set from the start of an error frame.
    private int _headerLength;
    private uint _left;
    private int _source;

    /// <summary>Gets the error that the engine sent instead of the rest of the log; null if there is none.</summary>
    public string? EngineError => _error is not null && _left == 0 ? EventText.Printable(_error.WrittenSpan.TrimEnd((byte)'\n')) : null;

    /// <summary>Returns the memory of one source, in bytes.</summary>
    public static int BytesOf(int bytesMax) => (2 * bytesMax) + TimeBytesMax;

    /// <summary>Returns the next line; false if more bytes are needed.</summary>
    /// <param name="bytes">The next bytes; those that were read are removed.</param>
    /// <param name="line">The line.</param>
    /// <exception cref="IOException">The bytes are no frame.</exception>
    public bool TryRead(ref ReadOnlySpan<byte> bytes, out LogLine line)
    {
        line = default;
        while (!bytes.IsEmpty)
        {
            if (_error is not null)
            {
                var text = bytes[..(int)Math.Min(_left, bytes.Length)];
                _error.Write(text[..Math.Min(text.Length, ErrorBytesMax - _error.WrittenCount)]);
                _left -= (uint)text.Length;
                bytes = default;
                break;
            }

            if (!hasTerminal && _left == 0)
            {
                ReadHeader(ref bytes);
                continue;
            }

            var part = hasTerminal ? bytes : bytes[..(int)Math.Min(_left, bytes.Length)];
            var end = part.IndexOf((byte)'\n');
            var taken = _parts[_source].Add(end < 0 ? part : part[..end]);
            var isOpen = _parts[_source].IsAtOpenEnd;
            if (end >= 0 && !isOpen) taken++;
            if (!hasTerminal) _left -= (uint)taken;
            bytes = bytes[taken..];
            if (end < 0 && !isOpen) continue;
            line = _parts[_source].End();
            return true;
        }

        return false;
    }

    /// <summary>Returns the next line that has no line break, because the log has ended; false if there is none.</summary>
    /// <param name="line">The line.</param>
    /// <param name="rest">Where it ends; null if the engine gives no times.</param>
    /// <exception cref="IOException">The log ends within a frame.</exception>
    public bool TryReadRest(out LogLine line, out OpenLine? rest)
    {
        if (_left > 0 || _headerLength > 0) throw new IOException("the container log stream ended unexpectedly");
        var part = Array.Find(_parts, one => one.HasBegun);
        rest = part?.AsOpen;
        line = part?.End() ?? default;
        return part is not null;
    }

    /// <summary>Returns the room of the lines that were read and passed on, or of all lines if reading has ended.</summary>
    public void ReturnRoom(bool hasEnded = false)
    {
        foreach (var part in _parts) part.ReturnRoom(hasEnded);
    }

    private void ReadHeader(ref ReadOnlySpan<byte> bytes)
    {
        var taken = Math.Min(HeaderBytes - _headerLength, bytes.Length);
        bytes[..taken].CopyTo(_header.AsSpan(_headerLength));
        bytes = bytes[taken..];
        _headerLength += taken;
        if (_headerLength < HeaderBytes) return;
        if (_header[0] > ErrorSource || _header[1] != 0 || _header[2] != 0 || _header[3] != 0)
            throw new IOException("the container log stream has an invalid format");
        (_headerLength, _source, _left) = (0, _header[0] == 2 ? 1 : 0, BinaryPrimitives.ReadUInt32BigEndian(_header.AsSpan(4)));
        if (_header[0] == ErrorSource) _error = new();
        else _parts[_source].BeginFrame();
    }

    /// <summary>The line of one source that is being read.</summary>
    private sealed class Part(int source, int bytesMax, IReadOnlyList<OpenLine> open, EnvelopeRoom? room)
    {
        private readonly byte[] _time = new byte[TimeBytesMax];
        private ArrayBufferWriter<byte> _text = new();
        private bool _isEnvelope;
        private int _endedEnvelopes;
        private int _timeLength;
        private bool _inTime = true;
        private long? _at;
        private long _until;
        private SourcePosition _place;
        private long _length;
        private long _lengthMax = long.MaxValue;

        public bool HasBegun => _length > 0;

        public bool IsAtOpenEnd => _length >= _lengthMax;

        public OpenLine? AsOpen => _at is null ? null : new(source, _place, _length, _until);

        public void BeginFrame() => _inTime = true;

        public void ReturnRoom(bool hasEnded)
        {
            room?.Return(_endedEnvelopes + (hasEnded && _isEnvelope ? 1 : 0));
            (_endedEnvelopes, _isEnvelope) = (0, _isEnvelope && !hasEnded);
        }

        /// <summary>Returns how many of the bytes belong to this line.</summary>
        public int Add(ReadOnlySpan<byte> bytes)
        {
            var taken = 0;
            while (_inTime && taken < bytes.Length)
            {
                if (bytes[taken] != ' ' && _timeLength < TimeBytesMax) _time[_timeLength++] = bytes[taken++];
                else if (EndTime()) taken++;
            }

            var text = bytes.Slice(taken, (int)Math.Clamp(_lengthMax - _length - taken, 0, bytes.Length - taken));
            AddText(text);
            _length += taken + text.Length;
            return taken + text.Length;
        }

        public LogLine End()
        {
            if (_inTime) EndTime();
            var text = _text.WrittenSpan;
            if (text.EndsWith("\r"u8)) text = text[..^1]; // A terminal ends its lines so.
            var line = new LogLine(source, _at, text.ToArray());
            _text.ResetWrittenCount();
            if (_isEnvelope) (_text, _isEnvelope, _endedEnvelopes) = (new(), false, _endedEnvelopes + 1);
            (_inTime, _at, _length, _lengthMax) = (true, null, 0, long.MaxValue);
            return line;
        }

        /// <summary>Returns whether there was a time. If not, what was read belongs to the text.</summary>
        private bool EndTime()
        {
            var text = _time.AsSpan(0, _timeLength);
            (_inTime, _timeLength) = (false, 0);
            if (DateTimeOffset.TryParse(
                Encoding.Latin1.GetString(text), CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time)
                && text.Contains((byte)'T'))
            {
                _until = (time - DateTimeOffset.UnixEpoch).Ticks * 100;
                if (_at is null) Begin(_until);
                return true;
            }

            AddText(text);
            return false;
        }

        private void Begin(long time)
        {
            (_at, _place) = (time, _place.After(time));
            foreach (var line in open)
                if (line.Source == source && line.Place == _place) _lengthMax = line.Bytes;
        }

        private void AddText(ReadOnlySpan<byte> bytes)
        {
            var fitting = Math.Clamp(bytesMax + 1 - _text.WrittenCount, 0, bytes.Length);
            _text.Write(bytes[..fitting]);
            if (fitting > 0 && _text.WrittenCount > bytesMax)
                _isEnvelope = MessageRecords.Begins(_text.WrittenSpan) && room?.TryTake() == true;
            if (!_isEnvelope) return;
            _text.Write(bytes.Slice(fitting, Math.Min(bytes.Length - fitting, LongEnvelopes.BytesMax + 1 - _text.WrittenCount)));
        }
    }
}
