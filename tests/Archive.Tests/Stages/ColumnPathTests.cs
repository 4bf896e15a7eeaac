using System.Text;
using System.Text.RegularExpressions;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query;
using Massif.Query.Stages;
using static System.FormattableString;

namespace Massif.Archive.Tests;

/// <summary>Random searches on shaped columns against the same events one by one. Cores vote on the bytes of both.</summary>
[Trait(Tier.Name, Tier.FastAndDeep)]
public sealed class ColumnPathTests(VariedArchives archives) : IClassFixture<VariedArchives>
{
    private static readonly string[] Fields =
    [
        "source.ip", "source.port", "user.name", "host.name", "message", "odd", "items", "whole", "size", "route", "path", "labels.method",
        "client.ip", "related.ip", "source.address", "event.outcome", "tags", "@timestamp", "massif.time.error_us", "absent",
    ];

    private static readonly string[] Functions = ["dc", "dc", "dc", "count", "sum", "avg", "min", "max", "p90", "values", "latest"];

    [Fact]
    public void Aggregates_have_the_same_results_and_parts()
    {
        var random = new Random(1);
        for (var round = 0; round < Tier.Cases(600, fast: 110); round++)
        {
            // Some fields do not suit a form, as when two columns would have one name.
            var context = new StageContext(TestArchive.Received) { IsExact = round % 3 != 0 };
            var stages = Enumerable.Range(0, 100).Select(_ => Stages(random, form: round % 11))
                .First(text => StagePlan.TryParse(text, context, out _, out _));
            var plan = StagePlan.Parse(stages, context);
            var question = Question(random) with { Result = SearchResult.Table, Stages = plan };
            AssertSame(plan.Text, round % 2 == 0 ? question : question.Slice(question.First, question.Last, []));
        }
    }

    [Theory]
    [InlineData("stats dc(source.ip) by host.name")]
    [InlineData("stats values(path), dc(items), p50(size) by odd")]
    public void The_memory_limit_is_reached_at_the_same_byte(string stages)
    {
        var plan = StagePlan.Parse(stages, new());
        List<byte[]> batches = [archives.Batches[0], archives.Batches[^1]];
        var rows = InRows(plan, batches);

        Assert.Equal(rows.ToPart(isCanonical: true), OnColumns(plan, batches, rows.Bytes).ToPart(isCanonical: true));
        Assert.Throws<StageException>(() => OnColumns(plan, batches, rows.Bytes - 1));
    }

    [Fact]
    public void Rows_that_are_in_very_many_groups_are_all_aggregated()
    {
        var items = string.Join(',', Enumerable.Range(0, 30));
        var batches = StageRig.Batches(Enumerable.Range(0, 200).Select(i => Invariant($"a=[{items}];b=[{items}];c={i % 80};id={i}")));
        var plan = StagePlan.Parse("stats dc(id), sum(id) by a, b, c", new());

        Assert.Equal(InRows(plan, batches).ToPart(isCanonical: true), OnColumns(plan, batches).ToPart(isCanonical: true));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Fields_have_the_same_counts_and_samples()
    {
        var random = new Random(2);
        var all = archives.Rows.All(limit: 20) with { Result = SearchResult.Fields };
        Assert.Matches("labels.items[^}]*\"sampled\":true", archives.Rows.Ask(all));
        Assert.Matches("late_ms[^}]*\"sampled\":true", archives.Rows.Ask(all));
        AssertSame("all", all);
        AssertSame("the part with all samples", all.Slice(all.First, all.Last, []));
        for (var round = 0; round < Tier.Cases(90, fast: 9); round++)
        {
            var question = Question(random) with { Result = SearchResult.Fields, Sample = round % 3 == 0 ? random.Next(1, 3_000) : null };
            AssertSame(Invariant($"round {round}"), round % 3 == 1 ? question.Slice(question.First, question.Last, []) : question);
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Phrases_and_regular_expressions_find_the_same_events()
    {
        var (random, rounds, found) = (new Random(3), Tier.Cases(3_000, fast: 400), 0);
        for (var round = 0; round < rounds; round++)
        {
            var line = archives.Lines[random.Next(archives.Lines.Count)];
            var start = random.Next(20, line.Length - 1);
            var part = line.Substring(start, Math.Min(random.Next(2, random.Next(8) == 0 ? 90 : 16), line.Length - start));
            var field = random.GetItems(["_all", "_all", "message", "event.original"], 1)[0];
            var where = random.Next(4) switch
            {
                0 => $"{field} contains {Quote(part)}",
                1 => $"{field} like {Quote($"*{part.ToUpperInvariant().Replace("\\", "\\\\")}*")}",
                _ => $"{field} matches {Quote(Expression(part, random))}",
            };
            var question = archives.Rows.All(where) with { Result = SearchResult.Count };
            var expected = archives.Batches.Sum(batch => CountIn(batch, question.Where!));
            var archive = archives.Columns[round % archives.Columns.Length];
            Assert.Equal($$"""{{where}} {"count":{{expected}}}""", $"{where} {archive.Ask(question)}");
            if (expected > 0) found++;
        }

        Assert.InRange(found, rounds / 2, rounds);
    }

    [Fact]
    public void Long_values_that_hardly_repeat_are_counted_alike()
    {
        var question = archives.Rows.All() with { Result = SearchResult.Values, Field = Blocks.SearchField.Find("labels.path")! };
        Assert.All(archives.Columns, archive => Assert.Equal(archives.Rows.Ask(question), archive.Ask(question)));
    }

    private static string Quote(string text) => $"\"{text.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"";

    /// <summary>Returns an expression that mostly matches a text, with classes, choices and repetitions in place of some parts.</summary>
    private static string Expression(string text, Random random)
    {
        var expression = new StringBuilder(random.Next(2) == 0 ? "(?i)" : "");
        for (var at = 0; at < text.Length;)
        {
            var piece = text.Substring(at, Math.Min(random.Next(1, 6), text.Length - at));
            var literal = Regex.Escape(piece);
            expression.Append(random.Next(10) switch
            {
                0 => $"({literal}|took 8|keys)",
                1 => $"(?:x{literal})?{literal}",
                2 => $"({literal})+",
                3 => $"({literal}|[0-9]+)",
                4 => Regex.Replace(literal, "[0-9]", "[0-9]"),
                5 => $"(zz|{literal}){{0,2}}",
                _ => literal,
            });
            at += piece.Length;
        }

        return expression.ToString();
    }

    private static int CountIn(byte[] bytes, EventFilter filter)
    {
        Assert.True(BatchReader.TryOpen(bytes, out var batch, out _));
        var count = 0;
        foreach (var view in batch) count += filter.Holds(view) ? 1 : 0;
        return count;
    }

    private static string Stages(Random random, int form)
    {
        var (one, two, three) = (Field(), Field(), Field());
        var aggregates = $"{Function()}({one}) as a, count() as b, {Function()}({(random.Next(2) == 0 ? one : two)}) as c";
        return form switch
        {
            0 => $"stats {aggregates}",
            1 => $"timechart span=10s {aggregates} by host.name",
            2 => $"where {one} != \"7\" | stats {aggregates} by {three}",
            3 => $"rename {one} as x | where x != \"7\" | stats dc(x), sum(massif.count)",
            4 => $"mvexpand items | stats {aggregates} by items",
            5 => $"stats {aggregates}, count({one} > 7) as d by lower({two})",
            6 => $"fillnull value=\"none\" | stats {aggregates} by {three}",
            7 => $"stats {aggregates} by {two}, items",
            _ => $"stats {aggregates} by {three}",
        };

        string Field() => Fields[random.Next(Fields.Length)];

        string Function() => Functions[random.Next(Functions.Length)];
    }

    private static StageRun InRows(StagePlan plan, List<byte[]> batches) =>
        batches.Index().Aggregate(new StageRun(plan, 10, null, _ => { }), StageRig.Feed);

    private static StageRun OnColumns(StagePlan plan, List<byte[]> batches, long bytesMax = StageRun.BytesMax) =>
        batches.Aggregate(new StageRun(plan, 10, null, _ => { }, bytesMax), StageRig.FeedColumns);

    private SearchQuestion Question(Random random) =>
        archives.Rows.All(random.GetItems([null, null, "not source.port > 50000", "not message contains 7"], 1)[0], limit: 20) with
        {
            First = (ulong)random.Next(1, 3),
            Last = (ulong)(archives.Batches.Count - random.Next(2)),
            Channels = new Dictionary<string, ulong> { ["payments"] = (ulong)random.Next(1, 4) },
            Since = TestArchive.Received + (random.Next(-1_000, 1_000) * 1_000_000L),
        };

    private void AssertSame(string title, SearchQuestion question)
    {
        var expected = $"{title}: {archives.Rows.Ask(question)}";
        foreach (var archive in archives.Columns.Append(archives.PackedRows))
        {
            // In a whole list of fields, the order of the blocks decides between the equal draws of a repeated label.
            if (archive == archives.Split && question is { Result: SearchResult.Fields, Pass: null }) continue;
            Assert.Equal(expected, $"{title}: {archive.Ask(question)}");
        }
    }
}
