using Massif.Archive.Blocks;
using Massif.Archive.Level1;
using Massif.Archive.Members;

namespace Massif.Archive;

/// <summary>The files of an archive, on the core and on its members, and their crash-safe replacement. Not thread-safe.</summary>
/// <remarks>
/// A replacement is made durable before the original is removed. If a crash leaves both, the catalog wins over local files, and new blocks
/// win over local packed ones.
/// </remarks>
internal sealed class ArchiveFiles : IDisposable
{
    private const int MaxDiscarded = 1_024;

    private readonly ArchiveOptions _options;
    private readonly Retention _retention;
    private readonly SparePacker _packer;
    private readonly ChannelSplitter? _splitter;
    private readonly SegmentBuilds _builds;
    private readonly List<ArchiveFile> _packed;
    private readonly List<BlockFile> _fresh;
    private volatile string? _writeError;

    /// <summary>Opens the files, and repairs what a crash has left.</summary>
    /// <exception cref="IOException">The directory cannot be used, or another version wrote it.</exception>
    public ArchiveFiles(ArchiveOptions options, Retention retention)
    {
        (_options, _retention) = (options, retention);
        _packer = options.Group?.Packer ?? new();
        _splitter = options.Group is null ? CreateSplitter() : null;
        _builds = new(options.HasSegments ? options.SegmentWorkers : [], [.. options.Channels.Select(channel => channel.Name)]);
        (Cold, ColdReader) = (ColdCatalog.Open(options.Directory), new(options.Cold, options.Directory, options.Group?.ColdParts));
        Catalog = new(options.Directory, options.Members);
        List<BlockFile> packed = [.. BlockFile.OpenAll(options.Directory, arePacked: true)];
        _fresh = [.. BlockFile.OpenAll(options.Directory, arePacked: false)];
        if (_fresh.Count > 0) _fresh[^1].CutIncomplete();
        CutCataloged(packed.Concat(_fresh));
        var unpacked = _fresh.Find(file => file.Blocks.Count > 0)?.First;
        foreach (var files in packed.GroupBy(file => file.Channel)) Repair(files.MaxBy(file => file.First)!, unpacked);
        _packed = [.. packed.Concat<ArchiveFile>(Catalog.Files.Values).OrderBy(file => file.First)];
        WriteError = packed.Concat(_fresh).Select(file => file.WriteError).FirstOrDefault(error => error is not null);
        List<ArchiveFile> empty = [.. All.Where(file => file.Blocks.Count == 0)];
        if (WriteError is null) Remove(empty);
        else Unlist(empty);
        Open = _fresh.LastOrDefault();
    }

    /// <summary>Gets or sets why they may only be read until they are opened again; null if they can change. For any thread.</summary>
    public string? WriteError { get => _writeError; set => _writeError = value; }

    /// <summary>Gets whether packing has failed halfway, so that searches must keep the list of blocks that they have.</summary>
    public bool HasDuplicates { get; private set; }

    /// <summary>Gets the catalog of the files on members.</summary>
    public Catalog Catalog { get; }

    /// <summary>Gets the catalog of the cold objects. Packed files can have copies of their blocks.</summary>
    public ColdCatalog Cold { get; private set; }

    /// <summary>Gets what reads those objects.</summary>
    public ColdReader ColdReader { get; }

    /// <summary>Gets the hashes of the damaged objects that were given up last, which must not be adopted again.</summary>
    public Queue<string> Discarded { get; } = [];

    /// <summary>Gets or sets how often objects of other cores were adopted.</summary>
    public int Adoptions { get; set; }

    /// <summary>Gets or sets the last position of the blocks that an offload moves out. No file spans it.</summary>
    public ulong Cut { get; set; }

    /// <summary>Gets the packed files by first position. They precede the fresh ones; those of different channels overlap.</summary>
    public IReadOnlyList<ArchiveFile> Packed => _packed;

    /// <summary>Gets the files of new blocks, oldest first.</summary>
    public IReadOnlyList<BlockFile> Fresh => _fresh;

    /// <summary>Gets all files.</summary>
    public IEnumerable<ArchiveFile> All => _packed.Concat(_fresh);

    /// <summary>Gets the last fresh file if it takes more blocks; otherwise null.</summary>
    public BlockFile? Open { get; private set; }

    /// <summary>Gets the number of fresh files that take no more blocks.</summary>
    public int Closed => _fresh.Count - (Open is null ? 0 : 1);

    /// <summary>Gets the files that were removed from members or moved to them, and that running searches may still read.</summary>
    public Queue<ArchiveFile> Retired { get; } = [];

    public static IBlockPacker CreatePacker(ArchiveOptions options) =>
        options.IsColumnar ? IBlockPacker.Columnar(options.HasSegments) : new Level1Packer();

    /// <inheritdoc cref="ColdCatalog.Change"/>
    public void ChangeCold(string channel, ColdRun? removed, params IReadOnlyList<ColdObject> added)
    {
        Cold = Cold.Change(channel, removed, added);
        if (removed is { } run) ColdReader.Damages.Remove(channel, run);
        Cold.DeleteObsolete();
    }

    /// <summary>Returns the packed blocks of a channel that overlap some positions.</summary>
    public IEnumerable<ArchiveBlock> PackedAt(string channel, ulong first, ulong last) => _packed
        .Where(file => file.Channel == channel && file.First <= last && file.Last >= first).SelectMany(file => file.Blocks)
        .Where(block => block.Head.First <= last && block.Head.Last >= first);

    /// <summary>Fails if there is a <see cref="WriteError"/>.</summary>
    public void RequireWritable()
    {
        if (WriteError is { } error) throw new IOException(error);
    }

    /// <summary>Closes the open file.</summary>
    public void Close() => Open = null;

    /// <summary>Appends a new block that begins at a position.</summary>
    public void Append(ulong first, byte[] block)
    {
        RequireWritable();
        if (Open is null) _fresh.Add(Open = BlockFile.Create(_options.Directory, first));
        if (_options.Group is { } group) group.Append(_options.Directory, Open, block);
        else Open.Append(block);
    }

    /// <summary>Has idle workers pack the closed files that follow the oldest, until <see cref="EndPackingAhead"/>.</summary>
    /// <param name="staysOnCore">Returns whether no member is going to pack a file.</param>
    public void PackAhead(Func<BlockFile, bool> staysOnCore) => _builds.Start(_fresh.Take(Closed).Skip(1).TakeWhile(staysOnCore));

    /// <inheritdoc cref="SegmentBuilds.Abandon"/>
    public void EndPackingAhead() => _builds.Abandon();

    /// <summary>Packs the oldest fresh file on the core.</summary>
    /// <param name="onDamaged">From feature level 2, called for a block that is moved to the shared files as it is, to be repaired.</param>
    public void Pack(Action<BlockHead> onDamaged)
    {
        var fresh = _fresh[0];
        var built = _builds.Take(fresh);
        var damaged = fresh.Blocks
            .Where(block => (_options.IsColumnar && !block.IsWhole()) || (_options.Cold is not null && block.IsDamaged))
            .Select(block => block.Head).ToList();
        damaged.ForEach(onDamaged);
        if (damaged.Count > 0) built = null;
        var packer = _packer.Take() ?? CreatePacker(_options);
        try
        {
            AppendPacked(fresh, built ?? Compaction.Pack(fresh, _splitter ?? CreateSplitter(), packer, damaged));
            _packer.Return(packer);
            Remove([fresh]);
        }
        catch (Exception failure)
        {
            // Some blocks are now listed twice, which only opening the files repairs.
            (WriteError, HasDuplicates) = (failure.Message, true);
            throw;
        }

        foreach (var head in damaged)
            foreach (var block in _packed.SelectMany(file => file.Blocks).Where(block => block.Head == head))
                block.File.MarkDamaged(block.Offset);
    }

    /// <summary>Replaces a file with its copies on members.</summary>
    public void Replace(ArchiveFile file, List<MemberFile> copies)
    {
        Catalog.Change(file is MemberFile held ? [held] : [], copies);
        if (file is BlockFile) File.Delete(file.Path);
        Unlist([file]);
        Retired.Enqueue(file);
        copies.ForEach(Insert);
    }

    /// <summary>Replaces a file on a member with its blocks on the core.</summary>
    public void Replace(MemberFile file, BufferFile blocks)
    {
        AppendPacked(file, blocks.Blocks.Select(block => (file.Channel, blocks.BytesOf(block).ToArray())));
        Remove([file]);
    }

    /// <summary>Adds a packed file at positions that no other file of its channel covers.</summary>
    public void Insert(string channel, IReadOnlyList<byte[]> blocks)
    {
        var name = BlockFile.PatchName(BlockHead.Read(blocks[0])!.First, BlockHead.Read(blocks[^1])!.Last, channel);
        Insert(BlockFile.Write(Path.Combine(_options.Directory, name), blocks));
    }

    /// <summary>Replaces one block of a local file. Running searches keep reading the old file.</summary>
    public void Rewrite(BlockFile file, ArchiveBlock damaged, IReadOnlyList<byte[]> replacement)
    {
        var copy = BlockFile.Write(file.Path, file.Blocks.SelectMany(block => block == damaged ? replacement : [block.Salvage()]));
        Substitute(file, copy, file.DamagedBlocks.Where(block => block != damaged));
    }

    /// <summary>Lists a file in place of the one whose name it has taken, with those blocks that are still damaged.</summary>
    public void Substitute(BlockFile file, BlockFile copy, IEnumerable<ArchiveBlock> damaged)
    {
        var others = damaged.Select(block => block.Head).ToHashSet();
        foreach (var block in copy.Blocks.Where(block => others.Contains(block.Head))) copy.MarkDamaged(block.Offset);
        if (file.IsPacked) _packed[_packed.IndexOf(file)] = copy;
        else _fresh[_fresh.IndexOf(file)] = copy;
        if (Open == file) Open = copy;
        file.IsRemoved = true;
    }

    /// <summary>Removes files. A search may still read a local one, so it stays open until nobody refers to it.</summary>
    public void Remove(IReadOnlyList<ArchiveFile> files)
    {
        List<MemberFile> held = [.. files.OfType<MemberFile>()];
        if (held.Count > 0) Catalog.Change(held, []);
        held.ForEach(Retired.Enqueue);
        foreach (var entry in files.OfType<ColdFile>().Select(file => file.Entry))
        {
            ChangeCold(entry.Channel, new(entry.First, entry.Last));
            Discarded.Enqueue(entry.Hash);
            if (Discarded.Count > MaxDiscarded) Discarded.Dequeue();
        }

        foreach (var file in files.OfType<BlockFile>()) File.Delete(file.Path);
        Unlist(files);
    }

    /// <summary>Removes what retention has chosen, after recording it.</summary>
    /// <param name="expired">The files before which nothing stays, and those that leave a hole.</param>
    /// <param name="starts">Gets the record.</param>
    public void Expire((List<ArchiveFile> Oldest, List<ArchiveFile> Later) expired, ChannelStarts starts)
    {
        List<ArchiveFile> all = [.. expired.Oldest, .. expired.Later];
        if (all.Count == 0) return;
        foreach (var alike in expired.Oldest.GroupBy(file => file is BlockFile { IsPacked: false } ? null : file.Channel))
            starts.DeleteFiles(alike.Key, alike.Max(file => file.Last));
        foreach (var alike in expired.Later.GroupBy(file => file.Channel))
            starts.Expire(alike.Key, RunsOf(alike), name => new(RunsOf(PackedOf(name).Except(all)).Concat(Cold.RunsOf(name))));
        Remove(all);
        _retention.Evictions.Save();
    }

    /// <summary>Returns the packed files of a channel.</summary>
    public IEnumerable<ArchiveFile> PackedOf(string channel) => _packed.Where(file => file.Channel == channel);

    /// <summary>Returns the positions that some files cover.</summary>
    public static IEnumerable<ColdRun> RunsOf(IEnumerable<ArchiveFile> files) =>
        files.SelectMany(file => file.Runs).Select(run => new ColdRun(run.First, run.Last));

    /// <summary>Removes what the files have behind a position.</summary>
    /// <param name="position">The last position that stays.</param>
    /// <param name="onLost">Called before a file is removed with earlier positions too, because its member no longer has it.</param>
    /// <exception cref="MemberException">A block that spans the position is on a member that is unavailable.</exception>
    public void Rewind(ulong position, Action<ArchiveFile> onLost)
    {
        foreach (var file in All.Where(file => file.Last > position).Reverse().ToList())
        {
            if (file is BlockFile local) Rewind(local, position);
            else Rewind((MemberFile)file, position, onLost);
        }
    }

    /// <summary>Returns the positions at which the shared channels are complete, including all from a position on.</summary>
    public static PositionSet RunsOfShared(
        IEnumerable<ArchiveFile> files, ColdCatalog cold, ArchiveHoles holes, ulong next) => new(
        RunsOf(files.Where(file => file.Channel == ChannelSplitter.Others))
            .Concat(holes.Shared.Select(hole => new ColdRun(hole.First, hole.Last)))
            .Concat(cold.RunsOf(ChannelSplitter.Others))
            .Append(new(next, ulong.MaxValue)));

    public void Dispose()
    {
        foreach (var file in All.Concat(Retired).OfType<BlockFile>()) file.Dispose();
    }

    // After a crash while a file was being packed, the packed files may have some of its blocks. They are made again.
    private static void Repair(BlockFile packed, ulong? unpacked)
    {
        packed.CutIncomplete();
        if (packed.Blocks.Find(block => block.Head.First >= unpacked) is { } again) packed.CutFrom(again);
    }

    private ChannelSplitter CreateSplitter() => new(_options.Channels.Select(channel => channel.Name));

    // After a crash while a file was moving to or from a member, both may have its blocks.
    private void CutCataloged(IEnumerable<BlockFile> local)
    {
        var starts = Catalog.Files.Values.SelectMany(file => file.Blocks.Select(block => (file.Channel, block.Head.First))).ToHashSet();
        foreach (var file in local)
            if (file.Blocks.Find(block => starts.Contains((file.Channel, block.Head.First))) is { } twice) file.CutFrom(twice);
    }

    /// <summary>Stores the packed blocks of a file on the core. They are appended to preceding files, so that there are few.</summary>
    private void AppendPacked(ArchiveFile source, IEnumerable<(string Channel, byte[] Block)> blocks)
    {
        var target = default(BlockFile);
        foreach (var (channel, block) in blocks)
        {
            if (target?.Channel != channel) target = Preceding(source, channel);
            if (target is null) target = CreatePacked(source.First, channel, block);
            else target.Append(block);
        }
    }

    private BlockFile? Preceding(ArchiveFile source, string channel) =>
        _packed.FindLast(file => file.Channel == channel && file.First < source.First) is BlockFile { IsSealed: false } last
        && last.Last < source.First && last.Length < _options.PackedFileBytes && (last.First > Cut || source.First <= Cut)
        && !_retention.IsLongPacked(last, source.Blocks[0].Head.Ordered) ? last : null;

    private BlockFile CreatePacked(ulong first, string channel, byte[] block)
    {
        var file = BlockFile.CreatePacked(_options.Directory, first, channel);
        try
        {
            file.Append(block);
        }
        catch (IOException)
        {
            file.Dispose();
            throw;
        }

        Insert(file);
        return file;
    }

    private void Insert(ArchiveFile file) => _packed.Insert(_packed.FindLastIndex(other => other.First <= file.First) + 1, file);

    private void Unlist(IReadOnlyList<ArchiveFile> files)
    {
        foreach (var file in files) file.IsRemoved = true;
        _packed.RemoveAll(file => file.IsRemoved);
        _fresh.RemoveAll(file => file.IsRemoved);
        if (Open is { IsRemoved: true }) Open = null;
    }

    private void Rewind(BlockFile file, ulong position)
    {
        var first = file.Blocks.Find(block => block.Head.Last > position)!;
        var kept = first.Head.First > position ? null : Shorten(first, position, file.IsPacked);
        file.CutFrom(first);
        if (kept is not null) file.Append(kept);
        if (file.Blocks.Count == 0) Remove([file]);
    }

    private void Rewind(MemberFile file, ulong position, Action<ArchiveFile> onLost)
    {
        var first = file.Blocks.Find(block => block.Head.Last > position)!;
        var rest = file.UpTo(position);
        try
        {
            if (first.Head.First <= position) CreatePacked(first.Head.First, file.Channel, Shorten(first, position, isPacked: true));
        }
        catch (MemberException lost) when (lost.IsPermanent)
        {
            onLost(file);
            rest = file.UpTo(0);
        }

        if (rest.Blocks.IsEmpty)
        {
            Remove([file]);
            return;
        }

        Catalog.Change([file], [rest]);
        Unlist([file]);
        Insert(rest);
    }

    /// <summary>Returns a block without the batches behind a position.</summary>
    private byte[] Shorten(ArchiveBlock block, ulong position, bool isPacked)
    {
        var fresh = new BlockBuilder();
        var packer = CreatePacker(_options);
        foreach (var batch in block.ReadBatches().Where(batch => batch.Position <= position))
        {
            if (isPacked) packer.Add(batch);
            else fresh.Add(batch);
        }

        var (first, ordered) = (block.Head.First, block.Head.Ordered);
        return isPacked ? packer.Build(first, position, ordered) : fresh.Build(first, position, ordered);
    }
}
