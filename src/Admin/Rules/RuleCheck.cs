namespace Massif.Admin;

/// <summary>All replicas have the same rules; otherwise they raise different alarms.</summary>
internal sealed class RuleCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "rules";

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain) =>
    [
        Values.AreEqual(
            domain,
            "rules",
            report => string.Concat(report.RulesDigest.Take(12)),
            "massif rules apply rules.yaml"),
    ];
}
