using System.Globalization;
using System.Text;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace Massif.Simulation.Mqtt;

/// <summary>Subscribes to all topics once, and relies on its persistent session from then on.</summary>
internal sealed class SimulatedSubscriber(string name, Func<SimulatedConnection?> connect, IMessageObserver checker)
    : SimulatedClient(name, isPersistent: true, connect)
{
    public bool IsSubscribed { get; private set; }

    protected override void OnPacket(MqttPacket packet)
    {
        switch (packet)
        {
            case MqttConnAckPacket ack when IsSubscribed:
                Demand.That(ack.IsSessionPresent, "SessionKept", $"{Name} has lost its session");
                break;
            case MqttSubAckPacket { ReasonCodes: [MqttSubscribeReasonCode.GrantedQoS1] }: IsSubscribed = true; break;
            case MqttConnAckPacket or MqttSubAckPacket:
                var all = new MqttTopicFilter { Topic = "#", QualityOfServiceLevel = MqttQualityOfServiceLevel.AtLeastOnce };
                all.RetainHandling = MqttRetainHandling.DoNotSendOnSubscribe;
                Write(new MqttSubscribePacket { PacketIdentifier = 1, TopicFilters = [all] });
                break;
            case MqttPublishPacket publish: OnMessage(publish); break;
        }
    }

    private void OnMessage(MqttPublishPacket packet)
    {
        var properties = packet.UserProperties.ToDictionary(one => one.Name, one => Encoding.UTF8.GetString(one.ValueBuffer.Span));
        var position = ulong.Parse(properties.GetValueOrDefault("massif-position", "0").Split('/')[0], CultureInfo.InvariantCulture);
        var message = new Publication(properties["massif-publisher"], packet.Topic, Encoding.UTF8.GetString(packet.Payload));
        Demand.That(!properties.ContainsKey("massif-gaps"), "NoGap", $"{Name} is told of a gap before position {position}");
        if (properties.ContainsKey("massif-crash-gaps")) checker.OnCrashGap(Name);
        checker.OnReceived(Name, new(message, properties["massif-id"], position));
        Write(new MqttPubAckPacket { PacketIdentifier = packet.PacketIdentifier });
    }
}
