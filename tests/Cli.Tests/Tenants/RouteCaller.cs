using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli.Tests.Tenants;

/// <summary>Calls the routes of the first core with one key.</summary>
internal sealed partial class RouteCaller : IDisposable
{
    private readonly X509Certificate2 _certificate;
    private readonly HttpClient _http;

    public RouteCaller(MarkedDomain domain, string id)
    {
        var (home, core) = (domain.HomeOf(id), domain.Live.Description.Replicas[0]);
        _certificate = X509Certificate2.CreateFromPemFile(Path.Combine(home, "cert.pem"), Path.Combine(home, "key.pem"));
        var handler = new SocketsHttpHandler { UseProxy = false };
        handler.SslOptions.ClientCertificates = [_certificate];
        handler.SslOptions.RemoteCertificateValidationCallback = (_, shown, _, _) =>
            ((X509Certificate2)shown!).PublicKey.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(core.PublicKey.Span);
        _http = new(handler) { BaseAddress = new($"https://{core.ApiAddress}"), Timeout = Wait.Hang };
    }

    /// <summary>Returns a response; of a live stream, all until it has caught up. It repeats a request while the core is busy.</summary>
    public async Task<(HttpStatusCode Status, string Text)> CallAsync(
        string path, string? tenant = null, string? user = null, byte[]? body = null)
    {
        var last = (Status: default(HttpStatusCode), Text: "");
        await Wait.UntilAsync(
            async () => (last = await CallOnceAsync(path, tenant, user, body)).Status != HttpStatusCode.ServiceUnavailable,
            () => $"{path} stays unavailable: {last.Text}");
        return last;
    }

    /// <summary>Returns a text with all that it has in base64 or compressed, as proofs, scans and rules are.</summary>
    public static string Decoded(string text) => text + string.Concat(Encoded().Matches(text).Select(match =>
    {
        var bytes = new byte[match.Length];
        return PackedText.IsPacked(match.Value) ? PackedText.Unpack($"{match.Value}\n", out _)
            : Convert.TryFromBase64String(match.Value, bytes, out var length) ? Decoded(Encoding.Latin1.GetString(bytes, 0, length))
            : "";
    }));

    /// <summary>Opens a live stream, which stays open until the response is disposed of.</summary>
    public Task<HttpResponseMessage> FollowAsync() =>
        _http.GetAsync(new Uri(FeedApi.Follow.Path, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead);

    public void Dispose()
    {
        _http.Dispose();
        _certificate.Dispose();
    }

    [GeneratedRegex("(packed: )?[A-Za-z0-9+/]{24,}={0,2}")]
    private static partial Regex Encoded();

    // The stream begins with a message that has only its cursor, and repeats one after each second without items.
    private static async Task<string> ReadUntilIdleAsync(HttpContent content)
    {
        using var reader = new StreamReader(await content.ReadAsStreamAsync());
        var (text, hasData, idle) = (new StringBuilder(), false, 0);
        while (idle < 2 && await reader.ReadLineAsync() is { } line)
        {
            text.AppendLine(line);
            if (line.Length == 0 && !hasData) idle++;
            hasData = line.Length > 0 && (hasData || line.StartsWith("data", StringComparison.Ordinal));
        }

        return text.ToString();
    }

    private async Task<(HttpStatusCode Status, string Text)> CallOnceAsync(string path, string? tenant, string? user, byte[]? body)
    {
        using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, path);
        if (tenant is not null) request.Headers.Add(ApiEndpoint.TenantHeader, tenant);
        if (user is not null) request.Headers.Add(ApiEndpoint.UserHeader, user);
        if (body is not null) request.Content = new ByteArrayContent(body);
        using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        return (response.StatusCode, response.Content.Headers.ContentType?.MediaType == "text/event-stream"
            ? await ReadUntilIdleAsync(response.Content)
            : Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync()));
    }
}
