using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Sends single requests within limits of time and size. It follows no redirect, and uses no proxy of the environment.</summary>
internal sealed class ServiceTransport(PollerOptions options, Secrets secrets, TimeProvider time) : IDisposable
{
    /// <summary>The size limit of a response that has no records, but a token or an error.</summary>
    public const int SmallBytesMax = 1024 * 1024;

    private const int ChunkBytes = 64 * 1024;

    private HttpMessageInvoker? _http;

    public TimeSpan Timeout => options.Timeout;

    /// <summary>Creates a handler with the proxy and the CAs of the collector. The caller owns it.</summary>
    /// <exception cref="CollectorException">The CAs cannot be read.</exception>
    public SocketsHttpHandler CreateHandler() => new()
    {
        AllowAutoRedirect = false,
        AutomaticDecompression = DecompressionMethods.GZip,
        MaxResponseDrainSize = 0,
        PooledConnectionLifetime = TimeSpan.FromMinutes(10), // Then the name is resolved again.
        Proxy = options.Proxy is { } proxy ? new TunnelProxy(proxy) : null,
        UseProxy = options.Proxy is not null,
        UseCookies = false,
        SslOptions = new() { CertificateChainPolicy = options.CaFile is { } file ? TrustOnly(file) : null },
    };

    /// <summary>Returns the response, whatever its status. Of an error that is too long, it returns no body.</summary>
    /// <exception cref="CollectorException">No whole response came within the limits.</exception>
    public async Task<ServiceResponse> SendAsync(HttpRequestMessage request, int bytesMax, ServiceClock? clock, CancellationToken cancel)
    {
        var url = request.RequestUri!;
        var address = url.GetLeftPart(UriPartial.Path);
        request.Headers.UserAgent.Add(new("massif", null));
        using var timeout = new CancellationTokenSource(options.Timeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        try
        {
            _http ??= new(CreateHandler());
            using var response = await _http.SendAsync(request, limit.Token);
            clock?.Observe(response.Headers.Date);
            var body = await ReadAsync(response.Content, response.IsSuccessStatusCode ? bytesMax : SmallBytesMax, limit.Token);
            if (body is null && response.IsSuccessStatusCode)
                throw Failure(CollectorFailure.Response, $"the response of {address} is too large: more than {bytesMax >> 20} MiB");
            return new(url, response.StatusCode, response.Headers, JsonSlices.Trim(body ?? default));
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw Failure(CollectorFailure.Connection, $"{address} did not respond completely within {options.Timeout.TotalSeconds} s");
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or SocketException or InvalidDataException)
        {
            throw Failure(CollectorFailure.Connection, $"the request to {address} failed: {failure.GetBaseException().Message}");
        }
    }

    public void Dispose() => _http?.Dispose();

    /// <summary>Returns null if the content is longer than the limit.</summary>
    private static async Task<ReadOnlyMemory<byte>?> ReadAsync(HttpContent content, int bytesMax, CancellationToken cancel)
    {
        if (content.Headers.ContentLength > bytesMax) return null;
        await using var stream = await content.ReadAsStreamAsync(cancel);
        var (buffer, length) = (new byte[ChunkBytes], 0);
        while (await stream.ReadAsync(buffer.AsMemory(length), cancel) is > 0 and var count)
        {
            length += count;
            if (length > bytesMax) return null;
            if (length == buffer.Length) Array.Resize(ref buffer, 2 * length < bytesMax ? 2 * length : bytesMax + 1);
        }

        return buffer.AsMemory(0, length);
    }

    private static X509ChainPolicy TrustOnly(string file)
    {
        var policy = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, RevocationMode = X509RevocationMode.NoCheck };
        try
        {
            policy.CustomTrustStore.ImportFromPemFile(file);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new CollectorException(CollectorFailure.Connection, $"cannot read the CAs in {file}: {failure.Message}");
        }

        return policy.CustomTrustStore.Count > 0 ? policy : throw new CollectorException(CollectorFailure.Connection, $"{file} has no CA");
    }

    private CollectorException Failure(CollectorFailure reason, string text) => new(reason, secrets.HideIn(text));

    /// <summary>A proxy for HTTPS only. It would read the secrets in plain HTTP, which is meant for this machine.</summary>
    private sealed class TunnelProxy(Uri address) : IWebProxy
    {
        public ICredentials? Credentials { get; set; }

        public Uri GetProxy(Uri destination) => address;

        public bool IsBypassed(Uri host) => host.Scheme != Uri.UriSchemeHttps;
    }
}
