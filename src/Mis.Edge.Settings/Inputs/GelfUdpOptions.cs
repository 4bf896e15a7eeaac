using System.Net;
using Massif.Configuration;
using Massif.Domain;
using Massif.Events;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a listener for GELF over UDP.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public sealed record GelfUdpOptions(string Name, IPEndPoint Address) : InputOptions(Name)
{
    /// <summary>Gets the senders whose datagrams are accepted.</summary>
    public AllowedSenders AllowedSenders { get; init; } = AllowedSenders.Everyone;

    /// <inheritdoc />
    public override EventTransport Transport => EventTransport.Udp;

    /// <inheritdoc />
    public override ListenAddress Listens => new($"edge.gelf {Name}", IsUdp: true, Address);

    /// <summary>Reads an entry of <c>edge.gelf</c> with the protocol <c>udp</c>.</summary>
    public static GelfUdpOptions Read(string name, YamlMap entry)
    {
        entry.Refuse("max_connections", "does not apply to UDP");
        return new(name, entry.Listen("address"))
        {
            Messages = MessageOptions.Read(entry),
            AllowedSenders = AllowedSenders.Read(entry, "allowed_senders"),
        };
    }
}
