using Massif.Archive;
using Massif.Archive.Search;
using Massif.Ledger;
using Massif.Mis.Core.Healing;

namespace Massif.Backup;

/// <summary>A backup of the domain or of the archive, as an erasure uses it. Its methods throw <see cref="IOException"/>.</summary>
internal interface IErasableBackup
{
    /// <summary>Gets how far its ledger was searched for redactions; null for not at all.</summary>
    RedactionMark? Redactions { get; }

    /// <summary>Fails unless the cores' ledger continues its history. Otherwise its positions may name other events there.</summary>
    Task RequireSameHistoryAsync(LedgerReader ledger, CancellationToken cancel);

    /// <summary>Passes on archives that together have the events of a tenant at the positions of a question.</summary>
    void ReadEach(string tenant, SearchQuestion question, Action<ArchiveView> read);

    /// <summary>Runs the backup, which removes what the ledger has redacted. Returns false if it knows that some of that is left.</summary>
    Task<bool> ExtendAsync(CancellationToken cancel);
}
