using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Events;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>One state of the durable list of a core's cold objects. Only the summaries of its pages are in memory. Immutable.</summary>
/// <remarks>Objects of one channel never overlap, and a local block is either within one of them or outside all.</remarks>
internal sealed class ColdCatalog
{
    private const string Root = "catalog";

    private readonly string _directory;
    private readonly Dictionary<string, List<ColdRun>> _runs;

    private ColdCatalog(string directory, List<CatalogPage> pages)
    {
        (_directory, Pages) = (directory, pages.OrderBy(page => page.First).ToLookup(page => page.Channel));
        _runs = Pages.ToDictionary(own => own.Key, own => ColdRun.Merge(own.SelectMany(page => page.Runs)));
        (Objects, Events, Bytes) = (pages.Sum(page => (long)page.Objects), pages.Sum(page => page.Events), pages.Sum(page => page.Bytes));
        Keys = [.. pages.SelectMany(page => page.Keys).Distinct()];
        (First, Last) = (pages.Min(page => (ulong?)page.First), pages.Max(page => (ulong?)page.Last) ?? 0);
        Newest = pages.MaxBy(page => page.Last)?.Newest;
    }

    public static ColdCatalog Empty { get; } = new("", []);

    /// <summary>Gets the pages of each channel by position.</summary>
    public ILookup<string, CatalogPage> Pages { get; }

    public IEnumerable<string> Channels => _runs.Keys;

    /// <summary>Gets the IDs of the keys that its objects need.</summary>
    public IReadOnlyList<string> Keys { get; }

    public long Objects { get; }

    public long Events { get; }

    public long Bytes { get; }

    public ulong? First { get; }

    public ulong Last { get; }

    /// <summary>Gets the agreed time of its last batch.</summary>
    public long? Newest { get; }

    /// <summary>Reads the catalog of an archive, if it has one.</summary>
    /// <exception cref="IOException">It cannot be read, or is damaged.</exception>
    public static ColdCatalog Open(string archive)
    {
        var directory = Path.Combine(archive, "cold");
        // Others may be able to write the directory of a backup, and obsolete files in this one are deleted.
        if (new DirectoryInfo(directory).LinkTarget is not null) throw new IrregularEntryException(directory, EntryKind.Directory);
        if (!File.Exists(Path.Combine(directory, Root)))
        {
            var hasPages = Directory.Exists(directory) && Directory.EnumerateFiles(directory, $"*{CatalogPage.Extension}").Any();
            return hasPages ? throw CatalogPage.Damaged(directory) : new(directory, []);
        }

        return File.ReadAllLines(Path.Combine(directory, Root)) is ["1", var hash, var json] && CatalogPage.HashOf(json) == hash
            ? new(directory, JsonSerializer.Deserialize<List<CatalogPage>>(json)!)
            : throw CatalogPage.Damaged(directory);
    }

    /// <summary>Merges sequences that descend by a position, reading each only as far as needed.</summary>
    public static IEnumerable<T> MergeDescending<T>(IEnumerable<IEnumerable<T>> sequences, Func<T, ulong> position)
    {
        var cursors = sequences.Select(sequence => sequence.GetEnumerator()).Where(cursor => cursor.MoveNext()).ToList();
        while (cursors.MaxBy(cursor => position(cursor.Current)) is { } next)
        {
            yield return next.Current;
            if (!next.MoveNext()) cursors.Remove(next);
        }
    }

    public IReadOnlyList<ColdRun> RunsOf(string channel) => _runs.GetValueOrDefault(channel) ?? [];

    /// <summary>Returns the last run of a channel that begins up to a position; zeros if there is none.</summary>
    public ColdRun RunUpTo(string channel, ulong position)
    {
        if (!_runs.TryGetValue(channel, out var runs)) return default;
        var (low, high) = (0, runs.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = runs[middle].First <= position ? (middle + 1, high) : (low, middle);
        }

        return low == 0 ? default : runs[low - 1];
    }

    public bool Overlaps(string channel, ulong first, ulong last) => RunUpTo(channel, last) is { Last: > 0 } run && run.Last >= first;

    public bool Covers(ArchiveBlock block) => RunUpTo(block.File.Channel, block.Head.First).Last >= block.Head.Last;

    /// <summary>Returns those blocks of a file that are in no object.</summary>
    public IEnumerable<ArchiveBlock> Uncovered(IReadOnlyList<ArchiveBlock> file) =>
        file.Count == 0 || RunUpTo(file[0].File.Channel, file[0].Head.First).Last >= file[^1].Head.Last ? []
        : file.Where(block => !Covers(block));

    public bool Contains(ColdObject entry) => Find(entry.Channel, entry.Last, entry.Last).Contains(entry);

    /// <summary>Returns the objects of a channel that overlap some positions, newest first.</summary>
    /// <exception cref="IOException">A page cannot be read.</exception>
    public IEnumerable<ColdObject> Find(string channel, ulong first, ulong last, Func<CatalogPage, bool>? mayHave = null) =>
        Pages[channel].Where(page => page.First <= last && page.Last >= first && mayHave?.Invoke(page) is not false).Reverse()
            .SelectMany(page => Enumerable.Reverse(page.Read(_directory))).Where(entry => entry.First <= last && entry.Last >= first);

    /// <summary>Returns the objects of all channels that may have events at some positions and times, newest first.</summary>
    /// <exception cref="IOException">A page cannot be read.</exception>
    public IEnumerable<ColdObject> FindEvents(ulong first, ulong last, long since = long.MinValue, long until = long.MaxValue)
    {
        var times = TimeBounds.Between(since, until);
        var own = Channels.Select(channel => Find(channel, first, last, page => times.Overlaps(new(page.FirstTime, page.LastTime))));
        return MergeDescending(own, entry => entry.Last)
            .Where(entry => entry.Events > 0 && times.Overlaps(new(entry.FirstTime, entry.LastTime)));
    }

    /// <summary>Replaces the objects of a channel that end at some positions, atomically and durably, and returns the new state.</summary>
    /// <exception cref="IOException">The disk cannot be read or written.</exception>
    public ColdCatalog Change(string channel, ColdRun? removed, params IReadOnlyList<ColdObject> added)
    {
        if (!File.Exists(Path.Combine(Directory.CreateDirectory(_directory).FullName, Root))) WriteRoot([]);
        DirectoryEntries.Sync(Path.GetDirectoryName(_directory)!); // A fresh file with these events must not reappear.
        var (first, last) = removed ?? new(added.Min(entry => entry.First), added.Max(entry => entry.Last));
        var own = Pages[channel].ToList();
        var (from, to) = (own.Count(page => page.Last < first), own.Count(page => page.First <= last));
        if (added.Count > 0 && from > 0 && own[from - 1].Objects < CatalogPage.MaxObjects) from--;
        if (added.Count > 0 && to < own.Count && own[to].Objects < CatalogPage.MaxObjects) to++;
        var entries = own[from..to].Where(page => removed is null || page.First < first || page.Last > last)
            .SelectMany(page => page.Pin(_directory)).Where(entry => removed is null || entry.Last < first || entry.Last > last);
        List<CatalogPage> pages =
        [
            .. Pages.Where(other => other.Key != channel).SelectMany(other => other), .. own[..from], .. own[to..],
            .. entries.Concat(added).OrderBy(entry => entry.First).Chunk(CatalogPage.MaxObjects)
                .Select(chunk => CatalogPage.Write(_directory, chunk)),
        ];
        WriteRoot(pages);
        return new(_directory, pages);
    }

    /// <summary>Deletes the pages of earlier states.</summary>
    public void DeleteObsolete()
    {
        var used = Pages.SelectMany(own => own).Select(page => page.Hash + CatalogPage.Extension).Append(Root).ToHashSet();
        using var archive = ForeignDirectory.Open(Path.GetDirectoryName(_directory)!);
        using var catalog = archive?.OpenDirectory(Path.GetFileName(_directory));
        if (catalog is null) return;
        foreach (var name in catalog.Names().Except(used).Where(name => catalog.Describe(name)?.Kind == EntryKind.File).ToList())
            catalog.Delete(name);
    }

    private void WriteRoot(List<CatalogPage> pages)
    {
        var json = JsonSerializer.Serialize(pages);
        AtomicFile.Write(Path.Combine(_directory, Root), $"1\n{CatalogPage.HashOf(json)}\n{json}\n");
    }
}
