using Massif.Domain;

namespace Massif.Admin;

/// <summary>A node or agent that stops raises an alarm.</summary>
internal sealed class OutageCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "outages";

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain) =>
    [
        domain.Description.Has(Feature.Outages)
            ? Finding.Ok("the alarm for a stopped node or agent is enabled")
            : Finding.Warning("the alarm for a stopped node or agent requires feature level 2", Features.UpgradeCommand),
    ];
}
