using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Analysis.Diversity;
using static Massif.Admin.ScanText;

namespace Massif.Admin;

/// <summary>Reads <c>osv-scanner --format json</c>.</summary>
internal static class OsvReader
{
    /// <summary>Returns null if the JSON is something else.</summary>
    public static ImageScan? Read(ScanInput input)
    {
        var results = input.ReadJson<Document>().Results ?? [];
        if (results.Any(result => result.Packages is null && result.Source is null)) return null;
        var packages = results.SelectMany(result => result.Packages ?? []).ToList();
        var advisories = packages.SelectMany(one => one.Vulnerabilities ?? [], AdvisoryOf);
        return new("", [.. advisories], [.. packages.Select(NameOf)])
        {
            HasOsFindings = results.Any(result => (result.Packages ?? []).Any(
                one => one.Vulnerabilities?.Count > 0 && (result.Source?.Type == "os" || one.Package?.OsName is not null))),
        };
    }

    // For an OS package, "name" is the source package. The other scanners name the binary package.
    private static string NameOf(Affected affected) => FirstOf(affected.Package?.OsName, affected.Package?.Name);

    private static Advisory AdvisoryOf(Affected affected, Entry entry)
    {
        var id = entry.Id ?? "";
        // Elsewhere, "related" names different flaws. Older Ubuntu notices list the CVEs that they fix there.
        var covered = entry.Upstream ?? (id.StartsWith("USN-", StringComparison.Ordinal) ? entry.Related : null) ?? [];
        var severity = entry.Severity?.MaxBy(one => (one.Type == "CVSS_V3", one.Type == "CVSS_V4", one.Type == "CVSS_V2"));
        var group = affected.Groups?.FirstOrDefault(one => one.Ids?.Contains(id) == true);
        var highest = NumberOf(group?.MaxSeverity ?? "");
        var word = FirstOf(entry.Database?.Severity?.ToString(), severity?.Score).ToUpperInvariant();
        var stated = severity?.Type == "CVSS_V4" && group?.Ids?.Count == 1 ? highest : null;
        var rating = FlawRating.Of(stated, severity?.Score, highest ?? ScoreOf(word == "MODERATE" ? "MEDIUM" : word));
        return new(id, [.. entry.Aliases ?? [], .. covered], NameOf(affected), rating);
    }

    private sealed record Document(LimitedArray<Result>? Results);

    private sealed record Result(Named? Source, LimitedArray<Affected>? Packages);

    private sealed record Affected(Named? Package, LimitedArray<Entry>? Vulnerabilities, LimitedArray<Group>? Groups);

    private sealed record Named(string? Name, string? Type, [property: JsonPropertyName("os_package_name")] string? OsName);

    private sealed record Group(LimitedArray<string>? Ids, [property: JsonPropertyName("max_severity")] string? MaxSeverity);

    private sealed record Entry(
        string? Id, LimitedArray<string>? Aliases, LimitedArray<string>? Upstream, LimitedArray<string>? Related,
        LimitedArray<Severity>? Severity, [property: JsonPropertyName("database_specific")] Database? Database);

    private sealed record Severity(string? Type, string? Score);

    private sealed record Database(JsonElement? Severity);
}
