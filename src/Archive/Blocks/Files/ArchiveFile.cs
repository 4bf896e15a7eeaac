using System.Collections.Immutable;

namespace Massif.Archive.Blocks;

/// <summary>A sequence of blocks: on this machine, on a member, or in a message. One thread changes it, and any thread may read.</summary>
/// <param name="channel">The channel whose events it has.</param>
internal abstract class ArchiveFile(string channel)
{
    /// <summary>Gets its location, as error messages name it.</summary>
    public abstract string Path { get; }

    /// <summary>Gets the channel whose events it has, or <see cref="ChannelSplitter.Others"/>. New files have those of all.</summary>
    public string Channel => channel;

    /// <summary>Gets its length in bytes.</summary>
    public long Length { get; private set; }

    /// <summary>Gets its blocks.</summary>
    public ImmutableList<ArchiveBlock> Blocks { get; private set; } = [];

    /// <summary>Gets the number of events in its blocks.</summary>
    public long Events { get; private set; }

    /// <summary>Gets the first position of its first block.</summary>
    public ulong First { get; private set; }

    /// <summary>Gets the last position of its last block.</summary>
    public ulong Last { get; private set; }

    /// <summary>Gets when the replicas ordered its last batch.</summary>
    public long Ordered { get; private set; }

    /// <summary>Gets the first position from which its blocks have no gap up to the last one.</summary>
    public ulong CompleteFrom { get; private set; }

    /// <summary>Gets or sets whether it has been removed from the archive.</summary>
    public bool IsRemoved { get; set; }

    /// <summary>Returns bytes of the file.</summary>
    /// <exception cref="IOException">They are not there.</exception>
    public byte[] Read(long offset, int length)
    {
        var bytes = GC.AllocateUninitializedArray<byte>(length);
        Read(offset, bytes);
        return bytes;
    }

    /// <summary>Fills a buffer with bytes of the file.</summary>
    /// <exception cref="IOException">They are not there.</exception>
    public abstract void Read(long offset, Span<byte> bytes);

    /// <summary>Fills a buffer with bytes of the file, without blocking if they are on another machine.</summary>
    /// <exception cref="IOException">They are not there.</exception>
    public virtual Task ReadAsync(long offset, Memory<byte> bytes)
    {
        Read(offset, bytes.Span);
        return Task.CompletedTask;
    }

    /// <summary>Returns the error for a block that is not what was written.</summary>
    public virtual IOException DamagedAt(long offset) => new(FormattableString.Invariant($"{Path} is damaged at byte {offset}."));

    /// <summary>Lists the blocks that lie within a length, up to the first invalid head.</summary>
    protected void ReadHeads(long end)
    {
        while (Length + BlockHead.Length <= end && BlockHead.Read(Read(Length, BlockHead.Length)) is { } head)
        {
            if (Length + head.TotalLength > end) break;
            Add(head);
        }
    }

    /// <summary>Lists a block at the end.</summary>
    protected void Add(BlockHead head, uint? indexCheck = null)
    {
        if (Blocks.IsEmpty) First = head.First;
        if (Blocks.IsEmpty || Last + 1 != head.First) CompleteFrom = head.First;
        Blocks = Blocks.Add(new(this, Length, head, indexCheck));
        (Length, Events, Last, Ordered) = (Length + head.TotalLength, Events + head.Events, head.Last, head.Ordered);
    }

    /// <summary>Empties the list of blocks.</summary>
    protected void Clear() => (Blocks, Length, Events) = ([], 0, 0);
}
