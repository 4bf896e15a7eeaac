using System.Globalization;
using System.Net;
using Massif.Configuration;
using Massif.Storage;

namespace Massif.Domain;

/// <summary>Reads <c>node.yaml</c> and checks everything that does not need other files.</summary>
internal static class NodeOptionsReader
{
    private const long Mebibyte = 1024 * 1024;
    private const long LimitMebibytesMax = 1024 * 1024 * 1024; // 1 PiB, more than a node has.

    /// <summary>
    /// Reads the map. Wrong values are replaced by harmless ones, so that the correct paths can be checked in the same run.
    /// </summary>
    /// <param name="map">The whole file.</param>
    /// <param name="edge">Reads the section of an edge; null to skip it.</param>
    /// <param name="errors">Receives the mistakes.</param>
    public static NodeOptions Read(YamlMap map, EdgeSectionReader? edge, ConfigErrors errors)
    {
        var before = errors.Count;
        var directory = Path.GetDirectoryName(Path.GetFullPath(map.File)) ?? "/";
        string FullPath(string key, string fallback) => Path.GetFullPath(map.Text(key, fallback), directory);

        var role = map.EnumOrNull<NodeRole>("role");
        if (role is NodeRole.Edge or NodeRole.Gateway)
            map.Refuse("bus", $"{(role == NodeRole.Edge ? "an edge" : "a gateway")} does not accept links, so it has no bus listener");
        if (role is not (NodeRole.Edge or null)) map.Refuse("edge", "is only valid for an edge");
        if (role is not (NodeRole.Core or null)) map.Refuse("core", "is only valid for a core");
        if (role is not (NodeRole.Gateway or null)) map.Refuse("mqtt", "is only valid for a gateway");

        var bus = map.Map("bus", required: role is NodeRole.Relay or NodeRole.Core);
        var http = map.Map("http");
        var edgeSection = map.Map("edge", required: role == NodeRole.Edge);
        var core = map.Map("core", required: role == NodeRole.Core);
        var options = new NodeOptions
        {
            File = Path.GetFullPath(map.File),
            Id = map.Name("id"),
            Role = role ?? NodeRole.Edge,
            DomainFile = FullPath("domain", "domain.yaml"),
            DataDirectory = FullPath("data", "data"),
            CertificateFile = FullPath("certificate", "cert.pem"),
            KeyFile = FullPath("key", "key.pem"),
            CaFile = FullPath("ca", "ca.pem"),
            Durability = map.Enum<Durability>("durability", Durability.Power),
            LogLevel = map.Enum<LogThreshold>("log_level", LogThreshold.Information),
            BusListen = bus?.Listen("listen"),
            Uplinks = Uplink.Read(map, role),
            HttpListen = http is null ? new(IPAddress.Loopback, 1) : Loopback(http, "listen"),
            MonitorListen = map.MonitorListen(),
            Edge = edgeSection is null ? null : edge?.Invoke(edgeSection, FullPath("data", "data")),
            Core = core is null ? null : Core(core, FullPath("data", "data"), directory),
            Mqtt = map.Map("mqtt", required: false) is { } mqtt ? MqttOptions.Read(mqtt) : null,
        };
        bus?.End();
        http?.End();
        map.End();
        if (errors.Count == before) CheckPorts(map, options);
        return options;
    }

    private static CoreOptions Core(YamlMap map, string data, string directory)
    {
        var rules = map.Text("rules");
        var options = new CoreOptions(
            map.Listen("api_listen"),
            rules.Length == 0 ? "" : Path.GetFullPath(rules, directory),
            map.Integer("journal_limit_mib", 16, LimitMebibytesMax, 10 * 1024) * Mebibyte,
            (int)map.Integer("stop_at_free_percent", 0, 50, 5),
            ArchiveSettings.Read(map.Map("archive", required: false), data, directory))
        {
            HasJournalLimit = map.Has("journal_limit_mib"),
        };
        map.End();
        return options;
    }

    // Unlike monitor_listen, this address also serves an edge's sources and parsers.
    private static IPEndPoint Loopback(YamlMap map, string key)
    {
        var address = map.Listen(key);
        if (!IPAddress.IsLoopback(address.Address))
            map.Error(key, $"is \"{address}\"; health and metrics are not authenticated", "a loopback address");
        return address;
    }

    private static void CheckPorts(YamlMap map, NodeOptions options)
    {
        List<ListenAddress> listeners = [new("http.listen", IsUdp: false, options.HttpListen)];
        if (options.BusListen is { } bus) listeners.Insert(0, new("bus.listen", IsUdp: false, bus));
        if (options.MonitorListen is { } monitor) listeners.Add(new("monitor_listen", IsUdp: false, monitor));
        if (options.Core is { } core) listeners.Add(new("core.api_listen", IsUdp: false, core.ApiListen));
        if (options.Edge is { } edge) listeners.AddRange(edge.Listens);
        if (options.Mqtt is { } mqtt) listeners.AddRange(mqtt.Listens);
        for (var i = 0; i < listeners.Count; i++)
        {
            var one = listeners[i];
            foreach (var other in listeners[..i].Where(other => other.IsUdp == one.IsUdp && Collide(other.Address, one.Address)))
            {
                var port = string.Create(CultureInfo.InvariantCulture, $"{(one.IsUdp ? "UDP" : "TCP")} port {one.Address.Port}");
                map.Error(one.Name.Split('.')[0], $"{one.Name} and {other.Name} both listen on {port}");
            }
        }
    }

    private static bool Collide(IPEndPoint a, IPEndPoint b) =>
        a.Port == b.Port && (a.Address.Equals(b.Address) || IsAny(a.Address) || IsAny(b.Address));

    private static bool IsAny(IPAddress address) => address.Equals(IPAddress.Any) || address.Equals(IPAddress.IPv6Any);
}
