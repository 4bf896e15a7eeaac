using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>What the directory of a release contains.</summary>
internal sealed class InstalledFiles
{
    private const int EntriesMax = 20_000;

    private readonly string _root;
    private readonly bool _followLinks;
    private int _entries;

    /// <summary>Hashes every file, except the list and its signature.</summary>
    public InstalledFiles(string root, bool followLinks)
    {
        (_root, _followLinks) = (root, followLinks);
        Visit(new DirectoryInfo(root));
        for (var parent = Path.GetDirectoryName(root); parent is not null; parent = Path.GetDirectoryName(parent))
            if (UnixEntry.Of(parent) is { IsProtected: false } and not { Owner: 0, IsSticky: true }) Writable.Add(parent);
    }

    public Dictionary<string, string> Digests { get; } = [];

    /// <summary>Gets a description of each symbolic link.</summary>
    public List<string> Links { get; } = [];

    /// <summary>Gets the paths that a user other than root could change.</summary>
    public List<string> Writable { get; } = [];

    /// <summary>Resolves a link such as <c>/opt/massif/current</c>, so that the directory that is verified is the one that runs.</summary>
    public static string RootOf(string directory)
    {
        var path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(directory));
        if (!Directory.Exists(path)) throw new IOException($"{path} is not a directory");
        return Path.TrimEndingDirectorySeparator(Directory.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path);
    }

    public List<string> Compare(ReleaseList list) => [.. _followLinks ? [] : Links, .. FileDigests.Compare(_root, list.Files, Digests)];

    private void Visit(FileSystemInfo entry)
    {
        if (++_entries > EntriesMax) throw new IOException($"{_root} has more than {EntriesMax} files");
        var name = Path.GetRelativePath(_root, entry.FullName);
        if (entry is FileInfo && name is ReleaseList.FileName or ReleaseList.SignatureName or ReleaseList.SignerName) return;
        if (entry.LinkTarget is { } target)
        {
            Links.Add($"{entry.FullName} is a symbolic link to {target}");
            if (!_followLinks || !Path.Exists(entry.ResolveLinkTarget(returnFinalTarget: true)!.FullName)) return;
        }

        if (!UnixEntry.Of(entry.FullName).IsProtected) Writable.Add(entry.FullName);
        if (entry is not DirectoryInfo directory) Digests.Add(name, FileDigests.Of(entry.FullName));
        else foreach (var child in directory.EnumerateFileSystemInfos()) Visit(child);
    }
}
