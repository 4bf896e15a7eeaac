using Massif.Archive.Blocks;

namespace Massif.Archive.Copies;

/// <summary>A span that an archive claims to have completely: one block, or positions at which a channel had no events.</summary>
public sealed class StoredSpan
{
    private readonly ArchiveBlock? _block;
    private readonly Action<ArchiveSpan>? _onMissing;

    internal StoredSpan(ArchiveBlock block, ChannelSelection shared) =>
        (_block, Span) = (block, new(ChannelsOf(block.File, shared), block.Head.First, block.Head.Last));

    internal StoredSpan(ArchiveSpan span, Action<ArchiveSpan> onMissing) => (Span, _onMissing) = (span, onMissing);

    /// <summary>Gets the span. A shared block can also have channels that were given files of their own later.</summary>
    public ArchiveSpan Span { get; }

    /// <summary>Gets its location, for messages.</summary>
    public string Name => _block is null
        ? FormattableString.Invariant($"the files of channel {Span.Channels.Only} at positions {Span.First} to {Span.Last}")
        : FormattableString.Invariant($"the block at byte {_block.Offset} of {_block.File.Path}");

    /// <summary>Gets whether it is no longer part of the archive.</summary>
    public bool IsRemoved => _block?.File.IsRemoved is true;

    /// <summary>Gets whether it waits for its replacement.</summary>
    public bool IsDamaged => _block?.IsDamaged is true;

    /// <summary>Gets the callback for a block that has failed its verification. It runs before the block is marked.</summary>
    internal Action<ArchiveBlock>? OnFailed { get; init; }

    /// <summary>Returns whether a failed read means that the data is lost, rather than out of reach.</summary>
    public bool IsPermanent(IOException failure) => _block?.File.IsPermanent(failure) is true;

    /// <summary>Reads its batches.</summary>
    /// <exception cref="IOException">The block cannot be read.</exception>
    public ArchiveCopy Read() => new(Span.First, _block?.ReadBatches(keepsColumns: !_block.IsSegment) ?? []);

    /// <summary>Records the result of a verification. The archive then tries to replace a span that has failed it.</summary>
    public void Report(bool isIntact)
    {
        if (!isIntact && _block is not null) OnFailed?.Invoke(_block);
        _block?.File.MarkDamaged(_block.Offset, !isIntact);
        if (!isIntact) _onMissing?.Invoke(Span);
    }

    internal static ChannelSelection ChannelsOf(ArchiveFile file, ChannelSelection shared) =>
        file is BlockFile { IsPacked: false } ? ChannelSelection.All
        : file.Channel == ChannelSplitter.Others ? shared
        : new(file.Channel, []);
}
