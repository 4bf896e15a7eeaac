using System.Runtime.CompilerServices;

namespace Massif.Events.Terms;

/// <summary>What a byte is for the terms of a text. The kinds from <see cref="Dot"/> on form words.</summary>
internal enum TermByte : byte
{
    Separator,

    /// <summary>It ends a word, but not an IPv6 address.</summary>
    Colon,

    /// <summary>It ends an ID, but not a name.</summary>
    Dot,

    HexDigit,

    /// <summary>Any other ASCII letter, or the underscore.</summary>
    Letter,
}

/// <summary>Defines the terms of the archive's index (docs/internals/index.md). A change requires a new version of its files.</summary>
public static class TermHash
{
    /// <summary>The bits of a term. A segment with 100,000 terms seems to have one in 1,300 of those that it lacks.</summary>
    public const int Bits = 27;

    /// <summary>Each of these terms stands for all terms of one kind, in a block that has too many of them.</summary>
    internal const uint AnyName = 0, AnyId = 1, AnyAddress = 2;

    /// <summary>The term of a label that is an array with escapes, whose items can have other words than its text.</summary>
    internal const uint EscapedArray = 3;

    /// <summary>The term of a block with so many long numbers that they are only cut like IDs.</summary>
    internal const uint ManyLongNumbers = 4;

    /// <summary>Every run of so many bytes in a word is a name term, if it has a <see cref="TermByte.Letter"/>.</summary>
    internal const int NameBytes = 5;

    /// <summary>
    /// IDs are mostly unique, so only every third run of six bytes is an ID term. Each part of eight bytes then contains one.
    /// </summary>
    internal const int IdBytes = 6, IdStride = 3, MinIdLength = IdBytes + IdStride - 1;

    /// <summary>
    /// Six digits occur in too many blocks, so every run of <see cref="MinIdLength"/> digits is a term. For numbers above this
    /// length, such as times, that triples the terms. They are cut like IDs, and have both kinds only where they are few.
    /// </summary>
    internal const int MaxNumberDigits = 12;

    private const uint FirstHash = ManyLongNumbers + 1;
    private const ulong NameSeed = 1UL << 56, IdSeed = 2UL << 56, Ipv4Seed = 3UL << 56, LongNumberSeed = 4UL << 56;

    /// <summary>Gets the kind of each byte.</summary>
    internal static TermByte[] Kinds { get; } = [.. Enumerable.Range(0, 256).Select(one => KindOf((char)one))];

    /// <summary>Shifts a byte of a word into a window of the last eight, in lower case.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static ulong Shift(ulong window, byte next) => (window << 8) | next | 0x20;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static uint OfName(ulong window) => Reduce(NameSeed | (window & ((1UL << (8 * NameBytes)) - 1)));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static uint OfId(ulong window) => Reduce(IdSeed | (window & ((1UL << (8 * IdBytes)) - 1)));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static uint OfLongNumber(ulong window) => Reduce(LongNumberSeed | (window & ((1UL << (8 * IdBytes)) - 1)));

    /// <summary>Returns the term of eight digits. Their first byte differs from every seed.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static uint OfNumber(ulong window) => Reduce(window);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    internal static uint OfIpv4(uint bits) => Reduce(Ipv4Seed | bits);

    /// <summary>Returns the term of an address. It ignores the first IPv6 group, whose start is ambiguous in a text.</summary>
    internal static uint OfAddress(IpAddress address) => address.IsIPv4
        ? OfIpv4((uint)address.Value)
        : Reduce(Mix((ulong)(address.Value >> 64) << 16) ^ (ulong)address.Value);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static uint Reduce(ulong value) => Math.Max(FirstHash, (uint)(Mix(value) >> (64 - Bits)));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ulong Mix(ulong value)
    {
        value *= 0x9E37_79B9_7F4A_7C15;
        return (value ^ (value >> 32)) * 0xBF58_476D_1CE4_E5B9;
    }

    private static TermByte KindOf(char one) => one switch
    {
        ':' => TermByte.Colon,
        '.' => TermByte.Dot,
        _ when char.IsAsciiHexDigit(one) => TermByte.HexDigit,
        _ when char.IsAsciiLetter(one) || one == '_' => TermByte.Letter,
        _ => TermByte.Separator,
    };
}
