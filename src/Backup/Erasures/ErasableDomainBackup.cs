using Massif.Admin;
using Massif.Archive;
using Massif.Archive.Search;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Healing;

namespace Massif.Backup;

/// <summary>A backup of the domain, as an erasure uses it.</summary>
internal sealed class ErasableDomainBackup : IErasableBackup
{
    private readonly DomainSession _session;
    private readonly string? _identityFile;
    private readonly Manifest _manifest;
    private readonly BackupOptions _options;

    /// <summary>Opens a backup.</summary>
    /// <exception cref="IOException">It is damaged or of another domain, or it needs an identity.</exception>
    public ErasableDomainBackup(DomainSession session, string directory, string? identityFile, string? tenantKeys)
    {
        var (signed, files) = OpenBackup.Read(directory, identityFile);
        signed.RequireTrust(session.Domain);
        (_session, _identityFile, _manifest) = (session, identityFile, signed.Content);
        _options = new(directory, [], Verifies: false)
        {
            ColdEvents = Coverage.CountReferred(_manifest.Parts) > 0 ? ColdEvents.Refer : ColdEvents.Auto,
            TenantKeys = tenantKeys,
            Identities = files.Identities,
        };
    }

    public RedactionMark? Redactions => _manifest.Redactions;

    public async Task RequireSameHistoryAsync(LedgerReader ledger, CancellationToken cancel)
    {
        if (await LedgerSaver.ExtendsAsync(ledger, _manifest.Point, cancel)) return;
        throw new BackupException("the cores' history does not continue it, as after a recovery. Delete that backup");
    }

    public void ReadEach(string tenant, SearchQuestion question, Action<ArchiveView> read)
    {
        var events = new EventExport(_options.Directory, _identityFile, _options.TenantKeys);
        if (events.FindKeyError(tenant) is { } cause) throw new BackupException($"the events of {tenant} cannot be read: {cause}");
        events.ReadEach(tenant, question, read);
    }

    public async Task<bool> ExtendAsync(CancellationToken cancel)
    {
        using var provider = _session.In(DomainTenant.DefaultName);
        using var key = provider.FindKey()!;
        foreach (var gap in (await new DomainBackup(provider, key, _options).RunAsync(cancel)).Gaps)
            _session.Say($"WARNING: The backup has a gap. {gap}");
        return true; // It has no files besides those that a search reads.
    }
}
