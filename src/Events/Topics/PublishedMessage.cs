using System.Buffers;
using System.Buffers.Binary;

namespace Massif.Events;

/// <summary>A message that a client has published, as its gateway passes it on. A <i>bundle</i> is a sequence of these.</summary>
/// <remarks>
/// u8 flags and u16 port, followed by the address, client, client ID, topic, channel, properties and payload, each after its length as an
/// i32, and by the u64 <see cref="Frame"/> if it has one. Numbers are little-endian, and texts are UTF-8.
/// </remarks>
public readonly ref struct PublishedMessage
{
    /// <summary>The largest bundle in bytes.</summary>
    public const int BundleBytesMax = 512 * 1024;

    /// <summary>The longest payload in bytes. Its events must fit into one batch.</summary>
    public const int PayloadBytesMax = 3 * EventDraft.RawBytesMax;

    /// <summary>The longest client name, client ID and topic in bytes.</summary>
    public const int NameBytesMax = 256;

    /// <summary>The longest <see cref="Properties"/> in bytes.</summary>
    public const int PropertyBytesMax = 8 * 1024;

    private const int HeadBytes = 1 + 2, Parts = 7;
    private const byte AtLeastOnce = 1, Tls = 2, Direct = 4, ExactlyOnce = 8, Retained = 16, HasFrame = 32;

    /// <summary>Gets the quality of service: 0 to 2.</summary>
    public int Qos { get; init; }

    /// <summary>Gets whether it replaces the retained message of its topic name.</summary>
    public bool Retain { get; init; }

    /// <summary>Gets the number of the frame that relays it, if brokers get its ordered copy too; otherwise 0.</summary>
    public ulong Frame { get; init; }

    /// <summary>Gets whether this is no message, but a further part of the previous event's payload. Bundles have none.</summary>
    public bool Continues { get; init; }

    /// <summary>Gets whether the client uses TLS.</summary>
    public bool IsTls { get; init; }

    /// <summary>Gets whether its topic is crash-tolerant, so that subscribers get it outside the total order.</summary>
    public bool IsDirect { get; init; }

    /// <summary>Gets the address of the client: 4 or 16 bytes.</summary>
    public ReadOnlySpan<byte> Address { get; init; }

    /// <summary>Gets the port of the client.</summary>
    public ushort Port { get; init; }

    /// <summary>Gets the name with which the client has authenticated.</summary>
    public ReadOnlySpan<byte> Client { get; init; }

    /// <summary>Gets the MQTT client identifier.</summary>
    public ReadOnlySpan<byte> ClientId { get; init; }

    /// <summary>Gets the topic name.</summary>
    public ReadOnlySpan<byte> Topic { get; init; }

    /// <summary>Gets the channel as events store it (<see cref="EventChannel.Encode"/>).</summary>
    public ReadOnlySpan<byte> Channel { get; init; }

    /// <summary>Gets the MQTT 5 properties as JSON; empty if it has none.</summary>
    public ReadOnlySpan<byte> Properties { get; init; }

    /// <summary>Gets the payload, which becomes the raw line of the event.</summary>
    public ReadOnlySpan<byte> Payload { get; init; }

    /// <summary>Gets its length in a bundle.</summary>
    public int Length => HeadBytes + (Parts * sizeof(int)) + (Frame == 0 ? 0 : sizeof(ulong))
        + Address.Length + Client.Length + ClientId.Length + Topic.Length + Channel.Length + Properties.Length + Payload.Length;

    /// <summary>Takes the next message off a bundle. Returns false at the end, or if the rest is malformed and so stays.</summary>
    public static bool TryRead(scoped ref ReadOnlySpan<byte> bundle, out PublishedMessage message)
    {
        message = default;
        if (bundle.Length < HeadBytes) return false;
        var rest = bundle[HeadBytes..];
        var isValid = true;
        message = new()
        {
            Qos = (bundle[0] & ExactlyOnce) != 0 ? 2 : bundle[0] & AtLeastOnce,
            Retain = (bundle[0] & Retained) != 0,
            IsTls = (bundle[0] & Tls) != 0,
            IsDirect = (bundle[0] & Direct) != 0,
            Port = BinaryPrimitives.ReadUInt16LittleEndian(bundle[1..]),
            Address = Take(ref rest, 16, ref isValid),
            Client = Take(ref rest, NameBytesMax, ref isValid),
            ClientId = Take(ref rest, NameBytesMax, ref isValid),
            Topic = Take(ref rest, NameBytesMax, ref isValid),
            Channel = Take(ref rest, EventChannel.NameBytesMax, ref isValid),
            Properties = Take(ref rest, PropertyBytesMax, ref isValid),
            Payload = Take(ref rest, PayloadBytesMax, ref isValid),
            Frame = (bundle[0] & HasFrame) != 0 && BinaryPrimitives.TryReadUInt64LittleEndian(rest, out var frame) ? frame : 0,
        };
        isValid &= message.Address.Length is 4 or 16 && (message.Channel.IsEmpty || EventChannel.IsStored(message.Channel));
        isValid &= (bundle[0] & HasFrame) == 0 || message.Frame != 0;
        if (isValid) bundle = bundle[message.Length..];
        return isValid;
    }

    /// <summary>Returns what becomes the event for its payload from an offset on.</summary>
    public PublishedMessage PartAt(int offset) =>
        offset == 0 ? this : this with { Payload = Payload[offset..], Continues = true, Properties = default, Retain = false, Frame = 0 };

    /// <summary>Appends the message to a bundle.</summary>
    public void WriteTo(IBufferWriter<byte> bundle)
    {
        var rest = bundle.GetSpan(Length);
        rest[0] = (byte)(Math.Min(Qos, AtLeastOnce) | (IsTls ? Tls : 0) | (IsDirect ? Direct : 0)
            | (Qos == 2 ? ExactlyOnce : 0) | (Retain ? Retained : 0) | (Frame == 0 ? 0 : HasFrame));
        BinaryPrimitives.WriteUInt16LittleEndian(rest[1..], Port);
        rest = Put(Put(Put(Put(Put(Put(Put(rest[HeadBytes..], Address), Client), ClientId), Topic), Channel), Properties), Payload);
        if (Frame != 0) BinaryPrimitives.WriteUInt64LittleEndian(rest, Frame);
        bundle.Advance(Length);
    }

    private static Span<byte> Put(Span<byte> rest, ReadOnlySpan<byte> part)
    {
        BinaryPrimitives.WriteInt32LittleEndian(rest, part.Length);
        part.CopyTo(rest[sizeof(int)..]);
        return rest[(sizeof(int) + part.Length)..];
    }

    private static ReadOnlySpan<byte> Take(scoped ref ReadOnlySpan<byte> rest, int most, scoped ref bool isValid)
    {
        isValid &= BinaryPrimitives.TryReadUInt32LittleEndian(rest, out var length) && length <= Math.Min(most, rest.Length - sizeof(int));
        if (!isValid) return default;
        var part = rest.Slice(sizeof(int), (int)length);
        rest = rest[(sizeof(int) + part.Length)..];
        return part;
    }
}
