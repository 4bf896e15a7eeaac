using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Replicated.Casework;

/// <summary>The periods of the events that are attached to open cases. One thread changes it, and any thread may read.</summary>
/// <remarks>It follows from the cases, and is not stored.</remarks>
internal sealed class AttachedPeriods
{
    /// <summary>The most periods. Beyond it, the closest ones are joined, which only keeps more.</summary>
    public const int MaxCount = 128;

    private volatile Listing _listing = new(ImmutableDictionary<string, CaseFile>.Empty);

    /// <summary>Gets the periods in ascending order.</summary>
    public IReadOnlyList<TimeBounds> Current => _listing.Periods;

    /// <summary>Notes a new or changed part.</summary>
    public void Set(CasePart part)
    {
        var files = IsRelevant(part) ? _listing.Files.SetItem(part.Id, part.File) : _listing.Files.Remove(part.Id);
        if (files != _listing.Files) _listing = new(files);
    }

    /// <summary>Replaces all parts in one step, so that no reader finds a period missing.</summary>
    public void Reset(IEnumerable<CasePart> parts) =>
        _listing = new(parts.Where(IsRelevant).ToImmutableDictionary(part => part.Id, part => part.File));

    private static bool IsRelevant(CasePart part) => !part.File.Closed && part.File.Entries.Any(entry => entry.Attachments is not null);

    private static List<TimeBounds> PeriodsOf(IEnumerable<CaseFile> files) => Join(
        from parts in files.GroupBy(file => file.Incident)
        let entries = parts.SelectMany(file => file.Entries).OrderBy(entry => entry.Ledger).ToList()
        from item in new CaseFile(parts.Key, [], entries).Attachments()
        let period = PeriodOf(item, entries[^1].Time)
        where period.First <= period.Last
        select period);

    // Only what has arrived can be attached. An edge's clock may be ahead of agreed time.
    private static TimeBounds PeriodOf(CaseAttachment item, DateTimeOffset changed)
    {
        var (first, last) = (item.First ?? TimeOf(item.Since), item.Last ?? TimeOf(item.Until));
        if (item.Count == 0 || first is null || last is null) return TimeBounds.None;
        return new(Math.Max(0, first.Value), Math.Min(last.Value, TimeOf(changed.AddHours(1))!.Value));
    }

    private static long? TimeOf(DateTimeOffset? time) => time is { } known
        ? Math.Clamp((known - DateTimeOffset.UnixEpoch).Ticks, 0, long.MaxValue / TimeSpan.NanosecondsPerTick) * TimeSpan.NanosecondsPerTick
        : null;

    private static List<TimeBounds> Join(IEnumerable<TimeBounds> periods)
    {
        var apart = JoinWithin(periods.OrderBy(period => period.First), gap: 0);
        var gaps = apart.Zip(apart.Skip(1), (one, next) => next.First - one.Last);
        return JoinWithin(apart, gaps.OrderDescending().ElementAtOrDefault(MaxCount - 1));
    }

    private static List<TimeBounds> JoinWithin(IEnumerable<TimeBounds> ascending, long gap)
    {
        var joined = new List<TimeBounds>();
        foreach (var period in ascending)
        {
            if (joined is [.., var before] && period.First - before.Last <= gap) joined[^1] = before.Union(period);
            else joined.Add(period);
        }

        return joined;
    }

    // The first reader computes the periods, so that a decision does not wait for that.
    private sealed class Listing(ImmutableDictionary<string, CaseFile> files)
    {
        public ImmutableDictionary<string, CaseFile> Files => files;

        public IReadOnlyList<TimeBounds> Periods => field ??= PeriodsOf(files.Values);
    }
}
