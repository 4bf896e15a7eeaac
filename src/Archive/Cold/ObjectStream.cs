using System.Security.Cryptography;
using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>The bytes of a new object. It encrypts one block at a time, so an upload needs no disk space and little memory.</summary>
internal sealed class ObjectStream : Stream
{
    private readonly IReadOnlyList<ArchiveBlock> _blocks;
    private readonly ColdKey _key;
    private readonly byte[] _start;
    private readonly List<long> _ends = []; // Of the header with the table, and of each block.
    private (int Index, byte[] Bytes) _current;

    /// <summary>Reads the blocks to build the table.</summary>
    /// <exception cref="IOException">One cannot be read, or is damaged.</exception>
    public ObjectStream(IReadOnlyList<ArchiveBlock> blocks, ColdKey key, string domain)
    {
        var table = new byte[blocks.Count * ObjectFormat.RowBytes];
        (_blocks, _key, _start) = (blocks, key, new byte[ObjectFormat.HeaderBytes + table.Length + ColdKey.Overhead]);
        _ends.Add(_start.Length);
        foreach (var (i, block) in blocks.Index())
            _ends.Add(_ends[^1] + ObjectFormat.WriteRow(block.Head, ObjectFormat.Split(block), table.AsSpan(i * ObjectFormat.RowBytes)));
        ObjectFormat.HeaderOf(blocks.Count).CopyTo(_start, 0);
        key.Encrypt(table, _start.AsSpan(ObjectFormat.HeaderBytes));
        _current = (0, _start);
        var (heads, channel) = (blocks.Select(block => block.Head).ToList(), blocks[0].File.Channel);
        var (hash, ordered) = (Convert.ToHexStringLower(SHA256.HashData(table)), heads.Max(head => head.Ordered));
        Entry = new(
            ColdObject.NameOf(key, domain, channel, ordered, hash), channel, heads[0].First, heads[^1].Last, ordered,
            heads.Min(head => head.FirstTime), heads.Max(head => head.LastTime), heads.Sum(head => (long)head.Events), heads.Count,
            heads.Sum(head => head.TotalLength), _ends[^1], hash);
    }

    public ColdObject Entry { get; }

    public override bool CanRead => true;

    public override bool CanSeek => true;

    public override bool CanWrite => false;

    public override long Length => _ends[^1];

    public override long Position { get; set; }

    public override int Read(byte[] buffer, int offset, int count)
    {
        if (Position >= Length) return 0;
        var index = _ends.FindIndex(end => end > Position);
        if (_current.Index != index) _current = (index, index == 0 ? _start : Encrypt(index));
        var rest = _current.Bytes.AsSpan()[^(int)(_ends[index] - Position)..];
        count = Math.Min(count, rest.Length);
        rest[..count].CopyTo(buffer.AsSpan(offset));
        Position += count;
        return count;
    }

    public override long Seek(long offset, SeekOrigin origin) =>
        Position = offset + (origin == SeekOrigin.Begin ? 0 : origin == SeekOrigin.Current ? Position : Length);

    public override void Flush()
    {
    }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    private byte[] Encrypt(int index)
    {
        var (stored, at) = (new byte[_ends[index] - _ends[index - 1]], 0);
        foreach (var part in ObjectFormat.Split(_blocks[index - 1])) at += _key.Encrypt(part.Span, stored.AsSpan(at));
        return stored;
    }
}
