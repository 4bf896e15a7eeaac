using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>What all scans of an input share.</summary>
/// <param name="Options">The settings.</param>
/// <param name="Scope">What they watch.</param>
/// <param name="Baseline">What the disk is compared with. A scan does not change it.</param>
/// <param name="Notices">Gets each directory before it is read.</param>
/// <param name="Guard">As in <see cref="InputContext.FileGuard"/>.</param>
/// <param name="Hidden">The <see cref="HiddenPaths"/>.</param>
internal sealed record ScanContext(
    IntegrityOptions Options,
    WatchScope Scope,
    Baseline Baseline,
    ChangeNotices Notices,
    Func<string, string?>? Guard,
    IReadOnlySet<string> Hidden);

/// <summary>One comparison of a watched path with the baseline.</summary>
/// <param name="shared">The input.</param>
/// <param name="pattern">The watched path.</param>
/// <param name="written">Files that are read whatever their stamps say, because a write through mapped memory may leave them.</param>
/// <param name="now">The start of the scan, nanoseconds since 1970 UTC.</param>
/// <param name="cancel">Ends the scan.</param>
internal sealed class PathScan(ScanContext shared, WatchPattern pattern, IReadOnlySet<string> written, long now, CancellationToken cancel)
{
    private const int PathLengthMax = 1_024, DepthMax = 64; // Each level keeps a descriptor open.
    private const int NamesMin = 100; // A directory may have so many names however many those above it have.
    private const int BlindSpotsMax = 256; // Each is an event, and is saved.

    private readonly Admission _admission = new(shared.Baseline, pattern, shared.Options.FilesMax);
    private readonly ContentReader _contents = new(shared.Options.FileBytesMax, now, cancel);
    private readonly HashSet<string> _seen = [], _unreadable = [];
    private readonly Dictionary<string, string> _blind = [];
    private readonly bool _isFirst = shared.Baseline.Scope.Patterns.All(scanned => scanned.Text != pattern.Text);
    private int _heldNames, _directoriesOnTheWay;

    /// <summary>Gets the differences, including those of stamps alone.</summary>
    public List<FileChange> Changes { get; } = [];

    public IEnumerable<BlindSpot> BlindSpots =>
        _blind.Select(spot => new BlindSpot(pattern.Text, spot.Key, spot.Value, HiddenBefore: _isFirst ? now : 0));

    /// <inheritdoc cref="ContentReader.HasMore" />
    public bool HasMore => _contents.HasMore;

    public void Run()
    {
        using (var root = OpenEntry.Root()) Enter(root, "/", level: 0);
        foreach (var known in shared.Baseline.Entries)
        {
            var isMissing = pattern.Covers(known) && !_seen.Contains(known.Path);
            if (isMissing && !WatchScope.WithParents(known.Path).Any(_unreadable.Contains)) Changes.Add(new(known, null));
        }
    }

    /// <summary>Scans the entries of a directory that has so many names in its path.</summary>
    private void Enter(OpenEntry directory, string path, int level)
    {
        shared.Notices.Watch(directory, path, seesWrites: level >= pattern.Names.Count - 1);
        var wanted = level < pattern.Names.Count ? pattern.Names[level] : "*";
        var names = WatchPattern.HasWildcard(wanted) ? NamesIn(directory, path) : [wanted];
        _heldNames += names.Count;
        foreach (var name in names.Where(name => WatchPattern.Matches(wanted, name)).Order(StringComparer.Ordinal))
        {
            cancel.ThrowIfCancellationRequested();
            var child = Path.Join(path, name);
            if (shared.Scope.Excludes(child)) continue;
            if (child.Length > PathLengthMax || level >= DepthMax) Blind(path, "its entries have too long paths");
            else Visit(directory, name, child, level + 1);
        }

        _heldNames -= names.Count;
    }

    /// <summary>Returns the names in a directory, or those of the baseline if it cannot be listed.</summary>
    private List<string> NamesIn(OpenEntry directory, string path)
    {
        var limit = Math.Max(NamesMin, shared.Options.FilesMax - _heldNames);
        try
        {
            if (directory.Names(limit) is { } names) return names;
            Blind(path, "it has more entries than max_files allows, so only those that were watched before still are, if any");
        }
        catch (IOException failure)
        {
            Blind(path, $"it cannot be listed: {failure.Message}");
        }

        var start = path.TrimEnd('/').Length + 1;
        return [.. shared.Baseline.Below(path).Select(entry => entry.Path[start..].Split('/')[0]).Distinct()];
    }

    private void Visit(OpenEntry directory, string name, string path, int level)
    {
        if (level <= pattern.Names.Count) _admission.Begin(path);
        if (level > pattern.Names.Count && !HasPlace(path)) return; // Before any system call, because there may be millions.
        try
        {
            if (shared.Hidden.Contains(path)) throw new IOException(HiddenPaths.Reason);
            using var open = directory.Child(name);
            if (open is null) return;
            var entry = open.Status(path);
            if (level < pattern.Names.Count) Pass(open, entry, level);
            else if (Compare(open, entry) && entry.IsDirectory) Enter(open, path, level);
        }
        catch (IOException failure)
        {
            _unreadable.Add(path);
            Blind(path, $"it cannot be read: {failure.Message}");
        }
    }

    /// <summary>Goes on through an entry on the way to the watched path.</summary>
    private void Pass(OpenEntry open, FileEntry entry, int level)
    {
        if (entry.IsLink)
        {
            if (Compare(open, entry)) Blind(entry.Path, "it is a symbolic link, which is not followed; watch its target instead");
        }
        else if (entry.IsDirectory && ++_directoriesOnTheWay > shared.Options.FilesMax)
        {
            _unreadable.Add(Path.GetDirectoryName(entry.Path)!);
            Blind(Path.GetDirectoryName(entry.Path)!, "the wildcards match too many directories (max_files)");
        }
        else if (entry.IsDirectory)
        {
            Enter(open, entry.Path, level);
        }
    }

    /// <summary>Notes how an entry differs from the baseline, and returns whether it is watched.</summary>
    private bool Compare(OpenEntry open, FileEntry entry)
    {
        if (!HasPlace(entry.Path)) return false;
        if (shared.Guard?.Invoke(entry.Path) is { } refusal)
        {
            _unreadable.Add(entry.Path);
            Blind(entry.Path, refusal);
            return false;
        }

        var known = shared.Baseline.Find(entry.Path);
        entry = _contents.Complete(open, entry, written.Contains(entry.Path) ? null : known);
        _seen.Add(entry.Path);
        if (known is null) _admission.Add(entry);
        if (entry != known) Changes.Add(new(known, entry));
        return true;
    }

    private bool HasPlace(string path)
    {
        if (_admission.HasRoom || shared.Baseline.Find(path) is not null) return true;
        if (shared.Baseline.Below(path).Any()) _unreadable.Add(path); // Another pattern watches these files.
        Blind(_admission.Match, "there are too many files, so new ones are not watched (max_files)");
        return false;
    }

    private void Blind(string path, string reason)
    {
        if (_blind.Count < BlindSpotsMax) _blind.TryAdd(path, reason);
    }
}
