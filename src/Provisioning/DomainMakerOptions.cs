using Massif.Domain;
using Massif.Storage;

namespace Massif.Provisioning;

/// <summary>The options for a new domain. The defaults give a domain on one machine.</summary>
public sealed record DomainMakerOptions
{
    /// <summary>The port on which the edges of a domain that was founded by tokens listen for agents.</summary>
    public const int AgentsPort = 2515;

    /// <summary>Gets the name of the domain.</summary>
    public string Name { get; init; } = "massif";

    /// <summary>Gets n, the number of cores, which get the ids <c>core1</c>, <c>core2</c>, ...</summary>
    public int Replicas { get; init; } = 4;

    /// <summary>Gets the number of edges, which get the ids <c>edge1</c>, ...</summary>
    public int Edges { get; init; } = 1;

    /// <summary>Gets the number of relays, which get the ids <c>relay1</c>, ...</summary>
    public int Relays { get; init; } = 2;

    /// <summary>Gets the number of gateways, which get the ids <c>gateway1</c>, ...</summary>
    public int Gateways { get; init; }

    /// <summary>Gets f; null for the largest that n allows.</summary>
    public int? Faults { get; init; }

    /// <summary>Gets k, the number of cores that may be renewed at once. Above 0, every core gets a warden.</summary>
    public int Recovering { get; init; }

    /// <summary>Gets when wardens renew the cores, if <see cref="Recovering"/> is above 0.</summary>
    public RecoverySchedule Recovery { get; init; } = RecoverySchedule.Default;

    /// <summary>Gets t; null for the largest that the relays allow.</summary>
    public int? PathFaults { get; init; }

    /// <summary>Gets the host name or IP address of every node that is not in <see cref="Addresses"/>.</summary>
    public string Address { get; init; } = "127.0.0.1";

    /// <summary>Gets host names or IP addresses by node id.</summary>
    public IReadOnlyDictionary<string, string> Addresses { get; init; } = new Dictionary<string, string>();

    /// <summary>Gets the hosts and sites of the nodes.</summary>
    public Placement Placement { get; init; } = Placement.None;

    /// <summary>Gets whether ports count up only among the nodes that have the same address.</summary>
    public bool PortsPerMachine { get; init; }

    /// <summary>Gets the first port of the bus; each relay and core takes the next.</summary>
    public int BusPort { get; init; } = 7400;

    /// <summary>Gets the first port of the read API; each core takes the next.</summary>
    public int ApiPort { get; init; } = 7500;

    /// <summary>Gets the first port of health and metrics; each node takes the next.</summary>
    public int HttpPort { get; init; } = 7600;

    /// <summary>Gets the syslog port of the first edge; the number increases by 2 for each further edge.</summary>
    public int SyslogPort { get; init; } = 5514;

    /// <summary>Gets the replay port of the first edge; the number increases by 2 for each further edge.</summary>
    public int ReplayPort { get; init; } = 5515;

    /// <summary>Gets the port on which the first edge says what is blocked; each edge takes the next.</summary>
    public int DecisionsPort { get; init; } = 7800;

    /// <summary>Gets the first MQTT port; each gateway takes the next. Null for no MQTT, 0 to use <see cref="PickPort"/>.</summary>
    public int? MqttPort { get; init; }

    /// <summary>Gets a function that chooses all ports instead, for example free ones for a demonstration.</summary>
    public Func<int>? PickPort { get; init; }

    /// <summary>Gets the feature level.</summary>
    public int FeatureLevel { get; init; } = FeatureLevels.Newest;

    /// <summary>Gets whether relays may misbehave on request.</summary>
    public bool Demo { get; init; }

    /// <summary>Gets when the nodes treat written data as durable.</summary>
    public Durability Durability { get; init; }

    /// <summary>
    /// Gets the use of paths; null for the default, which is adaptive, and copies at feature level 1. Urgent events never take only one.
    /// </summary>
    public ChannelPaths? Paths { get; init; }

    /// <summary>Gets the size limit of an edge's spool and of a core's journal, in MiB.</summary>
    public int DiskLimitMebibytes { get; init; } = DefaultDiskLimitMebibytes;

    internal const int DefaultDiskLimitMebibytes = 10 * 1024;

    /// <summary>Gets the text of the rule file for each core.</summary>
    public required string RulesText { get; init; }

    /// <summary>Gets the validity of the certificates in days.</summary>
    public int CertificateDays { get; init; } = CertificateAuthority.DefaultDays;
}
