using System.Globalization;
using Massif.Storage;
using Microsoft.Win32.SafeHandles;

namespace Massif.Archive.Blocks;

/// <summary>A file of blocks on the disk of the core. One thread appends, any thread reads.</summary>
internal sealed class BlockFile : ArchiveFile, IDisposable
{
    /// <summary>The name under which a file is written. It does not end in .new, which means fresh.</summary>
    public const string TemporaryName = "patch.tmp";

    private const string Fresh = ".new";
    private const string Packed = ".events";
    private const int ReadOnlyFileSystem = 30; // EROFS

    private readonly SafeFileHandle _file;

    private BlockFile(string path, SafeFileHandle file)
        : base(ChannelOf(path)) => (Path, _file) = (path, file);

    /// <inheritdoc />
    public override string Path { get; }

    /// <summary>Gets or sets whether nothing may be appended, because it is being copied to members.</summary>
    public bool IsSealed { get; set; }

    /// <summary>Gets why it is open only for reading, although it should take more blocks; otherwise null.</summary>
    public string? WriteError { get; private set; }

    /// <summary>Gets whether its blocks are packed.</summary>
    public bool IsPacked => Path.EndsWith(Packed, StringComparison.Ordinal);

    /// <summary>Gets whether it was written to fill a gap.</summary>
    public bool IsPatch => System.IO.Path.GetFileName(Path).Split('.')[0].Contains('-', StringComparison.Ordinal);

    /// <summary>Gets whether bytes follow its last block, such as those behind a damaged head.</summary>
    public bool HasUnlistedBytes => RandomAccess.GetLength(_file) > Length;

    /// <summary>Returns whether a name is that of a packed or a new file.</summary>
    public static bool IsName(string name) => name is ['0', ..] && System.IO.Path.GetExtension(name) is Packed or Fresh;

    /// <summary>Returns whether a path is that of a new file, which has the events of all channels.</summary>
    public static bool IsFresh(string path) => path.EndsWith(Fresh, StringComparison.Ordinal);

    /// <summary>Returns the channel whose events a file has.</summary>
    public static string ChannelOf(string path) =>
        System.IO.Path.GetFileName(path).Split('.') is [_, var channel, _] ? channel : ChannelSplitter.Others;

    /// <summary>Returns the files of a directory, packed ones or new ones, in the order of the first positions.</summary>
    public static IEnumerable<BlockFile> OpenAll(string directory, bool arePacked) =>
        Directory.EnumerateFiles(directory, $"0*{(arePacked ? Packed : Fresh)}").Order(StringComparer.Ordinal)
            .Select(OpenAsPermitted);

    /// <summary>Opens the packed files of a directory for reading only.</summary>
    public static IEnumerable<BlockFile> ReadAll(string directory) =>
        Directory.EnumerateFiles(directory, $"0*{Packed}").Select(path => Open(path, FileAccess.Read));

    /// <summary>Creates or replaces a file atomically and durably.</summary>
    public static BlockFile Write(string path, IEnumerable<byte[]> blocks)
    {
        var temporary = System.IO.Path.Combine(System.IO.Path.GetDirectoryName(path)!, TemporaryName);
        AtomicFile.Write(path, WriteBlocks, temporary: temporary);
        return Open(path, FileAccess.ReadWrite);

        void WriteBlocks(FileStream file)
        {
            foreach (var block in blocks) file.Write(block);
        }
    }

    /// <summary>Returns the name of a packed file that fills a gap. With its last position, it differs from that of any other.</summary>
    public static string PatchName(ulong first, ulong last, string channel) =>
        string.Create(CultureInfo.InvariantCulture, $"{first:d20}-{last}{ExtensionOf(channel)}");

    /// <summary>Creates a file whose first block will begin at a position.</summary>
    public static BlockFile Create(string directory, ulong first) => Create(directory, first, Fresh);

    /// <summary>Creates a file for packed blocks with the events of a channel.</summary>
    public static BlockFile CreatePacked(string directory, ulong first, string channel) => Create(directory, first, ExtensionOf(channel));

    private static string ExtensionOf(string channel) => channel == ChannelSplitter.Others ? Packed : $".{channel}{Packed}";

    private static BlockFile Create(string directory, ulong first, string extension)
    {
        var path = System.IO.Path.Combine(directory, string.Create(CultureInfo.InvariantCulture, $"{first:d20}{extension}"));
        return new(path, RegularFile.OpenHandle(path, FileMode.Create, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete));
    }

    /// <summary>Appends a block and makes it durable.</summary>
    /// <exception cref="IOException">The disk did not take it. The file is as it was before.</exception>
    public void Append(byte[] block) => Append(block, FileSync.Sync);

    /// <summary>Appends a block, which is durable after <see cref="SyncLast"/>.</summary>
    /// <exception cref="IOException">The disk did not take it. The file is as it was before.</exception>
    public void AppendUnsynced(byte[] block) => Append(block, FileSync.BeginSync);

    /// <summary>Makes the last block durable, unless the file has been replaced or deleted.</summary>
    /// <exception cref="IOException">The disk did not take it. It is cut off, and the file must be opened again.</exception>
    public void SyncLast()
    {
        try
        {
            if (!IsRemoved) _file.Sync();
        }
        catch (ObjectDisposedException) when (IsRemoved)
        {
            // Its replacement is durable.
        }
        catch (IOException)
        {
            RandomAccess.SetLength(_file, Blocks[^1].Offset);
            throw;
        }
    }

    /// <summary>Gives its name to a synced file, and returns that. The caller syncs the directory.</summary>
    /// <exception cref="IOException">The disk does not work. This file then still has its name.</exception>
    public BlockFile ReplaceWith(string temporary)
    {
        var copy = Open(temporary, FileAccess.ReadWrite, Path);
        AtomicFile.Commit(temporary, Path);
        return copy;
    }

    /// <summary>Removes the bytes that follow its last block.</summary>
    public void CutUnlisted()
    {
        RandomAccess.SetLength(_file, Length);
        _file.Sync();
    }

    /// <summary>Removes a block and all behind it.</summary>
    public void CutFrom(ArchiveBlock block)
    {
        var kept = Blocks.RemoveAll(other => other.Offset >= block.Offset);
        Clear();
        foreach (var other in kept) Add(other.Head);
        Truncate();
    }

    /// <inheritdoc />
    public override void Read(long offset, Span<byte> bytes)
    {
        for (var read = 0; read < bytes.Length;)
        {
            var more = RandomAccess.Read(_file, bytes[read..], offset + read);
            if (more == 0) throw Truncated(offset + read);
            read += more;
        }
    }

    /// <inheritdoc />
    public void Dispose() => _file.Dispose();

    /// <summary>
    /// Removes what a crash has left of a block at the end of the file. What a commit has confirmed is before it.
    /// </summary>
    public void CutIncomplete()
    {
        if (Blocks.Count > 0 && !Blocks[^1].IsWhole()) CutFrom(Blocks[^1]);
        Truncate();
    }

    private void Truncate()
    {
        if (WriteError is null) RandomAccess.SetLength(_file, Length);
    }

    private void Append(byte[] block, Action<SafeFileHandle> sync)
    {
        try
        {
            RandomAccess.Write(_file, block, Length);
            sync(_file);
        }
        catch (IOException)
        {
            RandomAccess.SetLength(_file, Length);
            throw;
        }

        Add(BlockHead.Read(block)!);
    }

    private IOException Truncated(long end)
    {
        foreach (var block in Blocks.Where(block => block.Offset + block.Head.TotalLength > end)) MarkDamaged(block.Offset);
        return new($"{Path} has been truncated.");
    }

    private static BlockFile OpenAsPermitted(string path)
    {
        try
        {
            return Open(path, FileAccess.ReadWrite);
        }
        catch (Exception failure) when (failure is UnauthorizedAccessException or IOException { HResult: ReadOnlyFileSystem })
        {
            var file = Open(path, FileAccess.Read);
            file.WriteError = failure.Message;
            return file;
        }
    }

    private static BlockFile Open(string path, FileAccess access, string? finalPath = null)
    {
        var handle = RegularFile.OpenHandle(path, FileMode.Open, access, FileShare.ReadWrite | FileShare.Delete);
        var file = new BlockFile(finalPath ?? path, handle);
        file.ReadHeads(RandomAccess.GetLength(handle));
        return file;
    }
}
