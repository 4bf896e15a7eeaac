using Massif.Configuration;
using Massif.Outputs.Formats;

namespace Massif.Outputs.Destinations.Syslog;

/// <summary>How syslog messages travel.</summary>
public enum SyslogProtocol
{
    /// <summary>One message a datagram (RFC 5426).</summary>
    Udp,

    /// <summary>A connection (RFC 6587).</summary>
    Tcp,

    /// <summary>A connection under TLS (RFC 5425).</summary>
    Tls,
}

/// <summary>How a receiver finds the end of a message on a connection.</summary>
public enum SyslogFraming
{
    /// <summary>Its length stands before it (RFC 6587 section 3.4.1, RFC 5425 section 4.3).</summary>
    OctetCounting,

    /// <summary>A line feed stands behind it (RFC 6587 section 3.4.2).</summary>
    Newline,
}

/// <summary>Where a record that is not JSON can be cut and stay valid.</summary>
internal enum SyslogCutting
{
    /// <summary>Anywhere, because it is a line of text.</summary>
    Anywhere,

    /// <summary>In the message, which is the last value of CEF and LEEF.</summary>
    InLastValue,

    /// <summary>Nowhere.</summary>
    Nowhere,
}

/// <summary>The settings of an output to a syslog receiver.</summary>
/// <param name="Host">Name or address of the receiver.</param>
/// <param name="Port">Its port.</param>
/// <param name="Protocol">How messages travel.</param>
public sealed record SyslogDestinationOptions(string Host, int Port, SyslogProtocol Protocol) : DestinationOptions
{
    /// <summary>Gets the header before each record.</summary>
    public SyslogHeader Header { get; init; }

    /// <summary>Gets how a message ends on a connection.</summary>
    public SyslogFraming Framing { get; init; }

    /// <summary>Gets the longest message in bytes. Default 8000: rsyslog divides those above 8096.</summary>
    public int MessageBytesMax { get; init; } = 8000;

    /// <summary>Gets the file with the certificates of the authorities that may sign the receiver's certificate; for TLS only.</summary>
    public string CaFile { get; init; } = "";

    /// <summary>Gets the file with the certificate that the gateway shows; empty for none.</summary>
    public string CertificateFile { get; init; } = "";

    /// <summary>Gets the file with the key of that certificate.</summary>
    public string KeyFile { get; init; } = "";

    /// <summary>Gets the name that must be in the receiver's certificate.</summary>
    public string ServerName { get; init; } = Host;

    /// <inheritdoc />
    public override string FormatDefault => "ecs";

    /// <inheritdoc />
    public override string Target => $"{YamlMap.Word(Protocol)} {new HostPort(Host, Port)}";

    /// <summary>Gets where the records of its format can be cut.</summary>
    internal SyslogCutting Cutting { get; init; }

    /// <summary>Reads the settings.</summary>
    public static SyslogDestinationOptions Read(YamlMap map)
    {
        var host = map.Value("host", text => IsHost(text) ? text : null, "a host name or IP address");
        var protocol = map.Enum<SyslogProtocol>("protocol", SyslogProtocol.Tcp);
        var port = (int)map.Integer("port", 1, 65535, protocol == SyslogProtocol.Tls ? 6514 : 514);
        var header = map.Enum<SyslogHeader>("header", SyslogHeader.Rfc5424);
        var options = new SyslogDestinationOptions(host ?? "", port, protocol) { Header = header };
        options = protocol == SyslogProtocol.Udp ? ReadUdp(map, options) : ReadStream(map, options);
        return protocol == SyslogProtocol.Tls ? ReadTls(map, options) : RefuseTls(map, options);
    }

    /// <inheritdoc />
    public override IOutputFormat Wrap(IOutputFormat format) => Header == SyslogHeader.None ? format : new SyslogFormat(Header, format);

    /// <inheritdoc />
    public override IDestination Create(DestinationContext context) =>
        Protocol == SyslogProtocol.Udp ? new SyslogUdpDestination(this, context) : new SyslogDestination(this, context);

    /// <summary>Returns these settings for the records of a format.</summary>
    internal SyslogDestinationOptions For(IOutputFormat format) => this with
    {
        Cutting = format switch
        {
            RawFormat => SyslogCutting.Anywhere,
            CefFormat or LeefFormat => SyslogCutting.InLastValue,
            _ => SyslogCutting.Nowhere,
        },
    };

    private static SyslogDestinationOptions ReadUdp(YamlMap map, SyslogDestinationOptions options)
    {
        map.Refuse("framing", "does not apply to UDP, where each datagram is one message");
        return options with { MessageBytesMax = (int)map.Integer("max_message_bytes", 480, 65_507, options.MessageBytesMax) };
    }

    private static SyslogDestinationOptions ReadStream(YamlMap map, SyslogDestinationOptions options)
    {
        return options with
        {
            Framing = map.Enum<SyslogFraming>("framing", SyslogFraming.OctetCounting),
            MessageBytesMax = (int)map.Integer("max_message_bytes", 480, 2_000_000, options.MessageBytesMax),
        };
    }

    private static SyslogDestinationOptions ReadTls(YamlMap map, SyslogDestinationOptions options)
    {
        var (certificate, key) = (ReadPath(map, "certificate_file", required: false), ReadPath(map, "key_file", required: false));
        if (map.Has("certificate_file") != map.Has("key_file"))
            map.Error(map.Has("key_file") ? "key_file" : "certificate_file", "certificate_file and key_file must be set together");
        return options with
        {
            CaFile = ReadPath(map, "ca_file", required: true),
            CertificateFile = certificate,
            KeyFile = key,
            ServerName = map.Text("server_name", options.Host.Length == 0 ? "-" : options.Host),
        };
    }

    private static SyslogDestinationOptions RefuseTls(YamlMap map, SyslogDestinationOptions options)
    {
        foreach (var key in (string[])["ca_file", "certificate_file", "key_file", "server_name"]) map.Refuse(key, "requires protocol: tls");
        return options;
    }

    private static bool IsHost(string text) =>
        HostPort.TryParse(text.Contains(':', StringComparison.Ordinal) ? $"[{text}]:1" : $"{text}:1", out _);

    private static string ReadPath(YamlMap map, string key, bool required) =>
        map.Value(key, text => text.StartsWith('/') ? text : null, "an absolute path, such as /etc/massif/siem-ca.pem", required) ?? "";
}
