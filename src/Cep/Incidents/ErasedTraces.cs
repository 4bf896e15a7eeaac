using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using Massif.Events;

namespace Massif.Cep;

/// <summary>Recognizes the links and user names that some erased events of one batch have shown, without listing them.</summary>
/// <remarks>Whoever has it can confirm a guess, so it must enter neither the ledger nor the replicated state.</remarks>
/// <param name="First">The earliest time at which the rules can have counted one of them, in nanoseconds since 1970 UTC.</param>
/// <param name="Last">The latest such time.</param>
/// <param name="Digests">A digest of 64 bits for each link and name, ascending.</param>
public sealed record ErasedTraces(long First, long Last, byte[] Digests)
{
    /// <summary>The most digests, which fit in a post: a user, a lease or login, and a host for each event of a batch.</summary>
    internal const int MaxDigests = 3 * BatchBuilder.EventsMax;

    /// <summary>Returns whether the events were the first or the last to show a link.</summary>
    public bool HasSupplied(EntityLink link)
    {
        if (link.Channel.Length == 0 || !(IsInPeriod(link.First) || IsInPeriod(link.Last))) return false;
        if (link.Source is "host" or "sender" && Has(OfHost(link.Name))) return true;
        return Has(OfLink(link.Name, link.Address)) || Has(OfLink("", link.Address)); // A renewal need not repeat the name.
    }

    /// <summary>Returns whether one of the events has a user name.</summary>
    public bool HasUser(string name) => Has(OfUser(name));

    /// <inheritdoc />
    public override string ToString() => FormattableString.Invariant($"{First} {Last} {Convert.ToBase64String(Digests)}");

    internal static ulong OfLink(string name, string address) => DigestOf($"link {address} {name}");

    internal static ulong OfUser(string name) => DigestOf($"user {name}");

    /// <summary>Returns the digest that stands for all of a host's own addresses.</summary>
    internal static ulong OfHost(string name) => DigestOf($"host {name}");

    private static ulong DigestOf(string trace) =>
        BinaryPrimitives.ReadUInt64LittleEndian(SHA256.HashData(Encoding.UTF8.GetBytes(trace)));

    private bool IsInPeriod(long time) => time >= First && time <= Last;

    private bool Has(ulong digest) => MemoryMarshal.Cast<byte, ulong>(Digests).BinarySearch(digest) >= 0;
}
