using Massif.Archive.Blocks;

namespace Massif.Archive;

/// <summary>What the erasure of cold objects needs of its archive.</summary>
internal interface IColdHost
{
    /// <summary>Gets the current catalog.</summary>
    ColdCatalog Catalog { get; }

    /// <summary>Returns the local blocks at the positions of an object; null unless all are there and seem intact.</summary>
    List<ArchiveBlock>? FindLocal(ColdObject entry);

    /// <summary>Signs an uploaded object, and records it in place of another one.</summary>
    void Replace(ColdObject entry, ColdObject replacement, DateTimeOffset now, CancellationToken cancel);

    /// <summary>Returns an agreed time before which no batch at a position was ordered; null if none is known.</summary>
    long? TimeBefore(ulong position);

    /// <summary>Returns the cores that have an object in their catalog, or do not respond.</summary>
    IReadOnlyList<string> FindUsers(ColdObject entry, CancellationToken cancel);
}
