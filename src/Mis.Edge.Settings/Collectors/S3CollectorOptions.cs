using Massif.Configuration;
using Massif.Domain;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a collector that reads the logs in a bucket.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Bucket">The name of the bucket.</param>
public sealed record S3CollectorOptions(string Name, string Bucket) : CollectorOptions(Name)
{
    private const long Mebibyte = 1024 * 1024;
    private const int DaysMax = 3650;
    private const int PrefixBytesMax = 1024; // That of a key.
    private const int PatternsMax = 64;

    /// <summary>Gets the start of the keys to read.</summary>
    public string Prefix { get; init; } = "";

    /// <summary>Gets the patterns of which a key must match one; empty if it need not.</summary>
    public IReadOnlyList<string> Included { get; init; } = [];

    /// <summary>Gets the patterns of the keys to leave out.</summary>
    public IReadOnlyList<string> Excluded { get; init; } = [];

    /// <summary>Gets the region of the bucket and the queue.</summary>
    public string Region { get; init; } = S3Syntax.DefaultRegion;

    /// <summary>Gets the URL of the store; null for Amazon S3.</summary>
    public Uri? Endpoint { get; init; }

    /// <summary>Gets whether the bucket is part of the path instead of the host name.</summary>
    public bool PathStyle { get; init; }

    /// <summary>Gets the file with the CAs of the servers; null for those of the system.</summary>
    public string? CaFile { get; init; }

    /// <summary>Gets the files with the keys; null for those in the environment or the edge's role.</summary>
    public (string AccessKey, string SecretKey, string? SessionToken)? CredentialFiles { get; init; }

    /// <summary>Gets the queue that announces new objects; null if the bucket is listed.</summary>
    public Uri? QueueUrl { get; init; }

    /// <summary>Gets the age of the oldest objects that a new collector reads, if it lists the bucket.</summary>
    public TimeSpan History { get; init; } = TimeSpan.FromDays(1);

    /// <summary>Gets how long the folder of a day is searched for new objects. CloudTrail retries a delivery for 30 days.</summary>
    public TimeSpan Lateness { get; init; } = TimeSpan.FromDays(35);

    /// <summary>Gets how much text is read of one object, which bounds how long it delays the others.</summary>
    public long ObjectBytesMax { get; init; } = 4096 * Mebibyte;

    /// <summary>Gets the memory for a reply, the table of objects that were read, a batch of records and a decoder.</summary>
    public override long MemoryBytes => 256 * Mebibyte;

    /// <summary>Reads the keys of this type.</summary>
    public static S3CollectorOptions Read(string name, YamlMap entry)
    {
        var bucket = entry.Value("bucket", S3Syntax.BucketOf, "the name of a bucket: 3 to 63 characters of a-z, 0-9, '.' and '-'");
        var usual = new S3CollectorOptions(name, bucket ?? "");
        var endpoint = ReadUrl(entry, "endpoint", required: false);
        if (endpoint is { PathAndQuery: not "/" }) entry.Error("endpoint", "has a path", S3Syntax.EndpointFormat);
        var region = entry.Value("region", S3Syntax.RegionOf, "a region such as eu-central-1", required: !entry.Has("endpoint"));
        var prefix = entry.Value("prefix", PrefixOf, "the start of keys, such as AWSLogs/, without a leading / or a *", required: false);
        var options = usual with
        {
            Prefix = prefix ?? "",
            Included = ReadPatterns(entry, "include", prefix ?? ""),
            Excluded = ReadPatterns(entry, "exclude", prefix ?? ""),
            Region = region ?? usual.Region,
            Endpoint = endpoint,
            PathStyle = entry.Flag("path_style", endpoint is not null),
            CaFile = ReadPath(entry, "ca_file", required: false),
            CredentialFiles = ReadCredentialFiles(entry),
            QueueUrl = ReadUrl(entry, "queue_url", required: false),
            ObjectBytesMax = Mebibyte * entry.Integer("max_object_mib", 1, Mebibyte, usual.ObjectBytesMax / Mebibyte),
        };
        if (!entry.Has("queue_url"))
        {
            return options with
            {
                History = TimeSpan.FromHours(entry.Integer("history_hours", 0, 24 * DaysMax, (long)usual.History.TotalHours)),
                Lateness = TimeSpan.FromDays(entry.Integer("late_days", 1, DaysMax, usual.Lateness.Days)),
            };
        }

        foreach (var key in (string[])["history_hours", "late_days"]) entry.Refuse(key, "cannot be used with queue_url");
        return options with { Every = TimeSpan.FromSeconds(10) };
    }

    // S3 would accept these mistakes, and list nothing.
    private static string? PrefixOf(string text) =>
        text.Length > PrefixBytesMax || text.StartsWith('/') || text.Contains('*') || text.Contains("://", StringComparison.Ordinal)
            ? null
            : text;

    private static List<string> ReadPatterns(YamlMap entry, string key, string prefix)
    {
        const string Form = "a pattern of whole keys with * and ?, such as */CloudTrail/*";
        var patterns = new List<string>();
        foreach (var item in entry.List(key, 0, PatternsMax))
        {
            var pattern = (item as YamlScalar)?.Text ?? "";
            var start = pattern.Split('*', '?')[0];
            var shared = Math.Min(start.Length, prefix.Length);
            if (pattern.Length is 0 or > PrefixBytesMax || PrefixOf(start) is null) entry.Error(item, "is not a pattern", Form);
            else if (pattern.EndsWith('/')) entry.Error(item, "matches no key in that folder without a * at its end", Form);
            else if (start[..shared] != prefix[..shared]) entry.Error(item, $"matches no key that begins with {prefix}", Form);
            else patterns.Add(pattern);
        }

        return patterns;
    }

    private static (string, string, string?)? ReadCredentialFiles(YamlMap entry)
    {
        var token = ReadPath(entry, "session_token_file", required: false);
        var hasKeys = token is not null || entry.Has("access_key_file") || entry.Has("secret_key_file");
        var accessKey = ReadPath(entry, "access_key_file", hasKeys);
        var secretKey = ReadPath(entry, "secret_key_file", hasKeys);
        return accessKey is null || secretKey is null ? null : (accessKey, secretKey, token);
    }
}
