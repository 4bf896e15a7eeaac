using System.Runtime.CompilerServices;

namespace Massif.Archive;

/// <summary>A bucket or directory with the objects of a cold tier. Nothing that it returns is trusted. Thread-safe.</summary>
/// <remarks>
/// A name has lowercase letters, digits, dots, hyphens and slashes. Every call ends in bounded time, and fails only with a
/// <see cref="ColdStoreException"/> or by cancellation.
/// </remarks>
public interface IColdStore : IDisposable
{
    /// <summary>Gets its URL, without credentials.</summary>
    string Url { get; }

    /// <summary>Stores an object durably unless the name is taken, and describes whichever object has the name afterward.</summary>
    Task<StoredObject> CreateAsync(string name, Stream seekableContent, DateTimeOffset? lockUntil, CancellationToken cancel);

    /// <summary>Describes a version of an object, or the current one; null if it does not exist.</summary>
    Task<StoredObject?> FindAsync(string name, string? version, CancellationToken cancel);

    /// <summary>Fills a buffer from a version of an object, or from the current one.</summary>
    Task ReadAsync(string name, string? version, long offset, Memory<byte> bytes, CancellationToken cancel);

    /// <summary>Extends the lock of a version, and describes it afterward.</summary>
    Task<StoredObject> LockAsync(string name, string? version, DateTimeOffset until, CancellationToken cancel);

    /// <summary>Deletes a version of an object, or the current one. A missing one is ignored.</summary>
    Task DeleteAsync(string name, string? version, CancellationToken cancel);

    /// <summary>Lists the names that begin with a prefix.</summary>
    IAsyncEnumerable<string> ListAsync(string prefix, CancellationToken cancel);

    /// <summary>Lists all versions of those names, also replaced and hidden ones. Null stands for the current version.</summary>
    IAsyncEnumerable<(string Name, string? Version)> ListVersionsAsync(string prefix, CancellationToken cancel) =>
        ListAsync(prefix, cancel).Select(name => (name, default(string)));

    /// <summary>Lists all versions with their lengths. By default, that takes a request for each.</summary>
    async IAsyncEnumerable<ListedObject> ListLengthsAsync(string prefix, [EnumeratorCancellation] CancellationToken cancel)
    {
        await foreach (var (name, version) in ListVersionsAsync(prefix, cancel))
        {
            if (await FindAsync(name, version, cancel) is { } stored)
                yield return new(name, version, stored.Length) { Stamp = stored.Stamp, IsArchived = stored.IsArchived };
        }
    }

    /// <summary>Locks a small test object and tries to delete it. Returns null if the store refuses, and otherwise what is wrong.</summary>
    Task<string?> TestLockAsync(CancellationToken cancel);
}

/// <summary>An object, as its store describes it.</summary>
/// <param name="Length">Its length in bytes.</param>
/// <param name="Version">Its version ID; null if the store has no versions.</param>
/// <param name="LockedUntil">The end of its retention in compliance mode, as read back from the store; null if it has none.</param>
public sealed record StoredObject(long Length, string? Version, DateTimeOffset? LockedUntil)
{
    /// <summary>Gets the end of its retention in governance mode, which a privileged user can lift; null for none.</summary>
    public DateTimeOffset? GovernedUntil { get; init; }

    /// <summary>Gets a text that changes whenever the object is written, such as its ETag; null if the store has none.</summary>
    public string? Stamp { get; init; }

    /// <summary>Gets whether it has a storage class that can be read only after a restore.</summary>
    public bool IsArchived { get; init; }
}

/// <summary>A version of an object in a listing.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Version">Its version ID; null for the current version of a store without versions.</param>
/// <param name="Length">Its length in bytes.</param>
public sealed record ListedObject(string Name, string? Version, long Length)
{
    /// <inheritdoc cref="StoredObject.Stamp"/>
    public string? Stamp { get; init; }

    /// <inheritdoc cref="StoredObject.IsArchived"/>
    public bool IsArchived { get; init; }
}

/// <summary>A cold store did not do what was requested. The message names the store and the cause.</summary>
public sealed class ColdStoreException(string message) : IOException(message)
{
    /// <summary>Gets whether the store works, but the object is missing, too short, archived or has an unusable KMS key.</summary>
    public bool IsLost { get; init; }

    /// <summary>Gets whether it is lost because of its storage class or KMS key, so that it may become readable again.</summary>
    public bool IsWithheld { get; init; }

    /// <summary>Gets whether it is lost because the store has returned other bytes.</summary>
    internal bool IsAltered { get; init; }
}
