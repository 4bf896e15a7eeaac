namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>The watched files as they were last reported.</summary>
internal sealed class Baseline
{
    private readonly SortedSet<FileEntry> _entries =
        new(Comparer<FileEntry>.Create((one, other) => string.CompareOrdinal(one.Path, other.Path)));

    /// <summary>Gets or sets what has been scanned completely. A file outside it is not new when it is first seen.</summary>
    public WatchScope Scope { get; set; } = WatchScope.Nothing;

    public IReadOnlyCollection<FileEntry> Entries => _entries;

    public List<BlindSpot> BlindSpots { get; } = [];

    /// <summary>Gets the sum of <see cref="FileEntry.Places"/>.</summary>
    public int Places { get; private set; }

    public static Baseline Read(BinaryReader reader)
    {
        var baseline = new Baseline { Scope = new(reader.ReadList(reader.ReadText), reader.ReadList(reader.ReadText)) };
        baseline.BlindSpots.AddRange(
            reader.ReadList(() => new BlindSpot(reader.ReadText(), reader.ReadText(), reader.ReadText(), reader.ReadInt64())));
        foreach (var entry in reader.ReadList(reader.ReadEntry)) baseline.Apply(new(null, entry));
        return baseline;
    }

    public void Write(BinaryWriter writer)
    {
        writer.WriteList(Scope.Patterns, pattern => writer.WriteText(pattern.Text));
        writer.WriteList(Scope.Excluded, writer.WriteText);
        writer.WriteList(BlindSpots, spot =>
        {
            writer.WriteText(spot.Pattern);
            writer.WriteText(spot.Path);
            writer.WriteText(spot.Reason);
            writer.Write(spot.HiddenBefore);
        });
        writer.WriteList(_entries, writer.WriteEntry);
    }

    public FileEntry? Find(string path) => _entries.TryGetValue(KeyOf(path), out var entry) ? entry : null;

    /// <summary>Returns the entries at any depth below a directory.</summary>
    public IEnumerable<FileEntry> Below(string directory)
    {
        var start = directory.TrimEnd('/');
        var between = _entries.GetViewBetween(KeyOf(start + '/'), KeyOf(start + (char)('/' + 1)));
        return between.Where(entry => entry.Path.Length > start.Length + 1 && entry.Path[start.Length] == '/');
    }

    /// <summary>Takes a change. Taking it twice does no harm.</summary>
    public void Apply(FileChange change)
    {
        if (Find(change.Last.Path) is { } known && _entries.Remove(known)) Places -= known.Places;
        if (change.New is { } entry && _entries.Add(entry)) Places += entry.Places;
    }

    /// <summary>Forgets what the settings no longer watch.</summary>
    public void KeepOnly(WatchScope scope)
    {
        foreach (var entry in _entries.Where(entry => !scope.Covers(entry)).ToList()) Apply(new(entry, null));
        BlindSpots.RemoveAll(spot => scope.Patterns.All(pattern => pattern.Text != spot.Pattern));
    }

    private static FileEntry KeyOf(string path) => new(path, 0, 0, 0, default);
}
