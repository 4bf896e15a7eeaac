using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;

namespace Massif.Events.Columns;

/// <summary>Splits text into words: runs of ASCII letters, digits, dots, underscores and bytes above 127.</summary>
/// <remarks>The definition is part of the columnar encoding and of the archive's index, and must not change.</remarks>
public static class Words
{
    /// <summary>Returns whether a byte belongs to a word.</summary>
    public static bool Has(byte value) => value >= 0x80 || char.IsAsciiLetterOrDigit((char)value) || value is (byte)'.' or (byte)'_';

    /// <summary>Removes the first word from a text and returns it; empty if there is none.</summary>
    public static ReadOnlySpan<byte> Next(scoped ref ReadOnlySpan<byte> text)
    {
        var start = 0;
        while (start < text.Length && !Has(text[start])) start++;
        var end = start;
        while (end < text.Length && Has(text[end])) end++;
        var word = text[start..end];
        text = text[end..];
        return word;
    }

    /// <summary>Copies a text so that upper and lower case of a to z become equal. Some other bytes become equal too.</summary>
    public static void Fold(ReadOnlySpan<byte> text, Span<byte> folded)
    {
        var at = 0;
        for (; at <= text.Length - Vector128<byte>.Count; at += Vector128<byte>.Count)
            (Vector128.Create(text[at..]) | Vector128.Create((byte)0x20)).CopyTo(folded[at..]);
        for (; at < text.Length; at++) folded[at] = (byte)(text[at] | 0x20);
    }

    /// <summary>Returns a bit for each of the first 64 bytes, set if the byte belongs to a word.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static ulong MaskOf(ReadOnlySpan<byte> text)
    {
        ref var start = ref MemoryMarshal.GetReference(text[..64]);
        return MaskOf(ref start, 0) | (MaskOf(ref start, 16) << 16) | (MaskOf(ref start, 32) << 32) | (MaskOf(ref start, 48) << 48);
    }

    /// <summary>Returns whether the start of a text with at least 64 bytes is one word of at most that length.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static bool IsOne(ReadOnlySpan<byte> text, int length) =>
        BitOperations.TrailingZeroCount(~(length <= 16 ? MaskOf(ref MemoryMarshal.GetReference(text[..16]), 0) : MaskOf(text))) >= length;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong MaskOf(ref byte start, nuint at)
    {
        var bytes = Vector128.LoadUnsafe(ref start, at);
        var letters = Vector128.LessThan((bytes | Vector128.Create((byte)0x20)) - Vector128.Create((byte)'a'), Vector128.Create((byte)26));
        var digits = Vector128.LessThan(bytes - Vector128.Create((byte)'0'), Vector128.Create((byte)10));
        var marks = Vector128.Equals(bytes, Vector128.Create((byte)'.')) | Vector128.Equals(bytes, Vector128.Create((byte)'_'));
        return (letters | digits | marks | bytes).ExtractMostSignificantBits();
    }
}
