using Massif.Events;

namespace Massif.Admin;

/// <summary>The edges can use their GeoIP databases.</summary>
internal sealed class GeoIpCheck : StateCheck
{
    /// <inheritdoc />
    public override string Name => "geoip";

    /// <inheritdoc />
    protected override IEnumerable<Finding> Look(CheckedDomain domain) => domain.Status.Warnings
        .Where(warning => warning.StartsWith(EdgeStatusReport.GeoIpWarning, StringComparison.Ordinal))
        .Select(warning => Finding.Warning(warning, "replace the file or make it readable; the edge reloads it automatically"))
        .DefaultIfEmpty(Finding.Ok("no edge reports a database error"));
}
