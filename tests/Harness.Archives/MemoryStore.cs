using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Massif.Archive;

namespace Massif.Tests.Support;

/// <summary>A cold store with faults. Replacing an array changes its stamp like a write, and changing it in place is bit rot.</summary>
public sealed class MemoryStore : IColdStore
{
    public ConcurrentDictionary<string, byte[]> Objects { get; } = [];

    public ConcurrentDictionary<string, DateTimeOffset?> Locks { get; } = [];

    /// <summary>Gets the names whose version is behind a delete marker.</summary>
    public HashSet<string> Hidden { get; } = [];

    /// <summary>Gets the names that have an archival storage class.</summary>
    public HashSet<string> Archived { get; } = [];

    /// <summary>Gets or sets names that only a listing of the whole store returns.</summary>
    public IEnumerable<string> Unstored { get; set; } = [];

    /// <summary>Gets or sets what happens before a name is deleted. It may throw.</summary>
    public Action<string> BeforeDelete { get; set; } = _ => { };

    public Func<Task> BeforeRead { get; set; } = () => Task.CompletedTask;

    public bool IsDown { get; set; }

    public bool AltersUploads { get; set; }

    public bool DropsLocks { get; set; }

    public string? LockError { get; set; }

    public string Url => "memory:";

    public async Task<StoredObject> CreateAsync(string name, Stream seekableContent, DateTimeOffset? lockUntil, CancellationToken cancel)
    {
        if (Find(name) is { } taken) return taken;
        var bytes = new byte[seekableContent.Length];
        await seekableContent.ReadExactlyAsync(bytes, cancel);
        if (AltersUploads) bytes[^20] ^= 1;
        (Objects[name], Locks[name]) = (bytes, lockUntil);
        return Find(name)!;
    }

    public Task<StoredObject?> FindAsync(string name, string? version, CancellationToken cancel) =>
        Task.FromResult(version is null && Hidden.Contains(name) ? null : Find(name));

    public async Task ReadAsync(string name, string? version, long offset, Memory<byte> bytes, CancellationToken cancel)
    {
        await BeforeRead().ConfigureAwait(false);
        if (Archived.Contains(name)) throw new ColdStoreException("it is archived") { IsLost = true };
        if ((Find(name)?.Length ?? 0) < offset + bytes.Length) throw new ColdStoreException("it is missing") { IsLost = true };
        Objects[name].AsMemory((int)offset, bytes.Length).CopyTo(bytes);
    }

    public Task<StoredObject> LockAsync(string name, string? version, DateTimeOffset until, CancellationToken cancel)
    {
        Locks[name] = until;
        return Task.FromResult(Find(name)!);
    }

    public Task DeleteAsync(string name, string? version, CancellationToken cancel)
    {
        BeforeDelete(name);
        return Task.FromResult(Objects.TryRemove(name, out _));
    }

    public IAsyncEnumerable<string> ListAsync(string prefix, CancellationToken cancel) =>
        ListVersionsAsync(prefix, cancel).Select(one => one.Name).Where(name => !Hidden.Contains(name));

    public IAsyncEnumerable<(string Name, string? Version)> ListVersionsAsync(string prefix, CancellationToken cancel) =>
        Objects.Keys.Where(name => name.StartsWith(prefix, StringComparison.Ordinal)).Order(StringComparer.Ordinal)
            .Concat(prefix.Length == 0 ? Unstored : []).Select(name => (name, (string?)"1")).ToAsyncEnumerable();

    public Task<string?> TestLockAsync(CancellationToken cancel) => Task.FromResult(LockError);

    public void Dispose()
    {
    }

    private StoredObject? Find(string name)
    {
        if (IsDown) throw new ColdStoreException("the store is down");
        if (!Objects.TryGetValue(name, out var bytes)) return null;
        return new(bytes.Length, "1", DropsLocks ? null : Locks.GetValueOrDefault(name))
        {
            Stamp = FormattableString.Invariant($"{RuntimeHelpers.GetHashCode(bytes)}"),
            IsArchived = Archived.Contains(name),
        };
    }
}
