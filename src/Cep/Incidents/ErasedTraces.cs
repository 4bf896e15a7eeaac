using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Massif.Cep;

/// <summary>Recognizes the links and user names that some erased events of one batch have shown, without listing them.</summary>
/// <param name="First">The earliest time at which the rules can have counted one of them, in nanoseconds since 1970 UTC.</param>
/// <param name="Last">The latest such time.</param>
/// <param name="Filter">A Bloom filter of the links and names.</param>
public sealed record ErasedTraces(long First, long Last, byte[] Filter)
{
    /// <summary>The size of a filter. With 30 different links and names, it errs less than once in a thousand.</summary>
    internal const int FilterBytes = 64;

    private const int BitsPerTrace = 6;

    /// <summary>Returns whether the events were the first or the last to show a link.</summary>
    public bool HasSupplied(EntityLink link)
    {
        ArgumentNullException.ThrowIfNull(link);
        if (link.Channel.Length == 0 || !(IsInPeriod(link.First) || IsInPeriod(link.Last))) return false;
        return Has(OfLink(link.Name, link.Address)) || Has(OfLink("", link.Address)); // A renewal need not repeat the name.
    }

    /// <summary>Returns whether one of the events has a user name.</summary>
    public bool HasUser(string name) => Has(OfUser(name));

    /// <inheritdoc />
    public override string ToString() => FormattableString.Invariant($"{First} {Last} {Convert.ToBase64String(Filter)}");

    internal static string OfLink(string name, string address) => $"link {address} {name}";

    internal static string OfUser(string name) => $"user {name}";

    internal static IEnumerable<(int Index, byte Mask)> BitsOf(string trace)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(trace));
        for (var i = 0; i < BitsPerTrace; i++)
        {
            var bit = BinaryPrimitives.ReadUInt16LittleEndian(hash.AsSpan(2 * i)) % (8 * FilterBytes);
            yield return (bit / 8, (byte)(1 << (bit % 8)));
        }
    }

    private bool IsInPeriod(long time) => time >= First && time <= Last;

    private bool Has(string trace) =>
        Filter.Length == FilterBytes && BitsOf(trace).All(bit => (Filter[bit.Index] & bit.Mask) != 0);
}
