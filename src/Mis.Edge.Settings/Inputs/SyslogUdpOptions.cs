using System.Net;
using Massif.Configuration;
using Massif.Domain;
using Massif.Events;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a listener for syslog over UDP, with one message per datagram (RFC 5426).</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public sealed record SyslogUdpOptions(string Name, IPEndPoint Address) : InputOptions(Name)
{
    /// <summary>Gets the senders whose datagrams are accepted.</summary>
    public AllowedSenders AllowedSenders { get; init; } = AllowedSenders.Everyone;

    /// <inheritdoc />
    public override EventTransport Transport => EventTransport.Udp;

    /// <inheritdoc />
    public override ListenAddress Listens => new($"edge.syslog {Name}", IsUdp: true, Address);

    /// <summary>Reads an entry of <c>edge.syslog</c>.</summary>
    public static SyslogUdpOptions Read(string name, YamlMap entry)
    {
        entry.Refuse("max_connections", "does not apply to UDP");
        return new(name, entry.Listen("address"))
        {
            Messages = MessageOptions.Read(entry),
            AllowedSenders = AllowedSenders.Read(entry, "allowed_senders"),
        };
    }
}
