using System.Text;
using System.Text.Json;
using Massif.Contracts;
using Massif.Events;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace Massif.Broker.Packets;

/// <summary>The MQTT 5 properties that travel from a publisher to its subscribers. An event stores them as JSON.</summary>
internal sealed record MessageProperties
{
    public static readonly MessageProperties None = new();

    public string? ContentType { get; init; }

    public string? ResponseTopic { get; init; }

    public byte[]? CorrelationData { get; init; }

    public uint? ExpirySeconds { get; init; }

    public bool? IsText { get; init; }

    public IReadOnlyList<UserProperty>? User { get; init; }

    /// <summary>Returns the properties of a packet, without those that only a broker sets; null if one is invalid.</summary>
    public static MessageProperties? Of(MqttPublishPacket packet)
    {
        var isText = packet.PayloadFormatIndicator == MqttPayloadFormatIndicator.CharacterData;
        if (packet is { ContentType: null, ResponseTopic: null, CorrelationData: null, MessageExpiryInterval: 0, UserProperties: null }
            && !isText)
        {
            return None;
        }

        return IfValid(new()
        {
            ContentType = packet.ContentType,
            ResponseTopic = packet.ResponseTopic,
            CorrelationData = packet.CorrelationData,
            ExpirySeconds = packet.MessageExpiryInterval == 0 ? null : packet.MessageExpiryInterval,
            IsText = isText ? true : null,
            User = packet.UserProperties?.Where(one => !IsReserved(one.Name))
                .Select(one => new UserProperty(one.Name, Encoding.UTF8.GetString(one.ValueBuffer.Span))).ToList(),
        });
    }

    /// <summary>Reads what <see cref="ToBytes"/> returned; null for anything else, which a faulty node can send.</summary>
    public static MessageProperties? Read(ReadOnlySpan<byte> json) =>
        json.IsEmpty ? None : json.Length > PublishedMessage.PropertyBytesMax ? null : IfValid(ApiJson.TryRead<MessageProperties>(json));

    public byte[] ToBytes() => ReferenceEquals(this, None) ? [] : JsonSerializer.SerializeToUtf8Bytes(this, ApiJson.Options);

    /// <summary>Returns the first user property with a name; null if there is none.</summary>
    public string? Find(string name) => User?.FirstOrDefault(one => one.Name == name)?.Value;

    /// <summary>Sets them in a packet for a subscriber, after the message has waited for some time.</summary>
    public void CopyTo(MqttPublishPacket packet, long waitedSeconds)
    {
        (packet.ContentType, packet.ResponseTopic, packet.CorrelationData) = (ContentType, ResponseTopic, CorrelationData);
        packet.MessageExpiryInterval = ExpirySeconds is { } seconds ? (uint)Math.Max(1, seconds - Math.Max(0, waitedSeconds)) : 0;
        packet.PayloadFormatIndicator = IsText == true ? MqttPayloadFormatIndicator.CharacterData : MqttPayloadFormatIndicator.Unspecified;
        packet.UserProperties.Clear();
        foreach (var (name, value) in User ?? []) packet.UserProperties.Add(new(name, Encoding.UTF8.GetBytes(value).AsMemory()));
    }

    private static bool IsReserved(string name) => name.StartsWith("massif-", StringComparison.OrdinalIgnoreCase)
        && name is not (MessageProtection.HashProperty or MessageProtection.NumberProperty or MessageProtection.SignatureProperty);

    private static MessageProperties? IfValid(MessageProperties? properties) =>
        properties is not null && MqttText.IsValid(properties.ContentType) && MqttText.IsValid(properties.ResponseTopic)
        && !TopicFilter.HasWildcard(properties.ResponseTopic)
        && properties.User?.All(one => !IsReserved(one.Name) && MqttText.IsValid(one.Name) && MqttText.IsValid(one.Value)) != false
            ? properties
            : null;
}

/// <summary>A user property of MQTT 5.</summary>
internal sealed record UserProperty(string Name, string Value);
