using Massif.Archive;
using Massif.Domain;
using Massif.Mis.Core.Cold;

namespace Massif.Backup;

/// <summary>Confirms in the store itself that the cold objects which a backup only refers to can be read.</summary>
/// <param name="store">The store; null if it is unknown.</param>
/// <param name="keys">The keys that may decrypt its objects.</param>
internal sealed class ColdReferences(ColdSettings? store, IReadOnlyList<byte[]> keys)
{
    private const int Concurrency = 16; // As a core uses for an adoption.

    /// <summary>Returns the store of a domain, or else the one at a URL; null if there is neither.</summary>
    /// <remarks>Cores report only the host of a custom endpoint. Without the endpoint, the request would go to Amazon.</remarks>
    /// <param name="domain">The domain.</param>
    /// <param name="url">What the cores have reported.</param>
    /// <param name="access">The user's options, without a URL. They take precedence.</param>
    public static ColdSettings? FindStore(DomainDescription domain, string? url, ColdSettings? access)
    {
        access ??= new("", KeyFile: "");
        if (domain.Archive?.Cold is { } cold)
        {
            return access with
            {
                Url = cold.Url,
                Endpoint = access.Endpoint ?? cold.Endpoint,
                Region = access.Region ?? cold.Region,
                PathStyle = access.PathStyle ?? cold.PathStyle,
            };
        }

        if (url is null || (url.Contains(" at ", StringComparison.Ordinal) && access.Endpoint is null)) return null;
        return access with { Url = url.Split(" at ")[0] };
    }

    /// <summary>Returns the sentence for objects that cannot be restored.</summary>
    public static string DescribeLoss(IReadOnlyList<ColdObject> lost) =>
        $"Cold objects with {BackupSummary.Count(lost.Sum(entry => entry.Events), "event", "events")} are lost or altered, "
        + $"such as {lost[0].Name}.";

    /// <summary>Returns the sentence for objects about which nothing is known.</summary>
    public static string DescribeUnconfirmed(string cause) =>
        $"The cold objects that the backup refers to were not confirmed in the store: {cause.TrimEnd('.')}.";

    /// <summary>Returns what is wrong with the references of a backup, one sentence each.</summary>
    public async Task<IReadOnlyList<string>> VerifyAsync(Manifest manifest, IEnumerable<ColdObject> listed, CancellationToken cancel)
    {
        var copies = new CopiedRanges(manifest.Parts);
        try
        {
            // An object that is listed as damaged was written off, or is among the gaps of the manifest.
            var referred = listed.Where(entry => !entry.IsDamaged && !copies.Has(entry)).ToList();
            var lost = await FindLostAsync(referred, cancel);
            return lost.Count == 0 ? [] : [DescribeLoss(lost)];
        }
        catch (IOException failure)
        {
            return [DescribeUnconfirmed(failure.Message)];
        }
    }

    /// <summary>Returns the objects that are missing, or whose length or table is altered.</summary>
    /// <exception cref="IOException">The store is unknown or does not work, or a key is missing.</exception>
    public async Task<List<ColdObject>> FindLostAsync(IReadOnlyList<ColdObject> objects, CancellationToken cancel)
    {
        if (objects.Count == 0) return [];
        var known = keys.Select(key => ColdKeys.IdOf(ColdKeys.FingerprintOf(key))).ToHashSet();
        if (objects.Select(entry => ColdKeys.IdOf(entry.Name)).FirstOrDefault(id => !known.Contains(id)) is { } missing)
            throw new BackupException($"the cold key with the ID {missing} is missing; add --key FILE");
        if (store is null) throw new BackupException("the store is unknown; add --store URL, and --endpoint if it has one");

        // On a machine that has not mounted the store, every object would look lost, and a backup would copy them all.
        if (store.Directory is { } path && !(Directory.Exists(path) && Directory.EnumerateFileSystemEntries(path).Any()))
            throw new BackupException($"the directory {path} is missing or empty; mount it, or add --store URL");
        using var opened = ColdStores.Open(store);
        var probe = new ColdProbe(opened, keys);
        var lost = new List<ColdObject>();
        foreach (var chunk in objects.Chunk(Concurrency))
        {
            var areIntact = await Task.WhenAll(chunk.Select(entry => probe.IsIntactAsync(entry, cancel)));
            lost.AddRange(chunk.Where((_, index) => !areIntact[index]));
        }

        return lost;
    }
}
