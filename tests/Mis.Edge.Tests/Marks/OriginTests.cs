using Confluent.Kafka;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Inputs.Journal;
using Massif.Mis.Edge.Inputs.Kafka;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Inputs;
using Massif.Mis.Edge.Tests.Inputs.Files;
using Massif.Mis.Edge.Tests.Inputs.Kubernetes;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Tests.Marks;

/// <summary>A message of Kafka, the journal or a pod has the same mark after a crash, and another message never has it.</summary>
public sealed class OriginTests : IDisposable
{
    private static readonly TopicPartition Partition = new("logs", 0);

    private readonly TemporaryDirectory _home = new();
    private readonly MarkTable _stored = new();
    private readonly MessageSink _sink = new();

    private InputContext Context => new(0, _sink, TimeProvider.System) { StateDirectory = _home["state"] };

    public void Dispose() => _home.Dispose();

    [Theory]
    [InlineData("a crash", 2, 1_002, 0, true)]
    [InlineData("a reset of the group", 1, 1_001, 0, false)]
    [InlineData("a recreated topic", 0, 9_000, 0, false)]
    [InlineData("a new leader that lacked the message", 2, 1_002, 1, false)]
    public void A_Kafka_message_is_a_repeat_only_after_a_crash(string after, long offset, long time, int epoch, bool isRepeat)
    {
        var before = KafkaMarks();
        for (var i = 0; i < 4; i++) _stored.Advance(before.Of(Message(i, 1_000 + i)));
        before.OnCommitted(new([new(new(Partition, 2), new(ErrorCode.NoError))], new(ErrorCode.NoError)));

        Assert.True(isRepeat == _stored.Covers(KafkaMarks().Of(Message(offset, time, epoch))), after);
    }

    [Fact]
    public void A_topic_that_is_recreated_before_the_first_commit_is_read()
    {
        _stored.Advance(KafkaMarks().Of(Message(0, 1_000)));

        Assert.True(_stored.Covers(KafkaMarks().Of(Message(0, 1_000))));
        Assert.False(_stored.Covers(KafkaMarks().Of(Message(0, 9_000))));
    }

    [Theory]
    [InlineData("s=a;i=5;b=1", "", true)]
    [InlineData("s=a;i=6;b=1", "", false)]
    [InlineData("s=a;i=5;b=2", "", false)]
    [InlineData("s=b;i=5;b=1", "", false)]
    [InlineData("s=a;i=4;b=1", "--unit=ssh", false)]
    public async Task A_journal_entry_is_a_repeat_only_in_the_same_sequence_boot_and_selection(string cursor, string filter, bool isRepeat)
    {
        _stored.Advance(await JournalMarks().NextAsync(new("s=a;i=5;b=1", ""), default));

        Assert.Equal(isRepeat, _stored.Covers(await JournalMarks().NextAsync(new(cursor, filter), default)));
    }

    [Theory]
    [InlineData("s=a;i=1a;b=1;t=7;x=f", true)]
    [InlineData("s=a;i=1a;b=1;t=7;x=e", false)]
    [InlineData("s=a;i=1a;b=1;t=8;x=f", false)]
    [InlineData("", false)]
    public async Task A_stored_mark_counts_only_while_the_journal_has_its_entry(string atMark, bool isRepeat)
    {
        await _sink.MarkedMessage(0, default, await JournalMarks().NextAsync(new("s=a;i=1a;b=1;t=7;x=f", ""), default));

        await _sink.MarkedMessage(0, default, await JournalMarks(atMark).NextAsync(new("s=a;i=2;b=1", ""), default));

        Assert.Equal(isRepeat, _sink.Repeats == 1);
    }

    [Fact]
    public async Task A_pod_log_that_is_rotated_and_compressed_after_a_crash_is_not_repeated()
    {
        await using var pods = new PodFixture();
        var log = pods.Append("0.log", PodFixture.Cri("saved"));
        await using (pods.Start()) await pods.LinesAsync(1);
        pods.Sink.KeepPositionsUnsaved();
        pods.Append("0.log", PodFixture.Cri("stored"));
        await using (pods.Start()) await pods.LinesAsync(2);

        File.WriteAllBytes(log + ".20261201-100000.gz", PackedLogs.GzipOf(PodFixture.Cri("saved", "stored", "unread")));
        File.Delete(log);
        pods.Append("0.log", PodFixture.Cri("new"));

        await using (pods.Start()) Assert.Equal(["saved", "stored", "unread", "new"], await pods.LinesAsync(4));
    }

    private static ConsumeResult<Ignore, byte[]> Message(long offset, long time, int epoch = 0) => new()
    {
        TopicPartitionOffset = new(Partition, offset, epoch),
        Message = new() { Timestamp = new(time, TimestampType.CreateTime) },
    };

    private PartitionMarks KafkaMarks() => new(new("kafka", [], [Partition.Topic]), Context);

    private JournalMarks JournalMarks(string atMark = "")
    {
        var origins = new InputOrigins("journal", Context);
        origins.Begin(hasPosition: true, FirstRead.Beginning);
        return new(origins, Context, (cursor, _) => Task.FromResult(cursor == "s=a;i=1a" ? atMark : ""));
    }
}
