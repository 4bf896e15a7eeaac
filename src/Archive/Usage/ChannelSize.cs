using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>The size of the files of a channel.</summary>
/// <param name="Channel">The channel; empty for the shared files and those that are not packed yet.</param>
/// <param name="Days">Their retention.</param>
/// <param name="Bytes">Their size on the core and its members.</param>
/// <param name="ColdBytes">The size of their cold objects.</param>
public sealed record ChannelSize(string Channel, int Days, long Bytes, long ColdBytes)
{
    /// <summary>Returns the sizes of an archive, the shared files first. For any thread.</summary>
    public static IReadOnlyList<ChannelSize> Of(EventArchive archive)
    {
        var (view, options) = (archive.View, archive.Options);
        var packed = view.PackedFiles.Where(blocks => !blocks.IsEmpty).ToLookup(blocks => blocks[0].File.Channel);
        var apart = view.Shared.Except.Select(name => SizeOf(name, packed[name].Sum(blocks => blocks.Sum(LengthOf)))).ToList();
        return [SizeOf(ChannelSplitter.Others, view.Range.Bytes - apart.Sum(one => one.Bytes)), .. apart];

        static long LengthOf(ArchiveBlock block) => block.Head.TotalLength;

        ChannelSize SizeOf(string channel, long bytes) => new(
            channel, options.Channels.FirstOrDefault(one => one.Name == channel)?.Days ?? options.Days, bytes,
            view.Cold.Pages[channel].Sum(page => page.Bytes));
    }
}
