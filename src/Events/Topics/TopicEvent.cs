using System.Buffers.Text;

namespace Massif.Events;

/// <summary>How a published message is stored as an event: its payload is the raw line, and the rest are labels.</summary>
/// <remarks>A tag marks such events, because any log line can have these labels, but no sender can set a tag.</remarks>
public static class TopicEvent
{
    /// <summary>Gets the tag of a message that subscribers get in total order.</summary>
    public static EventWord Ordered { get; } = EventWord.Of("massif.topic");

    /// <summary>Gets the tag of a message that subscribers get outside the total order.</summary>
    public static EventWord Direct { get; } = EventWord.Of("massif.topic.direct");

    private static ReadOnlySpan<byte> Topic => "mqtt_topic"u8;

    private static ReadOnlySpan<byte> Client => "mqtt_client"u8;

    private static ReadOnlySpan<byte> ClientId => "mqtt_client_id"u8;

    private static ReadOnlySpan<byte> Qos => "mqtt_qos"u8;

    private static ReadOnlySpan<byte> Properties => "mqtt_properties"u8;

    private static ReadOnlySpan<byte> Retain => "mqtt_retain"u8;

    private static ReadOnlySpan<byte> Frame => "mqtt_frame"u8;

    private static ReadOnlySpan<byte> Continues => "mqtt_continues"u8;

    /// <summary>Adds the tag and the labels to a draft before its payload is parsed, so that the payload cannot take their names.</summary>
    public static void Mark(EventDraft draft, scoped in PublishedMessage message)
    {
        draft.AddTag(message.IsDirect ? Direct : Ordered);
        draft.SetAttribute(Topic, message.Topic);
        draft.SetAttribute(Client, message.Client);
        draft.SetAttribute(ClientId, message.ClientId);
        if (!message.Properties.IsEmpty) draft.SetAttribute(Properties, message.Properties);
        if (message.Continues) draft.SetAttribute(Continues, "true"u8);
        if (message.Retain) draft.SetAttribute(Retain, "true"u8);
        Span<byte> digits = stackalloc byte[20];
        if (message.Frame != 0 && Utf8Formatter.TryFormat(message.Frame, digits, out var end)) draft.SetAttribute(Frame, digits[..end]);
        draft.SetAttribute(Qos, "012"u8.Slice(message.Qos, 1)); // Last: whatever follows is from the payload.
    }

    /// <summary>Returns by how many bytes the events after one continue its payload, and can copy them. Raw lines are adjacent.</summary>
    public static int RestOf(in EventView first, in BatchReader batch, int index, BatchBuilder? copy = null)
    {
        var rest = 0;
        for (var last = first; last.Raw.Length == EventDraft.RawBytesMax && ++index < batch.Count; rest += last.Raw.Length)
        {
            last = batch[index];
            if (!TryRead(first, out var head, orDirect: true) || !TryRead(last, out var part, orDirect: true) || !part.Continues) break;
            if (!part.Topic.SequenceEqual(head.Topic) || !part.Client.SequenceEqual(head.Client) || copy?.TryAdd(last) == false) break;
        }

        return rest;
    }

    /// <summary>Reads the message of an event with the tag <see cref="Ordered"/>, without its address, channel and transport.</summary>
    public static bool TryRead(scoped in EventView view, out PublishedMessage message, bool orDirect = false)
    {
        message = default;
        if (!view.HasTags) return false;
        var (isDirect, retain, continues, frame) = (!EventTags.Contains(view.Tags, Ordered.Utf8), false, false, 0UL);
        if (isDirect && !(orDirect && EventTags.Contains(view.Tags, Direct.Utf8))) return false;
        ReadOnlySpan<byte> topic = default, client = default, id = default, properties = default;
        for (var labels = view.Attributes; labels.MoveNext();)
        {
            if (labels.Name.SequenceEqual(Topic)) topic = labels.Value;
            else if (labels.Name.SequenceEqual(Client)) client = labels.Value;
            else if (labels.Name.SequenceEqual(ClientId)) id = labels.Value;
            else if (labels.Name.SequenceEqual(Properties)) properties = labels.Value;
            else if (labels.Name.SequenceEqual(Retain)) retain = true;
            else if (labels.Name.SequenceEqual(Continues)) continues = true;
            else if (labels.Name.SequenceEqual(Frame) && Utf8Parser.TryParse(labels.Value, out ulong number, out _)) frame = number;
            if (!labels.Name.SequenceEqual(Qos)) continue;
            var qos = labels.Value.SequenceEqual("0"u8) ? 0 : labels.Value.SequenceEqual("2"u8) ? 2 : 1;
            message = new() { Topic = topic, Client = client, ClientId = id, Properties = properties, Qos = qos, Payload = view.Raw };
            message = message with { IsDirect = isDirect, Retain = retain, Continues = continues, Frame = frame };
            return true;
        }

        return false;
    }
}
