using System.Buffers;
using System.Runtime.CompilerServices;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>A cold store in a directory, which several processes and machines may share. It has no versions and no locks.</summary>
/// <remarks>
/// The first object creates the store with its subdirectory <c>.massif</c>, which holds unfinished objects. Where that is missing later,
/// the file system is not mounted: no object counts as lost, and none is written to the mount point.
/// </remarks>
public sealed class DirectoryStore(string path) : IColdStore
{
    private const int MaxThreads = 16;
    private const int MinBytesPerSecond = 256 * 1024;
    private const int NamesPerPage = 1000;
    private static readonly TimeSpan AbandonedAfter = TimeSpan.FromHours(1);

    private readonly string _root = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
    private readonly SemaphoreSlim _threads = new(MaxThreads);
    private volatile bool _wasSeen;

    /// <inheritdoc />
    public string Url => $"file://{_root}";

    /// <summary>Gets a file outside the store that records its existence across restarts; null for none.</summary>
    public string? SeenFile { get; init; }

    /// <summary>Gets the time limit of a call, to which the time for its bytes is added.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    private string Staging => Path.Combine(_root, ".massif");

    /// <inheritdoc />
    public Task<StoredObject> CreateAsync(string name, Stream seekableContent, DateTimeOffset? lockUntil, CancellationToken cancel) =>
        RunAsync(seekableContent.Length, abandoned =>
        {
            var file = PathOf(name);
            if (!Exists())
            {
                Directory.CreateDirectory(Staging);
                AtomicFile.SyncDirectory(Path.GetDirectoryName(_root) ?? _root);
            }

            if (Find(name) is null) Write(file, seekableContent, abandoned);

            // Also for the object of another process, which may have crashed before this step.
            for (var parent = Path.GetDirectoryName(file); parent?.Length >= _root.Length; parent = Path.GetDirectoryName(parent))
                AtomicFile.SyncDirectory(parent);
            return Find(name) ?? throw Lost(name, "is missing");
        }, cancel);

    /// <inheritdoc />
    public Task<StoredObject?> FindAsync(string name, string? version, CancellationToken cancel) => RunAsync(0, _ => Find(name), cancel);

    /// <inheritdoc />
    public async Task ReadAsync(string name, string? version, long offset, Memory<byte> bytes, CancellationToken cancel)
    {
        // A read can end after its timeout, so it gets a private buffer, which is reused only after success.
        var buffer = ArrayPool<byte>.Shared.Rent(bytes.Length);
        await RunAsync(bytes.Length, _ =>
        {
            using var file = Open(name) ?? throw (Exists() ? Lost(name, "is missing") : Unmounted());
            file.Position = offset;
            var count = file.ReadAtLeast(buffer.AsSpan(0, bytes.Length), bytes.Length, throwOnEndOfStream: false);
            return count == bytes.Length ? count : throw Lost(name, "is too short");
        }, cancel);
        buffer.AsSpan(0, bytes.Length).CopyTo(bytes.Span);
        ArrayPool<byte>.Shared.Return(buffer);
    }

    /// <inheritdoc />
    public async Task<StoredObject> LockAsync(string name, string? version, DateTimeOffset until, CancellationToken cancel) =>
        await FindAsync(name, version, cancel) ?? throw Lost(name, "is missing");

    /// <inheritdoc />
    public Task DeleteAsync(string name, string? version, CancellationToken cancel) => RunAsync(0, _ =>
    {
        if (Find(name) is null) return false;
        File.Delete(PathOf(name));
        AtomicFile.SyncDirectory(Path.GetDirectoryName(PathOf(name))!);
        return true;
    }, cancel);

    /// <inheritdoc />
    public async IAsyncEnumerable<string> ListAsync(string prefix, [EnumeratorCancellation] CancellationToken cancel)
    {
        var pages = await RunAsync(0, _ => (Exists() ? Names(_root, prefix) : []).Chunk(NamesPerPage).GetEnumerator(), cancel);
        try
        {
            while (await RunAsync(0, _ => Exists() && pages.MoveNext(), cancel))
            {
                foreach (var name in pages.Current) yield return name;
            }
        }
        finally
        {
            _ = Task.Run(pages.Dispose, CancellationToken.None); // It waits for a call that hangs.
        }
    }

    /// <inheritdoc />
    public Task<string?> TestLockAsync(CancellationToken cancel) => Task.FromResult<string?>($"{Url} is a directory, without Object Lock");

    /// <inheritdoc />
    public void Dispose()
    {
        // No file stays open, and a call that hangs still needs the semaphore.
    }

    private static bool IsName(string name) => name.Split('/').All(part =>
        part is [not '.', ..] && part.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '.' or '-'));

    private string PathOf(string name) => IsName(name) ? Path.Combine(_root, name) : throw new IOException($"invalid object name {name}");

    private IEnumerable<string> Names(string directory, string prefix) =>
        from entry in new DirectoryInfo(directory).EnumerateFileSystemInfos()
        let name = Path.GetRelativePath(_root, entry.FullName)
        where IsName(name) && entry.LinkTarget is null
        where name.StartsWith(prefix, StringComparison.Ordinal)
            || (entry is DirectoryInfo && prefix.StartsWith($"{name}/", StringComparison.Ordinal))
        from found in entry is DirectoryInfo ? Names(entry.FullName, prefix) : [name]
        select found;

    private void Write(string file, Stream content, CancellationToken abandoned)
    {
        var temporary = Path.Combine(Staging, $"{Guid.NewGuid():N}");
        try
        {
            using (var stream = new FileStream(temporary, FileMode.CreateNew, FileAccess.Write))
            {
                var cutoff = File.GetLastWriteTimeUtc(stream.SafeFileHandle) - AbandonedAfter; // By the clock of the file server.
                foreach (var old in new DirectoryInfo(Staging).EnumerateFiles().Where(one => one.LastWriteTimeUtc < cutoff)) old.Delete();
                abandoned.ThrowIfCancellationRequested();
                content.Position = 0;
                content.CopyTo(stream);
                stream.Sync();
            }

            abandoned.ThrowIfCancellationRequested(); // The caller may have reused the content.
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            DirectoryEntries.LinkIfAbsent(temporary, file);
        }
        finally
        {
            File.Delete(temporary);
        }
    }

    private StoredObject? Find(string name)
    {
        using var file = Open(name);
        _ = Exists();
        return file is null ? null : new(file.Length, null, null);
    }

    // File.Exists would report an I/O error or a missing permission as absence.
    private FileStream? Open(string name)
    {
        try
        {
            return new(PathOf(name), FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
        }
        catch (IOException failure) when (failure is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    /// <summary>Returns false for a store that was never created, and throws for one that has disappeared.</summary>
    private bool Exists()
    {
        var wasSeen = _wasSeen || (File.Exists(SeenFile) && File.ReadAllText(SeenFile) == Url);
        if (!Directory.Exists(Staging)) return wasSeen ? throw Unmounted() : false;
        lock (_threads)
        {
            if (!wasSeen && Directory.Exists(Path.GetDirectoryName(SeenFile))) AtomicFile.Write(SeenFile!, Url);
            return _wasSeen = true;
        }
    }

    private ColdStoreException Unmounted() =>
        new($"{Url} is missing or not mounted; if it was replaced on purpose, create the directory {Staging}");

    private ColdStoreException Lost(string name, string cause) => new($"{Url}: {name} {cause}") { IsLost = true };

    // A system call on a hung mount cannot be cancelled, so it blocks one of a few dedicated threads instead of the caller.
    private async Task<T> RunAsync<T>(long bytes, Func<CancellationToken, T> call, CancellationToken cancel)
    {
        var timeout = Timeout + TimeSpan.FromSeconds(bytes / MinBytesPerSecond);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(timeout);
        var token = limit.Token;
        try
        {
            await _threads.WaitAsync(token);
            const TaskCreationOptions Dedicated = TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously;
            var work = Task.Factory.StartNew(() => call(token), token, Dedicated, TaskScheduler.Default);
            _ = work.ContinueWith(ended => (_threads.Release(), ended.Exception), TaskScheduler.Default);
            return await work.WaitAsync(token);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            throw new ColdStoreException(FormattableString.Invariant($"{Url} did not respond within {timeout.TotalSeconds:0.#} s"));
        }
        catch (Exception failure) when (failure is not (ColdStoreException or OperationCanceledException))
        {
            var hint = failure.HResult == 30 ? "; under systemd, add the directory to ReadWritePaths=" : ""; // EROFS
            throw new ColdStoreException($"{Url} cannot be used: {failure.Message}{hint}");
        }
    }
}
