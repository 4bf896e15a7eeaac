using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Massif.Archive.Blocks;
using Massif.Events.Columns;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>The erasures that an archive knows, and the blocks and objects that are free of them. Thread-safe.</summary>
/// <remarks>
/// Whatever covers an erased position is suspect until it has been examined, however it got into the archive. Its mark names the
/// erased events at its positions, so a further erasure there makes it suspect again. The files begin with the CRC-32C of the
/// rest. A damaged one is ignored, because the ledger has the erasures and the blocks can be examined again.
/// </remarks>
internal sealed class KnownErasures
{
    private const string SetFile = "erased", MarksFile = "erased-clean", WithheldFile = "erased-later";

    private readonly string _directory;
    private readonly ConcurrentDictionary<ulong, Mark> _marks = new(concurrencyLevel: 1, capacity: 0);
    private readonly Lock _saving = new();
    private volatile ErasedSet _current, _hidden; // The second also has the withheld events.
    private volatile bool _hasUnsavedSet, _hasUnsavedMarks;

    /// <summary>Reads the files of an archive, if it has them.</summary>
    /// <exception cref="IOException">They cannot be read.</exception>
    public KnownErasures(string directory)
    {
        _directory = directory;
        _current = ErasedSet.Decode(Load(SetFile));
        Withheld = ErasedSet.Decode(Load(WithheldFile));
        _hidden = _current.Union(Withheld);
        foreach (var mark in MemoryMarshal.Cast<byte, Mark>(Load(MarksFile))) _marks[mark.Key] = mark;
    }

    /// <summary>Gets the erased events.</summary>
    public ErasedSet Current => _current;

    /// <summary>Gets the events that only searches leave out, because their erasure is yet to be repeated.</summary>
    public ErasedSet Withheld { get; private set; }

    /// <summary>Gets how many of those are not erased.</summary>
    public int WithheldCount => Math.Max(0, _hidden.Count - _current.Count);

    /// <summary>Replaces the withheld events, and stores them.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public void Withhold(ErasedSet withheld)
    {
        using var scope = _saving.EnterScope();
        Directory.CreateDirectory(_directory);
        Write(WithheldFile, withheld.Bytes);
        Withheld = withheld;
        _hidden = _current.Union(withheld);
    }

    /// <summary>Replaces the erased events, and returns whether they differ from the previous ones.</summary>
    public bool Set(ErasedSet erased)
    {
        if (erased.Bytes.SequenceEqual(_current.Bytes)) return false;
        _current = erased; // First, so that erased events never count as withheld.
        _hidden = erased.Union(Withheld);
        _hasUnsavedSet = _hasUnsavedMarks = true;
        return true;
    }

    /// <summary>Returns a block as searches must read it.</summary>
    public ArchiveBlock Hide(ArchiveBlock block) =>
        _hidden is var erased && MayHave(erased, block) ? block with { Erased = erased } : block;

    public bool MayHave(ErasedSet erased, ArchiveBlock block) => block.Head is { Events: > 0 } head
        && erased.Overlaps(head.First, head.Last) && MayHave(erased, IndexedBlock.KeyOf(head), head.First, head.Last);

    public bool MayHave(ErasedSet erased, ColdObject entry) =>
        entry.Events > 0 && MayHave(erased, KeyOf(entry), entry.First, entry.Last);

    /// <summary>Returns whether the block or object with a key and some positions may have events of a set.</summary>
    public bool MayHave(ErasedSet erased, ulong key, ulong first, ulong last) => erased.Overlaps(first, last)
        && !(_marks.TryGetValue(key, out var mark) && mark.Fingerprint == erased.FingerprintOf(first, last));

    /// <summary>Returns whether the terms of a block may include those of erased events.</summary>
    public bool MayHave(IndexedBlock block) => MayHave(_current, block.Key, block.First, block.Last);

    /// <summary>Records that a block has no event of a set.</summary>
    public void MarkClean(ErasedSet erased, BlockHead head) => MarkClean(erased, IndexedBlock.KeyOf(head), head.First, head.Last);

    /// <summary>Records that an object has no event of a set.</summary>
    public void MarkClean(ErasedSet erased, ColdObject entry) => MarkClean(erased, KeyOf(entry), entry.First, entry.Last);

    /// <summary>Writes the events if they have changed.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public void SaveSet()
    {
        if (!_hasUnsavedSet) return;
        using var scope = _saving.EnterScope();
        Write(SetFile, _current.Bytes);
        _hasUnsavedSet = false;
    }

    /// <summary>Forgets the marks that are outdated or whose erasures have expired, and writes the others.</summary>
    /// <exception cref="IOException">The disk cannot be written.</exception>
    public void SaveMarks()
    {
        if (!_hasUnsavedMarks) return;
        using var scope = _saving.EnterScope();
        _hasUnsavedMarks = false; // If the write fails, the blocks are only examined again after a restart.
        foreach (var one in _marks.Where(one => one.Value.Fingerprint != _current.FingerprintOf(one.Value.First, one.Value.Last)))
            _marks.TryRemove(one);
        Write(MarksFile, MemoryMarshal.AsBytes<Mark>([.. _marks.Values]));
    }

    private static ulong KeyOf(ColdObject entry) => ByteSet.Hash(0, MemoryMarshal.AsBytes(entry.Hash.AsSpan()));

    private void MarkClean(ErasedSet erased, ulong key, ulong first, ulong last)
    {
        if (!erased.Overlaps(first, last)) return;
        _marks[key] = new(key, first, last, erased.FingerprintOf(first, last));
        _hasUnsavedMarks = true;
    }

    private void Write(string name, ReadOnlySpan<byte> content)
    {
        byte[] bytes = [.. BitConverter.GetBytes(Crc32C.Of(content)), .. content];
        AtomicFile.Write(Path.Combine(_directory, name), bytes, temporary: Path.Combine(_directory, "erased.tmp"));
    }

    private ReadOnlySpan<byte> Load(string name)
    {
        var path = Path.Combine(_directory, name);
        if (!File.Exists(path)) return [];
        using var file = RegularFile.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        if (file.Length < sizeof(uint) || file.Length > Array.MaxLength) return [];
        var bytes = new byte[file.Length];
        file.ReadExactly(bytes);
        return BitConverter.ToUInt32(bytes) == Crc32C.Of(bytes.AsSpan(sizeof(uint))) ? bytes.AsSpan(sizeof(uint)) : [];
    }

    private readonly record struct Mark(ulong Key, ulong First, ulong Last, ulong Fingerprint);
}
