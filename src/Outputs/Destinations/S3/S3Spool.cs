using System.Buffers.Binary;
using Massif.Storage;

namespace Massif.Outputs.Destinations.S3;

/// <summary>The records of the next upload on the gateway's disk, and the IDs of recent entries.</summary>
/// <remarks>
/// Entries are appended to <c>NAME.s3.open</c>. Before the first upload attempt the file becomes <c>NAME.s3.sealed</c> and never changes
/// again, so each attempt sends the same objects. After the upload, the IDs go to <c>NAME.s3.recent</c> and the sealed file is deleted. The
/// IDs identify entries that the gateway delivers again because it had not saved its position. After an I/O error, open a new instance.
/// </remarks>
internal sealed class S3Spool : IDisposable
{
    private const int RecentMax = 16_384; // The gateway delivers at most one forwarding window again, which has 256 batches.
    private const int IdBytes = 16;

    private readonly string _directory;
    private readonly string _output, _name;
    private readonly UInt128 _target;
    private readonly Queue<UInt128> _order = new();
    private readonly Dictionary<UInt128, UInt128> _recent = []; // The last ID of each batch, by what its IDs have in common.
    private int _uploadedDays;
    private FileStream? _open, _ids;

    /// <summary>Reads what an earlier run has left.</summary>
    /// <param name="directory">The directory of the files.</param>
    /// <param name="output">The name of the output.</param>
    /// <param name="target">Identifies where the objects go. What was uploaded elsewhere does not count as a repetition.</param>
    public S3Spool(string directory, string output, string target)
    {
        (_directory, _output, _name, _target) = (directory, output, $"{output}.s3", SpoolEntry.HashOf(target));
        Directory.CreateDirectory(directory);
        var ids = File.Exists(RecentPath) ? File.ReadAllBytes(RecentPath) : [];
        if (ids.Length >= IdBytes && BinaryPrimitives.ReadUInt128LittleEndian(ids) == _target)
        {
            for (var at = IdBytes; at + IdBytes <= ids.Length; at += IdBytes)
                Remember(BinaryPrimitives.ReadUInt128LittleEndian(ids.AsSpan(at)));
        }

        IsSealed = File.Exists(SealedPath);
        if (!IsSealed && !File.Exists(OpenPath)) return;
        using var file = Open(IsSealed ? SealedPath : OpenPath, FileMode.Open);
        foreach (var entry in SpoolEntry.ReadAll(file)) Count(entry);
        DiscardedBytes = file.Length - file.Position;
        if (DiscardedBytes > 0)
        {
            if (IsSealed || !SpoolEntry.IsIncomplete(file)) DamagedCopy = FreeDamagedPath();
            // A corrupt length looks like an interrupted write, so the latest such file is kept too.
            Copy(file, DamagedCopy ?? Path.Combine(directory, $"{_name}.incomplete"));
            file.SetLength(file.Length - DiscardedBytes);
        }

        file.Sync(); // The earlier run may have ended before it synced.
        DirectoryEntries.Sync(directory);
    }

    /// <summary>Gets the length of the incomplete or corrupt end that was cut off when the spool was opened.</summary>
    public long DiscardedBytes { get; }

    /// <summary>Gets where the file was copied because it was corrupt, rather than cut short by a crash; null if it was not.</summary>
    public string? DamagedCopy { get; }

    /// <summary>Gets whether an upload may have begun. Nothing can be added until <see cref="Complete"/>.</summary>
    public bool IsSealed { get; private set; }

    /// <summary>Gets the size of the waiting records.</summary>
    public long Bytes { get; private set; }

    /// <summary>Gets their number.</summary>
    public long Records { get; private set; }

    /// <summary>Gets when the first waiting record arrived; null if none waits.</summary>
    public DateTimeOffset? Since { get; private set; }

    private string OpenPath => Path.Combine(_directory, $"{_name}.open");

    private string SealedPath => Path.Combine(_directory, $"{_name}.sealed");

    private string RecentPath => Path.Combine(_directory, $"{_name}.recent");

    private string IdsPath => Path.Combine(_directory, $"{_output}.{SpoolIds.Suffix}");

    /// <summary>Appends an entry unless it is a repetition. It is durable after <see cref="Sync"/>.</summary>
    public void Add(in SpoolEntry entry)
    {
        if (_recent.TryGetValue(entry.Id >> SpoolEntry.PartBits, out var last) && entry.Id <= last) return;
        if (_open is null || _ids is null)
        {
            _ids = Open(IdsPath, FileMode.OpenOrCreate);
            _ids.Seek(0, SeekOrigin.End);
            _open = Open(OpenPath, FileMode.OpenOrCreate);
            _open.Seek(0, SeekOrigin.End);
            DirectoryEntries.Sync(_directory);
        }

        _ids.Write(SpoolIds.LineOf(entry));
        _ids.Flush(); // Before the entry, which a crash of the process can leave in the file.
        entry.WriteTo(_open);
        Count(entry);
    }

    /// <summary>Makes the appended entries durable.</summary>
    public void Sync()
    {
        _ids?.Sync();
        _open?.Sync();
    }

    /// <summary>Fixes the contents of the next objects, and returns the entries of each: one object per day.</summary>
    /// <remarks>Moving past an object marks it as uploaded, so that a retry continues with the one that failed.</remarks>
    public IEnumerable<IEnumerable<SpoolEntry>> Seal()
    {
        if (IsSealed) return ReadSealed();
        Sync();
        Dispose();
        File.Move(OpenPath, SealedPath);
        DirectoryEntries.Sync(_directory);
        IsSealed = true;
        return ReadSealed();
    }

    /// <summary>Opens a temporary file for the compressed object.</summary>
    public FileStream OpenScratch() => Open(Path.Combine(_directory, $"{_name}.upload"), FileMode.Create, FileOptions.DeleteOnClose);

    /// <summary>Deletes the sealed entries after the store has confirmed them.</summary>
    public void Complete()
    {
        AtomicFile.Write(RecentPath, isPrivate: true, write: file =>
        {
            Span<byte> bytes = stackalloc byte[IdBytes];
            foreach (var id in _order.Select(batch => _recent[batch]).Prepend(_target))
            {
                BinaryPrimitives.WriteUInt128LittleEndian(bytes, id);
                file.Write(bytes);
            }
        });
        File.Delete(SealedPath);
        File.Delete(IdsPath);
        DirectoryEntries.Sync(_directory);
        (IsSealed, Bytes, Records, Since, _uploadedDays) = (false, 0, 0, null, 0);
    }

    /// <inheritdoc />
    public void Dispose()
    {
        try
        {
            using (_ids) _open?.Dispose();
        }
        catch (IOException)
        {
            // Only entries that were never synced are lost, and the gateway delivers those again.
        }

        (_open, _ids) = (null, null);
    }

    private static FileStream Open(string path, FileMode mode, FileOptions options = FileOptions.None)
    {
        var how = new FileStreamOptions { Mode = mode, Access = FileAccess.ReadWrite, Options = options, BufferSize = 64 * 1024 };
        if (!OperatingSystem.IsWindows() && mode != FileMode.Open) how.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        return new(path, how);
    }

    private string FreeDamagedPath() =>
        Enumerable.Range(1, int.MaxValue).Select(n => Path.Combine(_directory, $"{_name}.damaged.{n}")).First(path => !File.Exists(path));

    private void Copy(FileStream file, string path)
    {
        file.Position = 0;
        AtomicFile.Write(path, file.CopyTo, isPrivate: true, Path.Combine(_directory, $"{_name}.copy"));
    }

    private IEnumerable<IEnumerable<SpoolEntry>> ReadSealed()
    {
        using var file = Open(SealedPath, FileMode.Open);
        var days = SpoolEntry.ReadAll(file)
            .ToLookup(entry => SpoolEntry.DayOf(entry.Time), entry => file.Position - entry.Lines.Length - SpoolEntry.HeaderBytes);
        if (file.Position < file.Length) throw Corrupt();
        // Senders choose the days, and each costs an upload.
        const int DaysMax = 1_000;
        var objects = days.Take(DaysMax).ToList<IEnumerable<long>>();
        if (days.Count > DaysMax) objects.Add(days.Skip(DaysMax).SelectMany(day => day));
        foreach (var starts in objects.Skip(_uploadedDays))
        {
            yield return starts.Select(at => SpoolEntry.ReadAll(file, at).Take(1).ToList() is [var entry] ? entry : throw Corrupt());
            _uploadedDays++;
        }

        IOException Corrupt() => new($"{SealedPath} is corrupt."); // The next instance reports the loss.
    }

    private void Count(in SpoolEntry entry)
    {
        Bytes += entry.Lines.Length;
        Records += entry.Lines.Span.Count((byte)'\n');
        Since ??= entry.Arrived;
        Remember(entry.Id);
    }

    private void Remember(UInt128 id)
    {
        var batch = id >> SpoolEntry.PartBits;
        if (_recent.TryAdd(batch, id)) _order.Enqueue(batch);
        else _recent[batch] = id;
        if (_order.Count > RecentMax) _recent.Remove(_order.Dequeue());
    }
}
