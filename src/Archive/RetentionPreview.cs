using System.Runtime.CompilerServices;

namespace Massif.Archive;

/// <summary>A block or cold object that an archive would lose.</summary>
/// <param name="Events">The number of its events.</param>
/// <param name="IsObject">Whether it is a cold object.</param>
/// <param name="Since">The earliest time of an event.</param>
/// <param name="Until">The latest time of an event.</param>
public readonly record struct LostPiece(long Events, bool IsObject, DateTimeOffset Since, DateTimeOffset Until)
{
    /// <summary>Gets whether it is an object that may have held events, and is not written off.</summary>
    public bool IsHeld { get; init; }
}

/// <summary>Finds what an archive would lose with another retention, store or set of keys. It changes nothing.</summary>
/// <param name="archive">The archive.</param>
/// <param name="cutoffOf">Returns the time before which the files of a channel would expire; null if its retention is not shorter.</param>
public sealed class RetentionPreview(EventArchive archive, Func<string, DateTimeOffset?> cutoffOf)
{
    private readonly ArchiveView _view = archive.View;
    private readonly IReadOnlyList<HeldPeriod> _holds = archive.Held.Current;

    /// <summary>Returns the preview for a change of the days that each channel is kept.</summary>
    /// <remarks>It judges by the wall clock. After downtime the archive's own clock lags, but that only delays the deletion.</remarks>
    public static RetentionPreview OfChange(EventArchive archive, Func<string, int> before, Func<string, int> after, DateTimeOffset now) =>
        new(archive, channel => after(channel) < before(channel) ? now.AddDays(-after(channel)) : null);

    /// <summary>Returns the blocks and objects that are older than their cutoff.</summary>
    /// <exception cref="IOException">The catalog cannot be read.</exception>
    public IEnumerable<LostPiece> FindExpired()
    {
        var local = from block in _view.Blocks
                    let head = block.Head
                    where head.Events > 0 && IsExpired(block.File.Channel, block.File.Earliest, head.Ordered)
                    where !_view.Cold.Covers(block)
                    select new LostPiece(head.Events, IsObject: false, ColdObject.TimeOf(head.FirstTime), ColdObject.TimeOf(head.LastTime));
        return local.Concat(ListObjects().Where(IsExpired).Select(PieceOf));
    }

    /// <summary>Returns the objects that would not expire, but whose key or whose copy in a store is missing.</summary>
    /// <param name="store">The store; null if there would be none.</param>
    /// <param name="isMoved">Whether it is another store than now. Only then is it listed.</param>
    /// <param name="hasKey">Returns whether there would be the key with an ID.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="IOException">The catalog or the store cannot be read.</exception>
    public async Task<IEnumerable<LostPiece>> FindUnreachableAsync(
        IColdStore? store, bool isMoved, Func<string, bool> hasKey, CancellationToken cancel)
    {
        var needed = ListObjects().Where(entry => !IsExpired(entry) || MayBeHeld(entry));
        if (store is null) return needed.Select(PieceOf);

        // Only names of the catalog are held in memory, however many the store lists. Any copy will do if it has the right length.
        var missing = isMoved ? needed.Select(entry => (entry.Stem, entry.Length)).ToHashSet() : [];
        var prefixes = missing.Select(one => one.Stem[..(one.Stem.IndexOf('/', StringComparison.Ordinal) + 1)]).Distinct().ToList();
        foreach (var prefix in prefixes)
        {
            await foreach (var (name, _, length) in store.ListLengthsAsync(prefix, cancel).Where(listed => !listed.IsArchived))
                missing.Remove((StemOf(name), length));
        }

        return needed.Where(entry => missing.Contains((entry.Stem, entry.Length)) || !hasKey(entry.KeyId)).Select(PieceOf);
    }

    /// <summary>Returns the objects of a domain in a store that the catalog lacks and a sweep would delete. Events are unknown.</summary>
    /// <param name="store">The store.</param>
    /// <param name="domain">The name of the domain.</param>
    /// <param name="keyIds">The keys whose objects are listed.</param>
    /// <param name="cutoffs">The time from which each channel is needed. The empty name stands for the others.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="IOException">The catalog or the store cannot be read.</exception>
    public async IAsyncEnumerable<LostPiece> FindUncatalogedAsync(
        IColdStore store, string domain, IEnumerable<string> keyIds, IReadOnlyDictionary<string, DateTimeOffset> cutoffs,
        [EnumeratorCancellation] CancellationToken cancel)
    {
        var byTag = cutoffs.ToLookup(one => ColdObject.TagOf(one.Key), one => one.Value);
        var known = ListObjects().Select(entry => entry.Stem).ToHashSet();
        foreach (var id in keyIds)
        {
            var previous = "";
            await foreach (var name in store.ListAsync($"{id}-{ColdObject.TagOf(domain)}/", cancel))
            {
                // Copies and signatures share their object's stem, so a sorted listing has them next to it.
                if (ColdObject.ParseName(name) is not var (tag, end) || StemOf(name) == previous) continue;
                previous = StemOf(name);
                if (!known.Contains(previous) && end <= byTag[tag].DefaultIfEmpty(cutoffs[""]).Min())
                    yield return new(0, IsObject: true, end, end);
            }
        }
    }

    /// <summary>Returns whether the shared files may have events of a channel, which then expire with those of the others.</summary>
    public bool IsInSharedFiles(string channel) =>
        !_view.Apart.ContainsKey(channel) || archive.ApartFrom(channel) > _view.Range.First;

    private static string StemOf(string name) => name[..(name.LastIndexOf('-') + 1)];

    private LostPiece PieceOf(ColdObject entry) =>
        new(entry.Events, IsObject: true, ColdObject.TimeOf(entry.FirstTime), ColdObject.TimeOf(entry.LastTime))
        {
            IsHeld = MayBeHeld(entry) && !_view.WriteOffs.Covers(entry),
        };

    private bool MayBeHeld(ColdObject entry) => archive.Held.Of(entry.Channel, _holds)
        .Exists(hold => hold.Keeps(entry.Earliest, entry.Ordered) || _view.OwnTimesOf(entry).Overlaps(hold.Times));

    private IEnumerable<ColdObject> ListObjects() => _view.Cold.FindEvents(0, ulong.MaxValue);

    private bool IsExpired(ColdObject entry) => IsExpired(entry.Channel, entry.Earliest, entry.Ordered);

    private bool IsExpired(string channel, long earliest, long ordered) => ColdObject.TimeOf(ordered) < cutoffOf(channel)
        && !archive.Held.Of(channel, _holds).Exists(hold => hold.Keeps(earliest, ordered));
}
