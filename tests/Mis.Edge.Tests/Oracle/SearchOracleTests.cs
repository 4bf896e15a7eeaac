using System.Collections.Concurrent;
using Massif.Events;

namespace Massif.Mis.Edge.Tests.Oracle;

/// <summary>By every input, a search and a rule find the events that a model predicts from the values that were sent.</summary>
[Trait(Tier.Name, Tier.FastAndDeep)]
public sealed class SearchOracleTests
{
    private const int EventCount = BatchPacker.ColumnEventsMin;
    private const int SearchesTogether = 12; // Their rules share the fuel of an event, and each reads all of it.

    private static readonly SearchGroup OfEdge = new([.. Prediction.OfEdge]);
    private static readonly ConcurrentDictionary<int, SearchGroup[]> GroupsBySeed = [];

    public static TheoryData<string> Routes { get; } = [.. Route.All.Keys];

    [Theory]
    [MemberData(nameof(Routes))]
    public async Task Searches_and_rules_find_what_was_sent(string name)
    {
        // In the fast tier, the routes take turns at the searches.
        var turns = Tier.Cases(all: 1, fast: 5);
        var turn = Route.All.Keys.ToList().IndexOf(name) % turns;
        for (var seed = 0; seed < Tier.Cases(all: 6, fast: 1); seed++)
            await CheckAsync(Route.All[name], seed, group => group % turns == turn);
    }

    [Theory]
    [InlineData("file, logfmt", 5)] // The words of name="a b" stand in different values.
    [InlineData("file, Windows XML", 1)] // A backslash precedes an entity, in a value beyond the room for labels.
    public Task A_seed_that_has_failed_passes(string name, int seed) => CheckAsync(Route.All[name], seed, _ => true);

    [Fact]
    public void Most_searches_tell_events_apart()
    {
        var sent = AwkwardValues.Events(new(0), EventCount);
        var predictions = Prediction.All(new(0));
        var telling = predictions.Count(one => sent.Any(one.Finds) && !sent.All(one.Finds));
        Assert.InRange(telling, predictions.Length * 9 / 10, predictions.Length);
    }

    private static async Task CheckAsync(Route route, int seed, Func<int, bool> hasTurn)
    {
        var sent = AwkwardValues.Events(new(seed), EventCount).ConvertAll(one => route.IsFlat ? one.Flattened() : one);
        var stored = new StoredEvents(await route.SendAsync(sent));
        Assert.Equal(sent.Count, stored.Count);
        var groups = GroupsBySeed.GetOrAdd(seed, GroupsOf).Where((_, index) => hasTurn(index)).Append(OfEdge);
        var differences = groups.SelectMany(group => group.Differences(sent, stored)).ToList();
        if (differences.Count > 0) Assert.Fail($"Seed {seed}, {differences.Count} searches:\n{string.Join('\n', differences.Take(8))}");
    }

    private static SearchGroup[] GroupsOf(int seed) =>
        [.. Prediction.All(new(seed)).Chunk(SearchesTogether).Select(some => new SearchGroup(some))];
}
