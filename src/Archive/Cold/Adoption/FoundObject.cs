namespace Massif.Archive;

/// <summary>What a name in a store has turned out to be.</summary>
public enum FoundKind
{
    /// <summary>A readable object with events.</summary>
    Events,

    /// <summary>A file with seals of the ledger.</summary>
    Seals,

    /// <summary>It is named like an object, but is altered, garbage, or missing beside its signatures.</summary>
    Unreadable,

    /// <summary>It needs a key that was not given.</summary>
    OtherKey,

    /// <summary>It belongs to a domain of another name.</summary>
    OtherDomain,

    /// <summary>No cold tier has such a name.</summary>
    Foreign,
}

/// <summary>An object in a store. The key alone vouches for nothing, because a faulty core has it.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Kind">What it is.</param>
public sealed record FoundObject(string Name, FoundKind Kind)
{
    /// <summary>Gets the entry that follows from its name and table; null unless it has events.</summary>
    /// <remarks>Only a signature tells which channels a shared object lacks, and where the objects of one channel join.</remarks>
    public ColdObject? Entry { get; init; }

    /// <summary>Gets the signatures beside it that name its table.</summary>
    public IReadOnlyList<ColdSignature> Signatures { get; init; } = [];

    /// <summary>Gets why it cannot be read; null if it can.</summary>
    public string? Cause { get; init; }

    /// <summary>Returns an object whose key was not given.</summary>
    public static FoundObject OfOtherKey(string name) =>
        new(name, FoundKind.OtherKey) { Cause = $"it needs the key with the ID {ObjectName.Parse(name)?.KeyId}" };

    /// <summary>Returns the hash of the domain's name in the name of an object.</summary>
    public static string DomainTagOf(string name) => ObjectName.Parse(name)?.DomainTag ?? "";
}
