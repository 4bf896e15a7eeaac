using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>The files of one input. It notices new, renamed, copied and deleted ones, so that each message is read once.</summary>
/// <param name="options">The settings of the input.</param>
/// <param name="context">The input.</param>
internal sealed partial class FileList(FilesOptions options, InputContext context) : IDisposable
{
    /// <summary>Most files that are followed.</summary>
    public const int FilesMax = FilesOptions.FilesLimit;

    /// <summary>Memory for each of them, in bytes.</summary>
    public const int BytesPerFile = 2048;

    /// <summary>A missing file is forgotten after this time. A file system that was away for a weekend is not read again.</summary>
    private static readonly TimeSpan RemembersMissing = TimeSpan.FromDays(7);

    /// <summary>For so long the end of a file counts as known. It is more than the pause between two looks at a closed file.</summary>
    private static readonly TimeSpan KnowsEnd = TimeSpan.FromSeconds(2);

    private readonly Dictionary<FileIdentity, FollowedFile> _files = [];
    private bool _isOrdered = true;
    private bool _knowsFormerTexts = true;
    private int _spent;

    /// <summary>Gets all files.</summary>
    public IReadOnlyCollection<FollowedFile> Files => _files.Values;

    /// <summary>Gets the texts that were read.</summary>
    public ReadTexts Texts => field ??= new(_files.Values, context.FileGuard);

    /// <summary>Gets the reporter of lost lines.</summary>
    public FileLosses Losses { get; } = new(options.Name, context);

    /// <summary>Gets the paths that are not read.</summary>
    public RefusedFiles Refused { get; } = new(options.Name, context.Logger);

    /// <summary>Gets or sets whether the position has changed since it was saved.</summary>
    public bool HasMoved { get; set; }

    /// <summary>Continues with a saved position.</summary>
    public void Restore(SavedFiles saved)
    {
        foreach (var one in saved.Files)
        {
            var file = new FollowedFile(one.Path, new(one.Device, one.Inode))
            {
                Position = one.Position,
                Beginning = one.Beginning,
                Origin = one.Origin is { } origin ? new(origin) : FileOrigin.Named(one.Path).Next(new(one.Device, one.Inode)),
                Length = one.Position.Offset,
                Modified = one.Modified,
                IsDone = one.IsDone,
                Missing = one.Missing,
                Target = one.Target,
                Owner = one.Owner,
                ChangedAt = context.Time.GetTimestamp(),
                Facts = options.FactsOf(one.Path),
            };
            _files[file.Identity] = file;
        }

        foreach (var text in saved.Former ?? []) Texts.Add(text);
        Losses.Pending.AddRange(saved.Losses ?? []);
        (_isOrdered, _knowsFormerTexts) = (false, saved.Former is not null);
    }

    /// <summary>Returns the position of the input.</summary>
    public SavedFiles Save()
    {
        var isSpent = _files.Values.ToLookup(IsSpent);
        foreach (var file in isSpent[true]) Texts.Add(file);
        var files = isSpent[false].Select(file => new SavedFile(
            file.Path, file.Identity.Device, file.Identity.Inode, file.Position, file.Modified, file.IsDone, file.Missing, file.Target,
            file.Owner, file.Origin.Name, file.Beginning));
        return new(SavedFiles.Current, [.. files], Texts.Former, [.. Losses.Pending]);
    }

    /// <summary>Looks which files there are.</summary>
    /// <param name="isFirst">Whether the input runs for the first time.</param>
    public void Look(bool isFirst)
    {
        var found = List();
        Refused.ForgetOld();
        if (!_isOrdered) Order(found.Keys);
        // New files first, because they look for the file that had their path before.
        var added = AddNew(found, isFirst);
        foreach (var file in _files.Values.ToArray())
        {
            file.Error = null; // It is tried again.
            file.IsListed = found.TryGetValue(file.Identity, out var now);
            if (file.IsListed) Update(file, now.Path, now.Status);
            else if (file.Handle is null) Find(file);
            else if (file.IsDone && !CanGrow(file)) Remove(file);
        }

        foreach (var file in added)
            if (file is { IsRemoved: false, Previous: { } previous }) AddBetween(previous, previous.Modified, file);
        foreach (var history in ArchiveNames.Histories(added))
            for (var i = 1; i < history.Length; i++) history[i].Previous ??= history[i - 1];
        HasMoved |= Losses.ReportDue(_files.Values);
        var spent = _files.Values.Count(IsSpent);
        (HasMoved, _spent, _knowsFormerTexts) = (HasMoved || spent != _spent || !_knowsFormerTexts, spent, true);
    }

    /// <summary>
    /// The file has other contents than before. If it was copied and then emptied, the copy has what was not read yet. It is read first.
    /// </summary>
    public void Restart(FollowedFile file)
    {
        var rest = file.Position.Offset == 0 ? null : FindCopy(file); // Every file would fit at offset 0.
        if (rest is null && !file.IsDone) CountLoss(file, "was truncated or overwritten");
        Texts.AddTruncated(file);
        if (rest?.Previous == file) rest = null;
        file.PassOriginTo(rest?.Position == file.Position ? rest : null);
        (file.Position, file.Beginning, file.Exhausted, HasMoved) = (FilePosition.Start, null, null, true);
        AddBetween(rest, file.Modified, file);
    }

    /// <summary>Ends with a file.</summary>
    public void Remove(FollowedFile file)
    {
        file.Dispose();
        file.IsRemoved = true; // A newer file may wait for it.
        _files.Remove(file.Identity);
        Texts.Add(file);
        HasMoved = true;
    }

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var file in _files.Values) file.Dispose();
    }

    /// <summary>
    /// Returns whether the links in a path may be followed. A refused name must not take the place of another name of the same file. The
    /// name that is in use needs no check here, because each opening checks it.
    /// </summary>
    private bool IsAllowed(string path, FileIdentity identity)
    {
        if (_files.TryGetValue(identity, out var file) && file is { Error: null, Missing: null } && file.Path == path) return true;
        try
        {
            using var opened = FileOpener.Open(path, context.FileGuard);
            return opened is not null && FileStatus.Of(opened)?.Identity == identity;
        }
        catch (RefusedLinkException refusal)
        {
            Refused.AddLink(path, refusal);
            return false;
        }
        catch (IOException)
        {
            return file is null || file.Path == path; // Reading it reports why it cannot be opened.
        }
    }

    /// <summary>Returns whether a file is followed. The system gives the number of a deleted file to a new one.</summary>
    private bool IsKnown(string path, in FileStatus status)
    {
        if (!_files.TryGetValue(status.Identity, out var file)) return false;
        if (file.Missing is null) return true;
        if (file.Position != FilePosition.Start && TryOpen(file, path))
        {
            file.Missing = null; // It is back.
            return true;
        }

        Remove(file);
        return false;
    }

    private FollowedFile Add(in FoundFile found, bool isFirst)
    {
        var (path, pattern, status) = found;
        var file = New(path, pattern, status);
        var isOld = ArchiveNames.HasExtension(path) && !ArchiveNames.HasExtension(pattern);
        var mayBeCopy = isOld && !_knowsFormerTexts;
        if (mayBeCopy) Refused.TellPossibleCopy(path);
        if (!isFirst && !mayBeCopy) ContinueOther(file, status);
        else if ((mayBeCopy || options.From == FirstRead.End) && TryOpen(file, path))
            file.Position = FilePosition.At(file.Handle!, status.Length);
        file.Dispose(); // There can be many. It is opened again for reading.
        _files.Add(file.Identity, file);
        return file;
    }

    private FollowedFile New(string path, string pattern, in FileStatus status) => new(path, status.Identity)
    {
        Pattern = pattern,
        Origin = FileOrigin.Of(path, status),
        Owner = status.Owner,
        Length = status.Length,
        Modified = status.Modified,
        ChangedAt = context.Time.GetTimestamp(),
        Facts = options.FactsOf(path),
    };

    /// <summary>
    /// Lets the restored files of one path wait for each other. The edge may have stopped before it had read a rotated file to its end. An
    /// empty file has no contents by which its copies are recognised, but copies that are newer were made while the edge did not run.
    /// </summary>
    private void Order(IReadOnlyCollection<FileIdentity> listed)
    {
        foreach (var samePath in _files.Values.GroupBy(file => file.Path).ToList())
        {
            FollowedFile? previous = null;
            foreach (var file in samePath.OrderBy(file => listed.Contains(file.Identity)).ThenBy(file => file.Modified))
                (file.Previous, previous) = (previous, file);
            if (previous is { Position: { Offset: 0, Unpacked: null } } empty && listed.Contains(empty.Identity)) AddCopies(empty);
        }

        _isOrdered = true;
    }

    /// <summary>The oldest copy has the lines that were read after the position of the empty file was saved.</summary>
    private void AddCopies(FollowedFile empty)
    {
        var (before, oldest) = (empty.Previous, empty);
        AddBetween(before, empty.Modified + 1, empty);
        while (oldest.Previous != before) oldest = oldest.Previous!;
        if (oldest != empty) empty.PassOriginTo(oldest);
    }

    /// <summary>
    /// Follows the files that had a path for a short time, or while the edge did not run. They were written after the previous file, and
    /// have a name of rotation now.
    /// </summary>
    private void AddBetween(FollowedFile? previous, long since, FollowedFile file)
    {
        if (previous is not null) previous.Exhausted = null; // More can be in it since the last turn.
        var between = Rotated(file, previous?.Owner, status => status.Modified >= since)
            .Where(one => !IsKnown(one.Path, one.Status))
            .OrderBy(one => one.Status.Modified)
            .ToList();
        // The file can be rotated itself since it was listed. Then the newer ones had its path after it.
        var isRotated = FileStatus.Of(file.Path)?.Identity != file.Identity;
        var older = between.Count(one => !isRotated || one.Status.Modified <= file.Modified);
        file.Previous = AddAfter(previous, between.Take(older), file);
        AddAfter(file, between.Skip(older), file);
    }

    /// <summary>Follows rotated files of a log, each after the one before. Returns the last one.</summary>
    private FollowedFile? AddAfter(FollowedFile? previous, IEnumerable<(string Path, FileStatus Status)> rotated, FollowedFile log)
    {
        foreach (var (path, status) in rotated)
        {
            var next = New(log.Path, log.Pattern, status);
            next.Previous = previous;
            if (!TryOpen(next, path)) continue;
            next.Position = Texts.EndOfShortCopy(path, status) ?? next.Position;
            _files.Add(next.Identity, next);
            previous = next;
        }

        return previous;
    }

    /// <summary>
    /// A new file can have the contents of another one: as its copy, or as the same file after its file system has got another number.
    /// </summary>
    private void ContinueOther(FollowedFile file, in FileStatus status)
    {
        foreach (var other in _files.Values)
        {
            if (other.Position.Offset == 0 || other.Position.Offset > file.Length || !CanBeOther(file, other)) continue;
            file.Position = other.Position;
            if (TryOpen(file, file.Path))
            {
                if (other.Path != file.Path) break;
                other.PassOriginTo(file);
                Remove(other);
                break;
            }

            file.Position = FilePosition.Start;
        }

        if (file.Position == FilePosition.Start) file.Position = Texts.EndOfShortCopy(file.Path, status) ?? Texts.PositionIn(file);
        file.Previous = _files.Values.Where(other => other.Path == file.Path).MaxBy(other => other.Modified);
    }

    /// <summary>A new file with the path and the lines of an old one is another file, because a program can write the same again.</summary>
    private static bool CanBeOther(FollowedFile file, FollowedFile other) => other.Path == file.Path
        ? other.Identity.Inode == file.Identity.Inode
        : RotatedName.IsOf(other.Path, file.Path);

    private void Update(FollowedFile file, string path, in FileStatus status)
    {
        if (file.Path != path && file.Handle is null) Texts.Add(file); // It may be deleted, and a compressed file have its number.
        if (file.Path != path) (file.Path, file.Facts) = (path, options.FactsOf(path) with { Years = file.Facts?.Years });
        if (file.Handle is null) file.Measure(status, context.Time);
        file.Missing = null;
    }

    /// <summary>Looks for a file that was renamed or lost its link while it was closed, for example while the edge did not run.</summary>
    private void Find(FollowedFile file)
    {
        if (file.Missing is { } since)
        {
            if (context.Time.GetUtcNow() - since > RemembersMissing) Remove(file);
            return;
        }

        var path = Neighbours(file).Concat(Targets(file))
            .FirstOrDefault(one => FileStatus.Of(one) is { } status && IsSame(file, status) && IsAllowed(one, file.Identity));
        if (path is not null && path != file.Path && TryOpen(file, path)) return;
        if (path == file.Path || file.IsDone)
        {
            Remove(file); // The settings leave it out now, or everything in it was read.
            return;
        }

        (file.Missing, HasMoved) = (context.Time.GetUtcNow(), true);
        CountLoss(file, "has disappeared");
    }

    /// <summary>A file of another user can get the number of a deleted log. It must not be read as that log.</summary>
    private static bool IsSame(FollowedFile file, in FileStatus status) => status.Identity == file.Identity
        && (file.Owner is null || RotatedName.IsOwner(status.Owner, file.Owner, FileStatus.Of(file.Path)?.Owner));

    /// <summary>
    /// A program that does not notice the rotation writes to the old file until the next one. So only the newest rotated file can grow.
    /// </summary>
    private bool CanGrow(FollowedFile file) =>
        FileStatus.Of(file.Handle!) is { IsDeleted: false }
        && !_files.Values.Any(other => !other.IsListed && other.Path == file.Path && other.Modified > file.Modified);

    /// <summary>
    /// Returns whether a rotated file was deleted and read to its end. It is not saved, because the next run could only miss it.
    /// </summary>
    private bool IsSpent(FollowedFile file) =>
        file is { IsListed: false, Handle: { } open }
        && FileStatus.Of(open) is { IsDeleted: true } status && status.Length <= file.Position.Offset
        && _files.Values.Any(other => other.IsListed && other.Path == file.Path);

    private void CountLoss(FollowedFile file, string change)
    {
        // Everything in it was read. That is known only for a short time: while the input waits for the spool, it looks at no file.
        if (file.Exhausted?.Length <= file.Position.Offset && context.Time.GetElapsedTime(file.ExhaustedAt) < KnowsEnd) return;
        Losses.Add(new(file.Path, change, file.Position), Neighbours(file));
    }

    /// <summary>Returns the copy of a file, which is followed from the position in the file. Null if there is none.</summary>
    private FollowedFile? FindCopy(FollowedFile file)
    {
        foreach (var (path, status) in Rotated(file, earlierOwner: null, status => status.Length >= file.Position.Offset))
        {
            var isKnown = IsKnown(path, status);
            var copy = New(file.Path, file.Pattern, status);
            copy.Position = file.Position;
            if (!TryOpen(copy, path)) continue;
            if (isKnown) copy.Dispose(); // The patterns lead to the copy too, and it has a position of its own.
            else _files.Add(copy.Identity, copy);
            return _files[copy.Identity];
        }

        return null;
    }

    /// <summary>Returns the rotated files of a log that meet a condition. Those of other users are refused.</summary>
    private IEnumerable<(string Path, FileStatus Status)> Rotated(FollowedFile file, uint? earlierOwner, Func<FileStatus, bool> fits)
    {
        foreach (var path in Neighbours(file).Where(path => path != file.Path && RotatedName.IsOf(file.Path, path)))
        {
            if (FileStatus.Of(path) is not { } status || !fits(status)) continue;
            if (RotatedName.IsOwner(status.Owner, file.Owner, earlierOwner)) yield return (path, status);
            else if (!_files.ContainsKey(status.Identity)) Refused.AddOwner(path, status.Owner);
        }
    }

    /// <summary>Opens a file, and checks that it has the bytes before its position.</summary>
    private bool TryOpen(FollowedFile file, string path)
    {
        try
        {
            if (file.TryOpen(path, context.FileGuard) && file.Position.Fits(file.Handle!)) return true;
        }
        catch (RefusedLinkException refusal)
        {
            Refused.AddLink(path, refusal);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // This user must not read it, or it is gone.
        }

        file.Dispose();
        return false;
    }

    private static IReadOnlyList<string> Neighbours(FollowedFile file) => FilePattern.Entries(Path.GetDirectoryName(file.Path) ?? "/");

    /// <summary>Returns the path to which the links of a file led, and the names that a rotation gives it.</summary>
    private static IEnumerable<string> Targets(FollowedFile file) => file.Target is { } target
        ? FilePattern.Entries(Path.GetDirectoryName(target) ?? "/").Where(path => RotatedName.IsOf(target, path))
        : [];
}
