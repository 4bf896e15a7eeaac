using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Archive.Level1;
using Massif.Archive.Search;
using Massif.Archive.Sql;
using Massif.Events;

namespace Massif.Archive;

/// <summary>
/// The batches that a replica keeps for search, in blocks in the order of the feed. One thread writes; any thread may search meanwhile.
/// </summary>
/// <remarks>
/// New batches are stored as they were agreed on, which costs hardly more than the write. Later, <see cref="Tidy"/> packs whole files and
/// adds an index to each block (docs/detect/search.md).
/// </remarks>
public sealed class EventArchive : IDisposable
{
    /// <summary>Memory of one search in bytes: three blocks that are read at once, what was found in them, and a database.</summary>
    public const long SearchBytesMax = (3 * 3 * BlockBuilder.BytesMax) + (3 * SearchRun.BytesPerBlockMax) + SqlSearch.BytesMax;

    /// <summary>Memory for writing, in bytes: a new block, and one that is being packed.</summary>
    public const long WriteBytesMax = (4 + 8) * BlockBuilder.BytesMax;

    private const string RestartFile = "restarted";
    private const int BlocksPerFile = 1_024; // Fresh blocks have no index. One commit a second fills a file in a quarter of an hour.
    private const long NanosecondsPerDay = 86_400_000_000_000;
    private const int FilesPerAge = 10; // Files are deleted whole. So events may stay a tenth longer than the settings say.

    private readonly ArchiveOptions _options;
    private readonly BlockBuilder _block = new();
    private readonly IBlockPacker _packer;
    private readonly ChannelSplitter _splitter;
    private readonly ChannelStarts _starts;
    private readonly List<BlockFile> _packed; // Before the fresh ones; those of different channels overlap.
    private readonly List<BlockFile> _fresh;
    private volatile State _state = new([], [], new(1, 0, 0, 0));
    private ulong _from; // The first position that the next block covers.

    /// <summary>Opens an archive, or makes a new one.</summary>
    /// <exception cref="IOException">The directory cannot be used, or another version wrote it.</exception>
    public EventArchive(ArchiveOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        _options = options;
        _packer = options.FeatureLevel > 1 ? new ColumnPacker() : new Level1Packer();
        if (OperatingSystem.IsWindows()) Directory.CreateDirectory(options.Directory);
        else Directory.CreateDirectory(options.Directory, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        _packed = [.. BlockFile.OpenAll(options.Directory, arePacked: true)];
        _fresh = [.. BlockFile.OpenAll(options.Directory, arePacked: false)];
        if (_fresh.Count > 0) _fresh[^1].CutIncomplete();
        var unpacked = _fresh.Find(file => file.Blocks.Count > 0)?.Blocks[0].Head.First;
        foreach (var files in _packed.GroupBy(file => file.Channel)) Repair(files.Last(), unpacked);
        foreach (var file in _packed.Concat(_fresh).Where(file => file.Blocks.Count == 0).ToList()) Remove(file);
        _from = Next = Shared.LastOrDefault()?.Blocks[^1].Head.Last + 1 ?? 1;
        _splitter = new(options.Channels.Select(channel => channel.Name));
        _starts = new(options.Directory, [.. options.Channels.Select(channel => channel.Name)], FirstOfShared(), unpacked ?? Next);
        Publish();
    }

    /// <summary>Gets the next position of the feed that it needs.</summary>
    public ulong Next { get; private set; }

    /// <summary>Gets what it has. For any thread.</summary>
    public ArchiveRange Range => _state.Range;

    /// <summary>Gets the number of full files that are not compacted yet. For any thread.</summary>
    public int Backlog => Math.Max(0, _state.Fresh.Length - 1);

    /// <summary>Gets its blocks in the order of the feed. For any thread.</summary>
    internal ImmutableArray<ArchiveBlock> Blocks => _state.Blocks;

    /// <summary>Gets whether <see cref="Tidy"/> has something to pack.</summary>
    public bool HasFullFile => _fresh.Count > 1;

    // Together they cover all positions without a gap. Only those of channels that are kept apart are not among them.
    private IEnumerable<BlockFile> Shared => _packed.Where(file => file.Channel == ChannelSplitter.Others).Concat(_fresh);

    /// <summary>Adds a batch. It can be searched after <see cref="Commit"/>.</summary>
    /// <exception cref="IOException">The disk does not take it.</exception>
    public void Add(in PlacedBatch batch)
    {
        // At level 1 only a faulty edge sends columns. Without a length, the batch stays unreadable for every version and level.
        var isReadable = !PackedBatch.ReadableAt(_options.FeatureLevel, batch.Batch.Bytes, batch.Batch.UnpackedLength).IsEmpty;
        _block.Add(isReadable ? batch : batch with { Batch = batch.Batch with { UnpackedLength = 0 } });
        if (_block.IsFull) WriteBlock(batch.Position);
    }

    /// <summary>Positions before this one do not exist any more, so the archive is complete only from here on.</summary>
    /// <exception cref="InvalidOperationException">Something was added since the last commit.</exception>
    public void SkipTo(ulong position)
    {
        if (!_block.IsEmpty) throw new InvalidOperationException("Added batches must be committed first.");
        _from = Next = position;
        _starts.SkipTo(position);
        Publish();
    }

    /// <summary>Makes everything durable that was added.</summary>
    /// <param name="next">The next position that the archive needs.</param>
    /// <exception cref="IOException">The disk does not take it.</exception>
    public void Commit(ulong next)
    {
        Next = next;
        if (!_block.IsEmpty) WriteBlock(next - 1);
        Publish();
    }

    /// <summary>Packs files that are full, and deletes the oldest ones as the settings say. May take some seconds.</summary>
    /// <param name="now">The present time.</param>
    /// <param name="limitBytes">How large the files may be.</param>
    /// <exception cref="IOException">The disk cannot be read or written.</exception>
    public void Tidy(DateTimeOffset now, long limitBytes)
    {
        var time = (now - DateTimeOffset.UnixEpoch).Ticks * 100;
        while (HasFullFile || (_fresh.Count > 0 && IsLong(_fresh[0], time, LeastDays))) Pack(_fresh[0]);
        while (_packed.Find(file => IsOld(file, time) || IsTooMuch(file.Channel)) is { } file) Delete(file);
        while (_state.Range.Bytes > limitBytes && LeastImportant() is { } file) Delete(file);
    }

    /// <summary>Removes the events behind a position, if the domain was restarted there since they came.</summary>
    /// <param name="epoch">The epoch that began with the last such restart; 0 if there was none.</param>
    /// <param name="position">The last position that is still valid.</param>
    /// <returns>How many events were removed.</returns>
    /// <exception cref="IOException">The disk cannot be read or written.</exception>
    public long Rewind(uint epoch, ulong position)
    {
        var (path, known, before) = (Path.Combine(_options.Directory, RestartFile), "0", _state.Range.Events);
        if (File.Exists(path)) known = File.ReadAllText(path);
        _ = uint.TryParse(known, CultureInfo.InvariantCulture, out var knownEpoch); // A crash can leave the file empty.
        if (epoch <= knownEpoch) return 0; // A replica whose state is older than its archive knows only earlier restarts.
        _starts.Rewind(position + 1);
        foreach (var file in _packed.Concat(_fresh).Reverse().ToList()) Rewind(file, position);
        (_from, Next) = (Math.Min(_from, position + 1), Math.Min(Next, position + 1));
        Publish();
        File.WriteAllText(path, epoch.ToString(CultureInfo.InvariantCulture)); // Last: a crash before it only repeats the rest.
        return before - _state.Range.Events;
    }

    /// <summary>Answers a question as a JSON object.</summary>
    /// <param name="json">Receives the answer.</param>
    /// <param name="question">The question, about positions that this archive has.</param>
    /// <param name="isFull">Returns whether the answer is as long as it may be. Then it ends, and says where it goes on.</param>
    /// <param name="cancel">Ends the search.</param>
    /// <remarks>It looks at what is there when it begins. Files that are deleted meanwhile stay open until it has ended.</remarks>
    /// <exception cref="MissingRangeException">The archive does not have all these positions, or not any more.</exception>
    /// <exception cref="SearchException">The question is wrong, or needs too much memory.</exception>
    /// <exception cref="OperationCanceledException">It was ended.</exception>
    /// <exception cref="IOException">The disk cannot be read, or a file is damaged.</exception>
    public void Search(Utf8JsonWriter json, SearchQuestion question, Func<bool> isFull, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(question);
        var state = _state;
        if (!state.Range.Has(question)) throw new MissingRangeException(state.Range);
        var blocks = state.Blocks;
        if (question.Result == SearchResult.Rows) SqlSearch.Write(json, blocks, question, isFull, cancel);
        else new SearchRun(blocks, question).Write(json, isFull, cancel);
    }

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var file in _packed.Concat(_fresh)) file.Dispose();
    }

    private void WriteBlock(ulong last)
    {
        if (_fresh.Count == 0 || IsFull(_fresh[^1]) || IsLong(_fresh[^1], _block.Ordered, LeastDays))
            _fresh.Add(BlockFile.Create(_options.Directory, _from));
        _fresh[^1].Append(_block.Build(_from, last, _block.Ordered));
        _from = last + 1;
    }

    private bool IsFull(BlockFile fresh) => fresh.Length >= _options.FileBytes || fresh.Blocks.Count >= BlocksPerFile
        || fresh.Events >= 2 * BlockBuilder.EventsMax;

    /// <summary>Packs the blocks of a file. The events of channels that are kept apart go to files of their own.</summary>
    private void Pack(BlockFile fresh)
    {
        var channels = new HashSet<string>();
        Pack(fresh, ChannelSplitter.Others, channels);
        foreach (var channel in channels.Order(StringComparer.Ordinal).ToList()) Pack(fresh, channel, channels);
        Remove(fresh);
        Publish(); // Searches see either the fresh blocks or the packed ones.
    }

    /// <summary>Packs the events of a channel. They go to the end of its last file, so that there are few files.</summary>
    private void Pack(BlockFile fresh, string channel, HashSet<string> met)
    {
        var packed = _packed.FindLast(file => file.Channel == channel);
        if (packed is null || packed.Length >= _options.PackedFileBytes || IsLong(packed, fresh.Blocks[0].Head.Ordered, DaysOf(channel)))
            _packed.Add(packed = BlockFile.CreatePacked(_options.Directory, fresh.Blocks[0].Head.First, channel));
        var first = default(ulong?);
        for (var i = 0; i < fresh.Blocks.Count; i++)
        {
            var head = fresh.Blocks[i].Head;
            first ??= head.First;
            foreach (var batch in fresh.Blocks[i].ReadBatches())
                foreach (var part in _splitter.PartsOf(batch, channel, met)) _packer.Add(part);
            var goesOn = i + 1 < fresh.Blocks.Count && fresh.Blocks[i + 1].Head.First == head.Last + 1;
            if (goesOn && !_packer.IsFull) continue;
            if (!_packer.IsEmpty || channel == ChannelSplitter.Others)
                packed.Append(_packer.Build(first.Value, head.Last, head.Ordered));
            first = null;
        }
    }

    // After a crash while a file was being packed, the packed files may have some of its blocks. They are made again.
    private static void Repair(BlockFile packed, ulong? unpacked)
    {
        packed.CutIncomplete();
        if (packed.Blocks.Find(block => block.Head.First >= unpacked) is { } again) packed.CutFrom(again);
    }

    /// <summary>Removes what a file has behind a position.</summary>
    private void Rewind(BlockFile file, ulong position)
    {
        while (file.Blocks.Count > 0 && file.Blocks[^1] is var last && last.Head.Last > position)
        {
            var kept = last.Head.First > position ? [] : last.ReadBatches().Where(batch => batch.Position <= position).ToList();
            file.CutFrom(last);
            if (last.Head.First > position) continue;
            foreach (var batch in kept)
                if (file.IsPacked) _packer.Add(batch);
                else _block.Add(batch);
            file.Append(file.IsPacked
                ? _packer.Build(last.Head.First, position, last.Head.Ordered)
                : _block.Build(last.Head.First, position, last.Head.Ordered));
        }

        if (file.Blocks.Count == 0) Remove(file);
    }

    private int LeastDays => _options.Channels.Select(channel => channel.Days).Append(_options.Days).Min();

    private KeptChannel? SettingsOf(string channel) => _options.Channels.FirstOrDefault(one => one.Name == channel);

    private int DaysOf(string channel) => SettingsOf(channel)?.Days ?? _options.Days;

    /// <summary>Returns whether a file has the events of so long a time that later ones belong into another one.</summary>
    private static bool IsLong(BlockFile file, long time, int days) =>
        time - file.Blocks[0].Head.Ordered > days * NanosecondsPerDay / FilesPerAge;

    private bool IsOld(BlockFile file, long time) =>
        file.Blocks[^1].Head.Ordered < time - (DaysOf(file.Channel) * NanosecondsPerDay);

    private bool IsTooMuch(string channel) =>
        SettingsOf(channel)?.LimitBytes is { } limit && _packed.Where(file => file.Channel == channel).Sum(file => file.Length) > limit;

    /// <summary>
    /// Returns the file to delete first if all are too large together. A channel does not lose room of its own to others.
    /// </summary>
    private BlockFile? LeastImportant() =>
        _packed.Find(file => SettingsOf(file.Channel)?.LimitBytes is null) ?? _packed.Concat(_fresh).FirstOrDefault();

    private void Delete(BlockFile file)
    {
        var last = file.Blocks[^1].Head.Last;
        if (!file.IsPacked) _starts.SkipTo(last + 1);
        else if (file.Channel == ChannelSplitter.Others) _starts.DeleteShared(last);
        else _starts.Delete(file.Channel, last);
        Remove(file);
        Publish();
    }

    // A search may still read the file. So it stays open until nobody refers to it.
    private void Remove(BlockFile file)
    {
        File.Delete(file.Path);
        _packed.Remove(file);
        _fresh.Remove(file);
    }

    private ulong FirstOfShared()
    {
        var first = _from;
        foreach (var file in Shared.Reverse().Where(file => !file.Blocks.IsEmpty))
        {
            if (file.Blocks[^1].Head.Last + 1 != first) break;
            first = file.CompleteFrom;
            if (first != file.Blocks[0].Head.First) break;
        }

        return first;
    }

    // This runs at every commit, so its cost depends on the number of files and not on that of blocks.
    private void Publish()
    {
        var (first, files) = (FirstOfShared(), _packed.Concat(_fresh));
        var range = new ArchiveRange(first, Next - 1, files.Sum(file => file.Events), files.Sum(file => file.Length));
        _state = new(
            [.. _packed.Select(file => file.Blocks)],
            [.. _fresh.Select(file => file.Blocks)],
            range with { Channels = _starts.Firsts(first) });
    }

    private sealed record State(ImmutableList<ArchiveBlock>[] Packed, ImmutableList<ArchiveBlock>[] Fresh, ArchiveRange Range)
    {
        public ImmutableArray<ArchiveBlock> Blocks =>
            [.. Packed.SelectMany(blocks => blocks).OrderBy(block => block.Head.First), .. Fresh.SelectMany(blocks => blocks)];
    }
}
