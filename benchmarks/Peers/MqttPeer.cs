using System.Net;
using Massif.Provisioning;

namespace Massif.Benchmarks;

/// <summary>Another MQTT broker, with persistence on and with limits at which it drops nothing.</summary>
/// <param name="Name">The name of its program.</param>
/// <param name="Configure">Returns its configuration for a directory, an MQTT port and a spare port.</param>
internal sealed record MqttPeer(string Name, Func<string, int, int, string> Configure)
{
    /// <summary>Gets the brokers that are measured if they are installed.</summary>
    public static IReadOnlyList<MqttPeer> All { get; } =
    [
        new("mosquitto", (directory, port, _) => $"""
            listener {port} 127.0.0.1
            user {Environment.UserName}
            allow_anonymous true
            persistence true
            persistence_location {directory}/
            max_queued_messages 1000000
            max_inflight_messages 1000
            connection_messages false

            """),
        new("nats-server", (directory, port, spare) => $$"""
            server_name: bench
            listen: "127.0.0.1:{{spare}}"
            jetstream { store_dir: "{{directory}}" }
            mqtt { listen: "127.0.0.1:{{port}}", max_ack_pending: 10000, ack_wait: "5m" }

            """),
    ];

    /// <summary>Gets the path of its program; null if it is not installed.</summary>
    public string? Program => PeerProcess.Find(Name, "/usr/sbin", "/usr/local/sbin");

    /// <summary>Starts it on a free loopback port.</summary>
    public PeerProcess Start(out MqttTarget target)
    {
        var directory = Directory.CreateTempSubdirectory("massif-bench-").FullName;
        var file = Path.Combine(directory, "broker.conf");
        using (var ports = new FreePorts())
        {
            target = new(new IPEndPoint(IPAddress.Loopback, ports.Next()));
            File.WriteAllText(file, Configure(directory, target.Address.Port, ports.Next()));
        }

        return new(Name, directory, [Program!, "-c", file]);
    }
}
