using System.Numerics;
using System.Runtime.CompilerServices;

namespace Massif.Get.Recognition;

/// <summary>A set of parsers by their numbers. Beyond 256 parsers, some share a bit, so it can have more than were added.</summary>
[InlineArray(Words)]
internal struct ParserBits
{
    private const int Words = 4;

    private ulong _word;

    public void Add(int number) => this[(number >> 6) & (Words - 1)] |= 1UL << number;

    /// <summary>Returns how many parsers from a number on are surely missing; 0 if the set has that one.</summary>
    public readonly int MissingFrom(int number) =>
        Math.Min(BitOperations.TrailingZeroCount(this[(number >> 6) & (Words - 1)] >> number), 64 - (number & 63));
}
