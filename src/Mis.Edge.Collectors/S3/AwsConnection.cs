using System.Security.Cryptography;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.SQS;
using Massif.Aws;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>Sends the requests of a collector to S3 and SQS, each with current credentials and a time limit.</summary>
internal sealed class AwsConnection : IDisposable
{
    /// <summary>The longest wait for a reply, or for more bytes of an object.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    // A page of 1,000 keys has under 2 MiB. Ten messages of a queue have up to 1 MiB each.
    private const int ReplyBytesMax = 16 << 20;

    private static readonly string[] WrongIdentityCodes =
    [
        "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken", "InvalidClientTokenId", "RequestTimeTooSkewed",
        "UnrecognizedClientException",
    ];

    private readonly AwsIdentity _identity;
    private readonly HttpClient _http;
    private readonly AmazonS3Client _s3;
    private readonly AmazonSQSClient? _sqs;

    /// <exception cref="CollectorException">The file with the CAs cannot be used.</exception>
    public AwsConnection(S3CollectorOptions options, Func<string, string?> environment)
    {
        _identity = new(options.CredentialFiles, options.Endpoint, environment);
        _http = new(new BoundedReplies(HandlerFor(options.CaFile), ReplyBytesMax, AsksForObject));
        _s3 = AwsClients.S3(_identity, _http, options.Region, options.Endpoint, options.PathStyle);
        if (options.QueueUrl is { } queue) _sqs = AwsClients.Sqs(_identity, _http, options.Region, new(queue, "/"));
    }

    public string IdentitySource => _identity.Source;

    /// <summary>Sends a request to the store.</summary>
    /// <param name="action">The permission that it needs and what it concerns, such as "s3:ListBucket on s3://logs".</param>
    /// <param name="call">Makes the request.</param>
    /// <param name="cancel">Ends the round.</param>
    /// <exception cref="CollectorException">It failed.</exception>
    public Task<T> S3Async<T>(string action, Func<AmazonS3Client, CancellationToken, Task<T>> call, CancellationToken cancel) =>
        SendAsync(action, limit => call(_s3, limit), cancel);

    /// <summary>Like <see cref="S3Async"/>, for the queue.</summary>
    public Task<T> SqsAsync<T>(string action, Func<AmazonSQSClient, CancellationToken, Task<T>> call, CancellationToken cancel) =>
        SendAsync(action, limit => call(_sqs!, limit), cancel);

    public void Dispose()
    {
        _s3.Dispose();
        _sqs?.Dispose();
        _http.Dispose();
    }

    private static bool AsksForObject(HttpRequestMessage request) =>
        request.Method == HttpMethod.Get && !request.RequestUri!.Query.Contains("list-type=", StringComparison.Ordinal);

    private static SocketsHttpHandler HandlerFor(string? caFile)
    {
        try
        {
            return AwsClients.Handler(caFile);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or InvalidDataException
            or CryptographicException)
        {
            throw new CollectorException(CollectorFailure.Connection, $"ca_file cannot be used: {failure.Message}");
        }
    }

    private static CollectorFailure ReasonOf(AmazonServiceException error) => (int)error.StatusCode switch
    {
        _ when WrongIdentityCodes.Contains(error.ErrorCode) => CollectorFailure.Authentication,
        _ when error.ErrorCode is "SlowDown" or "RequestThrottled" or "ThrottlingException" => CollectorFailure.Throttled,
        429 => CollectorFailure.Throttled,
        403 => CollectorFailure.Authorization,
        _ => CollectorFailure.Response,
    };

    private async Task<T> SendAsync<T>(string action, Func<CancellationToken, Task<T>> call, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(Timeout);
        try
        {
            await _identity.RefreshAsync(cancel);
            return await call(limit.Token);
        }
        catch (Exception failure) when (failure is not (ObjectGoneException or OutOfMemoryException))
        {
            cancel.ThrowIfCancellationRequested();
            throw failure switch
            {
                AwsIdentityException => new(CollectorFailure.Authentication, $"the edge {failure.Message}"),
                AmazonServiceException { StatusCode: > 0 } error => Rejected(action, error),
                _ when limit.IsCancellationRequested =>
                    new(CollectorFailure.Connection, $"{action} got no response within {Timeout.TotalSeconds} s"),
                _ => new CollectorException(CollectorFailure.Connection, $"{action} failed: {failure.GetBaseException().Message}"),
            };
        }
    }

    private CollectorException Rejected(string action, AmazonServiceException error)
    {
        var status = (int)error.StatusCode;
        var text = $"{action} with {_identity.Source} failed with {status} {error.ErrorCode}: {error.Message}";
        return new(ReasonOf(error), text) { Status = status };
    }
}
