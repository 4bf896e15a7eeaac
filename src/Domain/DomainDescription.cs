using System.Globalization;
using System.Text;
using System.Text.Json.Serialization;
using Massif.Configuration;
using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>The roles of nodes. The name in lower case is the role in the certificate.</summary>
public enum NodeRole : byte
{
    /// <summary>Receives events and publishes them. Other nodes trust it only for its own events.</summary>
    [JsonStringEnumMemberName("edge")]
    Edge,

    /// <summary>Forwards envelopes. Other nodes do not trust it.</summary>
    [JsonStringEnumMemberName("relay")]
    Relay,

    /// <summary>One of the n replicas.</summary>
    [JsonStringEnumMemberName("core")]
    Core,

    /// <summary>Was removed. Its entry stays, because the positions of nodes never change.</summary>
    [JsonStringEnumMemberName("retired")]
    Retired,

    /// <summary>Writes events and alarms to a SIEM or a file. Believes what f + 1 replicas say.</summary>
    [JsonStringEnumMemberName("gateway")]
    Gateway,
}

/// <summary>What an operator may sign.</summary>
public enum OperatorRole : byte
{
    /// <summary>Rules.</summary>
    [JsonStringEnumMemberName("analyst")]
    Analyst,

    /// <summary>Everything, also who belongs to the domain.</summary>
    [JsonStringEnumMemberName("admin")]
    Admin,

    /// <summary>Nothing alone: it signs for people, and each decision needs the role of that person.</summary>
    [JsonStringEnumMemberName("console")]
    Console,

    /// <summary>No decisions: it keeps a copy of the ledger and endorses its checkpoints. Requires feature level 2.</summary>
    [JsonStringEnumMemberName("holder")]
    Holder,
}

/// <summary>A person or program whose signature counts in the domain.</summary>
/// <param name="Id">Unique name; lower-case letters, digits and hyphens.</param>
/// <param name="Role">What the operator may sign.</param>
/// <param name="Key">The Ed25519 key that verifies the signatures.</param>
public sealed record DomainOperator(string Id, OperatorRole Role, PublicKey Key)
{
    /// <summary>Gets the channels that the operator may read; empty for all. A restricted operator is read-only.</summary>
    public IReadOnlyList<string> Channels { get; init; } = [];

    /// <summary>Gets the organization that the operator belongs to; null if it names none.</summary>
    public string? Organization { get; init; }

    /// <summary>Gets the only tenant in which the key counts; null for a key of the provider, which counts in all.</summary>
    public string? Tenant { get; init; }
}

/// <summary>How many overlay paths a channel uses (docs/internals/protocols/paths.md).</summary>
public enum ChannelPaths : byte
{
    /// <summary>The best single path.</summary>
    [JsonStringEnumMemberName("one")]
    One,

    /// <summary>A copy over each of 2t + 1 node-disjoint paths.</summary>
    [JsonStringEnumMemberName("copies")]
    Copies,

    /// <summary>The cheapest path while all is well, and copies over 2t + 1 when it fails. Requires feature level 2.</summary>
    [JsonStringEnumMemberName("adaptive")]
    Adaptive,

    /// <summary>A shard over each of 2t + 1 paths, any t + 1 of which rebuild the batch. Requires feature level 2.</summary>
    [JsonStringEnumMemberName("coded")]
    Coded,
}

/// <summary>A channel: a name, the class of its streams, and its use of overlay paths.</summary>
/// <param name="Name">Unique name.</param>
/// <param name="Class">Bulk or urgent; each class of a source is a separate stream.</param>
/// <param name="Paths">Its use of paths. A stream follows the first channel of its class.</param>
public sealed record DomainChannel(string Name, StreamClass Class, ChannelPaths Paths)
{
    /// <summary>Gets <c>deadline_ms</c>; null for the default of its class. Requires feature level 2.</summary>
    public int? DeadlineMilliseconds { get; init; }

    /// <summary>Gets <c>ledger</c>: whether each of its events has a ledger entry of its own. Requires feature level 2.</summary>
    public bool Ledger { get; init; }

    /// <summary>Gets the time in which its events should reach the cores, in milliseconds.</summary>
    public int Deadline => DeadlineMilliseconds ?? (Class == StreamClass.Urgent ? 500 : 2_000);
}

/// <summary>One node in the domain description.</summary>
/// <param name="Index">Position in the description.</param>
/// <param name="Id">Unique name; lower-case letters, digits and hyphens.</param>
/// <param name="Role">Its role.</param>
/// <param name="Addresses">
/// The addresses of its bus, several if it has several networks; empty for an edge or gateway, which do not accept links.
/// </param>
/// <param name="ApiAddress">The address of a core's read API; null for other roles.</param>
/// <param name="PublicKey">
/// SubjectPublicKeyInfo (DER) of its P-256 key. The key is pinned, not the certificate, so a renewed certificate for the same key
/// changes nothing here.
/// </param>
/// <param name="EndToEndKeys">Its public keys for MACs and signatures, which work end to end through relays that are not trusted.</param>
public sealed record DomainNode(
    NodeIndex Index,
    string Id,
    NodeRole Role,
    IReadOnlyList<HostPort> Addresses,
    HostPort? ApiAddress,
    ReadOnlyMemory<byte> PublicKey,
    NodePublicKeys EndToEndKeys)
{
    /// <summary>Gets the first epoch with this node and its present keys. A core has no state of earlier epochs.</summary>
    public uint Since { get; init; } = 1;

    /// <summary>Gets the organization that runs it; null if it names none.</summary>
    public string? Organization { get; init; }

    /// <summary>Gets the physical machine that it runs on; null if it names none.</summary>
    public string? Host { get; init; }

    /// <summary>Gets the site, such as a data center, that it runs in; null if it names none.</summary>
    public string? Site { get; init; }

    /// <summary>Gets the cluster whose administrators control it; null if it names none.</summary>
    public string? Cluster { get; init; }

    /// <summary>Gets the keys of its warden; null if it has none.</summary>
    public WardenKeys? Warden { get; init; }

    /// <summary>Gets the keys of its start warden, which only attests starts; null if it has none. It excludes a warden.</summary>
    public WardenKeys? StartWarden { get; init; }

    /// <summary>Gets the keys of the warden or start warden that attests its starts; null if it has neither.</summary>
    public WardenKeys? Attester => Warden ?? StartWarden;

    /// <summary>Gets the TLS key of the <see cref="Attester"/> in base64, which identifies it in the stored state.</summary>
    public string? AttesterId => Attester is { } keys ? Convert.ToBase64String(keys.PublicKey.Span) : null;

    /// <summary>Gets the tenant that owns it, whose commands it gets and whose events it sends by default.</summary>
    public string Tenant { get; init; } = DomainTenant.DefaultName;

    /// <summary>Gets the other tenants whose events an edge of the provider may send, or <see cref="DomainTenant.All"/>.</summary>
    public IReadOnlyList<string> Serves { get; init; } = [];

    /// <summary>Gets the tenants that an edge no longer serves, but whose events the cores still accept from its spool.</summary>
    public IReadOnlyList<string> Draining { get; init; } = [];

    /// <inheritdoc />
    public override string ToString() => Id;
}

/// <summary>The domain description: the settings that must be equal on every node, checked and immutable.</summary>
public sealed class DomainDescription
{
    /// <summary>The maximum number of outputs of a domain.</summary>
    public const int OutputsMax = 64;

    /// <summary>The key of <see cref="RequiresAttestation"/>.</summary>
    public const string RequireAttestationKey = "require_attestation";

    private static readonly ReadDescription?[] LatelyRead = new ReadDescription?[16];
    private static int _read;

    private readonly Dictionary<string, DomainNode> _byId;
    private IReadOnlyList<DomainOperator> _operators = [];
    private IReadOnlyList<DomainNode>? _ownEdges, _sourceEdges;
    private ushort[]? _owners; // By the position of the node.

    /// <summary>Creates a domain from checked parts. Use <see cref="Load"/> to read a file.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The number of replicas does not allow f and k.</exception>
    /// <exception cref="ArgumentException">Two nodes have the same id, or an index differs from the position.</exception>
    public DomainDescription(
        string name,
        int faults,
        int recovering,
        int pathFaults,
        uint epoch,
        bool demo,
        IReadOnlyList<DomainNode> nodes,
        IReadOnlyList<DomainChannel> channels,
        ProtocolConstants protocol,
        int featureLevel = FeatureLevels.Newest)
    {
        FeatureLevel = featureLevel;
        (Name, PathFaults, Epoch, Demo) = (name, pathFaults, epoch, demo);
        (Nodes, Channels, Protocol) = (nodes, channels, protocol);
        Replicas = [.. nodes.Where(node => node.Role == NodeRole.Core)];
        Relays = [.. nodes.Where(node => node.Role == NodeRole.Relay)];
        Edges = [.. nodes.Where(node => node.Role == NodeRole.Edge)];
        Gateways = [.. nodes.Where(node => node.Role == NodeRole.Gateway)];
        Quorums = Quorums.For(Replicas.Count, faults, recovering);
        _byId = nodes.ToDictionary(node => node.Id, StringComparer.Ordinal);
        for (var i = 0; i < nodes.Count; i++)
        {
            if (nodes[i].Index.Value != i) throw new ArgumentException("The index of a node must be its position.", nameof(nodes));
        }

        Hash = Digest.Of(Encoding.UTF8.GetBytes(CanonicalText()));
    }

    /// <summary>Gets the name, which is the trust domain in every certificate.</summary>
    public string Name { get; }

    /// <summary>Gets the active feature level (<see cref="FeatureLevels"/>).</summary>
    public int FeatureLevel { get; }

    /// <summary>Gets the thresholds for n, f and k.</summary>
    public Quorums Quorums { get; }

    /// <summary>Gets t, the number of overlay paths that may be faulty at the same time.</summary>
    public int PathFaults { get; }

    /// <summary>Gets the epoch of keys and membership.</summary>
    public uint Epoch { get; }

    /// <summary>Gets f of the epoch before; 0 if there was none or a single core.</summary>
    public int PreviousFaults { get; init; }

    /// <summary>Gets how many consecutive epochs, up to this one, began with a renewal. Always 0 below feature level 3.</summary>
    public uint ConsecutiveRenewals { get; init; }

    /// <summary>Gets whether a core has a warden, so that its keys change without an administrator.</summary>
    public bool HasWardens => Replicas.Any(core => core.Warden is not null);

    /// <summary>
    /// Gets the hash of the state with which this epoch begins, if an operator restarted a domain that could not go on; else null.
    /// </summary>
    public Digest? RestartState { get; init; }

    /// <summary>Gets whether agreed time starts again from the cores' clocks in the first cut of this epoch (T18).</summary>
    public bool ResetsTime { get; init; }

    /// <summary>Gets the operator who restarted the domain; null if it went on by itself.</summary>
    public string? RestartedBy { get; init; }

    /// <summary>
    /// Gets what the operator accepted with the restart, in sentences for people: batches that are lost or not confirmed.
    /// </summary>
    public IReadOnlyList<string> RestartNotes { get; init; } = [];

    /// <summary>Gets the operators whose signatures count: those of the provider, and in a view also those of its tenant.</summary>
    public IReadOnlyList<DomainOperator> Operators { get => _operators; init => _operators = value; }

    /// <summary>Gets the tenants other than the default one, also those that were removed.</summary>
    public IReadOnlyList<DomainTenant> Tenants
    {
        get;
        init => (field, PresentByName) = (value, TenantViews.ByName(value));
    } = [];

    /// <summary>Gets the <see cref="TenantViews.PresentTenants"/> by name. All views share it.</summary>
    internal IReadOnlyDictionary<string, DomainTenant> PresentByName { get; private init; } = TenantViews.ByName([]);

    /// <summary>Gets the tenant for which this is a <see cref="ViewOf">view</see>; the default one for the description itself.</summary>
    public DomainTenant Tenant { get; private set; } = DomainTenant.Default;

    /// <summary>Gets the tenant for whose keys this is a reduced copy; null for the whole description.</summary>
    public string? CopyFor { get; init; }

    /// <summary>Gets the edges that <see cref="Tenant"/> owns. Only they get its commands and configurations.</summary>
    public IReadOnlyList<DomainNode> OwnEdges => _ownEdges ??= [.. Edges.Where(edge => edge.Tenant == Tenant.Name)];

    /// <summary>Gets the edges that may send events of <see cref="Tenant"/>.</summary>
    public IReadOnlyList<DomainNode> SourceEdges => _sourceEdges ??= [.. Edges.Where(edge => edge.MayServe(Tenant.Name))];

    /// <summary>Gets which decisions need several signatures.</summary>
    public ApprovalRules Approvals { get; init; } = ApprovalRules.None;

    /// <summary>Gets the schedule on which wardens renew cores; null if they do so only on request.</summary>
    public RecoverySchedule? Recovery { get; init; }

    /// <summary>Gets which releases wardens may start; null if the description allows none.</summary>
    public ReleasePolicy? Releases { get; init; }

    /// <summary>Gets whether a bypassed warden raises an alarm; null for only those wardens that have announced a start.</summary>
    public bool? RequiresAttestation { get; init; }

    /// <summary>Gets the retention and the cold store of the archives; null if each core's <c>node.yaml</c> alone decides.</summary>
    public DomainArchive? Archive { get; init; }

    /// <summary>Gets what the archives gave up with this epoch (<see cref="ArchiveShortening"/>).</summary>
    public IReadOnlyList<string> ArchiveShortened { get; init; } = [];

    /// <summary>Gets the CAs whose operator certificates count, newest first; empty until the first CA is replaced.</summary>
    public IReadOnlyList<DomainAuthority> Authorities { get; init; } = [];

    /// <summary>Gets whether this is a demonstration, in which relays may misbehave on request.</summary>
    public bool Demo { get; }

    /// <summary>
    /// Gets all nodes, also those that were removed; a <see cref="NodeIndex"/> is a position in this list.
    /// </summary>
    public IReadOnlyList<DomainNode> Nodes { get; }

    /// <summary>Gets the nodes that belong to the domain now.</summary>
    public IEnumerable<DomainNode> Members => Nodes.Where(node => node.Role != NodeRole.Retired);

    /// <summary>Gets the cores in order; a <see cref="ReplicaId"/> is a position in this list.</summary>
    public IReadOnlyList<DomainNode> Replicas { get; }

    /// <summary>Gets the relays in order.</summary>
    public IReadOnlyList<DomainNode> Relays { get; }

    /// <summary>Gets the edges in order.</summary>
    public IReadOnlyList<DomainNode> Edges { get; }

    /// <summary>Gets the gateways in order.</summary>
    public IReadOnlyList<DomainNode> Gateways { get; }

    /// <summary>Gets the channels; the position is the number of the channel in messages.</summary>
    public IReadOnlyList<DomainChannel> Channels { get; }

    /// <summary>Gets the constants of the protocols.</summary>
    public ProtocolConstants Protocol { get; }

    /// <summary>
    /// Gets SHA-256 of <see cref="CanonicalText"/>, which nodes compare when they connect. Addresses, keys and the epoch are not
    /// included. So a node can move or get a new key without being refused, and the epoch is compared separately.
    /// </summary>
    public Digest Hash { get; }

    /// <summary>Reads and checks <c>domain.yaml</c>; the domain is null exactly when there are errors.</summary>
    public static (DomainDescription? Domain, IReadOnlyList<ConfigError> Errors) Load(string path)
    {
        var errors = new ConfigErrors();
        return YamlDocument.ReadText(path, errors) is { } text ? Parse(text, path) : (null, errors.Items);
    }

    /// <summary>Reads and checks the text of a description; the domain is null exactly when there are errors.</summary>
    /// <remarks>
    /// Good texts are remembered for a while: a core reads the next description when an operator sends it, when it is proposed, when it is
    /// ordered and when the epoch begins, and the checks of all keys take milliseconds.
    /// </remarks>
    /// <param name="text">The text.</param>
    /// <param name="name">Its name in errors.</param>
    public static (DomainDescription? Domain, IReadOnlyList<ConfigError> Errors) Parse(string text, string name = "domain.yaml")
    {
        var digest = Digest.Of(Encoding.UTF8.GetBytes(text));
        if (Array.Find(LatelyRead, entry => entry?.Text == digest) is { } known) return (known.Domain, []);
        var read = ParseAnew(text, name);
        if (read.Domain is { } domain)
            LatelyRead[Interlocked.Increment(ref _read) & (LatelyRead.Length - 1)] = new(digest, domain); // A thread may overwrite it.
        return read;
    }

    private static (DomainDescription? Domain, IReadOnlyList<ConfigError> Errors) ParseAnew(string text, string name)
    {
        var errors = new ConfigErrors();
        var map = YamlDocument.Parse(name, text, errors);
        var domain = map is null ? null : DomainReader.Read(map, errors);
        return (errors.None ? domain : null, errors.Items);
    }

    /// <summary>Returns whether an epoch is over, and all later ones are among the <see cref="ConsecutiveRenewals"/>.</summary>
    public bool HasOnlyRenewalsSince(uint epoch) => epoch < Epoch && Epoch - epoch <= ConsecutiveRenewals;

    /// <summary>Returns the description as it holds within a tenant, whose operators count too.</summary>
    /// <remarks>A decision that is signed with a view is for its tenant. A view must not be edited or written.</remarks>
    public DomainDescription ViewOf(DomainTenant tenant)
    {
        if (tenant.Number == Tenant.Number) return this;
        var view = (DomainDescription)MemberwiseClone();
        view.Tenant = tenant;
        view._operators = [.. Operators.Where(one => one.Tenant is null), .. tenant.Operators];
        view._ownEdges = view._sourceEdges = null;
        return view;
    }

    /// <summary>Returns the number of the tenant that owns a node; <see cref="DomainTenant.Nobody"/> if that was removed.</summary>
    public ushort OwnerOf(ushort node) =>
        (_owners ??= [.. Nodes.Select(one => this.FindTenant(one.Tenant)?.Number ?? DomainTenant.Nobody)])[node];

    /// <summary>Returns the node at a position.</summary>
    public DomainNode this[NodeIndex index] => Nodes[index.Value];

    /// <summary>Returns the node with this id; null if there is none.</summary>
    public DomainNode? Find(string id) => _byId.GetValueOrDefault(id);

    /// <summary>Returns the replica id of a node; null if it is not a replica.</summary>
    public ReplicaId? ReplicaOf(NodeIndex node)
    {
        for (var i = 0; i < Replicas.Count; i++)
        {
            if (Replicas[i].Index == node) return new((byte)i);
        }

        return null;
    }

    /// <summary>Returns the deadline of a stream in milliseconds: the shortest of its channels, which share batches.</summary>
    public int DeadlineOf(StreamClass stream) => Channels.Where(channel => channel.Class == stream).Min(channel => channel.Deadline);

    /// <summary>Returns the node of a replica.</summary>
    public NodeIndex NodeOf(ReplicaId replica) => Replicas[replica.Index].Index;

    /// <summary>
    /// Returns whether one node opens the connection to the other. An edge connects to relays and cores, a relay or gateway to cores,
    /// and a core to the cores listed before it. So there is at most one link between two nodes.
    /// </summary>
    public bool Dials(NodeIndex from, NodeIndex to) => (this[from].Role, this[to].Role) switch
    {
        (NodeRole.Edge, NodeRole.Relay or NodeRole.Core) => true,
        (NodeRole.Relay or NodeRole.Gateway, NodeRole.Core) => true,
        (NodeRole.Core, NodeRole.Core) => from.Value > to.Value,
        _ => false,
    };

    /// <summary>Returns the text whose hash nodes compare: one entry per line, in a fixed order.</summary>
    public string CanonicalText()
    {
        var text = new StringBuilder();
        Line(text, $"massif-domain 1 {Name}");
        if (FeatureLevel > FeatureLevels.Level1) Line(text, $"{FeatureLevels.Key} {FeatureLevel}");
        Line(text, $"f {Quorums.Faults} k {Quorums.Recovering} t {PathFaults}");
        foreach (var node in Nodes) Line(text, $"node {node.Id} {node.Role}");
        foreach (var channel in Channels) Line(text, $"channel {channel.Name} {channel.Class} {channel.Paths}");
        foreach (var channel in Channels.Where(channel => channel.DeadlineMilliseconds is not null))
            Line(text, $"deadline {channel.Name} {channel.Deadline}");
        foreach (var channel in Channels.Where(channel => channel.Ledger)) Line(text, $"ledger {channel.Name}");
        foreach (var constant in ProtocolConstants.All) Line(text, $"{constant.Key} {constant.Get(Protocol)}");
        return text.ToString();
    }

    private sealed record ReadDescription(Digest Text, DomainDescription Domain);

    private static void Line(StringBuilder text, FormattableString line) =>
        text.Append(line.ToString(CultureInfo.InvariantCulture)).Append('\n');
}
