using System.Text.RegularExpressions;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>Questions that commands ask an edge, and the answers in its reports.</summary>
public sealed partial class QuestionTests
{
    [Fact]
    public void Blocks_are_listed_with_their_ends_and_what_does_not_fit_is_counted()
    {
        using var edge = new OrderedEdge();
        Assert.Equal("nothing is blocked", Ask(edge, EdgeQuestion.Blocks));
        edge.Order(CommandKind.Deny, "198.51.100.7", "attack");
        Assert.Equal("block list: 198.51.100.7 until 2023-11-14 23:13:20Z (not enforced)", Ask(edge, EdgeQuestion.Blocks));
        for (var i = 0; i < 100; i++) edge.Order(CommandKind.Deny, $"203.0.113.{i}");
        var answer = Ask(edge, EdgeQuestion.Blocks);
        Assert.InRange(answer.Length, 900, 1_000);
        var more = Rest().Match(answer);
        Assert.True(more.Success, answer);
        Assert.Equal(101, answer.Split(" until ").Length - 1 + int.Parse(more.Groups[1].Value, null));
    }

    [Fact]
    public void Limits_are_those_of_the_edge()
    {
        var never = AddressRange.Parse("192.0.2.0/24", out _)!.Value;
        var limits = new CommandOptions { Never = [never], Most = 5, Longest = TimeSpan.FromHours(2) };
        using var edge = new OrderedEdge(limits: limits);
        Assert.Equal(
            "at most 5 ranges, each at most a /24 of IPv4 or a /48 of IPv6, for at most 2 h; never blocked: 192.0.2.0/24 (node.yaml)",
            Ask(edge, EdgeQuestion.Limits));
    }

    [Fact]
    public void An_edge_that_has_stopped_all_commands_still_answers()
    {
        using var edge = new OrderedEdge();
        edge.Order(CommandKind.Deny, "198.51.100.7");
        edge.Stop(true);
        Assert.StartsWith("at most 10000 ranges", Ask(edge, EdgeQuestion.Limits), StringComparison.Ordinal);
        Assert.Equal("nothing is blocked: all commands are stopped at this edge", Ask(edge, EdgeQuestion.Blocks));
    }

    [Fact]
    public void An_edge_reports_that_it_does_not_block_and_that_it_does_again()
    {
        using var edge = new OrderedEdge();
        edge.Events();
        edge.Stop(true);
        edge.Stop(true);
        var stopped = Assert.Single(edge.Events());
        Assert.Equal("blocking_changed", stopped.Action);
        Assert.StartsWith("all commands are stopped, so nothing is blocked; delete ", stopped.Message, StringComparison.Ordinal);
        Assert.Equal(stopped.Message, edge.Host.Modules.Commands.BlockingError);
        edge.Stop(false);
        edge.Host.Modules.Commands.Post(
            new EnforcementResult(1, new Dictionary<string, string>()) { Error = "nftables: cannot start nft" });
        edge.Pass(0);
        edge.Host.Modules.Commands.Post(new EnforcementResult(1, new Dictionary<string, string>()));
        edge.Pass(0);
        Assert.Equal(["blocking has resumed", "nftables: cannot start nft", "blocking has resumed"], edge.Messages());
        Assert.Null(edge.Host.Modules.Commands.BlockingError);
    }

    [Fact]
    public void Sources_are_named_with_the_largest_first()
    {
        using var edge = new OrderedEdge();
        Assert.Equal("no source has sent anything yet", Ask(edge, EdgeQuestion.Sources));
        edge.Send("<13>Nov 14 22:13:20 web1 cron: text");
        for (var i = 0; i < 3; i++) edge.Send("<13>Nov 14 22:13:20 web1 app: text", "192.0.2.8");
        Assert.Equal(
            "busiest sources: app on web1 (192.0.2.8): 3 events, cron on web1 (192.0.2.7): 1 event",
            Ask(edge, EdgeQuestion.Sources));
    }

    [Fact]
    public void Sources_are_as_anonymous_as_in_their_events()
    {
        using var edge = new OrderedEdge("pipeline:\n  - anonymise: {fields: [host.name, log.source.address], how: mask}");
        edge.Send("<13>Nov 14 22:13:20 web1 cron: text");
        Assert.Equal("busiest sources: cron on *** (192.0.2.0): 1 event", Ask(edge, EdgeQuestion.Sources));
    }

    private static string Ask(OrderedEdge edge, string question)
    {
        var (state, detail) = Assert.Single(edge.ReportsOn(edge.Order(CommandKind.Query, question)));
        Assert.Equal("active", state);
        return detail;
    }

    [GeneratedRegex(@" and ([0-9]+) more\z")]
    private static partial Regex Rest();
}
