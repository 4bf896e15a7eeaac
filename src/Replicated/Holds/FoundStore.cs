using Massif.Domain;

namespace Massif.Replicated.Holds;

/// <summary>A cold store in which a core has found a copy of every held object, so that it admits a move there.</summary>
/// <param name="Location">The location of the store.</param>
/// <param name="Time">When the core looked, by its own clock.</param>
internal sealed record FoundStore(string Location, DateTimeOffset Time)
{
    // Later objects are only in the present store, but the core still has their local copies.
    private static readonly TimeSpan Validity = TimeSpan.FromMinutes(10);

    /// <summary>Returns whether it allows a move to a store at a time.</summary>
    public bool Allows(DomainColdStore? store, DateTimeOffset now) => store?.Location() == Location && (now - Time).Duration() <= Validity;
}
