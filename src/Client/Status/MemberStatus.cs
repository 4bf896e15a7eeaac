using Massif.Contracts;

namespace Massif.Client;

/// <summary>A member of a core, as that core reports it, or of an edge, as f + 1 cores have heard from that edge.</summary>
/// <param name="Node">The ID of its core or edge.</param>
/// <param name="Member">Its state.</param>
public sealed record MemberStatus(string Node, MemberReport Member)
{
    /// <summary>Returns what is wrong with the member, a sentence each.</summary>
    public IEnumerable<string> Warnings()
    {
        var name = Member.Id.Length > 0 ? Member.Id : Member.Address;
        if (Member.Trouble is { } error)
        {
            var blocks = Member.StoredBytes > 0 ? $"; {Node} abstains from searches that need its blocks" : "";
            yield return $"member {name} of {Node}: {error}{blocks}";
        }

        if (Member.StoreTrouble is { } store) yield return $"member {name} of {Node} stores no new blocks: {store}";
        if (Member.LostFiles is { } lost)
            yield return $"member {name} of {Node} has lost {lost} of its archive files; searches for their events depend on other cores";
    }

    /// <summary>Returns the members of all cores and edges.</summary>
    internal static IReadOnlyList<MemberStatus> Of(IReadOnlyList<ReplicaStatus> replicas, Votes votes) =>
    [
        .. replicas.SelectMany(replica => replica.Report?.Members.Select(member => new MemberStatus(replica.Id, member)) ?? []),
        // Cores can be at different reports of an edge, so the counters are not compared. A faulty core cannot raise them.
        .. votes.GroupItems(replicas.Select(replica => replica.Report?.EdgeMembers), StateOf)
            .Select(same => new MemberStatus(same.Key.Edge, same.Key.Member with
            {
                Load = votes.Highest(same.Select(one => one.Member.Load)),
                Batches = votes.Highest(same.Select(one => one.Member.Batches)),
            })),
    ];

    private static EdgeMemberReport StateOf(EdgeMemberReport one) => one with { Member = one.Member with { Load = 0, Batches = 0 } };
}
