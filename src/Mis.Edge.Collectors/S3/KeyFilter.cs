using System.IO.Enumeration;
using System.Text.RegularExpressions;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>Decides by its key whether an object is read.</summary>
/// <remarks>What AWS writes beside logs is left out, unless the prefix or a pattern to include names that folder or file.</remarks>
internal static partial class KeyFilter
{
    /// <summary>Returns why an object is not read; null if it is.</summary>
    public static SkipReason? WhySkipped(string key, S3CollectorOptions options)
    {
        if (key.EndsWith('/') || IsSkipped(OtherFile().Match(key), options) || SkippedFolderOf(key, options) is not null)
            return SkipReason.NoLog;
        return (options.Included.Count > 0 && !Matches(key, options.Included)) || IsExcluded(key, options) ? SkipReason.Pattern : null;
    }

    public static bool IsExcluded(string key, S3CollectorOptions options) => Matches(key, options.Excluded);

    /// <summary>Returns the start of a key up to the end of a folder that holds no logs; null if it is in none.</summary>
    public static string? SkippedFolderOf(string key, S3CollectorOptions options) =>
        OtherFolder().Match(key) is var folder && IsSkipped(folder, options) ? key[..(folder.Index + folder.Length)] : null;

    private static bool Matches(string key, IReadOnlyList<string> patterns) =>
        patterns.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, key, ignoreCase: false));

    private static bool IsSkipped(Match known, S3CollectorOptions options) => known.Success
        && !options.Included.Append(options.Prefix).Any(text => text.Split('/', '*').Contains(known.Groups["name"].Value));

    // CloudTrail's digests, and the snapshots, histories and oversized notifications of AWS Config.
    [GeneratedRegex("(?:^|/)(?:(?<name>CloudTrail-(?:Digest|Aggregated))|AWSLogs/(?:o-[a-z0-9]+/)?[0-9]+/(?<name>Config))/")]
    private static partial Regex OtherFolder();

    // With these, Config, load balancers, CloudWatch Logs and billing try their permission. Then come the manifests of inventories,
    // Config's files under another prefix, and EMR's marks of folders.
    [GeneratedRegex(
        @"(?:^|/)(?:(?<name>ConfigWritabilityCheckFile|ELB[A-Za-z]+LogTestFile|aws-logs-write-test|aws-programmatic-access-test-object"
        + @"|manifest\.json|manifest\.checksum|symlink\.txt)"
        + @"|(?<name>Config)(?:Snapshot|History)/[0-9]+_Config_[^/]*|[^/]*_(?<name>\$folder\$))\z")]
    private static partial Regex OtherFile();
}
