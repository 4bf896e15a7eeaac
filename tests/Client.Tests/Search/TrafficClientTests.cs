using System.Text.Json;

namespace Massif.Client.Tests;

public sealed class TrafficClientTests
{
    private const string TooLarge = "the events need too much memory; narrow the query or the time range";

    [Theory]
    [InlineData(2, 1)]
    [InlineData(9, 0)]
    public async Task An_archive_that_starts_within_the_period_causes_a_warning(int retainedDays, int warnings)
    {
        var traffic = await TrafficClient.ReadWithGapsAsync(
            (_, _) => Task.FromResult(new SearchAnswer(JsonElement.Parse("""{"rows":[],"more":false}"""), new(5, 9), [], null)),
            (_, _) => Task.FromResult<IReadOnlyList<KeptSince>>([new(null, DateTimeOffset.UtcNow.AddDays(-retainedDays), 0, 0, 2)]),
            new(DateTimeOffset.UtcNow.AddDays(-7)),
            default);
        Assert.Equal(warnings, traffic.Warnings.Count);
    }

    [Theory]
    [InlineData(3, 4, 0)]
    [InlineData(-1, 0, 2)]
    public async Task A_period_that_is_too_large_is_split_or_reported(int maxDays, long count, int warnings)
    {
        var now = DateTimeOffset.UtcNow;
        var page = JsonElement.Parse("""{"rows":[{"counts":"1","clients":"10.0.0.1","target":"10.0.0.2","port":22}],"more":false}""");
        var traffic = await TrafficClient.ReadAsync(
            (request, _) => Task.FromResult<SearchAnswer>((request.Until ?? now) - request.Since > TimeSpan.FromDays(maxDays)
                ? new(null, new(1, 9), [], TooLarge)
                : new(page, new(1, 9), [], null)),
            new(now.AddDays(-8)),
            default);
        Assert.Equal((count, warnings), (traffic.Flows.SingleOrDefault()?.Count ?? 0, traffic.Warnings.Count));
    }
}
