using System.Text;
using Massif.Archive;
using Massif.Contracts;

namespace Massif.Backup;

/// <summary>Replaces the lists of cold objects in a backup. Each run does so, because objects expire and are repaired.</summary>
/// <param name="run">The backup, before this run has added a list.</param>
internal sealed class ColdLists(BackupRun run)
{
    private readonly HashSet<Part> _earlier =
        run.Parts.Where(part => part.Kind is Part.Cold or Part.Expired).ToHashSet<Part>(ReferenceEqualityComparer.Instance);

    /// <summary>Splits objects of one channel, newest first, wherever positions are skipped or the channels change.</summary>
    public static IEnumerable<List<ColdObject>> SplitIntoRuns(IEnumerable<ColdObject> objects)
    {
        var adjacent = new List<ColdObject>();
        foreach (var entry in objects)
        {
            if (adjacent is [.., var newer]
                && (adjacent.Count == ColdApi.PageSize || entry.Last + 1 != newer.First || entry.Except != newer.Except))
            {
                yield return adjacent;
                adjacent = [];
            }

            adjacent.Add(entry);
        }

        if (adjacent.Count > 0) yield return adjacent;
    }

    /// <summary>Saves objects of one channel, newest first.</summary>
    public void Add(IEnumerable<ColdObject> objects, CopiedRanges copies)
    {
        foreach (var adjacent in SplitIntoRuns(objects))
        {
            var newest = adjacent[0];
            var oldest = adjacent[^1];
            var intact = adjacent.FindAll(entry => !entry.IsDamaged);
            var part = new Part(Part.Cold, (long)oldest.First, (long)newest.Last)
            {
                Count = intact.Sum(entry => entry.Events),
                Uncopied = intact.Where(entry => !copies.Has(entry)).Sum(entry => entry.Events),
                Oldest = Part.TimeOf(oldest.Ordered),
                Only = newest.Channel.Length == 0 ? null : newest.Channel,
                Except = newest.Except.Length == 0 ? null : newest.ListExcept(),
            };
            run.Add(part, Encoding.UTF8.GetBytes(string.Join('\n', adjacent.Select(entry => entry.ToLine()))));
        }
    }

    /// <summary>Removes the earlier lists, except of objects that the catalogs have lost: a restore can bring those back.</summary>
    /// <param name="needs">The agreed time from which the cores need each channel.</param>
    /// <param name="firstOf">Returns the position from which the cores have a channel. Null stands for the shared ones.</param>
    /// <returns>Whether a list stays with events that the backup has in no other way.</returns>
    public bool RemoveEarlier(IReadOnlyDictionary<string, DateTimeOffset> needs, Func<string?, long> firstOf)
    {
        var copies = new CopiedRanges(run.Parts);
        var current = run.PartsOf(Part.Cold).Where(part => !_earlier.Contains(part)).ToLookup(part => part.Only);
        foreach (var parts in _earlier.GroupBy(part => part.Only))
        {
            var first = firstOf(parts.Key);
            var since = needs.GetValueOrDefault(parts.Key ?? "", needs.GetValueOrDefault(""));
            var expired = parts.Where(part => part.Kind == Part.Expired || (part.First < first && part.Oldest < since)).ToHashSet();
            run.Remove(part => part.Only == parts.Key && _earlier.Contains(part)
                && (expired.Contains(part) || part.First >= first || Coverage.Holes(current[part.Only], part.First, part.Last) is []));
            expired.RemoveWhere(copies.Has);
            if (expired.MaxBy(part => part.Last) is not { } newest) continue;
            var range = new Part(Part.Expired, expired.Min(part => part.First), Math.Min(newest.Last, first - 1));
            run.Add(range with { Only = parts.Key, Except = newest.Except }, Part.NoContent);
        }

        var others = run.Parts.Where(part => !_earlier.Contains(part) || part.Kind != Part.Cold).ToList();
        return run.PartsOf(Part.Cold).Where(_earlier.Contains)
            .Any(part => Coverage.Holes(Coverage.EventsOf(others, part.Only), part.First, part.Last) is [_, ..]);
    }
}
