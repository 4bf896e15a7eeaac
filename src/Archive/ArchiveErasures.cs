using System.Collections.Immutable;
using Massif.Archive.Blocks;
using Massif.Archive.Members;
using Massif.Archive.Search;
using Massif.Storage;
using static System.FormattableString;

namespace Massif.Archive;

/// <summary>Hides erased events from an archive's searches, and removes their bytes (docs/internals/archive-repair.md).</summary>
/// <remarks>
/// One thread calls <see cref="Step"/>, and any thread the rest. The steps of the cold tier and of the indexer do their own part.
/// </remarks>
public sealed class ArchiveErasures : IFileHost
{
    // An open file keeps its bytes on the disk. Copies and proofs are not tracked like searches, but they are short.
    private static readonly TimeSpan CloseDelay = TimeSpan.FromMinutes(1);

    private readonly EventArchive _archive;
    private readonly ArchiveFiles _files;
    private readonly Retention _retention;
    private readonly Offloader? _offloader;
    private readonly BlockCache _cache;
    private readonly FileEraser _eraser;
    private readonly Lock _setting = new();
    private readonly Queue<(long Search, long Time, BlockFile File)> _replaced = [];
    private (ErasedSet Erased, ulong From)? _given;
    private ulong _firstNeeded;
    private volatile ErasedSet _tidied = ErasedSet.Empty;
    private volatile List<string> _unswept = [];
    private volatile string? _error;
    private bool _awaitsMembers;

    internal ArchiveErasures(
        EventArchive archive, ArchiveFiles files, Retention retention, Offloader? offloader, BlockCache cache)
    {
        (_archive, _files, _retention, _offloader, _cache) = (archive, files, retention, offloader, cache);
        var options = archive.Options;
        Known = new(options.Directory);
        Blocks = new(Known, () => ArchiveFiles.CreatePacker(options));
        _eraser = new(this, Known, Blocks, options.Directory, options.Time);
        if (files.WriteError is null) _eraser.DeleteAbandoned();
    }

    /// <summary>Gets the erased events.</summary>
    public ErasedSet Current => Known.Current;

    /// <summary>Gets the events that <see cref="Withhold"/> hides.</summary>
    public ErasedSet Withheld => Known.Withheld;

    /// <summary>Gets whether the domain has ever been restored or recovered. Otherwise no core withholds events.</summary>
    public bool FollowsRestart => RestartFile.Read(_archive.Options.Directory) > 0;

    /// <summary>Gets the number of events that <see cref="Withhold"/> hides, and that no erasure covers.</summary>
    public int WithheldCount => Known.WithheldCount;

    /// <summary>Gets the position before which all events have expired. Earlier erasures are forgotten.</summary>
    public ulong FirstNeeded => Volatile.Read(ref _firstNeeded);

    /// <summary>Gets the counts of rewritten data.</summary>
    public ErasureCounts Counts => Blocks.Counts;

    IEnumerable<ImmutableList<ArchiveBlock>> IFileHost.Files => _archive.View.Files;

    bool IFileHost.PacksFirst => _archive.Options.Cold is not null;

    long IFileHost.Room => _archive.Options.Space().SpareBytes;

    internal KnownErasures Known { get; }

    internal BlockEraser Blocks { get; }

    private TimeProvider Time => _archive.Options.Time;

    /// <summary>Replaces the erased events, and stores them. No search or copy that begins afterward has them.</summary>
    /// <param name="erased">All events that the ledger has redacted. Repeating the same instance costs nothing.</param>
    /// <remarks>If the disk cannot be written, the events are hidden nevertheless, and the next call stores them.</remarks>
    public void Set(ErasedSet erased)
    {
        using var scope = _setting.EnterScope();
        var from = FirstNeeded;
        if (_given != (erased, from) && Known.Set(erased.Between(from, ulong.MaxValue))) _cache.Clear();
        _given = (erased, from);
        try
        {
            Known.SaveSet();
            if (!Known.Withheld.IsEmpty && erased.Includes(Known.Withheld)) Known.Withhold(ErasedSet.Empty);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _error = failure.Message; // After a restart, a core searches only once it has set them again.
        }
    }

    /// <summary>Hides events from searches before a restore uploads them, until they are erased.</summary>
    /// <remarks>It ignores the positions at which the archive has events, because only a decision may hide those.</remarks>
    /// <exception cref="IOException">The archive cannot be read or written.</exception>
    public void Withhold(ErasedSet events)
    {
        using var scope = _setting.EnterScope();
        var view = _archive.View;
        var missing = events.Events.GroupBy(one => one.Position).Where(batch => view.Read(batch.Key).Count == 0);
        AddWithheld(ErasedSet.Of(missing.SelectMany(batch => batch)));
    }

    /// <summary>Hides the events that a correct core withholds, even if the archive has them.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public void AddWithheld(ErasedSet events)
    {
        using var scope = _setting.EnterScope();
        ReplaceWithheld(Withheld.Union(events));
    }

    /// <summary>Computes <see cref="FirstNeeded"/> again, and returns it. It falls if the retention has grown.</summary>
    public ulong UpdateFirstNeeded()
    {
        var first = _archive.Locked(FindFirstNeeded);
        Volatile.Write(ref _firstNeeded, first);
        return first;
    }

    /// <summary>Rewrites at most one file. Returns whether there may be more. Errors go to <see cref="FindRemains"/>.</summary>
    public bool Step(CancellationToken cancel)
    {
        CloseReplaced();
        var erased = Known.Current;
        if (erased.IsEmpty || _archive.IsFrozen) return false;
        try
        {
            var hasWorked = _eraser.Step(erased, cancel);
            if (!hasWorked) Finish(erased);
            _error = null;
            return hasWorked;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException || cancel.IsCancellationRequested)
        {
            _error = cancel.IsCancellationRequested ? null : failure.Message;
            return false;
        }
    }

    /// <summary>Returns where the archive may still have bytes of some events, and why. It is empty if there are none.</summary>
    /// <exception cref="IOException">The cold catalog cannot be read.</exception>
    public IReadOnlyList<ErasureRemain> FindRemains(ErasedSet events)
    {
        events = events.Between(FirstNeeded, ulong.MaxValue);
        if (events.IsEmpty) return [];
        if (!Current.Includes(events)) return [new(ErasurePlace.Local, "the archive does not know this erasure yet")];

        var view = _archive.View;
        List<ErasureRemain> remains = [.. _eraser.FindRemains(events, view.Files)];
        if (events.Overlaps(view.Range.Last + 1, ulong.MaxValue))
            remains.Add(new(ErasurePlace.Local, "the archive has not reached these events yet"));
        if (remains.Count == 0 && !_tidied.Includes(events))
            remains.Add(new(ErasurePlace.Local, _error ?? "the files are not checked for leftovers yet"));
        remains.AddRange(
            _unswept.Select(id => new ErasureRemain(ErasurePlace.Member, $"the member {id} may still have old files")));
        remains.AddRange(_archive.Cold?.Eraser.FindRemains(events, view.Cold) ?? []);

        var indexFiles = _archive.Indexer.Index.Files.Count(
            file => file.Blocks.Any(block => events.Overlaps(block.First, block.Last) && Known.MayHave(block)));
        if (indexFiles > 0)
            remains.Add(new(ErasurePlace.Index, Invariant($"index files that are not rewritten yet: {indexFiles}")));
        return remains;
    }

    void IFileHost.Replace(BlockFile file, string temporary, Func<bool> complete)
    {
        Change(() =>
        {
            if (!complete()) return;
            _files.Substitute(file, file.ReplaceWith(temporary), file.DamagedBlocks);
            AtomicFile.SyncDirectory(_archive.Options.Directory);
        });
        if (file.IsRemoved) _replaced.Enqueue((_archive.Searches.Next, Time.GetTimestamp(), file));
    }

    void IFileHost.Replace(MemberFile file, BufferFile blocks) => Change(() =>
    {
        if (!file.IsRemoved) _files.Replace(file, blocks);
    });

    /// <summary>Forgets the erasures behind a position, because a recovery gives those positions to other events.</summary>
    internal void Rewind(ulong position)
    {
        using var scope = _setting.EnterScope();
        Set(Current.Between(0, position));
        Known.SaveSet();
        ReplaceWithheld(Withheld.Between(0, position));
    }

    /// <summary>Closes the files that have been replaced.</summary>
    internal void Close()
    {
        while (_replaced.TryDequeue(out var old)) old.File.Dispose();
    }

    private void ReplaceWithheld(ErasedSet events)
    {
        if (events == Withheld) return;
        Known.Withhold(events);
        _cache.Clear();
    }

    private void Change(Action change) => _archive.Change(() =>
    {
        change();
        _awaitsMembers = true;
        _unswept = _offloader?.FindUnswept() ?? [];
    });

    private void CloseReplaced()
    {
        var oldestSearch = _archive.Searches.Oldest;
        while (_replaced.TryPeek(out var old) && old.Search <= oldestSearch && Time.GetElapsedTime(old.Time) > CloseDelay)
            _replaced.Dequeue().File.Dispose();
    }

    /// <summary>Does what is left when no file is due.</summary>
    private void Finish(ErasedSet erased)
    {
        UpdateFirstNeeded();
        if (_tidied != erased) Change(() => CutUnlisted(erased));
        else if (_awaitsMembers) _unswept = _archive.Locked(() => _offloader?.FindUnswept() ?? []);

        // A file that is not rewritten may still be repaired, moved or deleted, which also leaves one on a member for a while.
        _awaitsMembers = _unswept.Count > 0 || !_eraser.IsSettled;
        _tidied = erased;
        Known.SaveMarks();
    }

    private ulong FindFirstNeeded()
    {
        var view = _archive.View;
        var firstStored = Math.Min(view.FirstStored, _archive.Cold?.Eraser.FirstObsolete ?? ulong.MaxValue);
        return Math.Min(firstStored, view.Reaches.Keys.Min(_retention.DeletedUpTo) + 1);
    }

    // No block behind a damaged head is listed. Those reach up to the next file that does not just fill the resulting gap.
    private void CutUnlisted(ErasedSet erased)
    {
        var local = _files.All.OfType<BlockFile>().ToList();
        foreach (var file in local.Where(file => file.HasUnlistedBytes))
        {
            var next = local.Find(other => other.Channel == file.Channel && other.First > file.Last && !other.IsPatch);
            if (erased.Overlaps(file.Last + 1, next is null ? ulong.MaxValue : next.First - 1)) file.CutUnlisted();
        }
    }
}
