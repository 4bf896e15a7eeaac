using Massif.Admin;
using Massif.Contracts;
using Massif.Events;
using Massif.Storage;

namespace Massif.Backup;

/// <summary>Finds erased events that are newer than a restored state, and that edges read again, such as from files.</summary>
/// <remarks>They get new IDs. Each erased event accounts for one event that equals it, so a later line with the same text stays.</remarks>
/// <param name="session">The domain.</param>
/// <param name="origin">The origin of its ledger.</param>
/// <param name="first">The first position that the domain has given to a batch since.</param>
internal sealed class RereadErasures(DomainSession session, string origin, ulong first)
{
    // An edge begins to read within seconds. A source may have lost the line, and one with a slow clock never seems to catch up.
    private static readonly TimeSpan MaxIdle = TimeSpan.FromSeconds(30), MaxWait = TimeSpan.FromMinutes(30);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly string _path = Path.Combine(session.Home, "erasures", "reread");

    /// <summary>Waits while edges read them, and returns the new events by the IDs of the erased ones.</summary>
    /// <remarks>It includes those of earlier runs of the command, which no search finds once they are erased.</remarks>
    /// <exception cref="IOException">The domain directory cannot be read or written.</exception>
    public async Task<Dictionary<string, ErasedEvents>> FindAsync(IReadOnlyList<LaterRedaction> erased, CancellationToken cancel)
    {
        var found = File.Exists(_path) && SavedErasures.ReadJson<Reread>(_path) is var saved && saved.Origin == origin ? saved.Events : [];
        var before = found.Count;
        foreach (var own in erased.GroupBy(one => one.Tenant)) await FindAsync(own, found, cancel);
        if (found.Count > before) AtomicFile.Write(_path, ApiJson.Write(new Reread(origin, found)), isPrivate: true);
        return found;
    }

    private static TimeSpan Since(long timestamp) => TimeProvider.System.GetElapsedTime(timestamp);

    private async Task FindAsync(IGrouping<string, LaterRedaction> erased, Dictionary<string, ErasedEvents> found, CancellationToken cancel)
    {
        var awaited = ReadAwaited([.. erased.SelectMany(one => one.Ids).Where(id => !found.ContainsKey(id))]);
        var taken = found.Values.Select(one => (one.Position, (int)one.Indexes[0])).ToHashSet();
        var (edges, erasedBefore) = (erased.Select(one => one.Batch.Edge).ToHashSet(), erased.Max(one => one.ErasedBefore));
        using var own = session.In(erased.Key);
        var (search, next, began) = (new ErasureSearch(own, session.Say), new FeedPlace(first, 0), TimeProvider.System.GetTimestamp());
        for (var moved = began; awaited.Count > 0; await Task.Delay(Pause, cancel))
        {
            var isLast = Since(moved) > MaxIdle || Since(began) > MaxWait;
            try
            {
                await foreach (var one in search.ReadLinesAsync(next, cancel))
                {
                    next = new(one.Position, one.Id.Index + 1);
                    if (!edges.Contains(one.Id.Edge) || taken.Contains((one.Position, one.Id.Index))) continue;
                    if (Part.TimeOf(one.OwnTime) < erasedBefore) moved = TimeProvider.System.GetTimestamp();
                    if (one.Line is not { } line || Take(awaited, line) is not { } id) continue;
                    (found[id], moved) = (ErasureOperations.ToBatches([one])[0], TimeProvider.System.GetTimestamp());
                    if (awaited.Count == 0) return;
                }
            }
            catch (OperationException)
            {
                // The cores may still be busy with the restore. The caller warns of what remains.
            }

            if (isLast) return;
        }
    }

    /// <summary>Returns the ID of an erased event with a digest, and no longer awaits it.</summary>
    private static string? Take(List<Awaited> awaited, UInt128 line)
    {
        foreach (var some in awaited)
        {
            var digest = some.Saved.DigestOf(line);
            if (!some.Ids.TryGetValue(digest, out var ids)) continue;
            var id = ids.Dequeue();
            if (ids.Count == 0) some.Ids.Remove(digest);
            if (some.Ids.Count == 0) awaited.Remove(some);
            return id;
        }

        return null;
    }

    // A command that was repeated has recorded an event twice.
    private List<Awaited> ReadAwaited(HashSet<string> ids) =>
    [
        .. from saved in new SavedLines(session).Read()
           let own = saved.Digests.Where(one => ids.Remove(one.Key)).GroupBy(one => one.Value, one => one.Key)
               .ToDictionary(alike => alike.Key, alike => new Queue<string>(alike))
           where own.Count > 0
           select new Awaited(saved with { Digests = [] }, own),
    ];

    private sealed record Awaited(ErasedLines Saved, Dictionary<string, Queue<string>> Ids);

    private sealed record Reread(string Origin, Dictionary<string, ErasedEvents> Events);
}
