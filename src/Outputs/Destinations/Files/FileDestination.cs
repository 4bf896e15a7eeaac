using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Massif.Storage;

namespace Massif.Outputs.Destinations.Files;

/// <summary>
/// Writes one record a line, or frames of packed lines. After a crash it compares what stands behind the last mark with what comes again,
/// so every record stands in the file once. A gateway that lost its marks looks up the first record in the file.
/// </summary>
/// <remarks>
/// The mark is the number of the file since the output began, its length, and a hash of the path: a mark of another file must not cut this
/// one. Full files get their number behind the name: <c>events.jsonl.7</c>. The last full file always stays: it shows that a new file was
/// begun after a mark.
/// </remarks>
internal sealed class FileDestination(FileDestinationOptions options) : IDestination
{
    private const int MarkBytes = 24;

    private const UnixFileMode FolderMode =
        UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute | UnixFileMode.GroupRead | UnixFileMode.GroupExecute;
    private const int NewFilesMax = 1_000; // After a mark. What can come again fits into fewer; others may use higher numbers, as dates.

    private readonly byte[] _pathHash = SHA256.HashData(Encoding.UTF8.GetBytes(options.Path))[..8];
    private readonly RecordPacker? _packer = options.Packs ? new() : null;
    private FileStream? _file;
    private long _number;
    private long _length; // Of what is durable.
    private bool _isOpened; // Since then number and length are known, also without a mark.
    private RepeatedRecords? _repeated; // Null when no record can come that stands in the file.

    private string Folder => Path.GetDirectoryName(options.Path)!;

    /// <inheritdoc />
    public Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel)
    {
        var isMine = mark.Length == MarkBytes && mark.Span[16..].SequenceEqual(_pathHash);
        if (isMine)
        {
            _number = BinaryPrimitives.ReadInt64LittleEndian(mark.Span);
            _length = BinaryPrimitives.ReadInt64LittleEndian(mark.Span[8..]);
        }

        var isFirst = !isMine && !_isOpened;
        return Try(() =>
        {
            _file?.Dispose();
            _file = null;
            // Security events are not for every user of the machine.
            if (OperatingSystem.IsWindows()) Directory.CreateDirectory(Folder);
            else Directory.CreateDirectory(Folder, FolderMode);
            if (isFirst) _number = NextNumber();
            else RemoveNewerFiles();
            _file = Path.Exists(options.Path) ? OpenExisting() : Create();
            if (isFirst)
            {
                // Another output wrote it, or a gateway that was replaced: it is continued, if it has the same form.
                if (_file.Length > 0 && RecordPacker.IsPacked(_file.SafeFileHandle) != options.Packs) Rotate();
                _length = EndOfWhole(from: 0);
                _repeated = _length > 0 ? new(_length, isPacked: options.Packs) : null;
            }
            else if (_file.Length > _length && EndOfWhole(_length) is var end && end > _length)
            {
                // Kept, because the mark can be that of an old copy, and the cores may have deleted what was written since.
                (_repeated, _length) = (new(end, options.Packs, from: _length), end);
            }

            if (_file.Length > _length) _file.SetLength(_length);
            else _length = _file.Length; // Somebody has emptied or replaced it.
            _file.Position = _length;
            DirectoryEntries.Sync(Folder);
            _isOpened = true;
        });
    }

    /// <inheritdoc />
    public async Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel)
    {
        if (_file is null) throw new DestinationException($"{options.Path} is not open.");
        var block = RecordBlock.Of(records);
        if (_packer is not null) block = _packer.Pack(block);
        var known = 0;
        await Try(() => known = _repeated?.CountIn(block, _file.SafeFileHandle) ?? 0);
        if (known == block.Count)
            return _repeated!.IsSure ? Marked(_repeated.End) : WriteResult.Taken; // No mark yet: after a crash the file is compared again.
        // What differs from here on is the end of an attempt that failed, or follows a gap that the cores have now.
        if (_repeated is { IsSure: true } && !IsGap(block[known])) _length = _repeated.End;
        var rest = block.Lines[block.Take(known).Sum(record => record.Bytes.Length + (options.Packs ? 0 : 1))..];
        await Try(() =>
        {
            if (_length >= options.RotateMebibytes * 1024L * 1024) Rotate();
            if (_file.Length > _length) _file.SetLength(_length); // An attempt that failed may have written a part.
            RandomAccess.Write(_file.SafeFileHandle, rest.Span, _length);
            _file.SafeFileHandle.Sync();
            _length += rest.Length;
            _repeated = null;
        });
        return Marked(_length);
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync()
    {
        _packer?.Dispose();
        return _file?.DisposeAsync() ?? default;
    }

    private static bool IsGap(in OutputRecord record) => record.Id.ToString().StartsWith("gap/", StringComparison.Ordinal);

    /// <summary>Returns the end of the last whole line or frame, because a crash can leave a part of one.</summary>
    /// <param name="from">Where a line or frame begins.</param>
    private long EndOfWhole(long from) => options.Packs
        ? RecordPacker.EndOfFrames(_file!.SafeFileHandle, from)
        : RepeatedRecords.LengthOfLines(_file!.SafeFileHandle);

    private WriteResult Marked(long length)
    {
        var mark = new byte[MarkBytes];
        BinaryPrimitives.WriteInt64LittleEndian(mark, _number);
        BinaryPrimitives.WriteInt64LittleEndian(mark.AsSpan(8), length);
        _pathHash.CopyTo(mark, 16);
        return new([], mark);
    }

    private void Rotate()
    {
        _file!.Dispose();
        File.Move(options.Path, Numbered(_number), overwrite: true);
        if (options.Keep is { } keep) File.Delete(Numbered(_number - Math.Max(1, keep)));
        (_number, _length) = (_number + 1, 0);
        _file = Create();
        DirectoryEntries.Sync(Folder);
    }

    // The program that collects the files can often write their directory, and must not get another file cut or appended to.
    private FileStream OpenExisting() => RegularFile.Open(options.Path, FileMode.Open, FileAccess.ReadWrite, FileShare.Read);

    private FileStream Create()
    {
        var how = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.ReadWrite, Share = FileShare.Read };
        how.BufferSize = 0;
        if (!OperatingSystem.IsWindows()) how.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead;
        return new(options.Path, how);
    }

    /// <summary>Returns to the file of the mark. What stands in the files after it comes again.</summary>
    private void RemoveNewerFiles()
    {
        var newer = Numbers().Where(number => number > _number && number <= _number + NewFilesMax).Order().ToList();
        if (File.Exists(Numbered(_number)))
        {
            // The present file goes last, because a crash in between must leave the reason to come here again.
            foreach (var number in newer) File.Delete(Numbered(number));
            File.Move(Numbered(_number), options.Path, overwrite: true);
        }
        else if (newer.Count > 0)
        {
            // The file of the mark was full and is deleted already, as the settings demand. All that is left comes again. The last full
            // file stays without contents, so that another start with this mark comes here too.
            File.Delete(options.Path);
            DirectoryEntries.Sync(Folder);
            foreach (var number in newer.SkipLast(1)) File.Delete(Numbered(number));
            RegularFile.OpenHandle(Numbered(newer[^1]), FileMode.Create, FileAccess.Write, FileShare.Read).Dispose();
            _number = newer[^1] + 1;
        }
    }

    private long NextNumber() => 1 + Numbers().DefaultIfEmpty(-1).Max();

    /// <summary>Returns the numbers of the full files.</summary>
    private IEnumerable<long> Numbers()
    {
        var name = Path.GetFileName(options.Path) + ".";
        return Directory.EnumerateFiles(Folder)
            .Select(file => Path.GetFileName(file))
            .Where(file => file.StartsWith(name, StringComparison.Ordinal))
            .Select(file => file[name.Length..])
            .Select(end => long.TryParse(end, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1)
            .Where(number => number >= 0);
    }

    private string Numbered(long number) => string.Create(CultureInfo.InvariantCulture, $"{options.Path}.{number}");

    private static Task Try(Action write)
    {
        try
        {
            write();
            return Task.CompletedTask;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return Task.FromException(new DestinationException(failure.Message, failure));
        }
    }
}
