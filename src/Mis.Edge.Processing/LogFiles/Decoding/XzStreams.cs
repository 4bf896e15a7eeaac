using SharpCompress.Compressors.Xz;

namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>Decompresses all streams of an xz file block by block, which allows a limit on each block's dictionary.</summary>
/// <param name="source">The file.</param>
internal sealed class XzStreams(PeekStream source) : DecoderStream
{
    private const int Lzma2 = 0x21; // The .xz File Format, section 5.3.1.
    private const int DictionaryCodeMax = 30; // 128 MiB. "xz -9" uses 64 MiB.
    private const int BlockHeaderBytesMax = 1024;
    private const int FooterBytes = 12;

    private XZHeader? _header;
    private XZBlock? _block;

    public override int Read(byte[] buffer, int offset, int count)
    {
        source.IsExact = true;
        while (count > 0 && (_block ??= NextBlock()) is { } block)
        {
            var read = block.Read(buffer, offset, count);
            if (read < count) EndBlock();
            if (read > 0) return read;
        }

        return 0;
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing) _block?.Dispose();
        base.Dispose(disposing);
    }

    private void EndBlock()
    {
        _block?.Dispose();
        _block = null;
    }

    private XZBlock? NextBlock()
    {
        while (true)
        {
            if (_header is null)
            {
                source.SkipZeros(4); // Stream padding.
                if (source.Peek(1).IsEmpty) return null;
                _header = XZHeader.FromStream(source);
            }

            if (source.Peek(1) is not [0, ..])
            {
                CheckDictionary(source.Peek(BlockHeaderBytesMax));
                return new(source, _header.BlockCheckType, _header.BlockCheckSize);
            }

            SkipIndexAndFooter();
            _header = null;
        }
    }

    /// <summary>The index only repeats the block sizes. It is not kept, because it can be arbitrarily long.</summary>
    private void SkipIndexAndFooter()
    {
        var start = source.Position;
        source.Skip(1);
        for (var records = Number(source); records > 0; records--) _ = (Number(source), Number(source));
        var rest = new byte[(int)((start - source.Position) & 3) + sizeof(uint) + FooterBytes];
        source.ReadExactly(rest);
        if (!rest.AsSpan().EndsWith("YZ"u8)) throw new InvalidDataException("the stream footer is invalid");
    }

    private void CheckDictionary(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty || bytes.Length < (bytes[0] + 1) * 4) return; // The decoder reports the truncation.
        using var header = new MemoryStream(bytes[1..((bytes[0] + 1) * 4)].ToArray());
        var flags = header.ReadByte();
        if ((flags & 0x40) != 0) Number(header);
        if ((flags & 0x80) != 0) Number(header);
        for (var filter = 0; filter <= (flags & 3); filter++)
        {
            var (id, size) = (Number(header), Number(header));
            if (id != Lzma2) header.Position += size;
            else if (header.ReadByte() > DictionaryCodeMax)
                throw new InvalidDataException($"the block at byte {source.Position} needs a dictionary of more than 128 MiB");
        }
    }

    private static long Number(Stream stream)
    {
        var value = 0L;
        for (var shift = 0; shift < 63; shift += 7)
        {
            var next = stream.ReadByte();
            if (next < 0) throw new EndOfStreamException();
            value |= (long)(next & 0x7f) << shift;
            if (next < 0x80) return value;
        }

        throw new InvalidDataException("a number is too long");
    }
}
