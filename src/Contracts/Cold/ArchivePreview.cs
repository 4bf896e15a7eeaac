using Massif.Domain;

namespace Massif.Contracts;

/// <summary>What a description would mean for the archive of one core.</summary>
public sealed record ArchivePreview
{
    /// <summary>Gets what the core would keep. Absent if it has no archive.</summary>
    public DomainArchive? Keeps { get; init; }

    /// <summary>Gets whether a store in its <c>node.yaml</c> overrides the domain's.</summary>
    public bool HasOwnStore { get; init; }

    /// <summary>Gets why it cannot write, read or lock objects in the domain's store. Absent if it can, or would not use it.</summary>
    public string? StoreError { get; init; }

    /// <summary>Gets whether it has not contacted a new store, because the description lacks the required approvals.</summary>
    public bool IsStoreUntried { get; init; }

    /// <summary>Gets what the shorter retention would delete. Absent if nothing.</summary>
    public ArchiveLoss? Expired { get; init; }

    /// <summary>Gets the channels with a longer retention whose earlier events are in shared files, and expire with those.</summary>
    /// <remarks>Those of a tenant are named as in <c>acme/events</c>.</remarks>
    public IReadOnlyList<string> SharedChannels { get; init; } = [];

    /// <summary>Gets the expired objects of this domain in a new store, or of a new key, that it would delete. Absent if none.</summary>
    public ArchiveLoss? Uncataloged { get; init; }

    /// <summary>Gets the other cold objects that it could no longer read, because their store or key is gone. Absent if none.</summary>
    public ArchiveLoss? Unreachable { get; init; }
}

/// <summary>Events that a core would lose.</summary>
/// <param name="Events">Their number; 0 for objects that are in no catalog.</param>
/// <param name="Objects">The number of cold objects among them.</param>
/// <param name="Since">The time of the earliest.</param>
/// <param name="Until">The time of the latest.</param>
public sealed record ArchiveLoss(long Events, long Objects, DateTimeOffset Since, DateTimeOffset Until);
