using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using YamlDotNet.RepresentationModel;
using static System.FormattableString;
using Node = YamlDotNet.RepresentationModel.YamlNode;

namespace Massif.Admin;

/// <summary>What a node's settings require of its pod. Only the chart knows the user's values, so it compares the two.</summary>
/// <param name="StorageBytes">The sum of the size limits of what it writes to its claim.</param>
/// <param name="Paths">The files and directories that it uses outside its own directory.</param>
/// <param name="Credentials">Whether it takes the credentials of a bucket from its environment.</param>
internal sealed record PodNeeds(long StorageBytes, IReadOnlyList<string> Paths, bool Credentials)
{
    private const long Mebibyte = 1024 * 1024;

    // Where the chart mounts the node's directory.
    private const string Home = "/node";

    // Every pod has its own volumes, and the CAs of its image.
    private static readonly string[] AlwaysPresent = [Home, "/data", "/tmp", "/etc/ssl", "/usr"];

    private static readonly string[] OtherPathKeys = ["certificate", "key", "ca", "domain", "rules", "restore_from", "directory"];

    /// <summary>Returns the needs of a node.</summary>
    /// <param name="options">Its settings.</param>
    /// <param name="archive">Those of its archive that are in effect; null if it has none.</param>
    /// <param name="podSettings">The <c>node.yaml</c> that its pod gets.</param>
    public static PodNeeds OfNode(NodeOptions options, ArchiveSettings? archive, string podSettings)
    {
        var isArchiveOnVolume = archive is not null && IsBelow(archive.Directory, options.DataDirectory);
        var storage = (options.Core?.JournalLimitBytes ?? 0)
            + (isArchiveOnVolume && archive!.LocalBytes != ArchiveSettings.NoLimit ? archive.LocalBytes : 0)
            + ((options.Edge as EdgeOptions)?.SpoolLimitBytes ?? 0)
            + (options.Mqtt?.QueueLimitBytes ?? 0);
        var paths = PathsIn(podSettings);
        if (archive?.Cold?.Directory is { } store) paths.Add(store);
        return new(storage, paths, archive?.Cold is { Directory: null, CredentialFiles: null });
    }

    /// <summary>Returns the needs of a team console with a <c>console.yaml</c>.</summary>
    public static PodNeeds OfConsole(string podSettings) => new(0, PathsIn(podSettings), Credentials: false);

    /// <summary>Returns it as the chart's value <c>needs</c>.</summary>
    public string ToYaml()
    {
        var paths = string.Join(", ", Paths.Select(YamlText.Quoted));
        return Invariant($"{{storageMi: {StorageBytes / Mebibyte}, paths: [{paths}], credentials: {(Credentials ? "true" : "false")}}}");
    }

    /// <summary>Returns a sentence for each need that the chart's default values do not meet.</summary>
    public IEnumerable<string> ListUnusual(string role)
    {
        var gibibytes = Math.Ceiling(StorageBytes / (1024.0 * Mebibyte));
        if (gibibytes > DefaultVolumeGibibytes(role))
            yield return Invariant($"the size limits add up to {gibibytes} GiB, so set a larger storage in the chart's values");
        foreach (var path in Paths) yield return $"pods do not have {path}, so mount it with the chart's values cold or volumeMounts";
        if (Credentials)
            yield return "pods need the credentials of the cold store, so set the chart's value cold.credentialsSecret or serviceAccount";
    }

    // As in the chart's values.yaml.
    private static int DefaultVolumeGibibytes(string role) => role switch
    {
        "core" => 30,
        "edge" => 12,
        "gateway" => 10,
        _ => 1,
    };

    private static List<string> PathsIn(string settings)
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(settings));
        var values = stream.Documents[0].AllNodes.OfType<YamlMappingNode>().SelectMany(map => map.Children)
            .Where(entry => NamesPath(entry.Key.ToString()))
            .SelectMany(entry => entry.Value is YamlSequenceNode list ? list.Children : (IEnumerable<Node>)[entry.Value]);
        return
        [
            .. values.OfType<YamlScalarNode>().Select(scalar => Path.GetFullPath(scalar.Value ?? "", Home))
                .Where(path => !Array.Exists(AlwaysPresent, parent => IsBelow(path, parent))).Distinct(),
        ];
    }

    // A stop file is absent as a rule.
    private static bool NamesPath(string key) => key != "stop_file" && (OtherPathKeys.Contains(key)
        || key.EndsWith("_file", StringComparison.Ordinal) || key.EndsWith("_files", StringComparison.Ordinal));

    private static bool IsBelow(string path, string parent) => $"{path}/".StartsWith($"{parent.TrimEnd('/')}/", StringComparison.Ordinal);
}
