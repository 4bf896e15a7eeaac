using System.Text.Json;
using Massif.Mis.Edge.Collectors;

namespace Massif.Mis.Edge.Tests.Collectors.S3;

/// <summary>The S3 collector with a queue.</summary>
public sealed class S3QueueTests : S3Rig
{
    private static readonly TimeSpan Hidden = TimeSpan.FromMinutes(5);

    private FakeQueue Queue => Aws.Queue;

    public override async Task InitializeAsync()
    {
        await base.InitializeAsync();
        Options = Options with { QueueUrl = Aws.QueueUrl, Prefix = "in/" };
    }

    [Fact]
    public async Task Every_form_of_notification_is_read_once_and_deleted()
    {
        string[] keys = ["in/a b+ü=1", "in/sns", "in/bridge+raw", "in/bridge=encoded", "in/trail"];
        foreach (var key in keys) Bucket.Put(key, key);
        string[] messages =
        [
            FakeQueue.Created("in/a+b%2B%C3%BC%3D1"),
            Sns(FakeQueue.Created("in/sns")),
            EventBridge("in/bridge+raw"),
            EventBridge("in/bridge%3Dencoded"),
            Sns("""{"s3Bucket":"logs","s3ObjectKey":["in/trail"]}"""),
            Sns("CloudTrail validation message."),
            """{"Service":"Amazon S3","Event":"s3:TestEvent","Bucket":"logs"}""",
            FakeQueue.Created("in/1/CloudTrail-Digest/a"),
            FakeQueue.Created("in/removed").Replace("ObjectCreated:Put", "ObjectRemoved:Delete", StringComparison.Ordinal),
        ];
        foreach (var message in messages.Concat(messages)) Queue.Send(message);
        await CollectAsync();
        Assert.Equal(keys, Stored);
        Assert.Equal((0, 0), (Queue.Count, Bucket.Listings));
        Assert.Empty(Gaps);
    }

    [Fact]
    public async Task A_message_that_is_not_for_the_collector_is_reported_and_neither_followed_nor_deleted()
    {
        string[] messages = [FakeQueue.Created("in/a", bucket: "other"), FakeQueue.Created("out/a"), "[1]", """{"Records":[{}]}""", "<"];
        foreach (var message in messages) Queue.Send(message);
        await CollectAsync();
        await CollectAfterAsync(Hidden);
        Assert.Empty(Bucket.Fetched);
        Assert.Equal((5, 3), (Queue.Count, Gaps.Count));
        Assert.Contains("bucket other", Gaps[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_message_is_deleted_only_after_its_records_are_durable()
    {
        Announce("in/a");
        await CrashAtSyncAsync();
        Assert.Equal(1, Queue.Count);
        await CollectAfterAsync(Hidden);
        Assert.Equal(["in/a"], Stored);
        Assert.Equal(0, Queue.Count);
    }

    [Fact]
    public async Task Messages_stay_hidden_while_the_edge_has_no_room()
    {
        Announce("in/a");
        Sync = async () =>
        {
            var first = Queue.HiddenUntil;
            Time.Advance(Hidden / 2);
            await Wait.UntilAsync(() => Queue.HiddenUntil > first);
            Time.Advance(Hidden / 2);
            Assert.Equal(0, Queue.Visible);
        };
        await CollectAsync();
        Assert.Equal(["in/a"], Stored);
    }

    [Fact]
    public async Task A_denied_object_keeps_its_message_and_delays_no_other()
    {
        Announce("in/a");
        Announce("in/b");
        Queue.Send(FakeQueue.Created("in/deleted"));
        Bucket.Errors["in/a"] = (403, "AccessDenied");
        await FailsAsync(CollectorFailure.Authorization, "s3://logs/in/a");
        await FailsAsync(CollectorFailure.Authorization, "unread messages: 1");
        Assert.Equal(1, Queue.Count);
        Bucket.Errors.Clear();
        await CollectAfterAsync(Hidden);
        Assert.Equal(["in/b", "in/a"], Stored);
        Assert.Contains("in/deleted was deleted", Assert.Single(Gaps), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_queue_whose_messages_are_hidden_after_an_outage_is_not_caught_up()
    {
        Announce("in/a");
        Announce("in/b");
        Bucket.Errors["in/b"] = (400, "ExpiredToken");
        await FailsAsync(CollectorFailure.Authentication, "ExpiredToken");
        await FailsAsync(CollectorFailure.Authentication, "unread messages: 2");
        Bucket.Errors.Clear();
        await CollectAfterAsync(Hidden);
        Assert.Equal(["in/a", "in/b"], Stored);
        Assert.Equal(0, Queue.Count);
    }

    [Fact]
    public async Task An_object_that_was_replaced_since_its_notification_is_a_gap()
    {
        Bucket.Put("in/a", "newer");
        Queue.Send(FakeQueue.Created("in/a").Replace("\"key\"", "\"eTag\":\"older\",\"key\"", StringComparison.Ordinal));
        await CollectAsync();
        Assert.Equal(["newer"], Stored);
        Assert.Contains("was replaced", Assert.Single(Gaps), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "no dead-letter queue", 1)]
    [InlineData("1", "after 1 receives", 0)]
    [InlineData("\"10\"", "in 50 minutes", 1)]
    [InlineData("100", null, 1)]
    public async Task A_trial_warns_of_the_dead_letter_queue_and_consumes_nothing(string? limit, string? warning, int receives)
    {
        (IsTrial, Queue.ReceiveLimit) = (true, limit);
        Announce("in/a");
        await CollectAsync();
        Assert.Contains("in/a", Stored);
        Assert.Equal((1, receives), (Queue.Visible, Queue.Receives));
        if (warning is null) Assert.Empty(Gaps);
        else Assert.Contains(warning, Assert.Single(Gaps), StringComparison.Ordinal);
    }

    private static string Sns(string message) => JsonSerializer.Serialize(new { Type = "Notification", Message = message });

    private static string EventBridge(string key) =>
        $$"""{"source":"aws.s3","detail-type":"Object Created","detail":{"bucket":{"name":"logs"},"object":{"key":"{{key}}"} } }""";

    private void Announce(string key)
    {
        Bucket.Put(key, key);
        Queue.Send(FakeQueue.Created(key));
    }
}
