using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Storage;

namespace Massif.Archive.Members;

/// <summary>The part of a core's archive that one member builds, stores and searches. Thread-safe.</summary>
/// <remarks>It has no state besides its files. The core chooses their names, lists their blocks, and decides what is deleted.</remarks>
public sealed class BlockStore
{
    private const string Temporary = ".tmp";
    private const int ListedMax = 256 * 1024; // IDs per reply.
    private const int ScanBytes = 1024 * 1024; // A reply to a search ends after the block that exceeds this.
    private const int ResultBytesMax = IArchiveMembers.MessageBytesMax - (2 * ScanBytes);

    private static readonly TimeSpan ScanTime = TimeSpan.FromSeconds(1); // The same in time, because a core cannot cancel a request.
    private static readonly TimeSpan FailurePause = TimeSpan.FromSeconds(30);

    private readonly string _directory;
    private readonly Func<long> _room;
    private readonly ConcurrentBag<IBlockPacker> _packers = []; // Idle ones, with their buffers.
    private readonly BlockCache _cache = new(BlockCache.DefaultBytes);
    private volatile Failure? _failure;

    /// <summary>Opens a store, or creates one.</summary>
    /// <param name="directory">Its directory.</param>
    /// <param name="room">Returns how many more bytes the disk may take.</param>
    /// <exception cref="IOException">The directory cannot be used.</exception>
    public BlockStore(string directory, Func<long> room)
    {
        (_directory, _room) = (Path.GetFullPath(directory), room);
        if (OperatingSystem.IsWindows()) Directory.CreateDirectory(directory);
        else Directory.CreateDirectory(directory, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        DirectoryEntries.Sync(Path.GetDirectoryName(_directory)!);
        foreach (var unfinished in Directory.GetFiles(directory, $"*{Temporary}")) File.Delete(unfinished);
    }

    /// <summary>Gets whether it stores nothing new because its disk is full.</summary>
    public bool IsFull => Error == FullDisk;

    private string FullDisk => $"the disk of {_directory} is full";

    /// <summary>Gets why it stores nothing new; null if it does.</summary>
    public string? Error
    {
        get
        {
            try
            {
                if (_room() <= 0) return FullDisk;
                return _failure is { } failure && Stopwatch.GetElapsedTime(failure.Time) < FailurePause ? failure.Message : null;
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                return $"{_directory} cannot be used: {failure.Message}";
            }
        }
    }

    /// <summary>Returns whether a request stores blocks.</summary>
    public static bool IsWrite(ReadOnlySpan<byte> request) =>
        request is [(byte)StoreRequest.Build or (byte)StoreRequest.BuildSegments or (byte)StoreRequest.Put, ..];

    /// <summary>Processes a request of the core, and returns the reply. New files are durable by then.</summary>
    /// <exception cref="IOException">The disk cannot be used, or the request is truncated or has damaged blocks.</exception>
    /// <exception cref="InvalidDataException">The request is invalid.</exception>
    public byte[] Handle(ReadOnlyMemory<byte> request, CancellationToken cancel) => Handle(request, turn: null, cancel);

    /// <summary>Processes a request that shares the machine with other searches.</summary>
    public byte[] Handle(ReadOnlyMemory<byte> request, ISearchTurn? turn, CancellationToken cancel)
    {
        using var reader = StoreMessages.Open(request);
        try
        {
            return StoreMessages.Encode(reply =>
            {
                reply.Write(true);
                switch ((StoreRequest)reader.ReadByte())
                {
                    case (StoreRequest.Build or StoreRequest.BuildSegments) and var kind:
                        Store(reader, request, (fresh, names) => Build(fresh, names, kind == StoreRequest.BuildSegments), reply, cancel);
                        break;
                    case StoreRequest.Put: Store(reader, request, Copy, reply, cancel); break;
                    case StoreRequest.Read: reply.Write(Open(reader.ReadUInt64()).Read(reader.ReadInt64(), reader.ReadInt32())); break;
                    case StoreRequest.Scan: Scan(reader, reply, turn, cancel); break;
                    case StoreRequest.List: reply.WriteList(List(reader.ReadUInt64()), reply.Write); break;
                    case StoreRequest.Delete: Delete(reader.ReadList(reader.ReadUInt64)); break;
                    default: throw new InvalidDataException($"unknown archive request {request.Span[0]}");
                }
            });
        }
        catch (MemberException lost)
        {
            return StoreMessages.Encode(reply =>
            {
                reply.Write(false);
                reply.Write(lost.Message);
            });
        }
    }

    private static List<(string Channel, ReadOnlyMemory<byte> Block)> Copy(BufferFile packed, List<string> channels) =>
        [.. packed.Blocks.Select(block => (channels.Single(), packed.BytesOf(block)))];

    private List<(string Channel, ReadOnlyMemory<byte> Block)> Build(BufferFile fresh, List<string> channels, bool hasSegments)
    {
        if (!_packers.TryTake(out var packer) || packer is SegmentPacker != hasSegments) packer = IBlockPacker.Columnar(hasSegments);
        var blocks = Compaction.Pack(fresh, new(channels), packer).Select(one => (one.Channel, (ReadOnlyMemory<byte>)one.Block)).ToList();
        _packers.Add(packer); // Not after a failure, which leaves batches in it.
        return blocks;
    }

    private void Store(
        BinaryReader reader,
        ReadOnlyMemory<byte> request,
        Func<BufferFile, List<string>, List<(string Channel, ReadOnlyMemory<byte> Block)>> pack,
        BinaryWriter reply,
        CancellationToken cancel)
    {
        if (Error is { } error) throw new IOException(error);
        var (id, channels) = (reader.ReadUInt64(), reader.ReadList(reader.ReadString));
        var files = pack(new(request[(int)reader.BaseStream.Position..]), channels).GroupBy(one => one.Channel, one => one.Block).ToList();
        try
        {
            reply.WriteList(files, file =>
            {
                Write(PathOf(id), [.. file], cancel);
                reply.WriteFile(id++, file.Key, [.. file.Select(Describe)]);
            });
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _failure = new($"{_directory} cannot be written: {failure.Message}", Stopwatch.GetTimestamp());
            throw;
        }
    }

    private static HeldBlock Describe(ReadOnlyMemory<byte> block)
    {
        var head = BlockHead.Read(block.Span)!;
        return new(head, Crc32C.Of(block.Span.Slice(BlockHead.Length, head.IndexLength)));
    }

    private static void Write(string path, IReadOnlyList<ReadOnlyMemory<byte>> blocks, CancellationToken cancel) =>
        AtomicFile.Write(path, temporary: path + Temporary, write: file =>
        {
            RandomAccess.Write(file.SafeFileHandle, blocks, 0);
            file.Sync(); // Before the check, because it can take long.
            cancel.ThrowIfCancellationRequested(); // The core has given up, so the file would be an orphan.
        });

    private void Scan(BinaryReader reader, BinaryWriter reply, ISearchTurn? turn, CancellationToken cancel)
    {
        var (question, began) = (reader.ReadQuestion() with { Turn = turn }, Stopwatch.GetTimestamp());
        var places = reader.ReadList(
            () => new BlockPlace(reader.ReadUInt64(), reader.ReadInt64(), reader.ReadUInt32(), reader.ReadUInt32()));
        var (search, results, bytes, events) = (new SearchRun([], question, _cache), new List<byte[]>(), 0, 0);
        (byte[] Bytes, int Events) Search(BlockPlace place, CancellationToken end)
        {
            var found = 0;
            return (StoreMessages.Encode(writer => found = search.WriteResult(writer, Find(place), end)), found);
        }

        try
        {
            foreach (var result in ReadAhead.Each(places, Search, turn, cancel))
            {
                results.Add(result.Bytes.Length <= ResultBytesMax ? result.Bytes : []);
                (bytes, events) = (bytes + result.Bytes.Length, events + result.Events);
                if (bytes >= ScanBytes || events > question.Limit || Stopwatch.GetElapsedTime(began) >= ScanTime) break;
            }
        }
        catch (IOException) when (results.Count > 0)
        {
            // The core requests the failed block again if it needs it, and then gets the error.
        }

        reply.WriteList(results, result =>
        {
            reply.Write(result.Length);
            reply.Write(result);
        });
    }

    private ArchiveBlock Find(BlockPlace place)
    {
        var file = Open(place.File);
        return BlockHead.Read(file.Read(place.Offset, BlockHead.Length)) is { } head && head.Check == place.Check
            ? new(file, place.Offset, head, place.IndexCheck)
            : throw file.DamagedAt(place.Offset);
    }

    // The cached results of their blocks may have values of erased events.
    private void Delete(List<ulong> ids)
    {
        if (!_cache.IsEmpty) _cache.Remove(ids.SelectMany(id => Open(id).ReadChecks()).ToHashSet());
        ids.ForEach(id => File.Delete(PathOf(id)));
    }

    private List<ulong> List(ulong after) =>
    [
        .. Directory.EnumerateFiles(_directory, "*.events")
            .Select(Path.GetFileNameWithoutExtension)
            .Select(name => ulong.TryParse(name, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id) ? id : 0)
            .Where(id => id > after)
            .Order()
            .Take(ListedMax),
    ];

    private string PathOf(ulong id) => Path.Combine(_directory, MemberFile.NameOf(id));

    private HeldFile Open(ulong id) => new(PathOf(id));

    private sealed record Failure(string Message, long Time);

    private readonly record struct BlockPlace(ulong File, long Offset, uint Check, uint IndexCheck);

    /// <summary>A file that is opened for each read, because a member has more files than it can keep open.</summary>
    private sealed class HeldFile(string path) : ArchiveFile(ChannelSplitter.Others)
    {
        public override string Path => path;

        /// <summary>Returns the checksums of its blocks, as far as it can be read.</summary>
        public IEnumerable<uint> ReadChecks()
        {
            try
            {
                ReadHeads(new FileInfo(path).Length);
            }
            catch (IOException)
            {
                // It is missing or damaged, which must not prevent its deletion.
            }

            return Blocks.Select(block => block.Head.Check);
        }

        public override IOException DamagedAt(long offset) => new MemberException("", base.DamagedAt(offset).Message);

        public override void Read(long offset, Span<byte> bytes)
        {
            try
            {
                using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read | FileShare.Delete, bufferSize: 0);
                file.Position = offset;
                file.ReadExactly(bytes);
            }
            catch (IOException lost) when (lost is FileNotFoundException or DirectoryNotFoundException or EndOfStreamException)
            {
                throw new MemberException("", $"{path} is {(lost is EndOfStreamException ? "truncated" : "missing")}.");
            }
        }
    }
}
