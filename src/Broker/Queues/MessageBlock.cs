using System.Text;
using Massif.Broker.Packets;
using Massif.Cep;
using Massif.Contracts;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Storage;

namespace Massif.Broker.Queues;

/// <summary>What the messages of one publisher to one topic name have in common.</summary>
internal sealed record Route(string TopicName, string Client, string ClientId)
{
    public byte[] ClientBytes { get; } = Encoding.UTF8.GetBytes(Client);

    /// <summary>Gets whether these are ordered copies of crash-tolerant messages or parts of payloads, which are not delivered.</summary>
    public bool IsCopy { get; init; }
}

/// <summary>A message in a <see cref="MessageBlock"/>.</summary>
internal struct Message
{
    public Route Route;
    public Range Payload, Properties; // In the bytes of the block.
    public ushort Index;
    public byte Qos;
    public bool Retain, IsRefused; // As published, and whether the cores had no room to retain it.
    public ulong Frame;

    public int Topic; // Its index in the current table; -1 if it has none.
    public long Number; // Counts the messages of that topic in this queue.
    public bool IsChecked;
    public MessageProperties? Checked; // Null if the message is invalid.
}

/// <summary>The messages of one feed position, or of one frame of crash-tolerant messages.</summary>
/// <param name="end">The place after its last message.</param>
/// <param name="id">The ID of a record, or the IDs of the messages without their index if it ends with a slash.</param>
/// <param name="bytes">The batch, bundle or record that the messages refer to.</param>
/// <param name="messages">The messages.</param>
internal sealed class MessageBlock(Place end, string id, ReadOnlyMemory<byte> bytes, Message[] messages)
{
    private TopicTable? _table;

    public Place End => end;

    /// <summary>Gets or sets when it was ordered. The time of its place is later after a reset of agreed time.</summary>
    public long Time { get; set; } = end.Time;

    public byte[] Id { get; } = Encoding.UTF8.GetBytes(id);

    public Message[] Messages => messages;

    public bool IsDirect { get; init; }

    public Alarm? Alarm { get; init; }

    /// <summary>Gets or sets how many messages each of its topics had in the queue before this block.</summary>
    public Dictionary<string, long> CountsBefore { get; set; } = [];

    /// <summary>Gets or sets the address of the record that follows it.</summary>
    public RecordAddress Next { get; set; }

    /// <summary>Gets or sets when it was appended; null if it was read from the disk.</summary>
    public Instant? ArrivedAt { get; set; }

    /// <summary>Gets or sets whether it was read since the cache last considered evicting it.</summary>
    public bool WasUsed { get; set; }

    public long MemoryBytes => 1024 + bytes.Length + (messages.Length * 128L);

    /// <summary>Gets the events of a block that is a batch.</summary>
    public BatchReader Events => BatchReader.TryOpenStart(bytes.Span, out var events) ? events : default;

    /// <summary>Returns a block with a copy of one relayed message.</summary>
    public MessageBlock Only(Message message)
    {
        byte[] copy = [.. bytes.Span[message.Payload], .. bytes.Span[message.Properties]];
        var length = PayloadOf(message).Length;
        (message.Payload, message.Properties) = (..length, length..);
        return new(end, Encoding.UTF8.GetString(Id), copy, [message]) { IsDirect = true, ArrivedAt = ArrivedAt };
    }

    public Place PlaceOf(in Message message) => end with { Index = message.Index };

    public ReadOnlyMemory<byte> PayloadOf(in Message message) => bytes[message.Payload];

    /// <summary>Returns how many of its messages are not after a cursor.</summary>
    public int CountUpTo(Place cursor)
    {
        var (low, high) = (0, messages.Length);
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (PlaceOf(messages[middle]).IsAfter(cursor)) high = middle;
            else low = middle + 1;
        }

        return low;
    }

    /// <summary>Looks up the topic of each message in a table, and numbers the messages of each topic.</summary>
    /// <param name="table">The table.</param>
    /// <param name="counts">For a new block, the counts of its queue, which are advanced.</param>
    public void Resolve(TopicTable table, Dictionary<string, long>? counts = null)
    {
        if (_table == table) return;
        _table = table;
        var numbers = counts ?? new(CountsBefore);
        for (var i = 0; i < messages.Length;)
        {
            var route = messages[i].Route;
            var topic = route.IsCopy ? -1 : table.IndexOf(route.TopicName);
            var name = topic < 0 ? "" : table.Topics[topic].Name;
            var number = numbers.GetValueOrDefault(name);
            if (counts is not null) CountsBefore.TryAdd(name, number);
            for (; i < messages.Length && ReferenceEquals(messages[i].Route, route); i++)
                (messages[i].Topic, messages[i].Number, messages[i].IsChecked) = (topic, ++number, false);
            numbers[name] = number;
        }
    }

    /// <summary>Returns the properties of a message; null if it is malformed, or lacks what its topic requires (B7).</summary>
    public MessageProperties? Check(ref Message message, BrokerContext context)
    {
        if (message.IsChecked) return message.Checked;
        var (topic, route) = (context.Table.Topics[message.Topic], message.Route);
        var properties = MessageProperties.Read(bytes.Span[message.Properties]);
        if (!MqttText.IsValid(route.TopicName, isTopic: true) || (IsDirect && topic.Tolerate != TopicTolerance.Crash)) properties = null;
        if (properties is not null && topic.Protect != TopicProtection.Identity)
        {
            var (domain, publisher) = (context.Parts.Domain.Name, context.Table.FindClient(route.Client));
            var error = MessageProtection.Check(
                domain, topic.Protect, publisher, route.TopicName, properties.Find, PayloadOf(message).Span);
            if (error is not null) properties = null;
        }

        message.IsChecked = true;
        return message.Checked = properties;
    }
}
