using System.Text.Json;
using Massif.Contracts;

namespace Massif.WebConsole.Tests;

public sealed class ResultChartTests
{
    private static readonly DateTimeOffset Start = new(2026, 12, 1, 0, 0, 0, TimeSpan.Zero);
    private static readonly SearchResponse None = new(null, null, null, null, null, null, null, null);

    [Fact]
    public void Missing_intervals_are_gaps_and_what_is_left_out_is_counted()
    {
        var chart = Lines((-999_999, "a", 1), (0, "a", 0), (0, "b", 1), (2, "a", null), (3, "a", -5));
        Assert.Equal([0, double.NaN, double.NaN, -5], Assert.Single(chart.Data!.Series).Points.Select(point => point.Value));
        Assert.Matches("1 row with a time outside.*leaves out 1 of 2 series", string.Concat(chart.Notes));
    }

    [Fact]
    public void Rows_that_do_not_fit_an_axis_are_not_drawn()
    {
        Assert.Null(Lines((0, "a", 1), (0, "a", 2)).Data);
        Assert.Null(Lines((0, "a", 1), (9_000, "a", 2)).Data);
        Assert.Null(Lines((0, "a", null)).Data);
    }

    [Theory]
    [InlineData("| stats count() by route", "labels.route")]
    [InlineData("| eval route = lower(route) | table route", null)]
    [InlineData("| stats dc(route) as route", null)]
    public void Only_an_unchanged_field_offers_a_filter(string query, string? expected)
    {
        var table = new ResultTable(Condition.ParseWithStages(query).Plan!, None with { Columns = [new("route", "group")] });
        Assert.Equal(expected, table.Columns[0].Field);
    }

    private static ResultChart Lines(params (int Minute, string Group, int? Value)[] points)
    {
        var plan = Condition.ParseWithStages("| timechart span=1m timefield=t avg(x) as v by g").Plan!;
        var rows = points.Select(one =>
            JsonSerializer.SerializeToElement(new { t = SearchLink.Rfc3339(Start.AddMinutes(one.Minute)), g = one.Group, v = one.Value }));
        var response = None with { Rows = [.. rows], Span = 60, Columns = [new("t", "time"), new("g", "group"), new("v", "value")] };
        return ResultChart.Of(new(plan, response), ChartKind.Lines, new(Start, Start.AddDays(7)), limit: 1);
    }
}
