using Massif.Analysis.Inventory;
using Massif.Cep;
using Massif.Events;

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
    public bool IsAssessed => Scans.Count > 0 && (Scans.Any(scan => scan is { IsAssessed: true, Address: null })
        || Scans.GroupBy(scan => scan.Address).All(scans => scans.Any(scan => scan.IsAssessed)));

    /// <summary>Gets <c>assessed</c>, <c>ports_only</c> or <c>unscanned</c>.</summary>
    public string Coverage => IsAssessed ? "assessed" : Scans.Count > 0 ? "ports_only" : "unscanned";

    /// <summary>Gets the time of its newest vulnerability scan.</summary>
    public DateTimeOffset? AssessedAt => Scans.Where(scan => scan.IsAssessed).Max(scan => (DateTimeOffset?)scan.Time);

    internal int Index { get; init; }

    /// <summary>Gets the findings. If several scans report one, only the most detailed counts, so that one fix removes it.</summary>
    internal IEnumerable<Finding> Findings => Scans is [var only] ? only.Findings : Scans
        .SelectMany((scan, index) => scan.Findings.Select(finding => (Scan: index, Finding: finding)))
        .GroupBy(one => (Scans[one.Scan].Target, one.Finding.Vulnerability.Id, one.Finding.Protocol, one.Finding.Port))
        .SelectMany(same => same.GroupBy(one => one.Scan, one => one.Finding).MaxBy(scan => scan.First().Vulnerability.Vector.Length)!);
}
