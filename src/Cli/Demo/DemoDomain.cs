using System.Net;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;
using Massif.WebConsole;
using Massif.WebConsole.Access;
using NSec.Cryptography;

namespace Massif.Cli;

/// <summary>The domain of a demonstration, created in a separate directory with free loopback ports.</summary>
internal sealed class DemoDomain
{
    private const int Replicas = 4;
    private const int Relays = 2;
    private readonly Dictionary<string, NodeOptions> _options;

    private DemoDomain(string directory, DomainDescription domain, Dictionary<string, NodeOptions> options) =>
        (Directory, Domain, _options) = (directory, domain, options);

    /// <summary>Gets the included rules, whose reactions are switched on.</summary>
    public static string Rules { get; } = ShippedRules.Text.Replace("mode: simulated", "mode: on", StringComparison.Ordinal);

    /// <summary>Gets the directory with all files of the demonstration.</summary>
    public string Directory { get; }

    /// <summary>Gets the domain description.</summary>
    public DomainDescription Domain { get; }

    /// <summary>Gets the edges.</summary>
    public IReadOnlyList<NodeOptions> Edges => [.. Domain.Edges.Select(edge => _options[edge.Id])];

    /// <summary>Gets whether lines are sent as events of now, and not replayed with their own time.</summary>
    public required bool IsLive { get; init; }

    /// <summary>Gets the listeners that were asked for.</summary>
    public required DemoListeners Listeners { get; init; }

    /// <summary>Gets where log lines are sent, at each edge.</summary>
    public IReadOnlyList<IPEndPoint> FeedListeners => [.. Edges.Select(edge => Listener(edge, FeedMode).Address)];

    /// <summary>Gets the name of these listeners.</summary>
    public string FeedName => Listener(Edges[0], FeedMode).Name;

    /// <summary>Gets the address to which a user can send lines during the demonstration.</summary>
    public IPEndPoint LiveListener => Listener(Edges[0], InputMode.Live).Address;

    /// <summary>Gets the largest message that these listeners take uncut, in bytes.</summary>
    public int LineBytesMax => Listener(Edges[0], FeedMode).Messages.BytesMax;

    /// <summary>Gets the directory with the operator's certificate and key.</summary>
    public string OperatorDirectory => Path.Combine(Directory, "clients", "operator");

    private InputMode FeedMode => IsLive ? InputMode.Live : InputMode.Replay;

    /// <summary>Gets the file with the operator's keys.</summary>
    public string OperatorKeyFile => Path.Combine(OperatorDirectory, "key.pem");

    /// <summary>Returns the settings of a node.</summary>
    public NodeOptions this[string id] => _options[id];

    /// <summary>Returns the path of a node's <c>node.yaml</c>.</summary>
    public string NodeFile(string id) => Path.Combine(Directory, "nodes", id, "node.yaml");

    /// <summary>Returns the file with the output of a node's process.</summary>
    public string LogFile(string id) => Path.Combine(Directory, "nodes", id, "output.log");

    public Key ReadOperatorKey() => OperatorKeys.TryReadSignatureKey(File.ReadAllText(OperatorKeyFile), out var key)
        ? key
        : throw new IOException($"{OperatorKeyFile} has no signing key.");

    /// <summary>Returns the settings of a console in which whoever has its address acts as the operator.</summary>
    public ConsoleOptions ConsoleFor(ClientOptions client, Key key, Action<string> log) =>
        new(client, new(IPAddress.Loopback, 0), SignInKey.Create())
        {
            Key = new(Domain, Domain.Operators[0].Id, key),
            Domain = Domain,
            Home = Directory,
            OwnRules = Rules,
            CheckOutputs = (text, errors) => OutputConfig.Validate("outputs", text, errors),
            Log = log,
        };

    /// <summary>Creates the domain; on failure the domain is null and the errors say why.</summary>
    public static (DemoDomain? Domain, IReadOnlyList<ConfigError> Errors) Create(string directory, DemoRequest request)
    {
        using var ports = new FreePorts();
        var errors = DomainMaker.Create(directory, new()
        {
            Name = "demo",
            Replicas = Replicas,
            Relays = Relays,
            Edges = request.Edges,
            Gateways = 1,
            PickPort = ports.Next,
            Demo = true,
            DiskLimitMebibytes = 4 * 1024,
            RulesText = Rules,
        });
        if (errors.Count > 0) return (null, errors);
        var (domain, domainErrors) = DomainDescription.Load(Path.Combine(directory, "domain.yaml"));
        if (domain is null) return (null, domainErrors);

        var firstEdge = Path.Combine(directory, "nodes", domain.Edges[0].Id, "node.yaml");
        var listeners = request.ListenTls || request.ListenRelp ? DemoListeners.Add(firstEdge, request, ports) : DemoListeners.None;
        var options = new Dictionary<string, NodeOptions>();
        foreach (var node in domain.Nodes)
        {
            var file = Path.Combine(directory, "nodes", node.Id, "node.yaml");
            if (request.Live) IgnoreTimestamps(file);
            var (own, nodeErrors) = NodeOptions.Load(file, EdgeOptions.Read);
            if (own is null) return (null, nodeErrors);
            options.Add(node.Id, own);
        }

        return (new(directory, domain, options) { IsLive = request.Live, Listeners = listeners }, []);
    }

    /// <summary>Makes the old lines of the input count at their arrival.</summary>
    private static void IgnoreTimestamps(string nodeFile) => File.WriteAllText(nodeFile, File.ReadAllText(nodeFile)
        .Replace("      mode: live\n", "      mode: live\n      forbidden_fields: [\"@timestamp\"]\n", StringComparison.Ordinal));

    private static SyslogTcpOptions Listener(NodeOptions edge, InputMode mode) =>
        EdgeOptions.Of(edge).Inputs.OfType<SyslogTcpOptions>().First(listener => listener.Messages.Mode == mode);
}
