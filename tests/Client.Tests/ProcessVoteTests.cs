using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client.Tests;

public sealed class ProcessVoteTests
{
    private static readonly ClientOptions Options = new(
        "massif", 1, [.. Enumerable.Range(1, 4).Select(i => new ReplicaAddress($"core{i}", "localhost", i))], null!, "default");

    [Theory]
    [InlineData(7, 7, 7)]
    [InlineData(null, 7, 999)]
    [InlineData(8, 7, 999, 8)]
    [InlineData(7, 7, -1, 8)]
    public void A_count_lies_between_those_of_correct_cores(int? expected, params int[] reported)
    {
        var responses = reported.Select(count =>
            (JsonElement?)JsonElement.Parse(ApiJson.Write(new ProcessesResponse([new("rule", count, 0, 0, 0, 0, 0, 0, 0)]))));
        Assert.Equal(expected, ProcessVote.Count(Options, [.. responses])?.Processes[0].Started);
    }
}
