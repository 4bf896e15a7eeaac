using System.Collections.Immutable;
using Massif.Events;

namespace Massif.Archive.Blocks;

/// <summary>A sequence of blocks: on this machine, on a member, or in a message. One thread changes it, and any thread may read.</summary>
/// <param name="channel">The channel whose events it has.</param>
internal abstract class ArchiveFile(string channel)
{
    private ImmutableHashSet<long> _damaged = [];
    private ImmutableDictionary<long, TimeBounds> _ownTimes = ImmutableDictionary<long, TimeBounds>.Empty; // By the offset of a block.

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

    /// <summary>Gets the earliest time of an event or a block in it. A block that is not packed may have any.</summary>
    public long Earliest { get; private set; }

    /// <summary>Gets the runs of consecutive positions that its blocks cover.</summary>
    public ImmutableList<(ulong First, ulong Last)> Runs { get; private set; } = [];

    /// <summary>Gets whether a block has been found damaged.</summary>
    public bool IsDamaged => !_damaged.IsEmpty;

    /// <summary>Gets the blocks that have been found damaged.</summary>
    public IEnumerable<ArchiveBlock> DamagedBlocks => IsDamaged ? Blocks.Where(block => _damaged.Contains(block.Offset)) : [];

    /// <summary>Gets whether it is read from a cold store.</summary>
    public virtual bool IsCold => false;

    /// <summary>Gets or sets whether it has been removed from the archive.</summary>
    public bool IsRemoved { get; set; }

    /// <summary>Gets bounds of the event times in all its blocks, as far as they are known without reading any.</summary>
    public virtual TimeBounds KnownEventTimes => TimeBounds.All;

    /// <summary>Returns the bounds of the events' own times in a block; null until they have been read.</summary>
    public TimeBounds? OwnTimesAt(long offset) => _ownTimes.TryGetValue(offset, out var times) ? times : null;

    /// <summary>Remembers the bounds of the events' own times in a block.</summary>
    public virtual void NoteOwnTimes(long offset, TimeBounds times) => ImmutableInterlocked.TryAdd(ref _ownTimes, offset, times);

    /// <summary>Returns those bounds for all its blocks; null until each block with events has been read.</summary>
    public TimeBounds? OwnTimesOfAll() =>
        _ownTimes is var known && Blocks.All(block => block.Head.Events == 0 || known.ContainsKey(block.Offset))
            ? known.Values.Aggregate(TimeBounds.None, (all, one) => all.Union(one))
            : null;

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

    /// <summary>Announces that some bytes will be unpacked. An untrusted file throws if they are too many.</summary>
    public virtual void Charge(long bytes)
    {
    }

    /// <summary>Records whether the block at an offset is damaged. For any thread.</summary>
    public void MarkDamaged(long offset, bool isDamaged = true) =>
        ImmutableInterlocked.Update(ref _damaged, all => isDamaged ? all.Add(offset) : all.Remove(offset));

    /// <summary>Returns whether a failed read means that the data is lost, rather than out of reach.</summary>
    public virtual bool IsPermanent(IOException failure) => true;

    /// <summary>Marks a block that is not what was written, and returns the error.</summary>
    public virtual IOException DamagedAt(long offset)
    {
        MarkDamaged(offset);
        return new(FormattableString.Invariant($"{Path} is damaged at byte {offset}."));
    }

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
        if (Blocks.IsEmpty) (First, Earliest) = (head.First, long.MaxValue);
        Earliest = Math.Min(Earliest, Math.Min(head.Ordered, head.Events > 0 ? head.FirstTime : long.MaxValue));
        var continues = !Blocks.IsEmpty && Last + 1 == head.First;
        Runs = continues ? Runs.SetItem(Runs.Count - 1, (Runs[^1].First, head.Last)) : Runs.Add((head.First, head.Last));
        Blocks = Blocks.Add(new(this, Length, head, indexCheck));
        (Length, Events, Last, Ordered) = (Length + head.TotalLength, Events + head.Events, head.Last, head.Ordered);
    }

    /// <summary>Empties the list of blocks.</summary>
    protected void Clear() => (Blocks, Runs, Length, Events, _damaged, _ownTimes) = ([], [], 0, 0, [], _ownTimes.Clear());
}
