namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>Cuts a stream into lines as a files input does, for the commands that read logs. Empty lines are left out.</summary>
/// <param name="input">The stream.</param>
/// <param name="bytesMax">The longest line in bytes. Of a longer one, one more byte is returned, which shows that it was longer.</param>
public sealed class LineReader(Stream input, int bytesMax)
{
    private readonly MessageCutter _cutter = new(bytesMax, lines: null);
    private readonly byte[] _buffer = new byte[2 * (bytesMax + 1)];
    private int _at;
    private int _length;
    private bool _skips;
    private FileEnd _end;

    /// <summary>Gets how many bytes were read.</summary>
    public long Bytes { get; private set; }

    /// <summary>Returns the next line without its line break, which is valid until the next call. False at the end.</summary>
    /// <exception cref="IOException">The stream cannot be read.</exception>
    public bool TryRead(out ReadOnlySpan<byte> line)
    {
        line = default;
        while (line.IsEmpty)
        {
            if (_cutter.TryTake(_buffer.AsSpan(0, _length), _at, _skips, _end, out var part))
            {
                line = _buffer.AsSpan(_at, part.Length);
                (_at, _skips) = (part.End, part.Skips);
            }
            else if (_end == FileEnd.Final) return false;
            else Fill();
        }

        return true;
    }

    private void Fill()
    {
        _buffer.AsSpan(_at, _length - _at).CopyTo(_buffer);
        (_length, _at) = (_length - _at, 0);
        var read = input.Read(_buffer.AsSpan(_length));
        (_length, Bytes) = (_length + read, Bytes + read);
        if (read == 0) _end = FileEnd.Final;
    }
}
