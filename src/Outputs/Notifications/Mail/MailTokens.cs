using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Contracts;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>Obtains access tokens, and keeps one until it is about to expire. It reads the secret each time, so that can change.</summary>
internal sealed class MailTokens(TimeProvider time, AddressLimit? limit)
{
    private const double RenewalShare = 0.8;
    private const int LifetimeSecondsDefault = 600;
    private const int AssertionSeconds = 600;

    private static readonly string[] ErrorFields = ["error", "error_description"];

    private (string Token, long At, TimeSpan Lifetime)? _last;

    /// <summary>Gets the last token if it is still good; otherwise null.</summary>
    public string? Current => _last is { } last && time.GetElapsedTime(last.At) < last.Lifetime * RenewalShare ? last.Token : null;

    /// <summary>Requests a new token.</summary>
    /// <exception cref="DestinationException">None was issued.</exception>
    public async Task<string> RenewAsync(MailOAuth oauth, string user, TimeSpan timeout, CancellationToken cancel)
    {
        _last = null;
        var secret = oauth.ClientId is null ? SignAssertion(oauth, user) : HttpSecrets.Read(oauth.SecretFile);
        Dictionary<string, string> form = oauth.ClientId is { } client
            ? new() { ["grant_type"] = "client_credentials", ["client_id"] = client, ["client_secret"] = secret }
            : new() { ["grant_type"] = "urn:ietf:params:oauth:grant-type:jwt-bearer", ["assertion"] = secret };
        if (oauth is { ClientId: not null, Scope: { } scope }) form["scope"] = scope;
        using var http = new HttpSender(new(oauth.TokenUrl) { CaFile = oauth.CaFile, Timeout = timeout }, "", time, limit);
        http.Open();
        var answer = await http.SendAsync(HttpMethod.Post, "", new FormUrlEncodedContent(form), cancel);
        var fields = FieldsOf(Encoding.UTF8.GetString(answer.Body.Span));
        if (!answer.IsSuccess || fields.GetValueOrDefault("access_token") is not { Length: > 0 } token || token.Any(char.IsControl))
        {
            var reason = string.Concat(ErrorFields.Where(fields.ContainsKey).Select(key => $", {fields[key]}"));
            var shown = HttpAnswer.Shown(Hide(Hide(reason, secret), Uri.EscapeDataString(secret)));
            throw new DestinationException($"{http.Name} issued no OAuth token for {oauth.SecretFile}: status {(int)answer.Status}{shown}");
        }

        var hasLifetime = int.TryParse(fields.GetValueOrDefault("expires_in"), CultureInfo.InvariantCulture, out var seconds);
        _last = (token, time.GetTimestamp(), TimeSpan.FromSeconds(hasLifetime ? seconds : LifetimeSecondsDefault));
        return token;
    }

    /// <summary>Removes a secret from a text in which a server may repeat it.</summary>
    public static string Hide(string text, string secret) => text.Replace(secret, "***", StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns nothing unless the text is a JSON object.</summary>
    private static Dictionary<string, string> FieldsOf(string json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            return document.RootElement.EnumerateObject().Where(one => one.Value.ValueKind is JsonValueKind.String or JsonValueKind.Number)
                .DistinctBy(one => one.Name).ToDictionary(one => one.Name, one => one.Value.ToString());
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            return [];
        }
    }

    private static string Encode(JsonObject json) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(json.ToJsonString()));

    /// <summary>Returns the JWT by which a service account acts as a user (RFC 7523).</summary>
    private string SignAssertion(MailOAuth oauth, string user)
    {
        var file = FieldsOf(HttpSecrets.Read(oauth.SecretFile));
        if (!file.TryGetValue("client_email", out var account) || !file.TryGetValue("private_key", out var pem))
            throw new DestinationException($"{oauth.SecretFile} is not the JSON key of a service account.");
        var now = time.GetUtcNow().ToUnixTimeSeconds();
        var claims = new JsonObject
        {
            ["iss"] = account,
            ["sub"] = user,
            ["scope"] = oauth.Scope,
            ["aud"] = oauth.TokenUrl.AbsoluteUri,
            ["iat"] = now,
            ["exp"] = now + AssertionSeconds,
        };
        var signed = $"{Encode(new() { ["alg"] = "RS256", ["typ"] = "JWT" })}.{Encode(claims)}";
        try
        {
            using var key = RSA.Create();
            key.ImportFromPem(pem);
            var signature = key.SignData(Encoding.ASCII.GetBytes(signed), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
            return $"{signed}.{Base64Url.EncodeToString(signature)}";
        }
        catch (Exception failure) when (failure is ArgumentException or CryptographicException)
        {
            throw new DestinationException($"{oauth.SecretFile} has an invalid private_key.");
        }
    }
}
