using System.Buffers.Binary;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Massif.Query.Stages;

/// <summary>SipHash-2-4 with a key of zeros: equal on all cores, and with no known way to make many values collide.</summary>
internal struct StableHash()
{
    private ulong _a = 0x736f6d6570736575, _b = 0x646f72616e646f6d, _c = 0x6c7967656e657261, _d = 0x7465646279746573;

    public static ulong Of(ReadOnlySpan<byte> bytes)
    {
        var (state, last) = (new StableHash(), (ulong)bytes.Length << 56);
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..]) state.Absorb(BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        for (var i = 0; i < bytes.Length; i++) last |= (ulong)bytes[i] << (8 * i);
        return state.Finish(last);
    }

    /// <summary>Returns the hash of an ASCII text in UTF-16.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static ulong OfWidened(ReadOnlySpan<byte> text)
    {
        var (state, last) = (new StableHash(), (ulong)(sizeof(char) * text.Length) << 56);
        if (text.Length < sizeof(uint))
        {
            for (var i = 0; i < text.Length; i++) last |= (ulong)text[i] << (16 * i);
            return state.Finish(last);
        }

        // The last bytes are read at once, because the processor cannot predict their number.
        last |= Widen((ulong)BinaryPrimitives.ReadUInt32LittleEndian(text[^sizeof(uint)..]) >> (8 * (4 - (text.Length & 3))));
        for (; text.Length >= sizeof(uint); text = text[sizeof(uint)..])
            state.Absorb(Widen(BinaryPrimitives.ReadUInt32LittleEndian(text)));
        return state.Finish(last);
    }

    /// <summary>Begins the hash of the bytes of two numbers, so that pairs with the same first one share this work.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static StableHash BeginPair(ulong first)
    {
        var state = new StableHash();
        state.Absorb(first);
        return state;
    }

    /// <summary>Returns the hash that <see cref="BeginPair"/> has begun.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly ulong EndPair(ulong second)
    {
        var state = this;
        state.Absorb(second);
        return state.Finish((ulong)(2 * sizeof(ulong)) << 56);
    }

    /// <summary>Replaces each number by what <see cref="EndPair"/> returns for it, several at a time.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public readonly void EndPairs(Span<ulong> seconds)
    {
        var last = new Vector<ulong>((ulong)(2 * sizeof(ulong)) << 56);
        foreach (ref var words in MemoryMarshal.Cast<ulong, Vector<ulong>>(seconds))
        {
            Vector<ulong> a = new(_a), b = new(_b), c = new(_c), d = new Vector<ulong>(_d) ^ words;
            Mix(ref a, ref b, ref c, ref d, rounds: 2);
            a ^= words;
            d ^= last;
            Mix(ref a, ref b, ref c, ref d, rounds: 2);
            a ^= last;
            c ^= new Vector<ulong>(0xFF);
            Mix(ref a, ref b, ref c, ref d, rounds: 4);
            words = a ^ b ^ c ^ d;
        }

        foreach (ref var second in seconds[^(seconds.Length % Vector<ulong>.Count)..]) second = EndPair(second);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong Widen(ulong fourBytes)
    {
        var word = (fourBytes | (fourBytes << 16)) & 0x0000_FFFF_0000_FFFF;
        return (word | (word << 8)) & 0x00FF_00FF_00FF_00FF;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector<ulong> Rotate(Vector<ulong> words, int bits) => (words << bits) | (words >> (64 - bits));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void Mix(ref Vector<ulong> a, ref Vector<ulong> b, ref Vector<ulong> c, ref Vector<ulong> d, int rounds)
    {
        for (; rounds > 0; rounds--)
        {
            (a, c) = (a + b, c + d);
            (b, d) = (Rotate(b, 13) ^ a, Rotate(d, 16) ^ c);
            (a, c) = (Rotate(a, 32) + d, c + b);
            (b, d) = (Rotate(b, 17) ^ c, Rotate(d, 21) ^ a);
            c = Rotate(c, 32);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ulong Finish(ulong last)
    {
        Absorb(last);
        _c ^= 0xFF;
        Mix(4);
        return _a ^ _b ^ _c ^ _d;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)] // Only then does the state stay in registers.
    private void Absorb(ulong word)
    {
        _d ^= word;
        Mix(2);
        _a ^= word;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private void Mix(int rounds)
    {
        for (; rounds > 0; rounds--)
        {
            (_a, _c) = (_a + _b, _c + _d);
            (_b, _d) = (BitOperations.RotateLeft(_b, 13) ^ _a, BitOperations.RotateLeft(_d, 16) ^ _c);
            (_a, _c) = (BitOperations.RotateLeft(_a, 32) + _d, _c + _b);
            (_b, _d) = (BitOperations.RotateLeft(_b, 17) ^ _c, BitOperations.RotateLeft(_d, 21) ^ _a);
            _c = BitOperations.RotateLeft(_c, 32);
        }
    }
}
