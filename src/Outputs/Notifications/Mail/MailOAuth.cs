using Massif.Configuration;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>Where the tokens for a mail server come from: the client credentials grant, or the key of a Google service account.</summary>
/// <param name="TokenUrl">The token endpoint.</param>
/// <param name="Scope">The scope of the tokens; null for none.</param>
/// <param name="ClientId">The client; null for a service account.</param>
/// <param name="SecretFile">The file with the client's secret, or with the account's key in JSON.</param>
/// <param name="CaFile">The file with the authorities that sign the certificate of the endpoint; null for those of the system.</param>
public sealed record MailOAuth(Uri TokenUrl, string? Scope, string? ClientId, string SecretFile, string? CaFile = null)
{
    private const string UrlForm = "an https URL without a query, or an http URL with a loopback address";

    /// <summary>Reads the settings; null if OAuth is not used.</summary>
    internal static MailOAuth? Read(YamlMap map)
    {
        map.Refuse("client_secret", "is a secret: save it in a file on the gateway and set client_secret_file");
        var (secret, key) = (HttpSettings.FileOf(map, "client_secret_file"), HttpSettings.FileOf(map, "key_file"));
        var (isClient, isAccount) = (map.Has("client_secret_file"), map.Has("key_file"));
        if (isClient && isAccount) map.Error("key_file", "cannot be used together with client_secret_file");
        foreach (var name in isClient ? [] : (string[])["client_id", "tenant_id"]) map.Refuse(name, "requires client_secret_file");
        if (!isClient && !isAccount)
        {
            foreach (var name in (string[])["oauth_url", "oauth_scope", "oauth_ca_file"])
                map.Refuse(name, "requires client_secret_file or key_file");
            return null;
        }

        var url = map.Value("oauth_url", UrlOf, UrlForm, required: false);
        var scope = map.Value("oauth_scope", LineOf, "scopes on one line", required: false);
        var caFile = HttpSettings.FileOf(map, "oauth_ca_file");
        if (!isClient)
            return new(url ?? new("https://oauth2.googleapis.com/token"), scope ?? "https://mail.google.com/", null, key ?? "", caFile);

        var tenant = map.Value("tenant_id", TenantOf, "the directory (tenant) ID of Microsoft 365, or oauth_url", !map.Has("oauth_url"));
        if (tenant is not null) scope ??= "https://outlook.office365.com/.default";
        var client = map.Value("client_id", LineOf, "the application (client) ID") ?? "";
        return new(url ?? new($"https://login.microsoftonline.com/{tenant}/oauth2/v2.0/token"), scope, client, secret ?? "", caFile);
    }

    private static string? LineOf(string text) => text.Length is > 0 and <= 1000 && !text.Any(char.IsControl) ? text : null;

    private static string? TenantOf(string text) => Uri.CheckHostName(text) == UriHostNameType.Dns ? text : null;

    private static Uri? UrlOf(string text) =>
        HttpSettings.UrlOf(text) is { } url && (url.Scheme == Uri.UriSchemeHttps || url.IsLoopback) ? url : null;
}
