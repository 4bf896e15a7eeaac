using System.Net;
using Massif.Configuration;
using Massif.Domain;
using Massif.Events;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings that all listeners for connections have.</summary>
/// <param name="Name">Unique name at this edge.</param>
/// <param name="Address">The address to listen on.</param>
public abstract record StreamOptions(string Name, IPEndPoint Address) : InputOptions(Name)
{
    /// <summary>Gets the senders whose connections are accepted.</summary>
    public AllowedSenders AllowedSenders { get; init; } = AllowedSenders.Everyone;

    /// <summary>Gets the proxies whose header of the PROXY protocol is believed; null if senders connect directly.</summary>
    public AllowedSenders? AllowedProxies { get; init; }

    /// <summary>Gets the largest number of connections.</summary>
    public int MaxConnections { get; init; } = 1_000;

    /// <summary>Gets the files for TLS; null if the listener does not use it.</summary>
    public TlsFiles? Tls { get; init; }

    /// <inheritdoc />
    public override EventTransport Transport => Tls is null ? EventTransport.Tcp : EventTransport.Tls;

    /// <summary>Reads the keys that all these listeners have, except those for TLS.</summary>
    protected StreamOptions ReadCommon(YamlMap entry)
    {
        return this with
        {
            Messages = MessageOptions.Read(entry),
            AllowedSenders = AllowedSenders.Read(entry, "allowed_senders"),
            AllowedProxies = ReadProxies(entry),
            MaxConnections = (int)entry.Integer("max_connections", 1, 100_000, MaxConnections),
        };
    }

    private static AllowedSenders? ReadProxies(YamlMap entry)
    {
        var isUsed = entry.Flag("proxy_protocol", fallback: false);
        // Anyone else could claim to be any sender.
        if (isUsed && !entry.Has("allowed_proxies")) entry.Error("proxy_protocol", "needs allowed_proxies: the addresses of the proxies");
        if (!isUsed && entry.Has("allowed_proxies")) entry.Error("allowed_proxies", "has no effect without proxy_protocol: true");
        var proxies = AllowedSenders.Read(entry, "allowed_proxies");
        return isUsed ? proxies : null;
    }
}
