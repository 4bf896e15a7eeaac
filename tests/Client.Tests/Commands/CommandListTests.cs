using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client.Tests;

/// <summary>The commands to edges, as a client with four replicas believes them; one of them may lie.</summary>
public sealed class CommandListTests
{
    private static readonly ClientOptions Options = new(
        "massif", 1, [.. Enumerable.Range(1, 4).Select(i => new ReplicaAddress($"core{i}", "localhost", i))], null!, "default");

    [Fact]
    public void An_address_is_one_of_an_edge_if_two_replicas_say_so()
    {
        const string own = ", \"addresses\": [{\"edge\": \"edge1\", \"address\": \"10.14.0.2\"}]";
        const string lie = ", \"addresses\": [{\"edge\": \"edge1\", \"address\": \"192.0.2.7\"}]";
        var list = Count(CommandList.None, own, own, lie, null);
        Assert.Equal("10.14.0.2 is an address of edge1", list.RefusalOf(AddressRange.Parse("10.14.0.2", out _)!.Value));
        Assert.Null(list.RefusalOf(AddressRange.Parse("192.0.2.7", out _)!.Value));
        var refusal = list.RefusalOf(AddressRange.Parse("203.0.113.7", out _)!.Value);
        Assert.Contains("never blocks 203.0.113.0/24", refusal, StringComparison.Ordinal);
        Assert.Equal(list.Addresses, Count(list, null, null, lie, null).Addresses);
        Assert.Empty(Count(CommandList.None, "", "", lie, null).Addresses); // Replicas of an earlier version say nothing of them.
    }

    private static CommandList Count(CommandList before, params string?[] answers) =>
        CommandVote.Count(Options, answers.Select(one => one is null ? (JsonElement?)null : Says(one)), before);

    private static JsonElement Says(string more) => JsonElement.Parse(
        $$"""{"change": 1, "policy": "second_person: []\nnever: [203.0.113.0/24]\n", "commands": []{{more}}}""");
}
