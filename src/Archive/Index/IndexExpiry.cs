using System.Collections.Immutable;
using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>Removes the terms of blocks that the archive no longer has, because they have expired or were replaced.</summary>
internal sealed class IndexExpiry(IndexDirectory index, TimeProvider time)
{
    // Blocks expire a few at a time, and a large file takes seconds to rewrite.
    private const int ExpiredShare = 4;

    private static readonly TimeSpan MaxDelay = TimeSpan.FromHours(1);

    /// <summary>Gets the function that returns whether a block may have erased events. Its terms then go at once.</summary>
    public Func<IndexedBlock, bool> MayHaveErased { get; init; } = static _ => false;

    /// <summary>Marks those blocks in their files, and removes the files that have no others.</summary>
    /// <param name="local">The blocks of each packed file.</param>
    /// <param name="cold">The cold objects at the same moment.</param>
    /// <exception cref="IOException">The catalog cannot be read.</exception>
    public void Mark(IEnumerable<ImmutableList<ArchiveBlock>> local, ColdCatalog cold)
    {
        var (live, hashes, unknown) = (new HashSet<ulong>(), new HashSet<string>(), new List<ColdObject>());
        if (index.Files is [var oldest, ..])
        {
            live.UnionWith(local.SelectMany(blocks => blocks).Select(block => IndexedBlock.KeyOf(block.Head)));
            foreach (var entry in cold.FindEvents(oldest.First, ulong.MaxValue))
            {
                hashes.Add(entry.Hash);
                if (index.Objects.Of(entry) is { } keys) live.UnionWith(keys);
                else unknown.Add(entry);
            }
        }

        index.Objects.Retain(hashes);
        foreach (var file in index.Files)
        {
            // Until the table of an object has been read, any block at its positions may be in it.
            var near = unknown.FindAll(entry => file.Overlaps(entry.Channel, entry.First, entry.Last));
            var gone = file.Blocks.Where(block => !live.Contains(block.Key))
                .Where(block => !near.Exists(entry => entry.First <= block.Last && entry.Last >= block.First));
            file.SetExpired([.. gone.Concat(file.Blocks.Where(MayHaveErased)).Select(block => block.Key)], time.GetTimestamp());
            if (file.Expired.Count == file.Blocks.Length) index.Remove(file);
        }
    }

    /// <summary>Returns whether a file is due to be rewritten without its marked blocks.</summary>
    public bool IsDue(IndexFile file)
    {
        if (file.ExpiredAt is not { } since) return false;
        if (ExpiredShare * file.Expired.Count >= file.Blocks.Length) return true;
        if (file.Blocks.Any(block => file.Expired.Contains(block.Key) && MayHaveErased(block))) return true;
        return file.Stored is null && time.GetElapsedTime(since) >= MaxDelay; // A bucket may retain each replaced copy.
    }
}
