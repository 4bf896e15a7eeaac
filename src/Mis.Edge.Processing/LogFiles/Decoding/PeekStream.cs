using System.Runtime.ExceptionServices;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>Buffers a stream, so that its next bytes can be inspected before they are read. It does not own the stream.</summary>
/// <param name="inner">The stream.</param>
internal sealed class PeekStream(Stream inner) : ReadOnlyStream
{
    private readonly byte[] _buffer = new byte[64 * 1024];
    private int _at;
    private int _length;
    private long _position;
    private bool _hasEnded;

    public override long Position { get => _position; set => throw new NotSupportedException(); }

    /// <summary>Gets whether a read has asked for bytes beyond the end.</summary>
    public bool IsOverrun { get; private set; }

    /// <summary>Gets the exception of the underlying stream, which some decoders replace with their own; otherwise null.</summary>
    public ExceptionDispatchInfo? Failure { get; private set; }

    /// <summary>
    /// Gets or sets whether a read returns all requested bytes or throws. The xz decoder takes a short read for a full one, and
    /// some decoders take the end of their input for data.
    /// </summary>
    public bool IsExact { get; set; }

    /// <summary>Returns the buffered bytes: at least <paramref name="count"/>, unless the stream ends before.</summary>
    public ReadOnlySpan<byte> Peek(int count)
    {
        while (_length - _at < count && !_hasEnded)
        {
            _buffer.AsSpan(_at, _length - _at).CopyTo(_buffer);
            (_length, _at) = (_length - _at, 0);
            var read = ReadInner();
            (_length, _hasEnded) = (_length + read, read == 0);
        }

        return _buffer.AsSpan(_at, _length - _at);
    }

    /// <summary>Consumes bytes that <see cref="Peek"/> has returned.</summary>
    public void Skip(int count) => (_at, _position) = (_at + count, _position + count);

    /// <summary>Consumes NUL bytes in groups of <paramref name="size"/>.</summary>
    public void SkipZeros(int size)
    {
        while (true)
        {
            var bytes = Peek(size);
            var zeros = bytes.IndexOfAnyExcept((byte)0) is >= 0 and var other ? other : bytes.Length;
            if (zeros < size) return;
            Skip(zeros - (zeros % size));
        }
    }

    public override int Read(Span<byte> buffer)
    {
        var total = 0;
        while (total < buffer.Length && (total == 0 || IsExact))
        {
            var bytes = Peek(1);
            IsOverrun |= bytes.IsEmpty;
            if (bytes.IsEmpty) return IsExact ? throw new EndOfStreamException() : total;
            var count = Math.Min(bytes.Length, buffer.Length - total);
            bytes[..count].CopyTo(buffer[total..]);
            Skip(count);
            total += count;
        }

        return total;
    }

    public override int ReadByte()
    {
        Span<byte> one = stackalloc byte[1];
        return Read(one) == 0 ? -1 : one[0];
    }

    private int ReadInner()
    {
        try
        {
            return inner.Read(_buffer, _length, _buffer.Length - _length);
        }
        catch (Exception failure)
        {
            Failure = ExceptionDispatchInfo.Capture(failure);
            throw;
        }
    }
}
