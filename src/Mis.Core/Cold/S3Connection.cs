using System.Net;
using System.Security.Cryptography.X509Certificates;
using Amazon;
using Amazon.Runtime;
using Amazon.S3;
using Massif.Archive;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting;
using static System.FormattableString;

namespace Massif.Mis.Core.Cold;

/// <summary>Sends the requests of a cold store, with time limits and retries.</summary>
/// <remarks>The SDK is always given credentials, a region and a defaults mode, or it would ask the instance metadata service.</remarks>
internal sealed class S3Connection(ColdSettings settings, Func<string, string?> environment) : IDisposable
{
    public const int MaxAttempts = 5;
    private const int MaxTimeouts = 2;
    private const int MaxConnections = 32;
    private const int MaxErrorLength = 300;
    private const int MinBytesPerSecond = 256 * 1024;

    private readonly Lock _gate = new();
    private HttpClient? _http;
    private AmazonS3Client? _client;

    public string Url => settings.Url;

    public S3Encryption? Encryption => settings.Encryption;

    /// <summary>Gets the time limit of an attempt, to which the time for its bytes is added.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Gets the longest wait before the first retry. It doubles with each further one.</summary>
    public TimeSpan Backoff { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>Runs requests that are safe to repeat.</summary>
    /// <exception cref="ColdStoreException">They were rejected, or the last attempt failed.</exception>
    public async Task<T> RunAsync<T>(long bytes, Func<AmazonS3Client, CancellationToken, Task<T>> call, CancellationToken cancel)
    {
        var timeout = Timeout + TimeSpan.FromSeconds(bytes / MinBytesPerSecond);
        for (var (attempt, timeouts) = (1, 0); ; attempt++)
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            try
            {
                lock (_gate) _client ??= Connect();
                limit.CancelAfter(timeout);
                return await call(_client, limit.Token);
            }
            catch (Exception failure) when (failure is not ColdStoreException)
            {
                cancel.ThrowIfCancellationRequested();
                var (cause, canRetry) = failure switch
                {
                    _ when limit.IsCancellationRequested =>
                        (Invariant($"did not respond within {timeout.TotalSeconds:0.#} s"), ++timeouts < MaxTimeouts),
                    AmazonServiceException { StatusCode: > 0 } error => (
                        Invariant($"responded with {(int)error.StatusCode} {error.ErrorCode}: {error.Message}"),
                        (int)error.StatusCode is 408 or 409 or 429 or (>= 500 and not 501) || error.ErrorCode == "RequestTimeout"),
                    _ => ($"cannot be reached: {failure.GetBaseException().Message}", _client is not null),
                };
                if (!canRetry || attempt == MaxAttempts) throw Error(cause);
            }

            await Task.Delay(Backoff * (1 << (attempt - 1)) * (1 - (Random.Shared.NextDouble() / 2)), cancel);
        }
    }

    /// <summary>Returns an error whose cause may contain text from the store.</summary>
    public ColdStoreException Error(string cause) => new($"{Url} {string.Concat(cause.Take(MaxErrorLength).Where(c => c >= ' '))}");

    public void Dispose()
    {
        _client?.Dispose();
        _http?.Dispose();
    }

    private string? Variable(string name) => environment(name)?.Trim() is { Length: > 0 } value ? value : null;

    private AmazonS3Client Connect()
    {
        var endpoint = settings.Endpoint ?? EndpointIn("AWS_ENDPOINT_URL_S3") ?? EndpointIn("AWS_ENDPOINT_URL");
        var region = settings.Region ?? Variable("AWS_REGION") ?? Variable("AWS_DEFAULT_REGION") ?? S3Syntax.DefaultRegion;
        var credentials = new CurrentCredentials(() => ReadCredentials(endpoint));
        credentials.GetCredentials();
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            MaxConnectionsPerServer = MaxConnections,
            PooledConnectionLifetime = TimeSpan.FromMinutes(5), // The addresses of a store change.
        };
        if ((settings.CaFile ?? Variable("AWS_CA_BUNDLE")) is { } file)
        {
            var policy = handler.SslOptions.CertificateChainPolicy = new()
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
            };
            policy.CustomTrustStore.ImportFromPemFile(file);
            if (policy.CustomTrustStore.Count == 0) throw Error($"cannot be verified: {file} contains no PEM certificate");
        }

        _http = HttpClients.Create(System.Threading.Timeout.InfiniteTimeSpan, new BufferedXml(handler));
        var config = new AmazonS3Config
        {
            DefaultConfigurationMode = DefaultConfigurationMode.Standard,
            RegionEndpoint = RegionEndpoint.GetBySystemName(region),
            IgnoreConfiguredEndpointUrls = true,
            ForcePathStyle = settings.PathStyle ?? endpoint is not null,
            MaxErrorRetry = 0,
            AllowAutoRedirect = false,
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
            HttpClientFactory = new GivenClient(_http),
        };
        if (endpoint is not null) (config.ServiceURL, config.AuthenticationRegion) = (endpoint.AbsoluteUri, region);
        return new(credentials, config);

        Uri? EndpointIn(string name) => Variable(name) is { } text
            ? S3Syntax.EndpointOf(text) ?? throw Error($"has no endpoint: {name} must be {S3Syntax.EndpointFormat}")
            : null;
    }

    private ImmutableCredentials ReadCredentials(Uri? endpoint)
    {
        var (id, secret, token) = settings.CredentialFiles is { } files
            ? (Read(files.AccessKey), Read(files.SecretKey), files.SessionToken is null ? null : Read(files.SessionToken))
            : (Required("AWS_ACCESS_KEY_ID"), Required("AWS_SECRET_ACCESS_KEY"), Variable("AWS_SESSION_TOKEN"));
        return token is not null && endpoint is { Scheme: "http", IsLoopback: false }
            ? throw Error("would get the session token without encryption; use https")
            : new(id, secret, token);

        string Read(string file) =>
            TextEncodings.ReadFile(file).Trim() is { Length: > 0 } text && !text.Any(char.IsControl)
                ? text
                : throw Error($"has no credentials: {file} must have exactly one line");

        string Required(string name) =>
            Variable(name) ?? throw Error($"has no credentials: set {name} for the core, or access_key_file and secret_key_file");
    }

    // Each request reads them, so they can be rotated.
    private sealed class CurrentCredentials(Func<ImmutableCredentials> read) : AWSCredentials
    {
        public override ImmutableCredentials GetCredentials() => read();
    }

    // The SDK would read listings and errors without a limit on time or size.
    private sealed class BufferedXml(HttpMessageHandler inner) : DelegatingHandler(inner)
    {
        private const int MaxBytes = 4 << 20;

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            var isObject = request.Headers.Range is not null && response.StatusCode is HttpStatusCode.OK or HttpStatusCode.PartialContent;
            try
            {
                if (!isObject && request.Method != HttpMethod.Head) await response.Content.LoadIntoBufferAsync(MaxBytes, cancellationToken);
                return response;
            }
            catch
            {
                response.Dispose();
                throw;
            }
        }
    }

    private sealed class GivenClient(HttpClient http) : HttpClientFactory
    {
        public override HttpClient CreateHttpClient(IClientConfig clientConfig) => http;

        public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

        public override bool DisposeHttpClientsAfterUse(IClientConfig clientConfig) => false;
    }
}
