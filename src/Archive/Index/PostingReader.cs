using System.Buffers.Binary;
using System.Collections;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Storage;
using Microsoft.Win32.SafeHandles;

namespace Massif.Archive;

/// <summary>Reads the pages of an <see cref="IndexFile"/>. Not thread-safe.</summary>
/// <remarks>For a bad page it throws <see cref="IOException"/>, and marks the file unless the fault can pass.</remarks>
/// <param name="file">The file.</param>
/// <param name="fetch">Reads from the cold store. Only a file whose pages are there needs it.</param>
internal sealed class PostingReader(IndexFile file, PageFetch? fetch = null) : IDisposable
{
    private const int WordBits = 56; // What one read of eight bytes provides at any bit.

    private SafeFileHandle? _handle;
    private byte[] _page = new byte[2 * 1024];
    private int _number = -1, _bit, _left;
    private long _posting;

    /// <summary>Returns which blocks have a term. It reads one page.</summary>
    public BitArray Find(uint term)
    {
        var (blocks, first) = (new BitArray(file.Blocks.Length), (long)term * file.Blocks.Length);
        Load((int)(first / file.PageRange));
        while (_left > 0 && Decode() - first is var block && block < blocks.Length)
            if (block >= 0) blocks[(int)block] = true;
        return blocks;
    }

    /// <summary>Reads all postings in ascending order. False at the end.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool TryRead(out long posting)
    {
        posting = 0;
        while (_left == 0)
        {
            if (_number + 1 == file.Pages) return false;
            Load(_number + 1);
        }

        posting = Decode();
        return true;
    }

    public void Dispose() => _handle?.Dispose();

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private long Decode()
    {
        var start = _bit;
        ulong word;
        while ((word = Peek() & ((1UL << WordBits) - 1)) == 0) _bit += WordBits;
        _bit += BitOperations.TrailingZeroCount(word) + 1;
        _posting += ((long)(_bit - start - 1) << file.RiceBits) | ((long)Peek() & ((1L << file.RiceBits) - 1));
        _bit += file.RiceBits;
        _left--;
        return _posting;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private ulong Peek() => (_bit >> 3) + sizeof(long) <= _page.Length
        ? BinaryPrimitives.ReadUInt64LittleEndian(_page.AsSpan(_bit >> 3)) >> (_bit & 7)
        : throw MarkDamaged();

    private void Load(int number)
    {
        Span<long> bounds = stackalloc long[2];
        Read(file.Length - (sizeof(long) * (file.Pages + 1L - number)), MemoryMarshal.AsBytes(bounds));
        if (bounds[0] < 0 || bounds[0] > bounds[1] || bounds[1] > (file.Stored?.Length ?? file.Length)) throw MarkDamaged();
        var length = bounds[1] - bounds[0] - (file.Stored is null ? 0 : StoredPages.TagBytes);
        if (length is < IndexFile.PageHeadBytes or > IndexFile.MaxPageBytes) throw MarkDamaged();
        if (length + sizeof(long) > _page.Length) _page = new byte[length + (length / 4)];
        var page = _page.AsSpan(0, (int)length);
        if (file.Stored is { } stored) Download(stored, number, bounds[0], page);
        else Read(bounds[0], page);
        if (BinaryPrimitives.ReadUInt32LittleEndian(page) != file.CheckOf(number, page)) throw MarkDamaged();
        _left = BinaryPrimitives.ReadInt32LittleEndian(page[sizeof(uint)..]);
        (_number, _bit, _posting) = (number, 8 * IndexFile.PageHeadBytes, number * file.PageRange);
    }

    private void Download(StoredPages stored, int number, long offset, Span<byte> page)
    {
        try
        {
            if (stored.TryDecrypt(number, fetch!(offset, page.Length + StoredPages.TagBytes).Span, page)) return;
        }
        catch (ColdStoreException failure) when (failure is { IsLost: true, IsWithheld: false })
        {
            // The file is rebuilt.
        }

        throw MarkDamaged();
    }

    private void Read(long offset, Span<byte> bytes)
    {
        try
        {
            _handle ??= RegularFile.OpenHandle(file.Path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
            if (offset >= 0 && RandomAccess.Read(_handle, bytes, offset) == bytes.Length) return;
        }
        catch (Exception failure) when (failure is FileNotFoundException or DirectoryNotFoundException or IrregularEntryException)
        {
            // The file is rebuilt.
        }
        catch (UnauthorizedAccessException failure)
        {
            throw new IOException(failure.Message, failure);
        }

        throw MarkDamaged();
    }

    private IOException MarkDamaged()
    {
        file.IsDamaged = true;
        return IndexFile.Damaged(file.Path);
    }
}
