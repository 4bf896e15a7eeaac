using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Massif.Storage.Marks;

/// <summary>The place of a message in its source. It is stored with the message, so that a message that is read again is known.</summary>
/// <param name="Origin">A sequence that gives the same message for the same number, such as a file; see <see cref="OriginOf"/>.</param>
/// <param name="Number">At least 1, and higher for each later message of the origin. The numbers may have gaps.</param>
public readonly record struct SourceMark(UInt128 Origin, long Number)
{
    private const int NameBits = 96;

    /// <summary>Gets whether this is a mark at all. The default value stands for a message without one.</summary>
    public bool IsSet => Number > 0;

    /// <summary>Returns the group of an origin. Groups share a table of marks fairly, so a busy one cannot push out the others.</summary>
    public static uint GroupOf(UInt128 origin) => (uint)(origin >> NameBits);

    /// <summary>Returns a digest that, by XOR, gives an origin another name in the same group.</summary>
    public static UInt128 SaltOf(string text) => OriginOf("", text) ^ OriginOf("", "");

    /// <summary>Returns the origin that has a name in a group.</summary>
    /// <param name="group">Who reads the origin: an input, or an agent.</param>
    /// <param name="name">What distinguishes the origin from all others of the group.</param>
    public static UInt128 OriginOf(string group, string name)
    {
        var groupDigest = SHA256.HashData(Encoding.UTF8.GetBytes(group));
        var nameDigest = SHA256.HashData([.. groupDigest, .. Encoding.UTF8.GetBytes(name)]);
        var groupPart = (UInt128)BinaryPrimitives.ReadUInt32BigEndian(groupDigest) << NameBits;
        var namePart = BinaryPrimitives.ReadUInt128BigEndian(nameDigest) >> (128 - NameBits);
        return groupPart | namePart;
    }
}
