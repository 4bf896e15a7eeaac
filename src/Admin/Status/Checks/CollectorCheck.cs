using Massif.Events;

namespace Massif.Admin;

/// <summary>Reports the collectors that fail or are behind.</summary>
internal sealed class CollectorCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "collectors";

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain) => domain.Status.Warnings
        .Where(warning => warning.StartsWith(EdgeStatusReport.CollectorWarning, StringComparison.Ordinal))
        .Select(warning => Finding.Warning(warning, "read the whole error in the edge's log; a new secret needs no restart"))
        .DefaultIfEmpty(Finding.Ok("no edge reports a collector error"));
}
