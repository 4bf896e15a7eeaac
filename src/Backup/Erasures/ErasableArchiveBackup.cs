using Massif.Admin;
using Massif.Archive;
using Massif.Archive.Search;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Healing;

namespace Massif.Backup;

/// <summary>A backup of the archive, as an erasure uses it.</summary>
/// <param name="session">The domain.</param>
/// <param name="directory">The full path of the backup.</param>
internal sealed class ErasableArchiveBackup(DomainSession session, string directory) : IErasableBackup
{
    private readonly BackupDirectory _manifest = BackupDirectory.Read(directory);

    public RedactionMark? Redactions => _manifest.Redactions;

    public Task RequireSameHistoryAsync(LedgerReader ledger, CancellationToken cancel) => _manifest.Origin == ledger.Tree.Head.Origin
        ? ArchiveBackup.RequireSameHistoryAsync(directory, _manifest, ledger.Tree, cancel)
        : throw new BackupException("it is from another domain, or from before a restore or recovery. In that case, delete it");

    public void ReadEach(string tenant, SearchQuestion question, Action<ArchiveView> read)
    {
        if (tenant != DomainTenant.DefaultName && _manifest.Tenants?.Contains(tenant) is not true) return;
        var path = tenant == DomainTenant.DefaultName ? directory : Path.Combine(directory, ArchiveSettings.TenantsFolder, tenant);
        var archive = ArchiveView.Open(path);
        if (BackupDirectory.Read(path).CheckEvents(archive.Range) is { } loss)
            session.Say($"WARNING: {path} is damaged, and what cannot be read is not erased: {loss}.");
        read(archive);
    }

    public async Task<bool> ExtendAsync(CancellationToken cancel)
    {
        var backup = new ArchiveBackup(session.Cores.In(DomainTenant.DefaultName), session.Domain, session.Say);
        if (!(await backup.RunAsync(directory, verifies: false, cancel)).Complete) session.Say("WARNING: The backup is incomplete.");
        return !backup.KeepsErasedEvents;
    }
}
