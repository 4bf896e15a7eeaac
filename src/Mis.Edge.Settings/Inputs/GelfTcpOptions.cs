using System.Net;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a listener for GELF over TCP, with a zero byte after each message.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public sealed record GelfTcpOptions(string Name, IPEndPoint Address) : StreamOptions(Name, Address)
{
    /// <inheritdoc />
    public override ListenAddress Listens => new($"edge.gelf {Name}", IsUdp: false, Address);

    /// <summary>Reads an entry of <c>edge.gelf</c> with the protocol <c>tcp</c>.</summary>
    public static GelfTcpOptions Read(string name, YamlMap entry)
    {
        var options = (GelfTcpOptions)new GelfTcpOptions(name, entry.Listen("address")).ReadCommon(entry);
        return options with { Tls = TlsFiles.Read(entry, required: false) };
    }
}
