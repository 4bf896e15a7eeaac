using Massif.Client;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>The files of a team console that cannot be created again.</summary>
internal sealed class ConsoleFiles : IBackupFiles
{
    private static readonly string[] Credentials = ["domain.yaml", "ca.pem", "cert.pem", "key.pem"];

    // Not the sessions and one-time links: a restore would revive those that have ended or been used since.
    private static readonly string[] InData = ["accounts.json", "people.json", "address", "https.pem", "https.key"];

    private readonly string _home;
    private readonly string[] _named;

    /// <summary>Reads a <c>console.yaml</c>. It does not load the files that this names, so their keys may be locked.</summary>
    /// <exception cref="OperationException">The file is invalid.</exception>
    public ConsoleFiles(string file)
    {
        var errors = new ConfigErrors();
        var map = YamlDocument.Load(file, errors) ?? throw Failure.Of(errors.Items);
        SettingsFile = Path.GetFullPath(file);
        _home = Path.GetDirectoryName(SettingsFile)!;
        Id = map.Name("id");
        DataDirectory = Path.GetFullPath(map.Text("data", "data"), _home);
        string?[] named = [map.Text("certificate", ""), map.Text("key", ""), map.Map("openid", required: false)?.Text("secret_file", "")];
        _named = [.. named.Where(name => !string.IsNullOrEmpty(name)).Select(name => Path.GetFullPath(name!, _home))];
        errors.ThrowIfAny();
    }

    public string Id { get; }

    public string Role => DomainTrust.ConsoleRole;

    public string SettingsFile { get; }

    public string DataDirectory { get; }

    /// <summary>Gets the path of the description that the console follows.</summary>
    public string DomainFile => Path.Combine(_home, "domain.yaml");

    public IReadOnlyList<string> Paths =>
        [.. Credentials.Select(name => Path.Combine(_home, name)).Union(_named, StringComparer.Ordinal), SettingsFile];

    public IReadOnlyList<string> Kept =>
    [
        .. InData.Select(name => Path.Combine(DataDirectory, name)).Append(Path.Combine(_home, AssetFile.Name))
            .Except(Paths, StringComparer.Ordinal),
        .. ListProposals(),
    ];

    /// <summary>Returns whether a file has the settings of a console, which unlike those of a node have no role.</summary>
    public static bool IsConsole(string file) => YamlDocument.Load(file, new()) is { } map && map.Has("listen") && !map.Has("role");

    private IEnumerable<string> ListProposals()
    {
        var folder = Path.Combine(DataDirectory, "proposals");
        return Directory.Exists(folder) ? Directory.GetFiles(folder, "*.proposal").Order(StringComparer.Ordinal) : [];
    }
}
