namespace Massif.Archive.Members;

/// <summary>The members of a core, as its archive uses them. Each has a <see cref="BlockStore"/>. Thread-safe.</summary>
/// <remarks>A request is sent at most once. After a failure, the member may or may not have processed it.</remarks>
public interface IArchiveMembers
{
    /// <summary>The largest request or reply.</summary>
    const int MessageBytesMax = 15 * 1024 * 1024;

    /// <summary>Gets the members. One that is missing here has been removed.</summary>
    IReadOnlyList<ArchiveMember> Listed { get; }

    /// <summary>Gets whether a member accepts new blocks.</summary>
    bool CanPlace { get; }

    /// <summary>Sends a request to a member that accepts new blocks. Consecutive keys spread evenly.</summary>
    /// <exception cref="MemberException">The request failed.</exception>
    Task<(string Member, ReadOnlyMemory<byte> Reply)> PlaceAsync(ulong key, ReadOnlyMemory<byte> request);

    /// <summary>Sends a request to one member.</summary>
    /// <exception cref="MemberException">The request failed.</exception>
    Task<ReadOnlyMemory<byte>> AskAsync(string member, ReadOnlyMemory<byte> request);

    /// <summary>Reports a problem that the archive works around, but that an operator should know about.</summary>
    void Warn(string problem);
}

/// <summary>A member of a core.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="IsAvailable">Whether it is reachable.</param>
/// <param name="IsLeaving">Whether it must give up its blocks.</param>
/// <param name="Incarnation">Changes whenever it joins again.</param>
/// <param name="IsFull">Whether it is reachable and reports a full disk.</param>
public sealed record ArchiveMember(string Id, bool IsAvailable, bool IsLeaving, long Incarnation, bool IsFull = false);

/// <summary>A member did not store or provide blocks. The message names it, if it is known.</summary>
/// <param name="member">Its ID; empty if unknown.</param>
/// <param name="problem">The cause.</param>
public sealed class MemberException(string member, string problem)
    : IOException(string.IsNullOrEmpty(member) ? problem : $"member {member}: {problem}")
{
    /// <summary>Gets whether the blocks are lost or damaged, so that another attempt will not help.</summary>
    public bool IsPermanent { get; init; }
}
