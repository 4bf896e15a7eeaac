using System.Buffers.Text;
using System.Globalization;
using System.Text;
using static System.FormattableString;

namespace Massif.Domain;

/// <summary>Carries a proposed description over the renewals that followed it, without new signatures (W12).</summary>
/// <remarks>
/// The result is a complete description of the next epoch, whose last comment has the signed epoch and text. Anybody can create it, and
/// verifying it takes only the current description.
/// </remarks>
public static class CarriedProposal
{
    private const string Mark = "# proposed: ";

    /// <summary>Returns a proposal in its form for the current epoch. Only a description that can be carried changes.</summary>
    public static SignedText For(DomainDescription present, SignedText proposal)
    {
        if (!IsProposedDescription(proposal) || !present.HasOnlyRenewalsSince(proposal.Epoch) || Next(present, proposal) is not { } next)
            return proposal;
        return proposal with { Epoch = present.Epoch, Text = DomainText.Of(next) + LineOf(proposal) };
    }

    /// <summary>Returns the proposal as it was signed; the decision itself if it was not carried.</summary>
    public static SignedText OriginalOf(SignedText decision)
    {
        var start = decision.Text.LastIndexOf($"\n{Mark}", StringComparison.Ordinal);
        if (!IsProposedDescription(decision) || start < 0
            || decision.Text[(start + 1 + Mark.Length)..].TrimEnd('\n').Split(' ') is not [var number, var base64]
            || !uint.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var epoch) || !Base64.IsValid(base64))
            return decision;
        var original = decision with { Epoch = epoch, Text = Encoding.UTF8.GetString(Convert.FromBase64String(base64)), Ends = [] };
        return epoch < decision.Epoch && decision.Text[(start + 1)..] == LineOf(original) ? original : decision;
    }

    /// <summary>Checks that a carried description follows from its original, whose signatures are valid.</summary>
    internal static Rejection? Verify(DomainDescription present, SignedText carried, SignedText original)
    {
        var text = carried.Text[..^LineOf(original).Length];
        // Nobody signed this text, so it gets no more freedom in its syntax than a renewal.
        var isSame = Next(present, original) is { } next && Renewal.HasLayoutOf(DomainText.Of(next), text)
            && DomainDescription.Parse(carried.Text).Domain is { } read && DomainText.Of(read) == DomainText.Of(next);
        return isSame ? null : new(RejectionCodes.Unauthenticated, "it differs from the proposal in more than the keys of renewed cores");
    }

    private static bool IsProposedDescription(SignedText decision) =>
        decision is { Kind: DecisionKind.Domain, Expires: not null } && Renewal.CoreOf(decision) is null;

    private static string LineOf(SignedText original) =>
        Invariant($"{Mark}{original.Epoch} {Convert.ToBase64String(Encoding.UTF8.GetBytes(original.Text))}\n");

    // A recovery names a state of its epoch, so it is never carried.
    private static DomainDescription? Next(DomainDescription present, SignedText original)
    {
        if (DomainDescription.Parse(original.Text).Domain is not { RestartState: null } proposed) return null;
        if (proposed.Epoch != original.Epoch + 1 || proposed.Name != present.Name) return null;
        return DomainEdit.Carry(present, proposed, [.. proposed.Nodes.Select(Current)]);

        DomainNode Current(DomainNode node) => node.Since == proposed.Epoch ? node with { Since = present.Epoch + 1 }
            : present.Find(node.Id) is { Role: NodeRole.Core } core && core.Since > original.Epoch
                ? node with { Since = core.Since, PublicKey = core.PublicKey, EndToEndKeys = core.EndToEndKeys }
                : node;
    }
}
