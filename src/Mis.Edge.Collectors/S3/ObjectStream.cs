using Amazon.S3;
using Amazon.S3.Model;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>An object can never be read, so another attempt would not help. The message continues a sentence about it.</summary>
internal sealed class ObjectGoneException(string reason) : Exception(reason);

/// <summary>The bytes of one version of an object. Reads block.</summary>
/// <remarks>A store closes the connection while the edge has no room, so the download continues where it broke off.</remarks>
internal sealed class ObjectStream(AwsConnection connection, string bucket, string key, CancellationToken cancel) : ReadOnlyStream
{
    private const int AttemptsMax = 3; // For one read.

    private GetObjectResponse? _response;
    private string? _quotedTag;
    private long _length;
    private long _offset;

    /// <summary>Gets the entity tag of the version, without quotes.</summary>
    public string Tag => _quotedTag?.Trim('"') ?? "";

    /// <summary>Begins the download.</summary>
    /// <exception cref="ObjectGoneException">The object is deleted or archived.</exception>
    /// <exception cref="CollectorException">The store cannot be used, or refuses.</exception>
    public async Task OpenAsync()
    {
        _response = await connection.S3Async($"s3:GetObject on s3://{bucket}/{key}", RequestAsync, cancel);
        if (_offset == 0) (_quotedTag, _length) = (_response.ETag, _response.ContentLength);
        else if (_response.ETag != _quotedTag) throw new ObjectGoneException("was replaced while it was read");
        else if (_response.ContentLength != _length - _offset) throw Broken("the store cannot continue it");
    }

    public override int Read(Span<byte> buffer)
    {
        var bytes = new byte[buffer.Length];
        var read = Read(bytes, 0, bytes.Length);
        bytes.AsSpan(0, read).CopyTo(buffer);
        return read;
    }

    public override int Read(byte[] buffer, int offset, int count) => ReceiveAsync(buffer.AsMemory(offset, count)).GetAwaiter().GetResult();

    protected override void Dispose(bool disposing)
    {
        if (disposing) _response?.Dispose();
        base.Dispose(disposing);
    }

    private async Task<GetObjectResponse> RequestAsync(AmazonS3Client client, CancellationToken limit)
    {
        var request = new GetObjectRequest { BucketName = bucket, Key = key };
        if (_offset > 0) (request.ByteRange, request.EtagToMatch) = (new($"bytes={_offset}-"), _quotedTag);
        try
        {
            return await client.GetObjectAsync(request, limit);
        }
        catch (AmazonS3Exception error) when (error.ErrorCode is "NoSuchKey" or "InvalidObjectState" or "PreconditionFailed")
        {
            throw new ObjectGoneException(error.ErrorCode switch
            {
                "NoSuchKey" => "was deleted before it was read",
                "InvalidObjectState" => "is in an archive storage class",
                _ => "was replaced while it was read",
            });
        }
    }

    private async Task<int> ReceiveAsync(Memory<byte> buffer)
    {
        if (_offset == _length) return 0;
        for (var attempt = 1; ; attempt++)
        {
            if (_response is null) await OpenAsync();
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            limit.CancelAfter(AwsConnection.Timeout);
            try
            {
                var read = await _response!.ResponseStream.ReadAsync(buffer, limit.Token);
                _offset += read;
                return read > 0 || _length < 0 ? read : throw new EndOfStreamException("the reply ends early");
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                cancel.ThrowIfCancellationRequested();
                _response!.Dispose();
                _response = null;
                if (attempt == AttemptsMax) throw Broken(limit.IsCancellationRequested ? "no more bytes arrive" : failure.Message);
            }
        }
    }

    private CollectorException Broken(string cause) =>
        new(CollectorFailure.Response, $"the download of s3://{bucket}/{key} broke off after {_offset} bytes: {cause}");
}
