using System.Buffers;
using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Massif.Benchmarks;

/// <summary>The address of a broker and the credentials for it.</summary>
internal sealed record MqttTarget(IPEndPoint Address, string User = "bench", string Password = "none");

/// <summary>A minimal MQTT 3.1.1 client for QoS 1. It batches packets, so that the processors are left to the broker.</summary>
internal sealed class MqttLoadClient : IDisposable
{
    private const byte Connect = 0x10, ConnAck = 0x20, PublishQos1 = 0x32, PubAck = 0x40, Subscribe = 0x82, SubAck = 0x90, Duplicate = 8;

    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
    private readonly ArrayBufferWriter<byte> _output = new();
    private readonly byte[] _input = new byte[128 * 1024];
    private int _buffered;
    private ushort _packetId;

    /// <summary>Gets the number of requests that the broker has not acknowledged.</summary>
    public int InFlight { get; private set; }

    /// <summary>Gets or sets the handler for the payload of each delivered message.</summary>
    public Action<ReadOnlySpan<byte>>? Delivered { get; set; }

    /// <summary>Connects with a clean session, and subscribes if there is a filter.</summary>
    public async Task ConnectAsync(MqttTarget target, string? filter, CancellationToken cancel)
    {
        const byte Version = 4, UserPasswordClean = 0xC2;
        await _socket.ConnectAsync(target.Address, cancel);
        var id = Guid.NewGuid().ToString("N")[..20];
        Request(Connect, [.. Text("MQTT"), Version, UserPasswordClean, 0, 0, .. Text(id), .. Text(target.User), .. Text(target.Password)]);
        await SettleAsync(cancel);
        if (filter is not null) Request(Subscribe, [0, 1, .. Text(filter), 1]);
        await SettleAsync(cancel);
    }

    /// <summary>Encodes a string with its length.</summary>
    public static byte[] Text(string ascii) => [(byte)(ascii.Length >> 8), (byte)ascii.Length, .. Encoding.ASCII.GetBytes(ascii)];

    /// <summary>Queues a message for a topic that <see cref="Text"/> has encoded, and returns its payload for the caller to fill.</summary>
    public Span<byte> Publish(ReadOnlySpan<byte> topic, int payloadBytes)
    {
        var body = Append(PublishQos1, topic.Length + 2 + payloadBytes);
        topic.CopyTo(body);
        BinaryPrimitives.WriteUInt16BigEndian(body[topic.Length..], _packetId = (ushort)((_packetId % ushort.MaxValue) + 1));
        InFlight++;
        return body[^payloadBytes..];
    }

    /// <summary>Sends the queued packets.</summary>
    public async ValueTask FlushAsync(CancellationToken cancel)
    {
        for (var rest = _output.WrittenMemory; !rest.IsEmpty;) rest = rest[await _socket.SendAsync(rest, cancel)..];
        _output.ResetWrittenCount();
    }

    /// <summary>Sends the queued packets, and processes the next bytes that arrive.</summary>
    public async ValueTask ExchangeAsync(CancellationToken cancel)
    {
        await FlushAsync(cancel);
        var count = await _socket.ReceiveAsync(_input.AsMemory(_buffered), cancel);
        if (count == 0) throw new BenchException("the broker closed a connection");
        var rest = _input.AsSpan(0, _buffered + count);
        while (rest.Length >= 3) // No expected packet is shorter, or needs more than two bytes for its length.
        {
            var (head, length) = rest[1] < 128 ? (2, rest[1]) : (3, (rest[1] & 127) | (rest[2] << 7));
            if (rest.Length < head + length) break;
            Process(rest[0], rest.Slice(head, length));
            rest = rest[(head + length)..];
        }

        rest.CopyTo(_input);
        _buffered = rest.Length;
    }

    /// <summary>Waits until all requests are acknowledged.</summary>
    public async Task SettleAsync(CancellationToken cancel)
    {
        while (InFlight > 0) await ExchangeAsync(cancel);
    }

    /// <inheritdoc />
    public void Dispose() => _socket.Dispose();

    private void Process(byte type, ReadOnlySpan<byte> body)
    {
        if ((type & ~Duplicate) == PublishQos1)
        {
            body = body[(2 + BinaryPrimitives.ReadUInt16BigEndian(body))..];
            body[..2].CopyTo(Append(PubAck, 2));
            Delivered?.Invoke(body[2..]);
            return;
        }

        if ((type, body[^1]) is not ((PubAck, _) or (ConnAck, 0) or (SubAck, 1)))
            throw new BenchException($"the broker rejected a request or did not use QoS 1 (packet 0x{type:X2}, code {body[^1]})");
        InFlight--;
    }

    private void Request(byte type, byte[] body)
    {
        body.CopyTo(Append(type, body.Length));
        InFlight++;
    }

    private Span<byte> Append(byte type, int length)
    {
        var head = length < 128 ? 2 : 3;
        var packet = _output.GetSpan(head + length);
        (packet[0], packet[1], packet[2]) = (type, (byte)(head == 2 ? length : length | 128), (byte)(length >> 7));
        _output.Advance(head + length);
        return packet.Slice(head, length);
    }
}
