using Massif.Cep;
using Massif.WebConsole.Processes.Pages;

namespace Massif.WebConsole.Tests;

/// <summary>The drawing of a process model.</summary>
public sealed class NetLayoutTests
{
    [Fact]
    public void A_sequence_runs_straight_down_from_its_start_whatever_the_order_in_the_model()
    {
        var layout = Draw(Step("pay", "ordered", "paid"), Step("order", "start", "ordered"));
        Assert.Equal(["start", "order", "ordered", "pay", "paid"], layout.Nodes.OrderBy(node => node.Y).Select(node => node.Name));
        Assert.Distinct(layout.Nodes.Select(node => node.Y));
        Assert.InRange(layout.Nodes.Max(node => node.X) - layout.Nodes.Min(node => node.X), 0, 1);
    }

    [Fact]
    public void Parallel_branches_neither_overlap_nor_cross_nor_leave_the_drawing()
    {
        var layout = Draw(Step("", "start", "a b"), Step("pack the goods", "b", "d"), Step("bill", "a", "c"), Step("", "c d", "end"));
        var x = layout.Nodes.Where(node => node.Name.Length > 0).ToDictionary(node => node.Name, node => node.X);
        Assert.Equal((x["a"] < x["b"], x["a"] < x["b"]), (x["bill"] < x["pack the goods"], x["c"] < x["d"]));
        foreach (var row in layout.Nodes.OrderBy(node => node.X).GroupBy(node => node.Row))
            Assert.All(row.Zip(row.Skip(1)), pair => Assert.True(Right(pair.First) < Left(pair.Second)));
        Assert.All(layout.Nodes, node => Assert.True(Left(node) >= 0 && Right(node) <= layout.Width));
        Assert.All(layout.Nodes, node => Assert.InRange(node.Y, node.Height / 2, layout.Height - (node.Height / 2)));
        Assert.Equal(2, layout.Nodes.Count(node => node.Shape == NetShape.Silent));
    }

    [Fact]
    public void A_step_back_is_drawn_between_its_places_with_arcs_that_point_up()
    {
        var layout = Draw(Step("submit", "start", "review"), Step("reject", "review", "start"));
        var y = layout.Nodes.ToDictionary(node => node.Name, node => node.Y);
        Assert.InRange(y["reject"], y["start"] + 1, y["review"] - 1);
        Assert.Equal(["review reject", "reject start"], layout.Arcs.Where(arc => arc.Route[0].Y > arc.Route[^1].Y).Select(EndsOf));
    }

    [Fact]
    public void An_arc_that_skips_rows_has_its_own_room_in_each()
    {
        var layout = Draw(Step("check", "start", "checked"), Step("approve", "checked", "end"), Step("skip", "start", "end"));
        var route = layout.Arcs.Single(arc => EndsOf(arc) == "skip end").Route;
        Assert.Equal([1, 2, 3, 4], route.Select(node => node.Row));
        foreach (var bend in route[1..^1])
        {
            var neighbor = layout.Nodes.Single(node => node.Row == bend.Row && node != bend);
            Assert.NotInRange(bend.X, Left(neighbor), Right(neighbor));
        }

        Assert.Matches(@"^M\d+ \d+(L\d+ \d+)+$", NetLayout.PathOf(route));
    }

    [Fact]
    public void An_arrow_runs_from_the_border_of_its_source_to_that_of_its_target()
    {
        var route = Draw(Step("order", "start", "")).Arcs.Single().Route;
        var (from, to) = (route[0], route[1]);
        Assert.Equal($"M{from.X} {from.Y + (from.Height / 2)}L{to.X} {to.Y - (to.Height / 2)}", NetLayout.PathOf(route));
    }

    [Fact]
    public void Several_tokens_on_the_same_way_make_one_arc()
    {
        var layout = Draw(Step("split", "start", "votes votes votes"));
        Assert.Equal([("start split", 1), ("split votes", 3)], layout.Arcs.Select(arc => (EndsOf(arc), arc.Tokens)));
    }

    [Fact]
    public void A_long_label_is_shortened_between_characters_and_the_name_is_kept()
    {
        var name = string.Concat(Enumerable.Repeat("🔒", 100));
        var node = Draw(Step(name, "start", "end")).Nodes.Single(one => one.Shape == NetShape.Activity);
        Assert.Matches("^(🔒){1,40}…$", node.Label);
        Assert.Equal(name, node.Name);
    }

    [Theory]
    [InlineData(2_001, false)]
    [InlineData(100, true)]
    public void A_net_with_too_many_or_too_long_arcs_is_not_drawn(int steps, bool canAbort)
    {
        var chain = Enumerable.Range(0, steps).Select(i => Step("next", $"p{i}", $"p{i + 1}"));
        var aborts = Enumerable.Range(0, canAbort ? steps : 0).Select(i => Step("abort", $"p{i}", $"p{steps}"));
        Assert.Null(NetLayout.Of(new(["p0"], [], [.. chain, .. aborts])));
    }

    private static NetTransition Step(string activity, string from, string to) =>
        new(activity, from.Split(' '), to.Split(' ', StringSplitOptions.RemoveEmptyEntries));

    private static NetLayout Draw(params NetTransition[] steps) => NetLayout.Of(new(["start"], [], steps))!;

    private static string EndsOf((List<NetNode> Route, int Tokens) arc) => $"{arc.Route[0].Name} {arc.Route[^1].Name}";

    private static int Left(NetNode node) => node.X - (node.Width / 2);

    private static int Right(NetNode node) => node.X + (node.Width / 2);
}
