using Massif.Reb.Protocol;

namespace Massif.Domain;

/// <summary>Makes the description of the next epoch from the present one.</summary>
public static class DomainEdit
{
    /// <summary>
    /// Returns the next description with these nodes. f is as large as the cores allow, and t too if it was the largest before.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">No group of so many cores is possible.</exception>
    public static DomainDescription Next(DomainDescription present, IReadOnlyList<DomainNode> nodes)
    {
        var cores = nodes.Count(node => node.Role == NodeRole.Core);
        var recovering = present.Quorums.Recovering;
        var faults = cores == present.Replicas.Count
            ? present.Quorums.Faults
            : Math.Max(0, (cores - 1 - (2 * recovering)) / 3);
        var largest = nodes.Count(node => node.Role == NodeRole.Relay) / 2;
        var pathFaults = present.PathFaults == present.Relays.Count / 2 ? largest : Math.Min(present.PathFaults, largest);
        return Next(present, nodes, faults, recovering, pathFaults, present.Channels, present.Protocol, present.Operators);
    }

    /// <summary>
    /// Returns the next description of a domain that cannot go on by itself: it begins with the state of one of its cores.
    /// </summary>
    /// <param name="present">The present description.</param>
    /// <param name="nodes">Its nodes, with new keys for the cores that lost their votes.</param>
    /// <param name="state">The hash of the state.</param>
    /// <param name="by">Id of the operator.</param>
    /// <param name="notes">What the operator accepts with it (<see cref="DomainDescription.RestartNotes"/>).</param>
    /// <param name="operators">Those of the provider and of all tenants; null to keep them.</param>
    public static DomainDescription Restart(
        DomainDescription present, IReadOnlyList<DomainNode> nodes, Digest state, string by, IReadOnlyList<string>? notes = null,
        IReadOnlyList<DomainOperator>? operators = null)
    {
        var staffed = operators is null ? present : Next(present, operators);
        return Next(
            present, nodes, present.Quorums.Faults, present.Quorums.Recovering, present.PathFaults, present.Channels, present.Protocol,
            staffed.Operators, state, by, notes, tenants: staffed.Tenants);
    }

    /// <summary>Returns the next description with the contents of another one, whose epochs do not count.</summary>
    public static DomainDescription Next(DomainDescription present, DomainDescription wanted) => Next(present, wanted, node => node);

    /// <summary>The same, with a change to each of its nodes.</summary>
    public static DomainDescription Next(DomainDescription present, DomainDescription wanted, Func<DomainNode, DomainNode> change)
    {
        var nodes = wanted.Nodes.Select(change).Select((node, i) => node with
        {
            Since = i < present.Nodes.Count && NextDomain.IsSame(present.Nodes[i], node)
                ? present.Nodes[i].Since
                : present.Epoch + 1,
        }).ToList();
        return Next(
            present, nodes, wanted.Quorums.Faults, wanted.Quorums.Recovering, wanted.PathFaults, wanted.Channels, wanted.Protocol,
            wanted.Operators, policies: wanted);
    }

    /// <summary>Returns the next description, which differs only in its feature level, and in a first section archive.</summary>
    public static DomainDescription Upgrade(DomainDescription present, int level, DomainArchive? archive = null)
    {
        return Next(
            present, present.Nodes, present.Quorums.Faults, present.Quorums.Recovering, present.PathFaults, present.Channels,
            present.Protocol, present.Operators, level: level, archive: archive, mayShorten: true);
    }

    /// <summary>Returns the next description with another section archive. It states what that gives up.</summary>
    public static DomainDescription Keep(DomainDescription present, DomainArchive archive) => Next(
        present, present.Nodes, present.Quorums.Faults, present.Quorums.Recovering, present.PathFaults, present.Channels,
        present.Protocol, present.Operators, archive: archive, mayShorten: true);

    /// <summary>Returns the next description, which only resets agreed time (T18).</summary>
    public static DomainDescription ResetTime(DomainDescription present) => Next(
        present, present.Nodes, present.Quorums.Faults, present.Quorums.Recovering, present.PathFaults, present.Channels,
        present.Protocol, present.Operators, resetsTime: true);

    /// <summary>Returns the next description, which allows other releases.</summary>
    public static DomainDescription Allow(DomainDescription present, ReleasePolicy releases) => Next(
        present, present.Nodes, present.Quorums.Faults, present.Quorums.Recovering, present.PathFaults, present.Channels,
        present.Protocol, present.Operators, releases: releases);

    /// <summary>Returns the next description with another <see cref="DomainDescription.RequiresAttestation"/>.</summary>
    public static DomainDescription RequireAttestation(DomainDescription present, bool? required) => Next(
        present, present.Nodes, present.Quorums.Faults, present.Quorums.Recovering, present.PathFaults, present.Channels,
        present.Protocol, present.Operators, attestation: new(required));

    /// <summary>Returns the next description, which trusts other CAs.</summary>
    public static DomainDescription Trust(DomainDescription present, IReadOnlyList<DomainAuthority> authorities) => Next(
        present, present.Nodes, present.Quorums.Faults, present.Quorums.Recovering, present.PathFaults, present.Channels,
        present.Protocol, present.Operators, authorities: authorities);

    /// <summary>Returns the next description with other tenants, and with other nodes unless those are null.</summary>
    public static DomainDescription WithTenants(
        DomainDescription present, IReadOnlyList<DomainTenant> tenants, IReadOnlyList<DomainNode>? nodes = null) => Next(
        present, nodes ?? present.Nodes, present.Quorums.Faults, present.Quorums.Recovering, present.PathFaults, present.Channels,
        present.Protocol, present.Operators, tenants: tenants, mayShorten: true);

    /// <summary>Returns the next description with other operators: those of the provider, and those of all tenants.</summary>
    public static DomainDescription Next(DomainDescription present, IReadOnlyList<DomainOperator> operators)
    {
        var ofTenant = operators.ToLookup(one => one.Tenant);
        var tenants = present.Tenants.Select(tenant => tenant with { Operators = [.. ofTenant[tenant.Name]] });
        return Next(
            present, present.Nodes, present.Quorums.Faults, present.Quorums.Recovering, present.PathFaults, present.Channels,
            present.Protocol, [.. ofTenant[null]], tenants: [.. tenants]);
    }

    /// <summary>Returns the next description with other channels.</summary>
    public static DomainDescription Next(DomainDescription present, IReadOnlyList<DomainChannel> channels)
    {
        return Next(
            present, present.Nodes, present.Quorums.Faults, present.Quorums.Recovering, present.PathFaults, channels, present.Protocol,
            present.Operators);
    }

    /// <summary>Returns the nodes with a new one at the end, or in the place of a removed one with the same id.</summary>
    public static IReadOnlyList<DomainNode> Add(DomainDescription present, DomainNode node) =>
        Add(present.Nodes, node with { Since = present.Epoch + 1 });

    /// <summary>The same for nodes that were changed already.</summary>
    public static IReadOnlyList<DomainNode> Add(IReadOnlyList<DomainNode> nodes, DomainNode node)
    {
        var place = nodes.ToList().FindIndex(other => other.Id == node.Id);
        return place < 0
            ? [.. nodes, node with { Index = new((ushort)nodes.Count) }]
            : [.. nodes.Select((other, i) => i == place ? node with { Index = other.Index } : other)];
    }

    /// <summary>Returns the nodes without one: its place stays, because streams are known by the positions of their edges.</summary>
    public static IReadOnlyList<DomainNode> Remove(DomainDescription present, string id)
    {
        return
        [
            .. present.Nodes.Select(node => node.Id == id
                ? new DomainNode(node.Index, id, NodeRole.Retired, [], null, default, NodePublicKeys.None)
                {
                    Since = present.Epoch + 1,
                    Tenant = node.Tenant,
                }
                : node),
        ];
    }

    /// <summary>Returns the next description after a renewal, with the renewed core among these nodes.</summary>
    internal static DomainDescription Renew(DomainDescription present, IReadOnlyList<DomainNode> nodes) => Next(
        present, nodes, present.Quorums.Faults, present.Quorums.Recovering, present.PathFaults, present.Channels, present.Protocol,
        present.Operators, renewals: present.Has(Feature.LastingProposals) ? present.ConsecutiveRenewals + 1 : 0);

    /// <summary>Returns the next description with the contents of one that was proposed earlier, and these nodes.</summary>
    internal static DomainDescription Carry(DomainDescription present, DomainDescription proposed, IReadOnlyList<DomainNode> nodes) => Next(
        present, nodes, proposed.Quorums.Faults, proposed.Quorums.Recovering, proposed.PathFaults, proposed.Channels, proposed.Protocol,
        proposed.Operators, level: proposed.FeatureLevel, policies: proposed, resetsTime: proposed.ResetsTime,
        mayShorten: proposed.ArchiveShortened.Count > 0);

    private static DomainDescription Next(
        DomainDescription present,
        IReadOnlyList<DomainNode> nodes,
        int faults,
        int recovering,
        int pathFaults,
        IReadOnlyList<DomainChannel> channels,
        ProtocolConstants protocol,
        IReadOnlyList<DomainOperator> operators,
        Digest? restart = null,
        string? restartedBy = null,
        IReadOnlyList<string>? notes = null,
        int? level = null,
        uint renewals = 0,
        ReleasePolicy? releases = null,
        DomainDescription? policies = null,
        bool resetsTime = false,
        IReadOnlyList<DomainAuthority>? authorities = null,
        DomainArchive? archive = null,
        bool mayShorten = false,
        IReadOnlyList<DomainTenant>? tenants = null,
        NewValue<bool?>? attestation = null) =>
        new(
            present.Name, faults, recovering, pathFaults, present.Epoch + 1, present.Demo, nodes, channels, protocol,
            level ?? present.FeatureLevel)
        {
            PreviousFaults = present.Quorums.Faults,
            ConsecutiveRenewals = renewals,
            RestartState = restart,
            RestartedBy = restartedBy,
            RestartNotes = notes ?? [],
            ResetsTime = resetsTime,
            Operators = operators,
            Tenants = tenants ?? (policies ?? present).Tenants,
            Approvals = (policies ?? present).Approvals,
            Recovery = (policies ?? present).Recovery,
            Releases = releases ?? (policies ?? present).Releases,
            RequiresAttestation = attestation is null ? (policies ?? present).RequiresAttestation : attestation.Value,
            Authorities = authorities ?? (policies ?? present).Authorities,
            Archive = archive ?? (policies ?? present).Archive,
            ArchiveShortened = mayShorten
                ? ArchiveShortening.Between(present, archive ?? (policies ?? present).Archive, tenants ?? (policies ?? present).Tenants)
                : [],
        };

    /// <summary>Replaces a setting for which null is a value too.</summary>
    private sealed record NewValue<T>(T Value);
}
