using Massif.Configuration;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Warden;

/// <summary>How a warden runs its node.</summary>
internal enum DriverKind
{
    /// <summary>As its own child.</summary>
    Process,

    /// <summary>As a systemd unit.</summary>
    Systemd,

    /// <summary>Through a program of the operator.</summary>
    Program,
}

/// <summary>The contents of <c>warden.yaml</c>, with full paths.</summary>
internal sealed record WardenOptions(
    string Home, string Id, string NodeDirectory, DriverKind Driver, string? Program, string Release, IReadOnlyList<string> PassEnvironment,
    int KeepInstances)
{
    /// <summary>Gets whether renewed keys are stored as encrypted systemd credentials.</summary>
    public bool EncryptKeys { get; private init; }

    public string Data => Path.Combine(Home, "data");

    public string Template => Path.Combine(Home, NewWarden.Template);

    public string NodeFile => Path.Combine(NodeDirectory, "node.yaml");

    /// <summary>Gets the directory that has a release for each image of the pool; null if there is none.</summary>
    public string? Images { get; private init; }

    /// <summary>Returns the release to start for an image, or for none.</summary>
    public string ReleaseOf(string? image) => Images is null || image is null ? Release : Path.Combine(Images, image);

    /// <summary>Reads the file; null if it has errors.</summary>
    public static WardenOptions? Load(string file, DriverKind defaultDriver, ConfigErrors errors)
    {
        if (YamlDocument.Load(file, errors) is not { } map) return null;
        var home = Path.GetDirectoryName(Path.GetFullPath(file))!;
        var driver = map.Enum<DriverKind>("driver", defaultDriver);
        if (driver != DriverKind.Program) map.Refuse("program", "is only valid with driver: program");
        var (id, node) = (map.Name("id"), FullPath("node"));
        var isEncrypted = driver == DriverKind.Systemd && EncryptedKeyIn(node) is not null;
        var options = new WardenOptions(
            home,
            id,
            node,
            driver,
            driver == DriverKind.Program ? FullPath("program") : null,
            FullPath("release", ReleaseSigner.RunningDirectory),
            map.Has("pass_environment") ? [.. map.List("pass_environment", 0, 64).Select(Variable)] : [],
            (int)map.Integer("keep_instances", 0, 100, 2))
        {
            EncryptKeys = map.Flag("encrypt_keys", isEncrypted),
        };
        if (options.EncryptKeys && driver != DriverKind.Systemd) map.Error("encrypt_keys", "is only valid with driver: systemd");
        if (map.Text("images", "") != "") options = options with { Images = FullPath("images") };
        map.End();
        if (!errors.None) return null;
        if (Contains(options.NodeDirectory, home)) map.Error("node", "contains the warden's directory, which the node must not reach");
        if (options.Program is { } program && !File.Exists(program)) map.Error("program", $"{program} does not exist");
        return errors.None ? options : null;

        string FullPath(string key, string? fallback = null) =>
            Path.TrimEndingDirectorySeparator(Path.GetFullPath(map.Text(key, fallback), home));

        string Variable(YamlNode item)
        {
            var name = (item as YamlScalar)?.Text ?? "";
            if (name is "" or [>= '0' and <= '9', ..] || !name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_'))
                map.Error(item, "is not the name of a variable");
            return name;
        }
    }

    /// <summary>Returns the file with a node's encrypted key; null if it has none.</summary>
    public static string? EncryptedKeyIn(string node) =>
        Array.Find([$"{node}/key.pem{KeyCredential.Suffix}", $"{node}/key.pem{HostCredential.Suffix}"], File.Exists);

    /// <summary>Returns whether a full path is a directory or lies below it.</summary>
    public static bool Contains(string directory, string path) =>
        (path + '/').StartsWith(directory.TrimEnd('/') + '/', StringComparison.Ordinal);
}
