using System.Net;
using Massif.Configuration;
using Massif.Domain;
using Massif.Get.Evtx;
using Massif.Get.Framing;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a listener for syslog over TCP, in either framing of RFC 6587, or over TLS (RFC 5425).</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public sealed record SyslogTcpOptions(string Name, IPEndPoint Address) : StreamOptions(Name, Address)
{
    /// <inheritdoc />
    public override ListenAddress Listens => new($"edge.syslog {Name}", IsUdp: false, Address);

    /// <summary>Reads an entry of <c>edge.syslog</c> with the protocol <c>tcp</c>.</summary>
    public static SyslogTcpOptions Read(string name, YamlMap entry)
    {
        foreach (var key in new[] { "certificate", "key", "client_ca" }) entry.Refuse(key, "requires protocol: tls");
        return ReadBoth(name, entry);
    }

    /// <summary>Reads an entry of <c>edge.syslog</c> with the protocol <c>tls</c>.</summary>
    public static SyslogTcpOptions ReadTls(string name, YamlMap entry) =>
        ReadBoth(name, entry) with { Tls = TlsFiles.Read(entry, required: true) };

    /// <inheritdoc />
    public override IMessageFraming NewFraming()
    {
        var syslog = new SyslogFraming(Messages.BytesMax, overTls: Tls is not null);
        return Messages.Mode == InputMode.Replay ? new ReplayFraming(syslog, Messages.BytesMax) : syslog;
    }

    private static SyslogTcpOptions ReadBoth(string name, YamlMap entry)
    {
        var options = (SyslogTcpOptions)new SyslogTcpOptions(name, entry.Listen("address")).ReadCommon(entry);
        return options with { Messages = options.Messages.WithYear(entry) };
    }
}
