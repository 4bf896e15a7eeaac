using System.Runtime.CompilerServices;

namespace Massif.Events.Shaped;

/// <summary>A Bloom filter of the IPv4 addresses in a segment's columns, in pages of which a search reads one.</summary>
/// <remarks>
/// The key of an address is what every text that contains it has too: the middle octets and the digit on each side of them. So the filter
/// also serves searches for text.
/// </remarks>
internal static class AddressFilter
{
    private const int PageBits = 14, PageBytes = 1 << (PageBits - 3), BitsPerKey = 12, Hashes = 6;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static int KeyOf(long address) =>
        (int)((((uint)address >> 24) % 10 << 24) | ((uint)address & 0xFF_FF00)) | FirstDigit((byte)address);

    /// <summary>Returns the key of a text that is an address; null for any other text.</summary>
    public static int? KeyOf(ReadOnlySpan<byte> text) =>
        new Notation(NotationKind.Address).TryParse(text, out var address) ? KeyOf(address) : null;

    public static int PageOf(int key, int pages) => (int)(((HashOf(key) >> 32) * (uint)pages) >> 32);

    public static bool MayHave(ReadOnlySpan<byte> page, int key)
    {
        for (var (i, hash) = (0, (uint)HashOf(key)); i < Hashes; i++)
            if (NextBit(ref hash) is var bit && (page[bit >> 3] >> (bit & 7) & 1) == 0) return false;
        return true;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public static byte[][] Build(ReadOnlySpan<long> keys)
    {
        var pages = new byte[((keys.Length * BitsPerKey) + (1 << PageBits) - 1) >> PageBits][];
        foreach (ref var page in pages.AsSpan()) page = new byte[PageBytes];
        foreach (var key in keys)
        {
            var (page, hash) = (pages[PageOf((int)key, pages.Length)], (uint)HashOf((int)key));
            for (var i = 0; i < Hashes; i++)
            {
                var bit = NextBit(ref hash);
                page[bit >> 3] |= (byte)(1 << (bit & 7));
            }
        }

        return pages;
    }

    // Without branches, which random addresses would make unpredictable.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static int FirstDigit(int octet) => (octet * (4_096 - (3_686 & ((9 - octet) >> 31)) - (369 & ((99 - octet) >> 31)))) >> 12;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong HashOf(int key)
    {
        var hash = ((ulong)key + 1) * 0x9E37_79B9_7F4A_7C15;
        return (hash ^ (hash >> 32)) * 0xBF58_476D_1CE4_E5B9;
    }

    private static int NextBit(ref uint hash) => (int)((hash *= 0x9E37_79B1) >> (32 - PageBits));
}
