using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Writes many small values in the forms of <see cref="BinaryForm"/>, without a call to the destination for each.</summary>
/// <param name="destination">Must not be used until <see cref="Flush"/> has been called.</param>
internal ref struct SpanWriter(IBufferWriter<byte> destination)
{
    private Span<byte> _buffer;
    private int _used;

    /// <summary>Returns a buffer of at least this length.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public Span<byte> GetSpan(int length)
    {
        if (length > _buffer.Length - _used)
        {
            Flush();
            _buffer = destination.GetSpan(length);
        }

        return _buffer[_used..];
    }

    /// <summary>Commits bytes that were written to the result of <see cref="GetSpan"/>.</summary>
    public void Advance(int count) => _used += count;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteInt32(int value)
    {
        BinaryPrimitives.WriteInt32LittleEndian(GetSpan(sizeof(int)), value);
        _used += sizeof(int);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void WriteInt64(long value)
    {
        BinaryPrimitives.WriteInt64LittleEndian(GetSpan(sizeof(long)), value);
        _used += sizeof(long);
    }

    public void WriteBytes(ReadOnlySpan<byte> bytes)
    {
        WriteInt32(bytes.Length);
        bytes.CopyTo(GetSpan(bytes.Length));
        _used += bytes.Length;
    }

    /// <summary>Passes the written bytes to the destination.</summary>
    public void Flush()
    {
        destination.Advance(_used);
        _buffer = default;
        _used = 0;
    }
}
