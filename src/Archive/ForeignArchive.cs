using Massif.Archive.Blocks;
using Massif.Archive.Copies;

namespace Massif.Archive;

/// <summary>Makes unverified copies from the files of an archive that an intruder may have written. Not thread-safe.</summary>
/// <remarks>It holds no file open, so deleting the directory frees its space at once.</remarks>
public sealed class ForeignArchive
{
    private const int FilesMax = 1 << 18, BlocksMax = 1 << 21, ListBytesMax = 1 << 20, PartBytesMax = 8 * BlockBuilder.BytesMax;

    private readonly ArchiveView _view;
    private long _budget = (long)BlocksMax * BlockHead.Length; // What may still be read or unpacked: for all heads, then for one copy.

    /// <summary>Lists the blocks.</summary>
    /// <param name="directory">The directory.</param>
    /// <param name="mayOpen">Returns whether the entry with a name is a regular file.</param>
    /// <param name="onMalformed">Called with the name of a file that is left out from some block on.</param>
    /// <exception cref="IOException">The directory or its list of channels cannot be used.</exception>
    /// <exception cref="InvalidDataException">It has too many blocks.</exception>
    public ForeignArchive(string directory, Func<string, bool> mayOpen, Action<string> onMalformed)
    {
        var files = new List<ArchiveFile>();
        foreach (var name in Directory.EnumerateFileSystemEntries(directory).Take(FilesMax).Select(path => Path.GetFileName(path)))
        {
            if (!BlockFile.IsName(name) || !mayOpen(name)) continue;
            var file = new ForeignFile(this, Path.Combine(directory, name));
            if (!file.TryList()) onMalformed(name);
            if (!file.Blocks.IsEmpty) files.Add(file);
        }

        var list = new FileInfo(Path.Combine(directory, ChannelStarts.FileName));
        if (list.Exists && (list.Length > ListBytesMax || !mayOpen(list.Name))) throw new IOException($"{list.FullName} is damaged.");
        var next = files.Select(file => file.Last).DefaultIfEmpty().Max() + 1;
        _view = new([.. files.OrderBy(file => file.First)], [], new(directory), (next, next));
    }

    /// <summary>Gets the last position that it claims to have.</summary>
    public ulong Last => _view.Range.Last;

    /// <summary>Copies the end of a span; null if it does not have its last position. Altered bytes can cause any exception.</summary>
    public ArchiveCopy? Copy(ArchiveSpan span)
    {
        _budget = 4 * ArchiveCopy.UnpackedBytesMax;
        return _view.Copy(span);
    }

    private sealed class ForeignFile(ForeignArchive owner, string path) : ArchiveFile(BlockFile.ChannelOf(path))
    {
        public override string Path => path;

        /// <summary>Lists the blocks up to the first implausible head. Returns whether that is the whole file.</summary>
        public bool TryList()
        {
            try
            {
                var end = new FileInfo(path).Length;
                while (Length < end && BlockHead.Read(Read(Length, BlockHead.Length)) is { } head && IsPlausible(head)
                    && Length + head.TotalLength <= end)
                    Add(head);
                return Length == end;
            }
            catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
            {
                return false;
            }
        }

        public override void Read(long offset, Span<byte> bytes)
        {
            Charge(bytes.Length);
            using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
            file.Position = offset;
            file.ReadExactly(bytes);
        }

        public override void Charge(long bytes)
        {
            if ((owner._budget -= bytes) < 0) throw new InvalidDataException($"{path} takes too much work to read");
        }

        private bool IsPlausible(BlockHead head) => head.First > Last && head.First <= head.Last && head.Last < long.MaxValue
            && Math.Max((uint)head.IndexLength, Math.Max((uint)head.BodyLength, (uint)head.UnpackedLength)) <= PartBytesMax
            && (head.UnpackedLength == 0 || head.Version >= BlockHead.ColumnVersion); // No seal covers what level 1 has packed.
    }
}
