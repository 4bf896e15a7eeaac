using System.Globalization;
using Massif.Mis.Edge.Collectors;

namespace Massif.Mis.Edge.Tests.Collectors.S3;

/// <summary>The S3 collector against a real store.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class S3StoreCollectorTests(SeaweedFs store) : S3Rig, IClassFixture<SeaweedFs>
{
    public override async Task InitializeAsync()
    {
        await base.InitializeAsync();
        await store.CreateBucketAsync(FakeBucket.Name);
        Time.AdjustTime(DateTimeOffset.UtcNow);
        Options = Options with { Endpoint = store.Endpoint };
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task A_listing_jumps_over_old_days_to_the_objects_of_each_account()
    {
        Options = Options with { Prefix = "AWSLogs/" };
        var today = Time.GetUtcNow().ToString("yyyy/MM/dd", CultureInfo.InvariantCulture);
        await Parallel.ForAsync(0, 310, async (i, _) => await PutAsync($"AWSLogs/1/CloudTrail/r/2020/01/01/{i}", []));
        await PutAsync($"AWSLogs/1/CloudTrail/r/{today}/b", FakeBucket.Gzip("""{"Records":[{"a":1},{"a":2}]}"""));
        await PutAsync($"AWSLogs/2/GuardDuty/r/{today}/a b+ü", FakeBucket.Gzip("finding"));
        await CollectAsync();
        await PutAsync($"AWSLogs/1/CloudTrail/r/{today}/a", "late"u8.ToArray());
        await CollectAsync();
        Restart();
        await CollectAsync();
        Assert.Equal(["""{"a":1}""", """{"a":2}""", "finding", "late"], Stored);
        Assert.Empty(Gaps);
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task A_queue_leads_to_an_object_whose_download_breaks_off()
    {
        await using var proxy = await S3FaultProxy.StartAsync(store.Endpoint);
        proxy.Fault = request => request.Path != "/logs/queued/deleted" && request.Headers.Range.Count == 0
            ? S3Fault.CutBody
            : S3Fault.None;
        Options = Options with { Endpoint = proxy.Endpoint, QueueUrl = Aws.QueueUrl };
        var lines = Enumerable.Range(0, 30_000).Select(i => $"{i} {Guid.NewGuid()}").ToList();
        await PutAsync("queued/a=1", FakeBucket.Gzip(string.Join('\n', lines)));
        Aws.Queue.Send(FakeQueue.Created("queued/a%3D1"));
        Aws.Queue.Send(FakeQueue.Created("queued/deleted"));
        await CollectAsync();
        Assert.Equal(lines, Stored);
        Assert.Contains("was deleted", Assert.Single(Gaps), StringComparison.Ordinal);
    }

    [ToolFact(SeaweedFs.Tool)]
    public async Task A_missing_bucket_and_a_wrong_key_are_named()
    {
        Options = Options with { Bucket = "absent" };
        await FailsAsync(CollectorFailure.Response, "NoSuchBucket");
        Files.Write("secret", "wrong");
        await FailsAsync(CollectorFailure.Authentication, "SignatureDoesNotMatch");
    }

    private async Task PutAsync(string key, byte[] content) => await store.Client.PutObjectAsync(
        new() { BucketName = FakeBucket.Name, Key = key, InputStream = new MemoryStream(content), UseChunkEncoding = false });
}
