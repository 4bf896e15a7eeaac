using System.Text;
using Massif.Broker.Cores;
using Massif.Broker.Packets;
using Massif.Contracts;
using Massif.Events;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace Massif.Broker.Clients;

/// <summary>The publishing side of a connection. Messages are acknowledged in order, and only once they are durable (B10).</summary>
internal sealed class Publisher(BrokerContext context, Outbox outbox, ClientWire wire, string client, string clientId)
{
    public const ushort ReceiveMaximum = 4_096;

    private readonly byte[] _client = Encoding.UTF8.GetBytes(client), _clientId = Encoding.UTF8.GetBytes(clientId);
    private readonly byte[] _address = wire.Link.Peer.Address.GetAddressBytes();
    private readonly Queue<(long Bundle, ushort Id, bool IsQos2, Reason? Rejection, Topic? Topic)> _responses = [];
    private readonly MqttPubAckPacket _ack = new();
    private Target? _target; // Of the last message.
    private long _lastBundle;
    private Reason? _fatal;

    /// <summary>Gets whether a message waits for the edge.</summary>
    public bool IsPending => _lastBundle > outbox.Durable;

    /// <summary>Gets whether the client must wait until the edge has caught up.</summary>
    public bool IsPaused => _fatal is not null || _responses.Count > ReceiveMaximum || (IsPending && outbox.Bytes > Outbox.PauseBytes);

    public void OnPublish(MqttPublishPacket packet, Dictionary<ushort, long> unreleased)
    {
        var (id, isQos2) = (packet.PacketIdentifier, packet.QualityOfServiceLevel == MqttQualityOfServiceLevel.ExactlyOnce);
        if (isQos2 && packet.Dup && unreleased.TryGetValue(id, out var bundle))
        {
            _responses.Enqueue((_lastBundle = Math.Max(_lastBundle, bundle), id, true, null, null));
            return;
        }

        var unsupported = UnsupportedIn(packet);
        var rejection = unsupported ?? Publish(packet);
        if (isQos2 && rejection is null && unreleased.Count < ReceiveMaximum) unreleased[id] = _lastBundle;
        if (rejection is not null) wire.CountRejected("publish", rejection);
        // Without a negative acknowledgment, closing the connection is the only way to report an error. Clients never
        // repeat a message after one, so a temporary error closes it too.
        var canReject = unsupported is null && id != 0 && wire.Codec.IsVersion5 && rejection?.Code != Reason.Busy.Code;
        if (rejection is not null && !canReject) _fatal = rejection;
        else if (id != 0) _responses.Enqueue((_lastBundle, id, isQos2, rejection, rejection is null ? _target!.Topic : null));
    }

    /// <summary>Returns why a will cannot be published; null if it can.</summary>
    public Reason? CheckWill(MqttPublishPacket will) => UnsupportedIn(will) ?? Check(will, out _);

    public void PublishWill(MqttPublishPacket will)
    {
        if (Publish(will) is { } rejection) wire.CountRejected("will", rejection);
    }

    /// <summary>Writes the acknowledgments that are due. Returns why the connection must close after them; null if it need not.</summary>
    public Reason? Acknowledge()
    {
        while (_responses.TryPeek(out var next) && next.Bundle <= outbox.Durable)
        {
            _responses.Dequeue();
            if (CheckEdge(next.Topic) is { } afterFailover) return afterFailover; // The cores will reject the message.
            (_ack.PacketIdentifier, _ack.ReasonCode) = (next.Id, (MqttPubAckReasonCode)(next.Rejection?.Code ?? 0));
            _ack.ReasonString = wire.WantsReasons && wire.WaitingBytes < ClientWire.DeliveryBytesMax ? next.Rejection?.Text : null;
            if (wire.Write(next.IsQos2 ? new MqttPubRecPacket { PacketIdentifier = next.Id } : _ack)) continue;
            _ack.ReasonString = null;
            wire.Write(_ack);
        }

        return _responses.Count == 0 ? _fatal : null;
    }

    /// <summary>MQTT 3 cannot announce missing features, and its clients would resend a rejected message forever.</summary>
    private Reason? UnsupportedIn(MqttPublishPacket packet) =>
        !wire.Codec.IsVersion5 ? null
        : packet.QualityOfServiceLevel == MqttQualityOfServiceLevel.ExactlyOnce ? Reason.Qos
        : packet.TopicAlias != 0 ? Reason.Alias
        : packet.Retain ? Reason.Retain
        : null;

    private Reason? Publish(MqttPublishPacket packet)
    {
        if (Check(packet, out var properties) is { } rejection) return rejection;
        if (outbox.Bytes > Outbox.BytesMax) return Reason.Busy.Because("too many messages wait for an edge");
        var isDirect = _target!.Topic.Tolerate == TopicTolerance.Crash;
        if (isDirect && !outbox.HasCore) return Reason.NoCore;
        if (packet.Retain) context.Parts.Counters.Of("massif_mqtt_retain_ignored_total").Add();
        _lastBundle = outbox.Add(new()
        {
            Qos = Math.Min(1, (int)packet.QualityOfServiceLevel),
            IsTls = wire.Link.IsTls,
            IsDirect = isDirect,
            Address = _address,
            Port = (ushort)wire.Link.Peer.Port,
            Client = _client,
            ClientId = _clientId,
            Topic = _target.NameBytes,
            Channel = _target.Channel.Span,
            Properties = properties,
            Payload = packet.Payload.FirstSpan,
        });
        return null;
    }

    private Reason? Check(MqttPublishPacket packet, out byte[] json)
    {
        json = [];
        var (table, name) = (context.Table, packet.Topic);
        if (_target?.Table != table || _target.Name != name)
        {
            if (!TopicFilter.IsName(name) || !MqttText.IsValid(name)) return Reason.BadTopic;
            var index = table.IndexOf(name);
            if (!table.MayPublish(index, client)) return Reason.NotAuthorized.Because($"{client} has no right to publish to {name}");
            _target = new(table, name, Encoding.UTF8.GetBytes(name), table.Topics[index], EventChannel.Encode(table.Topics[index].Channel));
        }

        if (context.Parts.Edge is null) return Reason.NoEdge;
        if (CheckEdge(_target.Topic) is { } wrongEdge) return wrongEdge;
        if (MessageProperties.Of(packet) is not { } properties) return Reason.BadProperties;
        if ((json = properties.ToBytes()).Length > PublishedMessage.PropertyBytesMax) return Reason.BadProperties;
        if (_target.Topic.Protect == TopicProtection.Identity) return null;
        var error = MessageProtection.Check(
            context.Parts.Domain.Name, _target.Topic.Protect, table.FindClient(client), name, properties.Find, packet.Payload.FirstSpan);
        return error is null ? null : Reason.Unprotected.Because(error);
    }

    private Reason? CheckEdge(Topic? topic) => topic?.Edges.Count > 0 && context.Parts.Edge!.Edge is { } edge && !topic.Edges.Contains(edge)
        ? Reason.NotAuthorized.Because($"{topic.Name} does not accept messages through {edge}")
        : null;

    private sealed record Target(TopicTable Table, string Name, byte[] NameBytes, Topic Topic, ReadOnlyMemory<byte> Channel);
}
