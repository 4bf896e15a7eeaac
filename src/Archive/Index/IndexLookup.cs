using System.Collections;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events.Terms;

namespace Massif.Archive;

/// <summary>Finds the blocks that one search can skip. It reads an index file when it first needs it. Not thread-safe.</summary>
internal sealed class IndexLookup
{
    // The events may still be on the disk, and a store that hangs must not make a search of those fail.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(5);

    private readonly ObjectKeys _objects;
    private readonly IndexStore? _store;
    private readonly SearchQuestion _question;
    private readonly TermQuery _query;
    private readonly CancellationToken _cancel;
    private readonly List<IndexFile> _unread;
    private readonly Dictionary<ulong, bool> _mayMatch = []; // By the key of a block.

    private IndexLookup(IndexDirectory index, SearchQuestion question, TermQuery query, CancellationToken cancel)
    {
        (_objects, _question, _query, _cancel) = (index.Objects, question, query, cancel);
        _store = index.Store;
        var first = question.Channels.Values.Append(question.First).Min();
        _unread = [.. index.Files.Where(file => file.First <= question.Last && file.Last >= first && !file.IsDamaged)];
    }

    /// <summary>Returns the lookup for a question; null if the index cannot help.</summary>
    public static IndexLookup? For(IndexDirectory? index, SearchQuestion question, CancellationToken cancel) =>
        index is { Files.IsEmpty: false } && question.Where?.Translate(new TermQueryMaker()) is { } query && query != TermQuery.Everything
            ? new(index, question, query, cancel)
            : null;

    /// <summary>Returns whether no event of an object matches.</summary>
    public bool Excludes(ColdObject entry) =>
        _objects.Of(entry) is { } keys && Array.TrueForAll(keys, key => Excludes(key, entry.Channel, entry.First, entry.Last));

    /// <summary>Returns whether no event of a block matches. A cold one is then not prefetched with its neighbors either.</summary>
    public bool TrySkip(ArchiveBlock block)
    {
        var head = block.Head;
        if (!_question.ArrivalTimes.Overlaps(head.Times)) return false; // The scan skips it without reading anything.
        if (!Excludes(IndexedBlock.KeyOf(head), block.File.Channel, head.First, head.Last)) return false;
        (block.File as ColdFile)?.Skipped.Add(head.First);
        return true;
    }

    private bool Excludes(ulong key, string channel, ulong first, ulong last)
    {
        if (_mayMatch.TryGetValue(key, out var mayMatch)) return !mayMatch;
        while (_unread.Find(file => file.Overlaps(channel, first, last)) is { } file)
        {
            _unread.Remove(file);
            Read(file);
        }

        return !_mayMatch.GetValueOrDefault(key, true);
    }

    private void Read(IndexFile file)
    {
        _cancel.ThrowIfCancellationRequested();
        _question.Turn?.Yield();
        using var reader = new PostingReader(file, (offset, length) => Fetch(file.Stored!, offset, length));
        var found = new Dictionary<uint, BitArray>();
        try
        {
            var candidates = _query.Evaluate(file.Blocks.Length, Find);
            for (var i = 0; i < file.Blocks.Length; i++) _mayMatch[file.Blocks[i].Key] = candidates[i];
        }
        catch (IOException)
        {
            // Its blocks are scanned. If the store has failed, each further request would wait for it too.
            if (file is { IsDamaged: false, Stored: not null }) _unread.RemoveAll(other => other.Stored is not null);
        }

        BitArray Find(uint term) => found.GetValueOrDefault(term) ?? (found[term] = reader.Find(term));
    }

    private byte[] Fetch(StoredPages pages, long offset, int length)
    {
        var read = _store!.ReadCachedAsync(pages, offset, length);
        if (read.IsCompleted) return read.GetAwaiter().GetResult()[0];
        _question.Turn?.Release();
        ((Task)read).WaitAsync(MaxWait, _cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        _cancel.ThrowIfCancellationRequested();
        _question.Turn?.Yield();
        return read.IsCompleted ? read.GetAwaiter().GetResult()[0] : throw new IOException("the cold store does not respond");
    }
}
