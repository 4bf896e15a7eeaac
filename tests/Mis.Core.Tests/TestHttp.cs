using System.Net;
using System.Security.Cryptography.X509Certificates;
using Massif.Hosting;

namespace Massif.Mis.Core.Tests;

internal static class TestHttp
{
    /// <summary>
    /// Creates a client with or without a certificate. It accepts any server, because these tests check only the client side.
    /// </summary>
    public static HttpClient Client(IPEndPoint endpoint, X509Certificate2? certificate)
    {
        var handler = new SocketsHttpHandler { Expect100ContinueTimeout = Wait.Hang };
        handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null;
        if (certificate is not null) handler.SslOptions.ClientCertificates = [certificate];
        var client = HttpClients.Create(Wait.Hang, handler);
        client.BaseAddress = new($"https://{endpoint}");
        return client;
    }
}

/// <summary>Reads server-sent events as they arrive.</summary>
internal sealed class SseLines : IAsyncDisposable
{
    private readonly HttpResponseMessage _response;
    private readonly StreamReader _lines;
    private readonly CancellationToken _cancel;

    private SseLines(HttpResponseMessage response, Stream body, CancellationToken cancel) =>
        (_response, _lines, _cancel) = (response, new(body), cancel);

    /// <summary>Opens a stream. When it returns, the server has added the listener.</summary>
    public static async Task<SseLines> OpenAsync(HttpClient client, string path, CancellationToken cancel)
    {
        var response = await client.GetAsync(new Uri(path, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, cancel);
        Assert.Equal("text/event-stream", response.Content.Headers.ContentType?.MediaType);
        return new(response, await response.Content.ReadAsStreamAsync(cancel), cancel);
    }

    public async Task<(string Id, string Kind, string Data)> NextAsync()
    {
        var (id, kind, data) = ("", "", "");
        while (await _lines.ReadLineAsync(_cancel) is { } line)
        {
            if (line.StartsWith("id: ", StringComparison.Ordinal)) id = line[4..];
            if (line.StartsWith("event: ", StringComparison.Ordinal)) kind = line[7..];
            if (line.StartsWith("data: ", StringComparison.Ordinal)) data = line[6..];
            if (line.Length == 0 && data.Length > 0) return (id, kind, data);
        }

        return ("", "end", "");
    }

    public ValueTask DisposeAsync()
    {
        _lines.Dispose();
        _response.Dispose();
        return ValueTask.CompletedTask;
    }
}
