using System.Runtime.InteropServices;
using Massif.Events.Columns;

namespace Massif.Archive;

/// <summary>An object with erased events that is not in the catalog.</summary>
/// <param name="Entry">The object.</param>
/// <param name="IsUnreadable">Whether only its name is known. It then stands for that copy alone.</param>
internal sealed record ObsoleteObject(ColdObject Entry, bool IsUnreadable)
{
    /// <summary>Gets the prefix of the names to delete.</summary>
    public string Prefix => IsUnreadable ? Entry.Name : Entry.Stem;
}

/// <summary>Looks through a store for objects with erased events that a catalog does not have.</summary>
/// <remarks>
/// It relies on no record of what was replaced. So it finds what a crash, a repair or a replaced core has left, and a renewed
/// core finds the objects that were still locked when its old instance ended.
/// </remarks>
internal sealed class ObsoleteScan(IColdHost host, ColdReader reader, ErasedSet erased)
{
    private const int NamesPerStep = 1_024, DigestDigits = 32;

    private readonly ObjectInspector _inspector = new(reader, readsAll: false);
    private readonly HashSet<ulong> _stems = []; // Hashes, because a catalog can have millions.
    private readonly Dictionary<string, ColdObject> _siblings = [];
    private long _objects;

    /// <summary>Returns the objects, and null after each bounded piece of work.</summary>
    /// <param name="isKnown">Returns whether the caller already has the object with a prefix.</param>
    /// <exception cref="IOException">The store or the catalog does not work.</exception>
    public IEnumerable<ObsoleteObject?> Run(Func<string, bool> isKnown)
    {
        ReadCatalog();
        var listed = 0;
        foreach (var prefix in reader.Keys.Select(key => ColdObject.PrefixOf(key, reader.Options.Domain)))
        {
            // The listing outlasts the token of a step, and each request ends in bounded time.
            var versions = reader.Options.Store.ListVersionsAsync(prefix, CancellationToken.None);
            foreach (var (text, version) in versions.ToBlockingEnumerable())
            {
                if (++listed % NamesPerStep == 0) yield return null;
                if (ObjectName.Parse(text, version) is not { IsSignature: false } name) continue;
                if (host.Catalog.Objects > _objects + CatalogPage.MaxObjects) ReadCatalog(); // A new core is adopting them.
                if (!_stems.Contains(HashOf(name.Stem)) && !isKnown(name.Stem)) yield return Inspect(name);
            }
        }
    }

    private static ulong HashOf(string stem) => ByteSet.Hash(0, MemoryMarshal.AsBytes(stem.AsSpan()));

    /// <summary>Returns the time and channel in a stem, which an object shares with its replacements.</summary>
    private static string FamilyOf(string stem) => stem[stem.IndexOf('/', StringComparison.Ordinal)..^(DigestDigits + 1)];

    private void ReadCatalog()
    {
        var catalog = host.Catalog;
        _objects = catalog.Objects;
        foreach (var entry in catalog.Channels.SelectMany(channel => catalog.Find(channel, 0, ulong.MaxValue)))
        {
            _stems.Add(HashOf(entry.Stem));
            if (erased.Overlaps(entry.First, entry.Last)) _siblings[FamilyOf(entry.Stem)] = entry;
        }
    }

    private ObsoleteObject? Inspect(ObjectName name)
    {
        var entry = _inspector.InspectAsync(name, CancellationToken.None).GetAwaiter().GetResult().Entry;
        if (entry is not null) return HasErased(entry) ? new(entry, IsUnreadable: false) : null;

        // Its other parts may still be readable with the key.
        return _siblings.TryGetValue(FamilyOf(name.Stem), out var sibling)
            ? new(sibling with { Name = name.Text }, IsUnreadable: true)
            : null;
    }

    private bool HasErased(ColdObject entry)
    {
        if (!erased.Overlaps(entry.First, entry.Last)) return false;

        // Before a recovery, the same positions had other events.
        var first = erased.Between(entry.First, entry.Last).Events.First().Position;
        if (host.TimeBefore(first) > entry.Ordered) return false;

        // The failures of an object outside the catalog are no damage to the archive, so it gets a reader of its own.
        var blocks = ColdFile.Open(new(reader.Options), [entry], null, CancellationToken.None).Single().Blocks;
        try
        {
            return blocks.Exists(block => BlockEraser.HasErased(erased, block));
        }
        catch (Exception failure) when (ObjectInspector.IsDamage(failure))
        {
            return true;
        }
    }
}
