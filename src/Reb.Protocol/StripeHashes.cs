using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using System.Runtime.Intrinsics.X86;
using System.Security.Cryptography;
using Lanes = System.Runtime.Intrinsics.Vector256<uint>;

namespace Massif.Reb.Protocol;

/// <summary>The SHA-256 (FIPS 180-4) of each of eight equally long stripes of some bytes.</summary>
/// <remarks>One hash is sequential, but eight fit into the lanes of a vector, which is several times as fast per byte.</remarks>
public static class StripeHashes
{
    private const int Stripes = 8, BlockBytes = 64, Rounds = 64, Length = Stripes * Digest.Length;
    private const int ShaExtensions = 1 << 29; // In EBX of CPUID leaf 7.

    // The library uses the SHA extensions, with which the lanes can compete only if they have the rotations of AVX-512.
    private static readonly bool UsesLanes = Avx2.IsSupported && (Avx512F.VL.IsSupported || (X86Base.CpuId(7, 0).Ebx & ShaExtensions) == 0);

    private static ReadOnlySpan<uint> Initial =>
        [0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19];

    private static ReadOnlySpan<uint> RoundConstants =>
    [
        0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5, 0xd807aa98, 0x12835b01, 0x243185be,
        0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174, 0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa,
        0x5cb0a9dc, 0x76f988da, 0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967, 0x27b70a85,
        0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85, 0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3,
        0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070, 0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f,
        0x682e6ff3, 0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
    ];

    /// <summary>Returns the hashes of the longest stripes of whole blocks, followed by the remaining bytes: fewer than 512.</summary>
    public static byte[] Of(ReadOnlySpan<byte> bytes)
    {
        Span<byte> hashes = stackalloc byte[Length];
        var length = bytes.Length / (Stripes * BlockBytes) * BlockBytes;
        if (UsesLanes) HashInLanes(bytes, length, hashes);
        else for (var i = 0; i < Stripes; i++) SHA256.HashData(bytes.Slice(i * length, length), hashes[(i * Digest.Length)..]);
        return [.. hashes, .. bytes[(Stripes * length)..]];
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void HashInLanes(ReadOnlySpan<byte> bytes, int length, Span<byte> hashes)
    {
        Span<Lanes> state = stackalloc Lanes[Initial.Length], words = stackalloc Lanes[Rounds];
        for (var i = 0; i < state.Length; i++) state[i] = Vector256.Create(Initial[i]);
        for (var at = 0; at < length; at += BlockBytes)
        {
            for (var word = 0; word < 16; word += 4) Transpose(bytes[(at + (sizeof(uint) * word))..], length, words.Slice(word, 4));
            Compress(state, words);
        }

        words.Clear();
        (words[0], words[15]) = (Vector256.Create(1u << 31), Vector256.Create(8 * (uint)length)); // The padding.
        Compress(state, words);
        for (var i = 0; i < Length / sizeof(uint); i++)
            BinaryPrimitives.WriteUInt32BigEndian(hashes[(sizeof(uint) * i)..], state[i % state.Length][i / state.Length]);
    }

    /// <summary>Reads four words of each stripe, each into the lane of that stripe.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Transpose(ReadOnlySpan<byte> bytes, int length, Span<Lanes> words)
    {
        Lanes a = Load(bytes, 0, length), b = Load(bytes, 1, length), c = Load(bytes, 2, length), d = Load(bytes, 3, length);
        (a, b, c, d) = (Avx2.UnpackLow(a, c), Avx2.UnpackLow(b, d), Avx2.UnpackHigh(a, c), Avx2.UnpackHigh(b, d));
        (words[0], words[1]) = (Avx2.UnpackLow(a, b), Avx2.UnpackHigh(a, b));
        (words[2], words[3]) = (Avx2.UnpackLow(c, d), Avx2.UnpackHigh(c, d));
    }

    /// <summary>Reads four big-endian words of a stripe, and of the fourth after it.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Lanes Load(ReadOnlySpan<byte> bytes, int stripe, int length) => Avx2.Shuffle(
        Vector256.Create(Vector128.Create(bytes[(stripe * length)..]), Vector128.Create(bytes[((stripe + 4) * length)..])),
        Vector256.Create(0x0405060700010203, 0x0C0D0E0F08090A0B, 0x0405060700010203, 0x0C0D0E0F08090A0B).AsByte()).AsUInt32();

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Compress(Span<Lanes> state, Span<Lanes> words)
    {
        for (var round = 16; round < Rounds; round++)
        {
            var last = words.Slice(round - 16, 17);
            Lanes x = last[1], y = last[14];
            last[16] = last[0] + last[9] + Xor(Rotate(x, 7), Rotate(x, 18), x >>> 3) + Xor(Rotate(y, 17), Rotate(y, 19), y >>> 10);
        }

        Lanes a = state[0], b = state[1], c = state[2], d = state[3], e = state[4], f = state[5], g = state[6], h = state[7];
        for (var round = 0; round < Rounds; round += 4)
        {
            var w = words.Slice(round, 4);
            var k = RoundConstants.Slice(round, 4);
            Round(a, b, c, ref d, e, f, g, ref h, w[0] + Vector256.Create(k[0]));
            Round(h, a, b, ref c, d, e, f, ref g, w[1] + Vector256.Create(k[1]));
            Round(g, h, a, ref b, c, d, e, ref f, w[2] + Vector256.Create(k[2]));
            Round(f, g, h, ref a, b, c, d, ref e, w[3] + Vector256.Create(k[3]));
            (a, b, c, d, e, f, g, h) = (e, f, g, h, a, b, c, d);
        }

        (state[0], state[1], state[2], state[3]) = (state[0] + a, state[1] + b, state[2] + c, state[3] + d);
        (state[4], state[5], state[6], state[7]) = (state[4] + e, state[5] + f, state[6] + g, state[7] + h);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Round(Lanes a, Lanes b, Lanes c, ref Lanes d, Lanes e, Lanes f, Lanes g, ref Lanes h, Lanes input)
    {
        h = h + input + Vector256.ConditionalSelect(e, f, g) + Xor(Rotate(e, 6), Rotate(e, 11), Rotate(e, 25));
        d += h;
        h += Vector256.ConditionalSelect(b ^ c, a, b) + Xor(Rotate(a, 2), Rotate(a, 13), Rotate(a, 22));
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Lanes Xor(Lanes x, Lanes y, Lanes z) => Avx512F.VL.IsSupported ? Avx512F.VL.TernaryLogic(x, y, z, 0x96) : x ^ y ^ z;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Lanes Rotate(Lanes x, [ConstantExpected] byte bits) =>
        Avx512F.VL.IsSupported ? Avx512F.VL.RotateRight(x, bits) : (x >>> bits) | (x << (32 - bits));
}
