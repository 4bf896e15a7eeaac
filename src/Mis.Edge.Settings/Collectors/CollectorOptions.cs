using System.Net;
using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings that all collectors have. A collector is an input that fetches records from a service.</summary>
/// <param name="Name">Unique name at this edge.</param>
public abstract record CollectorOptions(string Name) : InputOptions(Name)
{
    /// <summary>The addresses that <see cref="ReadUrl"/> accepts.</summary>
    public const string UrlForm = "an https URL without a user name, or an http URL of a loopback address";

    /// <summary>Gets the value of the key <c>type</c>.</summary>
    public string Type { get; init; } = "";

    /// <summary>Gets the pause after a round that has reached the newest record.</summary>
    public TimeSpan Every { get; init; } = TimeSpan.FromMinutes(1);

    /// <summary>Gets how long the collector may fail to reach the newest record before that is reported.</summary>
    public TimeSpan BehindAfter { get; init; } = TimeSpan.FromMinutes(15);

    /// <summary>Gets the most memory, in bytes, that the service can make the collector use.</summary>
    public abstract long MemoryBytes { get; }

    /// <inheritdoc />
    public override bool HasMarks => true;

    /// <summary>Returns whether secrets may be sent to an address.</summary>
    public static bool IsSafe(Uri url)
    {
        var isLoopback = url.Host == "localhost" || (IPAddress.TryParse(url.DnsSafeHost, out var address) && IPAddress.IsLoopback(address));
        return url.UserInfo.Length == 0 && (url.Scheme == Uri.UriSchemeHttps || (url.Scheme == Uri.UriSchemeHttp && isLoopback));
    }

    /// <summary>Reads the address of a service; null if it is missing or wrong.</summary>
    public static Uri? ReadUrl(YamlMap entry, string key, bool required = true)
    {
        if (entry.Value(key, text => text, UrlForm, required) is not { } text) return null;
        if (Uri.TryCreate(text, UriKind.Absolute, out var url) && IsSafe(url)) return url;

        // The text is not shown, because it may contain a password.
        var isPlain = url is { Scheme: "http", UserInfo: "" };
        entry.Error(key, isPlain ? "uses plain HTTP, so secrets would be sent without encryption" : "is not a usable URL", UrlForm);
        return null;
    }

    /// <summary>
    /// Reads the path of a file, relative to the configuration. The file is not opened, because only the edge may read it.
    /// </summary>
    public static string? ReadPath(YamlMap entry, string key, bool required = true)
    {
        var directory = Path.GetDirectoryName(Path.GetFullPath(entry.File)) ?? "/";
        return entry.Value(
            key, text => text.Length == 0 || text.Contains('\0') ? null : Path.GetFullPath(text, directory), "a file", required);
    }
}
