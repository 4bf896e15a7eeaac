using System.Net;
using System.Security.Cryptography;
using Massif.Configuration;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.SignIn;

/// <summary>The settings of a console for a team, from its <c>console.yaml</c>. All paths are full paths.</summary>
/// <param name="Listen">The address on which browsers reach it.</param>
/// <param name="Directory">Where accounts and sessions are kept.</param>
/// <param name="HostName">The host name in links; null if the certificate or the address says it.</param>
/// <param name="Certificate">The certificate that the file names; null if it names none.</param>
/// <param name="OpenId">A provider that knows the people; null if there is none.</param>
public sealed record TeamSettings(
    IPEndPoint Listen, string Directory, string? HostName, ServerCertificate? Certificate, OpenIdProvider? OpenId)
{
    private const int MaxOtherDomains = 100;

    /// <summary>Gets the directories with the console's keys in other domains.</summary>
    public IReadOnlyList<string> Domains { get; private init; } = [];

    private bool IsAny => Listen.Address.Equals(IPAddress.Any) || Listen.Address.Equals(IPAddress.IPv6Any);

    /// <summary>Reads and checks the file and its certificate. The settings are null exactly when there are errors.</summary>
    public static (TeamSettings? Settings, IReadOnlyList<ConfigError> Errors) Load(string file)
    {
        var errors = new ConfigErrors();
        if (YamlDocument.Load(file, errors) is not { } map) return (null, errors.Items);
        var home = Path.GetDirectoryName(Path.GetFullPath(file))!;
        map.Name("id"); // For people; the key decides which console it is.
        var settings = new TeamSettings(
            map.Listen("listen"),
            Path.GetFullPath(map.Text("data", "data"), home),
            map.Value("host_name", HostNameIn, "a host name", required: false),
            CertificateIn(map, home),
            map.Map("openid", required: false) is { } section ? OpenIdIn(section, home) : null)
        {
            Domains = DomainsIn(map, home),
        };
        map.End();
        return (errors.None ? settings : null, errors.Items);
    }

    /// <summary>Returns what the console needs. If others can reach it and there is no certificate, the first call makes one.</summary>
    /// <exception cref="IOException">The certificate cannot be written.</exception>
    public TeamOptions ToOptions()
    {
        var isForOthers = !IPAddress.IsLoopback(Listen.Address);
        var certificate = Certificate
            ?? (isForOthers ? ServerCertificate.Own(Directory, OwnNames(), TimeProvider.System.GetUtcNow()) : null);
        var byAddress = IsAny ? Dns.GetHostName() : Listen.Address.Equals(IPAddress.Loopback) ? "localhost" : null; // For passkeys.
        return new(Directory, certificate, OpenId) { HostName = HostName ?? certificate?.HostName ?? byAddress };
    }

    private static ServerCertificate? CertificateIn(YamlMap map, string home)
    {
        if (!map.Has("certificate") && !map.Has("key"))
        {
            map.Know(known => known.Text("certificate"));
            map.Know(known => known.Text("key"));
            return null;
        }

        var (certificate, key) = (map.Text("certificate"), map.Text("key"));
        if (certificate.Length == 0 || key.Length == 0) return null;
        key = KeyCredential.ResolveMissing(Path.GetFullPath(key, home));
        try
        {
            return ServerCertificate.FromFiles(Path.GetFullPath(certificate, home), key);
        }
        catch (Exception wrong) when (wrong is IOException or UnauthorizedAccessException or CryptographicException)
        {
            if (KeyCredential.IsLocked(key)) map.Error("key", KeyCredential.Explain(key));
            else map.Error("certificate", $"cannot be used with this key: {wrong.Message.TrimEnd('.')}");
            return null;
        }
    }

    private static List<string> DomainsIn(YamlMap map, string home)
    {
        var directories = new List<string>();
        foreach (var item in map.List("domains", 0, MaxOtherDomains))
        {
            if (item is YamlScalar { Text: [_, ..] path } && System.IO.Directory.Exists(Path.Combine(home, path)))
                directories.Add(Path.GetFullPath(path, home));
            else
                map.Error(item, "is not a directory", "the directory of a console of another domain");
        }

        return directories;
    }

    private static OpenIdProvider? OpenIdIn(YamlMap map, string home)
    {
        var issuer = map.Value("issuer", Issuer, "an https URL, or an http URL on this machine");
        var (client, name) = (map.Text("client"), map.Text("name", "your organization"));
        var secret = map.Has("secret_file") ? Path.GetFullPath(map.Text("secret_file"), home) : null;
        map.Know(known => known.Text("secret_file"));
        var claim = map.Value("groups_claim", text => text.Length > 0 ? text : null, "the name of a claim", required: false);
        string[] scopes = [.. map.List("scopes", 0, 20).Select(item => (item as YamlScalar)?.Text ?? "")];
        if (scopes.Contains("")) map.Error("scopes", "must be a list of names");
        map.End();
        if (secret is not null && !File.Exists(secret)) map.Error("secret_file", "does not exist");
        return issuer is null || (secret is not null && !File.Exists(secret))
            ? null
            : new(issuer, client, secret is null ? null : File.ReadAllText(secret).Trim(), name) { GroupsClaim = claim, Scopes = scopes };
    }

    private static Uri? Issuer(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var uri) && (uri.Scheme == "https" || (uri.Scheme == "http" && uri.IsLoopback))
            ? uri
            : null;

    private static string? HostNameIn(string text) => Uri.CheckHostName(text) == UriHostNameType.Unknown ? null : text;

    private IEnumerable<string> OwnNames()
    {
        if (HostName is not null) yield return HostName;
        yield return Dns.GetHostName();
        if (!IsAny) yield return Listen.Address.ToString();
    }
}
