using Massif.Admin;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Cli.Tests;

public sealed class LossCheckTests
{
    // Each letter is the place of a node: the cores, then two relays and an edge.
    [Theory]
    [InlineData("abcd abe", 1, 0, "Ok: agreement survives the crash of any 1 of 5, stored evidence of any 2; .* compromise of any 1")]
    [InlineData("abcd abe", 1, 0, "Ok: paths survive the crash or compromise of any 1\n.*n6 .e.")]
    [InlineData("abcd aae", 1, 0, "Warning: the crash or compromise of a affects 2 paths")]
    [InlineData("aabc abe", 1, 0, "Warning: n0, n1 share .* stops agreement, but stored evidence remains; .* exposes .*\nOk.*: b, c, e")]
    [InlineData("aaab abe", 1, 0, "stored evidence is lost.*expose or destroy")]
    [InlineData("abcdef abe", 1, 1, "any 2 of 6 .1 during renewals., stored evidence of any 4; .* compromise of any 1")]
    [InlineData("aabbcc abc", 1, 1, "crash is survived, but agreement can pause .* compromise breaks")]
    [InlineData("abcdef abe", 1, 0, "crash of any 1 of 6")]
    [InlineData("aaaabbbb aba", 2, 0, "site a: its crash stops agreement")]
    [InlineData("abc- abe", 1, 0, "^NotDone: no site is set for n3$")]
    public async Task Losses_follow_from_the_quorums(string places, int f, int k, string expected) =>
        Assert.Matches(expected, await CheckAsync(places, f, k, ofSites: true));

    [Theory]
    [InlineData("aabc dee", "n0, n1 share the machine a")]
    [InlineData("a-bc dee", "n0, n1 share the machine a")]
    [InlineData("--bc dee", "n0, n1 share the machine 10.0.0.0")]
    [InlineData("abcd efg", "^Ok")]
    public async Task Without_a_host_the_address_counts(string places, string expected) =>
        Assert.Matches(expected, await CheckAsync(places, 1, 0, ofSites: false));

    [Theory]
    [InlineData("aabb ---", false, "^Warning: n0, n1 share the machine a.*n2, n3 share the machine b.*machines a, b share the address")]
    [InlineData("abcd ---", false, "^Ok: agreement survives the crash of any 1.*machines a, b, c, d share the address 127.0.0.1")]
    [InlineData("abcd ---", true, "^Ok: agreement survives the crash of any 1 of 4.*sites a, b, c, d share the address 127.0.0.1")]
    public async Task A_shared_address_is_reported_apart_from_the_declared_layout(string places, bool ofSites, string expected) =>
        Assert.Matches("(?s)" + expected, await CheckAsync(places, 1, 0, ofSites, "127.0.0.1"));

    [Theory]
    [InlineData("aabc ---", null, "^Warning: the cluster a runs n0, n1, and is one point of compromise.*\nOk: the cluster b")]
    [InlineData("---- ---", "core.massif.svc.cluster.local", "^Warning: the cluster cluster.local runs n0, n1, n2, n3")]
    [InlineData("---- ---", null, "^$")]
    public async Task A_cluster_is_one_point_of_compromise(string places, string? address, string expected) =>
        Assert.Matches(expected, await CheckAsync(places, 1, 0, true, address, new ClusterCheck()));

    private static async Task<string> CheckAsync(
        string places, int f, int k, bool ofSites, string? address = null, StateCheck? check = null)
    {
        var cores = places.Length - 4;
        var nodes = places.Remove(cores, 1).Select(place => place == '-' ? null : $"{place}").Select((place, i) => new DomainNode(
            new((ushort)i), $"n{i}", i < cores ? NodeRole.Core : i < cores + 2 ? NodeRole.Relay : NodeRole.Edge,
            [new(address ?? $"10.0.0.{(ofSites ? i : i / 2)}", 7400)], null, default, NodePublicKeys.None)
        { Host = place, Site = place, Cluster = place });
        var domain = new DomainDescription("test", f, k, 1, 1, false, [.. nodes], [new("events", StreamClass.Bulk, default)], new(), 2);
        var findings = await (check ?? new LossCheck(ofSites)).RunAsync(new(domain, null!, null!, null!, [], null!, default), default);
        return string.Join('\n', findings.Select(finding => $"{finding.Outcome}: {finding.Detail}"));
    }
}
