using System.Text;
using System.Text.Json.Nodes;
using Massif.Benchmarks;
using Massif.Client;
using Massif.WebConsole;

namespace Massif.Integration.Tests.Cli;

public sealed class BenchComparisonTests
{
    private const string Count = """{"count":12}""";

    private const string Top = """
        {"value":"/a","count":7}
        {"value":"/b","count":5}
        """;

    [Fact]
    public void Equal_results_in_different_formats_give_ratios_to_the_peer()
    {
        var peer = Results(4, "{\"count(*)\":\"12\"}\n", "{\"path\":\"/a\",\"hits\":\"7\"}\n{\"path\":\"/b\",\"hits\":\"5\"}\n");
        var rows = Results(1, Count, Top).ToRows(peer);
        Assert.All(rows.Skip(2), row => Assert.Equal((0.25, "peer victorialogs"), (row.Ratio, row.LimitedBy)));
        Assert.Equal(("logs: all searches", 2_000, 8_000), (rows[^1].Name, rows[^1].Value, rows[^1].Limit));
    }

    [Theory]
    [InlineData("\n{\"path\":\"/b\",\"hits\":\"6\"}", "/a 7, /b 6")]
    [InlineData("\n{\"path\":\"/c\",\"hits\":\"5\"}", "/a 7, /c 5")]
    [InlineData("", "/a 7")]
    public void Unequal_results_fail_the_benchmark(string second, string shown)
    {
        var peer = Results(1, Count, "{\"path\":\"/a\",\"hits\":\"7\"}" + second);
        Assert.Equal(
            $"the results differ: \"query\" is /a 7, /b 5 in Massif, but {shown} in victorialogs",
            Assert.Throws<BenchException>(() => Results(1, Count, Top).ToRows(peer)).Message);
    }

    [Theory]
    [InlineData("", "found nothing")]
    [InlineData("{\"count(*)\":\"0\"}\n", "found nothing")]
    [InlineData("{\"count(*)\":", "invalid JSON")]
    public void An_empty_or_invalid_result_fails_the_benchmark(string output, string expected) =>
        Assert.Contains(expected, Assert.Throws<BenchException>(() => Results(1, output)).Message, StringComparison.Ordinal);

    [Fact]
    public void Both_programs_get_the_same_objects()
    {
        var (lines, objects) = (Generate(isSyslog: true), Generate(isSyslog: false));
        Assert.Equal((4_001, 4_001), (lines.Length, objects.Distinct().Count()));
        Assert.All(lines.Zip(objects), pair =>
        {
            var parts = pair.First.Split(" api: ");
            var expected = JsonNode.Parse(parts[1])!;
            expected["host"] = parts[0].Split(' ')[^1];
            var actual = JsonNode.Parse(pair.Second)!.AsObject();
            Assert.True(actual.Remove("_time") && JsonNode.DeepEquals(expected, actual));
        });

        static string[] Generate(bool isSyslog) =>
            [.. StructuredLines.Generate(4_001, isSyslog).SelectMany(block => Encoding.UTF8.GetString(block.Bytes.Span[..^1]).Split('\n'))];
    }

    [Fact]
    public void The_Web_dashboard_is_that_of_the_console()
    {
        var panels = Dashboard.Parse("web", ShippedDashboards.Find("web")!.Text, new())!.Panels;
        Assert.Equal(
            panels.Select(panel => (panel.Search, panel.Field, panel.Chart is PanelChart.Columns or PanelChart.Lines)),
            DashboardBenchmark.WebPanels().Select(one => (one.Where!, one.Field ?? one.SplitBy ?? "", one.Kind == SearchKind.Times)));
    }

    private static LogResults Results(double scale, params string[] outputs) => new(
        BenchRow.OfEvents("logs", 1_000 * scale, 5 * scale, 1e6, "loopback TCP"),
        20 * scale,
        new Dictionary<string, double> { ["node"] = 100 * scale },
        [.. outputs.Select(output => QueryResult.Parse("query", output, TimeSpan.FromSeconds(scale)))]);
}
