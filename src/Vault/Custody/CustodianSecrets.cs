using Massif.Contracts;
using Massif.Vault.Sharing;

namespace Massif.Vault.Custody;

/// <summary>What a custodian stores.</summary>
/// <param name="Shares">Its share of the current key, and of any key that was given up as lost.</param>
/// <param name="Inboxes">Its inbox keys for unfinished rounds.</param>
public sealed record CustodianSecrets(IReadOnlyList<KeyShare> Shares, IReadOnlyList<InboxSecret> Inboxes)
{
    /// <summary>Gets the secrets of a new custodian.</summary>
    public static CustodianSecrets None { get; } = new([], []);

    /// <summary>Returns whether all secrets are well-formed, and the shares match their commitments.</summary>
    public bool IsValid() => Shares.All(share => share.IsValid()) && Inboxes.All(inbox => Ristretto.IsScalar(inbox.Secret));

    /// <summary>Unwraps a key without a running domain. Returns null unless f + 1 shares are from the same round.</summary>
    public static byte[]? Unwrap(IEnumerable<CustodianSecrets> custodians, byte[] wrap) => custodians.SelectMany(one => one.Shares)
        .Where(share => share.IsValid() && KeyWrap.IsFor(share.Key.Commitments[0], wrap))
        .GroupBy(share => ApiJson.Write(share.Key.Commitments), (_, same) => same.DistinctBy(share => share.Index).ToList())
        .Where(same => same.Count >= same[0].Key.Commitments.Count)
        .Select(same => KeyWrap.Combine(wrap, same.Select(share => (share.Index, KeyWrap.Share(share.Secret, wrap)))))
        .FirstOrDefault();
}

/// <summary>The secret share with an index in a sharing.</summary>
public sealed record KeyShare(SharedKey Key, int Index, byte[] Secret)
{
    /// <summary>Returns whether it matches the commitments.</summary>
    public bool IsValid() => Index >= 0 && Ristretto.IsScalar(Secret) && Key.Commitments.Count > 0 && Key.Commitments.All(Ristretto.IsPoint)
        && Ristretto.Same(Ristretto.Base(Secret), Polynomial.PublicShare(Key.Commitments, Index));
}

/// <summary>The private inbox key for a round.</summary>
public sealed record InboxSecret(long Round, byte[] Secret);
