using Amazon.Runtime;
using Amazon.S3;
using Massif.Archive;
using Massif.Aws;
using Massif.Domain;
using Massif.Hosting;
using static System.FormattableString;

namespace Massif.Mis.Core.Cold;

/// <summary>Sends the requests of a cold store, with time limits and retries.</summary>
internal sealed class S3Connection(ColdSettings settings, Func<string, string?> environment) : IDisposable
{
    public const int MaxAttempts = 5;
    private const int MaxTimeouts = 2;
    private const int MaxReplyBytes = 4 << 20;
    private const int MaxErrorLength = 300;
    private const int MinBytesPerSecond = 256 * 1024;

    private readonly Lock _gate = new();
    private HttpClient? _http;
    private AwsIdentity? _identity;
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
                await _identity!.RefreshAsync(cancel);
                limit.CancelAfter(timeout);
                return await call(_client, limit.Token);
            }
            catch (Exception failure) when (failure is not ColdStoreException)
            {
                cancel.ThrowIfCancellationRequested();
                var (cause, canRetry) = failure switch
                {
                    AwsIdentityException => (failure.Message, false),
                    InvalidDataException when _client is null => ($"cannot be verified: {failure.Message}", false),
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
        var handler = AwsClients.Handler(settings.CaFile ?? Variable("AWS_CA_BUNDLE"));
        var bounded = new BoundedReplies(handler, MaxReplyBytes, request => request.Headers.Range is not null);
        _http = HttpClients.Create(System.Threading.Timeout.InfiniteTimeSpan, bounded);
        _identity = new(settings.CredentialFiles, endpoint, environment);
        return AwsClients.S3(_identity, _http, region, endpoint, settings.PathStyle ?? endpoint is not null);

        Uri? EndpointIn(string name) => Variable(name) is { } text
            ? S3Syntax.EndpointOf(text) ?? throw Error($"has no endpoint: {name} must be {S3Syntax.EndpointFormat}")
            : null;
    }
}
