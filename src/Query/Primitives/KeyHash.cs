using System.Buffers.Binary;
using System.Runtime.CompilerServices;

namespace Massif.Query;

/// <summary>A fast hash of short byte strings for in-memory tables.</summary>
/// <remarks>
/// Each step multiplies two words and folds the 128-bit product. Both factors include a secret that differs between processes, so senders
/// cannot choose keys that collide. A hash must therefore never affect replicated state.
/// </remarks>
internal static class KeyHash
{
    private static readonly ulong Start = Secret(0), Left = Secret(1), Right = Secret(2), End = Secret(3) | 1;

    /// <summary>Returns the hash of a byte string.</summary>
    public static int Of(ReadOnlySpan<byte> bytes)
    {
        var state = Start;
        ulong first = 0, last = 0;
        if (bytes.Length >= sizeof(ulong))
        {
            var at = 0;
            for (; bytes.Length - at > 2 * sizeof(ulong); at += 2 * sizeof(ulong))
                state = Fold(WordAt(bytes, at) ^ Left, WordAt(bytes, at + sizeof(ulong)) ^ state);
            last = WordAt(bytes, bytes.Length - sizeof(ulong));
            first = WordAt(bytes, Math.Min(at, bytes.Length - sizeof(ulong)));
        }
        else
        {
            foreach (var next in bytes) first = (first << 8) | next;
        }

        // The length is added after the data has been mixed, so that a change of the data cannot cancel it.
        return (int)Fold(Fold(first ^ Right, last ^ state) + (ulong)bytes.Length, End);
    }

    /// <summary>Returns the hash of a number.</summary>
    public static int Of(long number) => (int)Fold(Fold((ulong)number ^ Right, Start), End);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong WordAt(ReadOnlySpan<byte> bytes, int at) => BinaryPrimitives.ReadUInt64LittleEndian(bytes[at..]);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong Fold(ulong one, ulong other) => Math.BigMul(one, other, out var low) ^ low;

    // The runtime seeds HashCode randomly in each process.
    private static ulong Secret(int number) => ((ulong)(uint)HashCode.Combine(number, 0) << 32) | (uint)HashCode.Combine(number, 1);
}
