using System.Collections.Immutable;
using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>Finds the blocks that have no index, newest first, and indexes one at a time. Not thread-safe.</summary>
/// <remarks>What cannot be read is reported and skipped until the next <see cref="Restart"/>, so it never holds up the rest.</remarks>
/// <param name="index">The index.</param>
/// <param name="reader">Reads cold objects.</param>
/// <param name="onUnreadable">Receives why a block cannot be read.</param>
internal sealed class IndexBacklog(IndexDirectory index, ColdReader reader, Action<string> onUnreadable)
{
    private readonly HashSet<ImmutableList<ArchiveBlock>> _listed = []; // A file has a new list after each change.
    private readonly Queue<ArchiveBlock> _blocks = [];
    private readonly Queue<(ColdObject Entry, ColdRow Row)> _rows = [];
    private ColdCatalog? _catalog;
    private IEnumerator<ColdObject>? _objects;

    /// <summary>Gets or sets the last position that is left out, because there is no space for its index.</summary>
    public ulong Floor { get; set; }

    /// <summary>Gets whether blocks that are only in the cold store are downloaded.</summary>
    public bool IndexesHistory { get; init; } = true;

    /// <summary>Gets the function that returns whether a block may have erased events. It is then not indexed.</summary>
    public Func<IndexedBlock, bool> MayHaveErased { get; init; } = static _ => false;

    private BlockTerms Terms => field ??= new();

    /// <summary>Checks all blocks again.</summary>
    public void Restart()
    {
        _listed.Clear();
        _blocks.Clear();
        _rows.Clear();
        (_catalog, _objects) = (null, null);
    }

    /// <summary>Indexes the next block on the core or on a member. False if there is none.</summary>
    /// <param name="files">The blocks of each packed file, oldest first.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public bool TryIndexLocal(IReadOnlyList<ImmutableList<ArchiveBlock>> files, CancellationToken cancel)
    {
        for (var i = files.Count - 1; i >= 0 && _blocks.Count == 0; i--)
        {
            if (!_listed.Add(files[i])) continue;
            foreach (var missing in files[i].Where(one => IsMissing(one.Head) && !one.IsDamaged)) _blocks.Enqueue(missing);
        }

        if (!_blocks.TryDequeue(out var block)) return false;
        if (block.File.IsRemoved || !IsMissing(block.Head)) return true;
        if (TryRead(() => Terms.Read(block, cancel), block.File.Path, cancel, out var terms, out var failure))
            index.Add(block.File.Channel, block.Head, terms);
        else if (failure is IOException error && !block.File.IsPermanent(error)) _blocks.Clear(); // Each would wait for its member.
        return true;
    }

    /// <summary>Reads the table of the next cold object, or indexes its next block. False if there is none.</summary>
    /// <exception cref="IOException">The disk cannot be read or written.</exception>
    public bool TryIndexCold(ColdCatalog catalog, CancellationToken cancel)
    {
        if (_rows.TryDequeue(out var next))
        {
            IndexRow(next.Entry, next.Row, cancel);
            return true;
        }

        if (_objects is null && _catalog != catalog)
            (_catalog, _objects) = (catalog, catalog.FindEvents(Floor + 1, ulong.MaxValue).GetEnumerator());
        while (_objects is not null && _objects.MoveNext() && _objects.Current is var entry && entry.Last > Floor)
        {
            if (!NeedsTable(entry) || reader.Damages.Contains(entry)) continue;
            ReadTable(entry, cancel);
            return true;
        }

        _objects = null;
        index.Objects.Save();
        return false;
    }

    private bool NeedsTable(ColdObject entry)
    {
        if (index.Objects.Of(entry) is { } keys) return IndexesHistory && !Array.TrueForAll(keys, index.Has);
        return IndexesHistory || index.Files.Exists(file => file.Overlaps(entry.Channel, entry.First, entry.Last));
    }

    private bool IsMissing(BlockHead head) => head.Events > 0 && head.Last > Floor && IndexedBlock.KeyOf(head) is var key
        && !index.Has(key) && !MayHaveErased(new(key, head.First, head.Last, head.Events, Terms: 0));

    // The local copy may be gone or differ, so only the table says which blocks an object has.
    private void ReadTable(ColdObject entry, CancellationToken cancel)
    {
        if (!TryRead(Download, entry.Describe(), cancel, out var rows, out var failure))
        {
            SkipAfter(failure);
            return;
        }

        index.Objects.Add(entry, [.. rows.Where(row => row.Head.Events > 0).Select(row => IndexedBlock.KeyOf(row.Head))]);
        if (!IndexesHistory) return;
        foreach (var row in rows.Where(row => IsMissing(row.Head))) _rows.Enqueue((entry, row));

        List<ColdRow> Download() =>
            ObjectFormat.ReadTable(reader.VerifyAsync(entry, [ObjectFormat.TableOf(entry)], cancel).GetAwaiter().GetResult()[0]);
    }

    private void IndexRow(ColdObject entry, ColdRow row, CancellationToken cancel)
    {
        if (!IsMissing(row.Head)) return;
        if (TryRead(() => Terms.Read(reader, entry, row, cancel), entry.Describe(), cancel, out var terms, out var failure))
            index.Add(entry.Channel, row.Head, terms);
        else SkipAfter(failure);
    }

    // During an outage of the store, each further request would wait for its timeout.
    private void SkipAfter(Exception? failure)
    {
        if (failure is not ColdStoreException { IsLost: false }) return;
        _rows.Clear();
        _objects = null;
    }

    private bool TryRead<T>(Func<T> read, string name, CancellationToken cancel, out T result, out Exception? failure)
    {
        try
        {
            (result, failure) = (read(), null);
            return true;
        }
        catch (Exception error) when (!cancel.IsCancellationRequested)
        {
            onUnreadable($"cannot read {name}: {error.Message}");
            (result, failure) = (default!, error);
            return false;
        }
    }
}
