using Massif.Reb.Protocol;
using Massif.Storage;

namespace Massif.Broker.Queues;

/// <summary>One queue on disk, which all sessions share.</summary>
/// <remarks>
/// Each record starts with a place and the message counts of topics. The first record of a file has those of everything before it, and
/// <see cref="CompleteAfter"/>. Each other record has those of one block, followed by the block as the cores sent it.
/// </remarks>
internal sealed class MessageLog
{
    public const int FileBytes = 2 * 1024 * 1024;

    private const byte StateKind = 1, BlockKind = 2, PaddingKind = 3;

    private readonly BrokerContext _context;
    private readonly Func<Place, ReadOnlyMemory<byte>, MessageBlock> _decode;
    private readonly RecordLog _log;
    private readonly List<(RecordAddress First, Place Before)> _files = []; // Those whose first record is intact.
    private Dictionary<string, long> _counts = [];
    private RecordAddress _end;

    public MessageLog(BrokerContext context, string name, Func<Place, ReadOnlyMemory<byte>, MessageBlock> decode)
    {
        (_context, _decode, _log) = (context, decode, RecordLog.Open(context.Parts.Disk, name, FileBytes));
        for (var file = Math.Max(1, _log.OldestFile); file <= _log.NewestFile; file++)
        {
            if (_log.Read(RecordLog.FirstOf(file), out _, out var body) == LogReadResult.Read)
                _files.Add((RecordLog.After(RecordLog.FirstOf(file), body.Length), PlaceIn(body)));
        }

        if (_files.Count > 0) _log.Scan(RecordLog.FirstOf(_files[^1].First.FileIndex), Restore);
        if (_log.Damage.Count > 0) CompleteAfter = Math.Max(CompleteAfter, Last.Position);
        if (_files.Count == 0 || _log.Damage.Count > 0 || _end.FileIndex != _log.NewestFile) Roll();
        CompleteAfter = Math.Max(CompleteAfter, _files[0].Before.Position);
    }

    public BlockCache Cache { get; } = new();

    /// <summary>Gets the end of the last block.</summary>
    public Place Last { get; private set; }

    /// <summary>Gets or sets the position after which no message is missing. <see cref="SetCompleteAfter"/> also stores it.</summary>
    public ulong CompleteAfter { get; set; }

    public long Bytes => _log.TotalBytes;

    /// <summary>Gets how often a file was rewritten. Each time, all addresses become invalid.</summary>
    public int Rewrites { get; private set; }

    /// <summary>Gets the end of what <see cref="DropOldest"/> would delete; null if there is only one file.</summary>
    public Place? EndOfOldest => _files.Count > 1 ? _files[1].Before : null;

    /// <summary>Returns how many messages of a topic have been appended.</summary>
    public long CountOf(string topic) => _counts.GetValueOrDefault(topic);

    public void Append(MessageBlock block, ReadOnlyMemory<byte> content)
    {
        var end = block.End;
        Invariant.Holds(end.IsAfter(Last));
        if (_log.NeedsRoll) Roll();
        block.Resolve(_context.Table, _counts);
        var head = Records.Write(writer => Write(writer, end, block.CountsBefore));
        var address = _log.Append(BlockKind, head, content);
        block.Next = _end = RecordLog.After(address, head.Length + content.Length);
        (Last, block.ArrivedAt) = (end, _context.Now);
        Cache.AddAppended(address, block);
    }

    public void SetCompleteAfter(ulong position)
    {
        if (position == CompleteAfter) return;
        CompleteAfter = position;
        Roll();
    }

    public void DropOldest()
    {
        _files.RemoveAt(0);
        CompleteAfter = Math.Max(CompleteAfter, Math.Min(_files[0].Before.Position, Last.Position));
        _log.DropBefore(_files[0].First.FileIndex);
    }

    /// <summary>Begins a new file, and returns the earlier ones.</summary>
    public List<long> CloseFiles()
    {
        Roll();
        return [.. _files.SkipLast(1).Select(file => file.First.FileIndex)];
    }

    /// <summary>Replaces the contents of some blocks in a closed and durable file, unless it has been deleted.</summary>
    /// <param name="file">The file.</param>
    /// <param name="change">Returns the new content of a block, which is empty to remove it; null to keep it.</param>
    /// <exception cref="IOException">The file cannot be read or replaced.</exception>
    public void Rewrite(long file, Func<ReadOnlyMemory<byte>, byte[]?> change)
    {
        var (records, isChanged) = (new List<(byte, byte[])>(), false);
        _log.Scan(RecordLog.FirstOf(file), file + 1, (_, kind, stored) =>
        {
            var body = stored.ToArray();
            if (kind == BlockKind && ContentStartOf(body) is var start && change(body.AsMemory(start)) is { } content)
                (isChanged, body) = (true, content.Length == 0 ? [] : [.. body.AsSpan(0, start), .. content]);
            if (kind != PaddingKind && body.Length > 0) records.Add((kind, body));
        });
        if (!isChanged) return;
        if (_log.Damage.Any(damage => damage.FileIndex == file)) // The new file no longer shows it.
            SetCompleteAfter(Math.Max(CompleteAfter, _files.Find(later => later.First.FileIndex > file).Before.Position));
        _log.Rewrite(file, records, PaddingKind);
        Cache.Forget(file);
        Rewrites++;
    }

    /// <summary>Returns the first block with messages after a cursor; null if there is none.</summary>
    /// <param name="cursor">The cursor.</param>
    /// <param name="address">Where to start looking, or the default. It is moved to that block.</param>
    public MessageBlock? Find(Place cursor, ref RecordAddress address)
    {
        if (!Last.IsAfter(cursor)) address = _end;
        else if (address.FileIndex < _files[0].First.FileIndex) address = StartFor(cursor);
        while (address != _end)
        {
            if ((Cache.Find(address) ?? Load(cursor, ref address)) is not { } block) continue;
            if (block.End.IsAfter(cursor))
            {
                block.Resolve(_context.Table);
                return block;
            }

            address = block.Next;
        }

        return null;
    }

    private static Place PlaceIn(byte[] record)
    {
        using var reader = Records.Open(record);
        return Place.Read(reader);
    }

    private static int ContentStartOf(byte[] record)
    {
        using var reader = Records.Open(record);
        Place.Read(reader);
        ReadCounts(reader, null);
        return (int)reader.BaseStream.Position;
    }

    private RecordAddress StartFor(Place cursor) => _files[Math.Max(0, _files.FindLastIndex(file => !file.Before.IsAfter(cursor)))].First;

    /// <summary>Reads the block at an address if it ends after the cursor. Otherwise moves the address on, and returns null.</summary>
    private MessageBlock? Load(Place cursor, ref RecordAddress address)
    {
        var result = _log.Read(address, out var kind, out var body);
        if (result != LogReadResult.Read || kind == PaddingKind)
        {
            address = LeaveFile(address.FileIndex, result == LogReadResult.Damaged);
            return null;
        }

        using var reader = Records.Open(body);
        var (end, next) = (Place.Read(reader), RecordLog.After(address, body.Length));
        if (!end.IsAfter(cursor))
        {
            address = next;
            return null;
        }

        var before = ReadCounts(reader, null);
        var block = _decode(end, body.AsMemory((int)reader.BaseStream.Position));
        (block.CountsBefore, block.Next) = (before, next);
        Cache.AddDurable(address, block);
        return block;
    }

    private RecordAddress LeaveFile(long file, bool isDamaged)
    {
        if (file == _log.NewestFile) Roll();
        var next = _files.Find(later => later.First.FileIndex > file);
        if (!isDamaged) return next.First;
        CompleteAfter = Math.Max(CompleteAfter, next.Before.Position);
        _context.Log($"a queue is damaged, and its subscribers are told of a gap: {_log.Damage[^1].File}");
        return next.First;
    }

    private void Roll()
    {
        _counts = _context.Table.Topics.Select(topic => topic.Name).Where(_counts.ContainsKey).ToDictionary(name => name, CountOf);
        var state = Records.Write(writer =>
        {
            Write(writer, Last, _counts);
            writer.Write(CompleteAfter);
        });
        _log.Roll();
        _end = RecordLog.After(_log.Append(StateKind, state), state.Length);
        _files.Add((_end, Last));
        _context.MustSync = true;
    }

    private void Restore(RecordAddress address, byte kind, ReadOnlySpan<byte> body)
    {
        using var reader = Records.Open(body.ToArray());
        (Last, _end) = (Place.Read(reader), RecordLog.After(address, body.Length));
        ReadCounts(reader, _counts);
        if (kind == StateKind) CompleteAfter = reader.ReadUInt64();
    }

    private void Write(BinaryWriter writer, Place place, Dictionary<string, long> before)
    {
        place.Write(writer);
        writer.Write7BitEncodedInt(before.Count);
        foreach (var (topic, count) in before)
        {
            writer.Write(topic);
            writer.Write7BitEncodedInt64(count);
            writer.Write7BitEncodedInt64(_counts[topic] - count);
        }
    }

    private static Dictionary<string, long> ReadCounts(BinaryReader reader, Dictionary<string, long>? after)
    {
        var before = new Dictionary<string, long>();
        for (var left = reader.Read7BitEncodedInt(); left > 0; left--)
        {
            var (topic, count, added) = (reader.ReadString(), reader.Read7BitEncodedInt64(), reader.Read7BitEncodedInt64());
            before[topic] = count;
            after?[topic] = count + added;
        }

        return before;
    }
}
