using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using Massif.Reb.Protocol;

namespace Massif.Reb.Kernel;

/// <summary>
/// Passes the state on in parts while it is written. A single buffer of megabytes would be copied at every doubling, and the old
/// buffers would stay in memory until a full collection.
/// </summary>
/// <param name="take">Receives the parts; null if the bytes are only counted, and one buffer serves for all.</param>
internal sealed class PartWriter(Action<ReadOnlyMemory<byte>>? take) : IBufferWriter<byte>
{
    /// <summary>Longest part in bytes, unless a single request for a buffer is larger.</summary>
    public const int PartBytes = 512 * 1024;

    private const int FirstBytes = 256;

    private readonly List<Memory<byte>> _held = []; // Full parts that wait until all length prefixes are known.
    private byte[] _part = [];
    private int _used;
    private long _bytesBefore; // In earlier parts.
    private int _openPrefixes;

    private long Written => _bytesBefore + _used;

    /// <summary>Returns the digest and the length of a state without building it in one buffer.</summary>
    public static Digest DigestOf(Action<IBufferWriter<byte>> write, out int length)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var writer = new PartWriter(part => hash.AppendData(part.Span));
        write(writer);
        writer.End();
        length = checked((int)writer.Written);
        return Digest.Read(hash.GetHashAndReset());
    }

    /// <summary>Returns the length of a state.</summary>
    public static long LengthOf(Action<IBufferWriter<byte>> write)
    {
        var writer = new PartWriter(null);
        write(writer);
        return writer.Written;
    }

    public void Advance(int count)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan((uint)count, (uint)(_part.Length - _used), nameof(count));
        _used += count;
    }

    public Memory<byte> GetMemory(int sizeHint = 0)
    {
        MakeRoom(sizeHint);
        return _part.AsMemory(_used);
    }

    public Span<byte> GetSpan(int sizeHint = 0)
    {
        MakeRoom(sizeHint);
        return _part.AsSpan(_used);
    }

    /// <inheritdoc cref="LengthPrefix.Write" />
    public void WritePrefixed(Action<IBufferWriter<byte>> write)
    {
        MakeRoom(sizeof(int));
        var (part, offset) = (_held.Count, _used);
        _used += sizeof(int);
        var start = Written;
        _openPrefixes++;
        write(this);
        var bytes = part < _held.Count ? _held[part].Span : _part;
        BinaryPrimitives.WriteInt32LittleEndian(bytes[offset..], checked((int)(Written - start)));
        _openPrefixes--;
        Flush();
    }

    /// <summary>Passes on the last part; an empty state is one empty part.</summary>
    public void End()
    {
        if (_used > 0 || _bytesBefore == 0) EndPart();
    }

    private void MakeRoom(int sizeHint)
    {
        var needed = Math.Max(1, sizeHint);
        if (needed <= _part.Length - _used) return;
        if (_used > 0 && _used + needed > PartBytes) EndPart();
        // Only the first part grows gradually, because most states are small.
        var length = _bytesBefore > 0 ? PartBytes : Math.Clamp(2 * _part.Length, FirstBytes, PartBytes);
        Array.Resize(ref _part, Math.Max(length, _used + needed));
    }

    private void EndPart()
    {
        _held.Add(_part.AsMemory(0, _used));
        (_bytesBefore, _part, _used) = (Written, take is null ? _part : [], 0); // The disk still reads the old part until it is durable.
        Flush();
    }

    private void Flush()
    {
        if (_openPrefixes > 0) return;
        foreach (var part in _held) take?.Invoke(part);
        _held.Clear();
    }
}
