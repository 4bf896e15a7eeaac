using System.Text;
using NSec.Cryptography;
using static System.FormattableString;

namespace Massif.Domain;

/// <summary>The signature with which an administrator approves another operator's proposal.</summary>
/// <param name="Operator">The administrator's ID.</param>
/// <param name="Signature">The Ed25519 signature in base64.</param>
public sealed record Approval(string Operator, string Signature);

/// <summary>Signs, reads and verifies the approvals of a proposal (docs/internals/formats.md).</summary>
/// <remarks>
/// An approval covers the proposal's digest, which includes the proposer's signature. A proposer who signs the same text again therefore
/// gets a new digest without approvals, and cannot replay a decision.
/// </remarks>
public static class ApprovalSignatures
{
    private const string Mark = "# approved: ";
    private const int MaxCount = 64;

    /// <summary>Returns the proposal with an administrator's approval, which replaces an earlier one under the same ID.</summary>
    public static SignedText Add(DomainDescription domain, SignedText proposal, string id, Key key)
    {
        var signature = SignatureAlgorithm.Ed25519.Sign(key, MessageFor(domain, proposal.Epoch, id, proposal.Digest.ToString()));
        var all = proposal.Approvals.Where(one => one.Operator != id).Append(new(id, Convert.ToBase64String(signature)));
        return proposal with { Approvals = [.. all.OrderBy(one => one.Operator, StringComparer.Ordinal)] };
    }

    /// <summary>Returns whose signatures an operator's proposal needs; null if that operator cannot propose the kind.</summary>
    public static ApprovalRule? RuleFor(DomainDescription domain, string kind, string proposer) =>
        domain.Approvals.For(kind) ?? ConsoleRule(domain, kind, proposer);

    /// <summary>Checks the approvals of a decision whose own signature is valid, and then the domain's rule.</summary>
    internal static Rejection? Verify(DomainDescription domain, SignedText decision, DomainOperator proposer)
    {
        // Older releases know no rule for a later kind, and all cores must vote alike.
        var rule = DecisionKinds.Find(decision.Kind)?.IsAt(domain.FeatureLevel) is false ? null : domain.Approvals.For(decision.Kind);
        // An administrator whose console signs for a token has approved nothing.
        List<DomainOperator> signers = decision.IsOfToken() ? [] : [proposer];
        if (decision.Expires is not { } expires)
            return decision.Approvals.Count > 0 ? new(RejectionCodes.Malformed, "only a proposal can have approvals") : Check(signers);
        rule ??= ConsoleRule(domain, decision.Kind, proposer.Id);
        if (rule is null) return new(RejectionCodes.Unsupported, "it is a proposal, and the domain has no approval rule for its kind");
        if (expires - decision.Time > TimeSpan.FromHours(domain.Approvals.ValidHours))
            return new(RejectionCodes.Invalid, Invariant($"a proposal can be valid for at most {domain.Approvals.ValidHours} hours"));
        var digest = decision.Digest.ToString();
        foreach (var (id, signature) in decision.Approvals)
        {
            if (domain.Operators.FirstOrDefault(known => known.Id == id) is not { Role: OperatorRole.Admin } admin)
                return new(RejectionCodes.Forbidden, $"\"{id}\" is not an administrator of this domain, and cannot approve");
            if (signers.Contains(admin)) return new(RejectionCodes.Malformed, $"\"{id}\" has signed twice");
            var message = MessageFor(domain, decision.Epoch, id, digest);
            if (!SignatureAlgorithm.Ed25519.Verify(admin.Key, message, Convert.FromBase64String(signature)))
                return new(RejectionCodes.Unauthenticated, $"the approval is not that of \"{id}\"");
            signers.Add(admin);
        }

        return Check(signers);

        Rejection? Check(IEnumerable<DomainOperator> signed) => rule is null || rule.IsMetBy(signed)
            ? null
            : new(RejectionCodes.NeedsApproval, $"it needs the signatures of {rule}, and has only: {string.Join(", ", decision.Signers)}");
    }

    /// <summary>Returns the lines that follow the proposer's signature.</summary>
    internal static string Write(IEnumerable<Approval> approvals) =>
        string.Concat(approvals.Select(one => $"{Mark}{one.Operator} {one.Signature}\n"));

    /// <summary>Removes those lines from the end of a text. Returns false if one is malformed.</summary>
    internal static bool TryTake(ref string file, out List<Approval> approvals)
    {
        approvals = [];
        var (end, bytes) = (file.Length, new byte[SignatureAlgorithm.Ed25519.SignatureSize]);
        while (end >= 2)
        {
            var start = file.LastIndexOf('\n', end - 2) + 1;
            if (!file.AsSpan(start, end - start).StartsWith(Mark, StringComparison.Ordinal)) break;
            if (approvals.Count == MaxCount || file[(start + Mark.Length)..(end - 1)].Split(' ') is not [var id, var base64]
                || !DomainNames.IsValid(id) || !Convert.TryFromBase64String(base64, bytes, out _)
                || Convert.ToBase64String(bytes) != base64)
                return false;
            approvals.Insert(0, new(id, base64));
            end = start;
        }

        file = file[..end];
        return true;
    }

    private static ApprovalRule? ConsoleRule(DomainDescription domain, string kind, string proposer) =>
        domain.Has(Feature.ConsoleProposals) && DecisionKinds.Find(kind) is { IsProposable: true }
        && domain.Operators.Any(one => one.Id == proposer && one.Role == OperatorRole.Console) ? new(Admins: 1, 0) : null;

    private static byte[] MessageFor(DomainDescription domain, uint epoch, string id, string digest) =>
        CryptoContext.InEpoch("massif approval 1", domain.Name, epoch, [], Encoding.UTF8.GetBytes($"{id}\n{digest}"));
}
