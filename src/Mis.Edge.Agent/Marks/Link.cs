using System.Numerics;

namespace Massif.Mis.Edge.Agent;

/// <summary>
/// The number that an edge stores for an agent's message: its count within the origin, and a check of all messages so far.
/// </summary>
/// <remarks>
/// After a restore, a reverted snapshot or cloning, an agent gives the same counts to other messages. Their checks then differ, except
/// once in 134 million such cases.
/// </remarks>
internal static class Link
{
    private const int CheckBits = 27;
    private const long CountMax = long.MaxValue >> CheckBits;

    public static long CountOf(long link) => link >> CheckBits;

    /// <summary>Returns the link of the next message; 0 once an origin has used all of its 68 billion counts.</summary>
    /// <param name="last">The link of the last message; 0 for none.</param>
    /// <param name="inputNumber">The number of the message in its source.</param>
    /// <param name="content">A CRC of what the source has at that number.</param>
    public static long After(long last, long inputNumber, uint content)
    {
        if (CountOf(last) == CountMax) return 0;
        var check = BitOperations.Crc32C(uint.MaxValue, (ulong)last);
        check = BitOperations.Crc32C(check, (ulong)inputNumber);
        check = BitOperations.Crc32C(check, content);
        return ((CountOf(last) + 1) << CheckBits) | (check >> (32 - CheckBits));
    }
}
