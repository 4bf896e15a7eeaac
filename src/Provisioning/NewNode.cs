using Massif.Configuration;
using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>A node that is made for an existing domain: new keys, and addresses of its own or those of the node that it replaces.</summary>
/// <param name="Node">Its entry in the description.</param>
/// <param name="Keys">Its private keys.</param>
/// <param name="NodeText">The text of its <c>node.yaml</c>.</param>
public sealed record NewNode(DomainNode Node, NodeKeys Keys, string NodeText) : INewMember
{
    /// <summary>Gets its new warden; null if it has none.</summary>
    public NewWarden? Warden { get; private init; }

    /// <summary>Gets its address and inbound ports, for people; null if it keeps those of another node.</summary>
    public string? Summary { get; private init; }

    /// <inheritdoc />
    public string Id => Node.Id;

    /// <inheritdoc />
    public string Folder => "nodes";

    /// <inheritdoc />
    public string CertificateRole => YamlMap.Word(Node.Role);

    /// <inheritdoc />
    public byte[] CertificateKey => Keys.Tls.ExportSubjectPublicKeyInfo();

    /// <inheritdoc />
    public (string Name, string Text)? Settings => ("node.yaml", NodeText);

    /// <inheritdoc />
    public string ExportKeys() => Keys.ExportPem();

    /// <summary>Makes a node with the role, addresses and settings of another one, but with new keys.</summary>
    /// <param name="old">The node that it replaces.</param>
    /// <param name="nodeText">Its <c>node.yaml</c>, which stays as it is.</param>
    public static NewNode InPlaceOf(DomainNode old, string nodeText)
    {
        var keys = NodeKeys.Create();
        var node = old with { PublicKey = keys.Tls.ExportSubjectPublicKeyInfo(), EndToEndKeys = keys.Public, StartWarden = null };
        var made = new NewNode(node, keys, nodeText);
        return old.Warden is null ? made : made.WithWarden();
    }

    /// <summary>Makes a node with new keys.</summary>
    /// <param name="domain">The present domain.</param>
    /// <param name="others">The settings of the nodes that are known here.</param>
    /// <param name="role">Its role.</param>
    /// <param name="id">Its id.</param>
    /// <param name="host">Its host name or IP address.</param>
    /// <param name="port">Chooses the port for each listener that the role has.</param>
    /// <param name="brokerEdges">The edges that accept published messages; null if the node has no part in the MQTT broker.</param>
    /// <param name="hasAgents">Whether an edge listens for enrolled agents.</param>
    public static NewNode Make(
        DomainDescription domain, IReadOnlyCollection<NodeOptions> others, NodeRole role, string id, string host, Func<PortKind, int> port,
        IReadOnlyList<HostPort>? brokerEdges = null, bool hasAgents = false)
    {
        var defaults = new DomainMakerOptions
        {
            Name = domain.Name,
            RulesText = "",
            Durability = others.FirstOrDefault()?.Durability ?? default,
        };
        var planned = new PlannedNode(
            id,
            role,
            host,
            role is NodeRole.Edge or NodeRole.Gateway ? 0 : port(PortKind.Bus),
            role == NodeRole.Core ? port(PortKind.Api) : 0,
            port(PortKind.Http),
            role == NodeRole.Edge ? port(PortKind.Syslog) : 0,
            role == NodeRole.Edge ? port(PortKind.Replay) : 0,
            role == NodeRole.Edge ? port(PortKind.Decisions) : 0)
        {
            BrokerPort = brokerEdges is null ? 0 : port(role == NodeRole.Edge ? PortKind.Gateway : PortKind.Mqtt),
            AgentsPort = role == NodeRole.Edge && hasAgents ? port(PortKind.Agents) : 0,
            Edges = brokerEdges ?? [],
        };
        var keys = NodeKeys.Create();
        var node = planned.Describe(new(0), (keys.Tls.ExportSubjectPublicKeyInfo(), keys.Public));
        var made = new NewNode(node, keys, DomainPlan.For(defaults).NodeText(planned)) { Summary = planned.Summary };
        return role == NodeRole.Core && domain.Replicas.Any(core => core.Warden is not null) ? made.WithWarden() : made;
    }

    /// <inheritdoc />
    public void Dispose()
    {
        Keys.Dispose();
        Warden?.Dispose();
    }

    private NewNode WithWarden()
    {
        var warden = new NewWarden(Id, Node.Role == NodeRole.Core ? NodeText : null);
        return this with { Node = Node with { Warden = warden.Keys }, Warden = warden };
    }
}
