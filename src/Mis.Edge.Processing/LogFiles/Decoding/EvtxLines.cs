using Massif.Get.Evtx;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>The records of an EVTX file as lines. Damage is thrown at the end, after all that could be read.</summary>
/// <param name="source">The file.</param>
/// <param name="seekable">The same bytes with random access; null for a pipe or compressed data.</param>
/// <param name="name">Its name in error messages.</param>
/// <param name="keepsOrder">Whether a wrapped log is read as it is stored. Rules need its oldest chunk first.</param>
internal sealed class EvtxLines(PeekStream source, Stream? seekable, string name, bool keepsOrder) : ReadOnlyStream
{
    private const long CopiedBytesMax = (4L << 30) + EvtxHeader.Bytes;

    private readonly byte[] _block = new byte[EvtxHeader.ChunkBytes];
    private IEnumerator<byte[]>? _lines;
    private ReadOnlyMemory<byte> _rest;

    public override int Read(Span<byte> buffer)
    {
        if (_rest.IsEmpty && (_lines ??= Lines().GetEnumerator()).MoveNext()) _rest = _lines.Current;
        var count = Math.Min(buffer.Length, _rest.Length);
        _rest.Span[..count].CopyTo(buffer);
        _rest = _rest[count..];
        return count;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing) _lines?.Dispose();
        base.Dispose(disposing);
    }

    private IEnumerable<byte[]> Lines()
    {
        var (framing, header) = (new EvtxFraming(int.MaxValue), EvtxHeader.Read(source.Peek(EvtxHeader.Bytes)));
        foreach (var block in keepsOrder || !(header.IsWrapped || header.IsDirty) ? Blocks() : OldestFirst(header))
        {
            framing.Push(block.Span);
            List<byte> lines = [];
            while (framing.TryRead(out var frame)) lines.AddRange([.. frame.Bytes, (byte)'\n']);
            if (lines.Count > 0) yield return [.. lines];
            if (framing.IsRejected) break;
        }

        framing.End();
        if (!framing.TryRead(out _) && framing.Damage is { } damage) throw new LogFileException(name, damage);
    }

    private IEnumerable<ReadOnlyMemory<byte>> Blocks()
    {
        while (source.Read(_block) is > 0 and var read) yield return _block.AsMemory(0, read);
    }

    private IEnumerable<ReadOnlyMemory<byte>> OldestFirst(EvtxHeader header)
    {
        using var copy = seekable is null ? File.Open(Path.GetTempFileName(), FileMode.Open) : null;
        if (copy is not null) File.Delete(copy.Name);
        foreach (var block in copy is null ? [] : Blocks())
        {
            copy!.Write(block.Span);
            if (copy.Position > CopiedBytesMax) throw new LogFileException(name, "exceeds the limit of 4 GiB; read it from a plain file");
        }

        List<(long At, long FirstRecord)> chunks = [];
        for (long at = EvtxHeader.Bytes; header.Covers(at / _block.Length) && ReadAt(at, 16).Length == 16; at += _block.Length)
        {
            if (_block.AsSpan().StartsWith(EvtxHeader.Magic)) break; // Another file.
            if (_block.AsSpan().StartsWith(EvtxHeader.ChunkMagic)) chunks.Add((at, BitConverter.ToInt64(_block, 8)));
        }

        if (chunks is [.., var last] && ReadAt(last.At, _block.Length).Length < _block.Length) chunks.Remove(last);
        var moved = chunks.Zip(chunks.OrderBy(one => one.FirstRecord)).ToDictionary(pair => pair.First.At, pair => pair.Second.At);
        yield return ReadAt(0, EvtxHeader.Bytes);
        for (long at = EvtxHeader.Bytes; ReadAt(moved.GetValueOrDefault(at, at), _block.Length) is { Length: > 0 } one; at += one.Length)
            yield return one;

        ReadOnlyMemory<byte> ReadAt(long offset, int count)
        {
            var file = copy ?? seekable!;
            file.Position = offset;
            return _block.AsMemory(0, file.ReadAtLeast(_block.AsSpan(0, count), count, throwOnEndOfStream: false));
        }
    }
}
