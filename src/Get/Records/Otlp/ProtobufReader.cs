using System.Buffers.Binary;

namespace Massif.Get.Records.Otlp;

/// <summary>Reads the fields of one message in the wire format of Protocol Buffers, without a copy.</summary>
/// <remarks>Source: Protocol Buffers documentation, "Encoding". Groups are not supported; nobody uses them any more.</remarks>
internal struct ProtobufReader(ReadOnlyMemory<byte> message)
{
    private ReadOnlyMemory<byte> _rest = message;

    /// <summary>Gets the number of the field.</summary>
    public int Number { get; private set; }

    /// <summary>Gets the value of a number; 0 for others.</summary>
    public ulong Value { get; private set; }

    /// <summary>Gets the value of a text, of bytes or of a message; empty for others.</summary>
    public ReadOnlyMemory<byte> Bytes { get; private set; }

    /// <summary>Reads the next field; false at the end.</summary>
    /// <exception cref="MalformedRecordException">The bytes have another format.</exception>
    public bool Next()
    {
        if (_rest.IsEmpty) return false;
        var tag = ReadVarint();
        (Number, Value, Bytes) = ((int)Math.Min(tag >> 3, int.MaxValue), 0, default);
        switch (tag & 7)
        {
            case 0: Value = ReadVarint(); break;
            case 1: Value = BinaryPrimitives.ReadUInt64LittleEndian(Take(8).Span); break;
            case 2: Bytes = Take(ReadVarint()); break;
            case 5: Value = BinaryPrimitives.ReadUInt32LittleEndian(Take(4).Span); break;
            default: throw Malformed();
        }

        return true;
    }

    private static MalformedRecordException Malformed() => new("The body is not a valid Protocol Buffers message", 0);

    private ReadOnlyMemory<byte> Take(ulong length)
    {
        if (length > (ulong)_rest.Length) throw Malformed();
        var taken = _rest[..(int)length];
        _rest = _rest[(int)length..];
        return taken;
    }

    private ulong ReadVarint()
    {
        var value = 0UL;
        for (var shift = 0; shift < 64; shift += 7)
        {
            var next = Take(1).Span[0];
            value |= (ulong)(next & 0x7F) << shift;
            if (next < 0x80) return value;
        }

        throw Malformed();
    }
}
