using System.Buffers.Binary;
using System.Security.Cryptography;
using Massif.Events;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>
/// Encrypts addresses so that two addresses with a common prefix get a common prefix of the same length: Crypto-PAn (Xu, Fan, Ammar, Moon:
/// "Prefix-Preserving IP Address Anonymization", ICNP 2002), with AES. IPv4 stays IPv4.
/// </summary>
internal sealed class CryptoPan
{
    /// <summary>Length of the key in bytes: one AES key, and one block from which the padding is made.</summary>
    public const int KeyBytes = 32;

    private const int BlockBytes = 16;

    private readonly Aes _aes = Aes.Create();
    private readonly UInt128 _padding;
    private readonly byte[] _blocks = new byte[128 * BlockBytes];

    public CryptoPan(ReadOnlySpan<byte> key)
    {
        _aes.Key = key[..BlockBytes].ToArray();
        Span<byte> padding = stackalloc byte[BlockBytes];
        _aes.EncryptEcb(key[BlockBytes..KeyBytes], padding, PaddingMode.None);
        _padding = BinaryPrimitives.ReadUInt128BigEndian(padding);
    }

    /// <summary>Returns the address that takes the place of this one.</summary>
    public IpAddress Encrypt(IpAddress address)
    {
        var (bits, count) = BitsOf(address);
        for (var i = 0; i < count; i++) BinaryPrimitives.WriteUInt128BigEndian(_blocks.AsSpan(i * BlockBytes), Block(bits, i));
        var blocks = _blocks.AsSpan(0, count * BlockBytes);
        _aes.EncryptEcb(blocks, blocks, PaddingMode.None);
        for (var i = 0; i < count; i++) bits ^= (UInt128)(blocks[i * BlockBytes] >> 7) << (127 - i);
        return AddressOf(bits, count);
    }

    /// <summary>Returns the address from which <see cref="Encrypt"/> made this one.</summary>
    public IpAddress Decrypt(IpAddress address)
    {
        var (bits, count) = BitsOf(address);
        var block = _blocks.AsSpan(0, BlockBytes);
        for (var i = 0; i < count; i++)
        {
            BinaryPrimitives.WriteUInt128BigEndian(block, Block(bits, i)); // The bits before this one are already decrypted.
            _aes.EncryptEcb(block, block, PaddingMode.None);
            bits ^= (UInt128)(block[0] >> 7) << (127 - i);
        }

        return AddressOf(bits, count);
    }

    /// <summary>Returns the first bits of the address, followed by the padding.</summary>
    private UInt128 Block(UInt128 bits, int count)
    {
        var rest = UInt128.MaxValue >> count; // A shift by 0 keeps all bits.
        return (bits & ~rest) | (_padding & rest);
    }

    private static (UInt128 Bits, int Count) BitsOf(IpAddress address) =>
        address.IsIPv4 ? (address.Value << 96, 32) : (address.Value, 128);

    private static IpAddress AddressOf(UInt128 bits, int count) => count == 32 ? IpAddress.FromIPv4((uint)(bits >> 96)) : new(bits);
}
