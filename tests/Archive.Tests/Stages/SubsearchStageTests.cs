using Massif.Query;
using Massif.Query.Stages;
using Massif.Query.Tables;
using static Massif.Archive.Tests.StageRig;

namespace Massif.Archive.Tests;

/// <summary>The stages that read a subsearch or a table. The rig also checks that parts merge to the same bytes.</summary>
public sealed class SubsearchStageTests
{
    private static readonly List<byte[]> Events = Batches(
        ["k=in;u=ann;n=1", "k=in;u=bob;n=2", "k=in;n=3", "k=run;u=ann;c=id;n=7", "k=run;u=ann;c=ls", "k=run;u=Bob;c=ps", "k=run;c=w"],
        size: 2);

    private static readonly StageContext Context = new()
    {
        IsExact = true,
        Filter = EventFilter.TryParseSearch("labels.k == in", out var filter, out _) ? filter : null,
        Tables =
        [
            LookupTable.Create("staff", ["u", "team"], [["eve", "ops"], ["ann", "dev"]]),
            LookupTable.Create("patterns", ["u", "n"], [["B*", ""], ["a*", "9"]]),
        ],
    };

    [Theory]
    [InlineData("join u [search k=run] | table u c n", "{'u':'ann','c':'ls','n':1}")]
    [InlineData("join max=0 u [search k=run] | table c n", "{'c':'ls','n':1},{'c':'id','n':7}")]
    [InlineData("join max=0 overwrite=f u [search k=run] | table c n", "{'c':'ls','n':1},{'c':'id','n':1}")]
    [InlineData("join u [search k=run | sort c | fields u c] | table c", "{'c':'id'}")]
    [InlineData("join type=left u [search k=run | stats count by u] | table n count",
        "{'n':3,'count':null},{'n':2,'count':null},{'n':1,'count':2}")]
    [InlineData("join type=outer u [search k=run | fields u c] | stats count by c", "{'c':'ls','count':1}")]
    [InlineData("join u k [search k=run] | stats count", "{'count':0}")]
    [InlineData("sort n | head 1 | join u [search k=run | stats count by u] | table count", "{'count':2}")]
    [InlineData("join u [inputlookup staff] | table n team", "{'n':1,'team':'dev'}")]
    [InlineData("join u [search k=run | join u [inputlookup staff] | stats dc(c) as d by u team] | table d", "{'d':2}")]
    [InlineData("head 1 | append [search k=run | head 2] | table n c", "{'n':3,'c':null},{'n':null,'c':'w'},{'n':null,'c':'ps'}")]
    [InlineData("append [search k=run] | where u == \"ann\" | stats count by k", "{'k':'in','count':1},{'k':'run','count':2}")]
    [InlineData("stats count | append [search k=run | stats count]", "{'count':3},{'count':4}")]
    [InlineData("stats count by u | inputlookup append=t staff | stats sum(count) as s by u | where isnull(s) | table u", "{'u':'eve'}")]
    [InlineData("inputlookup staff", "{'u':'ann','team':'dev'},{'u':'eve','team':'ops'}")]
    [InlineData("inputlookup staff where team=O* | table u", "{'u':'eve'}")]
    [InlineData("inputlookup staff | search NOT [search k=run | fields u] | table u", "{'u':'eve'}")]
    [InlineData("search [search k=run | fields u] | table n", "{'n':2},{'n':1}")]
    [InlineData("search [search k=run c=id | fields u n] | stats count", "{'count':0}")]
    [InlineData("search [inputlookup patterns] | table n", "{'n':2}")]
    [InlineData("search [search k=run | eval u=\"*\" | fields u] | stats count", "{'count':0}")]
    [InlineData("search u IN [inputlookup staff] | table n", "{'n':1}")]
    public void A_stage_combines_both_sides(string stages, string rows)
    {
        Assert.Equal(rows, RowsOf(Run(stages, Events, context: Context)));
        Assert.True(StagePlan.TryParse(stages, new() { IsExact = true }, out _, out var error), error); // Before the tables are known.
        Assert.False(StagePlan.TryParse(stages, Context with { IsExact = false }, out _, out _));
    }

    [Fact]
    public void Whole_events_show_the_fields_of_both_sides()
    {
        var row = RowsOf(Run("join u [search k=run]", Events, context: Context));
        Assert.All(["'labels.c':'ls'", "'labels.k':'run'", "'labels.n':"], part => Assert.Contains(part, row, StringComparison.Ordinal));
        Assert.Contains("'labels.c':'w'", RowsOf(Run("append [search k=run]", Events, context: Context)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_join_notes_the_matches_that_it_does_not_take() =>
        Assert.EndsWith("takes all): 1.", NotesOf(Run("join u [search k=run]", Events, context: Context)), StringComparison.Ordinal);

    [Theory]
    [InlineData("join k [search * | stats list(n) as l by k]", StageRun.BytesMax, "the subsearch of stage 1 (join) is incomplete")]
    [InlineData("stats count by k | join k [search * | fields k n]", 1 << 20, "the subsearch of stage 2 (join) exceeds its share")]
    [InlineData("join k [search * | stats count by k] | stats count", 1 << 18, "the input of stage 1 (join) exceeds its share")]
    [InlineData("join max=0 k [search * | fields k] | where n < 0 | stats count", StageRun.BytesMax, "the joins exceed 10 million rows")]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_join_is_complete_or_an_error(string stages, long bytesMax, string error)
    {
        var events = Batches(Enumerable.Range(0, 3_200).Select(number => $"k=in;n={number}"));
        Assert.StartsWith(error, Run(stages, events, bytesMax, Context), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("join [search a]", "needs the fields")]
    [InlineData("join usetime=t u [search a]", "usetime is not supported")]
    [InlineData("join left=L u [search a]", "left is not supported")]
    [InlineData("join u [search a | stats count]", "no column 'u'")]
    [InlineData("stats count by u | join u [search a]", "returns whole events")]
    [InlineData("append maxout=5 [search a]", "takes all rows")]
    [InlineData("append [search a | append [search b | append [search c]]]", "two deep")]
    [InlineData("head 1 | inputlookup staff", "must begin")]
    [InlineData("inputlookup missing", "no table 'missing'")]
    [InlineData("search [search a]", "| fields NAME")]
    public void What_has_no_equal_meaning_is_refused(string stages, string expected)
    {
        Assert.False(StagePlan.TryParse(stages, Context, out _, out var error));
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_subsearch_cannot_ask_for_more_than_the_range_has()
    {
        var plan = StagePlan.Parse("append [search a earliest=-2h latest=-1h]", new(TestArchive.Received) { IsExact = true });
        Assert.NotNull(plan.FindWiderSubsearch(TestArchive.Received - 3_600_000_000_000));
        Assert.Null(plan.FindWiderSubsearch(TestArchive.Received - 7_200_000_000_000));
        Assert.NotNull(plan.FindWiderSubsearch(long.MinValue, TestArchive.Received - 3_600_000_000_001));
        Assert.Null(plan.FindWiderSubsearch(long.MinValue, TestArchive.Received - 3_600_000_000_000));
    }
}
