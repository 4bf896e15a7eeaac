using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>A text that was read.</summary>
/// <param name="End">How far, with the hash of the bytes before that.</param>
/// <param name="WasCompressed">Whether it is the decompressed text of a file.</param>
/// <param name="Log">The path of its file, if that was truncated.</param>
/// <param name="Beginning">Its <see cref="TextBeginning"/>, if its file was truncated.</param>
internal sealed record ReadText(FilePosition End, bool WasCompressed, string? Log = null, string? Beginning = null);

/// <summary>The texts that an input has read, by which it recognizes their copies. Names are reused, so they tell nothing.</summary>
/// <param name="files">The files that the input follows.</param>
/// <param name="guard">The <see cref="InputContext.FileGuard"/>.</param>
internal sealed class ReadTexts(IReadOnlyCollection<FollowedFile> files, Func<string, string?>? guard)
{
    /// <summary>It remembers this many former texts, and one more for each file, because all logs can be rotated at once.</summary>
    private const int FormerMin = 256;

    private readonly List<ReadText> _former = [];

    /// <summary>Gets those that no file has any more, or only in compressed form. The oldest comes first.</summary>
    public IReadOnlyList<ReadText> Former => _former;

    /// <summary>Gets the positions in all of them.</summary>
    public IEnumerable<FilePosition> Positions =>
        files.Where(IsPlain).Select(file => file.Position).Concat(_former.Select(one => one.End));

    /// <summary>Remembers the text of a file that has other contents now.</summary>
    public void AddTruncated(FollowedFile file)
    {
        if (IsPlain(file)) Add(TruncatedTextOf(file));
    }

    /// <summary>Remembers the text of a file that is gone.</summary>
    public void Add(FollowedFile file)
    {
        if (IsPlain(file)) Add(new ReadText(file.Position, WasCompressed: false));
    }

    /// <summary>Remembers the text of a rotated log. Other compressed files come by the thousand, and would displace it.</summary>
    public void AddCompressed(FollowedFile archive, FilePosition end)
    {
        if (ArchiveNames.LogOf(archive.Path) != ArchiveNames.PlainOf(archive.Path)) Add(new ReadText(end, WasCompressed: true));
    }

    /// <summary>Remembers a text.</summary>
    public void Add(ReadText text)
    {
        if (text.End.Offset == 0) return;
        _former.Remove(text);
        _former.Add(text);
        _former.RemoveRange(0, Math.Max(0, _former.Count - FormerMin - files.Count));
    }

    /// <summary>Returns whether the text of a compressed file was read, or will be read from an uncompressed file.</summary>
    /// <param name="archive">The compressed file.</param>
    /// <param name="end">The end of its text.</param>
    public bool Covers(FollowedFile archive, FilePosition end)
    {
        if (_former.Exists(one => (one.End.Offset, one.End.Mark) == (end.Offset, end.Mark))) return true;
        var stem = ArchiveNames.StemOf(archive.Path);
        return files.Any(other => other != archive && other.Missing is null && (IsPlain(other) || other.Form.IsEvtx)
            && (other.Handle is { } open ? end.Fits(open) : other.Path.StartsWith(stem, StringComparison.Ordinal) && Has(other, end)));
    }

    /// <summary>Returns how far a new file was read before it was decompressed; the start if it is no such file.</summary>
    public FilePosition PositionIn(FollowedFile file) => IsPlain(file) && ArchiveNames.LogOf(file.Path) != file.Path
        ? _former.FindLast(one => one.WasCompressed && one.End.Offset == file.Length && Has(file, one.End))?.End ?? FilePosition.Start
        : FilePosition.Start;

    /// <summary>Returns whether a text is a copy of a log that was read further, between the two steps of <c>copytruncate</c>.</summary>
    /// <param name="path">Where the text is, without the extension of a compressed file.</param>
    /// <param name="length">Its length.</param>
    /// <param name="beginning">Its <see cref="TextBeginning"/>.</param>
    public bool IsShortCopy(string path, long length, string beginning) =>
        beginning != "" && LongerThan(path, length).Any(one => one.Beginning!.StartsWith(beginning, StringComparison.Ordinal));

    /// <summary>Returns the end of an uncompressed file for which <see cref="IsShortCopy"/> holds; null for any other.</summary>
    public FilePosition? EndOfShortCopy(string path, in FileStatus status)
    {
        if (!LongerThan(path, status.Length).Any()) return null;
        try
        {
            using var opened = FileOpener.Open(path, guard);
            if (opened is null || FileStatus.Of(opened)?.Identity != status.Identity) return null;
            var isCopy = IsShortCopy(path, status.Length, TextBeginning.Of(opened, status.Length));
            return isCopy ? FilePosition.At(opened, status.Length) : null;
        }
        catch (IOException)
        {
            return null; // Reading it reports why.
        }
    }

    private static ReadText TruncatedTextOf(FollowedFile file) => new(file.Position, WasCompressed: false, file.Path, file.Beginning);

    /// <summary>Returns the longer texts of the log of a rotated file. The log may not be truncated yet, but it was not renamed.</summary>
    private IEnumerable<ReadText> LongerThan(string path, long length) => files
        .Where(file => RotatedName.IsOf(file.Path, path) && FileStatus.Of(file.Path)?.Identity == file.Identity)
        .Select(TruncatedTextOf).Concat(_former)
        .Where(one => one.End.Offset > length && one.Beginning is not null && one.Log != path && RotatedName.IsOf(one.Log, path));

    private static bool IsPlain(FollowedFile file) => !file.Form.IsArchive && !ArchiveNames.HasExtension(file.Path);

    private bool Has(FollowedFile file, FilePosition end)
    {
        try
        {
            using var opened = FileOpener.Open(file.Path, guard);
            return opened is not null && FileStatus.Of(opened)?.Identity == file.Identity && end.Fits(opened);
        }
        catch (IOException)
        {
            return false; // Reading it reports why.
        }
    }
}
