using System.Net;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>Reads values that occur in several sections of a <c>node.yaml</c>.</summary>
public static class CommonKeys
{
    private const string ListenForm = "ADDRESS:PORT, as in 127.0.0.1:5514 or [::]:5514";

    /// <summary>Reads a name or id; empty if it is missing or wrong.</summary>
    public static string Name(this YamlMap map, string key) => map.Text(key, pattern: DomainReader.Name(), allowed: DomainReader.NameForm);

    /// <summary>Reads an address of this machine with a port.</summary>
    /// <param name="map">The map.</param>
    /// <param name="key">The key.</param>
    /// <param name="fallback">The value if the key is missing; null if the key is required.</param>
    public static IPEndPoint Listen(this YamlMap map, string key, IPEndPoint? fallback = null) =>
        map.Value(key, EndPoint, ListenForm, required: fallback is null) ?? fallback ?? new(IPAddress.Loopback, 1);

    /// <summary>Reads the address of health and metrics for other machines, from the file or the environment; null for none.</summary>
    public static IPEndPoint? MonitorListen(this YamlMap map)
    {
        var inFile = map.Value("monitor_listen", EndPoint, ListenForm, required: false);
        if (Environment.GetEnvironmentVariable("MASSIF_MONITOR_LISTEN") is not { Length: > 0 } text) return inFile;
        if (EndPoint(text) is null) map.Error("monitor_listen", $"MASSIF_MONITOR_LISTEN is \"{text}\"", ListenForm);
        return EndPoint(text);
    }

    private static IPEndPoint? EndPoint(string text) =>
        HostPort.TryParse(text, out var value) && value.Address is { } ip ? new(ip, value.Port) : null;
}
