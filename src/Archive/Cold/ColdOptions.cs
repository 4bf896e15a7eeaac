using System.Security.Cryptography;

namespace Massif.Archive;

/// <summary>The settings of a cold tier.</summary>
/// <param name="Store">The store, which the archive disposes.</param>
/// <param name="ReadKeys">Returns the 32-byte keys, the current one first. After an <see cref="IOException"/> it is called again.</param>
public sealed record ColdOptions(IColdStore Store, Func<IReadOnlyList<byte[]>> ReadKeys)
{
    /// <summary>Gets the name of the domain. Objects of another name or key are never deleted.</summary>
    public string Domain { get; init; } = "";

    /// <summary>Gets the ID of the core, which tells the objects of its index from those of the others.</summary>
    public string Core { get; init; } = "";

    /// <summary>Gets whether an object counts as stored only if it is locked for its retention.</summary>
    public bool ObjectLock { get; init; }

    /// <summary>Gets the length at which an object is full. Cores share objects only if it is equal.</summary>
    public long ObjectBytes { get; init; } = 32 * 1024 * 1024;

    /// <summary>Gets the time between two objects of which the scrub reads a sample.</summary>
    public TimeSpan ScrubInterval { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Gets whether cold events without an index are downloaded to index them.</summary>
    public bool IndexesHistory { get; init; } = true;

    /// <summary>Gets the source of random numbers from 0 to below a bound. The simulation replaces it with a seeded one.</summary>
    public Func<long, long> RandomBelow { get; init; } = UnpredictableBelow;

    internal static long UnpredictableBelow(long bound) =>
        (long)(BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong))) % (ulong)bound);
}

/// <summary>The state of a cold tier.</summary>
/// <param name="Objects">The number of objects in the catalog.</param>
/// <param name="Bytes">Their size.</param>
/// <param name="Events">The number of their events.</param>
/// <param name="LocalBytes">The size of the files on the core and its members.</param>
/// <param name="PendingBytes">The part of that which is not in the store.</param>
/// <param name="Damaged">The number of objects that are known to be lost or altered, and are not written off.</param>
/// <param name="Error">What does not work; null if nothing is known.</param>
public sealed record ColdStatus(long Objects, long Bytes, long Events, long LocalBytes, long PendingBytes, int Damaged, string? Error)
{
    /// <summary>Gets the number of lost or altered objects that are written off.</summary>
    public int WrittenOff { get; init; }

    /// <summary>Gets the bytes that searches, proofs and copies have fetched.</summary>
    public long FetchedBytes { get; init; }

    /// <summary>Gets the number of their requests.</summary>
    public long Requests { get; init; }

    /// <summary>Gets the bytes that were fetched to verify objects.</summary>
    public long VerifiedBytes { get; init; }
}
