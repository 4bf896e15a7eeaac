using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>The expired objects that a wrong agreed time has named in the future, where no sweep looks for them yet. Thread-safe.</summary>
/// <param name="directory">The directory of the archive.</param>
internal sealed class FutureObjects(string directory)
{
    private const int MaxObjects = 4_096; // Six weeks of a wrong time. Further ones are deleted when their names have expired.

    private readonly string _path = Path.Combine(directory, "cold-future.json");
    private readonly Lock _gate = new();

    /// <summary>Records objects that leave the catalog because a later one, with an agreed time, has expired.</summary>
    /// <exception cref="IOException">The disk cannot be read or written.</exception>
    public void Add(IEnumerable<ColdObject> entries, long ordered)
    {
        var added = entries.Take(MaxObjects).Select(entry => new Entry(entry.Stem, entry.Channel, ordered)).ToList();
        if (added.Count > 0) Change(all => all.Union(added).Take(MaxObjects));
    }

    /// <summary>Deletes the unlocked ones that no core needs, and returns their number.</summary>
    /// <exception cref="IOException">The store or the disk does not work.</exception>
    public async Task<int> SweepAsync(
        IColdStore store, IReadOnlyList<IReadOnlyDictionary<string, DateTimeOffset>> needs, DateTimeOffset now, CancellationToken cancel)
    {
        var deleted = 0;
        var gone = new List<Entry>();
        foreach (var entry in Read().Where(entry => !needs.Any(entry.IsNeededBy)))
        {
            var remains = false;
            await foreach (var (name, version) in store.ListVersionsAsync(entry.Stem, cancel))
            {
                if (ColdObject.ParseName(name) is null || await store.FindAsync(name, version, cancel) is not { } stored) continue;
                if (stored.LockedUntil > now || !await TryDeleteAsync(store, name, stored.Version, cancel)) remains = true;
                else deleted++;
            }

            if (!remains) gone.Add(entry);
        }

        if (gone.Count > 0) Change(all => all.Except(gone));
        return deleted;
    }

    private static async Task<bool> TryDeleteAsync(IColdStore store, string name, string? version, CancellationToken cancel)
    {
        try
        {
            await store.DeleteAsync(name, version, cancel);
            return true;
        }
        catch (ColdStoreException)
        {
            return false; // The next sweep tries again.
        }
    }

    private void Change(Func<List<Entry>, IEnumerable<Entry>> change)
    {
        lock (_gate) AtomicFile.Write(_path, JsonSerializer.Serialize(change(Read())));
    }

    private List<Entry> Read()
    {
        try
        {
            return File.Exists(_path) ? JsonSerializer.Deserialize<List<Entry>>(File.ReadAllBytes(_path)) ?? [] : [];
        }
        catch (JsonException)
        {
            return []; // The objects only stay longer.
        }
    }

    /// <summary>An object with all its copies, and the agreed time of the later object with which it has expired.</summary>
    private sealed record Entry(string Stem, string Channel, long Ordered)
    {
        public bool IsNeededBy(IReadOnlyDictionary<string, DateTimeOffset> core) =>
            core.GetValueOrDefault(Channel, core.GetValueOrDefault(ChannelSplitter.Others)) <= ColdObject.TimeOf(Ordered);
    }
}
