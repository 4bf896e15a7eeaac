using Massif.Contracts;
using Massif.Reb.Wire;
using MQTTnet.Formatter;
using MQTTnet.Packets;
using MQTTnet.Protocol;
using static Massif.Broker.Tests.Host.TestBroker;
using static Massif.Broker.Tests.Host.TestClient;

namespace Massif.Broker.Tests.Host;

public sealed class PublishTests
{
    private readonly TestBroker _broker = With(
        TopicNamed("b"),
        TopicNamed("hashed") with { Protect = TopicProtection.Hash },
        TopicNamed("elsewhere") with { Edges = ["edge2"] },
        TopicNamed("crash") with { Tolerate = TopicTolerance.Crash, Order = TopicOrder.None });

    [Fact]
    public void Acknowledgments_wait_for_the_edge_and_keep_their_order()
    {
        var client = _broker.Connect("pub");
        foreach (var topic in new[] { "b", "unknown", "elsewhere", "b" }) client.Publish(topic, "1");
        Assert.Empty(client.AckCodes);
        _broker.Store();
        Assert.Equal([0, 0x87, 0x87, 0], client.AckCodes);
        Assert.Equal(2, _broker.Count("rejected_total{packet='publish',reason='not_authorized'}"));
    }

    [Fact]
    public void Version_3_never_acknowledges_a_rejected_message()
    {
        var client = _broker.Dial(MqttProtocolVersion.V311).Connect("pub");
        foreach (var topic in new[] { "b", "unknown", "b" }) client.Publish(topic, "1");
        _broker.Store();
        Assert.Equal((1, true, 1), (client.AckCodes.Count, client.IsClosed, _broker.Count("published_total")));
    }

    [Fact]
    public void Version_3_can_publish_at_qos_2_and_a_retransmission_is_stored_once()
    {
        TestClient Send(bool isRepeated)
        {
            var client = _broker.Dial(MqttProtocolVersion.V311).Connect("pub", "p");
            client.Publish("b", "1", one => (one.QualityOfServiceLevel, one.Dup) = (MqttQualityOfServiceLevel.ExactlyOnce, isRepeated));
            return client;
        }

        Send(isRepeated: false).Drop();
        var client = Send(isRepeated: true);
        Assert.Single(client.Packets);
        _broker.Store();
        client.Write(new MqttPubRelPacket { PacketIdentifier = 1 });
        Assert.True(client.Packets is [_, MqttPubRecPacket, MqttPubCompPacket]);
        Assert.Equal(1, _broker.Count("published_total"));
    }

    [Fact]
    public void Topics_and_properties_that_end_at_the_encoders_buffer_are_delivered()
    {
        var broker = new TestBroker();
        for (var length = 236; length <= 256; length++)
        {
            var client = broker.Connect("pub");
            client.Subscribe("#");
            client.Publish("a/".PadRight(length, 'x'), "1", one => one.CorrelationData = new byte[length + 768]);
            broker.Store();
            Assert.Equal(length + 768, Assert.Single(client.Messages).CorrelationData.Length);
        }
    }

    [Fact]
    public void A_message_that_fails_over_to_an_excluded_edge_is_not_acknowledged()
    {
        var client = _broker.Connect("pub");
        _broker.Edge = "edge2";
        client.Publish("elsewhere", "1");
        _broker.Edge = "edge1";
        _broker.Store();
        Assert.Equal((0, 0x87), (client.AckCodes.Count, client.DisconnectCode));
    }

    [Fact]
    public void A_revoked_right_to_publish_ends_in_mid_session()
    {
        var client = _broker.Connect("pub");
        client.Publish("b", "1");
        _broker.Change([new("b", [], [])]);
        client.Publish("b", "2");
        _broker.Store();
        Assert.Equal([0, 0x87], client.AckCodes);
    }

    [Fact]
    public void A_stalled_edge_pauses_publishers_without_loss()
    {
        var (client, subscriber) = (_broker.Connect("pub"), _broker.Subscriber());
        for (var i = 0; i < 60; i++) client.Publish("b", new('x', 100_000));
        Assert.InRange(_broker.Count("pending_bytes"), 4_000_000, 4_400_000);
        _broker.Store();
        Assert.Equal((60, 60), (client.AckCodes.Count(code => code == 0), subscriber.Messages.Count));
    }

    [Fact]
    public void A_paused_publisher_leaves_room_for_another()
    {
        var flooder = _broker.Connect("pub");
        for (var i = 0; i < 60; i++) flooder.Publish("b", new('x', 100_000));
        var pending = _broker.Count("pending_bytes");
        _broker.Connect("pub").Publish("b", "x");
        Assert.InRange(_broker.Count("pending_bytes") - pending, 1, 1_000);
    }

    [Fact]
    public void Properties_arrive_but_those_of_the_broker_cannot_be_forged()
    {
        var client = _broker.Connect("pub");
        client.Subscribe("b");
        client.Publish("b", "", one => (one.ContentType, one.CorrelationData, one.UserProperties) =
            ("text/é", [0, 255], [Property("k", "\"v\""), Property("massif-publisher", "admin")]));
        client.Publish("b", "", one => one.UserProperties = [Property("k", "a\tb")]);
        _broker.Store();
        _broker.Order(BundleOf("b", ["x"], properties: """{"user":[{"name":"massif-publisher","value":"admin"}]}"""));
        Assert.Equal([0, 0x83], client.AckCodes);
        Assert.Equal("text/é", Assert.Single(client.Messages).ContentType);
        Assert.Equal([0, 255], client.Messages[0].CorrelationData);
        Assert.Equal(
            ["\"v\"", "pub", "edge1/7/1/0", "1/0"],
            new[] { "k", "massif-publisher", "massif-id", "massif-position" }.Select(name => client.PropertyOf(0, name)));
    }

    [Fact]
    public void Protection_is_checked_on_the_way_in_and_out()
    {
        var (client, subscriber) = (_broker.Connect("pub"), _broker.Subscriber());
        _broker.Order("hashed", "from a faulty edge");
        foreach (var payload in new[] { "2", "1" })
            client.Publish("hashed", payload, one => one.UserProperties = [Property("massif-sha256", MessageProtection.Hash("1"u8))]);
        _broker.Store();
        Assert.Equal([0x99, 0], client.AckCodes);
        Assert.Equal(("1", "1"), (Assert.Single(subscriber.Payloads), subscriber.PropertyOf(0, "massif-lost")));
    }

    [Fact]
    public void The_first_copy_of_a_crash_tolerant_message_is_delivered_once()
    {
        var (client, subscriber) = (_broker.Connect("pub"), _broker.Subscriber());
        client.Publish("crash", "same");
        client.Publish("crash", "same");
        _broker.Receive(3, _broker.DirectFrames[3]);
        Assert.Single(subscriber.Messages);
        foreach (var (i, frame) in _broker.DirectFrames.Index()) _broker.Receive((byte)(i % 4), frame);
        _broker.HasCores = false;
        client.Publish("crash", "nowhere");
        _broker.Store();
        Assert.Equal(["same", "same"], subscriber.Payloads);
        Assert.Equal((2, 0x89), (client.AckCodes.Count, client.DisconnectCode));
    }

    [Fact]
    public void One_core_cannot_publish_to_a_byzantine_topic_or_without_the_right()
    {
        var subscriber = _broker.Subscriber();
        byte[] bundle = [.. BundleOf("b", ["1"]), .. BundleOf("crash", ["2"], client: "sub"), .. BundleOf("crash", ["3"])];
        _broker.Receive(0, DirectFrame.Build(new(new(5), 1), bundle));
        Assert.Equal(("3", 2), (Assert.Single(subscriber.Payloads), _broker.Count("dropped_total{reason='not_authorized'}")));
    }

    [Fact]
    public void Crash_tolerant_topics_work_after_a_restart_without_a_quorum()
    {
        _broker.Subscriber(id: "s").Drop();
        (_broker.HasCores, _broker.Registers.IsDown) = (false, true);
        _broker.Pass(1);
        _broker.Restart();
        _broker.Receive(0, DirectFrame.Build(new(new(5), 1), BundleOf("crash", ["1"])));
        var subscriber = _broker.Connect("sub", "s");
        Assert.Empty(subscriber.Packets);
        _broker.Pass(4);
        Assert.Equal(("1", "1"), (Assert.Single(subscriber.Payloads), subscriber.PropertyOf(0, "massif-crash-gaps")));
    }

    [Fact]
    public void A_session_that_may_exist_elsewhere_waits_for_a_quorum()
    {
        _broker.Registers.IsDown = true;
        var early = _broker.Connect("sub", "1");
        _broker.Pass(11);
        var late = _broker.Connect("sub", "2");
        _broker.Registers.IsDown = false;
        _broker.Pass(1);
        Assert.Equal((0x88, 0), ((int)early.ConnAck.ReasonCode, (int)late.ConnAck.ReasonCode));
    }
}
