using Massif.Mis.Edge.Collectors;

namespace Massif.Mis.Edge.Tests.Collectors.S3;

/// <summary>The objects that the S3 collector leaves out.</summary>
public sealed class S3SkippingTests : S3Rig
{
    private const string Trail = "AWSLogs/111122223333/CloudTrail/eu-west-1/2026/12/01/a.json.gz";
    private const string Flows = "AWSLogs/111122223333/vpcflowlogs/eu-west-1/2026/12/01/a.log.gz";
    private const string Snapshot = "AWSLogs/111122223333/Config/eu-west-1/2026/12/1/ConfigSnapshot/a.json.gz";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task What_holds_no_logs_is_counted_once_and_not_fetched(bool hasQueue)
    {
        string[] logs = [Trail, "AWSLogs/111122223333/CloudTrail-Insight/eu-west-1/2026/12/01/a.json.gz", "shop/Config/changes.log"];
        string[] others =
        [
            Snapshot,
            "o-a1b2c3d4e5/AWSLogs/111122223333/Config/eu-west-1/2026/12/1/ConfigHistory/a.json.gz",
            "AWSLogs/o-a1b2c3d4e5/111122223333/Config/eu-west-1/2026/12/1/OversizedChangeNotification/AWS::EC2::Instance/a.json.gz",
            "AWSLogs/111122223333/Config/ConfigWritabilityCheckFile",
            "copy/ConfigHistory/111122223333_Config_eu-west-1_ConfigHistory_1.json.gz",
            "AWSLogs/o-a1b2c3d4e5/111122223333/CloudTrail-Digest/eu-west-1/2026/12/01/a.json.gz",
            "AWSLogs/111122223333/ELBAccessLogTestFile",
            "lb/AWSLogs/111122223333/ELBConnectionLogTestFile",
            "exports/aws-logs-write-test",
            "aws-programmatic-access-test-object",
            "inventory/2026-12-01T01-00Z/manifest.json",
        ];
        await PutAndCollectAsync(hasQueue, [.. logs, .. others]);
        Assert.Equal(logs.Order(), Stored.Order());
        Assert.Equal(others.Select(_ => SkipReason.NoLog), Skipped);
    }

    [Theory]
    [InlineData(false, "*/CloudTrail/*", "", Trail)]
    [InlineData(true, "*/CloudTrail/*", "", Trail)]
    [InlineData(false, "AWSLogs/1111????3333/*", "*.json.gz", Flows)]
    [InlineData(true, "AWSLogs/1111????3333/*", "*/CloudTrail/*", Flows)]
    [InlineData(false, "*/Config/*", "", Snapshot)]
    public async Task Patterns_select_keys_and_only_one_that_names_it_includes_what_holds_no_logs(
        bool hasQueue, string include, string exclude, string expected)
    {
        Options = Options with { Included = [include], Excluded = exclude.Length > 0 ? [exclude] : [] };
        await PutAndCollectAsync(hasQueue, [Trail, Flows, Snapshot]);
        Assert.Equal([expected], Stored);
        Assert.Equal(2, Skipped.Count);
        Assert.Contains(SkipReason.Pattern, Skipped);
    }

    [Fact]
    public async Task A_listing_jumps_over_the_folder_of_config()
    {
        for (var i = 0; i < 3000; i++) Bucket.Put($"{Snapshot}{i}", "{}");
        Bucket.Put(Flows, Flows);
        await CollectAsync();
        Assert.Equal([Flows], Stored);
        Assert.Equal(4, Bucket.Listings); // Two for the search, and two for the first sweep.
    }

    private async Task PutAndCollectAsync(bool hasQueue, string[] keys)
    {
        if (hasQueue) Options = Options with { QueueUrl = Aws.QueueUrl };
        foreach (var key in keys)
        {
            Bucket.Put(key, key);
            if (hasQueue) Aws.Queue.Send(FakeQueue.Created(Uri.EscapeDataString(key)));
        }

        await CollectAsync();
        await CollectAfterAsync(TimeSpan.FromHours(7));
        Assert.Equal(0, Aws.Queue.Count);
        Assert.Empty(Gaps);
    }
}
