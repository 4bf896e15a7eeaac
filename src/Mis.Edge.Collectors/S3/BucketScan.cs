using System.Text;
using Amazon.S3.Model;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>An object in a listing.</summary>
/// <param name="Name">Its key and version.</param>
/// <param name="Written">The time that the store gives it.</param>
internal sealed record ListedObject(ObjectName Name, DateTimeOffset Written)
{
    /// <summary>Gets why it is not read; null if it is.</summary>
    public SkipReason? Skipped { get; init; }
}

/// <summary>One pass over the keys of a bucket, which jumps over earlier days and over folders without logs.</summary>
/// <remarks>
/// A page that leaves the keys of one account and region runs into the oldest keys of the next. So a pass finds new accounts by itself,
/// and needs about one request for each, however old the bucket is.
/// </remarks>
/// <param name="options">The bucket and the prefix.</param>
/// <param name="connection">Sends the requests.</param>
/// <param name="from">A time of the first day that it does not jump over.</param>
internal sealed class BucketScan(S3CollectorOptions options, AwsConnection connection, DateTimeOffset from)
{
    private const int KeysMax = 1000; // The limit of S3.
    private const int KeysAfterJump = 300; // CloudTrail writes up to 288 objects a day for a quiet region. The rest is wasted.

    private readonly DateOnly _firstDay = DateOnly.FromDateTime(from.UtcDateTime);
    private string? _after;
    private string? _token;

    public bool HasEnded { get; private set; }

    /// <summary>Returns the next objects in the order of their keys. Some may be of earlier days.</summary>
    /// <exception cref="CollectorException">The listing failed. The next call asks for the same keys.</exception>
    public async Task<List<ListedObject>> NextPageAsync(CancellationToken cancel)
    {
        var token = _token;
        _token = null; // A token can expire, so a repeated request does without it.
        var request = new ListObjectsV2Request
        {
            BucketName = options.Bucket,
            Prefix = options.Prefix.Length > 0 ? options.Prefix : null,
            ContinuationToken = token,
            StartAfter = token is null ? _after : null,
            MaxKeys = token is null ? KeysAfterJump : KeysMax,
        };
        var action = $"s3:ListBucket on s3://{options.Bucket}/{options.Prefix}";
        var page = await connection.S3Async(action, (client, limit) => client.ListObjectsV2Async(request, limit), cancel);
        var objects = page.S3Objects ?? [];
        if (page.IsTruncated is null || objects.Exists(one => one.Key is null || one.LastModified is null))
            throw new CollectorException(CollectorFailure.Response, $"{action} got a reply that is not a listing");
        HasEnded = page.IsTruncated == false;
        if (!HasEnded && !TryMoveOn(objects.LastOrDefault()?.Key, token, page.NextContinuationToken))
            throw new CollectorException(CollectorFailure.Response, $"{action} got the same page again");
        return objects.ConvertAll(Listed);
    }

    // S3 sorts by UTF-8.
    private static bool IsAfter(string key, string? other) =>
        Encoding.UTF8.GetBytes(key).AsSpan().SequenceCompareTo(Encoding.UTF8.GetBytes(other ?? "")) > 0;

    private ListedObject Listed(S3Object one) => new(new(one.Key, one.ETag?.Trim('"') ?? ""), one.LastModified!.Value.ToUniversalTime())
    {
        Skipped = one.Size == 0 ? SkipReason.NoLog : KeyFilter.WhySkipped(one.Key, options),
    };

    private bool TryMoveOn(string? lastKey, string? token, string? nextToken)
    {
        // A page is empty if the store has found only deleted objects so far.
        var hasAdvanced = lastKey is null ? nextToken is not null && nextToken != token : IsAfter(lastKey, _after);
        if (!hasAdvanced) return false;
        _token = nextToken;
        if (lastKey is null) return true;
        _after = lastKey;
        var target = KeyFilter.SkippedFolderOf(lastKey, options) is { } folder
            ? KeyDates.After(folder)
            : KeyDates.SkipTo(lastKey, _firstDay, options.Prefix.Length);
        if (target is not null && IsAfter(target, lastKey)) (_after, _token) = (target, null);
        return true;
    }
}
