using Massif.Admin;
using Massif.Configuration;
using Massif.Storage;

namespace Massif.Cli;

/// <summary>Writes the configuration of a domain into a directory.</summary>
internal static class ConfigExport
{
    // Git keeps no empty folder, and an absent one is not compared.
    private const string Placeholder = ".gitkeep";

    /// <summary>Writes the files that differ. It asks before it replaces or deletes one.</summary>
    public static async Task RunAsync(DomainSession session, string root, bool yes, CancellationToken cancel)
    {
        if (File.Exists(root)) throw Failure.Invalid($"{root} is not a directory.");
        var set = new ConfigSet();
        var existing = set.FilesIn(root).Where(ConfigFolder.IsContent).Select(file => Path.GetRelativePath(root, file)).ToList();
        var settings = new ConfigSettings();
        if (existing.Contains(ConfigSettings.Name)) settings.Read(Path.Combine(root, ConfigSettings.Name), set.Errors);
        set.Errors.ThrowIfAny();
        set.Settings.Continue(settings, session.Tenant);
        await set.LoadAsync(session, cancel);

        // Files that already say the same keep their layout and their comments.
        var (equal, equalFiles) = existing.Count == 0 ? ([], []) : await FindEqualAsync(session, root, cancel);
        var files = new List<ConfigFile>();
        foreach (var kind in set.Kinds) files.AddRange(await kind.ExportAsync(cancel).ToListAsync(cancel));
        if (!existing.Contains(ConfigSettings.Name) || settings.ToString() != set.Settings.ToString())
            files.Add(new(ConfigSettings.Name, set.Settings.ToString()));
        var obsolete = existing.Except(files.Select(file => file.Path))
            .Where(path => path != ConfigSettings.Name && !IsEqual(path)).ToList();
        files.RemoveAll(file => IsEqual(file.Path) || equalFiles.Contains(file.Path)
            || (existing.Contains(file.Path) && ReadFile(file.Path) == file.Text));

        var replaced = files.Select(file => file.Path).Intersect(existing).ToList();
        foreach (var path in replaced) session.Show($"replace {path}");
        foreach (var path in obsolete) session.Show($"delete {path}");
        session.Confirm(yes || replaced.Count + obsolete.Count == 0);
        foreach (var kind in set.Kinds.Where(kind => kind.Path.EndsWith('/'))) Write(new(kind.Path + Placeholder, ""));
        files.ForEach(Write);
        foreach (var path in obsolete) File.Delete(Path.Combine(root, path));
        session.Say($"{root} has the configuration of {ConfigPlan.TargetOf(session)} (files written: {files.Count}).");

        bool IsEqual(string path) => equal.Exists(kind => path.StartsWith(kind, StringComparison.Ordinal));

        string ReadFile(string path) => TextEncodings.ReadFile(Path.Combine(root, path));

        void Write(ConfigFile file)
        {
            var path = Path.Combine(root, file.Path);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            AtomicFile.Write(path, stream => stream.Write(System.Text.Encoding.UTF8.GetBytes(file.Text)), sync: false);
        }
    }

    /// <summary>Returns the paths of the kinds and single files in which a directory agrees with the domain; none after errors.</summary>
    private static async Task<(List<string> Kinds, HashSet<string> Files)> FindEqualAsync(
        DomainSession session, string root, CancellationToken cancel)
    {
        var set = ConfigSet.Read(root);
        set.Rules.OnlyCompares = true;
        await set.LoadAsync(session, cancel);
        set.Check();
        if (!set.Errors.None) return ([], []);
        var equal = new List<string>();
        var files = set.Lists.Files.Concat(set.Tables.Files).Concat(set.Dashboards.Files)
            .Select(one => Path.GetRelativePath(root, one.File)).ToHashSet();
        foreach (var kind in set.Kinds.Where(kind => kind.Source is not null))
        {
            var changed = await kind.PlanAsync(cancel).Select(change => change.File).ToListAsync(cancel);
            if (changed.Count == 0) equal.Add(kind.Path);
            files.ExceptWith(changed);
        }

        if (!equal.Contains(set.Fleet.Path) || !equal.Contains(set.Parsers.Path)) equal.RemoveAll(IsOfFleet);
        return (equal, files);

        bool IsOfFleet(string path) => path == set.Fleet.Path || path == set.Parsers.Path;
    }
}
