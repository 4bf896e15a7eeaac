using System.Collections.ObjectModel;
using Massif.Analysis.Diversity;
using static Massif.Admin.ScanText;

namespace Massif.Admin;

/// <summary>Reads <c>trivy --format json</c>, in schema 2 or as the bare array of old versions.</summary>
internal static class TrivyReader
{
    private const string NotAssessed = "it does not show that Trivy checked any packages; scan with --scanners vuln --list-all-pkgs";

    /// <summary>Returns null if the JSON is something else.</summary>
    public static ScanReport? Read(ScanInput input, string? hostName, string? target)
    {
        if (Open(input) is not { } file) return null;
        var (report, artifact) = (new ScanReport("trivy") { Time = TimeOf(file.CreatedAt) }, Clean(file.ArtifactName));
        if (hostName is null && (artifact is [] or ['.' or '/', ..] || file.ArtifactType is not (null or "container_image")))
            throw new FormatException("the report names no host or image; name the host with --host");
        var host = report.Host(hostName ?? artifact);
        if (hostName is not null) host.Target = target ?? TargetOf(file, artifact, hostName);
        foreach (var result in file.Results ?? [])
        {
            host.IsAssessed |= IsAssessed(result);
            report.Skip("misconfigurations", result.Misconfigurations?.Count ?? 0);
            report.Skip("secrets", result.Secrets?.Count ?? 0);
            report.Skip("licenses", result.Licenses?.Count ?? 0);
            foreach (var entry in result.Vulnerabilities ?? [])
            {
                if (entry.Status == "not_affected") report.Skip("findings marked as not affected");
                else Add(report, host, entry);
            }
        }

        return host.IsAssessed ? report : throw new FormatException(NotAssessed);
    }

    /// <summary>Reads the report as that of one image. Returns null if the JSON is something else.</summary>
    public static ImageScan? ReadImage(ScanInput input)
    {
        if (Open(input) is not { } file) return null;
        if (file.Results?.Any(IsAssessed) != true) throw new FormatException(NotAssessed);
        var advisories =
            from entry in file.Results.SelectMany(result => result.Vulnerabilities ?? [])
            where entry.Status != "not_affected"
            let cvss = CvssOf(entry)
            let rating = FlawRating.Of(cvss.Score, cvss.Vector, ScoreOf(entry.Severity))
            select new Advisory(entry.VulnerabilityId ?? "", entry.VendorIds ?? [], entry.PkgName ?? "", rating);
        return new("", [.. advisories], [.. file.Results.SelectMany(result => result.Packages ?? []).Select(one => one.Name ?? "")])
        {
            HasOsFindings = file.Results.Any(result => result is { Class: null or "os-pkgs", Vulnerabilities.Count: > 0 }),
        };
    }

    private static Document? Open(ScanInput input)
    {
        var file = input.Head[0] == '[' ? new(input.ReadJson<LimitedArray<Result>>()) : input.ReadJson<Document>();
        if (file.ClusterName is not null) throw new FormatException("it is a report of trivy k8s; scan each image with trivy image");
        if (file.SchemaVersion is null && file.Results?.Any(result => result.Target is not null) != true) return null;
        if (file.SchemaVersion > 2) throw new FormatException($"Trivy's schema version {file.SchemaVersion} is not supported");
        return file;
    }

    private static bool IsAssessed(Result result) => result.Class is null or "os-pkgs" or "lang-pkgs" || result.Vulnerabilities?.Count > 0;

    private static (string? Vector, double? Score) CvssOf(Entry entry)
    {
        var sources = (entry.Cvss ?? []).OrderBy(source => source.Key == entry.SeveritySource ? 0 : source.Key == "nvd" ? 1 : 2)
            .Select(source => source.Value).OfType<Scores>().ToList();
        return sources.Select(one => (Vector: one.V3Vector, Score: one.V3Score))
            .Concat(sources.Select(one => (Vector: one.V40Vector, Score: one.V40Score)))
            .Concat(sources.Select(one => (Vector: one.V2Vector, Score: one.V2Score)))
            .OrderBy(one => (one.Vector is null, one.Score is null)).FirstOrDefault();
    }

    // Only the root file system is the host as a whole. Its images are kept side by side, and a new tag replaces the old one.
    private static string TargetOf(Document file, string artifact, string host)
    {
        var isRoot = file.ArtifactType == "filesystem" && (artifact == "/" || artifact.Equals(host, StringComparison.OrdinalIgnoreCase));
        if (isRoot && file.Results?.Any(result => result.Class == "os-pkgs") == true) return "";
        var name = FirstOf(artifact, Clean(file.Results?.FirstOrDefault()?.Target).Split(" (")[0]);
        return FirstOf(WithoutTag(name.Split('@')[0]), "unnamed");
    }

    private static string WithoutTag(string image) => image.LastIndexOf(':') is var at && at > image.LastIndexOf('/') ? image[..at] : image;

    private static void Add(ScanReport report, ReportedHost host, Entry entry)
    {
        var (vector, score) = CvssOf(entry);
        if (string.IsNullOrEmpty(vector)) score ??= ScoreOf(entry.Severity);
        var (id, package) = (entry.VulnerabilityId ?? "", $"{entry.PkgName} {entry.InstalledVersion}");
        var (title, fix) = string.IsNullOrEmpty(entry.FixedVersion)
            ? ($"{package} (no fix)", "")
            : ($"{entry.PkgName} before {entry.FixedVersion}", UpgradeOf(entry.PkgName, entry.InstalledVersion));
        report.AddFinding(host, ("", 0), new(id, $"{title}: {entry.Title}".TrimEnd(':', ' '), vector ?? "", score), [id], fix);
    }

    private sealed record Document(
        LimitedArray<Result>? Results, int? SchemaVersion = null, string? CreatedAt = null, string? ArtifactName = null,
        string? ClusterName = null, string? ArtifactType = null);

    private sealed record Result(
        string? Target, string? Class, LimitedArray<Entry>? Vulnerabilities, LimitedArray<Ignored>? Misconfigurations,
        LimitedArray<Ignored>? Secrets, LimitedArray<Ignored>? Licenses, LimitedArray<Package>? Packages);

    private sealed record Package(string? Name);

    private sealed record Entry(
        string? VulnerabilityId, string? PkgName, string? InstalledVersion, string? FixedVersion, string? Status, string? Title,
        string? Severity, string? SeveritySource, Dictionary<string, Scores?>? Cvss, LimitedArray<string>? VendorIds);

    private sealed record Scores(string? V2Vector, double? V2Score, string? V3Vector, double? V3Score, string? V40Vector, double? V40Score);

    private sealed record Ignored;
}

/// <summary>A JSON array of limited length, without nulls.</summary>
internal sealed class LimitedArray<T> : Collection<T>
{
    private const int LengthMax = 200_000;

    protected override void InsertItem(int index, T item)
    {
        if (Count == LengthMax) throw new FormatException($"a JSON array has more than {LengthMax:N0} entries");
        base.InsertItem(index, item ?? throw new FormatException("a JSON array contains null"));
    }
}
