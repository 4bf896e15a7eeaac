namespace Massif.Archive.Blocks;

/// <summary>Blocks in memory, such as those that arrived in a message.</summary>
internal sealed class BufferFile : ArchiveFile
{
    private readonly ReadOnlyMemory<byte> _bytes;

    /// <summary>Reads and verifies the blocks.</summary>
    /// <exception cref="IOException">There are none, or one is damaged.</exception>
    public BufferFile(ReadOnlyMemory<byte> bytes, string channel = ChannelSplitter.Others)
        : base(channel)
    {
        _bytes = bytes;
        ReadHeads(bytes.Length);
        if (Blocks.IsEmpty || Length != bytes.Length) throw DamagedAt(Length);
        if (Blocks.Find(block => !block.IsWhole()) is { } damaged) throw DamagedAt(damaged.Offset);
    }

    public override string Path => "the transferred file";

    public override void Read(long offset, Span<byte> bytes) => _bytes.Span.Slice((int)offset, bytes.Length).CopyTo(bytes);

    /// <summary>Returns one of its blocks, with the head.</summary>
    public ReadOnlyMemory<byte> BytesOf(ArchiveBlock block) => _bytes.Slice((int)block.Offset, (int)block.Head.TotalLength);
}
