using Massif.Domain;

namespace Massif.Admin;

/// <summary>All replicas run the same version of the program, in the same epoch, at the newest feature level.</summary>
internal sealed class VersionCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "versions";

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain) =>
    [
        Values.AreEqual(domain, "massif", report => report.Version, "upgrade the others"),
        Values.AreEqual(domain, "epoch", report => $"{report.Epoch}", "wait; if this persists, read the log of the lagging core"),
        .. LevelFindings(domain.Status.FeatureLevel),
    ];

    private static Finding[] LevelFindings(int? level) => level switch
    {
        < FeatureLevels.Newest =>
        [
            Finding.Warning(
                $"the domain is at feature level {level}, and level {FeatureLevels.Newest} is available",
                "after upgrading all nodes, run: " + Features.UpgradeCommand),
        ],
        > FeatureLevels.Newest =>
        [
            Finding.Warning(
                $"the domain is at feature level {level}, but this program supports levels up to {FeatureLevels.Newest}",
                "install a newer version on this machine"),
        ],
        _ => [],
    };
}
