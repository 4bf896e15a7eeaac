using System.Buffers.Binary;
using System.Numerics;

namespace Massif.Cep.Stages;

/// <summary>SipHash-2-4 with a key of zeros: equal on all cores, and with no known way to make many values collide.</summary>
internal struct StableHash()
{
    private ulong _a = 0x736f6d6570736575, _b = 0x646f72616e646f6d, _c = 0x6c7967656e657261, _d = 0x7465646279746573;

    public static ulong Of(ReadOnlySpan<byte> bytes)
    {
        var (state, last) = (new StableHash(), (ulong)bytes.Length << 56);
        for (; bytes.Length >= sizeof(ulong); bytes = bytes[sizeof(ulong)..]) state.Absorb(BinaryPrimitives.ReadUInt64LittleEndian(bytes));
        for (var i = 0; i < bytes.Length; i++) last |= (ulong)bytes[i] << (8 * i);
        state.Absorb(last);
        state._c ^= 0xFF;
        state.Mix(4);
        return state._a ^ state._b ^ state._c ^ state._d;
    }

    private void Absorb(ulong word)
    {
        _d ^= word;
        Mix(2);
        _a ^= word;
    }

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
