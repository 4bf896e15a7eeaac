namespace Massif.Archive;

/// <summary>The objects of a removed tenant that a working store has not deleted.</summary>
/// <param name="Count">Their number.</param>
/// <param name="LockedUntil">When the last of their locks ends; null if the store names no time.</param>
public sealed record RemovedObjects(long Count, DateTimeOffset? LockedUntil)
{
    /// <summary>Deletes all versions of a tenant's objects, signatures and index pages. It needs no key. Returns what is left.</summary>
    /// <param name="store">The tenant's part of the store.</param>
    /// <param name="domain">The name of the domain. Another one may have a tenant of the same name in the store.</param>
    /// <param name="now">The time.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="IOException">The store does not work.</exception>
    public static async Task<RemovedObjects> DeleteAsync(TenantStore store, string domain, DateTimeOffset now, CancellationToken cancel)
    {
        string[] tags = [$"-{ColdObject.TagOf(domain)}", $"-{ColdObject.TagOf($"{domain}/index")}"];
        var left = new RemovedObjects(0, null);
        await foreach (var (name, version) in store.ListVersionsAsync("", cancel))
        {
            if (!tags.Any(tag => name.Split('/')[0].EndsWith(tag, StringComparison.Ordinal))) continue;
            if (await store.FindAsync(name, version, cancel) is not { } stored) continue;
            var until = new[] { stored.LockedUntil, stored.GovernedUntil }.Where(time => time > now).Max();
            if (until is null && await TryDeleteAsync(store, name, stored.Version, cancel)) continue;
            left = new(left.Count + 1, new[] { left.LockedUntil, until }.Max());
        }

        return left;
    }

    private static async Task<bool> TryDeleteAsync(TenantStore store, string name, string? version, CancellationToken cancel)
    {
        try
        {
            await store.DeleteAsync(name, version, cancel);
            return true;
        }
        catch (ColdStoreException)
        {
            // This throws if the whole store fails. Otherwise a legal hold or a permission keeps the object.
            return await store.FindAsync(name, version, cancel) is null;
        }
    }
}
