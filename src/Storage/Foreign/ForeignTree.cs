namespace Massif.Storage;

/// <summary>The files below a directory that another party can write, by relative names such as <c>log/tile/0</c>.</summary>
/// <remarks>A link or a special file in any part of a name causes an <see cref="IrregularEntryException"/>.</remarks>
/// <param name="root">The directory, which the operator has configured. It is created with the first file.</param>
/// <param name="prefix">Empty, or the folder below the root to which all names are relative, with a final slash.</param>
public sealed class ForeignTree(string root, string prefix = "")
{
    // Far more than any layout has. Each level of a listing keeps two handles open.
    private const int DepthMax = 32;

    /// <summary>Returns the tree below a folder.</summary>
    public ForeignTree Below(string folder) => new(root, $"{prefix}{folder}/");

    /// <summary>Returns the path of a name, for messages.</summary>
    public string PathOf(string name) => Path.Combine(root, prefix + name);

    /// <summary>Describes a regular file; null if it is missing or a folder.</summary>
    public EntryInfo? Describe(string name)
    {
        using var folder = OpenFolder(FolderOf(name));
        return DescribeIn(folder, name);
    }

    /// <summary>Opens a regular file for reading; null if it is missing or a folder.</summary>
    public FileStream? OpenFile(string name)
    {
        using var folder = OpenFolder(FolderOf(name));
        return DescribeIn(folder, name) is null ? null : folder!.OpenFile(Path.GetFileName(name));
    }

    /// <summary>Opens a folder, or with an empty name the tree's own; null if it is missing or a regular file.</summary>
    public ForeignDirectory? OpenFolder(string name)
    {
        var folder = ForeignDirectory.Open(root);
        foreach (var part in PartsOf(name))
        {
            using var above = folder;
            folder = above?.Describe(part) is null or { Kind: EntryKind.File } ? null : above.OpenDirectory(part);
        }

        return folder;
    }

    /// <summary>Opens the folder of a file, and creates it if necessary. New folders of a private file are only for the owner.</summary>
    public ForeignDirectory CreateFolderOf(string name, bool isPrivate)
    {
        if (OpenFolder(FolderOf(name)) is { } existing) return existing;
        Directory.CreateDirectory(root);
        var folder = ForeignDirectory.Open(root) ?? throw new IOException($"{root} has disappeared");
        foreach (var part in PartsOf(FolderOf(name)))
        {
            using var above = folder;
            folder = above.CreateDirectory(part, isPrivate);
        }

        return folder;
    }

    /// <summary>Returns the names of everything below a folder that is not itself a folder.</summary>
    public IEnumerable<string> NamesIn(string name)
    {
        using var folder = OpenFolder(name);
        if (folder is null) yield break;
        foreach (var below in Walk(folder, name, depth: 0)) yield return below;
    }

    /// <summary>Removes a name that is not a folder's, and returns whether it existed. Of a link, only the link is removed.</summary>
    public bool Delete(string name)
    {
        using var folder = OpenFolder(FolderOf(name));
        if (folder?.Describe(Path.GetFileName(name)) is null or { Kind: EntryKind.Directory }) return false;
        folder.Delete(Path.GetFileName(name));
        return true;
    }

    /// <summary>Removes a folder if it is empty.</summary>
    public void DeleteEmptyFolder(string name)
    {
        using var above = OpenFolder(FolderOf(name));
        above?.DeleteIfEmpty(Path.GetFileName(name));
    }

    /// <summary>Makes files durable, with their names in all folders above them. They may have been deleted.</summary>
    public void Sync(IEnumerable<string> names)
    {
        var folders = new HashSet<string>();
        foreach (var name in names)
        {
            using var file = OpenFile(name);
            file?.SafeFileHandle.Sync();
            for (var folder = name; folder.Length > 0;)
            {
                folder = FolderOf(folder);
                folders.Add(folder);
            }
        }

        foreach (var name in folders)
        {
            using var folder = OpenFolder(name);
            folder?.Sync();
        }
    }

    private static string FolderOf(string name) => Path.GetDirectoryName(name) ?? "";

    private static IEnumerable<string> Walk(ForeignDirectory folder, string above, int depth)
    {
        if (depth == DepthMax) throw new IOException($"{folder.Path} is nested too deeply");
        foreach (var name in folder.Names())
        {
            var kind = folder.Describe(name)?.Kind;
            if (kind is EntryKind.File or EntryKind.Special) yield return Path.Join(above, name);
            using var inner = kind == EntryKind.Directory ? folder.OpenDirectory(name) : null;
            if (inner is null) continue;
            foreach (var below in Walk(inner, Path.Join(above, name), depth + 1)) yield return below;
        }
    }

    private EntryInfo? DescribeIn(ForeignDirectory? folder, string name) => folder?.Describe(Path.GetFileName(name)) switch
    {
        { Kind: EntryKind.File } file => file,
        { Kind: EntryKind.Special } => throw new IrregularEntryException(PathOf(name), EntryKind.File),
        _ => null,
    };

    private string[] PartsOf(string folder) => (prefix + folder).Split('/', StringSplitOptions.RemoveEmptyEntries);
}
