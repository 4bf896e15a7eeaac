using Massif.Configuration;
using Massif.Domain;
using Massif.Provisioning;
using Massif.RuleFiles;

namespace Massif.Warden;

/// <summary>Checks a warden's trusted copy of its core's configuration.</summary>
internal static class CoreTemplate
{
    /// <summary>Reports what would make a renewal fail, or carry files over from the old instance.</summary>
    public static void Check(WardenOptions warden, ConfigErrors errors)
    {
        CheckSettings(warden, errors);
        var (home, mounts) = (warden.NodeDirectory, Directory.GetLogicalDrives());
        foreach (var path in new[] { home, Path.Combine(home, "data") }.Where(path => new FileInfo(path).LinkTarget is not null)
            .Concat(mounts.Where(mount => WardenOptions.Contains(home, mount))))
            errors.Add(path, 0, "", "is a link or a mount point, which a renewal cannot replace; put the parent directory on that disk");
        foreach (var file in new[] { home, warden.Template }.Select(one => Path.Combine(one, MemberList.FileName)).Where(File.Exists))
            if (MemberList.Load(file, errors)?.Members.Count > 0) errors.Add(file, 0, "", MemberList.NoWarden);
        if (WardenOptions.EncryptedKeyIn(home) is { } credential && !warden.EncryptKeys)
            errors.Add(credential, 0, "", "a renewal would replace it with a plain key.pem; set encrypt_keys: true in warden.yaml");
    }

    /// <summary>Checks only the template, which the core cannot influence.</summary>
    public static NodeOptions? CheckSettings(WardenOptions warden, ConfigErrors errors)
    {
        var (node, found) = NodeOptions.Load(Path.Combine(warden.Template, "node.yaml"), edge: null);
        errors.AddRange(found);
        if (node is null) return null;
        if (node.Id != warden.Id || node.Core is null) errors.Add(node.File, 0, "id", $"is not the core \"{warden.Id}\"");
        (string Key, string Path, string Name)[] generated =
        [
            ("data", node.DataDirectory, "data"), ("key", node.KeyFile, "key.pem"), ("certificate", node.CertificateFile, "cert.pem"),
            ("ca", node.CaFile, "ca.pem"), ("domain", node.DomainFile, "domain.yaml"),
        ];
        foreach (var (key, path, name) in generated)
        {
            if (Path.GetRelativePath(warden.Template, path) != name)
                errors.Add(node.File, 0, key, $"must be \"{name}\", because a renewal creates it in a new directory");
            else if (Path.Exists(Path.Combine(warden.Template, name)))
                errors.Add(warden.Template, 0, "", $"must not contain {name}, which a renewal creates");
        }

        if (node.Core?.Archive is { } archive && !WardenOptions.Contains(node.DataDirectory, archive.Directory))
            errors.Add(node.File, 0, "core.archive.directory", "must be below data, because the new instance must not trust old files");
        if ((node.Core?.Archive?.Cold ?? node.Core?.Archive?.Access) is { } cold) CheckCold(warden, node.File, cold, errors);
        return errors.None ? node : null;
    }

    /// <summary>Checks the template's rules, read as a core reads them.</summary>
    public static void CheckRules(string file, ConfigErrors errors) => RuleFile.Read(YamlDocument.Load(file, errors), errors);

    /// <summary>Returns the files of the template that differ in the core's directory.</summary>
    public static IEnumerable<string> Differences(WardenOptions warden) => Directory.EnumerateFiles(warden.Template)
        .Where(file => Path.Combine(warden.NodeDirectory, Path.GetFileName(file)) is var copy
            && (!File.Exists(copy) || new FileInfo(copy).LinkTarget is not null || FileDigests.Of(copy) != FileDigests.Of(file)));

    // A renewal deletes the core's directory, and with it the only copy of a key or store there.
    private static void CheckCold(WardenOptions warden, string file, ColdSettings cold, ConfigErrors errors)
    {
        string?[] paths =
        [
            cold.Directory, cold.KeyFile, .. cold.OldKeyFiles, cold.CaFile,
            cold.CredentialFiles?.AccessKey, cold.CredentialFiles?.SecretKey, cold.CredentialFiles?.SessionToken,
        ];
        foreach (var path in paths.OfType<string>().Where(path => path.Length > 0))
        {
            var home = Array.Find([warden.Template, warden.NodeDirectory], one => WardenOptions.Contains(one, path));
            if (home is null || File.Exists(Path.Combine(warden.Template, Path.GetRelativePath(home, path)))) continue;
            errors.Add(file, 0, "core.archive.cold", $"{path} would be missing after a renewal; keep it outside the core's directory");
        }
    }
}
