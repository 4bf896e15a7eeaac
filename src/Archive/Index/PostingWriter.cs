using System.Buffers.Binary;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Massif.Archive;

/// <summary>Writes an <see cref="IndexFile"/> one page at a time.</summary>
internal sealed class PostingWriter
{
    private const int FirstBit = 8 * IndexFile.PageHeadBytes;

    private readonly IndexFile _file;
    private readonly Stream _stream;
    private readonly PageUpload? _upload;
    private readonly List<long> _offsets = [];
    private byte[] _page = new byte[4 * 1024];
    private long _previous, _pageEnd;
    private int _bit = FirstBit, _postings;

    /// <summary>Writes the header. With an upload, the stream gets only that and the directory.</summary>
    public PostingWriter(IndexFile file, Stream stream, PageUpload? upload)
    {
        (_file, _stream, _upload, _pageEnd) = (file, stream, upload, file.PageRange);
        stream.Write(file.WriteHeader());
    }

    private long Offset => _upload?.Pages.Length ?? _stream.Position;

    /// <summary>Adds a posting that is greater than the previous one.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Add(long posting)
    {
        while (posting >= _pageEnd) WritePage();
        var (gap, lowBits) = (posting - _previous, _file.RiceBits);
        _bit += (int)(gap >> lowBits);
        if ((_bit >> 3) + (2 * sizeof(long)) > _page.Length) Grow();
        var word = _page.AsSpan(_bit >> 3, sizeof(long));
        var code = ((gap & ((1L << lowBits) - 1)) << 1) | 1;
        BinaryPrimitives.WriteInt64LittleEndian(word, word[0] | (code << (_bit & 7)));
        _bit += lowBits + 1;
        _previous = posting;
        _postings++;
    }

    /// <summary>Writes the remaining pages and the directory.</summary>
    public void Finish()
    {
        while (_offsets.Count < _file.Pages) WritePage();
        _upload?.Flush();
        _offsets.Add(Offset);
        _stream.Write(MemoryMarshal.AsBytes(CollectionsMarshal.AsSpan(_offsets)));
        _file.Length = _stream.Position;
    }

    private void Grow()
    {
        if ((_bit >> 3) + (2 * sizeof(long)) > IndexFile.MaxPageBytes)
            throw new IOException("too many terms have similar hashes for one file");
        Array.Resize(ref _page, Math.Min(_bit >> 2, IndexFile.MaxPageBytes));
    }

    private void WritePage()
    {
        var page = _page.AsSpan(0, (_bit + 7) >> 3);
        BinaryPrimitives.WriteInt32LittleEndian(page[sizeof(uint)..], _postings);
        BinaryPrimitives.WriteUInt32LittleEndian(page, _file.CheckOf(_offsets.Count, page));
        _offsets.Add(Offset);
        if (_upload is null) _stream.Write(page);
        else _upload.Write(_offsets.Count - 1, page);
        page.Clear();
        (_bit, _postings) = (FirstBit, 0);
        _previous = _pageEnd;
        _pageEnd += _file.PageRange;
    }
}
