using Massif.Events;
using static Massif.Mis.Core.Tests.Topics.Agreed.TopicRig;

namespace Massif.Mis.Core.Tests.Topics.Agreed;

public sealed class AgreedTopicsTests
{
    private readonly TopicRig _rig = new();

    [Fact]
    public void Each_message_of_a_batch_needs_the_right_to_its_topic()
    {
        var batch = BatchOf(
            Message("plant/a"), Message("plant/a", "bob"), Message("plant/a"), Message("unknown"), Message("plant/#"), Line("a log line"),
            Message("plant/a", "nobody"), Message("$massif/alarms"), Message("local"));
        Assert.Equal([0b101, 0b1], _rig.Order(batch));
        Assert.Equal(5, _rig.Test.Counters.Of("massif_topic_messages_rejected_total{node=\"edge1\"}").Value);
    }

    [Fact]
    public void A_topic_that_names_edges_admits_no_other_edge()
    {
        Assert.True(_rig.Admits(Message("local"), Edge1));
        Assert.False(_rig.Admits(Message("local"), Edge2));
        Assert.True(_rig.Admits(Message("plant/a"), Edge2));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_revoked_right_lasts_ten_seconds(bool restarts)
    {
        _rig.Revoke("plant/#");
        if (restarts) _rig.Restart();
        _rig.Second += 9;
        Assert.True(_rig.Admits(Message("plant/a")));
        Assert.False(_rig.Admits(Message("plant/a", "bob")));
        _rig.Second++;
        Assert.False(_rig.Admits(Message("plant/a")));
        Assert.True(_rig.Admits(Message("local")));
    }

    [Fact]
    public void A_restored_replica_writes_the_same_snapshots()
    {
        var restored = new TopicRig();
        foreach (var topic in (string[])["plant/#", "local", "crash"])
        {
            foreach (var rig in (TopicRig[])[_rig, restored])
            {
                rig.Second += 5; // The first grace period ends before the third begins.
                rig.Admits(Message("local"));
                if (rig == restored) rig.Restart();
                rig.Revoke(topic);
            }

            Assert.Equal(SnapshotOf(_rig.Test), SnapshotOf(restored.Test));
        }
    }

    [Fact]
    public void A_domain_without_topics_has_an_empty_snapshot_that_clears_the_table()
    {
        Assert.Empty(SnapshotOf(new(TopicRig.Domain)));
        _rig.Test.State.Topics!.Restore([]);
        Assert.False(_rig.Admits(Message("local")));
    }

    [Fact]
    public void A_log_line_with_the_labels_of_a_message_is_not_one()
    {
        var line = Line("imitation");
        line.AddTag(EventWord.Of("other"));
        line.SetAttribute("mqtt_topic"u8, "local"u8);
        line.SetAttribute("mqtt_client"u8, "alice"u8);
        line.SetAttribute("mqtt_qos"u8, "1"u8);
        Assert.Equal([0b10], _rig.Order(BatchOf(line, Message("local"))));
        line.AddTag(TopicEvent.Ordered);
        Assert.True(_rig.Admits(line));
    }

    [Fact]
    public void The_stored_copy_of_a_crash_tolerant_message_is_not_delivered() =>
        Assert.False(_rig.Admits(Message("crash", isDirect: true)));

    [Fact]
    public void A_truncated_batch_has_no_messages() => Assert.Empty(_rig.Order(BatchOf(Message("local"), Message("local"))[..^1]));

    private static byte[] SnapshotOf(TestState test) => test.Snapshot().Single(part => part.Name == "topics").Bytes;
}
