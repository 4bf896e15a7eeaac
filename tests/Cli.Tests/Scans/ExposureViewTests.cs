using System.Text.Json;
using Massif.Analysis.Exposure;

namespace Massif.Cli.Tests;

/// <summary>What <c>massif exposure</c> prints.</summary>
public sealed class ExposureViewTests
{
    private static readonly NetworkHost Web = Host("web-1"), Db = Host("db-1");

    private static readonly AttackStep Exploit =
        new("internet", Web, "exploit", "user", 0.95, new(new("CVE-2021-42013", "", "", 9.8), "tcp", 443), "open from internet");

    private static readonly AttackStep Login = new("web-1", Db, "login", null, null, null, "logged in as \e[2J");
    private static readonly TargetExposure Reached = new(Web, 0.123456, null, 1, null, [Exploit]);
    private static readonly TargetExposure Unknown = new(Db, null, null, 1, null, [Exploit, Login]);
    private static readonly ExposureReport Both = new([Unknown, Reached]);

    private readonly Printout _printout = new();

    [Fact]
    public void A_path_has_numbered_steps_and_omitted_targets_are_counted_on_standard_error()
    {
        View(limit: 1).Paths(Both);
        Assert.StartsWith("db-1 (worth 5): unknown", _printout.Rows[0], StringComparison.Ordinal);
        Assert.Equal(
            ["  1. internet -> web-1 as user, 0.95: open from internet", @"  2. web-1 -> db-1, unknown: logged in as \u001b[2J"],
            _printout.Rows[1..]);
        Assert.Equal("1 more are not shown; raise --limit.\n", _printout.Error);
    }

    [Fact]
    public void Json_does_not_give_an_unknown_target_the_score_zero()
    {
        View(isJson: true).Paths(Both);
        var (unknown, reached) = (JsonElement.Parse(_printout.Rows[0]), JsonElement.Parse(_printout.Rows[1]));
        Assert.Equal(("unknown", false), (unknown.GetProperty("status").GetString(), unknown.TryGetProperty("score", out _)));
        Assert.Equal(("reachable", 0.1235), (reached.GetProperty("status").GetString(), reached.GetProperty("score").GetDouble()));
        Assert.Equal("tcp/443", reached.GetProperty("steps")[0].GetProperty("port").GetString());
        Assert.Equal("", _printout.Error);
    }

    [Fact]
    public void A_limited_graph_is_still_complete_Graphviz()
    {
        View(limit: 1).Dot(new([Reached, Unknown]));
        Assert.Equal(("digraph exposure {", "}"), (_printout.Rows[0], _printout.Rows[^1]));
        Assert.Contains("\"internet\" -> \"web-1\"", _printout.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("db-1", _printout.Output, StringComparison.Ordinal);
    }

    [Fact]
    public void A_fix_shows_the_risk_that_it_removes_and_what_it_applies_to()
    {
        View().Fixes([new("Upgrade httpd", ["web-1", "web-2"], ["CVE-2021-42013"], 4.5, 1, 1)], new());
        Assert.Equal(["Risk 4.50 -> 1.00: Upgrade httpd", "  CVE-2021-42013 on web-1, web-2"], _printout.Rows[..2]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_the_JSON_of_a_change_includes_the_unaffected_targets(bool isJson)
    {
        View(isJson).Changes(Both, new([Unknown, Reached with { Score = 0, Steps = [] }]));
        Assert.Contains("web-1", _printout.Output, StringComparison.Ordinal);
        Assert.Equal(isJson, _printout.Output.Contains("db-1", StringComparison.Ordinal));
        Assert.StartsWith(isJson ? "{" : "With these changes, the risk goes from 0.62", _printout.Output, StringComparison.Ordinal);
    }

    private static NetworkHost Host(string name) => new() { Name = name, Addresses = [], Zones = [], Assets = [], Scans = [], Worth = 5 };

    private ExposureView View(bool isJson = false, int limit = 20) => new(_printout.Parse, isJson, limit);
}
