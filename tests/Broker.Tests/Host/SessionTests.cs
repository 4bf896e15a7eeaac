using MQTTnet.Packets;

namespace Massif.Broker.Tests.Host;

public sealed class SessionTests
{
    private readonly TestBroker _broker = new();

    [Fact]
    public void Unacknowledged_messages_are_resent_within_the_receive_maximum()
    {
        var first = _broker.Connect("sub", "s", connect => connect.ReceiveMaximum = 3);
        first.Subscribe("b");
        first.Acknowledges = false;
        _broker.Order("b", "1", "2", "3", "4", "5");
        first.Write(new MqttPubAckPacket { PacketIdentifier = 2 });
        Assert.Equal(["1", "2", "3", "4"], first.Payloads);
        var second = _broker.Connect("sub", "s", connect => connect.ReceiveMaximum = 1);
        Assert.Equal(["1", "3", "4", "5"], second.Payloads);
        Assert.Equal([(1, true), (3, true), (4, true), (5, false)], second.Messages.Select(one => ((int)one.PacketIdentifier, one.Dup)));
    }

    [Fact]
    public void A_session_moves_to_another_gateway_and_back_without_a_gap()
    {
        var (other, first) = (new TestBroker(_broker.Registers), _broker.Subscriber(id: "s"));
        first.Acknowledges = false;
        _broker.Order("b", "1", "2", "3");
        first.Write(new MqttPubAckPacket { PacketIdentifier = 1 });
        first.Drop();
        var second = other.Connect("sub", "s");
        other.Order("b", "1", "2", "3"); // This gateway lags.
        second.Drop();
        _broker.Order("b", "4");
        Assert.Equal(["2", "3"], second.Payloads);
        Assert.Equal(["4"], _broker.Connect("sub", "s").Payloads);
    }

    [Fact]
    public void A_gateway_gives_up_a_session_that_another_has_taken()
    {
        var other = new TestBroker(_broker.Registers);
        var (first, second) = (other.Subscriber(id: "s"), _broker.Connect("sub", "s"));
        other.Order("b", "1");
        other.Pass(1);
        Assert.Equal((0x8E, false), (first.DisconnectCode, second.IsClosed));
    }

    [Fact]
    public void A_delayed_takeover_does_not_undo_an_acknowledged_subscription()
    {
        var client = _broker.Connect("sub", "s");
        _broker.Registers.HoldsWrites = true;
        _broker.Peer().Connect("sub", "s"); // It reads the session before the subscription.
        _broker.Registers.HoldsWrites = false;
        Assert.Equal(1, client.Subscribe("b"));
        _broker.Registers.ReleaseWrites();

        client.Drop();
        _broker.Order("b", "1");
        Assert.Equal(["1"], _broker.Connect("sub", "s").Payloads);
    }

    [Fact]
    public void A_clean_start_ends_the_session_at_all_gateways()
    {
        _broker.Subscriber(id: "s").Drop();
        new TestBroker(_broker.Registers).Connect("sub", change: connect => connect.ClientId = "s").Drop();
        Assert.False(_broker.Connect("sub", "s").ConnAck.IsSessionPresent);
    }

    [Fact]
    public void A_session_ends_with_its_expiry_or_on_request()
    {
        _broker.Connect("sub", "s", connect => connect.SessionExpiryInterval = 2).Drop();
        _broker.Connect("sub", "t").Write(Convert.FromHexString("E00700051100000000"));
        _broker.Pass(3);
        Assert.All(["s", "t"], id => Assert.False(_broker.Connect("sub", id).ConnAck.IsSessionPresent));
    }

    [Fact]
    public void Ended_sessions_count_toward_the_limit_of_their_client()
    {
        for (var i = 0; i < 2048; i++) _broker.Connect("sub", $"{i}").Write(Convert.FromHexString("E00700051100000000"));
        Assert.Equal((0x97, false), ((int)_broker.Connect("sub", "x").ConnAck.ReasonCode, _broker.Connect("pub", "x").IsClosed));
    }

    [Fact]
    public void An_outdated_disk_does_not_overwrite_the_register()
    {
        var client = _broker.Subscriber("a", "s");
        var outdated = _broker.Disk.Duplicate();
        client.Subscribe("b");
        _broker.Disk.Wipe();
        _broker.Disk.Restore(outdated);
        _broker.Restart();
        _broker.Pass(3);
        _broker.Order("b", "1");
        Assert.Equal(["1"], _broker.Connect("sub", "s").Payloads);
    }

    [Fact]
    public void Subscriptions_beyond_the_size_of_a_register_are_rejected()
    {
        var client = _broker.Connect("sub", "s");
        var codes = Enumerable.Range(0, 200).Select(i => client.Subscribe($"a/{i:d28}")).ToList();
        Assert.Equal((1, 0x97), (codes[60], codes[^1]));
        _broker.Restart();
        _broker.Order($"a/{60:d28}", "1");
        Assert.Equal(["1"], _broker.Connect("sub", "s").Payloads);
    }
}
