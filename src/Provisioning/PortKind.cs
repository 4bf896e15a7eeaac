namespace Massif.Provisioning;

/// <summary>The purpose of a port that is assigned when a domain is created or extended.</summary>
public enum PortKind
{
    /// <summary>The bus of a core or relay.</summary>
    Bus,

    /// <summary>The HTTPS API of a core.</summary>
    Api,

    /// <summary>Health checks and metrics of a node.</summary>
    Http,

    /// <summary>Live syslog at an edge.</summary>
    Syslog,

    /// <summary>Replayed syslog at an edge.</summary>
    Replay,

    /// <summary>The block list that an edge serves to firewalls.</summary>
    Decisions,

    /// <summary>A member of a core or an edge.</summary>
    Member,

    /// <summary>The listener of a core or an edge for its members.</summary>
    Core,

    /// <summary>The link between the two machines of an edge.</summary>
    Pair,

    /// <summary>A team console.</summary>
    Console,

    /// <summary>Plain MQTT at a gateway.</summary>
    Mqtt,

    /// <summary>The listener of an edge for messages that are published at gateways.</summary>
    Gateway,

    /// <summary>The listener of an edge for enrolled agents.</summary>
    Agents,
}
