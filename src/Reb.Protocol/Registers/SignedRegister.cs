using System.Buffers.Binary;

namespace Massif.Reb.Protocol;

/// <summary>A register's value with a gateway's signature, which has not necessarily been verified (Q1).</summary>
public sealed record SignedRegister
{
    /// <summary>Creates a value without a signature. Its data must not change afterwards.</summary>
    public SignedRegister(Digest key, RegisterValue value)
    {
        (Key, Value) = (key, value);
        Span<byte> content = stackalloc byte[26 + (2 * Digest.Length)];
        BinaryPrimitives.WriteUInt64LittleEndian(content, value.Stamp.Generation);
        BinaryPrimitives.WriteUInt16LittleEndian(content[8..], value.Stamp.Writer);
        BinaryPrimitives.WriteUInt64LittleEndian(content[10..], value.Stamp.Revision);
        BinaryPrimitives.WriteInt64LittleEndian(content[18..], value.Expires);
        key.Write(content[26..]);
        Digest.Of(value.Data.Span).Write(content[^Digest.Length..]);
        Id = Digest.Of(content);
    }

    /// <summary>Gets the key of the register.</summary>
    public Digest Key { get; }

    /// <summary>Gets the value.</summary>
    public RegisterValue Value { get; }

    /// <summary>Gets the digest of timestamp, expiry, key and data, which is what the signature covers.</summary>
    public Digest Id { get; }

    /// <summary>Gets the position of the gateway that signed: the writer, or a reader that wrote the value back.</summary>
    public ushort Signer { get; init; }

    /// <summary>Gets the signature.</summary>
    public ReadOnlyMemory<byte> Signature { get; init; }

    internal static Comparer<Digest> DigestOrder { get; } =
        Comparer<Digest>.Create(static (x, y) => (x.A, x.B, x.C, x.D).CompareTo((y.A, y.B, y.C, y.D)));

    /// <summary>Returns whether this value is higher. The digest breaks ties, since a restarted writer may reuse a timestamp.</summary>
    public bool IsAfter(SignedRegister? other) =>
        other is null
        || (Value.Stamp == other.Value.Stamp ? DigestOrder.Compare(Id, other.Id) > 0 : Value.Stamp.IsAfter(other.Value.Stamp));
}
