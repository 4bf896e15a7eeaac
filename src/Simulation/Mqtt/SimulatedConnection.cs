using System.Buffers;
using System.Net;
using Massif.Broker;
using MQTTnet.Adapter;
using MQTTnet.Formatter;
using MQTTnet.Packets;

namespace Massif.Simulation.Mqtt;

/// <summary>Both ends of an MQTT 5 connection.</summary>
/// <param name="post">Runs a call in a turn of the broker.</param>
/// <param name="isAlive">Returns whether the process that accepted the connection still runs.</param>
internal sealed class SimulatedConnection(Action<Action<BrokerHost>> post, Func<bool> isAlive) : IClientLink
{
    private readonly MqttPacketFormatterAdapter _formatter = new(MqttProtocolVersion.V500, new(256, 4096));
    private readonly Queue<byte[]> _toBroker = [];
    private readonly Queue<MqttPacket> _toClient = [];
    private bool _isReceiving, _isClosed;

    public IPEndPoint Peer { get; } = new(IPAddress.Loopback, 1_000);

    public bool IsTls => false;

    public string? CertificateKeySha256 => null;

    public bool IsOpen => isAlive() && (!_isClosed || _toClient.Count > 0);

    public MqttPacket? Read() => _toClient.TryDequeue(out var packet) ? packet : null;

    public void Write(MqttPacket packet)
    {
        var encoded = _formatter.Encode(packet);
        _toBroker.Enqueue([.. encoded.Packet, .. encoded.Payload.ToArray()]);
        Pass();
    }

    /// <summary>Breaks the connection, so that packets in transit are lost. If it stays half-open, the broker does not notice.</summary>
    public void Break(bool staysHalfOpen)
    {
        _toBroker.Clear();
        if (!staysHalfOpen && isAlive()) post(broker => broker.Clients.OnClosed(this));
    }

    void IClientLink.Authenticated()
    {
    }

    void IClientLink.Receive()
    {
        _isReceiving = true;
        Pass();
    }

    void IClientLink.Send(ReadOnlyMemory<byte> bytes)
    {
        Decode(bytes.Span);
        post(broker => broker.Clients.OnSent(this));
    }

    void IClientLink.Close(ReadOnlyMemory<byte> last)
    {
        Decode(last.Span);
        _isClosed = true;
    }

    private void Pass()
    {
        if (!_isReceiving || !_toBroker.TryDequeue(out var bytes)) return;
        _isReceiving = false;
        post(broker => broker.Clients.OnReceived(this, bytes));
    }

    private void Decode(ReadOnlySpan<byte> packets)
    {
        while (!packets.IsEmpty)
        {
            var (length, head) = (0, 1);
            do length |= (packets[head] & 0x7F) << (7 * (head - 1));
            while (packets[head++] >= 0x80);
            _toClient.Enqueue(_formatter.Decode(new ReceivedMqttPacket(packets[0], packets.Slice(head, length).ToArray(), head + length)));
            packets = packets[(head + length)..];
        }
    }
}
