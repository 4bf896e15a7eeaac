using Massif.Client.Queries;
using Massif.Query;
using static Massif.Client.Tests.SubsearchTests;

namespace Massif.Client.Tests;

public sealed class TypedSubsearchTests
{
    [Theory]
    [InlineData("x user.name IN [search source.port:nine]", "column 36: 'nine' is not a number")]
    [InlineData("x user.name IN [search a | stats cuont]", "column 34: there is no aggregate 'cuont'")]
    [InlineData("user.name IN [search a | frobnicate]", "column 24: ")]
    [InlineData("user.name IN [search x host.name IN [search source.port:nine]]", "column 57: 'nine' is not a number")]
    [InlineData("user.name IN [search a | stats count by a, b]", "column 14: the subsearch must return one column")]
    [InlineData("[search a | head 5]", "column 1: the subsearch must return one column")]
    [InlineData("[search a | stats max(b)]", "column 1: the column 'max(b)' is not a field")]
    [InlineData("source.port in [22, 23]", "column 16: a subsearch begins with the word search")]
    [InlineData("usr.name IN [search a | fields user]", "column 10: IN needs a field before it")]
    [InlineData("a IN [search b IN [search c IN [search d]]]", "column 6: subsearches can be nested only two deep")]
    [InlineData("a IN [search 1] a IN [search 2] a IN [search 3] a IN [search 4] a IN [search 5]",
        "column 70: a filter can have at most 4")]
    [InlineData("x | where a in [search b]", "column 16: a subsearch belongs in the filter")]
    public void An_error_has_its_column_in_the_whole_query(string typed, string error) =>
        Assert.StartsWith(error, Parse(typed).Error, StringComparison.Ordinal);

    [Theory]
    [InlineData("user IN [search failed] | stats count", "search failed | fields user")]
    [InlineData("message IN [search failed]", "search failed | fields message")]
    [InlineData("labels.\"a b\" in [search failed]", "search failed | fields `labels.a b`")]
    [InlineData("x [search a [search b | top src] | fields user]", "search a src IN [search b | top src | fields src] | fields user")]
    public void A_condition_with_a_subsearch_means_the_same_if_it_is_typed_again(string typed, string subsearch)
    {
        var condition = Parse(typed).Condition;
        Assert.Equal([subsearch], Subsearches.In(condition));
        Assert.Equal(condition, Parse(condition!).Condition);
    }

    [Fact]
    public void A_relative_time_in_a_subsearch_is_resolved_with_the_moment_of_the_query()
    {
        var query = UserQuery.Parse("user.name IN [search earliest=-1h]", Advice, SearchMoment.At(DateTimeOffset.UnixEpoch.AddDays(1)));
        Assert.Contains("1970-01-01T23:00:00", Assert.Single(Subsearches.In(query.Condition)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("failed in [main]")]
    [InlineData("message in [queue]")]
    [InlineData("[search failed]")]
    [InlineData("\"user IN [search a | fields user]\"")]
    public void Brackets_in_text_are_no_subsearch(string typed)
    {
        var query = Parse(typed);
        Assert.Null(query.Error);
        Assert.Null(query.SubsearchColumns);
    }
}
