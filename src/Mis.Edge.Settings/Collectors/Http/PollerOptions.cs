using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a collector that polls an HTTP service. Each type of service is a definition of these.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Url">The service. Only its scheme, host and port get the credentials.</param>
/// <param name="Credentials">How requests are authenticated.</param>
/// <param name="Feeds">The lists of records, each with its own position.</param>
public sealed partial record PollerOptions(string Name, Uri Url, PollerCredentials Credentials, IReadOnlyList<FeedOptions> Feeds)
    : CollectorOptions(Name)
{
    /// <summary>Most record IDs that a collector remembers. Its position then stays within the 8 MiB that a pair replicates.</summary>
    public const int RememberedIdsMax = 200_000;

    /// <summary>Most bytes of records that wait for older ones: about 10,000, far more than a poll has without a backlog.</summary>
    public const int HeldBytesMax = 16 * Mebibyte;

    private const int Mebibyte = 1024 * 1024;
    private const int BytesPerId = 128; // In a table, and in the position while it is written.
    private const int FeedsMax = 32;

    /// <summary>Gets the program name of the events, which selects their parsers; empty for none.</summary>
    public string App { get; init; } = "";

    /// <summary>Gets further headers of each request.</summary>
    public IReadOnlyDictionary<string, string> Headers { get; init; } = new Dictionary<string, string>();

    /// <summary>Gets how far back the first start reads.</summary>
    public TimeSpan History { get; init; } = TimeSpan.FromDays(1);

    /// <summary>Gets the most requests in an hour, which are spread evenly; 0 if only the service limits them.</summary>
    public int RequestsPerHour { get; init; }

    /// <summary>Gets the time limit of a request with its whole response.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Gets the size limit of a response after decompression. The default holds 1,000 records of 32 KiB.</summary>
    public int PageBytesMax { get; init; } = 32 * Mebibyte;

    /// <summary>Gets the file with the CAs that verify the service; null for the system's.</summary>
    public string? CaFile { get; init; }

    /// <summary>Gets the proxy that tunnels HTTPS requests; null for none.</summary>
    public Uri? Proxy { get; init; }

    /// <inheritdoc />
    /// <remarks>A list of content and one piece of it are in memory together, and a buffer doubles while it grows.</remarks>
    public override long MemoryBytes => (3L * PageBytesMax) + HeldBytesMax + ((long)RememberedIdsMax * BytesPerId);

    /// <summary>Gets the address that stands for one that is reported as an error.</summary>
    internal static Uri NoUrl { get; } = new("https://invalid.invalid");

    /// <summary>Returns a warning if another collector fetches the same events in another form; otherwise null.</summary>
    public string? DescribeOverlap(PollerOptions other) => MicrosoftDefinitions.DescribeOverlap(this, other);

    /// <summary>Reads a name that becomes part of a URL; null if it is missing or wrong.</summary>
    internal static string? ReadWord(YamlMap entry, string key, bool required = true) =>
        entry.Value(key, text => Word().IsMatch(text) ? text : null, "letters, digits, '.', '_' and '-'", required);

    /// <summary>Reads the names of the logs to collect.</summary>
    /// <param name="entry">The collector.</param>
    /// <param name="usual">The default.</param>
    /// <param name="others">The further names; null if the service has more than Massif knows.</param>
    internal static IReadOnlyList<string> ReadLogs(YamlMap entry, string[] usual, string[]? others)
    {
        string[] known = [.. usual, .. others ?? []];
        var logs = new List<string>();
        foreach (var item in entry.List("logs", entry.Has("logs") ? 1 : 0, FeedsMax))
        {
            var name = (item as YamlScalar)?.Text ?? "";
            if (others is null ? Word().IsMatch(name) : known.Contains(name)) logs.Add(name);
            else entry.Error(item, "is not a log of this service", string.Join(", ", known));
        }

        return logs.Count > 0 ? [.. logs.Distinct()] : usual;
    }

    /// <summary>Returns a definition with the optional keys that all pollers have.</summary>
    internal PollerOptions WithCommonKeys(YamlMap entry) => this with
    {
        Feeds = [.. Feeds.Take(1).Select(first => WithTimes(first, entry)), .. Feeds.Skip(1).Select(feed => WithTimesQuietly(feed, entry))],
        History = entry.Duration("history", TimeSpan.Zero, TimeSpan.FromDays(366), History, isLocal: true),
        RequestsPerHour = (int)entry.Integer("requests_per_hour", 0, 1_000_000, RequestsPerHour),
        Timeout = entry.Duration("timeout", TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(10), Timeout, isLocal: true),
        PageBytesMax = (int)entry.Integer("max_page_mib", 1, 512, PageBytesMax / Mebibyte) * Mebibyte,
        CaFile = ReadPath(entry, "ca_file", required: false),
        Proxy = ReadProxy(entry),
    };

    private static FeedOptions WithTimes(FeedOptions feed, YamlMap entry) => feed with
    {
        LookBack = entry.Duration("look_back", TimeSpan.Zero, FeedOptions.WindowMax / 2, feed.LookBack, isLocal: true),
        Retention = entry.Duration("retention", TimeSpan.FromDays(1), TimeSpan.FromDays(3660), feed.Retention, isLocal: true),
    };

    // The first feed has reported the errors of these keys.
    private static FeedOptions WithTimesQuietly(FeedOptions feed, YamlMap entry)
    {
        entry.Know(map => feed = WithTimes(feed, map));
        return feed;
    }

    private static Uri? ReadProxy(YamlMap entry)
    {
        const string Form = "http://HOST:PORT, without a user name";
        if (entry.Value("proxy", text => text, Form, required: false) is not { } text) return null;
        if (Uri.TryCreate(text, UriKind.Absolute, out var url) && url is { Scheme: "http" or "https", UserInfo: "" }) return url;
        entry.Error("proxy", "is not a usable URL", Form);
        return null;
    }

    [GeneratedRegex(@"^[A-Za-z0-9][A-Za-z0-9._-]{0,127}\z")]
    private static partial Regex Word();
}
