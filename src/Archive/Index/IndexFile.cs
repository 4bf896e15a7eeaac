using System.Numerics;
using System.Runtime.InteropServices;
using System.Text;
using Massif.Archive.Blocks;
using Massif.Events.Columns;
using Massif.Events.Terms;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>A block in an <see cref="IndexFile"/>.</summary>
/// <param name="Key">Identifies its content.</param>
/// <param name="First">Its first position.</param>
/// <param name="Last">Its last position.</param>
/// <param name="Events">The number of its events.</param>
/// <param name="Terms">The number of its terms.</param>
internal readonly record struct IndexedBlock(ulong Key, ulong First, ulong Last, int Events, int Terms)
{
    /// <summary>Returns the key of a block: a hash of its head, which has its positions, times, lengths and checksum.</summary>
    public static ulong KeyOf(BlockHead head)
    {
        Span<byte> bytes = stackalloc byte[BlockHead.Length];
        head.Write(bytes);
        return ByteSet.Hash(0, bytes);
    }
}

/// <summary>Describes an immutable file that maps terms to some blocks of one channel.</summary>
/// <remarks>
/// <code>
/// header     u32 version, u32 CRC-32C of the rest, i32 length of the channel, i32 length of the stem, i32 blocks;
///            the channel; the stem and the key of any <see cref="StoredPages"/>; each <see cref="IndexedBlock"/>
/// each page  u32 CRC-32C of the header's, the page's number and the rest; i32 postings; their Rice-coded gaps from the page's start
/// directory  the offset of each page and of the end of the last one, as i64
/// </code>
/// A posting is <c>term * blocks + block</c>. The pages divide the terms equally. Numbers are little-endian, as the processors are.
/// </remarks>
internal sealed class IndexFile
{
    public const int PageHeadBytes = 8;

    /// <summary>More than a page of a local file has even if senders choose terms with similar hashes.</summary>
    public const int MaxPageBytes = 32 * 1024 * 1024;

    private const uint Version = 0x3258_494D; // "MIX2"
    private const int HeadBytes = 20, MaxNameBytes = 255, MaxBlocks = 8_192;
    private const long MaxStoredBytes = MaxBlocks * 2L * 1024 * 1024;
    private const int PostingsPerPage = 512; // A page has up to twice as many, in about 1 KiB that a search decodes for a term.
    private const int PostingsPerStoredPage = 2_048; // A request costs more than decoding, and the directory stays on the disk.

    private volatile bool _isDamaged;

    public IndexFile(string path, string channel, IndexedBlock[] blocks, StoredPages? stored)
    {
        (Path, Channel, Blocks, Stored) = (path, channel, blocks, stored);
        (First, Last) = (blocks.Min(block => block.First), blocks.Max(block => block.Last));
        var (postings, range) = (Math.Max(1, blocks.Sum(block => (long)block.Terms)), (long)blocks.Length << TermHash.Bits);
        Pages = 1 << BitOperations.Log2((ulong)(postings / (stored is null ? PostingsPerPage : PostingsPerStoredPage)));
        PageRange = range / Pages;
        RiceBits = BitOperations.Log2((ulong)(range / postings));
        Events = blocks.Sum(block => (long)block.Events);
        Check = BitConverter.ToUInt32(WriteHeader(), sizeof(uint));
    }

    public string Path { get; }

    public string Channel { get; }

    public IndexedBlock[] Blocks { get; }

    /// <summary>Gets its pages in the cold store; null if they are in the file.</summary>
    public StoredPages? Stored { get; }

    public ulong First { get; }

    public ulong Last { get; }

    public int Pages { get; }

    /// <summary>Gets the number of possible postings in a page.</summary>
    public long PageRange { get; }

    /// <summary>Gets the number of low bits of a gap, which are stored as they are. The others are stored in unary.</summary>
    public int RiceBits { get; }

    /// <summary>Gets or sets its length, once it is written.</summary>
    public long Length { get; set; }

    /// <summary>Gets the keys of the blocks that the archive no longer has.</summary>
    public HashSet<ulong> Expired { get; private set; } = [];

    /// <summary>Gets the monotonic time at which the first of those was found; null if there are none.</summary>
    public long? ExpiredAt { get; private set; }

    /// <summary>Gets the number of events in the other blocks.</summary>
    public long Events { get; private set; }

    /// <summary>Gets or sets whether a read has failed. For any thread.</summary>
    public bool IsDamaged
    {
        get => _isDamaged;
        set => _isDamaged = value;
    }

    private uint Check { get; }

    /// <summary>Reads the header of a file.</summary>
    /// <exception cref="IOException">It cannot be read, is damaged, or has another version.</exception>
    public static IndexFile Open(string path)
    {
        using var stream = RegularFile.Open(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        Span<uint> head = stackalloc uint[HeadBytes / sizeof(uint)];
        stream.ReadExactly(MemoryMarshal.AsBytes(head));
        if (head is not [Version, var check, var channelBytes, var stemBytes, var count]) throw Damaged(path);
        if (channelBytes > MaxNameBytes || stemBytes > MaxNameBytes || count is 0 or > MaxBlocks) throw Damaged(path);
        var channel = Encoding.UTF8.GetString(Read(channelBytes));
        var stem = Encoding.UTF8.GetString(Read(stemBytes));
        var stored = stemBytes == 0 ? null : new StoredPages(stem, Read(StoredPages.KeyBytes));
        var blocks = new IndexedBlock[count];
        stream.ReadExactly(MemoryMarshal.AsBytes(blocks.AsSpan()));
        if (Array.Exists(blocks, block => (uint)block.Terms > TermCollector.MaxTerms)) throw Damaged(path);
        var file = new IndexFile(path, channel, blocks, stored) { Length = stream.Length };
        if (file.Check != check) throw Damaged(path);
        if (stored is null) return file;
        stream.Position = stream.Length - sizeof(long);
        stored.Length = BitConverter.ToInt64(Read(sizeof(long)));
        return stored.Length is > 0 and <= MaxStoredBytes ? file : throw Damaged(path);

        byte[] Read(uint length)
        {
            var bytes = new byte[length];
            stream.ReadExactly(bytes);
            return bytes;
        }
    }

    public static IOException Damaged(string path) => new($"{path} is damaged");

    public bool Overlaps(string channel, ulong first, ulong last) => First <= last && Last >= first && Channel == channel;

    /// <summary>Replaces the keys of the expired blocks at a monotonic time.</summary>
    public void SetExpired(HashSet<ulong> keys, long now)
    {
        Expired = keys;
        ExpiredAt = keys.Count == 0 ? null : ExpiredAt ?? now;
        Events = Blocks.Where(block => !keys.Contains(block.Key)).Sum(block => (long)block.Events);
    }

    public byte[] WriteHeader()
    {
        var (channel, stem) = (Encoding.UTF8.GetBytes(Channel), Encoding.UTF8.GetBytes(Stored?.Stem ?? ""));
        byte[] rest =
        [
            .. MemoryMarshal.AsBytes<int>([channel.Length, stem.Length, Blocks.Length]),
            .. channel,
            .. stem,
            .. Stored is null ? [] : Stored.Key,
            .. MemoryMarshal.AsBytes(Blocks.AsSpan()),
        ];
        return [.. MemoryMarshal.AsBytes<uint>([Version, Crc32C.Of(rest)]), .. rest];
    }

    /// <summary>Returns the checksum of a page. It also differs if the page belongs elsewhere.</summary>
    public uint CheckOf(int number, ReadOnlySpan<byte> page) =>
        Crc32C.Finish(Crc32C.Continue(BitOperations.Crc32C(Check, (uint)number), page[sizeof(uint)..]));
}
