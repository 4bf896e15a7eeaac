using System.Net;
using Massif.Configuration;
using Massif.Storage;

namespace Massif.Domain;

/// <summary>The lowest severity that a node logs.</summary>
public enum LogThreshold : byte
{
    /// <summary>Everything.</summary>
    Debug,

    /// <summary>Normal events that are of interest to an operator.</summary>
    Information,

    /// <summary>Problems that should be examined.</summary>
    Warning,

    /// <summary>Errors.</summary>
    Error,
}

/// <summary>The settings of a core.</summary>
/// <param name="ApiListen">The address of the HTTPS read API.</param>
/// <param name="RulesFile">Full path of the correlation rules.</param>
/// <param name="JournalLimitBytes">Size limit of the journal in bytes; the oldest segments are deleted first.</param>
/// <param name="StopAtFreePercent">New payloads wait if less than this percentage of the file system is free.</param>
/// <param name="Archive">How long it keeps events for search; null if it does not.</param>
public sealed record CoreOptions(
    IPEndPoint ApiListen, string RulesFile, long JournalLimitBytes, int StopAtFreePercent, ArchiveSettings? Archive)
{
    /// <summary>Gets whether the file sets <see cref="JournalLimitBytes"/>. The default yields to the backlog of outputs.</summary>
    public bool HasJournalLimit { get; init; }
}

/// <summary>The settings of one node: paths, addresses, limits. Read from <c>node.yaml</c>; all paths are full paths.</summary>
public sealed record NodeOptions
{
    /// <summary>The environment variable that a warden sets for its node.</summary>
    public const string PinnedVariable = "MASSIF_PINNED";

    /// <summary>Gets whether a warden has verified the configuration of this process, which must therefore not reload it.</summary>
    public static bool IsPinned => Environment.GetEnvironmentVariable(PinnedVariable) == "1";

    /// <summary>Gets the path of the <c>node.yaml</c> itself.</summary>
    public required string File { get; init; }

    /// <summary>Gets the node's id in the domain description.</summary>
    public required string Id { get; init; }

    /// <summary>Gets the role of the node, which must match the domain description.</summary>
    public required NodeRole Role { get; init; }

    /// <summary>Gets the path of the domain description.</summary>
    public required string DomainFile { get; init; }

    /// <summary>Gets the directory for all files that the node writes.</summary>
    public required string DataDirectory { get; init; }

    /// <summary>Gets the descriptions that the node received since its installation.</summary>
    public DescriptionFiles Descriptions => DescriptionFiles.Of(Role, DataDirectory);

    /// <summary>Gets the path of the certificate (PEM).</summary>
    public required string CertificateFile { get; init; }

    /// <summary>Gets the path of the private keys (PEM), which only the owner may read.</summary>
    public required string KeyFile { get; init; }

    /// <summary>Gets the path of the domain's CA certificate (PEM).</summary>
    public required string CaFile { get; init; }

    /// <summary>Gets the address on which relays and cores accept links; null for an edge, which does not.</summary>
    public IPEndPoint? BusListen { get; init; }

    /// <summary>Gets the uplinks over which the node opens links; empty if the routing table alone decides.</summary>
    public IReadOnlyList<Uplink> Uplinks { get; init; } = [];

    /// <summary>Gets the loopback address of <c>/healthz</c> and <c>/metrics</c>.</summary>
    public required IPEndPoint HttpListen { get; init; }

    /// <summary>Gets the address that serves only health and metrics, also to other machines; null for none.</summary>
    public IPEndPoint? MonitorListen { get; init; }

    /// <summary>Gets when written data counts as durable.</summary>
    public Durability Durability { get; init; }

    /// <summary>Gets the lowest severity that is logged.</summary>
    public LogThreshold LogLevel { get; init; } = LogThreshold.Information;

    /// <summary>Gets the settings of an edge; null for other roles.</summary>
    public IEdgeOptions? Edge { get; init; }

    /// <summary>Gets the settings of a core; null for other roles.</summary>
    public CoreOptions? Core { get; init; }

    /// <summary>Gets the settings of a gateway's MQTT broker; null if it has none.</summary>
    public MqttOptions? Mqtt { get; init; }

    /// <summary>Returns the effective settings of a core's archive in a domain; null if it keeps none.</summary>
    public ArchiveSettings? ArchiveIn(DomainDescription domain) => Core?.Archive?.Within(domain.Archive);

    /// <summary>Reads and checks only <c>node.yaml</c>. The options are null if and only if there are errors.</summary>
    /// <param name="path">Path of <c>node.yaml</c>.</param>
    /// <param name="edge">Reads the section of an edge; null to skip it.</param>
    /// <remarks><see cref="NodeConfig.Load"/> also checks it against the domain, the certificates and the files.</remarks>
    public static (NodeOptions? Options, IReadOnlyList<ConfigError> Errors) Load(string path, EdgeSectionReader? edge)
    {
        var errors = new ConfigErrors();
        var map = YamlDocument.Load(path, errors);
        var options = map is null ? null : NodeOptionsReader.Read(map, edge, errors);
        return (errors.None ? options : null, errors.Items);
    }

    /// <summary>Like <see cref="Load"/>, for a text that is not at its path yet. It skips the section of an edge.</summary>
    public static (NodeOptions? Options, IReadOnlyList<ConfigError> Errors) Parse(string path, string text)
    {
        var errors = new ConfigErrors();
        var map = YamlDocument.Parse(path, text, errors);
        var options = map is null ? null : NodeOptionsReader.Read(map, edge: null, errors);
        return (errors.None ? options : null, errors.Items);
    }

    /// <summary>
    /// Returns the rule file that a <c>node.yaml</c> names, even if there are other mistakes in it; null if it names none.
    /// </summary>
    public static string? RulesFileIn(string path)
    {
        var errors = new ConfigErrors();
        var rules = YamlDocument.Load(path, errors) is { } map ? NodeOptionsReader.Read(map, edge: null, errors).Core?.RulesFile : null;
        return string.IsNullOrEmpty(rules) ? null : rules;
    }
}
