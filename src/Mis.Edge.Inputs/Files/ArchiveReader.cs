using Massif.Get.Tables;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;
using Microsoft.Win32.SafeHandles;

namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>Reads the compressed files of an input, one at a time, because a decoder can need 128 MiB.</summary>
/// <remarks>
/// Compressed data cannot be entered in the middle. So the offset stays at its start until it is read completely, and the position
/// counts the messages. After a restart they are decompressed again and skipped. So are those of an EVTX file after each change.
/// A new file is first compared with the texts that were read, and only what follows them is passed on.
/// </remarks>
/// <param name="options">The settings of the input.</param>
/// <param name="context">The input.</param>
/// <param name="origins">Those of the input.</param>
/// <param name="texts">Those that the input has read.</param>
/// <param name="losses">Those of the input.</param>
internal sealed class ArchiveReader(FilesOptions options, InputContext context, InputOrigins origins, ReadTexts texts, FileLosses losses)
    : IDisposable
{
    private FollowedFile? _file;
    private FileRange? _range;
    private CopyScan? _scan;
    private LogStream? _rest; // The text after _from.
    private LineReader? _lines;
    private FilePosition? _from;
    private FilePosition? _textEnd;
    private long _taken;
    private UInt128 _origin;

    /// <summary>Returns whether a file has to wait for another one.</summary>
    public bool IsBusyFor(FollowedFile file) => _file != file && _file is { Missing: null } && _range is { Handle.IsClosed: false };

    /// <summary>Passes on the messages of one buffer of text.</summary>
    /// <param name="file">The file.</param>
    /// <param name="mayGrow">Whether it may still be written. If it ends early, it is then only marked as unfinished.</param>
    /// <param name="cancel">Ends the turn after the present message.</param>
    /// <exception cref="IOException">The file cannot be read. The position is after the last message that was passed on.</exception>
    public async Task<ReadResult> ReadAsync(FollowedFile file, bool mayGrow, CancellationToken cancel)
    {
        var result = ReadResult.AtEnd;
        file.IsUnfinished = false;
        try
        {
            var fits = file.Form.IsEvtx || file.Position.Fits(file.Handle!);
            return result = fits ? await TakeAsync(file, mayGrow, cancel) : ReadResult.OtherContents;
        }
        catch (LogFileException broken) when (broken.IsTruncated && mayGrow)
        {
            file.IsUnfinished = true;
            return ReadResult.AtEnd;
        }
        finally
        {
            if (result != ReadResult.More) Dispose();
        }
    }

    /// <summary>Releases the decoder. The next read creates a new one.</summary>
    public void Dispose()
    {
        _lines?.Dispose();
        _rest?.Dispose();
        _scan?.Dispose();
        _range?.Dispose();
        (_file, _range, _scan, _rest, _lines, _from, _textEnd, _taken) = (null, null, null, null, null, null, null, 0);
    }

    private async Task<ReadResult> TakeAsync(FollowedFile file, bool mayGrow, CancellationToken cancel)
    {
        if (_file != file || _range?.Handle != file.Handle)
        {
            Dispose();
            var isReread = file.Form.IsEvtx && (file.Position.Unpacked is not null || file.Position.Offset != file.Length);
            (_file, _range) = (file, new(file.Handle!, isReread ? 0 : file.Position.Offset));
            if (!file.Form.IsEvtx && file.Position is { Offset: 0, Unpacked: null }) _scan = new(Decompress(file), texts.Positions);
            else OpenLines(file, file.Position.Unpacked?.From);
        }

        if (_scan is not null) return Scan(file, _scan, mayGrow);
        var (lines, saved, last) = (_lines!, file.Position.Unpacked, default(byte[]));
        var count = saved?.Messages ?? 0;
        try
        {
            while (!cancel.IsCancellationRequested && lines.TryTake(out var line))
            {
                if (++_taken == saved?.Messages && FilePosition.MarkOf(line.Span) != saved.Mark) return ReadResult.OtherContents;
                if (_taken <= count) continue;
                var message = line.ToArray();
                await context.Sink.MarkedMessage(context.Number, message, new(_origin, _taken), file.Facts);
                (count, last) = (_taken, message);
            }
        }
        finally
        {
            if (last is not null) file.Position = file.Position with { Unpacked = new(count, FilePosition.MarkOf(last)) { From = _from } };
        }

        if (cancel.IsCancellationRequested) return ReadResult.More;
        if (!lines.HasEnded)
        {
            lines.Fill();
            return ReadResult.More;
        }

        if (_taken < count) return ReadResult.OtherContents;
        if (_textEnd is { } read) texts.AddCompressed(file, read);
        var isEvtx = file.Form.IsEvtx && lines.IsEvtx;
        var end = FilePosition.At(file.Handle!, _range!.Position); // Appended members begin here.
        file.Position = end with { Skips = false, Unpacked = isEvtx ? file.Position.Unpacked ?? new(0, "") : null };
        return ReadResult.AtEnd;
    }

    private LogStream Decompress(FollowedFile file) => new(_range!, file.Path) { OnlyDecompresses = true };

    private ReadResult Scan(FollowedFile file, CopyScan scan, bool mayGrow)
    {
        if (!scan.Continue()) return ReadResult.More;
        losses.Cancel(file.Path, scan.Fitting);
        file.IsUnfinished = scan.IsTruncated && mayGrow;
        if (file.IsUnfinished) return ReadResult.AtEnd;
        var isCopy = scan.End.Offset > 0 ? WasRead(file, scan) : !scan.IsBroken || IsBeingCompressed(file);
        if (isCopy && scan.IsBroken && IsBeingCompressed(file)) return ReadResult.AtEnd; // It is compared again when it has grown.
        if (isCopy && !scan.IsBroken)
        {
            texts.AddCompressed(file, scan.End);
            file.Position = FilePosition.At(file.Handle!, _range!.Position) with { Skips = false };
            return ReadResult.AtEnd;
        }

        scan.Dispose();
        (_scan, _textEnd, _range!.Position) = (null, scan.IsBroken ? null : scan.End, 0);
        OpenLines(file, isCopy ? scan.End with { Skips = true } : scan.Known.Offset > 0 ? scan.Known : null);
        return ReadResult.More;
    }

    /// <summary>A text that continues a known one has new lines, even if it begins like a longer one.</summary>
    private bool WasRead(FollowedFile file, CopyScan scan) => texts.Covers(file, scan.End)
        || (scan.Known.Offset == 0 && texts.IsShortCopy(ArchiveNames.PlainOf(file.Path), scan.End.Offset, scan.Beginning));

    private static bool IsBeingCompressed(FollowedFile file) =>
        ArchiveNames.PlainOf(file.Path) is var plain && plain != file.Path && File.Exists(plain);

    private void OpenLines(FollowedFile file, FilePosition? from)
    {
        (_from, _origin) = (from, OriginOf(file, from));
        if (from is not { } start)
        {
            _lines = new(_range!, options.Messages.BytesMax, file.Path, options.Lines);
            return;
        }

        _rest = Decompress(file);
        var bytes = new byte[Math.Min(start.Offset, TableReader.MaxHeaderBytes)];
        var read = _rest.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        var table = TableReader.After(bytes.AsMemory(0, read));
        for (var left = start.Offset - read; left > 0 && read > 0; left -= read)
            read = _rest.Read(bytes, 0, (int)Math.Min(left, bytes.Length));
        var isInLine = start.Skips && bytes.AsSpan(0, read) is not [.., (byte)'\n' or 0];
        var place = new LogPlace(0, isInLine, start.Joined, start.Envelope);
        _lines = new(_rest, options.Messages.BytesMax, file.Path, options.Lines, place) { Table = table };
    }

    /// <summary>The marks count messages, so each change of the file or of the way it is split needs another origin.</summary>
    private UInt128 OriginOf(FollowedFile file, FilePosition? from)
    {
        var status = FileStatus.Of(file.Handle!) ?? throw new IOException("cannot stat the file");
        var end = FilePosition.At(file.Handle!, status.Length);
        return origins.Of(FormattableString.Invariant(
            $"{file.Origin.Name} {file.Position.Offset} {end.Offset} {end.Mark} {status.Modified} {options.Lines}{from?.Offset}"));
    }

    private sealed class FileRange(SafeFileHandle handle, long offset) : ReadOnlyStream
    {
        public SafeFileHandle Handle => handle;

        public override bool CanSeek => true;

        public override long Position { get; set; } = offset;

        public override int Read(Span<byte> buffer)
        {
            var read = RandomAccess.Read(handle, buffer, Position);
            Position += read;
            return read;
        }
    }
}
