using System.Collections.Immutable;

namespace Massif.Hosting.Members;

/// <summary>The members of a core or an edge, as the node uses them. Thread-safe.</summary>
/// <remarks>
/// A request is sent at most once, and requests can overtake each other. A failure is a reply with an error, not an exception. After a
/// failure the member may or may not have processed the request.
/// </remarks>
public interface IMembers
{
    /// <summary>The largest request, reply or setup.</summary>
    const int MessageBytesMax = 15 * 1024 * 1024;

    /// <summary>Gets the members in <c>members.yaml</c>. A member that is missing here has been removed.</summary>
    ImmutableArray<MemberState> Listed { get; }

    /// <summary>Gets whether a member is ready for <see cref="RouteAsync"/> with the current setup.</summary>
    bool CanRoute { get; }

    /// <summary>Gets whether a member is ready for <see cref="PlaceAsync"/>.</summary>
    bool CanPlace { get; }

    /// <summary>Sets what <see cref="IMemberWork.Prepare"/> gets on every member, including those that join later.</summary>
    void Configure(ReadOnlyMemory<byte> setup);

    /// <summary>Sends a request to an <see cref="IMemberWorker"/> that was prepared with the setup that is current at the call.</summary>
    Task<MemberReply> RouteAsync(ReadOnlyMemory<byte> request, TimeSpan timeout);

    /// <summary>Like <see cref="RouteAsync"/>, but other members get the request only if no preferred one is ready.</summary>
    Task<MemberReply> RoutePreferringAsync(Func<string, bool> isPreferred, ReadOnlyMemory<byte> request, TimeSpan timeout) =>
        RouteAsync(request, timeout);

    /// <summary>Sends a request to the <see cref="IMemberStore"/> that Cluster Sharding chooses. Consecutive keys spread evenly.</summary>
    /// <remarks>Spare, draining and full members are not chosen. The same key can lead to another member later.</remarks>
    Task<MemberReply> PlaceAsync(ulong key, ReadOnlyMemory<byte> request, TimeSpan timeout);

    /// <summary>Sends a request to the <see cref="IMemberStore"/> of one member. Fails at once if that member is unavailable.</summary>
    Task<MemberReply> AskAsync(string member, ReadOnlyMemory<byte> request, TimeSpan timeout);
}

/// <summary>A listed member.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="IsAvailable">Whether it is in the cluster and reachable.</param>
/// <param name="IsLeaving">Whether it must give up what it stores, because it is draining or spare.</param>
/// <param name="Incarnation">Changes whenever the member joins again, after which its disk may hold something else.</param>
/// <param name="IsFull">Whether it is available and reports a full disk.</param>
public sealed record MemberState(string Id, bool IsAvailable, bool IsLeaving = false, long Incarnation = 0, bool IsFull = false);

/// <summary>The outcome of a request.</summary>
/// <param name="Member">The ID of the member that replied, or at which a routed request timed out; otherwise empty.</param>
/// <param name="Body">The reply; empty after an error.</param>
/// <param name="Error">Why the request failed; null if it succeeded.</param>
public sealed record MemberReply(string Member, ReadOnlyMemory<byte> Body, string? Error = null);
