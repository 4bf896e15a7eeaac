using System.Text;
using Massif.Contracts;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace Massif.Simulation.Mqtt;

/// <summary>Publishes at QoS 1, and resends unacknowledged messages on each new connection.</summary>
internal sealed class SimulatedPublisher(string name, Func<SimulatedConnection?> connect, IMessageObserver checker)
    : SimulatedClient(name, isPersistent: false, connect)
{
    private readonly SortedDictionary<ushort, Publication> _pending = [];
    private ushort _lastId;

    public int Pending => _pending.Count;

    public void Publish(string topic)
    {
        var message = new Publication(Name, topic, FormattableString.Invariant($"message {++_lastId}"));
        checker.OnPublished(_pending[_lastId] = message);
        if (IsConnected) Send(_lastId);
    }

    protected override void OnPacket(MqttPacket packet)
    {
        if (packet is MqttConnAckPacket)
            foreach (var id in _pending.Keys) Send(id);
        if (packet is not MqttPubAckPacket ack) return;
        Demand.That(_pending.Remove(ack.PacketIdentifier, out var message), "OneAck", $"{Name} gets an unexpected {ack}");
        Demand.That(ack.ReasonCode == MqttPubAckReasonCode.Success, "Accepted", $"{message} is rejected: {ack.ReasonCode}");
        checker.OnAcknowledged(message);
    }

    private void Send(ushort id)
    {
        var payload = Encoding.UTF8.GetBytes(_pending[id].Payload);
        ReadOnlyMemory<byte> hash = Encoding.UTF8.GetBytes(MessageProtection.Hash(payload));
        Write(new MqttPublishPacket
        {
            PacketIdentifier = id,
            Topic = _pending[id].Topic,
            Retain = id is 1 or 2 or 3 or 15 or 30, // Few, so that some outlast the restarts of gateways.
            PayloadSegment = payload,
            QualityOfServiceLevel = MqttQualityOfServiceLevel.AtLeastOnce,
            UserProperties = _pending[id].Topic == TopicPlan.Hashed ? [new(MessageProtection.HashProperty, hash)] : null,
        });
    }
}
