using System.Collections.Concurrent;
using Massif.Archive.Blocks;
using static System.FormattableString;

namespace Massif.Archive;

/// <summary>Replaces the objects that have erased events. One thread calls <see cref="Step"/>, and any the rest.</summary>
internal sealed class ColdEraser(
    IColdHost host, KnownErasures known, BlockEraser eraser, ColdReader reader, ColdWriter writer, TimeProvider time)
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMinutes(1);

    private readonly ObsoleteObjects _obsolete = new(host, reader, time);
    private readonly ConcurrentDictionary<string, (string Error, long Time)> _failures = []; // By the hash of an object.
    private (ErasedSet Erased, ColdCatalog Catalog)? _settled;
    private HashSet<string> _cleanPages = [];
    private ErasedSet _pagesCleanOf = ErasedSet.Empty;
    private volatile string? _outage;

    /// <inheritdoc cref="ObsoleteObjects.First"/>
    public ulong FirstObsolete => _obsolete.First;

    /// <summary>Examines or replaces one object, or else works on the obsolete ones. Returns whether there may be more.</summary>
    /// <exception cref="IOException">The store or the catalog does not work.</exception>
    public bool Step(DateTimeOffset now, CancellationToken cancel)
    {
        var erased = known.Current;
        if (erased.IsEmpty) return false;
        try
        {
            var hasWorked = TryPurgeNext(erased, now, cancel) || _obsolete.Step(erased, now, cancel);
            _outage = null;
            return hasWorked;
        }
        catch (IOException failure)
        {
            _outage = failure.Message;
            throw;
        }
    }

    /// <summary>Returns what the store may still have of some erased events.</summary>
    /// <exception cref="IOException">The catalog cannot be read.</exception>
    public List<ErasureRemain> FindRemains(ErasedSet events, ColdCatalog catalog)
    {
        var suspects = FindSuspects(catalog, known.Current, page => events.Overlaps(page.First, page.Last))
            .Where(entry => events.Overlaps(entry.First, entry.Last)).ToList();
        var remains = _obsolete.FindRemains(events, _outage);
        if (suspects.Count == 0) return remains;
        var error = suspects.Select(entry => _failures.GetValueOrDefault(entry.Hash).Error)
            .FirstOrDefault(text => text is not null);
        var reason = Invariant($"cold objects that are not replaced yet: {suspects.Count}");
        return [new(ErasurePlace.Cold, (error ?? _outage) is { } cause ? $"{reason} ({cause})" : reason), .. remains];
    }

    private static T Wait<T>(Task<T> task) => task.GetAwaiter().GetResult();

    private IEnumerable<ColdObject> FindSuspects(ColdCatalog catalog, ErasedSet erased, Func<CatalogPage, bool> mayHave) =>
        from channel in catalog.Channels
        from entry in catalog.Find(channel, 0, ulong.MaxValue, page => erased.Overlaps(page.First, page.Last) && mayHave(page))
        where known.MayHave(erased, entry)
        select entry;

    private bool TryPurgeNext(ErasedSet erased, DateTimeOffset now, CancellationToken cancel)
    {
        var catalog = host.Catalog;
        if (_settled == (erased, catalog)) return false;
        if (_pagesCleanOf != erased) (_cleanPages, _pagesCleanOf) = ([], erased);

        var failing = new HashSet<string>();
        foreach (var entry in FindSuspects(catalog, erased, page => !_cleanPages.Contains(page.Hash)))
        {
            if (_failures.TryGetValue(entry.Hash, out var failure) && time.GetElapsedTime(failure.Time) < RetryInterval)
            {
                failing.Add(entry.Hash);
                continue;
            }

            TryPurge(entry, erased, now, cancel);
            return true;
        }

        // A repair or expiry has taken such an object out of the catalog, but not out of the store.
        foreach (var hash in _failures.Keys.Except(failing))
        {
            _obsolete.Restart();
            _failures.TryRemove(hash, out _);
        }

        if (failing.Count > 0) return false;
        _cleanPages = [.. catalog.Pages.SelectMany(pages => pages).Select(page => page.Hash)];
        _settled = (erased, catalog);
        known.SaveMarks();
        return false;
    }

    private void TryPurge(ColdObject entry, ErasedSet erased, DateTimeOffset now, CancellationToken cancel)
    {
        try
        {
            Purge(entry, erased, now, cancel);
        }
        catch (Exception failure) when (ObjectInspector.IsDamage(failure))
        {
            _failures[entry.Hash] = (failure.Message, time.GetTimestamp()); // It must not hold up the others.
        }
    }

    private void Purge(ColdObject entry, ErasedSet erased, DateTimeOffset now, CancellationToken cancel)
    {
        // Rewritten local blocks no longer count as the copy of their object, so no repair would upload them.
        var isDamaged = reader.Damages.Contains(entry);
        IReadOnlyList<ArchiveBlock>? blocks = !isDamaged ? ColdFile.Open(reader, [entry], null, cancel).Single().Blocks
            : reader.Damages.Marks.KindOf(entry) == DamageKind.False ? null
            : host.FindLocal(entry);
        if (blocks is null) throw new IOException($"{entry.Describe()} is damaged, and waits for its repair");

        var found = eraser.Examine(erased, blocks, cancel);
        if (found.Count == 0 && !isDamaged)
        {
            known.MarkClean(erased, entry);
            return;
        }

        var rebuilt = eraser.Rebuild(erased, blocks, found, cancel).Blocks;
        if (rebuilt.Count > ColdObject.MaxBlocks) throw new IOException($"{entry.Describe()} would get too many segments");
        var uploaded = Wait(writer.UploadAsync(rebuilt, now, cancel));
        var replacement = uploaded with { First = entry.First, Except = entry.Except, IsMixed = entry.IsMixed };
        known.MarkClean(erased, replacement);
        _obsolete.Restart();
        host.Replace(entry, replacement, now, cancel);
        reader.ForgetCached();
    }
}
