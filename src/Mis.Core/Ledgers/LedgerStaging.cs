using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using System.Threading.Channels;
using Massif.Ledger;
using Massif.Replicated.Ledgers;
using Massif.Storage;

namespace Massif.Mis.Core.Ledgers;

/// <summary>The log through which leaves get from the consensus thread to the <see cref="LedgerKeeper"/>.</summary>
/// <remarks>
/// It is on the journal's disk, so a leaf is durable before a snapshot that contains it. Every file starts with the right edge of the
/// tree, and stays until the keeper has synced what it contains.
/// </remarks>
/// <param name="disk">The disk of the replica.</param>
public sealed class LedgerStaging(IDisk disk) : ILedgerStore
{
    private const int FileBytes = 8 * 1024 * 1024;
    private const int SealsPerFile = 300; // A corrupt record hides the rest of its file, so no file lasts long.

    private readonly RecordLog _log = RecordLog.Open(disk, "ledger", FileBytes);
    private readonly Channel<RecordAddress> _ends =
        Channel.CreateBounded<RecordAddress>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest });

    private readonly ArrayBufferWriter<byte> _record = new();
    private RecordAddress? _unannounced;
    private long _keptFrom, _oldest, _bytes, _appended, _withdrawn;
    private int _seals;
    private bool _hasErased;

    /// <inheritdoc />
    /// <remarks>An erased body leaves this log with its file.</remarks>
    public bool NeedsBegin => _log.NeedsRoll || _hasErased || _seals >= SealsPerFile;

    /// <summary>Gets the size of the log in bytes. Thread-safe.</summary>
    internal long Bytes => Volatile.Read(ref _bytes);

    /// <summary>Gets the index of the oldest file. Thread-safe.</summary>
    internal long OldestFile => Volatile.Read(ref _oldest);

    /// <summary>Gets the index of the file up to which the leaves came from a wrong state; 0 for none. Thread-safe.</summary>
    internal long WithdrawnFile => Volatile.Read(ref _withdrawn);

    /// <summary>Gets the reader for the keeper's thread.</summary>
    internal LogFileReader Reader => _log.Reader;

    /// <summary>Gets the address up to which the keeper should read, whenever it changes.</summary>
    internal ChannelReader<RecordAddress> Ends => _ends.Reader;

    /// <inheritdoc />
    public void Begin(string origin, long sealedSize, TreeEdge edge)
    {
        _log.Roll();
        (_seals, _hasErased) = (0, false);
        WriteHead(sealedSize, Encoding.ASCII.GetBytes(origin));
        edge.Write(_record);
        _unannounced = Append(StagedKind.Edge);
    }

    /// <inheritdoc />
    public void Add(long index, ReadOnlySpan<byte> leaf, ReadOnlySpan<byte> salted)
    {
        WriteHead(index, leaf);
        _record.Write(salted);
        var end = Append(StagedKind.Leaf);
        _hasErased |= Leaf.IsOf(leaf, LeafKind.Erase);
        if (Leaf.IsOf(leaf, LeafKind.Seal)) (_unannounced, _seals) = (end, _seals + 1);
    }

    /// <summary>Ends the origin, so that the keeper serves nothing until the next edge, and checks its copy against that (T21).</summary>
    internal void Withdraw()
    {
        Begin("", 0, new());
        Volatile.Write(ref _withdrawn, _log.NewestFile);
    }

    /// <summary>Ends a turn. Returns the bytes that need a sync, before which they are neither readable nor deleted.</summary>
    internal long EndTurn()
    {
        var (files, end, appended) = (_log.Files, _unannounced, _appended);
        _log.DropBefore(Volatile.Read(ref _keptFrom));
        Volatile.Write(ref _oldest, _log.OldestFile);
        Volatile.Write(ref _bytes, _log.TotalBytes);
        (_unannounced, _appended) = (null, 0);
        if (end is { } address) _ends.Writer.TryWrite(address);
        return appended + (files - _log.Files);
    }

    /// <summary>Allows the files before an index to be deleted. Thread-safe.</summary>
    internal void ReleaseBefore(long file) => Volatile.Write(ref _keptFrom, file);

    private void WriteHead(long number, ReadOnlySpan<byte> text)
    {
        _record.ResetWrittenCount();
        var head = _record.GetSpan(StagedRecord.HeadLength);
        BinaryPrimitives.WriteInt64LittleEndian(head, number);
        BinaryPrimitives.WriteUInt16LittleEndian(head[sizeof(long)..], checked((ushort)text.Length));
        _record.Advance(StagedRecord.HeadLength);
        _record.Write(text);
    }

    private RecordAddress Append(StagedKind kind)
    {
        var rest = _record.WrittenSpan;
        _appended += rest.Length;
        for (; rest.Length > RecordLog.BodyBytesMax; rest = rest[RecordLog.BodyBytesMax..])
            _log.Append((byte)StagedKind.Part, rest[..RecordLog.BodyBytesMax].ToArray());
        return RecordLog.After(_log.Append((byte)kind, rest.ToArray()), rest.Length);
    }
}
