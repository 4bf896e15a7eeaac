using System.Net;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a listener for the messages that MQTT clients publish at the domain's gateways.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public sealed record GatewaysOptions(string Name, IPEndPoint Address) : InputOptions(Name)
{
    /// <inheritdoc />
    public override ListenAddress Listens => new($"edge.gateways {Name}", IsUdp: false, Address);

    /// <inheritdoc />
    /// <remarks>A standby edge gets no messages, and a failover moves all publishers to another edge.</remarks>
    public override bool IsOccasional => true;

    /// <inheritdoc />
    internal override string Unchangeable => "MQTT messages";

    /// <summary>Reads an entry of <c>edge.gateways</c>.</summary>
    public static GatewaysOptions Read(string name, YamlMap entry)
    {
        entry.Refuse("mode", "is not supported: published messages are always live");
        entry.Refuse("max_message_bytes", "is not supported: published messages are never truncated");
        return new(name, entry.Listen("address")) { Messages = MessageOptions.Read(entry) };
    }
}
