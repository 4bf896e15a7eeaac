using Massif.Archive.Blocks;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>Remembers the damaged local blocks across restarts, which the scrub can take days to find. Not thread-safe.</summary>
/// <remarks>A line that is wrong or outdated does no harm: the scrub clears the mark of an intact block.</remarks>
internal sealed class DamagedBlocksFile
{
    private readonly string _path;
    private string[] _lines;

    /// <summary>Reads the file, and marks the blocks that it lists.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public DamagedBlocksFile(string directory, IEnumerable<ArchiveFile> files)
    {
        _path = Path.Combine(directory, "damaged-blocks");
        _lines = File.Exists(_path) ? File.ReadAllLines(_path) : [];
        if (_lines.Length == 0) return;
        var listed = _lines.ToHashSet();
        foreach (var block in files.OfType<BlockFile>().SelectMany(file => file.Blocks).Where(block => listed.Contains(LineOf(block))))
            block.File.MarkDamaged(block.Offset);
    }

    /// <summary>Writes the file, if the damaged blocks have changed.</summary>
    public void Save(IEnumerable<ArchiveBlock> damaged)
    {
        string[] lines = [.. damaged.Where(block => block.File is BlockFile).Select(LineOf)];
        if (lines.SequenceEqual(_lines)) return;
        try
        {
            AtomicFile.Write(_path, string.Join('\n', lines));
            _lines = lines;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The next call tries again. The archive's writer reports the disk, and repairs must go on.
        }
    }

    private static string LineOf(ArchiveBlock block) =>
        FormattableString.Invariant($"{block.Head.First} {block.Head.Last} {block.Head.Check} {block.File.Channel}");
}
