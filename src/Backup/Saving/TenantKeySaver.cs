using Massif.Admin;
using Massif.Client;
using Massif.Domain;
using Massif.Vault;

namespace Massif.Backup;

/// <summary>Brings the backup of the tenants' keys up to date, before a run encrypts anything with them.</summary>
/// <param name="session">The domain.</param>
/// <param name="options">The options of the run.</param>
/// <param name="recipients">The age keys of the backup; none if it is not encrypted.</param>
internal sealed class TenantKeySaver(DomainSession session, BackupOptions options, IReadOnlyList<string> recipients)
{
    private readonly TenantKeyBackup _backup = options.TenantKeys is { } path ? new(path) : TenantKeyBackup.Beside(options.Directory);

    /// <summary>Gets the directory that has been written; null if no tenant needs it.</summary>
    public string? Written { get; private set; }

    /// <summary>Saves the keys of all tenants, and destroys those of removed ones. Returns the verified keys by tenant.</summary>
    /// <exception cref="IOException">The keys have no verified backup.</exception>
    public async Task<ILookup<string, TenantKey>> SaveAsync(BackupRun run, VotingClient client, CancellationToken cancel)
    {
        var keys = new List<TenantKey>();
        var hasTenants = session.Domain.Tenants.Any(tenant => !tenant.IsRemoved);
        if (hasTenants)
        {
            RequireApart();
            RequireChoiceBesideMount();
            Use(() => _backup.Claim(session.Domain.Name, recipients));
            TryInHome(() => _backup.RecordIn(session.Home), $"massif tenant rm will not find {_backup.Path}");
            keys = await new TenantKeySupply(session) { Known = _backup.Read(identities: null) }.EnsureAsync(cancel);
            Use(() => _backup.Save(keys, [.. recipients.Select(Age.ParseRecipient)]));
            Written = _backup.Path;
        }

        if (session.Domain.Tenants.Any(tenant => tenant.IsRemoved)) await DestroyRemovedAsync(client, cancel);
        var byTenant = keys.OrderBy(key => key.ToId(), StringComparer.Ordinal).ToLookup(key => key.Tenant);
        foreach (var own in byTenant)
        {
            var missing = run.ListKeysOf(own.Key).Except(own.Select(key => key.ToId()));
            if (missing.FirstOrDefault(id => !_backup.HasEncrypted(own.Key, id)) is not { } lost) continue;
            run.AddShortfall(TenantParts.Prefix(own.Key, $"Its earlier events need the key {lost}, which neither the cores nor "
                + $"{_backup.Path} have. Put its file there, or use a new directory."));
        }

        return byTenant;
    }

    // A copy of the backup would otherwise take the keys along, and keep them after a removal.
    private void RequireApart()
    {
        if (!$"{_backup.Path}/".StartsWith($"{options.Directory}/", StringComparison.Ordinal)) return;
        throw new BackupException($"--tenant-keys must be outside {options.Directory}, so that no copy of the backup has the keys");
    }

    // The default place would be on this machine's own disk, and be lost with it.
    private void RequireChoiceBesideMount()
    {
        if (options.TenantKeys is not null || !DriveInfo.GetDrives().Any(drive => drive.Name == options.Directory)) return;
        throw new BackupException($"{options.Directory} is a mount point, so the tenants' keys would stay on this machine. "
            + "Pass --tenant-keys with a directory on other storage");
    }

    private async Task DestroyRemovedAsync(VotingClient client, CancellationToken cancel)
    {
        var keyring = TenantKeyring.In(session.Home);
        string[] stored = [.. keyring.ListTenants().Union(_backup.ListTenants())];
        foreach (var (name, isHeld) in await RemovedTenants.FindAsync(client, session.Domain, stored, cancel))
        {
            if (isHeld) continue;
            if (_backup.Exists)
            {
                Use(() => _backup.Claim(session.Domain.Name, recipients));
                Use(() => _backup.Destroy(name));
            }

            TryInHome(() => keyring.Destroy(name), $"{keyring.Path} still has the key of the removed tenant {name}");
        }
    }

    private void Use(Action change)
    {
        try
        {
            change();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new BackupException($"the keys of the tenants cannot be saved in {_backup.Path}: {failure.Message.TrimEnd('.')}. "
                + "Name another directory with --tenant-keys");
        }
    }

    // The domain directory may be read-only.
    private void TryInHome(Action change, string consequence)
    {
        try
        {
            change();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            session.Say($"WARNING: {consequence}: {failure.Message}");
        }
    }
}
