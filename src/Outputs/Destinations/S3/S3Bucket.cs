using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using Amazon;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;
using Massif.Domain;
using Massif.Hosting;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.S3;

/// <summary>Uploads objects. Credentials and CAs are read for each upload, so they can be rotated.</summary>
/// <remarks>
/// The SDK asks the instance metadata service for credentials, the region and the defaults mode unless it is given them. All three are
/// therefore always set.
/// </remarks>
internal sealed class S3Bucket(S3DestinationOptions options)
{
    /// <summary>Reads the credentials.</summary>
    /// <exception cref="DestinationException">They are missing or cannot be used.</exception>
    public AWSCredentials ReadCredentials()
    {
        var (id, secret, token) = options.Credentials == S3CredentialSource.Environment
            ? (Required("AWS_ACCESS_KEY_ID"), Required("AWS_SECRET_ACCESS_KEY"), Environment.GetEnvironmentVariable("AWS_SESSION_TOKEN"))
            : (HttpSecrets.Read(options.AccessKeyFile!), HttpSecrets.Read(options.SecretKeyFile!),
                options.SessionTokenFile is { } file ? HttpSecrets.Read(file) : null);
        if (string.IsNullOrEmpty(token)) return new BasicAWSCredentials(id, secret);
        return options.Endpoint is { Scheme: "http", IsLoopback: false }
            ? throw new DestinationException($"{options.Target} would get the session token without encryption; use https.")
            : new SessionAWSCredentials(id, secret, token);
    }

    /// <summary>Uploads a seekable stream as one object, with one request.</summary>
    /// <exception cref="DestinationException">The store has not confirmed it.</exception>
    [SuppressMessage("Security", "CA5351:Do not use broken cryptographic algorithms", Justification = "A checksum that S3 specifies.")]
    public async Task PutAsync(string key, Stream content, string contentType, CancellationToken cancel)
    {
        content.Position = 0;
        var digest = Convert.ToBase64String(await MD5.HashDataAsync(content, cancel)); // Buckets with Object Lock require a checksum.
        content.Position = 0;
        var server = new ServerCheck(options.Endpoint?.Host ?? "Amazon S3", options.CaFile);
        using var handler = new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false, SslOptions = server.Options(null) };
        using var http = HttpClients.Create(Timeout.InfiniteTimeSpan, handler);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(options.Timeout);
        var request = new PutObjectRequest
        {
            BucketName = options.Bucket,
            Key = key,
            InputStream = content,
            ContentType = contentType,
            MD5Digest = digest,
            AutoCloseStream = false,
            UseChunkEncoding = false, // Not every compatible store understands aws-chunked.
            ServerSideEncryptionMethod = options.Encryption is { } wanted ? ServerSideEncryptionMethod.FindValue(wanted.Method) : null,
            ServerSideEncryptionKeyManagementServiceKeyId = options.Encryption?.KmsKey,
            CannedACL = options.Acl is { } acl ? S3CannedACL.FindValue(acl) : null,
        };
        try
        {
            using var client = new AmazonS3Client(ReadCredentials(), ConfigFor(http));
            await client.PutObjectAsync(request, limit.Token);
        }
        catch (Exception failure) when (failure is not DestinationException && !cancel.IsCancellationRequested)
        {
            var cause = failure switch
            {
                AmazonServiceException { StatusCode: > 0 } error =>
                    $"rejected the upload with {(int)error.StatusCode} {error.ErrorCode}: {error.Message}",
                _ when limit.IsCancellationRequested => $"did not confirm the upload within {(long)options.Timeout.TotalSeconds} s",
                _ => server.Refusal ?? $"cannot be reached: {failure.GetBaseException().Message}",
            };
            throw new DestinationException($"{options.Target} {cause}", failure);
        }
    }

    private static string Required(string variable) => Environment.GetEnvironmentVariable(variable) is { Length: > 0 } value
        ? value
        : throw new DestinationException($"{variable} is not set in the gateway's environment.");

    private AmazonS3Config ConfigFor(HttpClient http)
    {
        var config = new AmazonS3Config
        {
            DefaultConfigurationMode = DefaultConfigurationMode.Standard,
            RegionEndpoint = RegionEndpoint.GetBySystemName(options.Region),
            IgnoreConfiguredEndpointUrls = true,
            ForcePathStyle = options.PathStyle,
            MaxErrorRetry = 0,
            AllowAutoRedirect = false,
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            HttpClientFactory = new GivenClient(http),
        };
        if (options.Endpoint is { } endpoint) (config.ServiceURL, config.AuthenticationRegion) = (endpoint.AbsoluteUri, options.Region);
        return config;
    }

    private sealed class GivenClient(HttpClient http) : HttpClientFactory
    {
        public override HttpClient CreateHttpClient(IClientConfig clientConfig) => http;

        public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

        public override bool DisposeHttpClientsAfterUse(IClientConfig clientConfig) => false;
    }
}
