using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.Outputs.Destinations.Http;

/// <summary>The settings that all destinations over HTTP have.</summary>
/// <param name="Url">Address of the destination, without user name and query.</param>
public sealed partial record HttpSettings(Uri Url)
{
    /// <summary>Gets the file with the authorities that sign the certificate of the destination; null for those of the system.</summary>
    public string? CaFile { get; init; }

    /// <summary>Gets the name for which the destination's certificate must be valid; null for the host in <see cref="Url"/>.</summary>
    public string? ServerName { get; init; }

    /// <summary>Gets the file with the gateway's own certificate in PEM; null if it shows none.</summary>
    public string? CertificateFile { get; init; }

    /// <summary>Gets the file with the key of <see cref="CertificateFile"/>.</summary>
    public string? KeyFile { get; init; }

    /// <summary>Gets the user name; null if there is none.</summary>
    public string? UserName { get; init; }

    /// <summary>Gets the file with the password of <see cref="UserName"/>.</summary>
    public string? PasswordFile { get; init; }

    /// <summary>Gets the file with the token; null if there is none.</summary>
    public string? TokenFile { get; init; }

    /// <summary>Gets the header in which the token is sent as it is; null for <c>Authorization</c> with the usual word before it.</summary>
    public string? TokenHeader { get; init; }

    /// <summary>Gets how long one request may take, with its answer.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Gets whether bodies are packed with gzip.</summary>
    public bool Gzip { get; init; } = true;

    /// <summary>Gets the size in MiB, before packing, from which a block is sent in several requests.</summary>
    public int RequestMebibytes { get; init; } = 8;

    /// <summary>Gets the address for people.</summary>
    public string Target => Url.GetLeftPart(UriPartial.Path);

    /// <summary>Gets <see cref="RequestMebibytes"/> in bytes.</summary>
    internal long RequestBytes => RequestMebibytes * 1024L * 1024;

    /// <summary>Reads the settings. Jira Cloud takes its API token as the password of a user.</summary>
    public static HttpSettings Read(YamlMap map, bool allowsTokenAsPassword = false)
    {
        var url = map.Value("url", UrlOf, "a URL without a user name or query, such as https://siem.example.org:9200");
        var settings = new HttpSettings(url ?? new("https://localhost"))
        {
            CaFile = FileOf(map, "ca_file"),
            ServerName = map.Value(
                "server_name", text => Uri.CheckHostName(text) == UriHostNameType.Unknown ? null : text, "a host name or address", false),
            CertificateFile = FileOf(map, "certificate_file"),
            KeyFile = FileOf(map, "key_file"),
            UserName = map.Value("user", text => text.Contains(':') ? null : text, "a name without a colon", false),
            PasswordFile = FileOf(map, "password_file"),
            TokenFile = FileOf(map, "token_file"),
            TokenHeader = map.Value("token_header", text => HeaderName().IsMatch(text) ? text : null, "a header such as X-Api-Key", false),
            Timeout = map.Duration("timeout", TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(10), TimeSpan.FromSeconds(30)),
            Gzip = map.Flag("gzip", true),
            RequestMebibytes = (int)map.Integer("request_mib", 1, 100, 8),
        };
        if (allowsTokenAsPassword && settings is { UserName: not null, PasswordFile: null })
            settings = settings with { PasswordFile = settings.TokenFile, TokenFile = null };
        settings.CheckTogether(map);
        return settings;
    }

    private void CheckTogether(YamlMap map)
    {
        if (CertificateFile is null != KeyFile is null) map.Error("certificate_file", "must be set together with key_file");
        if (UserName is null != PasswordFile is null) map.Error("user", "must be set together with password_file");
        if (PasswordFile is not null && TokenFile is not null) map.Error("token_file", "cannot be used together with password_file");
        if (TokenHeader is not null && TokenFile is null) map.Error("token_header", "needs token_file");
        if (ServerName is not null && Url.Scheme != Uri.UriSchemeHttps) map.Error("server_name", "requires an https URL");
        var isSecret = PasswordFile is not null || TokenFile is not null;
        if (isSecret && Url.Scheme != Uri.UriSchemeHttps && !Url.IsLoopback)
            map.Error("url", "would send the password or token without encryption", "https, or a loopback address");
    }

    /// <summary>Reads the path of a file at the gateway; null if it is missing.</summary>
    internal static string? FileOf(YamlMap map, string key) =>
        map.Value(key, path => path.StartsWith('/') && !path.EndsWith('/') ? path : null, "an absolute file path", required: false);

    /// <summary>Returns an HTTP URL without a user name and a query; null for any other text.</summary>
    internal static Uri? UrlOf(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && (url.Scheme == Uri.UriSchemeHttps || url.Scheme == Uri.UriSchemeHttp)
        && url.Host.Length > 0 && url.UserInfo.Length == 0 && url.Query.Length == 0 && url.Fragment.Length == 0
            ? url
            : null;

    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9-]{0,99}\z")]
    private static partial Regex HeaderName();
}
