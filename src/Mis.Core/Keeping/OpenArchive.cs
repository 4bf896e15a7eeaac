using Massif.Archive;

namespace Massif.Mis.Core.Keeping;

/// <summary>The archives of a core. They stay open for searches from one epoch to the next, and while they cannot be written.</summary>
/// <remarks>Only the keeper changes it.</remarks>
public sealed class OpenArchive : IDisposable
{
    // Copies and proofs are not tracked like searches, but they are short.
    private static readonly TimeSpan CloseDelay = TimeSpan.FromSeconds(5);

    private readonly List<(EventArchive Archive, long Time)> _replaced = [];
    private volatile IReadOnlyList<TenantArchive> _latest = [];
    private volatile Dictionary<ushort, TenantArchive> _byNumber = []; // Replaced, and never changed.
    private volatile bool _isOpen;

    /// <inheritdoc cref="ArchiveOptions.SegmentWorkers"/>
    internal IReadOnlyList<Action<Action>> SegmentWorkers { get; init; } = [];

    /// <summary>Gets the archives by the number of their tenant, the default one first; none while they are not open.</summary>
    internal IReadOnlyList<TenantArchive> All => _isOpen ? _latest : [];

    /// <summary>Gets those that were open last. Their gaps are still known after they are closed.</summary>
    internal IReadOnlyList<TenantArchive> Latest => _latest;

    /// <summary>Gets or sets what all archives except the default one share; null while there are none.</summary>
    internal ArchiveGroup? Group { get; set; }

    /// <summary>Gets what divides the size limit among them.</summary>
    internal ArchiveShares Shares { get; } = new();

    /// <summary>Closes the archives. No keeper may be running.</summary>
    public void Dispose()
    {
        var open = All;
        (_isOpen, Group) = (false, null);
        foreach (var archive in open.Select(own => own.Archive).Concat(_replaced.Select(one => one.Archive))) archive.Dispose();
        _replaced.Clear();
    }

    /// <summary>Returns one of <see cref="All"/> by the number of its tenant; null if there is none.</summary>
    internal TenantArchive? Find(ushort tenant) => _isOpen ? FindLatest(tenant) : null;

    /// <summary>Returns the same of <see cref="Latest"/>.</summary>
    internal TenantArchive? FindLatest(ushort tenant) => _byNumber.GetValueOrDefault(tenant);

    /// <summary>Makes archives available in place of the earlier ones, and closes those of removed tenants.</summary>
    internal void Publish(IReadOnlyList<TenantArchive> archives, TimeProvider time)
    {
        var (before, staying) = (All, archives.ToDictionary(own => own.Tenant.Number, own => own.Archive));
        _latest = archives;
        _byNumber = archives.ToDictionary(own => own.Tenant.Number);
        _isOpen = true;
        foreach (var own in before)
        {
            if (!staying.TryGetValue(own.Tenant.Number, out var successor)) own.Archive.Dispose();
            else if (successor != own.Archive) _replaced.Add((own.Archive, time.GetTimestamp()));
        }
    }

    /// <summary>Ends all changes, so that the archives are opened again. They can be searched until then.</summary>
    internal void Freeze()
    {
        foreach (var own in All) own.Archive.Freeze();
        Group = null;
    }

    /// <summary>Closes the archives that were opened again, once their searches have ended.</summary>
    internal void CloseReplaced(TimeProvider time)
    {
        foreach (var idle in _replaced.FindAll(one => time.GetElapsedTime(one.Time) >= CloseDelay && !one.Archive.IsSearched))
        {
            idle.Archive.Dispose();
            _replaced.Remove(idle);
        }
    }
}
