using System.Net;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Inputs.Sockets;

namespace Massif.Mis.Edge.Inputs.Gelf;

/// <summary>The settings of a listener for GELF over TCP, with a zero byte after each message.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public sealed record GelfTcpOptions(string Name, IPEndPoint Address) : StreamOptions(Name, Address)
{
    /// <inheritdoc />
    public override ListenAddress Listens => new($"edge.gelf {Name}", IsUdp: false, Address);

    /// <inheritdoc />
    public override long MemoryBytes => base.MemoryBytes + ((long)MaxConnections * GelfStreams.BytesPerConnection(Messages.BytesMax));

    /// <summary>Reads an entry of <c>edge.gelf</c> with the protocol <c>tcp</c>.</summary>
    public static GelfTcpOptions Read(string name, YamlMap entry)
    {
        ArgumentNullException.ThrowIfNull(entry);
        var options = (GelfTcpOptions)new GelfTcpOptions(name, entry.Listen("address")).ReadCommon(entry);
        return options with { Tls = TlsFiles.Read(entry, required: false) };
    }

    /// <inheritdoc />
    public override IInput Create(InputContext context) =>
        new StreamInput(this, context with { Sink = new GelfStreams(context, Messages.BytesMax) });
}
