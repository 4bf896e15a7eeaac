using System.Buffers;
using System.Globalization;
using System.Runtime.CompilerServices;
using Massif.Storage;

namespace Massif.Archive;

/// <summary>A cold store in a directory, which several processes and machines may share. It has no versions and no locks.</summary>
/// <remarks>
/// The first object creates the store with its subdirectory <c>.massif</c>, which holds unfinished objects. Where that is missing later,
/// the file system is not mounted: no object counts as lost, and none is written to the mount point.
/// Other cores and the file server can write the directory, so nothing below it is reached by a path. A link or special file in place of
/// an object is an empty object, which is damaged and keeps its name taken. One in place of a directory is an outage of what is below it.
/// </remarks>
public sealed class DirectoryStore(string path) : IColdStore
{
    private const int MaxThreads = 16;
    private const int MinBytesPerSecond = 256 * 1024;
    private const int NamesPerPage = 1000;
    private const int MaxDepth = 16; // Each level of a listing holds two descriptors.
    private const int MaxStagedNames = 10_000; // Garbage must not slow down every upload.
    private const int AbandonedAfterSeconds = 3600;
    private const string Staging = ".massif";

    private readonly string _root = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
    private readonly SemaphoreSlim _threads = new(MaxThreads);
    private volatile bool _wasSeen;

    /// <inheritdoc />
    public string Url => $"file://{_root}";

    /// <summary>Gets a file outside the store that records its existence across restarts; null for none.</summary>
    public string? SeenFile { get; init; }

    /// <summary>Gets the time limit of a call, to which the time for its bytes is added.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Makes it an outage if the store does not exist, rather than an empty store.</summary>
    public void RequireExisting() => _wasSeen = true;

    /// <inheritdoc />
    public Task<StoredObject> CreateAsync(string name, Stream seekableContent, DateTimeOffset? lockUntil, CancellationToken cancel) =>
        RunAsync(seekableContent.Length, abandoned =>
        {
            var parts = PartsOf(name);
            using var root = OpenRoot() ?? CreateRoot();
            using var staging = root.OpenDirectory(Staging) ?? throw Unmounted();
            return Create(root, parts, (directory, file) => Write(staging, directory, file, seekableContent, abandoned))
                ?? throw Lost(name, "is missing");
        }, cancel);

    /// <inheritdoc />
    public Task<StoredObject?> FindAsync(string name, string? version, CancellationToken cancel) =>
        RunAsync(0, _ => Use(name, Describe), cancel);

    /// <inheritdoc />
    public async Task ReadAsync(string name, string? version, long offset, Memory<byte> bytes, CancellationToken cancel)
    {
        // A read can end after its timeout, so it gets a private buffer, which is reused only after success.
        var buffer = ArrayPool<byte>.Shared.Rent(bytes.Length);
        await RunAsync(bytes.Length, _ =>
        {
            using var file = Use(name, OpenObject) ?? throw (Exists() ? Lost(name, "is missing") : Unmounted());
            file.Position = offset;
            var count = file.ReadAtLeast(buffer.AsSpan(0, bytes.Length), bytes.Length, throwOnEndOfStream: false);
            return count == bytes.Length ? count : throw Lost(name, "is too short");
        }, cancel);
        buffer.AsSpan(0, bytes.Length).CopyTo(bytes.Span);
        ArrayPool<byte>.Shared.Return(buffer);

        FileStream? OpenObject(ForeignDirectory directory, string file)
        {
            try
            {
                return directory.OpenFile(file);
            }
            catch (IrregularEntryException)
            {
                throw Lost(name, "is not a regular file");
            }
        }
    }

    /// <inheritdoc />
    public async Task<StoredObject> LockAsync(string name, string? version, DateTimeOffset until, CancellationToken cancel) =>
        await FindAsync(name, version, cancel) ?? throw Lost(name, "is missing");

    /// <inheritdoc />
    public Task DeleteAsync(string name, string? version, CancellationToken cancel) => RunAsync(0, _ => Use(name, (directory, file) =>
    {
        directory.Delete(file);
        directory.Sync();
        return file;
    }), cancel);

    /// <inheritdoc />
    public IAsyncEnumerable<string> ListAsync(string prefix, CancellationToken cancel) =>
        ListLengthsAsync(prefix, cancel).Select(one => one.Name);

    /// <inheritdoc />
    public async IAsyncEnumerable<ListedObject> ListLengthsAsync(string prefix, [EnumeratorCancellation] CancellationToken cancel)
    {
        var pages = Walk(prefix).Chunk(NamesPerPage).GetEnumerator();
        var gate = new Lock();
        try
        {
            while (await RunAsync(0, _ => ReadPage(), cancel))
            {
                foreach (var listed in pages.Current.OfType<ListedObject>()) yield return listed;
            }
        }
        finally
        {
            _ = Task.Run(Close, CancellationToken.None); // It waits for a call that hangs.
        }

        bool ReadPage()
        {
            lock (gate) return Exists() && pages.MoveNext();
        }

        void Close()
        {
            lock (gate) pages.Dispose();
        }
    }

    /// <inheritdoc />
    public Task<string?> TestLockAsync(CancellationToken cancel) => Task.FromResult<string?>($"{Url} is a directory, without Object Lock");

    /// <inheritdoc />
    public void Dispose()
    {
        // No file stays open, and a call that hangs still needs the semaphore.
    }

    private static bool IsPart(string part) =>
        part is [not '.', ..] && part.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '.' or '-');

    private static string[] PartsOf(string name) => name.Split('/') is { Length: <= MaxDepth } parts && parts.All(IsPart)
        ? parts
        : throw new IOException($"invalid object name {name}");

    private static StoredObject? Describe(ForeignDirectory directory, string file) =>
        directory.Describe(file) is { } entry
            ? new(entry.Kind == EntryKind.File ? entry.Length : 0, null, null) { Stamp = StampOf(entry) }
            : null;

    private static string StampOf(EntryInfo entry) => entry.Changed.ToString(CultureInfo.InvariantCulture);

    /// <summary>Creates the directories of a name, calls <paramref name="write"/> unless it is taken, and makes it durable.</summary>
    private static StoredObject? Create(ForeignDirectory directory, string[] parts, Action<ForeignDirectory, string> write)
    {
        StoredObject? stored;
        if (parts is [var file])
        {
            if (directory.Describe(file) is null) write(directory, file);
            stored = Describe(directory, file);
        }
        else
        {
            using var below = directory.CreateDirectory(parts[0]);
            stored = Create(below, parts[1..], write);
        }

        directory.Sync(); // Also for the object of another process, which may have crashed before this step.
        return stored;
    }

    private static void Write(ForeignDirectory staging, ForeignDirectory target, string file, Stream content, CancellationToken abandoned)
    {
        var temporary = $"{Guid.NewGuid():N}";
        using var stream = staging.CreateFile(temporary);
        try
        {
            if (staging.Describe(temporary) is { } created) DeleteAbandoned(staging, created.Modified); // By the clock of the file server.
            abandoned.ThrowIfCancellationRequested();
            content.Position = 0;
            content.CopyTo(stream);
            stream.Sync();
            stream.Close(); // NFS cannot remove the name of an open file.
            abandoned.ThrowIfCancellationRequested(); // The caller may have reused the content.
            staging.LinkIfAbsent(temporary, target, file);
        }
        finally
        {
            staging.Delete(temporary);
        }
    }

    private static void DeleteAbandoned(ForeignDirectory staging, long now)
    {
        foreach (var name in staging.Names().Take(MaxStagedNames).Where(name => Guid.TryParseExact(name, "N", out _)))
        {
            try
            {
                if (staging.Describe(name) is { Kind: EntryKind.File } file && file.Modified < now - AbandonedAfterSeconds)
                    staging.Delete(name);
            }
            catch (IOException)
            {
                // What another core has left must not prevent this upload, which fails by itself if the store does.
            }
        }
    }

    private static T? UseBelow<T>(ForeignDirectory directory, string[] parts, Func<ForeignDirectory, string, T?> use)
        where T : class
    {
        if (parts is [var file]) return use(directory, file);
        using var below = directory.OpenDirectory(parts[0]);
        return below is null ? null : UseBelow(below, parts[1..], use);
    }

    /// <summary>Returns null for each entry that is not listed, so that garbage fills pages, each of which has its time limit.</summary>
    private static IEnumerable<ListedObject?> Walk(ForeignDirectory directory, string above, string prefix)
    {
        foreach (var part in directory.Names())
        {
            var name = above + part;
            var isListed = name.StartsWith(prefix, StringComparison.Ordinal);
            var isWanted = IsPart(part) && (isListed || prefix.StartsWith($"{name}/", StringComparison.Ordinal));
            var entry = isWanted ? directory.Describe(part) : null;
            yield return isListed && entry is { Kind: EntryKind.File } ? new(name, null, entry.Length) { Stamp = StampOf(entry) } : null;
            if (entry is not { Kind: EntryKind.Directory } || name.AsSpan().Count('/') + 1 >= MaxDepth) continue;
            using var below = directory.OpenDirectory(part);
            foreach (var found in below is null ? [] : Walk(below, $"{name}/", prefix)) yield return found;
        }
    }

    private IEnumerable<ListedObject?> Walk(string prefix)
    {
        using var root = OpenRoot();
        foreach (var found in root is null ? [] : Walk(root, "", prefix)) yield return found;
    }

    /// <summary>Calls a function with the directory and the last part of a name; null if that directory does not exist.</summary>
    private T? Use<T>(string name, Func<ForeignDirectory, string, T?> use)
        where T : class
    {
        var parts = PartsOf(name);
        using var root = OpenRoot();
        return root is null ? null : UseBelow(root, parts, use);
    }

    private bool Exists()
    {
        using var root = OpenRoot();
        return root is not null;
    }

    /// <summary>Returns null for a store that was never created, and throws for one that has disappeared.</summary>
    private ForeignDirectory? OpenRoot()
    {
        var wasSeen = _wasSeen || (File.Exists(SeenFile) && File.ReadAllText(SeenFile) == Url);
        var root = ForeignDirectory.Open(_root);
        try
        {
            if (root?.Describe(Staging) is not null)
            {
                lock (_threads)
                {
                    if (!wasSeen && Directory.Exists(Path.GetDirectoryName(SeenFile))) AtomicFile.Write(SeenFile!, Url);
                    _wasSeen = true;
                }

                return root;
            }
        }
        catch
        {
            root?.Dispose();
            throw;
        }

        root?.Dispose();
        return wasSeen ? throw Unmounted() : null;
    }

    private ForeignDirectory CreateRoot()
    {
        Directory.CreateDirectory(_root);
        AtomicFile.SyncDirectory(Path.GetDirectoryName(_root) ?? _root);
        using (var root = ForeignDirectory.Open(_root)) root?.CreateDirectory(Staging).Dispose();
        return OpenRoot() ?? throw Unmounted();
    }

    private ColdStoreException Unmounted() =>
        new($"{Url} is missing or not mounted; if it was replaced on purpose, create the directory {Path.Combine(_root, Staging)}");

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
