using System.Text.Json;
using Massif.Client.Queries;

namespace Massif.Client.Tests;

public sealed class FieldCheckTests
{
    [Theory]
    [InlineData("| top route", """{"route":"a","count":2,"percent":100}""", null)]
    [InlineData("host.name:a | stats count() as n", """{"n":2}""", null)]
    [InlineData("| stats avg(took) as mean, dc(user.name) as n by route", """{"route":"a","mean":2.5,"n":1}""", null)]
    [InlineData("host.name:a | stats count() as n", """{"n":0}""", "host.name")]
    [InlineData("host.name:a | stats count() as n | stats count() as m", """{"m":1}""", "host.name")]
    [InlineData("event.kind:alert | stats count() as n", """{"n":0}""", null)]
    [InlineData("NOT host.name:a | stats count() as n", """{"n":2}""", "host.name")]
    [InlineData("| stats count() as n by route", """{"route":null,"n":2}""", "route")]
    [InlineData("| stats dc(took) as n, values(took) as v, count() as took", """{"n":0,"v":[],"took":2}""", "took")]
    [InlineData("| eval took = coalesce(took, 1) | stats max(took) as n by took", """{"took":1,"n":1}""", "took")]
    public async Task Only_fields_that_the_result_does_not_show_are_searched_for(string typed, string row, string? doubtful)
    {
        var (query, searches) = (UserQuery.Parse(typed, new(Statistics: null)), 0);
        Assert.Null(query.Error);
        var check = new ResultCheck((_, _) =>
        {
            searches++;
            return Task.FromResult(new SearchAnswer(null, new(1, 1), [], "no response"));
        });
        var answer = new SearchAnswer(JsonElement.Parse($$"""{"rows":[{{row}}]}"""), new(1, 1), [], null);
        var warnings = await check.WarnAsync(query, new() { Kind = SearchKind.Table, Where = query.Condition }, answer, default);
        Assert.Equal(doubtful is null ? [] : [$"Could not check whether any event has these fields: {doubtful}."], warnings);
        Assert.Equal(warnings.Count, searches);
    }
}
