using System.Text;
using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client.Tests;

/// <summary>Tries each primitive with every combination of small values, for every number of cores that respond.</summary>
public sealed class VotesTests
{
    [Theory]
    [InlineData("é😀<\\n\\\"/", @"\u00e9\uD83D\uDE00\u003C\u000a\u0022\/", @"\u00E9\uD83D\uDE00<\u000A\u0022/")]
    [InlineData("é", "é", "é")]
    [InlineData("é", @"\\u00e9", null)]
    [InlineData(@"a\"",\""b", "a\",\"b", null)]
    public void Escaping_is_no_difference_between_responses(string one, string other, string? agreed)
    {
        string[] texts = [$"[\"{one}\"]", $"[\"{other}\"]"];
        string[] expected = agreed is null ? [] : [$"[\"{agreed}\"]"];
        var votes = new Votes(1);

        Assert.Equal(expected, votes.JsonItems(texts.Select(text => new[] { new RawJson<string[]>(Encoding.UTF8.GetBytes(text)) })));
        Assert.Equal(expected, votes.IdenticalJson(texts));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void A_value_is_accepted_if_and_only_if_f_plus_1_cores_report_it(int faults)
    {
        var votes = new Votes(faults);
        foreach (var values in Responses(faults))
        {
            var accepted = values.Distinct().Where(value => values.Count(other => other == value) > faults).Order().ToList();
            var identical = votes.Identical(values).ToList();
            Assert.Equal(accepted, identical.Order());
            var sizes = identical.ConvertAll(value => values.Count(other => other == value));
            Assert.Equal(sizes.OrderDescending(), sizes);
            Assert.Equal(sizes, votes.Group(values, value => value).Select(group => group.Count()));
            Assert.Equal(accepted, votes.Items(values.Select(value => Enumerable.Repeat(value, 9))).Order());
        }
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public void No_f_cores_can_move_a_number_beyond_those_of_the_others(int faults)
    {
        var votes = new Votes(faults);
        foreach (var values in Responses(faults))
        {
            Assert.Equal(values.Where(value => Reaching(value) > faults).DefaultIfEmpty().Max(), votes.Highest(values));
            Assert.Equal(values.Where(value => Reaching(value) > 2 * faults).DefaultIfEmpty().Max(), votes.ReachedByCorrect(values));
            if (values.Length > faults) Assert.Equal(values.Where(value => Within(value) > faults).Min(), votes.Lowest(values));
            else Assert.Throws<ArgumentOutOfRangeException>(() => votes.Lowest(values));
            if (values.Length > 2 * faults) Assert.InRange(votes.Median(values), votes.Lowest(values), votes.Highest(values));
            else Assert.Throws<ArgumentOutOfRangeException>(() => votes.Median(values));

            int Reaching(int value) => values.Count(other => other >= value);
            int Within(int value) => values.Count(other => other <= value);
        }
    }

    [Fact]
    public void A_missing_response_is_no_vote()
    {
        Assert.Empty(new Votes(1).Identical([null, null, "a"]));
        Assert.Empty(new Votes(1).Items<string>([null, null, ["a"]]));
    }

    [Fact]
    public void A_group_has_the_first_item_of_each_core() => Assert.Equal(
        ["a1", "a3"], Assert.Single(new Votes(1).GroupItems<string, char>([["a1", "a2", "b1", "b2"], ["a3"]], item => item[0])));

    [Theory]
    [InlineData("1 1 2 2", 2)]
    [InlineData("1 1 1 9", 1)]
    [InlineData("x x 1 1", 1)]
    [InlineData("1 2 - -", null)]
    public void Of_several_agreed_responses_the_latest_counts(string versions, int? latest)
    {
        var responses = versions.Split(' ').Select(version => version switch
        {
            "-" => (JsonElement?)null,
            "x" => JsonElement.Parse("[]"),
            _ => JsonElement.Parse($$"""{"text":"","version":{{version}}}"""),
        });
        Assert.Equal(latest, new Votes(1).Latest<RulesResponse>(responses, response => response.Version)?.Version);
    }

    [Fact]
    public void A_rejection_has_the_text_on_which_the_cores_agree()
    {
        PostAnswer Reject(string text, string code = "stale") => new("core", true, text) { Code = code };
        var agreed = PostAnswer.Agreed(new(1), [Reject("rm -rf"), Reject("too old"), Reject("too old"), Reject("x", "busy")]);
        Assert.Equal(Reject("too old"), Assert.Single(agreed));
    }

    private static List<int[]> Responses(int faults)
    {
        List<int[]> all = [[]];
        for (var i = 0; all[i].Length < (3 * faults) + 1; i++) all.AddRange([[.. all[i], 1], [.. all[i], 2], [.. all[i], 3]]);
        return all;
    }
}
