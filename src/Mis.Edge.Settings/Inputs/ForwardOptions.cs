using System.Net;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of a listener for Fluentd, Fluent Bit and other clients of the Forward protocol.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public sealed record ForwardOptions(string Name, IPEndPoint Address) : StreamOptions(Name, Address)
{
    /// <inheritdoc cref="HttpOptions.RequestMebibytesMax" />
    public int RequestMebibytesMax { get; init; } = HttpOptions.RequestMebibytesDefault;

    /// <summary>Gets the keys of the handshake; null if there is none.</summary>
    public TokenSource? SharedKey { get; init; }

    /// <inheritdoc />
    public override ListenAddress Listens => new($"edge.forward {Name}", IsUdp: false, Address);

    /// <summary>Reads an entry of <c>edge.forward</c>.</summary>
    public static ForwardOptions Read(string name, YamlMap entry) =>
        (ForwardOptions)new ForwardOptions(name, entry.Listen("address")).ReadCommon(entry) with
        {
            RequestMebibytesMax = HttpOptions.ReadRequestLimit(entry),
            Tls = TlsFiles.Read(entry, required: false),
            SharedKey = TokenSource.Read(entry, "shared_key"),
        };
}
