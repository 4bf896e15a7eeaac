using System.Text;
using static Massif.Vault.Sharing.Ristretto;

namespace Massif.Vault.Sharing;

/// <summary>A random value for each label, which f custodians can neither predict nor influence.</summary>
internal static class ThresholdCoin
{
    public static byte[] Share(byte[] secret, string label) => Proofs.Multiply(secret, PointOf(label), Hash("coin share"));

    public static bool Verify(IReadOnlyList<byte[]> commitments, int index, string label, byte[] share) =>
        Proofs.IsProduct(share, Polynomial.PublicShare(commitments, index), PointOf(label), Hash("coin share"));

    public static byte[] Combine(IEnumerable<(int Index, byte[] Share)> shares) =>
        Hash("coin value", Polynomial.InterpolatePoints(shares.Select(one => (one.Index, Proofs.PointOf(one.Share)))))[..32];

    // Hashing to the group leaves no way to choose a label whose point is related to a wrap.
    internal static byte[] PointOf(string label) => HashToPoint("coin", Encoding.UTF8.GetBytes(label));
}
