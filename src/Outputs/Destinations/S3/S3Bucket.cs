using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;
using Massif.Aws;
using Massif.Hosting;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Destinations.S3;

/// <summary>Uploads objects. Credentials and CAs are read for each upload, so they can be rotated.</summary>
internal sealed class S3Bucket(S3DestinationOptions options)
{
    private readonly AwsIdentity _identity = new(
        options is { AccessKeyFile: { } access, SecretKeyFile: { } secret } ? (access, secret, options.SessionTokenFile) : null,
        options.Endpoint,
        Environment.GetEnvironmentVariable);

    /// <summary>Reads the credentials.</summary>
    /// <exception cref="DestinationException">They are missing or cannot be used.</exception>
    public async Task ReadCredentialsAsync(CancellationToken cancel)
    {
        try
        {
            await _identity.RefreshAsync(cancel);
        }
        catch (AwsIdentityException failure)
        {
            throw new DestinationException($"{options.Target} {failure.Message}.", failure);
        }
    }

    /// <summary>Uploads a seekable stream as one object, with one request.</summary>
    /// <exception cref="DestinationException">The store has not confirmed it.</exception>
    [SuppressMessage("Security", "CA5351:Do not use broken cryptographic algorithms", Justification = "A checksum that S3 specifies.")]
    public async Task PutAsync(string key, Stream content, string contentType, CancellationToken cancel)
    {
        await ReadCredentialsAsync(cancel);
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
            using var client = AwsClients.S3(_identity, http, options.Region, options.Endpoint, options.PathStyle);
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
}
