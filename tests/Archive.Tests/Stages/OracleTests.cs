using System.Globalization;
using System.Text.Json;
using Massif.Archive.Search;
using Massif.Query;
using Massif.Query.Stages;

namespace Massif.Archive.Tests;

/// <summary>Random queries give what DuckDB computes from the export, however the blocks are cut and the rows are paged.</summary>
public sealed class OracleTests
{
    private static readonly int QueriesPerSeed = Tier.Cases(150, fast: 40);

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 20)];

    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void Random_queries_agree_with_DuckDB() => Run(seed: 0);

    [Theory]
    [MemberData(nameof(Seeds))]
    [Trait(Tier.Name, Tier.Deep)]
    public void Further_seeds_agree_with_DuckDB(int seed) => Run(seed);

    private static void Run(int seed)
    {
        var (random, failures, withRows) = (new Random(seed), new List<string>(), 0);
        using var events = new OracleEvents(random);
        for (var number = 0; number < QueriesPerSeed; number++)
        {
            var query = new OracleQuery(random);
            if (Record.Exception(() => withRows += Math.Sign(Check(events, query))) is { } failure)
                failures.Add($"Seed {seed}, query {number}: {query.Filter} | {query.Stages}\n{failure.Message}\n{query.Sql}");
        }

        Assert.True(failures is [], string.Join("\n\n", failures.OrderBy(text => text.Length)));
        Assert.InRange(withRows, QueriesPerSeed * 3 / 4, QueriesPerSeed);
    }

    private static int Check(OracleEvents events, OracleQuery query)
    {
        var condition = default(string);
        if (query.Filter is not null) Assert.True(UserSearch.TryRead(query.Filter, out condition, out var error), $"{error}");
        var plan = StagePlan.Parse(query.Stages, new(TestArchive.Received));
        var answer = events.Plain.Ask(Question(events.Plain));
        var rows = RowsOf(JsonElement.Parse(answer));
        Compare(query, events.Rows(query.Sql), rows);
        Assert.Equal(answer, events.Compacted.Ask(Question(events.Compacted)));
        var cuts = new Random(answer.Length);
        Assert.Equal(answer, SliceRig.Ask(Question(events.Plain), cuts, events.Plain, events.Compacted));

        var (question, paged) = (Question(events.Compacted) with { Limit = Math.Max(1, rows.Count / 3) }, new List<JsonElement>());
        do
        {
            var page = JsonElement.Parse(events.Compacted.Ask(question));
            if (paged.Count <= question.Limit)
                Assert.Equal(page.GetRawText(), SliceRig.Ask(question, cuts, events.Plain, events.Compacted));
            Assert.InRange(RowsOf(page).Count, Math.Sign(rows.Count), question.Limit);
            paged.AddRange(RowsOf(page));
            question = question with { Cursor = page.GetProperty("more").GetBoolean() ? page.GetProperty("next").GetString() : null };
        }
        while (question.Cursor is not null && paged.Count <= rows.Count);
        Assert.Equal(rows.Select(row => row.GetRawText()), paged.Select(row => row.GetRawText()));
        return rows.Count;

        SearchQuestion Question(TestArchive archive) => archive.All(condition) with { Result = SearchResult.Table, Stages = plan };
    }

    private static List<JsonElement> RowsOf(JsonElement answer) => [.. answer.GetProperty("rows").EnumerateArray()];

    private static void Compare(OracleQuery query, List<string?[]> expected, List<JsonElement> rows)
    {
        Assert.True(expected.Count == rows.Count, $"{rows.Count} rows instead of {expected.Count}");
        var columns = query.Columns;
        foreach (var (at, row) in rows.Index())
        {
            if (!query.HasEvents) Assert.Equal(columns.Select(one => one.Name), row.EnumerateObject().Select(one => one.Name));
            foreach (var (column, value) in columns.Zip(expected[at]))
            {
                if (!row.TryGetProperty(column.Name, out var actual) || !Agrees(column, value, actual))
                    Assert.Fail($"Row {at}: {column.Name} is {actual.ValueKind} {actual} instead of {value ?? "null"}");
            }
        }
    }

    private static bool Agrees(OracleTerm column, string? expected, JsonElement actual)
    {
        if (expected is null) return actual.ValueKind == JsonValueKind.Null;
        if (column.IsArray)
        {
            var items = JsonSerializer.Deserialize<string[]>(expected)!;
            return actual.ValueKind == JsonValueKind.Array && actual.GetArrayLength() == items.Length
                && items.Index().All(one => Agrees(column with { IsArray = false }, one.Item, actual[one.Index]));
        }

        var isNumber = double.TryParse(expected, CultureInfo.InvariantCulture, out var number);
        if (column.Tolerance > 0)
            return actual.ValueKind == JsonValueKind.Number && Math.Abs(actual.GetDouble() - number) <= Math.Abs(number) * column.Tolerance;
        return column.Kind is OracleKind.Number or OracleKind.Boolean || (column.Kind == OracleKind.Mixed && isNumber)
            ? actual.GetRawText() == expected
            : actual.ValueKind == JsonValueKind.String && actual.ValueEquals(expected);
    }
}
