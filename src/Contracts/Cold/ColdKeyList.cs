using Massif.Domain;

namespace Massif.Contracts;

/// <summary>Secret keys of a cold tier.</summary>
/// <param name="Keys">The keys as 64 lowercase hexadecimal digits, the current one first.</param>
public sealed record ColdKeyList(IReadOnlyList<string> Keys)
{
    /// <summary>The largest number of keys: all that a core was given, and those in its key files.</summary>
    public const int MaxKeys = ColdKeyring.MaxKeys + ColdKeys.MaxOld + 1;

    /// <summary>Returns the list of some keys.</summary>
    public static ColdKeyList Of(IEnumerable<byte[]> keys) => new([.. keys.Select(key => Convert.ToHexStringLower(key))]);

    /// <summary>Returns the keys; null if one is malformed, or there are too many.</summary>
    public IReadOnlyList<byte[]>? Parse()
    {
        var keys = Keys.Take(MaxKeys).Select(ColdKeys.Parse).OfType<byte[]>().ToList();
        return keys.Count == Keys.Count ? keys : null;
    }
}
