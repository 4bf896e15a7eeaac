using Massif.Storage;

namespace Massif.Archive;

/// <summary>Removes index files that may have been built from false bytes, which can have the same head as the true ones.</summary>
/// <param name="index">The index.</param>
/// <param name="archive">The directory of the archive.</param>
internal sealed class SuspectTerms(IndexDirectory index, string archive)
{
    private readonly string _membersPath = Path.Combine(archive, "index", "members");
    private readonly Lock _lock = new();
    private readonly Dictionary<string, (ulong First, ulong Last)> _repaired = []; // One span for each channel bounds it.
    private HashSet<string>? _members;

    /// <summary>Notes that blocks have been replaced. For any thread.</summary>
    public void OnRepaired(string channel, ulong first, ulong last)
    {
        lock (_lock)
        {
            var known = _repaired.GetValueOrDefault(channel, (First: first, Last: last));
            _repaired[channel] = (Math.Min(known.First, first), Math.Max(known.Last, last));
        }
    }

    /// <summary>Removes the files that cover replaced blocks. Returns whether there were any.</summary>
    public bool RemoveRepaired()
    {
        List<IndexFile> files = [];
        lock (_lock)
        {
            foreach (var (channel, (first, last)) in _repaired)
                files.AddRange(index.Files.Where(file => file.Overlaps(channel, first, last)));
            _repaired.Clear();
        }

        files.ForEach(index.Remove);
        return files.Count > 0;
    }

    /// <summary>Removes all files if a member has been removed, also while the core was down. Returns whether one has.</summary>
    /// <remarks>Its blocks may have moved anywhere since it supplied them.</remarks>
    /// <exception cref="IOException">The disk cannot be read or written.</exception>
    public bool RemoveIfMemberLeft(HashSet<string> listed)
    {
        _members ??= File.Exists(_membersPath)
            ? [.. RegularFile.ReadAllText(_membersPath).Split('\n', StringSplitOptions.RemoveEmptyEntries)]
            : [];
        if (_members.SetEquals(listed)) return false;
        var hasLeft = !_members.IsSubsetOf(listed);
        if (hasLeft) index.Files.ForEach(index.Remove);
        Directory.CreateDirectory(Path.GetDirectoryName(_membersPath)!);
        AtomicFile.Write(_membersPath, string.Join('\n', listed));
        _members = listed;
        return hasLeft;
    }
}
