using System.Collections.Concurrent;
using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Cold;
using Massif.Storage;

namespace Massif.Mis.Core;

/// <summary>Destroys the keys of removed tenants on a core, and deletes the cold objects that these have encrypted.</summary>
/// <param name="config">The core in this epoch.</param>
internal sealed class RemovedKeys(NodeConfig config)
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1), IdlePause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan LockPause = TimeSpan.FromHours(6); // As for expired objects.

    private readonly TenantKeyring _keyring = TenantKeyring.In(config.Options.DataDirectory);
    private readonly ArchiveSettings? _archive = config.Options.ArchiveIn(config.Domain);
    private readonly ConcurrentDictionary<string, (RemovedObjects Objects, long Time)> _locked = [];
    private readonly ConcurrentDictionary<string, string> _errors = [];

    // It saves a listing of the store for each removed tenant in each epoch.
    private readonly string _clearedPath = Path.Combine(config.Options.DataDirectory, "cleared-tenants");

    /// <summary>Adds what is left of a tenant's key and objects to a response.</summary>
    public RemovalResponse AddRemains(string tenant, RemovalResponse response)
    {
        var cause = _errors.TryGetValue(tenant, out var error) ? $" ({error})" : "";
        var remains = response.Remains.ToList();
        if (_keyring.ListTenants().Contains(tenant)) remains.Add($"its key{cause}");
        var locked = _locked.GetValueOrDefault(tenant).Objects;
        if (locked is null && _archive?.Cold is not null && !ReadCleared().Contains(tenant)) remains.Add($"its cold objects{cause}");
        return response with { Remains = remains, LockedObjects = locked?.Count, LockedUntil = locked?.LockedUntil };
    }

    /// <summary>Runs until it is cancelled.</summary>
    /// <param name="isHeld">Returns whether a legal hold keeps the events of a tenant.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task RunAsync(Func<string, Task<bool>> isHeld, CancellationToken cancel)
    {
        while (true)
        {
            var isDone = true;
            foreach (var tenant in ListDue())
                if (!await isHeld(tenant.Name)) isDone &= await TryDestroyAsync(tenant, cancel);
            await Task.Delay(isDone ? IdlePause : Pause, cancel);
        }
    }

    private HashSet<string> ReadCleared() => File.Exists(_clearedPath) ? [.. File.ReadAllLines(_clearedPath)] : [];

    private List<DomainTenant> ListDue()
    {
        var (withKey, cleared) = (_keyring.ListTenants(), ReadCleared());
        return [.. config.Domain.Tenants.Where(tenant => tenant.IsRemoved && (withKey.Contains(tenant.Name) || HasObjectsDue(tenant)))];

        bool HasObjectsDue(DomainTenant tenant) => _archive?.Cold is not null && !cleared.Contains(tenant.Name)
            && (!_locked.TryGetValue(tenant.Name, out var last) || TimeProvider.System.GetElapsedTime(last.Time) >= LockPause);
    }

    private async Task<bool> TryDestroyAsync(DomainTenant tenant, CancellationToken cancel)
    {
        try
        {
            _keyring.Destroy(tenant.Name);
            if (_archive?.Cold is not { } cold) return true;
            if (Directory.Exists(_archive.For(tenant).Directory)) return false; // It may still be uploading.

            using var store = new TenantStore(ColdStores.Open(cold), tenant.Name);
            var left = await RemovedObjects.DeleteAsync(store, config.Domain.Name, TimeProvider.System.GetUtcNow(), cancel);
            if (left.Count > 0)
            {
                _locked[tenant.Name] = (left, TimeProvider.System.GetTimestamp());
                return true;
            }

            AtomicFile.Write(_clearedPath, string.Concat(ReadCleared().Append(tenant.Name).Select(name => name + "\n")));
            _locked.TryRemove(tenant.Name, out _);
            return true;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _errors[tenant.Name] = failure.Message;
            return false;
        }
    }
}
