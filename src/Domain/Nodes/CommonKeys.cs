using System.Net;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>Reads values that occur in several sections of a <c>node.yaml</c>.</summary>
public static class CommonKeys
{
    private const string ListenForm = "ADDRESS:PORT, as in 127.0.0.1:5514 or [::]:5514";

    /// <summary>Reads a name or id; empty if it is missing or wrong.</summary>
    public static string Name(this YamlMap map, string key)
    {
        ArgumentNullException.ThrowIfNull(map);
        return map.Text(key, pattern: DomainReader.Name(), allowed: DomainReader.NameForm);
    }

    /// <summary>Reads an address of this machine with a port.</summary>
    /// <param name="map">The map.</param>
    /// <param name="key">The key.</param>
    /// <param name="fallback">The value if the key is missing; null if the key is required.</param>
    public static IPEndPoint Listen(this YamlMap map, string key, IPEndPoint? fallback = null)
    {
        ArgumentNullException.ThrowIfNull(map);
        return map.Value(key, EndPoint, ListenForm, required: fallback is null) ?? fallback ?? new(IPAddress.Loopback, 1);

        static IPEndPoint? EndPoint(string text) =>
            HostPort.TryParse(text, out var value) && value.Address is { } ip ? new(ip, value.Port) : null;
    }
}
