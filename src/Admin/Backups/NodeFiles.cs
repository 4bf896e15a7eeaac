using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Settings;

namespace Massif.Admin;

/// <summary>The files of a node that cannot be made again.</summary>
/// <param name="nodeFile">Path of <c>node.yaml</c>.</param>
/// <param name="options">Its settings.</param>
internal sealed class NodeFiles(string nodeFile, NodeOptions options) : IBackupFiles
{
    // What a node has received since it was installed. A journal is not among it: with an old one a core would not know its own votes.
    private static readonly string[] Received = ["domain-*.yaml", "*.pem"];
    // What belongs to a node beside its settings, if it has it.
    private static readonly string[] Beside =
        [PairOptions.FileName, PairOptions.CertificateName, PairOptions.KeyName, MemberList.FileName];

    // What the inputs, the enforcers and the watch of the sources of an edge keep in its data directory.
    private static readonly string[] Parts = ["inputs", "enforcers", "sources"];
    private static readonly string[] OfFleet = ["central.json", "fleet.json", "inventory.json"];

    private readonly EdgeOptions? _edge = options.Edge as EdgeOptions; // Null for other nodes.
    private readonly string _home = Path.GetDirectoryName(Path.GetFullPath(nodeFile)) ?? "/";

    public string Id => options.Id;

    public string Role => YamlMap.Word(options.Role);

    public string SettingsFile => Path.GetFullPath(nodeFile);

    public string DataDirectory => options.DataDirectory;

    /// <summary>Gets the paths: first what the settings name, then what the node has received, and <c>node.yaml</c> last.</summary>
    public IReadOnlyList<string> Paths
    {
        get
        {
            string[] named = [options.DomainFile, options.CaFile, options.CertificateFile, options.KeyFile];
            var rules = options.Core is { } core ? [core.RulesFile] : Array.Empty<string>();
            var received = new[] { options.DataDirectory, Path.Combine(options.DataDirectory, DescriptionFiles.OlderFolder) }
                .Where(Directory.Exists)
                .SelectMany(folder => Received.SelectMany(pattern => Directory.GetFiles(folder, pattern))).Order(StringComparer.Ordinal);
            var components = _edge?.Commands.Enforcers.OfType<DecisionsOptions>().Select(list => list.KeyFile);
            // An edge at which an operator has stopped all commands must not begin with them again.
            var stop = _edge?.Commands.StopFile ?? Path.Combine(options.DataDirectory, "commands.stop");
            var beside = Beside.Select(name => Path.Combine(_home, name)).Concat(components ?? []).Append(stop)
                .Append(ColdKeyring.In(options.DataDirectory).Path)
                .Where(file => File.Exists(file) || File.Exists(file + KeyCredential.Suffix));
            return [.. named.Concat(rules).Concat(beside).Concat(received).Distinct(StringComparer.Ordinal), Path.GetFullPath(nodeFile)];
        }
    }

    /// <summary>
    /// Gets the paths of what the parts of an edge keep between two runs, such as how far a file was read. A running edge replaces these
    /// files as a whole, and may delete them at any time.
    /// </summary>
    public IReadOnlyList<string> Kept =>
    [
        .. Parts.Select(part => Path.Combine(options.DataDirectory, part))
            .Where(Directory.Exists)
            .SelectMany(part => Directory.GetFiles(part, "*", SearchOption.AllDirectories))
            .Where(file => !file.EndsWith(".new", StringComparison.Ordinal)) // Not complete yet.
            .Order(StringComparer.Ordinal),
        .. OfFleet.Append(EarlierConditions.FileName).Select(name => Path.Combine(options.DataDirectory, name)).Where(File.Exists),
    ];
}
