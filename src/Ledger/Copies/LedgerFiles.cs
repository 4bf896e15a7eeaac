using Massif.Storage;

namespace Massif.Ledger;

/// <summary>The directory with one copy of a ledger. It stores what it is given and verifies nothing. Thread-safe.</summary>
/// <remarks>
/// <c>log</c> has the layout of c2sp.org/tlog-tiles and no personal data. <c>bodies</c> and <c>seals</c> have one file per bundle,
/// <c>subjects</c> is a cache, and <c>damaged</c> has the last corrupt version of each file. Only <see cref="Sync"/> makes writes durable.
/// A holder's copy can be on another party's file server, or come from a stranger, so links and special files in it are errors.
/// </remarks>
public sealed class LedgerFiles : ILedgerSource
{
    /// <summary>One response with bodies ends after this many bytes.</summary>
    public const int ResponseBytes = 2 * 1024 * 1024;

    /// <summary>For how many days a holder keeps the bodies of seals.</summary>
    public const int SealDaysDefault = 30;

    private const string Damaged = "damaged";
    private const string Temporary = "tmp/new"; // It can contain bodies, so others must not read it.

    private readonly HashSet<string> _unsynced = [];
    private readonly Lock _syncing = new();

    /// <summary>Uses a directory, which is created at the first write.</summary>
    public LedgerFiles(string directory)
        : this(directory, new(directory))
    {
    }

    private LedgerFiles(string name, ForeignTree tree)
    {
        Name = name;
        Tree = tree;
    }

    /// <summary>Gets the lock that all writes take. A caller holds it to combine several steps.</summary>
    public Lock Gate { get; } = new();

    /// <inheritdoc />
    public string Name { get; }

    /// <summary>Gets or sets the function that returns a verified cold file, or null if it is lost. It throws during an outage.</summary>
    public Func<MovedSeals, CancellationToken, Task<byte[]?>> FetchMoved { get; set; } =
        static (_, _) => throw new IOException("core.archive.cold is not set");

    /// <summary>Gets the files themselves.</summary>
    internal ForeignTree Tree { get; }

    /// <summary>Returns the name of a tile's file, relative to the directory.</summary>
    public static string NameOf(Tile tile) => $"log/{tile.Path}";

    /// <summary>Returns the name of a file with bodies.</summary>
    public static string NameOf(long bundle, bool ofSeals) => $"{(ofSeals ? "seals" : "bodies")}/{Tile.PathOf(bundle)}";

    /// <summary>Returns the name of the file that lists what a bundle is about. It is deleted when its bodies are rewritten.</summary>
    public static string SubjectsOf(long bundle) => $"subjects/{Tile.PathOf(bundle)}";

    /// <summary>Returns the first bodies from an index on, in order, up to <see cref="ResponseBytes"/>.</summary>
    public static IReadOnlyList<Body> FirstOf(IEnumerable<Body> bodies, long first)
    {
        var (kept, bytes, end) = (new SortedList<long, Body>(), 0L, long.MaxValue);
        foreach (var body in bodies)
        {
            if (body.Index < first || body.Index >= end || !kept.TryAdd(body.Index, body)) continue;
            for (bytes += body.Salted.Length; kept.Count > 1 && bytes > ResponseBytes; kept.RemoveAt(kept.Count - 1))
                (end, bytes) = (kept.Keys[^1], bytes - kept.Values[^1].Salted.Length);
        }

        return [.. kept.Values];
    }

    /// <summary>Returns the full path of a file.</summary>
    public string PathOf(string name) => Tree.PathOf(name);

    /// <summary>Reads a small file; null if it does not exist, and empty if it is too long to be valid.</summary>
    public byte[]? Read(string name)
    {
        using var file = Tree.OpenFile(name);
        if (file is null) return null;
        var length = file.Length;
        if (length > Proof.BytesMax) return [];
        var bytes = new byte[length];
        var count = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        return count == bytes.Length ? bytes : bytes[..count];
    }

    /// <summary>Creates or replaces a file atomically.</summary>
    public void Write(string name, ReadOnlyMemory<byte> bytes) => Replace(name, file => file.Write(bytes.Span));

    /// <summary>Creates or replaces a file, so that even a power failure leaves either version. All earlier writes are synced.</summary>
    public void Commit(string name, ReadOnlyMemory<byte> bytes)
    {
        Sync();
        Replace(name, file =>
        {
            file.Write(bytes.Span);
            file.Sync();
        });
        Sync();
    }

    /// <summary>Returns the names of all files below a folder.</summary>
    public IEnumerable<string> NamesIn(string folder) => Tree.NamesIn(folder);

    /// <summary>Deletes the damaged version of a file.</summary>
    public void DeleteDamaged(string name) => Delete($"{Damaged}/{name}");

    /// <summary>Deletes a file, and its damaged version.</summary>
    public void Delete(string name)
    {
        lock (Gate)
        {
            foreach (var version in new[] { name, $"{Damaged}/{name}" })
            {
                if (Tree.Delete(version)) _unsynced.Add(version);
            }
        }
    }

    /// <summary>Keeps a copy of a corrupt file for inspection.</summary>
    public void SetAside(string name)
    {
        lock (Gate)
        {
            using var corrupt = Tree.OpenFile(name);
            if (corrupt is not null) Replace($"{Damaged}/{name}", corrupt.CopyTo);
        }
    }

    /// <summary>Reads the bodies of a bundle, in no particular order.</summary>
    /// <param name="bundle">The bundle.</param>
    /// <param name="ofSeals">Whether to read those of the seals, or those of all other leaves.</param>
    /// <param name="onCorrupt">Called for each part that cannot be read.</param>
    public IEnumerable<Body> ReadBodies(long bundle, bool ofSeals, Action? onCorrupt = null) =>
        BodyFile.Read(() => Tree.OpenFile(NameOf(bundle, ofSeals)), onCorrupt);

    /// <summary>Reads the bodies of a bundle's seals, including cold ones unless those are lost.</summary>
    /// <exception cref="LedgerGapException">The cold store does not work.</exception>
    public async Task<IEnumerable<Body>> ReadSealsAsync(long bundle, Action? onCorrupt, CancellationToken cancel)
    {
        var local = ReadBodies(bundle, ofSeals: true, onCorrupt);
        if (MovedSeals.Read(this, bundle) is null) return local.Concat(MovedMeanwhile());
        return local.Concat(await ReadMovedAsync(bundle, cancel) ?? []);

        IEnumerable<Body> MovedMeanwhile()
        {
            foreach (var body in ReadMovedAsync(bundle, cancel).GetAwaiter().GetResult() ?? []) yield return body;
        }
    }

    /// <summary>Reads the cold bodies of a bundle's seals, if any; null if they are lost.</summary>
    /// <exception cref="LedgerGapException">The cold store does not work.</exception>
    internal async Task<IEnumerable<Body>?> ReadMovedAsync(long bundle, CancellationToken cancel)
    {
        if (MovedSeals.Read(this, bundle) is not { } moved) return [];
        try
        {
            return await FetchMoved(moved, cancel) is { } file ? BundleSeals.Unpack(file) : null;
        }
        catch (IOException failure)
        {
            throw moved.Unreadable(failure.Message);
        }
    }

    /// <summary>Appends bodies to those of their bundle.</summary>
    public void AppendBodies(long bundle, bool ofSeals, IEnumerable<Body> bodies)
    {
        lock (Gate)
        {
            var name = NameOf(bundle, ofSeals);
            using var folder = CreateFolderOf(name);
            using var file = folder.AppendFile(Path.GetFileName(name));
            BodyFile.Write(file, bodies);
            _unsynced.Add(name);
            Delete(SubjectsOf(bundle));
        }
    }

    /// <summary>Rewrites a file with only those of its readable bodies that a filter accepts.</summary>
    public void KeepBodies(long bundle, bool ofSeals, Func<Body, bool> keep)
    {
        lock (Gate)
        {
            var name = NameOf(bundle, ofSeals);
            if (Tree.Describe(name) is null) return;
            Replace(name, file =>
            {
                BodyFile.Write(file, ReadBodies(bundle, ofSeals).Where(keep));
                file.Sync(); // The bodies that stay were durable before.
            });
            if (Tree.Describe(name) is { Length: 0 }) Tree.Delete(name);
            Delete(SubjectsOf(bundle));
        }
    }

    /// <summary>Removes the bodies of some leaves of one bundle, with every other trace of them.</summary>
    public void Erase(long bundle, IReadOnlySet<long> indexes)
    {
        lock (Gate)
        {
            KeepBodies(bundle, ofSeals: false, body => !indexes.Contains(body.Index));
            Delete(SubjectsOf(bundle));
            DeleteDamaged(NameOf(bundle, ofSeals: false));
            // The damage may be that a file had the contents of another.
            foreach (var name in NamesIn(Damaged).Where(name => HasAnyBody(name, indexes)).ToList()) Delete(name);
        }
    }

    /// <summary>Makes everything durable that was written or deleted.</summary>
    public void Sync()
    {
        lock (_syncing) // A second caller must not return while the first is still syncing its files.
        {
            string[] names;
            lock (Gate)
            {
                names = [.. _unsynced];
                _unsynced.Clear();
            }

            try
            {
                Tree.Sync(names);
            }
            catch
            {
                lock (Gate) _unsynced.UnionWith(names);
                throw;
            }
        }
    }

    /// <inheritdoc />
    public Task<byte[]?> GetTileAsync(Tile tile, CancellationToken cancel) => Task.FromResult(
        Read(NameOf(tile)) ?? (Read(NameOf(tile with { Width = Tile.FullWidth })) is { } full ? tile.Narrow(full) : null));

    /// <inheritdoc />
    public async Task<IReadOnlyList<Body>> GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel) =>
        FirstOf(ofSeals ? await ReadSealsAsync(first / Tile.FullWidth, null, cancel) : ReadBodies(first / Tile.FullWidth, ofSeals), first);

    /// <summary>Returns whether a file of any kind has a readable body of one of some leaves.</summary>
    internal bool HasAnyBody(string name, IReadOnlySet<long> indexes) =>
        BodyFile.Read(() => Tree.OpenFile(name)).Any(body => indexes.Contains(body.Index));

    /// <summary>Returns the copy that is kept in a folder of this one.</summary>
    internal LedgerFiles Below(string folder) => new(PathOf(folder), Tree.Below(folder));

    private void Replace(string name, Action<FileStream> write)
    {
        lock (Gate)
        {
            using var target = CreateFolderOf(name);
            using var staging = CreateFolderOf(Temporary);
            var temporary = Path.GetFileName(Temporary);
            staging.Delete(temporary); // Left by a crash.
            try
            {
                using (var file = staging.CreateFile(temporary)) write(file);
                staging.Move(temporary, target, Path.GetFileName(name));
            }
            catch
            {
                staging.Delete(temporary);
                throw;
            }

            _unsynced.Add(name);
        }
    }

    /// <summary>Opens or creates the folder of a file. Only the owner can enter those outside <c>log</c>.</summary>
    private ForeignDirectory CreateFolderOf(string name) =>
        Tree.CreateFolderOf(name, isPrivate: !name.StartsWith("log/", StringComparison.Ordinal));
}
