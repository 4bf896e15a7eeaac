using System.Runtime.CompilerServices;

namespace Massif.Reb.Protocol;

/// <summary>1,024 bits as a value type, so that a STATUS never allocates.</summary>
[InlineArray(Words)]
public struct HaveBits : IEquatable<HaveBits>
{
    /// <summary>Number of 64-bit words.</summary>
    public const int Words = 16;

    /// <summary>Number of bits: the largest window.</summary>
    public const int Capacity = Words * 64;

    private ulong _first;

    /// <summary>Returns whether the bit at an offset from low is set; false beyond the capacity.</summary>
    public readonly bool Has(int offset) => (uint)offset < Capacity && (this[offset >> 6] & (1UL << (offset & 63))) != 0;

    /// <summary>Sets the bit at an offset from low.</summary>
    public void Set(int offset) => this[offset >> 6] |= 1UL << (offset & 63);

    /// <inheritdoc />
    public readonly bool Equals(HaveBits other) => ((ReadOnlySpan<ulong>)this).SequenceEqual(other);

    /// <inheritdoc />
    public override readonly bool Equals(object? obj) => obj is HaveBits other && Equals(other);

    /// <inheritdoc />
    public override readonly int GetHashCode() => HashCode.Combine(this[0], this[1], this[2], this[3]);

    /// <summary>Equal bit for bit.</summary>
    public static bool operator ==(HaveBits left, HaveBits right) => left.Equals(right);

    /// <summary>Different in at least one bit.</summary>
    public static bool operator !=(HaveBits left, HaveBits right) => !left.Equals(right);
}

/// <summary>STATUS of one replica about one incarnation (R9), sent to the peers and to the source.</summary>
/// <param name="StartCounter">The sender's start counter (R13); a STATUS with a smaller counter than known is old.</param>
/// <param name="Incarnation">Stream and incarnation.</param>
/// <param name="Low">The lowest seq that the sender has not delivered.</param>
/// <param name="High">End of the window, exclusive; at least <paramref name="Low"/> + 1.</param>
/// <param name="Durable">The highest seq up to which everything is delivered and durable at the sender; 0 if nothing is.</param>
/// <param name="Have">
/// Bit i is set if the sender does not need the INITIAL of seq low + i: it has accepted it, or the instance is decided.
/// </param>
public readonly record struct StreamStatus(
    ulong StartCounter, StreamIncarnation Incarnation, ulong Low, ulong High, ulong Durable, HaveBits Have);
