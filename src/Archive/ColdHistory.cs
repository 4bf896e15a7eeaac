using Massif.Archive.Blocks;
using Massif.Archive.Copies;

namespace Massif.Archive;

/// <summary>Changes the cold catalog of an archive in step with its files and channels. The caller holds the archive's lock.</summary>
internal sealed class ColdHistory(ArchiveFiles files, ChannelStarts starts, Retention retention)
{
    private readonly DatedObjects _dated = new(files.ColdReader);

    /// <summary>Gets whether the last <see cref="Expire"/> has stopped until the legal holds are confirmed.</summary>
    public bool AwaitsHolds { get; private set; }

    /// <summary>Records an upload, unless its blocks have been replaced, deleted or found damaged meanwhile.</summary>
    public void Add(ColdObject entry, IReadOnlyList<ArchiveBlock> blocks)
    {
        if (!blocks.Any(block => block.File.IsRemoved || block.IsDamaged) && !files.Cold.Overlaps(entry.Channel, entry.First, entry.Last)
            && LocalAt(entry.Channel, entry).Count() == blocks.Count)
            files.ChangeCold(entry.Channel, null, entry);
    }

    /// <summary>Replaces a damaged object with another one for the same positions, unless it has proved false meanwhile.</summary>
    public void Replace(ColdObject damaged, ColdObject entry)
    {
        if (files.ColdReader.Damages.Marks.KindOf(damaged) == DamageKind.False && files.Cold.Contains(damaged)) return;
        if (entry != damaged && files.Cold.Contains(damaged)) files.ChangeCold(entry.Channel, new(entry.First, entry.Last), entry);
        files.ColdReader.Damages.Remove(damaged);
    }

    /// <summary>Returns whether an object of other cores lies within a gap, so that no event would be stored twice.</summary>
    public bool CanAdopt(ColdObject entry, ArchiveView view)
    {
        if (entry.Last >= (files.Fresh is [var oldest, ..] ? oldest.First : view.Unwritten) || Has(entry.Channel)) return false;
        if (entry.Last <= retention.DeletedUpTo(entry.Channel) || files.Discarded.Contains(entry.Hash)) return false;
        if (view.Range.Expired.Overlaps(entry.Channel, entry.First, entry.Last)) return false;
        return entry.Channel == ChannelSplitter.Others
            ? !MixedIn(entry, view.Shared).Any(Has)
            : view.Apart.ContainsKey(entry.Channel) && (entry.First >= starts.ApartFrom(entry.Channel) || !MayBeShared(entry));

        bool Has(string channel) => files.Cold.Overlaps(channel, entry.First, entry.Last) || LocalAt(channel, entry).Any();
    }

    /// <summary>Adds objects of one channel that <see cref="CanAdopt"/> accepts, and that do not overlap.</summary>
    public void Adopt(List<ColdObject> entries, ChannelSelection shared)
    {
        var channel = entries[0].Channel;
        foreach (var entry in entries.Where(_ => channel == ChannelSplitter.Others).OrderByDescending(entry => entry.Last))
        {
            foreach (var name in MixedIn(entry, shared)) starts.NoteShared(name, entry.Last);
            foreach (var name in entry.ListExcept()) starts.NoteLacking(name, entry.First, entry.Last);
        }

        files.ChangeCold(channel, null, entries);
        files.Adoptions++;
        foreach (var run in ColdRun.Merge(entries.OrderBy(entry => entry.First).Select(entry => new ColdRun(entry.First, entry.Last))))
            starts.Complete(channel, run.First, run.Last);
    }

    /// <summary>Returns whether an object is beyond its retention, and no hold keeps it.</summary>
    public bool HasExpired(ColdObject entry, DateTimeOffset now) => entry.Ordered < CutoffOf(entry.Channel, now)
        && !retention.Held.Of(entry.Channel, retention.Held.Current).Exists(hold => hold.Keeps(entry.Earliest, entry.Ordered));

    /// <summary>Leaves a hole in place of an expired object that <see cref="CanAdopt"/> accepts.</summary>
    public void SkipExpired(ColdObject entry)
    {
        starts.SkipExpired(entry.Channel, entry.ListExcept(), entry.First, entry.Last);
        files.Adoptions++;
    }

    /// <summary>Searches the expired objects for events that holds keep by their own time. It must not hold the archive's lock.</summary>
    /// <exception cref="IOException">The catalog cannot be read.</exception>
    public void Examine(ColdCatalog catalog, DateTimeOffset now, CancellationToken cancel) => _dated.Examine(
        from channel in catalog.Channels
        let own = retention.Held.Of(channel, retention.Held.Current)
        where own.Count > 0
        from entry in ListDue(catalog, channel, own, now)
        from hold in own
        select (entry, hold),
        cancel);

    /// <summary>Removes expired objects from the catalog. One stays as long as a local file has its blocks.</summary>
    public void Expire(DateTimeOffset now, FutureObjects future)
    {
        var holds = retention.Held.Current;
        AwaitsHolds = !files.Cold.Channels.Where(retention.MayExpire).All(
            channel => TryExpireOldest(channel, holds, now, future) && TryExpireAfterHolds(channel, holds, now));
    }

    /// <summary>Removes the objects that reach beyond a position, after fetching their blocks up to it.</summary>
    /// <exception cref="IOException">The store does not work.</exception>
    public void Rewind(ulong position)
    {
        foreach (var channel in files.Cold.Channels.Where(channel => files.Cold.Overlaps(channel, position + 1, ulong.MaxValue)))
        {
            if (files.Cold.Find(channel, position, position).FirstOrDefault(entry => entry.Last > position) is { } spanning)
                Fetch(spanning, position);
            files.ChangeCold(channel, new(position + 1, ulong.MaxValue));
        }
    }

    /// <summary>Returns the channels with their own files here of which a shared object may have events.</summary>
    private static IEnumerable<string> MixedIn(ColdObject entry, ChannelSelection shared) =>
        entry.IsMixed ? shared.Except : shared.Except.Except(entry.ListExcept());

    private long CutoffOf(string channel, DateTimeOffset now) =>
        Retention.TimeOf(retention.Cutoff(now, retention.DaysOf(channel)));

    /// <summary>Returns the objects beyond their retention that no hold keeps by their arrival, newest first.</summary>
    private IEnumerable<ColdObject> ListDue(ColdCatalog catalog, string channel, List<HeldPeriod> own, DateTimeOffset now)
    {
        var cutoff = CutoffOf(channel, now);
        return catalog.Find(channel, 0, ulong.MaxValue, page => page.Oldest < cutoff && !IsHeldEntirely(page))
            .Where(entry => entry.Ordered < cutoff && !own.Exists(hold => hold.Keeps(entry.Earliest, entry.Ordered)));

        // Such a page is not read, so that a long hold costs nothing here.
        bool IsHeldEntirely(CatalogPage page) => own.Exists(hold => hold.Keeps(page.Newest, page.Oldest));
    }

    private bool MayBeDated(ColdObject entry, List<HeldPeriod> own) => own.Exists(hold => _dated.MayHave(entry, hold));

    /// <summary>Returns the first position of a due object that a hold may keep by an own time; the greatest number for none.</summary>
    private ulong FindFirstDated(string channel, List<HeldPeriod> own, DateTimeOffset now) => own.Count == 0
        ? ulong.MaxValue
        : ListDue(files.Cold, channel, own, now).LastOrDefault(entry => MayBeDated(entry, own))?.First ?? ulong.MaxValue;

    /// <summary>Removes those that precede all holds and local files. Returns false if it must wait for the holds.</summary>
    private bool TryExpireOldest(string channel, IReadOnlyList<HeldPeriod> holds, DateTimeOffset now, FutureObjects future)
    {
        var own = retention.Held.Of(channel, holds);
        var cutoff = own.Select(hold => Retention.TimeOf(hold.KeptSince)).Append(CutoffOf(channel, now)).Min();
        var local = files.Packed.FirstOrDefault(file => file.Channel == channel)?.First ?? ulong.MaxValue;
        var kept = Math.Min(local, FindFirstDated(channel, own, now));
        var old = files.Cold.Find(channel, 0, kept, page => page.Oldest < cutoff)
            .FirstOrDefault(entry => entry.Ordered < cutoff && entry.Last < kept);
        if (old is null) return true;
        if (!retention.Held.Confirm(holds)) return false;
        var present = Retention.TimeOf(now);
        var ahead = files.Cold.Find(channel, 0, old.Last, page => page.Newest > present).Where(entry => entry.Ordered > present);
        future.Add(ahead, old.Ordered);
        if (channel == ChannelSplitter.Others) starts.DeleteShared(old.Last);
        else starts.Delete(channel, old.Last);
        retention.NoteDeleted(channel, old.Last);
        files.ChangeCold(channel, new(0, old.Last));
        return true;
    }

    /// <summary>Removes those that follow held ones, which leaves holes. Returns false if it must wait for the holds.</summary>
    private bool TryExpireAfterHolds(string channel, IReadOnlyList<HeldPeriod> holds, DateTimeOffset now)
    {
        var own = retention.Held.Of(channel, holds);
        if (own.Count == 0) return true;
        var (start, firstDated) = (own.Min(hold => Retention.TimeOf(hold.KeptSince)), FindFirstDated(channel, own, now));
        var local = new PositionSet(ArchiveFiles.RunsOf(files.PackedOf(channel)));
        var expired = new PositionSet(
            from entry in ListDue(files.Cold, channel, own, now)
            where (entry.Ordered >= start || entry.First > firstDated) && local.RunUpTo(entry.Last).Last < entry.First
            where !MayBeDated(entry, own)
            select new ColdRun(entry.First, entry.Last));
        if (expired.Runs.Count == 0) return true;
        if (!retention.Held.Confirm(holds)) return false;
        starts.Expire(channel, expired.Runs, RemainingOf);
        foreach (var run in expired.Runs) files.ChangeCold(channel, run);
        return true;

        PositionSet RemainingOf(string name) => new(ArchiveFiles.RunsOf(files.PackedOf(name)).Concat(
            files.Cold.RunsOf(name).SelectMany(run => name == channel ? expired.Lacking(run.First, run.Last) : [run])));
    }

    /// <summary>Returns whether the events of an object of one channel belong in the shared files, or may be in them.</summary>
    private bool MayBeShared(ColdObject entry) => starts.ApartFrom(entry.Channel) == ulong.MaxValue
        || LocalAt(ChannelSplitter.Others, entry).Any()
        || files.Cold.Find(ChannelSplitter.Others, entry.First, entry.Last)
            .Any(shared => shared.IsMixed || !shared.ListExcept().Contains(entry.Channel));

    private IEnumerable<ArchiveBlock> LocalAt(string channel, ColdObject entry) => files.PackedAt(channel, entry.First, entry.Last);

    private void Fetch(ColdObject entry, ulong position)
    {
        try
        {
            var blocks = ColdFile.Open(files.ColdReader, [entry], null, CancellationToken.None).Single().Blocks;
            foreach (var (file, offset, head, _) in blocks.Where(block => block.Head.First <= position))
            {
                if (!files.PackedAt(entry.Channel, head.First, head.Last).Any())
                    files.Insert(entry.Channel, [file.Read(offset, (int)head.TotalLength)]);
            }

            if (blocks.Count == entry.Blocks) return;
        }
        catch (IOException failure) when (failure.InnerException is ColdStoreException { IsLost: true })
        {
            // It becomes a gap.
        }

        starts.Miss(entry.First, position);
    }
}
