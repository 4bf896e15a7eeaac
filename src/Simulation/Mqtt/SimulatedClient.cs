using System.Text;
using MQTTnet.Packets;
using MQTTnet.Protocol;

namespace Massif.Simulation.Mqtt;

/// <summary>An MQTT client that reconnects whenever its connection ends.</summary>
/// <param name="name">Its user name, password and client ID.</param>
/// <param name="isPersistent">Whether its session outlasts a connection.</param>
/// <param name="connect">Opens a connection; returns null if the gateway is down.</param>
internal abstract class SimulatedClient(string name, bool isPersistent, Func<SimulatedConnection?> connect)
{
    private SimulatedConnection? _connection;
    private bool _isAccepted;

    public string Name => name;

    protected bool IsConnected => _isAccepted && _connection?.IsOpen == true;

    /// <summary>Connects if necessary, and processes up to a number of packets.</summary>
    public void Poll(int packets)
    {
        if (_connection?.IsOpen != true)
        {
            (_connection, _isAccepted) = (connect(), false);
            _connection?.Write(new MqttConnectPacket
            {
                ClientId = name,
                Username = name,
                Password = Encoding.UTF8.GetBytes(name),
                CleanSession = !isPersistent,
                SessionExpiryInterval = isPersistent ? 3_600U : 0,
                ReceiveMaximum = 8,
            });
        }

        for (; packets > 0 && _connection?.Read() is { } packet; packets--)
        {
            _isAccepted |= packet is MqttConnAckPacket { ReasonCode: MqttConnectReasonCode.Success };
            if (_isAccepted) OnPacket(packet);
        }
    }

    public void Disconnect(bool staysHalfOpen)
    {
        _connection?.Break(staysHalfOpen);
        _connection = null;
    }

    protected void Write(MqttPacket packet) => _connection!.Write(packet);

    protected abstract void OnPacket(MqttPacket packet);
}
