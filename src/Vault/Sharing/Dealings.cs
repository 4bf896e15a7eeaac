using Massif.Contracts;
using static Massif.Vault.Sharing.Ristretto;

namespace Massif.Vault.Sharing;

/// <summary>Verifiable secret sharing in a round: encrypted sub-shares, and complaints that anyone can verify.</summary>
internal static class Dealings
{
    public static Dealing Deal(SharingRound round, int dealer, byte[] secret, byte[] seed)
    {
        var context = ContextOf(round, dealer);
        var random = Enumerable.Range(1, round.Faults).Select(degree => HashToScalar("coefficient", seed, context, Scalar(degree)));
        List<byte[]> coefficients = [secret, .. random];
        var ephemeral = HashToScalar("ephemeral", seed, context);
        var shares = round.Inboxes.Select(inbox =>
            Sum(Polynomial.Share(coefficients, inbox.Index), Pad(context, inbox.Index, Times(ephemeral, inbox.Value))));
        return Sign(round, new(dealer, [.. coefficients.Select(Base)], [], Proofs.Know(ephemeral, context), [.. shares]), secret);
    }

    /// <summary>Adds the proof. It covers the whole dealing, so a core cannot post a changed copy of its warden's.</summary>
    public static Dealing Sign(SharingRound round, Dealing dealing, byte[] secret) =>
        dealing with { Proof = Proofs.Know(secret, DigestOf(round, dealing)) };

    /// <summary>Checks all but the values of the sub-shares.</summary>
    public static bool IsWellFormed(SharingRound round, Dealing dealing) =>
        dealing.Commitments.Count == round.Faults + 1 && dealing.Commitments.All(IsPoint)
        && dealing.Shares.Count == round.Inboxes.Count && dealing.Shares.All(IsScalar)
        && Proofs.IsProduct(dealing.Proof, dealing.Commitments[0], Generator, DigestOf(round, dealing))
        // With a copied ephemeral key, a complaint would open the sub-share of a correct dealer.
        && Proofs.IsKnown(dealing.Ephemeral, ContextOf(round, dealing.Dealer));

    /// <summary>Returns a recipient's sub-share; null if it does not match the commitments.</summary>
    public static byte[]? Open(SharingRound round, Dealing dealing, int recipient, byte[] inboxSecret) =>
        Decrypt(round, dealing, recipient, Times(inboxSecret, Proofs.PointOf(dealing.Ephemeral)));

    /// <summary>Reveals the key of this one sub-share, which its dealer knows anyway.</summary>
    public static byte[] Complain(Dealing dealing, byte[] inboxSecret) =>
        Proofs.Multiply(inboxSecret, Proofs.PointOf(dealing.Ephemeral), Hash("complaint"));

    public static bool IsJustified(SharingRound round, Dealing dealing, int recipient, byte[] complaint) =>
        round.InboxOf(recipient) is { } inbox
        && Proofs.IsProduct(complaint, inbox, Proofs.PointOf(dealing.Ephemeral), Hash("complaint"))
        && Decrypt(round, dealing, recipient, Proofs.PointOf(complaint)) is null;

    /// <summary>Returns the commitments of the sharing that the round's dealings give.</summary>
    public static IReadOnlyList<byte[]> Combine(SharingRound round) =>
    [
        .. Enumerable.Range(0, round.Faults + 1).Select(degree =>
            Polynomial.InterpolatePoints(round.Dealings.Select(dealing => (dealing.Dealer, dealing.Commitments[degree])))),
    ];

    private static byte[]? Decrypt(SharingRound round, Dealing dealing, int recipient, byte[] shared)
    {
        var position = round.Inboxes.TakeWhile(inbox => inbox.Index != recipient).Count();
        var share = Difference(dealing.Shares[position], Pad(ContextOf(round, dealing.Dealer), recipient, shared));
        return Same(Base(share), Polynomial.PublicShare(dealing.Commitments, recipient)) ? share : null;
    }

    private static byte[] Pad(byte[] context, int recipient, byte[] shared) => HashToScalar("pad", context, Scalar(recipient), shared);

    private static byte[] DigestOf(SharingRound round, Dealing dealing) =>
        Hash("dealt", [ContextOf(round, dealing.Dealer), dealing.Ephemeral, .. dealing.Commitments, .. dealing.Shares]);

    private static byte[] ContextOf(SharingRound round, int dealer) => Hash(
        "dealing", [Scalar(round.Id), Scalar(dealer), .. round.Inboxes.SelectMany(inbox => new[] { Scalar(inbox.Index), inbox.Value })]);
}
