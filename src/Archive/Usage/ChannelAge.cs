using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>How far back the files of a channel reach without a gap. The times are approximate, and null if there are no events.</summary>
/// <param name="Local">When the oldest batch on the core or its members was ordered.</param>
/// <param name="Cold">The same for the cold tier.</param>
public sealed record ChannelAge(DateTimeOffset? Local, DateTimeOffset? Cold)
{
    /// <summary>Returns that of a channel with its own files, or with the empty name that of the shared files. For any thread.</summary>
    public static ChannelAge Of(EventArchive archive, string channel)
    {
        var view = archive.View;
        var first = view.Range.Channels.GetValueOrDefault(channel, view.Range.First);
        var local = view.Files.Where(blocks => !blocks.IsEmpty && blocks[0].File.Channel == channel)
            .Select(blocks => blocks.Find(block => block.Head.Last >= first && block.Head.Events > 0)?.Head.Ordered);
        var cold = view.Cold.Pages[channel].Where(page => page.Last >= first)
            .Select(page => (long?)(page.First >= first ? page.Began : page.Newest));
        // A block has the time of its last batch. The usage knows that of the first.
        var isAllLocal = channel == ChannelSplitter.Others && view.OldestCold is null && local.Min() is not null;
        return new(isAllLocal ? archive.Usage.Oldest : TimeOf(local.Min()), TimeOf(cold.Min()));
    }

    private static DateTimeOffset? TimeOf(long? nanoseconds) =>
        nanoseconds is { } time ? DateTimeOffset.UnixEpoch.AddTicks(time / TimeSpan.NanosecondsPerTick) : null;
}
