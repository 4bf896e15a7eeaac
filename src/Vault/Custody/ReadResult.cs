using System.Text;
using Massif.Contracts;
using Massif.Vault.Sharing;
using NSec.Cryptography;

namespace Massif.Vault.Custody;

/// <summary>What the answers to a read give its reader.</summary>
/// <param name="Key">The unwrapped key; null without f + 1 correct decryption shares.</param>
/// <param name="SignatureShares">The signature shares by core, not yet verified.</param>
/// <param name="False">The cores whose custodians sent an unreadable answer or a false decryption share.</param>
/// <param name="Silent">The cores whose custodians have not answered.</param>
public sealed record ReadResult(
    byte[]? Key, IReadOnlyDictionary<string, byte[]> SignatureShares, IReadOnlyList<string> False, IReadOnlyList<string> Silent)
{
    /// <summary>Opens and verifies agreed answers.</summary>
    public static ReadResult Open(string id, CustodyAnswers answers, Key readerKey)
    {
        var (shares, signatures, liars) = (new List<(int, byte[])>(), new Dictionary<string, byte[]>(), new List<string>());
        foreach (var (index, box) in answers.Answers)
        {
            if (SealedBox.Open(readerKey, box, ContextOf(id, index)) is not [var length, .. var rest] || length > rest.Length
                || (length > 0 && !KeyWrap.Verify(answers.Commitments, index, answers.Wrap, rest[..length])))
            {
                liars.Add(answers.Cores[index]);
                continue;
            }

            if (length > 0) shares.Add((index, rest[..length]));
            if (length < rest.Length) signatures[answers.Cores[index]] = rest[length..];
        }

        var silent = answers.Cores.Except(answers.Answers.Select(answer => answers.Cores[answer.Index]));
        return new(shares.Count < answers.Commitments.Count ? null : KeyWrap.Combine(answers.Wrap, shares), signatures, liars, [.. silent]);
    }

    /// <summary>Returns a custodian's answer. Either share is empty if the custodian has none.</summary>
    internal static byte[] Seal(CustodyRequest request, int index, byte[] decryption, byte[] signature, byte[] seed) =>
        SealedBox.Seal(request.ReaderKey, [(byte)decryption.Length, .. decryption, .. signature], ContextOf(request.Id, index), seed);

    private static byte[] ContextOf(string id, int index) => Ristretto.Hash("answer", Encoding.UTF8.GetBytes(id), Ristretto.Scalar(index));
}
