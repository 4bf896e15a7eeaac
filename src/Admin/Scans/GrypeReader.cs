using Massif.Analysis.Diversity;
using Massif.Analysis.Inventory;

namespace Massif.Admin;

/// <summary>Reads <c>grype -o json</c>.</summary>
internal static class GrypeReader
{
    /// <summary>Returns null if the JSON is something else.</summary>
    public static ImageScan? Read(ScanInput input) => input.ReadJson<Document>().Matches is { } matches
        ? new("", [.. matches.SelectMany(AdvisoriesOf)], []) { HasOsFindings = matches.Any(IsOsPackage) }
        : null;

    private static bool IsOsPackage(Match match) => match.Artifact?.Type is "deb" or "rpm" or "apk" or "alpm" or "portage";

    // The record of a distribution often has no score, while the related CVEs have theirs.
    private static IEnumerable<Advisory> AdvisoriesOf(Match match)
    {
        var (main, package) = (match.Vulnerability ?? throw new FormatException("a match has no vulnerability"), match.Artifact?.Name);
        var related = (match.RelatedVulnerabilities ?? []).Where(one => !IsCve(main) || !IsCve(one) || one.Id == main.Id).ToList();
        var exploited = related.Append(main).SelectMany(one => one.KnownExploited ?? []).Select(one => one.Cve).ToHashSet();
        return related.Where(IsCve).Select(one => Of(one, [])).Append(Of(main, [.. related.Select(one => one.Id ?? "")]));

        Advisory Of(Entry entry, string[] aliases)
        {
            var cvss = entry.Cvss?.MaxBy(one => (one.Version is ['3', ..], one.Version is ['4', ..], one.Metrics?.BaseScore));
            var rating = FlawRating.Of(cvss?.Metrics?.BaseScore, cvss?.Vector, ScanText.ScoreOf(entry.Severity?.ToUpperInvariant()));
            return new(entry.Id ?? "", aliases, package ?? "", rating, exploited.Contains(entry.Id));
        }
    }

    private static bool IsCve(Entry entry) => RatingList.NumberOf(entry.Id) is not null;

    private sealed record Document(LimitedArray<Match>? Matches);

    private sealed record Match(Entry? Vulnerability, LimitedArray<Entry>? RelatedVulnerabilities, Artifact? Artifact);

    private sealed record Artifact(string? Name, string? Type);

    private sealed record Entry(string? Id, string? Severity, LimitedArray<Cvss>? Cvss, LimitedArray<Exploited>? KnownExploited);

    private sealed record Exploited(string? Cve);

    private sealed record Cvss(string? Version, string? Vector, Metrics? Metrics);

    private sealed record Metrics(double? BaseScore);
}
