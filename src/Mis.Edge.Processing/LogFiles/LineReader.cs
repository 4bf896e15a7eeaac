using Massif.Get.Records;
using Massif.Get.Tables;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>
/// Reads the messages of a log from a stream. It decompresses the log, converts UTF-16, accepts LF, CRLF and CR, joins partial container
/// lines, splits envelopes, converts the rows of tables to JSON, and omits empty lines, byte order marks and NUL holes.
/// </summary>
public sealed class LineReader : IDisposable
{
    /// <summary>The name of standard input in error messages.</summary>
    public const string StandardInput = "standard input";

    /// <summary>How far it looks ahead for the rest of a partial container line, in bytes.</summary>
    internal const int WindowBytes = 1024 * 1024;

    private readonly LogStream _text;
    private readonly LogSplitter _splitter;
    private readonly string _name;
    private byte[] _buffer = new byte[TextForm.SampleBytes];
    private LogPlace _place;
    private int _length;
    private bool? _isCrOnly;

    /// <summary>Creates a reader. Nothing is read yet.</summary>
    /// <param name="input">The log. The caller disposes it.</param>
    /// <param name="bytesMax">The longest line in bytes. Of a longer one, one more byte is returned, which shows that it was cut.</param>
    /// <param name="name">The name of the log in error messages.</param>
    public LineReader(Stream input, int bytesMax, string name = StandardInput)
        : this(input, bytesMax, name, lines: null)
    {
    }

    internal LineReader(Stream input, int bytesMax, string name, LineRule? lines, LogPlace start = default) =>
        (_text, _splitter, _name, _place) = (new(input, name), new(bytesMax, lines, WindowBytes), name, start);

    /// <summary>Gets how many bytes of text were read.</summary>
    public long Bytes { get; private set; }

    /// <summary>Gets whether a wrapped EVTX file is read as it is stored, and not from its oldest record.</summary>
    public bool KeepsOrder { get => _text.KeepsOrder; init => _text.KeepsOrder = value; }

    /// <summary>Gets whether the log is an EVTX file, whose damage is thrown only after its readable records.</summary>
    public bool IsEvtx => _text.IsEvtx;

    /// <summary>Gets what the header of the log has declared.</summary>
    internal TableReader Table { get; init; } = new();

    /// <summary>Gets whether <see cref="Fill"/> has reached the end of the log.</summary>
    internal bool HasEnded { get; private set; }

    /// <summary>Returns a stream that only decompresses a file and converts UTF-16 to UTF-8. The caller disposes both streams.</summary>
    public static Stream OpenText(Stream input, string name) => new LogStream(input, name);

    /// <summary>Returns the next line without its line break, which is valid until the next call. False at the end.</summary>
    /// <exception cref="IOException">The log cannot be read, or is truncated, corrupt or beyond a limit.</exception>
    public bool TryRead(out ReadOnlyMemory<byte> line)
    {
        while (!TryTake(out line))
        {
            if (HasEnded) return false;
            Fill();
        }

        return true;
    }

    /// <inheritdoc />
    public void Dispose() => _text.Dispose();

    /// <summary>Like <see cref="TryRead"/>, but false if the text read so far has no further message.</summary>
    internal bool TryTake(out ReadOnlyMemory<byte> line)
    {
        line = default;
        var end = HasEnded ? FileEnd.Final : FileEnd.Open;
        while (line.IsEmpty && _isCrOnly is not null && _splitter.TryTake(_buffer.AsMemory(0, _length), _place, end, out var part))
        {
            line = Table.Read(part.Message);
            _place = part.Next;
            if (HasEnded && _place.Envelope.Depth > 0 && _place.At == _length) line = default;
        }

        if (line.IsEmpty && HasEnded && _place.Envelope.Section is EnvelopeSection.List or EnvelopeSection.BareList)
            throw new LogFileException(_name, "is truncated: it ends inside its list of records");
        return !line.IsEmpty;
    }

    /// <summary>Waits for more text. Call it only after <see cref="TryTake"/> has returned false.</summary>
    internal void Fill()
    {
        // One byte before the place stays, because the cutter checks whether it is a line break.
        var from = Math.Max(0, _place.At - 1);
        _buffer.AsSpan(from, _length - from).CopyTo(_buffer);
        (_length, _place) = (_length - from, _place with { At = _place.At - from });
        if (_length == _buffer.Length) Array.Resize(ref _buffer, 2 * _length); // The splitter's limits bound this.
        var read = _text.Read(_buffer.AsSpan(_length));
        var added = _buffer.AsSpan(_length, read);
        (_length, Bytes, HasEnded) = (_length + read, Bytes + read, read == 0);
        if (_isCrOnly is null && added.Contains((byte)'\n')) _isCrOnly = false;
        if (_isCrOnly is null && (HasEnded || _length >= TextForm.SampleBytes))
        {
            added = _buffer.AsSpan(0, _length);
            _isCrOnly = added.Contains((byte)'\r');
        }

        if (_isCrOnly == true) added.Replace((byte)'\r', (byte)'\n');
    }
}
