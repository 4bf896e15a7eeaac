using System.Text.Json;
using Massif.Archive.Search;
using Massif.Query.Stages;
using static Massif.Archive.Tests.StageRig;

namespace Massif.Archive.Tests;

/// <summary>Estimates and limits, which must be reached alike on all cores.</summary>
public sealed class StageLimitTests
{
    private static readonly List<byte[]> Numbers = Batches(Enumerable.Range(1, 3_000).Select(i => $"n={i};pad={new string('x', i % 97)}"));

    [Theory]
    [InlineData(100_000, 0)]
    [InlineData(101_000, 0.03)]
    [InlineData(400_000, 0.03)]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_distinct_count_is_exact_up_to_100_000_and_then_marked(int count, double error)
    {
        var ids = Enumerable.Range(0, count).Concat(Enumerable.Range(0, 5_000))
            .Chunk(1_000).Select(some => $"id=[{string.Join(',', some)}]");
        var result = Run("stats dc(id) as n", Batches(ids, size: 40));
        Assert.Equal(count, JsonElement.Parse(result).GetProperty("rows")[0].GetProperty("n").GetDouble(), count * error);
        Assert.Equal(error > 0, NotesOf(result).StartsWith("n is an estimate", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("0.337")]
    [InlineData("-1e-300")]
    public void Every_percentile_is_within_the_stated_error(string factor)
    {
        var result = Run($"eval x = n * {factor} | stats {string.Join(',', Enumerable.Range(1, 99).Select(p => $"p{p}(x)"))}", Numbers);
        var exact = Enumerable.Range(1, 3_000).Select(i => i * JsonElement.Parse(factor).GetDouble()).Order().ToList();
        foreach (var (i, column) in JsonElement.Parse(result).GetProperty("rows")[0].EnumerateObject().Index())
            Assert.InRange(column.Value.GetDouble() / exact[(30 * (i + 1)) - 1], 0.992, 1.008);
        Assert.Contains("p99(x) is an estimate, within 0.8%", NotesOf(result), StringComparison.Ordinal);
    }

    [Fact]
    public void A_sum_is_exact_across_magnitudes_and_leaves_out_a_number_of_400_digits()
    {
        var events = Batches(["x=1e300", "x=1e-300", $"x={new string('7', 400)}", "x=-1e300", "x=1e99999999999999"], size: 2);
        var result = Run("stats sum(x) as s, count(x > 1e349) as huge", events);
        Assert.Equal("{'s':1e-300,'huge':2}", RowsOf(result));
        Assert.EndsWith(": 2.", NotesOf(result), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("stats count, max(pad), values(pad), p50(n), dc(n) by bin(n, 7)")]
    [InlineData("top 1 pad by n")]
    [InlineData("eval k = n % 700 | dedup k")]
    [InlineData("sort pad | head 1500")]
    [Trait(Tier.Name, Tier.Deep)]
    public void The_memory_limit_is_reached_at_the_same_byte_in_any_order(string stages)
    {
        var (tooLittle, enough) = (100_000L, 10_000_000L);
        while (enough - tooLittle > 1)
        {
            var middle = (tooLittle + enough) / 2;
            var result = Run($"{stages} | stats count", Numbers, middle);
            if (result.Contains("exceeds the memory limit", StringComparison.Ordinal)) tooLittle = middle;
            else enough = middle;
        }

        Assert.InRange(enough, 100_002, 9_999_999);
    }

    [Theory]
    [InlineData("", "| head 1 ", 33, "column 291: a query can have at most 32 stages")]
    [InlineData("", "| head 1 ", 1_000, "column 4097: the limit is 32 stages")]
    [InlineData("where x > ", "7", 400, "column 11: a number can have up to 100")]
    [InlineData("where x == ", "7", 400, "column 12: a number can have up to 100")]
    [InlineData("eval x = ", "(", 4_000, "column 61: more than 50 nested levels")]
    [InlineData("eval x = 1", "+1", 2_000, "column 1010: an expression can have at most 500")]
    public void A_query_that_is_too_large_is_rejected(string start, string part, int times, string error)
    {
        Assert.False(StagePlan.TryParse(start + string.Concat(Enumerable.Repeat(part, times)), new(), out _, out var actual));
        Assert.StartsWith(error, actual, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("eval x = t . t, x = x . x, x = x . x, x = x . x", "size limit")]
    [InlineData("eval x = replace(substr(t, 1, 99), \"a\", t)", "size limit")]
    [InlineData("eval b = l, c = l | stats max(none) as x by l, b, c | head 1", "only their first 1,000 groups")]
    public void Work_that_would_explode_is_bounded_and_reported(string stages, string note)
    {
        var events = Batches([$"t={new string('a', 9_000)};l=[{string.Join(',', Enumerable.Range(0, 1_000))}]"]);
        var result = Run($"{stages} | table x", events);
        Assert.Equal("{'x':null}", RowsOf(result));
        Assert.Contains(note, NotesOf(result), StringComparison.Ordinal);
    }

    [Fact]
    public void A_repeated_group_with_very_many_states_gives_a_result()
    {
        const string Explosive = "(?:[ab]*a[ab]{30}){30}";
        using var archive = Stored(Batches([$"t={new string(new Random(1).GetItems<char>("ab", 8_000))}-c"]));
        Assert.Empty(archive.Events(archive.All($"labels.t matches '{Explosive}c'")));
        Assert.Single(archive.Events(archive.All("labels.t matches '^(?:[ab]{30}){30}'")));
    }

    [Theory]
    [InlineData("a.*b{500}|a")] // Each match is certain only at the end of the text.
    public void A_replacement_that_could_take_too_many_steps_is_null_with_a_note(string expression)
    {
        var events = Batches([$"t={new string('a', 8_000)}"]);
        var result = Run($"eval x = replace(t, \"{expression}\", \"\") | table x", events);
        Assert.Equal("{'x':null}", RowsOf(result));
        Assert.Contains("size limit", NotesOf(result), StringComparison.Ordinal);
    }

    [Fact]
    public void Random_stages_give_an_error_or_a_result()
    {
        var words = ("| | , , ( ) ( ) = == > : - + * / % . by as and not in like n n pad tags @timestamp labels labels. `` \"\" \"a\" " +
            "'n' 0 -1 1e350 5m span= limit= null 😀 \\ [ assets").Split(' ');
        string[] calls = [.. StageSyntax.Functions, .. StageSyntax.Aggregates];
        string[] operands =
            ["n", "pad", "tags", "_time", "0", "-1", "1e350", "-1e-350", "\"\"", "\"😀\"", "\".\"", "null", "split(pad, 1)"];
        var (random, events, valid) = (new Random(1), Batches(["n=-5;pad=😀", "n=[1,\"x\",true]", "pad=0"], size: 1), 0);
        for (var i = 0; i < 6_000; i++)
        {
            var call = $"{random.GetItems(calls, 1)[0]}({string.Join(',', random.GetItems(operands, random.Next(4)))})";
            var stage = StageSyntax.Stages[random.Next(StageSyntax.Stages.Count)];
            var noise = $"{stage} {string.Join(' ', random.GetItems([.. words, call], random.Next(5)))}";
            var stages = (i % 3) switch { 0 => $"eval x = {call} | sort x", 1 => $"stats {call} by n", _ => noise };
            if (StagePlan.TryParse(stages, new(), out _, out var error)) valid += Run(stages, events).StartsWith('{') ? 1 : 0;
            else Assert.Matches(@"^column \d+: ", error);
        }

        Assert.InRange(valid, 500, 5_000);
    }

    [Fact]
    public void Blocks_with_a_group_for_each_event_are_read_into_one_state()
    {
        using var archive = Stored(Batches(Enumerable.Range(0, 40_000).Select(i => $"id={i % 30_000}")));
        var stages = StagePlan.Parse("stats count as n by id | stats count by n", new());
        var question = archive.All() with { Result = SearchResult.Table, Stages = stages };
        Assert.Equal("{'n':1,'count':20000},{'n':2,'count':10000}", RowsOf(archive.Ask(question)));
        Assert.All(["!", "AAAA", "BgEAAAAG"], cursor =>
            Assert.Throws<StageException>(() => archive.Ask(question with { Cursor = cursor })));
    }

    [Fact]
    public void Random_names_do_not_displace_the_common_fields()
    {
        using var archive = Stored(Batches(Enumerable.Range(0, 6_000).Select(i =>
            $"junk{i}=1;id={(i % 2 == 0 ? "often" : i)}" + (i < 5_000 ? "" : $";late={(i % 4 == 0 ? "n/a" : "0.5")}"))));
        var question = archive.All(limit: 1) with { Result = SearchResult.Fields };
        var all = archive.Ask(question).Replace('"', '\'');
        const string Late =
            "{'name':'labels.late','count':1000,'types':['number','text'],'distinct':2,'top':[{'value':'0.5','count':750}]}";
        Assert.Contains(Late, all, StringComparison.Ordinal);
        Assert.Contains("'count':6000,'types':['number','text'],'sampled':true,'top':[{'value':'often'}]", all, StringComparison.Ordinal);
        Assert.Contains("{'name':'log.source.address','count':6000,'types':['address']", all, StringComparison.Ordinal);
        Assert.Equal(FieldCensus.LabelsMax + 1, all.Split("'labels.").Length);
        Assert.Contains("Rare ones were left out", all, StringComparison.Ordinal);

        var newest = archive.Ask(question with { Sample = 700 });
        Assert.Contains("\"labels.late\",\"count\":700", newest, StringComparison.Ordinal);
        Assert.Equal("Only the newest 700 events were read.", NotesOf(newest));
    }

    private static TestArchive Stored(List<byte[]> batches)
    {
        var archive = new TestArchive();
        batches.ForEach(archive.Add);
        archive.Open.Commit((ulong)batches.Count + 1);
        return archive;
    }
}
