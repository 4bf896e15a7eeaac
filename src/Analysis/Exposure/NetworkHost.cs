using Massif.Analysis.Inventory;
using Massif.Events;
using Massif.Query;

namespace Massif.Analysis.Exposure;

/// <summary>One machine, merged from scans, assets and logs.</summary>
public sealed class NetworkHost
{
    /// <summary>Gets its shortest name, or else its address. It is unique.</summary>
    public required string Name { get; init; }

    /// <summary>Gets its addresses.</summary>
    public required IReadOnlyList<IpAddress> Addresses { get; init; }

    /// <summary>Gets the zones of its addresses. Outside the declared zones, that is the address's subnet.</summary>
    public required IReadOnlyList<string> Zones { get; init; }

    /// <summary>Gets the assets that it belongs to, the most valuable first.</summary>
    public required IReadOnlyList<Asset> Assets { get; init; }

    /// <summary>Gets its scans.</summary>
    public required IReadOnlyList<HostScan> Scans { get; init; }

    /// <summary>Gets its worth as a target; 0 if it is none.</summary>
    public required int Worth { get; init; }

    /// <summary>Gets its first address as text; null if it has none.</summary>
    public string? Address => Addresses is [var first, ..] ? first.ToString() : null;

    /// <summary>Gets whether a vulnerability scan covers it. A shared name can merge machines, so each scanned address needs one.</summary>
    public bool IsAssessed => HostScans.Any() && (HostScans.Any(scan => scan is { IsAssessed: true, Address: null })
        || HostScans.GroupBy(scan => scan.Address).All(scans => scans.Any(scan => scan.IsAssessed)));

    /// <summary>Gets <c>assessed</c>, <c>partial</c>, <c>ports_only</c> or <c>unscanned</c>.</summary>
    public string Coverage => IsAssessed ? "assessed" : AssessedAt is not null ? "partial" : Scans.Count > 0 ? "ports_only" : "unscanned";

    /// <summary>Gets the time of its oldest vulnerability scan, because results rest on all of them.</summary>
    public DateTimeOffset? AssessedAt => Scans.Where(scan => scan.IsAssessed).Min(scan => (DateTimeOffset?)scan.Time);

    internal int Index { get; init; }

    /// <summary>Gets the findings. If several scans report one, only the most dangerous counts, so that one fix removes it.</summary>
    internal IEnumerable<Finding> Findings => Scans is [var only] ? only.Findings : Scans
        .SelectMany((scan, index) => scan.Findings.Select(finding => (Scan: index, Finding: finding)))
        .GroupBy(one => (Scans[one.Scan].Target, one.Finding.Vulnerability.Id, one.Finding.Protocol, one.Finding.Port))
        .SelectMany(same => Merge([.. same.GroupBy(one => one.Scan, one => one.Finding)]));

    // The scan of an image or directory says nothing about the rest of the host.
    private IEnumerable<HostScan> HostScans => Scans.Where(scan => scan.Target == "");

    private static IEnumerable<Finding> Merge(IEnumerable<Finding>[] scans)
    {
        if (scans is [var only]) return only;
        var fix = scans.SelectMany(scan => scan).FirstOrDefault(finding => finding.Fix != "")?.Fix ?? "";
        return scans.MaxBy(scan => scan.Max(Rank))!.Select(finding => finding.Fix == "" ? finding with { Fix = fix } : finding);
    }

    private static (bool HasVector, bool IsRemote, bool? GivesRoot, double? Weight) Rank(Finding finding)
    {
        var (flaw, exploit) = (finding.Vulnerability, Exploit.Of(finding.Vulnerability, AttackerProfile.Outsider));
        return (CvssVector.Parse(flaw.Vector) is not null, exploit?.Vector == AttackVector.Network, exploit?.GivesRoot, exploit?.Weight);
    }
}
