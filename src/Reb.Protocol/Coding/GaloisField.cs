using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;

namespace Massif.Reb.Protocol;

/// <summary>Arithmetic in GF(2^8) with the polynomial x^8 + x^4 + x^3 + x^2 + 1. Addition is XOR.</summary>
public static class GaloisField
{
    private const int Polynomial = 0x11D;

    // For each factor, its products with the 16 low nibbles and then with the 16 high ones.
    private static readonly byte[] Nibbles =
        [.. Enumerable.Range(0, 256 * 32).Select(i => Multiply((byte)(i / 32), (byte)(i % 32 < 16 ? i % 16 : i % 16 << 4)))];

    /// <summary>Returns a product.</summary>
    public static byte Multiply(byte left, byte right)
    {
        var product = 0;
        for (var (shifted, bits) = ((int)left, (int)right); bits > 0; bits >>= 1)
        {
            if ((bits & 1) != 0) product ^= shifted;
            shifted = (shifted << 1) ^ (shifted >= 0x80 ? Polynomial : 0);
        }

        return (byte)product;
    }

    /// <summary>Returns the multiplicative inverse, which is the 254th power.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is 0.</exception>
    public static byte Invert(byte value)
    {
        ArgumentOutOfRangeException.ThrowIfZero(value);
        byte inverse = 1;
        for (var i = 1; i < 8; i++) inverse = Multiply(inverse, value = Multiply(value, value));
        return inverse;
    }

    /// <summary>Adds the product of a factor and each byte of the source to the target, which is at least as long.</summary>
    public static void MultiplyAdd(byte factor, ReadOnlySpan<byte> source, Span<byte> target)
    {
        if (factor == 0) return;
        var table = Nibbles.AsSpan(factor * 32, 32);
        var (low, high) = (Vector128.Create<byte>(table[..16]), Vector128.Create<byte>(table[16..]));
        var done = Avx2.IsSupported ? MultiplyAdd256(low, high, source, target) : 0;
        var from = MemoryMarshal.Cast<byte, Vector128<byte>>(source[done..]);
        var to = MemoryMarshal.Cast<byte, Vector128<byte>>(target[done..]);
        var mask = Vector128.Create((byte)0x0F);
        for (var i = 0; i < from.Length; i++)
            to[i] ^= Vector128.ShuffleNative(low, from[i] & mask) ^ Vector128.ShuffleNative(high, from[i] >>> 4);
        for (var i = done + (from.Length * 16); i < source.Length; i++)
            target[i] ^= (byte)(table[source[i] & 0x0F] ^ table[16 + (source[i] >> 4)]);
    }

    private static int MultiplyAdd256(Vector128<byte> low, Vector128<byte> high, ReadOnlySpan<byte> source, Span<byte> target)
    {
        var from = MemoryMarshal.Cast<byte, Vector256<byte>>(source);
        var to = MemoryMarshal.Cast<byte, Vector256<byte>>(target)[..from.Length];
        var (lows, highs, mask) = (Vector256.Create(low, low), Vector256.Create(high, high), Vector256.Create((byte)0x0F));
        for (var i = 0; i < from.Length; i++) to[i] ^= Avx2.Shuffle(lows, from[i] & mask) ^ Avx2.Shuffle(highs, from[i] >>> 4);
        return from.Length * 32;
    }
}
