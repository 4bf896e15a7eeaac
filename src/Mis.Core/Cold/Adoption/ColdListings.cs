using Massif.Archive;
using Massif.Contracts;

namespace Massif.Mis.Core.Cold;

/// <summary>Converts between the objects of a scan and their form in the API.</summary>
internal static class ColdListings
{
    /// <summary>Returns whether an object of a scan has events of the domain, or may have.</summary>
    public static bool MayHaveEvents(FoundObject found) => found.Kind is FoundKind.Events or FoundKind.Unreadable or FoundKind.OtherKey;

    public static ColdListing Of(FoundObject found) =>
        new(found.Name, [.. found.Signatures.Select(signature => signature.ToLine())], found.Entry?.ToLine(), found.Cause);

    /// <summary>Reads an untrusted listing.</summary>
    public static FoundObject Read(ColdListing listing)
    {
        if (ColdObject.Parse(listing.Entry) is not { } entry)
        {
            var locked = FoundObject.OfOtherKey(listing.Name);
            return listing.Cause == locked.Cause ? locked
                : new(listing.Name, FoundKind.Unreadable) { Cause = listing.Cause ?? "it is malformed" };
        }

        return new(entry.Name, FoundKind.Events)
        {
            Entry = entry,
            Signatures = [.. listing.Signatures.Select(ColdSignature.Parse).OfType<ColdSignature>()],
        };
    }

    /// <summary>Returns whether a page takes no more objects.</summary>
    public static bool IsFull(List<ColdListing> page) => page.Count == ColdAdoptionApi.PageSize
        || page.Sum(listing => listing.Signatures.Sum(line => line.Length)) >= ColdAdoptionApi.PageBytes;
}
