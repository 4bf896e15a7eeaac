namespace Massif.Storage;

/// <summary>An <see cref="IDisk"/> for a directory of the operating system.</summary>
/// <remarks>
/// <para>
/// Only one process can use it, because the directory is locked while it is open. A separate thread carries out appends, syncs and
/// deletes in order, with one fdatasync per file for all waiting requests. Errors (no space, a faulty disk, limits of the operator)
/// are reported in <see cref="Error"/>, and the requests are repeated. Nothing is confirmed meanwhile.
/// </para>
/// <para>It opens and lists only files with the names of <see cref="OwnFiles"/>, and creates no others.</para>
/// <para>Only the thread of the host may call it. Counters, <see cref="Error"/> and the sizes may be read by any thread.</para>
/// </remarks>
public sealed class FileDisk : IDisk, IDisposable
{
    private const string LockName = ".lock";
    private const string TemporarySuffix = ".tmp";

    // Hosts ask at every turn. A fast disk fills less than 1 GB between two checks, and the writer checks before each round.
    private const long LookAtSpaceMilliseconds = 100;

    private readonly string _directory;
    private readonly FileDiskOptions _options;
    private readonly FileCalls _calls;
    private readonly FileStream _lock;
    private readonly DiskWriter _writer;
    private readonly Lock _gate = new();
    private (long Free, long Total, Inodes Inodes) _space;
    private long _lookedAtSpace = long.MinValue / 2;
    private readonly SortedDictionary<string, StoredFile> _files = new(StringComparer.Ordinal);

    private FileDisk(
        string directory, FileDiskOptions options, FileCalls calls, Action<long> synced, Action<string?>? errorChanged)
    {
        (_directory, _options, _calls) = (directory, options, calls);
        _writer = new DiskWriter(directory, options, calls, synced, errorChanged);
        _lock = LockDirectory(directory);
    }

    /// <inheritdoc />
    public IReadOnlyList<string> Files
    {
        get
        {
            lock (_gate) return [.. _files.Keys];
        }
    }

    /// <inheritdoc />
    public string? Error => _writer.Error;

    /// <inheritdoc />
    public long FreeBytes => Space().Free;

    /// <inheritdoc />
    public long TotalBytes => Space().Total;

    /// <inheritdoc />
    public Inodes Inodes => Space().Inodes;

    /// <summary>Gets the counters.</summary>
    public DiskCounters Counters => _writer.Counters;

    /// <summary>Opens a directory, and creates it (mode 0700) if it does not exist.</summary>
    /// <param name="directory">Its path. Names that begin with a dot are reserved for this class.</param>
    /// <param name="options">The settings of the operator.</param>
    /// <param name="synced">Called with each ticket when it is durable, on the writer's thread; must neither block nor throw.</param>
    /// <param name="errorChanged">Called when <see cref="Error"/> changes, on the writer's thread, for the log.</param>
    /// <exception cref="IOException">The directory is in use by another process, or cannot be read.</exception>
    public static FileDisk Open(
        string directory, FileDiskOptions options, Action<long> synced, Action<string?>? errorChanged = null) =>
        Open(directory, options, new FileCalls(), synced, errorChanged);

    internal static FileDisk Open(
        string directory, FileDiskOptions options, FileCalls calls, Action<long> synced, Action<string?>? errorChanged)
    {
        ArgumentException.ThrowIfNullOrEmpty(directory);
        directory = Path.GetFullPath(directory);
        if (OperatingSystem.IsWindows()) Directory.CreateDirectory(directory);
        else Directory.CreateDirectory(directory, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);

        var disk = new FileDisk(directory, options, calls, synced, errorChanged);
        try
        {
            disk.FindFiles();
        }
        catch
        {
            disk.CloseFiles();
            throw;
        }

        disk._writer.Start();
        return disk;
    }

    /// <inheritdoc />
    public long LengthOf(string file)
    {
        lock (_gate) return _files.TryGetValue(file, out var stored) ? stored.Length : 0;
    }

    /// <inheritdoc />
    /// <exception cref="DiskFailedException">The operating system cannot read it.</exception>
    public int Read(string file, long offset, Span<byte> destination)
    {
        StoredFile? stored;
        lock (_gate) _files.TryGetValue(file, out stored);
        if (stored?.Handle is not { } handle) return 0;
        try
        {
            return _calls.Read(handle, destination, offset);
        }
        catch (ObjectDisposedException)
        {
            return 0; // Another thread has just deleted the file.
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw DiskFailedException.Unreadable(stored.Path, offset, failure);
        }
    }

    /// <inheritdoc />
    public void Append(string file, ReadOnlyMemory<byte> bytes)
    {
        StoredFile? stored;
        lock (_gate)
        {
            if (!_files.TryGetValue(file, out stored))
            {
                stored = new StoredFile(file, PathOf(file));
                _files.Add(file, stored);
            }

            stored.Length += bytes.Length;
            _space.Free -= bytes.Length;
        }

        _writer.Enqueue(new(DiskRequestKind.Append, stored, bytes, 0));
    }

    /// <inheritdoc />
    public void Sync(long ticket) => _writer.Enqueue(new(DiskRequestKind.Sync, null, default, ticket));

    /// <inheritdoc />
    public void Delete(string file)
    {
        StoredFile? stored;
        lock (_gate)
        {
            // The file is deleted for the host from now on. An append to the same name creates a new file after this request.
            if (!_files.Remove(file, out stored)) return;
        }

        _writer.Enqueue(new(DiskRequestKind.Delete, stored, default, 0));
    }

    /// <inheritdoc />
    public void Truncate(string file, long length)
    {
        lock (_gate)
        {
            if (!_files.TryGetValue(file, out var stored) || stored.Length <= length) return;
            var handle = IdleHandleOf(stored);
            RandomAccess.SetLength(handle, length);
            if (_options.Durability == Durability.Power) _calls.SyncData(handle);
            _writer.CountStored(length - stored.Length);
            (stored.Length, stored.Written) = (length, length);
        }
    }

    /// <inheritdoc />
    /// <exception cref="IOException">It could not be replaced and has its old contents.</exception>
    public void Replace(string file, ReadOnlySpan<byte> bytes)
    {
        var path = PathOf(file);
        var temporary = Path.Combine(_directory, "." + file + TemporarySuffix);
        lock (_gate)
        {
            if (_files.TryGetValue(file, out var old)) IdleHandleOf(old);
            var handle = _calls.Open(temporary);
            try
            {
                RandomAccess.SetLength(handle, 0);
                _calls.Write(handle, [bytes.ToArray()], 0);
                if (_options.Durability == Durability.Power) _calls.SyncData(handle);
                File.Move(temporary, path, overwrite: true);
                if (_options.Durability == Durability.Power) _calls.SyncDirectory(_directory);
            }
            catch
            {
                handle.Dispose();
                throw;
            }

            // The handle remains valid after the rename.
            _files[file] = new StoredFile(file, path)
            {
                Handle = handle,
                IsInDirectory = true,
                Length = bytes.Length,
                Written = bytes.Length,
            };
            _writer.CountStored(bytes.Length - (old?.Length ?? 0));
            old?.Dispose();
        }
    }

    /// <summary>Waits until cancelled and then closes the directory. Fails if an error in the program ended the writer before.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        await Task.WhenAny(_writer.Completion, Task.Delay(Timeout.Infinite, cancel));
        Dispose();
        await _writer.Completion;
    }

    /// <summary>Carries out the waiting requests, unless the disk has errors, and releases the directory.</summary>
    public void Dispose()
    {
        _writer.Stop();
        CloseFiles();
    }

    private static FileStream LockDirectory(string directory)
    {
        var path = Path.Combine(directory, LockName);
        try
        {
            // Opened as not shared: .NET then uses flock, which the system releases however this process ends.
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException failure)
        {
            throw new IOException($"{directory} is in use by another process, or cannot be locked: {failure.Message}", failure);
        }
    }

    private (long Free, long Total, Inodes Inodes) Space()
    {
        lock (_gate)
        {
            var now = Environment.TickCount64;
            if (now - _lookedAtSpace < LookAtSpaceMilliseconds) return _space;
            _lookedAtSpace = now;
            var waiting = _writer.Counters.BytesWaiting; // Before the look: what is written meanwhile counts twice, not never.
            var (free, total) = _calls.Space(_directory);
            return _space = (free - waiting, total, Inodes.Of(_directory));
        }
    }

    private void FindFiles()
    {
        foreach (var path in Directory.EnumerateFiles(_directory))
        {
            var name = Path.GetFileName(path);
            if (name.StartsWith('.'))
            {
                // A crash left this file while replacing another one, which still has its old contents.
                if (name.EndsWith(TemporarySuffix, StringComparison.Ordinal)) _calls.Delete(path);
                continue;
            }

            if (!_options.IsOwn(name)) continue;

            // Data written by a killed process may be only in the page cache. The host treats everything that it reads as durable
            // and reports that to others. So the data is synced before it can be read. For a clean file this takes microseconds.
            var handle = _calls.Open(path);
            if (_options.Durability == Durability.Power) _calls.SyncData(handle);
            var length = RandomAccess.GetLength(handle);
            _files.Add(name, new StoredFile(name, path) { Handle = handle, IsInDirectory = true, Length = length, Written = length });
            _writer.CountStored(length);
        }
    }

    private static Microsoft.Win32.SafeHandles.SafeFileHandle IdleHandleOf(StoredFile file)
    {
        if (file.Handle is { } handle && file.Length == file.Written) return handle;
        throw new InvalidOperationException($"{file.Name} has pending appends. Truncate or replace it only before the first turn.");
    }

    private string PathOf(string file)
    {
        // The next start would not find a file with another name.
        if (file.Length > 200 || !_options.IsOwn(file))
            throw new ArgumentException($"'{file}' is not a valid file name here.", nameof(file));
        return Path.Combine(_directory, file);
    }

    private void CloseFiles()
    {
        lock (_gate)
        {
            foreach (var file in _files.Values) file.Dispose();
            _files.Clear();
        }

        _lock.Dispose();
    }
}
