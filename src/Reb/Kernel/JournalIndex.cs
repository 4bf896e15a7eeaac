using System.Buffers;
using System.Buffers.Binary;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Reb.Kernel;

/// <summary>Addresses in the journal that a protocol keeps in memory, and that it could otherwise find only by reading all files.</summary>
internal interface IIndexPart
{
    /// <summary>Gets its number in the index: one of the protocol's kinds of records.</summary>
    byte Number { get; }

    /// <summary>Writes what it knows of the records that were appended or read so far.</summary>
    void Save(IBufferWriter<byte> destination);

    /// <summary>Reads that, before any record. Files up to <paramref name="droppedFile"/> were deleted in the meantime.</summary>
    void Load(ref WireReader reader, long droppedFile);
}

/// <summary>Saves and loads the index of a journal's closed files, so that a start does not read them.</summary>
/// <remarks>A journal with known damage has no index. Its start reads all files, and so finds out which batches are lost.</remarks>
internal sealed class JournalIndex(IDisk disk, string name, int pageInterval)
{
    private const uint Version = 1;
    private const int PartHeadBytes = 1 + 4;

    private readonly LogIndexFiles _files = new(disk, name, (Version << 24) | (uint)pageInterval);
    private readonly List<IIndexPart> _parts = [];

    /// <summary>Gets the first file that this start has read; 0 if it has read all.</summary>
    public long LoadedBefore { get; private set; }

    /// <summary>Adds a part, before the journal is read.</summary>
    public void Add(IIndexPart part) => _parts.Add(part);

    /// <summary>Returns whether there is a valid index of the files before this one.</summary>
    public bool Has(long before) => _files.Read(before) is not null;

    /// <summary>Passes the index of the files before this one to the parts; false if there is no valid one.</summary>
    public bool TryLoad(RecordLog log, long before)
    {
        if (log.Damage.Count > 0 || _files.Read(before) is not { } bytes) return false;
        for (var rest = bytes.Span; !rest.IsEmpty;)
        {
            var (number, length) = (rest[0], BinaryPrimitives.ReadInt32LittleEndian(rest[1..]));
            var reader = new WireReader(rest.Slice(PartHeadBytes, length));
            rest = rest[(PartHeadBytes + length)..];
            if (_parts.Find(part => part.Number == number) is not { } owner) continue;
            owner.Load(ref reader, log.OldestFile - 1);
            RecordFormat.Checked(reader, length);
        }

        LoadedBefore = before;
        return true;
    }

    /// <summary>Returns the index of all records that the parts have seen.</summary>
    public ReadOnlyMemory<byte> Capture()
    {
        var (all, one) = (new ArrayBufferWriter<byte>(), new ArrayBufferWriter<byte>());
        foreach (var part in _parts)
        {
            one.ResetWrittenCount();
            part.Save(one);
            var head = new WireWriter(all.GetSpan(PartHeadBytes + one.WrittenCount));
            head.Byte(part.Number);
            head.UInt32((uint)one.WrittenCount);
            head.Bytes(one.WrittenSpan);
            all.Advance(head.Written);
        }

        return all.WrittenMemory;
    }

    /// <summary>Writes the captured index of the files before this one.</summary>
    public void Write(RecordLog log, long before, ReadOnlyMemory<byte> captured)
    {
        if (!log.Damage.Any(damage => damage.FileIndex >= log.OldestFile)) _files.Write(log, before, captured);
    }

    /// <summary>Deletes old indexes. A start uses the one before the newest file's or, if that is missing, the one before that.</summary>
    public void Trim(long newestFile) => _files.KeepOnly(newestFile - 2, newestFile - 1, newestFile);

    /// <summary>Leaves one index, of all files, because nothing is appended any more.</summary>
    public void Close(RecordLog log)
    {
        var end = log.NewestFile + 1;
        if (LoadedBefore != end) Write(log, end, Capture());
        _files.KeepOnly(end);
        _parts.Clear();
    }

    /// <summary>Deletes all indexes.</summary>
    public void Delete() => _files.KeepOnly();
}
