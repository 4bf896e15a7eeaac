using Massif.Archive;

namespace Massif.Mis.Core.Keeping;

/// <summary>The archives of a core, which stay open while the keeper of one epoch follows that of another.</summary>
public sealed class OpenArchive : IDisposable
{
    private volatile IReadOnlyList<TenantArchive> _latest = [];
    private volatile bool _isOpen;

    /// <inheritdoc cref="ArchiveOptions.SegmentWorkers"/>
    internal IReadOnlyList<Action<Action>> SegmentWorkers { get; init; } = [];

    /// <summary>Gets the archives by the number of their tenant, the default one first; none while they are not open.</summary>
    internal IReadOnlyList<TenantArchive> All => _isOpen ? _latest : [];

    /// <summary>Gets those that were open last. Their gaps are still known after a failure.</summary>
    internal IReadOnlyList<TenantArchive> Latest => _latest;

    /// <summary>Gets or sets what all archives except the default one share; null while there are none.</summary>
    internal ArchiveGroup? Group { get; set; }

    /// <summary>Gets what divides the size limit among them.</summary>
    internal ArchiveShares Shares { get; } = new();

    /// <summary>Closes the archives. No keeper may be running.</summary>
    public void Dispose()
    {
        foreach (var own in Withdraw()) own.Archive.Dispose();
    }

    /// <summary>Makes archives available in place of the earlier ones.</summary>
    internal void Publish(IReadOnlyList<TenantArchive> archives)
    {
        _latest = archives;
        _isOpen = true;
    }

    /// <summary>Makes the archives unavailable, and returns them for the caller to close.</summary>
    internal IReadOnlyList<TenantArchive> Withdraw()
    {
        var open = All;
        _isOpen = false;
        Group = null;
        return open;
    }
}
