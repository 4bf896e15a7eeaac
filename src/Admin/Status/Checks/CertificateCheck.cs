using Massif.Domain;

namespace Massif.Admin;

/// <summary>The certificate of the operator does not end soon, and the nodes renew theirs.</summary>
/// <remarks>Nodes are trusted by their key. A certificate of a core that ends soon is only a sign that its renewal fails.</remarks>
internal sealed class CertificateCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "certificates";

    /// <inheritdoc />
    public override bool WorksWithoutReplicas => true;

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain)
    {
        var id = DomainTrust.NameOf(domain.Operator)?.Split('/')[^1] ?? DomainTrust.OperatorRole;
        var left = DaysLeft(domain.Operator.NotAfter);
        yield return left < OperatorCertificate.WarningDays
            ? Finding.Warning($"the certificate of {id} expires in {left} days", $"massif renew DIR {id}, where ca.key is kept")
            : Finding.Ok($"the certificate of {id} expires in {left} days; nodes renew theirs");
        if (domain.Description.Authorities.Count > 1)
            yield return Finding.Warning("a replaced CA is still trusted", "massif domain replace-ca --finish");
        foreach (var (core, report) in domain.Answers)
        {
            var days = DaysLeft(report.Measured!.CertificateEnds.UtcDateTime);
            if (days < OperatorCertificate.WarningDays)
                yield return Finding.Warning($"{core} did not renew its certificate; {days} days are left", $"read the log of {core}");
        }
    }

    private static int DaysLeft(DateTime end) => OperatorCertificate.DaysLeft(end.ToUniversalTime(), DateTimeOffset.UtcNow);
}
