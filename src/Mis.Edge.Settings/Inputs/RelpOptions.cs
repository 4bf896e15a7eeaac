using System.Net;
using Massif.Configuration;
using Massif.Domain;
using Massif.Events;
using Massif.Get.Framing;
using Massif.Get.Framing.Relp;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a listener for RELP, the protocol of rsyslog with acknowledgements.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public sealed record RelpOptions(string Name, IPEndPoint Address) : StreamOptions(Name, Address)
{
    /// <summary>
    /// Most bytes that one frame may announce: 16 MiB. A longer message than the limit of the listener is cut. If it were refused, its
    /// sender would send it again for ever, and nothing after it.
    /// </summary>
    internal const int FrameBytesMax = SyslogFraming.CountMax;

    /// <summary>Gets whether agents can fetch the signed commands of the edge from it.</summary>
    public bool RelaysCommands { get; init; }

    /// <summary>Gets whether it is an entry of <c>edge.agents</c>, which admits only enrolled agents.</summary>
    public bool IsForEnrolled { get; init; }

    /// <inheritdoc />
    public override bool HasMarks => IsForEnrolled;

    /// <inheritdoc />
    public override EventTransport Transport => IsForEnrolled ? EventTransport.Tls : base.Transport;

    /// <inheritdoc />
    public override ListenAddress Listens => new($"edge.{(IsForEnrolled ? "agents" : "relp")} {Name}", IsUdp: false, Address);

    /// <summary>Reads an entry of <c>edge.relp</c>.</summary>
    public static RelpOptions Read(string name, YamlMap entry)
    {
        var options = (RelpOptions)new RelpOptions(name, entry.Listen("address")).ReadCommon(entry);
        return options with { Tls = TlsFiles.Read(entry, required: false), RelaysCommands = entry.Flag("commands", false) };
    }

    /// <summary>Reads an entry of <c>edge.agents</c>. Each agent has two connections.</summary>
    public static RelpOptions ReadAgents(string name, YamlMap entry)
    {
        var address = entry.Listen(entry.Has("address") ? "address" : "listen");
        var options = new RelpOptions(name, address) { IsForEnrolled = true, RelaysCommands = true, MaxConnections = 10_000 };
        return (RelpOptions)options.ReadCommon(entry);
    }

    /// <inheritdoc />
    public override IMessageFraming NewFraming() => new RelpFraming(FrameBytesMax, Messages.BytesMax);
}
