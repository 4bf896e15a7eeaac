using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Massif.Archive;

/// <summary>Chooses the numbers that make up the names under which a core tries to store a file.</summary>
/// <remarks>A faulty core can take all names that it can predict, and sees those that were used before.</remarks>
/// <param name="secret">A random number that only this core knows.</param>
public sealed class CopyNumbers(long secret)
{
    /// <summary>How many numbers all cores try first, from 0 on, so that they share their files.</summary>
    public const int Shared = 4;

    /// <summary>Returns the shared numbers, and then its own. That lasts an hour, which bounds the garbage in a broken store.</summary>
    /// <param name="file">Identifies the file, so that its number reveals nothing about that of another.</param>
    /// <param name="now">The time.</param>
    public IEnumerable<int> For(string file, DateTimeOffset now)
    {
        var text = FormattableString.Invariant($"{secret} {now.UtcTicks / TimeSpan.TicksPerHour} {file}");
        var number = BinaryPrimitives.ReadUInt32LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
        var own = Shared + (int)(number % (int.MaxValue - Shared));
        return Enumerable.Range(0, Shared).Append(own);
    }
}
