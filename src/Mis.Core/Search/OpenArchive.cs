using Massif.Archive;

namespace Massif.Mis.Core.Search;

/// <summary>The archive of a core, which stays open while the keeper of one epoch follows that of another.</summary>
public sealed class OpenArchive : IDisposable
{
    private volatile EventArchive? _archive;
    private volatile ArchiveGaps? _gaps;

    /// <inheritdoc cref="ArchiveOptions.SegmentWorkers"/>
    internal IReadOnlyList<Action<Action>> SegmentWorkers { get; init; } = [];

    /// <summary>Gets or sets the archive; null while it is not open.</summary>
    internal EventArchive? Archive { get => _archive; set => _archive = value; }

    /// <summary>Gets or sets its gaps; null until they have been read.</summary>
    internal ArchiveGaps? Gaps { get => _gaps; set => _gaps = value; }

    /// <summary>Closes the archive. No keeper may be running.</summary>
    public void Dispose() => Interlocked.Exchange(ref _archive, null)?.Dispose();
}
