using System.Text;
using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Contracts;
using Massif.Mis.Core.Cold;

namespace Massif.Backup;

/// <summary>Lists the cold objects that f + 1 cores have, so that their events need not be copied.</summary>
/// <remarks>Each run replaces the lists, because objects expire and are repaired.</remarks>
/// <param name="run">The backup.</param>
/// <param name="cores">The cores.</param>
/// <param name="copy">Copies as much of the end of a span as the cores can deliver.</param>
internal sealed class ColdSaver(BackupRun run, ColdPeers cores, Action<ArchiveSpan> copy)
{
    /// <summary>Saves the lists.</summary>
    /// <param name="firstOf">Returns the position from which the cores have a channel. Null stands for the shared ones.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task SaveAsync(Func<string?, long> firstOf, CancellationToken cancel)
    {
        var earlier = run.Parts.Where(part => part.Kind is Part.Cold or Part.Expired).ToHashSet<Part>(ReferenceEqualityComparer.Instance);
        var needs = await cores.ListChannelsAsync(cancel);
        var lost = new List<ColdObject>();
        foreach (var channel in needs.Keys)
        {
            for (var last = (ulong)run.Point.Position; last > 0;)
            {
                (var objects, last) = await cores.ListAsync(channel, last, cancel);
                await Task.Run(() => objects.RemoveAll(entry => entry.IsDamaged && TryCopy(entry)), cancel);
                lost.AddRange(objects.Where(entry => entry.IsDamaged));
                Save(objects); // With the lost ones, because after a restore a gap would hide all history before it.
            }
        }

        if (lost.Count > 0)
        {
            run.AddShortfall(FormattableString.Invariant(
                $"Cold objects with {lost.Sum(entry => entry.Events):N0} events are lost or altered, such as {lost[0].Name}."));
        }

        // A list stays if the cores have lost its objects from their catalogs, because a restore can bring them back.
        var current = run.PartsOf(Part.Cold).Where(part => !earlier.Contains(part)).ToLookup(part => part.Only);
        foreach (var parts in earlier.GroupBy(part => part.Only))
        {
            var (first, since) = (firstOf(parts.Key), needs.GetValueOrDefault(parts.Key ?? "", needs.GetValueOrDefault("")));
            var expired = parts.Where(part => part.Kind == Part.Expired || (part.First < first && part.Oldest < since)).ToHashSet();
            run.Remove(part => part.Only == parts.Key && earlier.Contains(part)
                && (expired.Contains(part) || part.First >= first || Coverage.Holes(current[part.Only], part.First, part.Last) is []));
            if (expired.MaxBy(part => part.Last) is not { } newest) continue;
            var range = new Part(Part.Expired, expired.Min(part => part.First), Math.Min(newest.Last, first - 1));
            run.Add(range with { Only = parts.Key, Except = newest.Except }, "\n"u8);
        }
    }

    private bool TryCopy(ColdObject entry)
    {
        var only = entry.Channel.Length == 0 ? null : entry.Channel;
        foreach (var (first, last) in Holes()) copy(new(new(only, entry.ListExcept()), (ulong)first, (ulong)last));
        return Holes() is [];

        List<(long First, long Last)> Holes() =>
            Coverage.Holes(Coverage.EventsOf(run.PartsOf(Part.Events), only), (long)entry.First, (long)entry.Last);
    }

    private void Save(List<ColdObject> objects)
    {
        for (int start = 0, end = 1; start < objects.Count; end++)
        {
            var (newest, oldest) = (objects[start], objects[end - 1]);
            if (end < objects.Count && end - start < ColdApi.PageSize && objects[end].Last + 1 == oldest.First
                && objects[end].Except == oldest.Except) continue;
            var part = new Part(Part.Cold, (long)oldest.First, (long)newest.Last)
            {
                Count = objects[start..end].Sum(entry => entry.IsDamaged ? 0 : entry.Events),
                Oldest = DateTimeOffset.UnixEpoch.AddTicks(oldest.Ordered / TimeSpan.NanosecondsPerTick),
                Only = newest.Channel.Length == 0 ? null : newest.Channel,
                Except = newest.Except.Length == 0 ? null : newest.ListExcept(),
            };
            run.Add(part, Encoding.UTF8.GetBytes(string.Join('\n', objects[start..end].Select(entry => entry.ToLine()))));
            start = end;
        }
    }
}
