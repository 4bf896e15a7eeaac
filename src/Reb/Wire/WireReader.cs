using System.Buffers.Binary;
using Massif.Reb.Protocol;

namespace Massif.Reb.Wire;

/// <summary>Reads little-endian values from bytes of a peer, which may be faulty. It never throws and never reads past the end.</summary>
/// <remarks>
/// If too few bytes are left for a read, <see cref="Ok"/> becomes false, and all further reads return zero. So a decoder can read all
/// its fields and check <see cref="Ok"/> once.
/// </remarks>
internal ref struct WireReader(ReadOnlySpan<byte> bytes)
{
    private ReadOnlySpan<byte> _rest = bytes;

    /// <summary>Gets whether all reads so far had enough bytes.</summary>
    public bool Ok { get; private set; } = true;

    /// <summary>Gets whether the bytes are from a domain at feature level 1, where later additions are malformed.</summary>
    public bool IsLevel1 { get; init; }

    /// <summary>Gets whether all reads had enough bytes and no byte is left.</summary>
    public readonly bool OkAndEmpty => Ok && _rest.IsEmpty;

    /// <summary>Gets the bytes not read yet.</summary>
    public readonly ReadOnlySpan<byte> Rest => _rest;

    public byte Byte() => Take(1) is { IsEmpty: false } b ? b[0] : (byte)0;

    public ushort UInt16() => Take(2) is { IsEmpty: false } b ? BinaryPrimitives.ReadUInt16LittleEndian(b) : (ushort)0;

    public uint UInt32() => Take(4) is { IsEmpty: false } b ? BinaryPrimitives.ReadUInt32LittleEndian(b) : 0;

    public ulong UInt64() => Take(8) is { IsEmpty: false } b ? BinaryPrimitives.ReadUInt64LittleEndian(b) : 0;

    public long Int64() => (long)UInt64();

    public Digest Digest() => Take(Protocol.Digest.Length) is { IsEmpty: false } b ? Protocol.Digest.Read(b) : default;

    public ReadOnlySpan<byte> Bytes(int count) => Take(count);

    public StreamIncarnation Incarnation()
    {
        var source = UInt16();
        var streamClass = Byte();
        if (streamClass > (byte)StreamClass.Urgent) Fail();
        return new(new(source, (StreamClass)streamClass), UInt64());
    }

    public InstanceId Instance()
    {
        var epoch = UInt32();
        var incarnation = Incarnation();
        return new(epoch, incarnation.Stream, incarnation.Number, UInt64());
    }

    public void Fail()
    {
        Ok = false;
        _rest = default;
    }

    private ReadOnlySpan<byte> Take(int count)
    {
        if ((uint)count > (uint)_rest.Length)
        {
            Fail();
            return default;
        }

        var taken = _rest[..count];
        _rest = _rest[count..];
        return taken;
    }
}
