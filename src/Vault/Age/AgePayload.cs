using System.Buffers.Binary;
using NSec.Cryptography;

namespace Massif.Vault;

/// <summary>Reads or writes the payload of an age file: authenticated chunks of 64 KiB, the last of which is marked in its nonce.</summary>
internal sealed class AgePayload(Stream file, Key key, bool isWriting) : Stream
{
    private const int ChunkBytes = 64 * 1024, TagBytes = 16;

    private readonly byte[] _plain = new byte[ChunkBytes];
    private readonly byte[] _cipher = new byte[ChunkBytes + TagBytes + 1]; // The extra byte shows whether another chunk follows.
    private long _chunk;
    private int _start;
    private int _end;
    private bool _isComplete;

    public override bool CanRead => !isWriting;

    public override bool CanWrite => isWriting;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => throw new NotSupportedException(); set => throw new NotSupportedException(); }

    public override int Read(byte[] buffer, int offset, int count)
    {
        if (isWriting) throw new NotSupportedException();
        if (_start == _end && !_isComplete) ReadChunk();
        var length = Math.Min(count, _end - _start);
        Array.Copy(_plain, _start, buffer, offset, length);
        _start += length;
        return length;
    }

    public override void Write(byte[] buffer, int offset, int count)
    {
        if (!isWriting || _isComplete) throw new NotSupportedException();
        for (var rest = buffer.AsSpan(offset, count); !rest.IsEmpty;)
        {
            if (_end == ChunkBytes) WriteChunk(isLast: false);
            var length = Math.Min(rest.Length, ChunkBytes - _end);
            rest[..length].CopyTo(_plain.AsSpan(_end));
            _end += length;
            rest = rest[length..];
        }
    }

    public override void Flush() => file.Flush();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        using (key)
        {
            if (disposing && isWriting && !_isComplete) WriteChunk(isLast: true);
        }

        base.Dispose(disposing);
    }

    private void WriteChunk(bool isLast)
    {
        var cipher = _cipher.AsSpan(0, _end + TagBytes);
        AeadAlgorithm.ChaCha20Poly1305.Encrypt(key, Nonce(isLast), [], _plain.AsSpan(0, _end), cipher);
        (_end, _isComplete, _chunk) = (0, isLast, _chunk + 1);
        file.Write(cipher);
    }

    private void ReadChunk()
    {
        var length = _chunk == 0 ? 0 : 1;
        _cipher[0] = _cipher[^1];
        length += file.ReadAtLeast(_cipher.AsSpan(length), _cipher.Length - length, throwOnEndOfStream: false);
        var (isLast, size) = (length < _cipher.Length, Math.Min(length - TagBytes, ChunkBytes));
        if (size < (_chunk == 0 ? 0 : 1)
            || !AeadAlgorithm.ChaCha20Poly1305.Decrypt(key, Nonce(isLast), [], _cipher.AsSpan(0, size + TagBytes), _plain.AsSpan(0, size)))
        {
            throw new AgeException("its encrypted data is damaged or truncated");
        }

        (_start, _end, _isComplete, _chunk) = (0, size, isLast, _chunk + 1);
    }

    private byte[] Nonce(bool isLast)
    {
        var nonce = new byte[12];
        BinaryPrimitives.WriteInt64BigEndian(nonce.AsSpan(3), _chunk);
        nonce[^1] = isLast ? (byte)1 : (byte)0;
        return nonce;
    }
}
