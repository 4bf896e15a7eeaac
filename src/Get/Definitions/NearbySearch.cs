using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;

namespace Massif.Get.Definitions;

/// <summary>Searches for the end of a value, which is usually a few bytes away.</summary>
/// <remarks>
/// The runtime's searches cost more to set up than such a search takes, and fall back to scalar code for short spans. These get the whole
/// message, so they can load a full vector even if only its first bytes are of interest.
/// </remarks>
internal static class NearbySearch
{
    private const int Width = 16;

    /// <summary>Returns the first position of a text that lies within <paramref name="from"/> and <paramref name="to"/>, or -1.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int IndexOf(ReadOnlySpan<byte> message, int from, int to, ReadOnlySpan<byte> text)
    {
        var (last, tail) = (to - text.Length, text.Length - 1);
        var (firstByte, lastByte) = (Vector128.Create(text[0]), Vector128.Create(text[tail]));
        for (; from <= last && from + tail + Width <= message.Length; from += Width)
        {
            var both = Vector128.Equals(Load(message, from), firstByte) & Vector128.Equals(Load(message, from + tail), lastByte);
            for (var hits = both.ExtractMostSignificantBits(); hits != 0; hits &= hits - 1)
            {
                var at = from + BitOperations.TrailingZeroCount(hits);
                if (at > last) return -1;
                if (tail < 2 || (tail == 2 ? message[at + 1] == text[1] : message.Slice(at, text.Length).SequenceEqual(text))) return at;
            }
        }

        for (; from <= last; from++)
            if (message[from] == text[0] && message[from..].StartsWith(text)) return from;
        return -1;
    }

    /// <summary>Returns the first position of one of three bytes, or the length of the message.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int EndAt(ReadOnlySpan<byte> message, int from, byte one, byte two, byte three)
    {
        for (; from + Width <= message.Length; from += Width)
        {
            var bytes = Load(message, from);
            var any = Vector128.Equals(bytes, Vector128.Create(one)) | Vector128.Equals(bytes, Vector128.Create(two))
                | Vector128.Equals(bytes, Vector128.Create(three));
            if (any.ExtractMostSignificantBits() is not 0 and var hits) return from + BitOperations.TrailingZeroCount(hits);
        }

        while (from < message.Length && message[from] != one && message[from] != two && message[from] != three) from++;
        return from;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector128<byte> Load(ReadOnlySpan<byte> message, int at) => Vector128.Create(message.Slice(at, Width));
}
