using System.Text.RegularExpressions;
using Massif.Mis.Edge.Inputs.Files;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Kubernetes;

/// <summary>The parts of the path NAMESPACE_POD_UID/CONTAINER/N.log.</summary>
internal sealed record LogName(string Namespace, string Pod, string Uid, string Container)
{
    public string Key { get; } = $"{Namespace}/{Pod}";

    public static LogName? Of(string path) =>
        path.Split('/') is [.., var folder, var container, _] && folder.Split('_') is [var space, var pod, var uid]
            ? new(space, pod, uid, container)
            : null;
}

/// <summary>The ID of the latest file that was opened, the position in it, and the IDs of the files that were read completely.</summary>
internal sealed record PodLogPosition(string? Id, FilePosition At, string[] Done);

/// <summary>Reads the files of one run of a container in order: the rotated ones, and then N.log.</summary>
/// <remarks>A file's ID is the hash of its first line, which has a timestamp. Unlike the inode, it survives compression.</remarks>
internal sealed partial class PodLog(string path, LogName name, KubernetesOptions options, InputContext context) : IDisposable
{
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(1), MetadataTimeout = TimeSpan.FromSeconds(5);

    private readonly long _created = context.Time.GetTimestamp();
    private FollowedFile? _file, _successor; // The latter is the empty live file after a rotation.
    private FileStatus? _empty;
    private Pod? _pod;
    private bool _isReplaced, _needsArchive, _isUnread;

    public PodLogPosition Position { get; set; } = new(null, FilePosition.Start, []);

    public bool SkipsExisting { get; set; }

    public bool IsGone { get; private set; }

    public bool HasArchive => _needsArchive && _file is not null;

    public void Notice(string file) => _isUnread |= !SkipsExisting && Position is { Id: null, Done: [] } && FileStatus.Of(file)?.Length > 0;

    /// <summary>Reads one buffer, and returns whether there is more.</summary>
    public async Task<bool> ReadAsync(FileReader reader, PodCache? pods, bool mayDecompress, CancellationToken cancel)
    {
        var live = FileStatus.Of(path);
        if (_file is null && (live is null || live != _empty) && (mayDecompress || !_needsArchive)) Open(live, mayDecompress);
        if (_file is not { } file) return false;
        var pod = pods?.Find(name) ?? _pod;
        if (pod is null && pods is { Error: null } && context.Time.GetElapsedTime(_created) < MetadataTimeout) return false;
        pods?.Node ??= pod?.Node;
        if (file.Facts is null || !ReferenceEquals(pod, _pod)) (_pod, file.Facts) = (pod, options.FactsOf(name, pod, pods?.Node));

        var status = FileStatus.Of(file.Handle!) ?? throw new IOException("cannot stat the file");
        file.Measure(status, context.Time);
        // The runtime writes to a rotated file until just after it has created the next one.
        var isReplaced = status.IsDeleted || (live is not null && live.Value.Identity != file.Identity);
        if (isReplaced != _isReplaced) (_isReplaced, file.ChangedAt) = (isReplaced, context.Time.GetTimestamp());
        var isFinal = HasArchive || (isReplaced && context.Time.GetElapsedTime(file.ChangedAt) >= Settling);
        var end = isFinal ? FileEnd.Final : FilesInput.EndOf(file, options.Common.Lines, context.Time);
        if (file.Exhausted == (file.Length, end) && end != FileEnd.Overdue) return false;
        var result = await reader.ReadAsync(file, end, cancel);
        (Position, file.Exhausted) = (Position with { At = file.Position }, result == ReadResult.AtEnd ? (file.Length, end) : null);
        if (result == ReadResult.More || (result == ReadResult.AtEnd && !isFinal)) return result == ReadResult.More;

        if (result == ReadResult.OtherContents) Report("it was truncated or overwritten");
        var wasLast = FileOpener.PathOf(file.Handle!)?.EndsWith(".log (deleted)", StringComparison.Ordinal) == true;
        Position = result == ReadResult.OtherContents || wasLast
            ? new(null, FilePosition.Start, Position.Done)
            : Position with { Done = [.. Position.Done, Position.Id!] };
        Dispose();
        return true;
    }

    public void Dispose()
    {
        _file?.Dispose();
        _successor?.Dispose();
        (_file, _successor, _needsArchive) = (null, null, false);
    }

    [GeneratedRegex(@"\.log(\.(\d{8}-\d{6}|(?<age>\d+))(\.gz)?)?\z")]
    public static partial Regex Suffix();

    private FileStream Read(string file) =>
        new(FileOpener.Open(file, context.FileGuard) ?? throw new IOException("not a file"), FileAccess.Read);

    private string? IdOf(string file)
    {
        using var stream = Read(file);
        using var text = LineReader.OpenText(stream, file);
        try
        {
            Span<byte> head = stackalloc byte[1024];
            var length = text.ReadAtLeast(head, head.Length, throwOnEndOfStream: false);
            var line = head[..length].IndexOf((byte)'\n') + 1;
            return line > 0 || length == head.Length ? FilePosition.MarkOf(head[..(line > 0 ? line : length)]) : null;
        }
        catch (LogFileException)
        {
            return Path.GetFileName(file); // Reading it reports the damage.
        }
    }

    private void Open(FileStatus? live, bool mayDecompress)
    {
        // With Docker, N.log is a link, and the rotated files are beside its target.
        var target = new FileInfo(path).LinkTarget is { } link ? Path.GetFullPath(link, Path.GetDirectoryName(path)!) : path;
        var folder = Path.GetDirectoryName(target);
        if (live is null && EntryStatus.IsDenied(path)) throw new IOException("Permission denied");
        var files = (Directory.Exists(folder) ? Directory.GetFiles(folder, Path.GetFileName(target) + ".*") : [])
            .Where(file => file != target && Suffix().IsMatch(file))
            .OrderByDescending(file => Suffix().Match(file).Groups["age"].Value.PadLeft(9), StringComparer.Ordinal)
            .ThenBy(file => file, StringComparer.Ordinal).Concat(live is null ? [] : [path])
            .Select(file => (Path: file, Status: FileStatus.Of(file), Id: IdOf(file))).Where(file => file.Id is not null).ToList();
        if (FileStatus.Of(path)?.Identity != live?.Identity) return; // It was rotated meanwhile.
        var (id, at, done) = Position;
        done = [.. files.Where(file => file.Path != path && (SkipsExisting || done.Contains(file.Id))).Select(file => file.Id!)];
        if (id is not null && !files.Exists(file => file.Id == id))
        {
            var after = _successor is null ? null : FileStatus.Of(_successor.Handle!);
            if (after is not { } one || (one.Length > 0 && one.Identity != live?.Identity))
                Report("it was deleted before it was read to the end");
            id = null;
        }

        var next = files.Where(file => !done.Contains(file.Id)).OrderBy(file => file.Id != id).FirstOrDefault();
        Position = next.Id is null || next.Id == id ? new(id, at, done) : new(next.Id, FilePosition.Start, done);
        (IsGone, _empty) = (live is null && files.Count == 0, next.Id is null ? live : null);
        if (IsGone && _isUnread) Report("it was deleted before it was read");
        _isUnread &= next.Id is null;
        Dispose();
        if (id is not null && _empty is { } empty) _successor = Follow(path, empty);
        _needsArchive = next.Id is not null && ArchiveNames.HasExtension(next.Path);
        if (next.Status is { } status && (mayDecompress || !_needsArchive))
            _file = _needsArchive ? Decompress(next.Path) : Follow(next.Path, status);
        if (SkipsExisting && _file is not null) Position = Position with { At = FilePosition.At(_file.Handle!, next.Status!.Value.Length) };
        _file?.Position = Position.At;
        SkipsExisting = false;
    }

    private FollowedFile? Follow(string at, FileStatus status) =>
        new FollowedFile(path, status.Identity) { Origin = FileOrigin.Named($"{path} {Position.Id}") } is var file
            && file.TryOpen(at, _needsArchive ? null : context.FileGuard) ? file : null;

    // A temporary copy has the offsets that the file had before its compression.
    private FollowedFile? Decompress(string archive)
    {
        var temporary = Path.Combine(Directory.CreateDirectory(context.StateDirectory).FullName, "decompressed.new");
        using var copy = File.Create(temporary, 1, FileOptions.DeleteOnClose);
        using var stream = Read(archive);
        using var text = LineReader.OpenText(stream, archive);
        try
        {
            text.CopyTo(copy);
        }
        catch (LogFileException damage)
        {
            Report($"{Path.GetFileName(archive)} {damage.Reason}");
        }

        return Follow(temporary, FileStatus.Of(copy.SafeFileHandle)!.Value);
    }

    private void Report(string reason)
    {
        var gap = InputGap.OfFile(path, reason);
        context.Gaps.Add(gap);
        KubernetesInput.LogFailure(context.Logger, options.Name, gap.Text);
    }
}
