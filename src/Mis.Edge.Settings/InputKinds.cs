namespace Massif.Mis.Edge.Settings;

/// <summary>The kinds of input that an edge can have. Each also has a line in <c>InputFactories</c>.</summary>
public static class InputKinds
{
    /// <summary>Gets all kinds.</summary>
    public static IReadOnlyList<InputKind> All { get; } =
    [
        new("syslog", "tcp", SyslogTcpOptions.Read),
        new("syslog", "udp", SyslogUdpOptions.Read),
        new("syslog", "tls", SyslogTcpOptions.ReadTls),
        new("relp", Protocol: null, RelpOptions.Read),
        new("agents", Protocol: null, RelpOptions.ReadAgents) { CanBeOnDemand = false },
        new("files", Protocol: null, FilesOptions.Read),
        new("journal", Protocol: null, JournalOptions.Read),
        new("integrity", Protocol: null, IntegrityOptions.Read) { CanBeOnDemand = false },
        new("containers", Protocol: null, ContainersOptions.Read),
        new("kubernetes", Protocol: null, KubernetesOptions.Read),
        new("stdin", Protocol: null, StandardInputOptions.Read) { Most = 1, CanBeOnDemand = false },
        new("http", Protocol: null, HttpOptions.Read),
        new("gelf", "udp", GelfUdpOptions.Read),
        new("gelf", "tcp", GelfTcpOptions.Read),
        new("beats", Protocol: null, BeatsOptions.Read),
        new("forward", Protocol: null, ForwardOptions.Read),
        new("fluent", Protocol: null, ForwardOptions.Read),
        new("kafka", Protocol: null, KafkaOptions.Read),
        new(CollectorTypes.Section, Protocol: null, CollectorTypes.Read) { CanBeOnDemand = false },
        new("collections", Protocol: null, CollectionOptions.Read) { CanBeOnDemand = false },
        new("gateways", Protocol: null, GatewaysOptions.Read) { CanBeOnDemand = false },
    ];
}
