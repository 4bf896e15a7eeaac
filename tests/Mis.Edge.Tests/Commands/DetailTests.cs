using Massif.Configuration;
using Massif.Contracts;
using Massif.Mis.Edge.Tests.Pipeline;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>Details at an edge.</summary>
public sealed class DetailTests : IDisposable
{
    private readonly OrderedEdge _edge = new("""
        pipeline:
          - {drop: noise, if: process.name == cron, on_demand: debug}
          - {drop: never, if: process.name == secret}
        """);

    [Fact]
    public void A_detail_suspends_its_steps_and_no_others_until_it_expires()
    {
        Assert.Empty(Kept());
        _edge.Order(CommandKind.Detail, OnDemand.TargetOf(CommandVerb.Detail, "debug", null), seconds: 60);
        Assert.Equal(["of cron"], Kept());
        _edge.Stop(true);
        Assert.Empty(Kept());
        _edge.Stop(false);
        Assert.Equal(["of cron"], Kept());

        _edge.Restart();
        var dropped = _edge.Counters.Of("massif_pipeline_dropped_events_total{step=\"1\",reason=\"noise\"}");
        Kept();
        Assert.Equal(0, dropped.Value);
        _edge.Pass(60_000);
        Kept();
        Assert.Equal(1, dropped.Value);
    }

    [Theory]
    [InlineData("trace", null, "this edge has no detail \"trace\"; its node.yaml defines debug")]
    [InlineData("debug", "web1", "no RELP listener of this edge has commands: true")]
    public void What_the_edge_cannot_do_is_refused_with_the_reason(string name, string? agent, string reason)
    {
        var id = _edge.Order(CommandKind.Detail, OnDemand.TargetOf(CommandVerb.Detail, name, agent), agent ?? "");
        Assert.Equal([("refused", reason)], _edge.ReportsOn(id));
        Assert.Empty(Kept());
    }

    [Fact]
    public void A_step_that_protects_data_cannot_be_suspended()
    {
        var errors = new ConfigErrors();
        TestPipeline.Read("pipeline: [{channel: staff, on_demand: debug}]", errors);
        Assert.Equal("cannot suspend the step channel", Assert.Single(errors.Items).Message);
    }

    public void Dispose() => _edge.Dispose();

    private List<string> Kept()
    {
        _edge.Send("<13>Nov 14 22:13:20 web1 cron: of cron");
        _edge.Send("<13>Nov 14 22:13:20 web1 secret: of secret");
        return [.. _edge.Events().Where(one => one.Dataset != "massif").Select(one => one.Message)];
    }
}
