using Massif.Archive.Blocks;

namespace Massif.Archive.Copies;

/// <summary>The blocks for a span that an archive lacks, built from verified copies, newest first. Not thread-safe.</summary>
/// <remarks>Only batches come from elsewhere. Heads and indexes are always computed here.</remarks>
public sealed class ArchivePatch
{
    /// <summary>The length at which the part of a gap is complete enough to be stored.</summary>
    public const int BytesEnough = 16 * 1024 * 1024;

    private readonly BlockBuilder? _fresh;
    private readonly long _timeMax;
    private readonly List<byte[]> _blocks = [];
    private long _bytes, _newest, _oldest;

    /// <summary>Starts a patch.</summary>
    /// <param name="span">The span.</param>
    /// <param name="replaces">The damaged blocks of one file that it replaces; empty for a gap.</param>
    /// <param name="timeMax">The longest time that a file may span, in nanoseconds.</param>
    /// <param name="ordered">The time for blocks without events, until a copy gives one.</param>
    internal ArchivePatch(ArchiveSpan span, IReadOnlyList<ArchiveBlock> replaces, long timeMax, long ordered)
    {
        (Span, Replaces, First, _timeMax, _oldest) = (span, replaces, span.Last + 1, timeMax, ordered);
        Runs = replaces.Count > 1 ? replaces[0].File.Runs : [(span.First, span.Last)];
        if (replaces is [{ File: BlockFile { IsPacked: false } }]) _fresh = new();
    }

    /// <summary>Gets the span.</summary>
    public ArchiveSpan Span { get; }

    /// <summary>Gets the first position that it covers so far.</summary>
    public ulong First { get; private set; }

    /// <summary>Gets the number of its events.</summary>
    public long Events { get; private set; }

    /// <summary>Gets the span to fetch next; null if the patch should be stored.</summary>
    public ArchiveSpan? Wanted => First == Span.First || (Replaces.Count == 0 && IsLarge)
        ? null
        : Runs.Where(run => run.First < First).Select(run => Span with { First = run.First, Last = Math.Min(run.Last, First - 1) }).Last();

    /// <summary>Gets whether it can be stored. A gap can be filled in part, but a block is replaced only as a whole.</summary>
    public bool IsUsable => Replaces.Count == 0 ? First <= Span.Last : First == Span.First;

    internal IReadOnlyList<ArchiveBlock> Replaces { get; }

    /// <summary>Gets whether its packed blocks are segments.</summary>
    internal bool HasSegments { get; init; }

    /// <summary>Gets or sets how often the archive had adopted cold objects when it found the gap.</summary>
    internal int? Adoptions { get; set; }

    /// <summary>Gets the positions to fetch. A file that is replaced can have holes, which other files may fill.</summary>
    internal IReadOnlyList<(ulong First, ulong Last)> Runs { get; }

    /// <summary>Gets its blocks in the order of the feed.</summary>
    internal IReadOnlyList<byte[]> Blocks => _blocks;

    private IBlockPacker Packer => field ??= IBlockPacker.Columnar(HasSegments);

    private bool IsLarge => _bytes >= BytesEnough || (Events > 0 && _newest - _oldest > _timeMax);

    /// <summary>Adds a verified copy of <see cref="Wanted"/>.</summary>
    public void Prepend(ArchiveCopy copy)
    {
        var (blocks, first, began) = (new List<byte[]>(), copy.First, default(long?));
        for (var i = 0; i < copy.Batches.Count; i++)
        {
            var batch = copy.Batches[i];
            if (_fresh is null) Packer.Add(batch);
            else _fresh.Add(batch);
            began ??= batch.Time;
            if (i + 1 == copy.Batches.Count || copy.Batches[i + 1] is var next && next.Position == batch.Position) continue;
            if (!(_fresh?.IsFull ?? Packer.IsFull) && next.Time - began <= _timeMax) continue;
            blocks.Add(Build(first, batch.Position, batch.Time));
            (first, began) = (batch.Position + 1, null);
        }

        blocks.Add(Build(first, Wanted!.Last, copy.Batches is [.., var last] ? last.Time : _oldest));
        if (copy.Batches.Count > 0) (_newest, _oldest) = (Events == 0 ? copy.Batches[^1].Time : _newest, copy.Batches[0].Time);
        _blocks.InsertRange(0, blocks);
        _bytes += blocks.Sum(block => block.Length);
        (First, Events) = (copy.First, Events + copy.Batches.Sum(batch => batch.Batch.Count));
    }

    /// <summary>Returns its blocks as files, newest first. Retention deletes whole files, so none may span a long time.</summary>
    internal IEnumerable<IReadOnlyList<byte[]>> Files()
    {
        for (int end = _blocks.Count, start; end > 0; end = start)
        {
            var newest = BlockHead.Read(_blocks[end - 1])!.Ordered;
            start = _blocks.FindLastIndex(end - 1, block => newest - BlockHead.Read(block)!.Ordered > _timeMax) + 1;
            yield return _blocks[start..end];
        }
    }

    private byte[] Build(ulong first, ulong last, long ordered) =>
        _fresh?.Build(first, last, ordered) ?? Packer.Build(first, last, ordered);
}
