using Amazon.S3;
using Amazon.S3.Model;
using Massif.Mis.Edge.Collectors;

namespace Massif.Mis.Edge.Tests.Collectors.S3;

/// <summary>The S3 collector against Moto, whose bucket sends its own notifications to a queue.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class S3MotoTests(Moto moto) : S3Rig, IClassFixture<Moto>
{
    private const string Account = "AWSLogs/111122223333";

    private static readonly string[] Records = ["""{"a":1}""", """{"a":2}""", "finding"];

    [ToolFact(Moto.Tool)]
    public async Task A_listing_reads_the_logs_of_a_shared_bucket_once()
    {
        await CreateBucketAsync("listed");
        await FillAsync();
        await CollectAsync();
        await CollectAsync();
        Assert.Equal([SkipReason.NoLog, SkipReason.NoLog, SkipReason.NoLog, SkipReason.Pattern], Skipped.Order());
        Restart();
        await CollectAsync();
        Assert.Equal(Records, Stored);
        Assert.Empty(Gaps);
    }

    [ToolFact(Moto.Tool)]
    public async Task The_notifications_of_a_shared_bucket_are_followed_and_deleted()
    {
        await CreateBucketAsync("announced");
        var queue = (await moto.Queues.CreateQueueAsync("logs")).QueueUrl;
        var arn = (await moto.Queues.GetQueueAttributesAsync(queue, ["QueueArn"])).QueueARN;
        await moto.Store.PutBucketNotificationAsync(new PutBucketNotificationRequest
        {
            BucketName = Options.Bucket,
            QueueConfigurations = [new() { Queue = arn, Events = [EventType.ObjectCreatedAll] }],
        });
        Options = Options with { QueueUrl = new(queue) };
        await FillAsync();
        await CollectAsync();
        Assert.Equal(Records.Order(), Stored.Order());
        Assert.Equal([SkipReason.NoLog, SkipReason.NoLog, SkipReason.NoLog, SkipReason.Pattern], Skipped.Order());
        Assert.Empty(Gaps);
        var left = await moto.Queues.GetQueueAttributesAsync(queue, ["All"]);
        Assert.Equal((0, 0), (left.ApproximateNumberOfMessages, left.ApproximateNumberOfMessagesNotVisible));

        await moto.Queues.DeleteQueueAsync(queue);
        await FailsAsync(CollectorFailure.Response, "does not exist");
    }

    private async Task CreateBucketAsync(string name)
    {
        await moto.StartAsync();
        await moto.Store.PutBucketAsync(name);
        Time.AdjustTime(DateTimeOffset.UtcNow);
        Options = Options with { Endpoint = moto.Endpoint, Bucket = name, Prefix = "AWSLogs/", Excluded = ["*/vpcflowlogs/*"] };
    }

    private async Task FillAsync()
    {
        await PutAsync("CloudTrail/eu-west-1/a.json.gz", """{"Records":[{"a":1},{"a":2}]}""");
        await PutAsync("GuardDuty/eu-west-1/a b+ü=1.jsonl.gz", "finding");
        string[] others = ["CloudTrail-Digest/eu-west-1/a", "Config/eu-west-1/ConfigSnapshot/a", "ELBAccessLogTestFile", "vpcflowlogs/a"];
        foreach (var key in others) await PutAsync(key, key);
    }

    private async Task PutAsync(string key, string text) => await moto.Store.PutObjectAsync(new()
    {
        BucketName = Options.Bucket,
        Key = $"{Account}/{key}",
        InputStream = new MemoryStream(FakeBucket.Gzip(text)),
        UseChunkEncoding = false,
    });
}
