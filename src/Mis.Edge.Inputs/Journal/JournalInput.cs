using System.ComponentModel;
using System.Diagnostics;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Journal;

/// <summary>Reads the journal of systemd with the program journalctl.</summary>
/// <remarks>
/// When the journal has changed, journalctl prints what is new and ends. Its option to wait for more would leave out what was written
/// before the last start of the machine; see the decision record 0016.
/// </remarks>
internal sealed partial class JournalInput(JournalOptions options, InputContext context) : IInput
{
    /// <summary>The memory for reading, in bytes.</summary>
    public const int BufferBytes = 64 * 1024;

    private const string Program = "journalctl";
    private static readonly string[] SystemDirectories = ["/var/log/journal", "/run/log/journal"];
    private static readonly EnumerationOptions AllFiles = new() { RecurseSubdirectories = true, IgnoreInaccessible = true };
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly PositionSaver _saver = new(context);
    private readonly InputOrigins _origins = new(options.Name, context);
    private JournalPosition? _position;
    private bool _isRestored;
    private bool _hasMoved;
    private bool _hadNews;
    private bool _isLossTold;
    private (int Files, DateTime Written)? _seen;
    private string _hint = "";
    private long _lost;

    public long Lost => Interlocked.Read(ref _lost);

    private JournalMarks Marks => field ??= new(_origins, context, FindAsync);

    private string Filter => string.Join(' ', Selection());

    public void Open()
    {
        if (_isRestored) return; // After a failed run it goes on where it was.
        using (var version = Start("--version")) version.WaitForExit();
        if (_saver.Read() is { } saved) _position = JournalPosition.Read(saved, _saver.Path);
        _isRestored = true;
    }

    public async Task RunAsync(CancellationToken cancel)
    {
        if (_position is null) await BeginAsync(cancel);
        else _origins.Begin(hasPosition: true, options.From);
        while (!cancel.IsCancellationRequested)
        {
            var now = Look();
            if (now != _seen || _hadNews) await ReadAsync(cancel); // Once more after a change, because the times of files are not exact.
            (_seen, _hadNews) = (now, now != _seen);
            Save();
            await Task.Delay(Pause, context.Time, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (_position is not null) await _saver.EndAsync(_position.Write());
    }

    public void Dispose()
    {
    }

    /// <summary>Returns what changes whenever something is written to the journal.</summary>
    private (int Files, DateTime Written) Look()
    {
        var directories = options.JournalDirectory is { } one ? [one] : SystemDirectories;
        var written = directories.Where(Directory.Exists)
            .SelectMany(directory => Directory.EnumerateFiles(directory, "*.journal*", AllFiles))
            .Select(File.GetLastWriteTimeUtc)
            .ToList();
        return (written.Count, written.Count == 0 ? default : written.Max());
    }

    private void Save()
    {
        if (!_hasMoved || !_saver.IsFree) return;
        _hasMoved = false;
        _saver.Begin(_position!.Write());
    }

    /// <summary>Finds the first position. It is kept before anything is read.</summary>
    private async Task BeginAsync(CancellationToken cancel)
    {
        var last = "";
        if (options.From == FirstRead.End)
            await RunAsync([.. Selection(), "--lines=1"], entry => ValueTask.FromResult((last = entry.Cursor).Length > 0), cancel);
        if (cancel.IsCancellationRequested) return;
        _origins.Begin(hasPosition: false, options.From);
        _position = new(last, Filter);
        await _saver.EndAsync(_position.Write());
    }

    /// <summary>Reads everything after the position.</summary>
    private async Task ReadAsync(CancellationToken cancel)
    {
        var before = _position!;
        // The entry at the position comes first. If it does not, it was deleted, and maybe others too.
        var expectsLast = before.Cursor.Length > 0 && before.Filter == Filter;
        string[] place = before.Cursor.Length == 0 ? [] : [$"{(expectsLast ? "--cursor" : "--after-cursor")}={before.Cursor}"];
        try
        {
            await RunAsync([.. Selection(), .. place], TakeAsync, cancel);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            // The input stops while it verifies a mark, and still saves its position.
        }

        if (expectsLast && !cancel.IsCancellationRequested) CountLoss(before.Cursor, next: "");

        async ValueTask<bool> TakeAsync(JournalEntry entry)
        {
            var isLast = expectsLast && JournalPosition.IsSame(before.Cursor, entry.Cursor);
            if (expectsLast && !isLast) CountLoss(before.Cursor, entry.Cursor);
            expectsLast = false;
            if (isLast) return true;
            var after = new JournalPosition(entry.Cursor, Filter);
            await context.PassAsync(entry.Message, options.Messages.BytesMax, await Marks.NextAsync(after, cancel), entry.Facts);
            (_position, _hasMoved, _isLossTold) = (after, true, false);
            Save();
            return !cancel.IsCancellationRequested;
        }
    }

    /// <summary>Returns the cursor of the first selected entry at or after a cursor; empty if there is none.</summary>
    private async Task<string> FindAsync(string cursor, CancellationToken cancel)
    {
        var found = "";
        await RunAsync([.. Selection(), $"--cursor={cursor}"], TakeFirst, cancel);
        cancel.ThrowIfCancellationRequested();
        return found;

        ValueTask<bool> TakeFirst(JournalEntry entry)
        {
            found = entry.Cursor;
            return ValueTask.FromResult(false);
        }
    }

    private void CountLoss(string cursor, string next)
    {
        var lost = JournalPosition.Between(cursor, next);
        if (lost == 0 || _isLossTold) return;
        // With a selection it is not known how many of them it had.
        if (lost is { } count && options.Units.Count + options.Identifiers.Count == 0) Interlocked.Add(ref _lost, count);
        else context.Gaps.Add(new("an unknown number of journal entries may be lost: the last entry read is no longer in the journal"));
        _isLossTold = true;
        LogLoss(context.Logger, options.Name, cursor);
    }

    private IEnumerable<string> Selection() =>
    [
        .. options.JournalDirectory is { } directory ? [$"--directory={directory}"] : Array.Empty<string>(),
        .. options.Units.Select(unit => $"--unit={unit}"),
        .. options.Identifiers.Select(identifier => $"--identifier={identifier}"),
    ];

    /// <summary>Runs journalctl, and passes on its entries until there are no more or the function returns false.</summary>
    /// <exception cref="IOException">It failed. The supervisor tries again.</exception>
    private async Task RunAsync(IEnumerable<string> arguments, Func<JournalEntry, ValueTask<bool>> take, CancellationToken cancel)
    {
        using var process = Start(["--output=export", $"--output-fields={JournalEntry.Fields}", "--no-pager", .. arguments]);
        using var ending = cancel.Register(process.Kill);
        var errors = process.StandardError.ReadToEndAsync(CancellationToken.None);
        try
        {
            if (!await TakeAllAsync(process.StandardOutput.BaseStream, take)) return;
            await process.WaitForExitAsync(CancellationToken.None);
        }
        finally
        {
            process.Kill(); // Does nothing if it has ended.
        }

        var error = (await errors).Trim();
        if (cancel.IsCancellationRequested) return;
        if (process.ExitCode != 0) throw new IOException($"{Program} exited with code {process.ExitCode}: {error}");
        if (error.Length > 0 && error != _hint) LogHint(context.Logger, options.Name, Program, _hint = error);
    }

    private static async Task<bool> TakeAllAsync(Stream stream, Func<JournalEntry, ValueTask<bool>> take)
    {
        var export = new JournalExport(LongEnvelopes.BytesMax);
        var buffer = new byte[BufferBytes];
        while (await stream.ReadAsync(buffer, CancellationToken.None) is > 0 and var length)
        {
            for (var at = 0; Next(export, buffer.AsSpan(0, length), ref at) is { } entry;)
                if (!await take(entry)) return false;
        }

        return true;
    }

    private static JournalEntry? Next(JournalExport export, ReadOnlySpan<byte> bytes, ref int at)
    {
        var rest = bytes[at..];
        var isEntry = export.TryRead(ref rest, out var fields);
        at = bytes.Length - rest.Length;
        return isEntry ? new(fields!) : null;
    }

    private static Process Start(params IEnumerable<string> arguments)
    {
        var start = new ProcessStartInfo(Program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true };
        start.Environment["LC_ALL"] = "C.UTF-8";
        try
        {
            return Process.Start(start)!;
        }
        catch (Win32Exception missing)
        {
            throw new IOException($"cannot start {Program} (part of systemd): {missing.Message}", missing);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Input}: the last entry read is no longer in the journal, so later entries may be lost: {Cursor}")]
    private static partial void LogLoss(ILogger logger, string input, string cursor);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Input}: {Program} says: {Hint}")]
    private static partial void LogHint(ILogger logger, string input, string program, string hint);
}
