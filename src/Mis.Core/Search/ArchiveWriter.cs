using Massif.Archive;
using Massif.Contracts;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Keeping;

namespace Massif.Mis.Core.Search;

/// <summary>Gives each batch of the feed to the archive of its tenant, and commits them together. Not thread-safe.</summary>
/// <remarks>After a crash, some archives are ahead of the others. They skip what they have.</remarks>
/// <param name="archives">The archives, the default one first.</param>
/// <param name="group">What the others share; null without tenants.</param>
/// <param name="progress">Records the commits; null without tenants.</param>
internal sealed class ArchiveWriter(IReadOnlyList<TenantArchive> archives, ArchiveGroup? group, ArchiveProgress? progress)
{
    private readonly Dictionary<ushort, EventArchive> _byTenant = archives.ToDictionary(own => own.Tenant.Number, own => own.Archive);

    public IReadOnlyList<TenantArchive> Archives => archives;

    /// <summary>Gets what records the commits without tenants; null with them.</summary>
    public ArchiveTail? Tail { get; init; }

    public TenantArchive Default => archives[0];

    /// <summary>Gets the first position that an archive needs.</summary>
    public ulong Next => archives.Min(own => own.Archive.Next);

    /// <summary>Adds consecutive batches. Those of a removed tenant are dropped.</summary>
    public void Add(IReadOnlyList<FoundEntry> entries)
    {
        if (entries.Count == 0) return;

        // After a recovery, the domain reuses positions.
        foreach (var own in archives) own.CutGapsFrom(Math.Max(entries[0].Position, own.Archive.Next));
        foreach (var entry in entries)
        {
            if (_byTenant.TryGetValue(entry.Tenant, out var archive) && entry.Position >= archive.Next)
                archive.Add(JournalCopies.BatchOf(entry));
        }
    }

    /// <summary>Makes everything before a position searchable and durable.</summary>
    public void Commit(ulong next)
    {
        foreach (var own in archives)
        {
            own.ApplyWriteOffs();
            own.Archive.Commit(Math.Max(next, own.Archive.Next));
        }

        Save();
    }

    /// <summary>Records where the archives end. Nothing may have been added since the last commit.</summary>
    public void Save()
    {
        group?.Sync();
        progress?.Save(archives);
        Tail?.Save(Default.Archive);
    }

    /// <summary>Skips positions that the core lacks, in every archive. Returns whether one of them did not know that yet.</summary>
    public bool Skip(ArchiveGap gap)
    {
        var isNew = false;
        foreach (var own in archives.Where(own => own.Archive.Next <= gap.Last))
        {
            // The number is that of all tenants' events, which only the provider may know.
            var hasNumber = gap.Events == 0 || (own.Tenant.IsDefault && own.Archive.Next == gap.First);
            isNew |= own.Skip(gap with { First = own.Archive.Next, Events = hasNumber ? gap.Events : null });
        }

        Save();
        return isNew;
    }

    /// <summary>Commits, and notes another generation of the feed. Each archive then reads again what follows its last block.</summary>
    public void BeginGeneration(long generation, ulong next)
    {
        Commit(next);

        // Generation 0 follows no repair. An idle tenant would have to go back further than the feed does.
        if (generation != 0 || progress is null)
            foreach (var own in archives) own.Archive.CommitBlocks(own.Archive.Next);
        Save();

        // The default one is last, because it tells after a crash whether all have begun.
        foreach (var own in archives.Reverse()) own.Suspects.Begin(generation, own.Archive.Next);
    }
}
