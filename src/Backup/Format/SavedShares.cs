using Massif.Contracts;

namespace Massif.Backup;

/// <summary>The content of the part with the shares of the evidence key.</summary>
/// <param name="Secrets">The shares by core.</param>
internal sealed record SavedShares(IReadOnlyDictionary<string, byte[]> Secrets)
{
    /// <summary>Returns the ID of the part for a sharing: the public key, and what tells its sharings apart.</summary>
    public static string IdOf(SharedKey key) =>
        FormattableString.Invariant($"{PrefixOf(key)}{key.Round.Id} {Convert.ToBase64String(key.Commitments[^1])}");

    /// <summary>Returns how the IDs of all sharings of a key begin.</summary>
    public static string PrefixOf(SharedKey key) => Convert.ToBase64String(key.Commitments[0]) + " ";
}
