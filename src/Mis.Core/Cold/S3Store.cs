using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Http.Headers;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Amazon.S3;
using Amazon.S3.Model;
using Massif.Archive;

namespace Massif.Mis.Core.Cold;

/// <summary>A cold store in a bucket of Amazon S3 or a compatible server.</summary>
[SuppressMessage("Security", "CA5351:Do not use broken cryptographic algorithms", Justification = "A checksum that S3 specifies.")]
internal sealed class S3Store(S3Connection connection) : IColdStore
{
    private const string LockTests = "lock-test/";
    private const int MaxOldLockTests = 16;
    private const int MaxPages = 100_000;
    private static readonly TimeSpan TestLock = TimeSpan.FromMinutes(20); // S3 accepts clocks that differ by 15 minutes.

    private readonly string _bucket = connection.Url.Split('/')[2];
    private readonly string _prefix = $"{connection.Url}/".Split('/', 4)[3];
    private volatile bool _hasConditionalWrites = true;

    public string Url => connection.Url;

    /// <summary>Gets the size of a page, at which even the longest names stay within the limit of a response.</summary>
    public int VersionsPerPage { get; init; } = 500;

    public async Task<StoredObject> CreateAsync(string name, Stream seekableContent, DateTimeOffset? lockUntil, CancellationToken cancel)
    {
        // This saves the upload in a shared store, and protects the object where If-None-Match is ignored.
        if (await FindAsync(name, null, cancel) is { } existing) return existing;
        var version = await connection.RunAsync(
            seekableContent.Length, (s3, limit) => PutAsync(s3, name, seekableContent, lockUntil, limit), cancel);
        return await FindAsync(name, version, cancel) ?? throw Lost(name, "is missing after its upload");
    }

    public Task<StoredObject?> FindAsync(string name, string? version, CancellationToken cancel) =>
        connection.RunAsync(0, (s3, limit) => HeadAsync(s3, name, version, limit), cancel);

    public Task ReadAsync(string name, string? version, long offset, Memory<byte> bytes, CancellationToken cancel) =>
        bytes.IsEmpty ? Task.CompletedTask : connection.RunAsync(bytes.Length, async (s3, limit) =>
        {
            var end = offset + bytes.Length;
            try
            {
                using var response = await s3.GetObjectAsync(
                    new() { BucketName = _bucket, Key = _prefix + name, VersionId = version, ByteRange = new(offset, end - 1) }, limit);
                var range = response.HttpStatusCode == HttpStatusCode.OK ? null : ContentRangeHeaderValue.Parse(response.ContentRange);
                if (range?.Length < end) throw Lost(name, "is too short");
                if (range is not null && range.From != offset) throw connection.Error($"returned the wrong range of {name}");
                if (range is null) await SkipAsync(response.ResponseStream, offset, limit); // The store ignores ranges.
                await response.ResponseStream.ReadExactlyAsync(bytes, limit);
                return true;
            }
            catch (AmazonS3Exception error) when (error.ErrorCode == "InvalidObjectState")
            {
                throw Withheld(name, "is in an archival storage class; restore it");
            }
            catch (AmazonS3Exception error) when (
                error.ErrorCode is "KMS.DisabledException" or "KMS.KMSInvalidStateException" or "KMS.NotFoundException")
            {
                throw Withheld(name, $"has a KMS key that is disabled or deleted ({error.ErrorCode})");
            }
            catch (Exception failure) when (failure is EndOfStreamException
                || (failure is AmazonS3Exception error && (int)error.StatusCode is 400 or 404 or 416))
            {
                var found = await HeadAsync(s3, name, version, limit) ?? throw Lost(name, "is missing");
                if (found.Length < end) throw Lost(name, "is too short");
                throw;
            }
        }, cancel);

    public Task<StoredObject> LockAsync(string name, string? version, DateTimeOffset until, CancellationToken cancel) =>
        connection.RunAsync(0, async (s3, limit) =>
        {
            var found = await HeadAsync(s3, name, version, limit) ?? throw Lost(name, "is missing");
            if (found.LockedUntil >= until) return found;
            var retention = new ObjectLockRetention { Mode = ObjectLockRetentionMode.Compliance, RetainUntilDate = RoundUp(until) };
            await s3.PutObjectRetentionAsync(
                new() { BucketName = _bucket, Key = _prefix + name, VersionId = found.Version, Retention = retention }, limit);
            return await HeadAsync(s3, name, found.Version, limit) ?? throw Lost(name, "is missing");
        }, cancel);

    // Without a version ID, a bucket with versions would only hide the object.
    public Task DeleteAsync(string name, string? version, CancellationToken cancel) => connection.RunAsync(0, async (s3, limit) =>
        await HeadAsync(s3, name, version, limit) is { } found
            ? await s3.DeleteObjectAsync(_bucket, _prefix + name, version ?? found.Version, limit)
            : null, cancel);

    public IAsyncEnumerable<string> ListAsync(string prefix, CancellationToken cancel) =>
        ListCurrentAsync(prefix, cancel).Select(one => one.Name);

    public IAsyncEnumerable<(string Name, string? Version)> ListVersionsAsync(string prefix, CancellationToken cancel) =>
        ListLengthsAsync(prefix, cancel).Select(one => (one.Name, one.Version));

    public async IAsyncEnumerable<ListedObject> ListLengthsAsync(string prefix, [EnumeratorCancellation] CancellationToken cancel)
    {
        var request = new ListVersionsRequest { BucketName = _bucket, Prefix = _prefix + prefix, MaxKeys = VersionsPerPage };
        for (var pages = 1; await connection.RunAsync(0, TryListAsync, cancel) is { } page; pages++)
        {
            foreach (var one in page.Versions ?? [])
            {
                if (one is { IsDeleteMarker: not true, Key: [.., not '/'] key } && key.StartsWith(request.Prefix, StringComparison.Ordinal))
                {
                    var version = one is { VersionId: "null" or "", IsLatest: true } ? null : one.VersionId;
                    yield return Describe(one, version);
                }
            }

            if (page.IsTruncated != true) yield break;
            var next = (page.NextKeyMarker, page.NextVersionIdMarker);
            if (string.IsNullOrEmpty(page.NextKeyMarker) || next == (request.KeyMarker, request.VersionIdMarker) || pages == MaxPages)
                throw connection.Error("returned a listing that does not end");
            (request.KeyMarker, request.VersionIdMarker) = next;
        }

        await foreach (var current in ListCurrentAsync(prefix, cancel)) yield return current;

        async Task<ListVersionsResponse?> TryListAsync(AmazonS3Client s3, CancellationToken limit)
        {
            try
            {
                return await s3.ListVersionsAsync(request, limit);
            }
            catch (AmazonS3Exception error) when (error.StatusCode == HttpStatusCode.NotImplemented)
            {
                return null; // The store has no versions.
            }
            catch (AmazonS3Exception error) when (error.ErrorCode == "AccessDenied")
            {
                throw connection.Error("denies the listing of versions; allow s3:ListBucketVersions");
            }
        }
    }

    public async Task<string?> TestLockAsync(CancellationToken cancel)
    {
        await foreach (var old in ListAsync(LockTests, cancel).Take(MaxOldLockTests))
        {
            if (await FindAsync(old, null, cancel) is { } found && !(found.LockedUntil > DateTimeOffset.UtcNow))
                await connection.RunAsync(0, (s3, limit) => TryDeleteAsync(s3, old, found.Version, limit), cancel);
        }

        return await connection.RunAsync(0, async (s3, limit) =>
        {
            var (name, until) = ($"{LockTests}{Guid.NewGuid():N}", DateTimeOffset.UtcNow + TestLock);
            try
            {
                var version = await PutAsync(s3, name, new MemoryStream([0]), until, limit);
                var isLocked = (await HeadAsync(s3, name, version, limit))?.LockedUntil >= until;
                if (await TryDeleteAsync(s3, name, version, limit)) return $"{Url} ignores Object Lock: it deleted a locked test object";
                return isLocked ? null : $"{Url} does not report the lock of a test object; allow s3:GetObjectRetention";
            }
            catch (AmazonS3Exception error) when (error.ErrorCode is "InvalidRequest" or "NotImplemented")
            {
                return connection.Error($"rejects locks; enable Object Lock for the bucket: {error.Message}").Message;
            }
        }, cancel);
    }

    public void Dispose() => connection.Dispose();

    // Some stores keep only whole seconds, and a lock must not end early.
    private static DateTime RoundUp(DateTimeOffset time) => DateTime.UnixEpoch.AddSeconds(time.AddTicks(-1).ToUnixTimeSeconds() + 1);

    // Not every compatible store quotes it alike in a listing and in a header.
    private static string? StampOf(string? entityTag) => entityTag?.Trim('"');

    private static bool IsArchival(S3StorageClass? storageClass) => storageClass?.Value is "GLACIER" or "DEEP_ARCHIVE";

    private static async Task SkipAsync(Stream stream, long count, CancellationToken cancel)
    {
        var skipped = new byte[64 * 1024];
        for (; count > 0; count -= skipped.Length)
            await stream.ReadExactlyAsync(skipped.AsMemory(0, (int)Math.Min(count, skipped.Length)), cancel);
    }

    /// <summary>Returns the new version; null without versions, or if the name is taken.</summary>
    private async Task<string?> PutAsync(AmazonS3Client s3, string name, Stream content, DateTimeOffset? until, CancellationToken cancel)
    {
        if (_hasConditionalWrites)
        {
            try
            {
                return await SendAsync(s3, name, content, until, isConditional: true, cancel);
            }
            catch (AmazonS3Exception error) when (error.StatusCode == HttpStatusCode.PreconditionFailed)
            {
                return null;
            }
            catch (AmazonS3Exception error) when (error.StatusCode == HttpStatusCode.NotImplemented)
            {
                // Cores that race for a name then replace each other's object. Each reads it back, and they are interchangeable.
                _hasConditionalWrites = false;
            }
        }

        try
        {
            return await SendAsync(s3, name, content, until, isConditional: false, cancel);
        }
        catch (AmazonS3Exception error) when (error.StatusCode == HttpStatusCode.NotImplemented)
        {
            _hasConditionalWrites = true; // The store lacks something else, such as locks.
            throw;
        }
    }

    private async Task<string?> SendAsync(
        AmazonS3Client s3, string name, Stream content, DateTimeOffset? until, bool isConditional, CancellationToken cancel)
    {
        content.Position = 0;
        var request = new PutObjectRequest
        {
            BucketName = _bucket,
            Key = _prefix + name,
            InputStream = content,
            ContentType = "application/octet-stream",
            MD5Digest = Convert.ToBase64String(await MD5.HashDataAsync(content, cancel)), // Object Lock requires a checksum.
            IfNoneMatch = isConditional ? "*" : null,
            ServerSideEncryptionMethod = connection.Encryption is { } encryption ? new(encryption.Method) : null,
            ServerSideEncryptionKeyManagementServiceKeyId = connection.Encryption?.KmsKey,
            AutoCloseStream = false,
            UseChunkEncoding = false, // Not every compatible store understands aws-chunked.
        };
        if (until is { } end) (request.ObjectLockMode, request.ObjectLockRetainUntilDate) = (ObjectLockMode.Compliance, RoundUp(end));
        content.Position = 0;
        return (await s3.PutObjectAsync(request, cancel)).VersionId;
    }

    private async Task<StoredObject?> HeadAsync(AmazonS3Client s3, string name, string? version, CancellationToken cancel)
    {
        try
        {
            var head = await s3.GetObjectMetadataAsync(_bucket, _prefix + name, version, cancel);
            var until = head.ObjectLockRetainUntilDate?.ToUniversalTime();
            return new(head.ContentLength, head.VersionId, head.ObjectLockMode == ObjectLockMode.Compliance ? until : null)
            {
                GovernedUntil = head.ObjectLockMode == ObjectLockMode.Governance ? until : null,
                Stamp = StampOf(head.ETag),
                IsArchived = IsArchival(head.StorageClass) || head.ArchiveStatus is not null,
            };
        }
        catch (AmazonS3Exception error) when ((int)error.StatusCode is 301 or 400 or 403 or 404)
        {
            // The response to HEAD names no cause. A listing fails with one if the bucket is missing or the credentials are wrong.
            await s3.ListObjectsV2Async(new() { BucketName = _bucket, Prefix = _prefix + name, MaxKeys = 1 }, cancel);
            if (error.StatusCode == HttpStatusCode.NotFound) return null;
            if (error.StatusCode == HttpStatusCode.BadRequest && version is not null) return null; // The ID is from another store.
            throw;
        }
    }

    private async Task<bool> TryDeleteAsync(AmazonS3Client s3, string name, string? version, CancellationToken cancel)
    {
        try
        {
            await s3.DeleteObjectAsync(_bucket, _prefix + name, version, cancel);
        }
        catch (AmazonS3Exception error) when (error.StatusCode is HttpStatusCode.Forbidden or HttpStatusCode.BadRequest)
        {
            // What counts is whether the object is still there.
        }

        return await HeadAsync(s3, name, version, cancel) is null;
    }

    private ColdStoreException Lost(string name, string cause) => new($"{Url}: {name} {cause}") { IsLost = true };

    private ColdStoreException Withheld(string name, string cause) =>
        new($"{Url}: {name} {cause}") { IsLost = true, IsWithheld = true };

    private ListedObject Describe(S3Object listed, string? version) => new(listed.Key[_prefix.Length..], version, listed.Size ?? -1)
    {
        Stamp = StampOf(listed.ETag),
        IsArchived = IsArchival(listed.StorageClass),
    };

    private async IAsyncEnumerable<ListedObject> ListCurrentAsync(string prefix, [EnumeratorCancellation] CancellationToken cancel)
    {
        var request = new ListObjectsV2Request { BucketName = _bucket, Prefix = _prefix + prefix };
        for (var pages = 1; ; pages++)
        {
            var page = await connection.RunAsync(0, (s3, limit) => s3.ListObjectsV2Async(request, limit), cancel);
            foreach (var one in page.S3Objects ?? [])
            {
                if (one.Key is [.., not '/'] key && key.StartsWith(request.Prefix, StringComparison.Ordinal))
                    yield return Describe(one, version: null);
            }

            if (page.IsTruncated != true) yield break;
            if (page.NextContinuationToken is not { Length: > 0 } next || next == request.ContinuationToken || pages == MaxPages)
                throw connection.Error("returned a listing that does not end");
            request.ContinuationToken = next;
        }
    }
}
