namespace Massif.Archive;

/// <summary>Where an archive may still have bytes of erased events.</summary>
public enum ErasurePlace
{
    /// <summary>In a file on the core.</summary>
    Local,

    /// <summary>In a file on a member.</summary>
    Member,

    /// <summary>In the cold store.</summary>
    Cold,

    /// <summary>In a cold object that nobody can delete before its lock ends.</summary>
    Locked,

    /// <summary>As hashes in the index of rare values.</summary>
    Index,
}

/// <summary>Something that an erasure has not removed yet.</summary>
/// <param name="Place">Where it is.</param>
/// <param name="Reason">What it is and why it is still there, for the user.</param>
public sealed record ErasureRemain(ErasurePlace Place, string Reason)
{
    /// <summary>Gets the end of the lock, for <see cref="ErasurePlace.Locked"/>.</summary>
    public DateTimeOffset? LockedUntil { get; init; }
}

/// <summary>What erasures have made an archive write since it was opened.</summary>
/// <param name="Blocks">The number of blocks that were rebuilt, locally or for cold objects.</param>
/// <param name="RebuiltBytes">Their new size.</param>
/// <param name="CopiedBytes">The size of the other blocks in the same files and objects, which were copied unchanged.</param>
public readonly record struct ErasureCounts(long Blocks, long RebuiltBytes, long CopiedBytes);
