using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Agent;

/// <summary>The mark with which a message is sent. The default value stands for a message without one.</summary>
/// <param name="Origin">The origin of the message on this machine.</param>
/// <param name="Generation">How often the edge has had other messages under that origin. Each generation is another origin to it.</param>
/// <param name="Number">A <see cref="Link"/>.</param>
internal readonly record struct SentMark(UInt128 Origin, long Generation, long Number)
{
    /// <summary>Gets the random number of its queue, which tells the origins of a plain agent from those of all others.</summary>
    public long Queue { get; init; }
}

/// <summary>What a <see cref="MessageQueue"/> knows about the origins of its messages.</summary>
/// <remarks>The marks of the open block stay apart, because a snapshot must not have a mark before the log has its message.</remarks>
internal sealed class QueueMarks
{
    /// <summary>The most marks of a block, which keeps their record at 256 KiB.</summary>
    public const int BlockMarksMax = 8 * 1024;

    /// <summary>Only the origins that were read last can be read again. A snapshot stays below a third of the smallest file.</summary>
    private const int OriginsMax = 4 * 1024;

    public const long MemoryBytes = (3L * OriginsMax * MarkTable.BytesPerMark) + (4L * BlockMarksMax * EntryBytes);

    private const int EntryBytes = 32;

    // Its generation is the number of the queue. It is alone in its group, so the table never forgets it.
    private static readonly UInt128 Self = SourceMark.OriginOf("the queue", "");

    private readonly MarkTable _inputNumbers = new(OriginsMax), _links = new(OriginsMax), _generations = new(OriginsMax);
    private readonly Dictionary<UInt128, (long InputNumber, long Link)> _open = [];
    private ArrayBufferWriter<byte> _entries = new();

    public int OpenCount => _entries.WrittenCount / EntryBytes;

    private MarkTable[] Tables => [_inputNumbers, _links, _generations];

    /// <summary>Returns the highest number that an input has given to a queued message of an origin; 0 for none.</summary>
    public long NumberOf(UInt128 origin) => _open.TryGetValue(origin, out var last) ? last.InputNumber : _inputNumbers.NumberOf(origin);

    /// <summary>Marks the next message of the open block.</summary>
    /// <param name="source">Its origin, and its number there; 0 if the origin cannot be read again.</param>
    /// <param name="content">See <see cref="Link.After"/>.</param>
    public void Add(in SourceMark source, uint content)
    {
        ref var last = ref CollectionsMarshal.GetValueRefOrAddDefault(_open, source.Origin, out var isOpen);
        var before = isOpen ? last.Link : _links.NumberOf(source.Origin);
        var link = Link.After(before, source.Number, content);
        last = (source.Number, Math.Max(before, link));
        var entry = _entries.GetSpan(EntryBytes);
        BinaryPrimitives.WriteUInt128LittleEndian(entry, source.Origin);
        BinaryPrimitives.WriteInt64LittleEndian(entry[16..], source.Number);
        BinaryPrimitives.WriteInt64LittleEndian(entry[24..], link);
        _entries.Advance(EntryBytes);
    }

    /// <summary>Ends the open block, and returns its entries. They count again from <see cref="Apply"/> on.</summary>
    public ReadOnlyMemory<byte> CloseBlock()
    {
        var entries = _entries.WrittenMemory;
        _entries = new(); // The disk keeps the old one until it is written.
        _open.Clear();
        return entries;
    }

    /// <summary>Takes the entries of a block that is in the log.</summary>
    public void Apply(ReadOnlySpan<byte> entries)
    {
        for (; !entries.IsEmpty; entries = entries[EntryBytes..])
        {
            var (origin, inputNumber, link) = ReadEntry(entries);
            _inputNumbers.Advance(new SourceMark(origin, inputNumber));
            _links.Advance(new SourceMark(origin, link));
        }
    }

    /// <summary>Returns the marks with which the messages of a block are sent.</summary>
    public List<SentMark> ToSent(ReadOnlySpan<byte> entries)
    {
        var (marks, queue) = (new List<SentMark>(entries.Length / EntryBytes), _generations.NumberOf(Self));
        for (; !entries.IsEmpty; entries = entries[EntryBytes..])
        {
            var (origin, _, link) = ReadEntry(entries);
            marks.Add(new(origin, _generations.NumberOf(origin), link) { Queue = queue });
        }

        return marks;
    }

    /// <summary>Gives the queue its number, unless a snapshot had one.</summary>
    public void Identify()
    {
        var random = BinaryPrimitives.ReadInt64LittleEndian(RandomNumberGenerator.GetBytes(sizeof(long)));
        if (_generations.NumberOf(Self) == 0) _generations.Advance(new SourceMark(Self, (random & long.MaxValue) | 1));
    }

    /// <summary>Begins the next generation of an origin.</summary>
    public void Renew(UInt128 origin) => _generations.Advance(new SourceMark(origin, _generations.NumberOf(origin) + 1));

    /// <summary>Returns everything but the open block.</summary>
    public ReadOnlyMemory<byte> Snapshot()
    {
        var bytes = new ArrayBufferWriter<byte>();
        foreach (var table in Tables)
        {
            var list = MarkList.Encode(table.ToArray());
            BinaryPrimitives.WriteInt32LittleEndian(bytes.GetSpan(sizeof(int)), list.Length);
            bytes.Advance(sizeof(int));
            bytes.Write(list);
        }

        return bytes.WrittenMemory;
    }

    /// <summary>Returns to a <see cref="Snapshot"/>.</summary>
    public void Restore(ReadOnlySpan<byte> snapshot)
    {
        foreach (var table in Tables)
        {
            var list = snapshot.Slice(sizeof(int), BinaryPrimitives.ReadInt32LittleEndian(snapshot));
            snapshot = snapshot[(sizeof(int) + list.Length)..];
            table.Clear();
            if (MarkList.TryDecode(list, out var marks)) table.Advance(marks);
        }
    }

    private static (UInt128 Origin, long InputNumber, long Link) ReadEntry(ReadOnlySpan<byte> entry) => (
        BinaryPrimitives.ReadUInt128LittleEndian(entry),
        BinaryPrimitives.ReadInt64LittleEndian(entry[16..]),
        BinaryPrimitives.ReadInt64LittleEndian(entry[24..]));
}
