using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>The keys and files of a new warden.</summary>
/// <param name="id">The ID of its node.</param>
/// <param name="coreText">The <c>node.yaml</c> from which it renews a core; null for other roles.</param>
public sealed class NewWarden(string id, string? coreText) : INewMember
{
    /// <summary>The folder of the domain's directory with one directory per warden.</summary>
    public const string FolderName = "wardens";

    /// <summary>The file with a warden's settings.</summary>
    public const string FileName = "warden.yaml";

    /// <summary>The folder with a warden's trusted copy of its core's configuration.</summary>
    public const string Template = "template";

    private readonly NodeKeys _keys = NodeKeys.Create();

    /// <summary>Gets its entry in the description.</summary>
    public WardenKeys Keys => new(CertificateKey, _keys.Public);

    /// <inheritdoc />
    public string Id => id;

    /// <inheritdoc />
    public string Folder => FolderName;

    /// <inheritdoc />
    public string CertificateRole => DomainTrust.WardenRole;

    /// <inheritdoc />
    public byte[] CertificateKey => _keys.Tls.ExportSubjectPublicKeyInfo();

    /// <inheritdoc />
    public (string Name, string Text)? Settings => (FileName, SettingsOf(id));

    internal static string SettingsOf(string id) => $"""
        # Settings of the warden of "{id}" (docs/operate/wardens.md). Paths are relative to this file.
        # Start it instead of the node: massif warden -c warden.yaml
        id: {id}
        node: {NodeDirectoryOf(id)}
        # driver: process   # process, systemd or program. The unit massif-warden@{id} defaults to systemd.

        """;

    /// <summary>Returns where a new warden expects its node, relative to its own directory.</summary>
    public static string NodeDirectoryOf(string id) => $"../../nodes/{id}";

    /// <summary>Returns the path of a warden's settings in the directory of a domain.</summary>
    public static string FileIn(string directory, string id) => Path.Combine(directory, FolderName, id, FileName);

    /// <inheritdoc />
    public string ExportKeys() => _keys.ExportPem();

    /// <inheritdoc />
    public void Dispose() => _keys.Dispose();

    /// <summary>Gives a new warden the signed lists of the others, and one for this program if the domain's release key is here.</summary>
    internal static void AddReleases(string home, string domainDirectory)
    {
        var wardens = Path.Combine(domainDirectory, FolderName);
        foreach (var other in Directory.Exists(wardens) ? Directory.GetDirectories(wardens) : [])
        {
            var lists = Path.Combine(other, ReleaseSigner.Folder);
            foreach (var file in Directory.Exists(lists) ? Directory.GetFiles(lists, "*", SearchOption.AllDirectories) : [])
            {
                var copy = Path.Combine(home, Path.GetRelativePath(other, file));
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.Copy(file, copy, overwrite: true);
            }
        }

        var key = Path.Combine(domainDirectory, ReleaseKey.FileName);
        if (File.Exists(key)) ReleaseSigner.AllowRunningProgram(key, [home]);
    }

    internal void WriteTemplate(string home, string rules) => WriteTemplate(home, coreText, rules);

    internal static void WriteTemplate(string home, string? coreText, string rules)
    {
        if (coreText is null) return;
        var template = Path.Combine(home, Template);
        DomainFiles.MakeDirectory(template);
        File.WriteAllText(Path.Combine(template, "node.yaml"), coreText);
        File.WriteAllText(Path.Combine(template, "rules.yaml"), rules);
    }
}
