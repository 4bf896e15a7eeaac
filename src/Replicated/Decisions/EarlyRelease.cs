using System.Security.Cryptography;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Replicated.Decisions;

/// <summary>The rule for giving up a record or a hold before its time (E10).</summary>
/// <remarks>
/// Without an approval rule, one administrator can appoint, replace and remove the others. So only keys count that were an
/// administrator's before, and two are needed however few remain.
/// </remarks>
internal static class EarlyRelease
{
    private const int FingerprintBytes = 16;

    /// <summary>Returns the administrators of a domain.</summary>
    public static IEnumerable<DomainOperator> AdministratorsOf(DomainDescription domain) =>
        domain.Operators.Where(one => one.Role == OperatorRole.Admin);

    /// <summary>Returns the name of an operator's key in the replicated state.</summary>
    public static string FingerprintOf(DomainOperator signer) =>
        Convert.ToHexStringLower(SHA256.HashData(signer.Key.Export(KeyBlobFormat.RawPublicKey)), 0, FingerprintBytes);

    /// <summary>Returns whether the signers who count meet an approval rule of at least two administrators.</summary>
    public static bool IsApproved(DomainDescription domain, string kind, SignedText decision, Func<DomainOperator, bool> counts)
    {
        var signers = AdministratorsOf(domain).Where(one => decision.Signers.Contains(one.Id) && counts(one));
        return domain.Approvals.For(kind) is { Admins: >= 2 } rule && rule.IsMetBy(signers);
    }
}
