using Massif.Admin;
using Massif.Archive;
using Massif.Client;
using Massif.Domain;
using Massif.Mis.Core.Cold;

namespace Massif.Backup;

/// <summary>Finds the cold objects of the tenants, except the default one, that were ordered since a backup.</summary>
/// <param name="session">The domain.</param>
/// <param name="backup">The backup, with the keys of the tenants.</param>
/// <param name="options">The options.</param>
internal sealed class NewerOfTenants(DomainSession session, OpenBackup backup, RestoreOptions options)
{
    /// <summary>Returns the objects by tenant.</summary>
    /// <param name="search">Has listed the objects of the default tenant.</param>
    /// <param name="timeline">The cores whose signatures count.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="BackupException">The store cannot be listed, or a tenant's key is missing.</exception>
    public async Task<Dictionary<string, NewerObjects>> FindAsync(StoreSearch search, ColdTimeline timeline, CancellationToken cancel)
    {
        var result = new Dictionary<string, NewerObjects>();
        if (backup.TenantKeys is not { } known || !search.HasStore) return result;
        if (!session.IsDryRun && !search.IsDirect) await GiveKeysAsync(known.Keys, cancel);

        var keyless = new List<string>();
        var places = options.FindKeyPlaces(session);
        foreach (var tenant in session.Domain.PresentTenants().Skip(1).Select(tenant => tenant.Name).Except(backup.RemovedTenants))
        {
            var keys = known.Keys.Where(key => key.Tenant == tenant).ToList();
            var found = await search.ListTenantAsync(tenant, keys.ConvertAll(key => key.ToBytes()), cancel);

            // In a dry run, the cores were not given the keys.
            var needed = found.Where(one => one.Kind == FoundKind.OtherKey).Select(one => ColdKeys.IdOf(one.Name));
            if (needed.Except(keys.Select(key => key.ToId())).Any() && !places.MayLack(tenant)) keyless.Add(tenant);

            var (position, time) = ((ulong)backup.Manifest.Point.Position, backup.Manifest.Attestation.Time);
            var sorted = NewerObjects.Sort(found, timeline.For(tenant), position, time);
            var leftOut = sorted.LeftOut.Select(one => one with { Name = $"{TenantStore.Root}{tenant}/{one.Name}" });
            result[tenant] = sorted with { LeftOut = [.. leftOut] };
        }

        return keyless.Count == 0 ? result : throw known.Refuse(keyless);
    }

    // A core that fails lists the objects as unreadable, and is outvoted or reported then.
    private async Task GiveKeysAsync(IReadOnlyList<TenantKey> keys, CancellationToken cancel)
    {
        using var client = session.Connect();
        await Task.WhenAll(session.Domain.Replicas.Select(core => new TenantKeyClient(client).GiveAsync(core.Id, keys, cancel)));
    }
}
