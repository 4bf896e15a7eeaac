using Massif.Archive;
using Massif.Contracts;

namespace Massif.Mis.Core.Cold;

/// <summary>What a core does with the entries that a restore sends to <see cref="ColdApi.Restore"/>.</summary>
internal static class RestoredObjects
{
    /// <summary>Adopts those that have not expired, and returns the first that the store lacks; null if it has all.</summary>
    /// <exception cref="IOException">The store does not work, or a key is missing.</exception>
    public static async Task<ColdObject?> AdoptAsync(
        EventArchive archive, IEnumerable<ColdObject> sent, ColdRestoreRequest request, DateTimeOffset now, CancellationToken cancel)
    {
        var tier = archive.Cold!;
        var needs = tier.Needs(now);
        var entries = sent.Where(entry => entry.Ordered / 1_000_000 >= needs.GetValueOrDefault(entry.Channel).ToUnixTimeMilliseconds())
            .ToList();
        if (request.Lost == "gap") entries = await tier.FindIntactAsync(entries, now, cancel);
        else await tier.SkipExpiredAsync(entries, now, cancel);
        var (_, missing) = await tier.AdoptAsync(entries, now, cancel);

        // The cores that signed these may be of epochs that the restored ledger lacks, so a later adoption needs new signatures.
        foreach (var entry in entries.Where(entry => request.From == "store" && archive.View.HasObject(entry)))
            tier.Signatures.Store(entry, now, cancel);
        return missing;
    }
}
