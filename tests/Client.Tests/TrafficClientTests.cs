using System.Text.Json;

namespace Massif.Client.Tests;

public sealed class TrafficClientTests
{
    private const string TooLarge = "the events need too much memory; narrow the query or the time range";

    [Theory]
    [InlineData(3, 4, 0)]
    [InlineData(-1, 0, 2)]
    public async Task A_period_that_is_too_large_is_split_or_reported(int maxDays, long count, int warnings)
    {
        var now = DateTimeOffset.UtcNow;
        var page = JsonElement.Parse("""{"rows":[{"n":1,"client":"10.0.0.1","target":"10.0.0.2","port":22}],"more":false}""");
        var traffic = await TrafficClient.ReadAsync(
            (request, _) => Task.FromResult<SearchAnswer>((request.Until ?? now) - request.Since > TimeSpan.FromDays(maxDays)
                ? new(null, new(1, 9), [], TooLarge)
                : new(page, new(1, 9), [], null)),
            new(now.AddDays(-8)),
            default);
        Assert.Equal((count, warnings), (traffic.Flows.SingleOrDefault()?.Count ?? 0, traffic.Warnings.Count));
    }
}
