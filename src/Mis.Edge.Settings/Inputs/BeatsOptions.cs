using System.Net;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a listener for Filebeat, Winlogbeat and other clients of the Lumberjack v2 protocol.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public sealed record BeatsOptions(string Name, IPEndPoint Address) : StreamOptions(Name, Address)
{
    /// <inheritdoc />
    public override ListenAddress Listens => new($"edge.beats {Name}", IsUdp: false, Address);

    /// <summary>Reads an entry of <c>edge.beats</c>.</summary>
    public static BeatsOptions Read(string name, YamlMap entry)
    {
        var options = (BeatsOptions)new BeatsOptions(name, entry.Listen("address")).ReadCommon(entry);
        return options with { Tls = TlsFiles.Read(entry, required: false) };
    }
}
