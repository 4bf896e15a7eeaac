using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>Decompresses a file once to find out how much of its text was read from other files.</summary>
/// <param name="text">The text, which it disposes.</param>
/// <param name="known">The positions in the texts that were read.</param>
internal sealed class CopyScan(Stream text, IEnumerable<FilePosition> known) : IDisposable
{
    private const int ReadBytes = 64 * 1024;
    private const int TurnBytes = 4 * 1024 * 1024;

    private readonly Queue<FilePosition> _known = new(known.Where(one => one.Offset > 0).OrderBy(one => one.Offset));
    private readonly byte[] _buffer = new byte[FilePosition.MarkedBytesMax + ReadBytes]; // It begins with the last bytes of the text.
    private readonly byte[] _beginning = new byte[TextBeginning.BytesMax];
    private readonly List<FilePosition> _fitting = [];
    private long _length;

    /// <summary>Gets the positions that fit the text.</summary>
    public IReadOnlyList<FilePosition> Fitting => _fitting;

    /// <summary>Gets the <see cref="TextBeginning"/>.</summary>
    public string Beginning => TextBeginning.Of(_beginning.AsSpan(0, (int)Math.Min(_length, _beginning.Length)));

    /// <summary>Gets the last of the positions that fits the text; the start if none does.</summary>
    public FilePosition Known => _fitting.LastOrDefault(FilePosition.Start);

    /// <summary>Gets the end of the text so far.</summary>
    public FilePosition End => new(_length, FilePosition.MarkOf(_buffer.AsSpan(0, FilePosition.MarkedAt(_length))), Skips: false);

    /// <summary>Gets whether the text ends early, because the file is corrupt or is still being written.</summary>
    public bool IsBroken { get; private set; }

    /// <summary>Gets whether more bytes could repair it.</summary>
    public bool IsTruncated { get; private set; }

    /// <summary>Reads for one turn, and returns whether the text has ended.</summary>
    public bool Continue()
    {
        try
        {
            for (var until = _length + TurnBytes; _length < until;)
                if (!TryRead()) return true;
            return false;
        }
        catch (LogFileException broken)
        {
            IsTruncated = broken.IsTruncated;
            return IsBroken = true; // Reading its lines reports why.
        }
    }

    public void Dispose() => text.Dispose();

    private bool TryRead()
    {
        var kept = FilePosition.MarkedAt(_length);
        var read = text.Read(_buffer, kept, ReadBytes);
        var (start, bytes) = (_length - kept, _buffer.AsMemory(0, kept + read));
        var unfilled = _beginning.AsSpan((int)Math.Min(_length, _beginning.Length));
        _buffer.AsSpan(kept, Math.Min(read, unfilled.Length)).CopyTo(unfilled);
        _length += read;
        while (_known.TryPeek(out var next) && next.Offset <= _length)
        {
            if (FilePosition.MarkOf(bytes.Span[..(int)(next.Offset - start)][^next.MarkedBytes..]) == next.Mark) _fitting.Add(next);
            _known.Dequeue();
        }

        bytes[^FilePosition.MarkedAt(_length)..].CopyTo(_buffer);
        return read > 0;
    }
}
