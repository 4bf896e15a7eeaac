using Massif.Archive.Blocks;
using Massif.Archive.Copies;

namespace Massif.Archive;

/// <summary>Compares objects from a store with what an archive has. A position that is only written off does not count.</summary>
public static class ColdCoverage
{
    /// <summary>Returns whether the catalog has all positions of an object, in it or in others.</summary>
    public static bool HasCold(this ArchiveView view, ColdObject entry) => view.Cold.RunUpTo(entry.Channel, entry.First).Last >= entry.Last;

    /// <summary>Returns whether the catalog has an object with the same table, and therefore the same events.</summary>
    /// <exception cref="IOException">The catalog cannot be read.</exception>
    public static bool HasObject(this ArchiveView view, ColdObject entry) =>
        view.Cold.Find(entry.Channel, entry.Last, entry.Last).Any(own => own.Hash == entry.Hash);

    /// <summary>Returns whether a block or an object covers each batch of a copy.</summary>
    public static bool HasBatches(this ArchiveView view, ChannelSelection channels, ArchiveCopy copy)
    {
        var channel = channels.Only is { } only && !view.Shared.Has(only) ? only : ChannelSplitter.Others;
        var local = view.Blocks.Where(block => block.Head.Last >= copy.First)
            .Where(block => block.File.Channel == channel || block.File is BlockFile { IsPacked: false }).ToList();

        // Where a channel is complete, its events can also be in the shared files.
        var complete = view.Apart.GetValueOrDefault(channel) ?? [];
        return copy.Batches.Select(batch => batch.Position).Distinct().All(position =>
            view.Cold.Overlaps(channel, position, position)
            || complete.Exists(run => run.First <= position && position <= run.Last)
            || local.Exists(block => block.Head.First <= position && position <= block.Head.Last));
    }
}
