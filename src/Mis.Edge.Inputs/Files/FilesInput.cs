using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>Reads files as they grow, also while they are rotated.</summary>
/// <remarks>
/// It looks at the open files ten times per second, and for new ones every second. Unlike notifications of the system, this works the same
/// for all file systems and any number of files.
/// </remarks>
internal sealed partial class FilesInput : IInput
{
    private const int OpenFilesMax = 512;

    /// <summary>A file waits for at least so many turns, so that a pause of the spool alone does not change the order.</summary>
    private const int WaitsTurns = 64;

    private static readonly TimeSpan PauseBetweenReads = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan PauseBetweenLooks = TimeSpan.FromSeconds(1);

    /// <summary>The lines of one message are written within this time.</summary>
    private static readonly TimeSpan QuietAfter = TimeSpan.FromSeconds(1);

    /// <summary>When a rotated file did not grow for this time, its last line is complete. So is a compressed file.</summary>
    private static readonly TimeSpan FinalAfter = TimeSpan.FromMinutes(1);

    /// <summary>How long the lines after a partial container line wait for its rest.</summary>
    private static readonly TimeSpan WaitsForRest = TimeSpan.FromSeconds(30);

    /// <summary>After this time a file is read beside the one before it, which can be so large that it takes hours.</summary>
    private static readonly TimeSpan WaitsForPrevious = TimeSpan.FromMinutes(1);

    private readonly FilesOptions _options;
    private readonly InputContext _context;
    private readonly FileList _files;
    private readonly FileReader _reader;
    private readonly ArchiveReader _archives;
    private readonly PositionSaver _saver;
    private readonly InputOrigins _origins;
    private bool _isFirst;
    private bool _isRestored;
    private long _failures;

    public FilesInput(FilesOptions options, InputContext context)
    {
        (_options, _context, _origins) = (options, context, new(options.Name, context));
        (_files, _saver) = (new(options, context), new(context));
        (_reader, _archives) = (new(options, context, _origins), new(options, context, _origins, _files.Texts, _files.Losses));
    }

    public IReadOnlyList<InputCounter> Counters =>
    [
        new("massif_listener_skipped_bytes_total", _reader.Skipped),
        new("massif_listener_file_errors_total", Interlocked.Read(ref _failures) + _files.Refused.Denied),
        .. _files.Refused.Counters,
    ];

    public void Open()
    {
        if (!OperatingSystem.IsLinux()) throw new IOException("file inputs require Linux to track files across rotation");
        if (_isRestored) return; // After a failed run it goes on where it was.
        var saved = _saver.Read();
        if (saved is not null) _files.Restore(SavedFiles.Read(saved, _saver.Path));
        (_isFirst, _isRestored) = (saved is null, true);
    }

    public async Task RunAsync(CancellationToken cancel)
    {
        _origins.Begin(hasPosition: !_isFirst, _options.From);
        _files.Look(_isFirst);
        if (_isFirst) await _saver.EndAsync(_files.Save().Write()); // From now on, new files are read from their beginning.
        _isFirst = false;
        var looked = _context.Time.GetTimestamp();
        while (!cancel.IsCancellationRequested)
        {
            if (_context.Time.GetElapsedTime(looked) >= PauseBetweenLooks)
            {
                _files.Look(isFirst: false);
                looked = _context.Time.GetTimestamp();
            }

            var hasMore = false;
            foreach (var file in _files.Files.ToArray()) hasMore |= await TurnAsync(file, cancel);
            if (_files.HasMoved && _saver.IsFree)
            {
                _files.HasMoved = false;
                _saver.Begin(_files.Save().Write());
            }

            if (!hasMore)
                await Task.Delay(PauseBetweenReads, _context.Time, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await _saver.EndAsync(_files.Save().Write());
    }

    public void Dispose()
    {
        _archives.Dispose();
        _files.Dispose();
    }

    /// <summary>Returns what is known about the end of a file that can still grow.</summary>
    public static FileEnd EndOf(FollowedFile file, LineRule? lines, TimeProvider time)
    {
        var waited = file.AwaitsRestSince is { } since ? time.GetElapsedTime(since) : TimeSpan.Zero;
        return waited >= WaitsForRest ? FileEnd.Overdue
            : lines is not null && time.GetElapsedTime(file.ChangedAt) >= QuietAfter ? FileEnd.Quiet
            : lines is not null && waited >= QuietAfter ? FileEnd.StreamQuiet
            : FileEnd.Open;
    }

    /// <summary>Lets one file have its turn. Returns whether it has more to read now.</summary>
    private async Task<bool> TurnAsync(FollowedFile file, CancellationToken cancel)
    {
        if (file.Missing is not null || file.Error is not null || Waits(file)) return false;
        (file.Previous, file.Waited) = (null, default);
        try
        {
            return HasNews(file, out var end) && await ReadAsync(file, end, cancel);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            file.Dispose();
            file.Error = failure.Message;
            Interlocked.Increment(ref _failures);
            if (!file.IsReported) LogFailure(_context.Logger, _options.Name, file.Path, failure.Message);
            file.IsReported = true;
            return false;
        }
    }

    /// <summary>Returns whether a file leaves this turn to the one that had its path before.</summary>
    private bool Waits(FollowedFile file)
    {
        if (file.Previous is not { IsAtEnd: false } previous) return false;
        if (!file.IsListed && previous.Previous is not null) return true; // Else all rotated files would end their wait at once.
        file.Waited = (file.Waited.Turns + 1, file.Waited.Turns == 0 ? _context.Time.GetTimestamp() : file.Waited.Since);
        if (file.Waited.Turns <= WaitsTurns || _context.Time.GetElapsedTime(file.Waited.Since) < WaitsForPrevious) return true;
        LogOvertakes(_context.Logger, _options.Name, file.Path.ReplaceLineEndings(" "));
        return false;
    }

    private bool HasNews(FollowedFile file, out FileEnd end)
    {
        if (file.Handle is { } open) file.Measure(FileStatus.Of(open) ?? throw new IOException("cannot stat the file"), _context.Time);
        var isFinal = !file.IsListed && _context.Time.GetElapsedTime(file.ChangedAt) >= FinalAfter;
        end = isFinal ? FileEnd.Final : EndOf(file, _options.Lines, _context.Time);
        if (file.Form.IsArchive && !IsReady(file)) return false;
        if (file.IsUnfinished && !MayGrow(file)) file.Exhausted = null;
        if (file.Exhausted == (file.Length, end) && file.ReadStamp == file.Stamp && end != FileEnd.Overdue) return false;
        if (file.Handle is not null || file.TryOpen(file.Path, _context.FileGuard)) return true;
        return false; // It was renamed. The next look finds it.
    }

    /// <summary>A compressed file that is still being written would look truncated.</summary>
    private bool IsReady(FollowedFile archive) =>
        _context.Time.GetElapsedTime(archive.ChangedAt) >= QuietAfter && !_archives.IsBusyFor(archive);

    private bool MayGrow(FollowedFile archive) => _context.Time.GetElapsedTime(archive.ChangedAt) < FinalAfter;

    private async Task<ReadResult> ReadArchiveAsync(FollowedFile file, CancellationToken cancel)
    {
        try
        {
            var isUnchanged = file.Exhausted?.Length == file.Length && file.ReadStamp.Changed == file.Stamp.Changed;
            return isUnchanged ? ReadResult.AtEnd : await _archives.ReadAsync(file, MayGrow(file), cancel);
        }
        catch (LogFileException broken)
        {
            // It is read again when it changes, for example when an interrupted copy is completed.
            Interlocked.Increment(ref _failures);
            LogFailure(_context.Logger, _options.Name, file.Path.ReplaceLineEndings(" "), $"it {broken.Reason}");
            _context.Gaps.Add(InputGap.OfFile(file.Path, $"it {broken.Reason}"));
            return ReadResult.AtEnd;
        }
    }

    private async Task<bool> ReadAsync(FollowedFile file, FileEnd end, CancellationToken cancel)
    {
        _reader.Examine(file);
        if (file.Form.IsArchive && !IsReady(file))
        {
            if (file.IsListed && _files.Files.Count > OpenFilesMax) file.Dispose();
            return false;
        }

        var (length, before, written) = (file.Length, file.Position, FileStatus.Of(file.Handle!)?.Modified);
        if (file.Facts is { } facts && facts.WrittenUntil != written) file.Facts = facts with { WrittenUntil = written };
        var began = _context.Time.GetTimestamp(); // The reader can wait for the spool after it has read.
        var result = file.Form.IsArchive ? await ReadArchiveAsync(file, cancel) : await _reader.ReadAsync(file, end, cancel);
        _files.HasMoved |= file.Position != before;
        if (result == ReadResult.OtherContents)
        {
            _files.Restart(file);
            return true;
        }

        file.NoteBeginning(before);
        (file.IsReported, file.ReadStamp) = (false, file.Stamp);
        // A touch must not change the order of the rotated files.
        if (file.Exhausted?.Length != length || file.Position != before) file.Modified = written ?? file.Modified;
        file.Exhausted = result == ReadResult.AtEnd ? (length, end) : null;
        if (result == ReadResult.More) return true;
        file.ExhaustedAt = began;
        // Rotation deletes old compressed files, and none of their lines are lost then.
        var isDone = end == FileEnd.Final || (file.Form is { IsArchive: true, IsEvtx: false } && file.Position.Offset == length);
        (_files.HasMoved, file.IsDone) = (_files.HasMoved || file.IsDone != isDone, isDone);
        if (file.IsListed && _files.Files.Count > OpenFilesMax) file.Dispose();
        return false;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Input}: cannot read {File}: {Reason}")]
    private static partial void LogFailure(ILogger logger, string input, string file, string reason);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Input}: still reading a rotated copy of {File}. Newer lines are read in parallel and will arrive out of order")]
    private static partial void LogOvertakes(ILogger logger, string input, string file);
}
