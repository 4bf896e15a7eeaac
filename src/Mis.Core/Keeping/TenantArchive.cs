using Massif.Archive;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Healing;

namespace Massif.Mis.Core.Keeping;

/// <summary>The archive of one tenant in one epoch, with what the core knows of its gaps. Thread-safe.</summary>
/// <param name="tenant">The tenant.</param>
/// <param name="settings">Its settings.</param>
/// <param name="archive">Its events.</param>
internal sealed class TenantArchive(DomainTenant tenant, ArchiveSettings settings, EventArchive archive)
{
    private readonly Lock _gapGate = new(); // A gap is recorded and skipped in one step, so that back-fill cannot take it for filled.
    private readonly Lock _writeOffGate = new();
    private readonly ArchiveGaps _gaps = new(settings.Directory);
    private long? _givenWriteOffs;

    public DomainTenant Tenant => tenant;

    public ArchiveSettings Settings => settings;

    public EventArchive Archive => archive;

    /// <summary>Gets what it has stored before a repair of the state.</summary>
    public SuspectPositions Suspects { get; } = new(settings.Directory, archive.Next);

    /// <summary>Gets what fills its gaps and repairs damage; null at feature level 1.</summary>
    public HealingService? Healing { get; init; }

    /// <summary>Gets the function that returns the write-offs of the domain; null for none.</summary>
    public Func<WriteOffsResponse>? ReadWriteOffs { get; init; }

    /// <summary>Gets or sets when its retention ran last; null if it is due. Only the keeper uses it.</summary>
    public long? Tidied { get; set; }

    /// <summary>
    /// Gets or sets whether it had no room at the last run of its retention, so that its intake waits.
    /// </summary>
    public bool IsFull { get; set; }

    /// <summary>Gets the gaps, oldest first.</summary>
    public IReadOnlyList<ArchiveGap> Gaps => _gaps.All;

    /// <summary>Gets the gaps that are not written off.</summary>
    public List<ArchiveGap> OpenGaps =>
        [.. Gaps.Where(gap => ReadWriteOffs?.Invoke().For(tenant.Name).Covers("", gap.First, gap.Last) is not true)];

    /// <summary>Gives the archive the current write-offs.</summary>
    public void ApplyWriteOffs()
    {
        if (ReadWriteOffs is not { } read) return;
        lock (_writeOffGate)
        {
            var current = read();
            if (_givenWriteOffs != current.Version) archive.SetWriteOffs(WriteOffSpans.Of(current.For(tenant.Name)));
            _givenWriteOffs = current.Version;
        }

        archive.ApplyWriteOffs();
    }

    /// <summary>Records a gap that begins at the archive's next position, and skips it. Returns whether it is new.</summary>
    public bool Skip(ArchiveGap gap)
    {
        using var scope = _gapGate.EnterScope();
        var isNew = _gaps.Add(gap);
        archive.SkipTo(gap.Last + 1);
        Healing?.ExpectGap();
        return isNew;
    }

    /// <summary>Forgets the gaps from a position on, because the archive is about to store it.</summary>
    public void CutGapsFrom(ulong position)
    {
        if (Gaps.Count == 0) return;
        lock (_gapGate) _gaps.CutFrom(position);
    }

    /// <summary>Forgets the gaps that have been filled.</summary>
    public void CutFilledGaps()
    {
        lock (_gapGate) _gaps.CutFrom(archive.Repair.FindGaps().Select(gap => gap.Last).DefaultIfEmpty().Max() + 1);
    }

    /// <summary>Forgets the gaps whose events retention would have deleted.</summary>
    public void ExpireGaps(DateTimeOffset now)
    {
        var days = settings.Channels.Select(one => one.Days).Append(settings.Days).Max();
        lock (_gapGate) _gaps.Expire(archive.Held.Limit(null, archive.Cutoff(now, days)));
    }

    /// <summary>Forgets the gaps that have expired on other cores. This core then reports them as expired too.</summary>
    public void DropExpiredGaps(ExpiredHistory expired)
    {
        using var scope = _gapGate.EnterScope();
        var open = archive.Repair.FindGaps().Where(gap => gap.Last > expired.LastOf(gap.Channels.Only ?? ""));
        _gaps.CutFrom(open.Select(gap => gap.Last).DefaultIfEmpty().Max() + 1);
    }

    /// <summary>Returns <see cref="LossesResponse.Expired"/>.</summary>
    public Dictionary<string, ulong> ListExpired()
    {
        lock (_gapGate) return archive.Losses.ListExpired([.. Gaps.Select(gap => (gap.First, gap.Last))]);
    }
}
