using System.Collections.Immutable;
using System.Globalization;
using Massif.Archive.Blocks;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>The files of an archive's index. One thread changes them, and any thread may read the properties.</summary>
/// <remarks>A merged file is written before its inputs are deleted. If a crash leaves both, the higher number wins.</remarks>
internal sealed class IndexDirectory
{
    private const string Extension = ".terms", TemporaryName = "next.tmp";

    private readonly string _path;
    private readonly HashSet<ulong> _keys = [];
    private readonly List<string> _obsolete = [];
    private volatile ImmutableList<IndexFile> _files = [];
    private long _lastNumber, _damaged, _bytes;

    /// <summary>Reads the headers. It changes nothing, and what cannot be read counts as damaged.</summary>
    public IndexDirectory(string archive, IndexStore? store = null)
    {
        Store = store;
        _path = Path.Combine(archive, "index");
        Objects = new(Path.Combine(_path, "objects"));
        if (!Objects.TryLoad()) _damaged++;
        try
        {
            if (Directory.Exists(_path)) OpenFiles();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _damaged++;
        }
    }

    /// <summary>Gets the files by their first position.</summary>
    public ImmutableList<IndexFile> Files => _files;

    /// <summary>Gets which blocks the cold objects have.</summary>
    public ObjectKeys Objects { get; }

    /// <summary>Gets the access to index pages in the cold store; null if no file has any.</summary>
    public IndexStore? Store { get; }

    /// <summary>Gets the size of the files on the disk.</summary>
    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>Gets how many files were given up because they were damaged, missing or unreadable.</summary>
    public long DamagedFiles => Volatile.Read(ref _damaged);

    /// <summary>Returns whether a block is indexed.</summary>
    public bool Has(ulong key) => _keys.Contains(key);

    /// <summary>Adds a file for one block. It is not synced, because the checksums find what a power failure leaves.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public void Add(string channel, BlockHead head, ReadOnlyMemory<uint> terms)
    {
        var file = Describe(channel, [new(IndexedBlock.KeyOf(head), head.First, head.Last, head.Events, terms.Length)], null);
        AtomicFile.Write(file.Path, WritePostings, temporary: Path.Combine(_path, TemporaryName), sync: false);
        Replace([], file);

        void WritePostings(FileStream stream)
        {
            var writer = new PostingWriter(file, stream, upload: null);
            foreach (var term in terms.Span) writer.Add(term);
            writer.Finish();
        }
    }

    /// <summary>Replaces files of one channel with one that has their blocks, except for the expired ones.</summary>
    /// <param name="files">The files.</param>
    /// <param name="upload">Receives the pages; null to keep them on the disk.</param>
    /// <param name="cancel">Ends it.</param>
    /// <exception cref="IOException">One of them is damaged, or the disk or the store does not work.</exception>
    public void Merge(IReadOnlyList<IndexFile> files, PageUpload? upload, CancellationToken cancel)
    {
        var merged = Describe(files[0].Channel, IndexMerge.BlocksOf(files), upload?.Pages);
        AtomicFile.Write(merged.Path, WritePostings, temporary: Path.Combine(_path, TemporaryName));
        Replace(files, merged);

        void WritePostings(FileStream stream)
        {
            var writer = new PostingWriter(merged, stream, upload);
            IndexMerge.Write(files, Store, merged.Blocks, writer, cancel);
            writer.Finish();
        }
    }

    public void Remove(IndexFile file) => Replace([file], null);

    /// <summary>Removes the damaged files, and what a crash has left. Returns whether blocks have lost their index.</summary>
    public bool RemoveDamaged()
    {
        _obsolete.ForEach(TryDelete);
        _obsolete.Clear();
        List<IndexFile> damaged = [.. _files.Where(file => file.IsDamaged)];
        if (damaged.Count == 0) return false;
        Interlocked.Add(ref _damaged, damaged.Count);
        Replace(damaged, null);
        return true;
    }

    private static void TryDelete(string path)
    {
        try
        {
            File.Delete(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // Its number is not used again, and the next start tries once more.
        }
    }

    private void OpenFiles()
    {
        var files = new List<IndexFile>();
        _obsolete.Add(Path.Combine(_path, TemporaryName));
        foreach (var path in Directory.GetFileSystemEntries(_path, $"*{Extension}").OrderDescending(StringComparer.Ordinal))
        {
            if (long.TryParse(Path.GetFileNameWithoutExtension(path), NumberStyles.None, CultureInfo.InvariantCulture, out var number))
                _lastNumber = Math.Max(_lastNumber, number);
            if (TryOpen(path) is not { } file || file.Blocks.Any(block => Has(block.Key)))
            {
                _obsolete.Add(path);
                continue;
            }

            files.Add(file);
            _keys.UnionWith(file.Blocks.Select(block => block.Key));
        }

        Publish(files);
    }

    private IndexFile? TryOpen(string path)
    {
        try
        {
            return IndexFile.Open(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _damaged++;
            return null;
        }
    }

    private IndexFile Describe(string channel, IndexedBlock[] blocks, StoredPages? stored)
    {
        Directory.CreateDirectory(_path);
        return new(Path.Combine(_path, FormattableString.Invariant($"{++_lastNumber:d12}{Extension}")), channel, blocks, stored);
    }

    private void Replace(IReadOnlyList<IndexFile> removed, IndexFile? added)
    {
        _keys.ExceptWith(removed.SelectMany(file => file.Blocks).Select(block => block.Key));
        _keys.UnionWith(added?.Blocks.Select(block => block.Key) ?? []);
        Publish(_files.Except(removed).Append(added).OfType<IndexFile>());
        foreach (var file in removed) TryDelete(file.Path);
    }

    private void Publish(IEnumerable<IndexFile> files)
    {
        _files = [.. files.OrderBy(file => file.First)];
        Volatile.Write(ref _bytes, _files.Sum(file => file.Length));
    }
}
