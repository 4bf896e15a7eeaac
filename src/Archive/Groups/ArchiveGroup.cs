using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>What many archives of one core share, so that each needs little memory and few syncs. Thread-safe.</summary>
/// <remarks>What they commit is durable only after <see cref="Sync"/>.</remarks>
/// <param name="directory">An existing directory for the file of their clock.</param>
/// <param name="time">The source of monotonic time.</param>
public sealed class ArchiveGroup(string directory, TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, BlockFile> _unsynced = []; // By the directory of their archive.

    internal BlockCache Cache { get; } = new(BlockCache.DefaultBytes);

    internal PartCache ColdParts { get; } = new();

    internal ExpiryClockFile Clock { get; } = new(Path.Combine(directory, ExpiryClockFile.Name), time);

    internal SparePacker Packer { get; } = new();

    /// <summary>Makes all new blocks durable. The disk has been writing them meanwhile, so the first sync does most of the work.</summary>
    /// <exception cref="IOException">The disk does not take them. The archives must then be opened again.</exception>
    public void Sync()
    {
        using var scope = _gate.EnterScope();
        foreach (var file in _unsynced.Values) file.SyncLast();
        _unsynced.Clear();
    }

    /// <summary>Appends a block. Only the last one of an archive may be unsynced, because only that is checked after a crash.</summary>
    internal void Append(string archive, BlockFile file, byte[] block)
    {
        using var scope = _gate.EnterScope();
        if (_unsynced.Remove(archive, out var earlier)) earlier.SyncLast();
        file.AppendUnsynced(block);
        _unsynced[archive] = file;
    }
}
