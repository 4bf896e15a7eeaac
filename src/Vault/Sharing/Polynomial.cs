using static Massif.Vault.Sharing.Ristretto;

namespace Massif.Vault.Sharing;

/// <summary>Shamir sharing with Feldman commitments. The share with index i is the value at i + 1, and the secret the value at 0.</summary>
internal static class Polynomial
{
    public static byte[] Share(IEnumerable<byte[]> coefficients, int index) =>
        coefficients.Reverse().Aggregate((value, coefficient) => Sum(Product(Scalar(index + 1), value), coefficient));

    public static byte[] PublicShare(IEnumerable<byte[]> commitments, int index) =>
        commitments.Reverse().Aggregate((value, commitment) => Add(Times(Scalar(index + 1), value), commitment));

    public static byte[] InterpolateScalars(IEnumerable<(int Index, byte[] Value)> shares) => Weigh([.. shares], Product).Aggregate(Sum);

    public static byte[] InterpolatePoints(IEnumerable<(int Index, byte[] Value)> shares) => Weigh([.. shares], Times).Aggregate(Add);

    private static IEnumerable<byte[]> Weigh(List<(int Index, byte[] Value)> shares, Func<byte[], byte[], byte[]> multiply)
    {
        foreach (var (index, value) in shares)
        {
            var (numerator, denominator) = (Scalar(1), Scalar(1));
            foreach (var (other, _) in shares.Where(share => share.Index != index))
            {
                numerator = Product(numerator, Scalar(other + 1));
                denominator = Product(denominator, Difference(Scalar(other), Scalar(index)));
            }

            yield return multiply(Product(numerator, Inverse(denominator)), value);
        }
    }
}
