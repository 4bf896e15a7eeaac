using Massif.Admin;
using Massif.Client;
using Massif.Contracts;

namespace Massif.WebConsole.Tests;

public sealed class FleetOverviewTests
{
    private const string Web = "group/web", Yaml = "pipeline:\n  - {drop: noise, if: process.name == CRON}\n";

    private static readonly AgentStatus Healthy = new("a", 1, "0.3.0", 0, new(2));
    private static readonly FleetState State = new(1, [new(Web, 2, Yaml, "ann", default)], new([], [new("a", "edge1", "web", "")], []));

    [Theory]
    [InlineData(2, null, "current (revision 2)", "Ok")]
    [InlineData(1, null, "pending", "NotDone")]
    [InlineData(0, 1, "pending", "NotDone")]
    [InlineData(1, 2, "rejected: port in use", "Warning")]
    [InlineData(2, null, "rejected: port in use", "Warning")]
    [InlineData(2, 2, "rejected: port in use", "Warning")]
    [InlineData(null, null, "local only", "Warning")]
    public void An_agent_is_compared_with_the_newest_revision(int? running, int? rejected, string text, string outcome)
    {
        var error = rejected is not null || text.Contains("port", StringComparison.Ordinal) ? "port in use" : null;
        var fleet = Join(Report(Healthy with { Configuration = running is { } number ? new(number, rejected, error) : null }));
        Assert.Equal((text, outcome), (fleet.Agents[0].ConfigurationText(), FleetCheck.Judge(fleet).Single().Outcome.ToString()));
    }

    [Theory]
    [InlineData(Yaml, "1 current")]
    [InlineData("{}", "1 pending")]
    public void The_same_number_with_another_text_is_not_current(string text, string summary) => Assert.Equal(
        summary, Join(Report(Healthy with { Configuration = new(2) { Sha256 = ConfigurationStatus.HashOf(text) } })).Summary(Web));

    [Fact]
    public void Only_a_complete_and_fresh_report_says_that_an_agent_was_not_seen()
    {
        Assert.Equal(("not seen", 0), (Join(Report()).Agents[0].ContactText(), Join(Report()).Gaps.Count));
        FleetOverview[] incomplete =
        [
            Join(), Join(Report(Healthy) with { AgeSeconds = 91 }), Join(Report() with { Machine = 2 }),
            Join(Report() with { Inventory = new([], Omitted: 1) }),
        ];
        Assert.All(incomplete, one => Assert.Equal(
            ("edge1", "unknown", "unknown"), (one.Gaps.Single().Edge, one.Agents[0].ContactText(), one.Agents[0].ConfigurationText())));
    }

    [Fact]
    public void An_agent_without_heartbeats_is_down_but_an_old_report_does_not_make_it_so()
    {
        var fleet = Join(Report(Healthy with { SilentSeconds = 61 }, Healthy with { Name = "plain", SilentSeconds = 61 }));
        Assert.All(fleet.Agents, one => Assert.Equal(("down", "unknown"), (one.ConfigurationText(), one.BacklogText(n => $"{n}"))));
        Assert.Equal(("1 down", "Warning"), (fleet.Summary(Web), FleetCheck.Judge(fleet).Single().Outcome.ToString()));
        Assert.Equal("1 current", Join(Report(Healthy with { SilentSeconds = 10 }) with { AgeSeconds = 80 }).Summary(Web));
    }

    [Fact]
    public void Another_edge_does_not_speak_for_an_enrolled_agent()
    {
        var fleet = new FleetOverview(State, ["edge1", "edge2"], [Report(), Report(Healthy) with { Edge = "edge2" }]);
        Assert.Equal(
            ["edge1 yes not seen", "edge2 no 1 s ago"], fleet.Agents.Select(a => $"{a.Edge} {a.EnrolledText()} {a.ContactText()}"));
        Assert.Equal("1 unknown", fleet.Summary(Web));
    }

    [Fact]
    public void The_latest_contact_of_a_pair_counts_and_each_machine_has_its_own_configuration()
    {
        var fleet = Join(new("edge1", 1, 20, new([Healthy], new(0))), new("edge1", 2, 0, new([Healthy with { SilentSeconds = 9 }])));
        Assert.Equal((9, "1 local only, 1 current"), (fleet.Agents.Single().SilentSeconds, fleet.Summary("edge/edge1")));
    }

    [Fact]
    public void Absurd_values_are_cut_or_unknown()
    {
        var absurd = new AgentStatus("a", long.MaxValue, new('v', 9_999), -1, new(1, 2, new('e', 9_999)));
        var agent = Join(Report(absurd, absurd) with { AgeSeconds = 5 }).Agents.Single();
        Assert.True(agent is { SilentSeconds: null, Backlog: null, Version.Length: 65, Error.Length: 301 });
    }

    [Fact]
    public void Retiring_warns_unless_the_queue_is_known_to_be_empty()
    {
        Assert.Empty(FleetOperations.CheckRetirement(Join(Report(Healthy)), ["a"]));
        Assert.Matches("7 queued", FleetOperations.CheckRetirement(Join(Report(Healthy with { Backlog = 7 })), ["a"]).Single());
        Assert.Matches("unknown number", FleetOperations.CheckRetirement(Join(), ["a"]).Single());
        Assert.Matches("as b. edge1", Assert.Throws<OperationException>(() => FleetOperations.CheckRetirement(Join(), ["a", "b"])).Message);
    }

    [Fact]
    public void A_plan_ignores_line_endings_and_names_who_has_not_opted_in()
    {
        var plan = FleetPlan.Create(Join(Report(Healthy with { Configuration = null })), Web, "web.yaml", Yaml.ReplaceLineEndings("\r\n"));
        Assert.Equal((false, "Not opted in, so not affected: a"), (plan.IsNeeded, plan.Reach().Single()));
    }

    [Fact]
    public void Only_an_edited_condition_is_signed_with_the_meaning_of_today()
    {
        const string Old = "pipeline:\n  - {drop: a, if: user=x}\n  - {drop: b, if: user=a b OR c}\n";
        var state = State with { Configurations = [new(Web, 1, Old, "ann", default)] };
        Assert.Equal(Old + "inputs: {}\n", Signed(Old + "inputs: {}"));
        var edited = Old.Replace("user=x", "(user=x)", StringComparison.Ordinal);
        var signed = Signed(edited);
        Assert.Equal(edited + "# Read as in a search: (user=x)\n", signed);

        state = state with { Configurations = [.. state.Configurations, new(Web, 2, signed, "ann", default)] };
        Assert.Equal((signed, signed, Old), (Signed(edited), Signed(signed), Signed(Old)));
        Assert.Contains("ambiguous", Assert.ThrowsAny<Exception>(() => Signed(Old.Replace('c', 'd'))).Message, StringComparison.Ordinal);

        string Signed(string text) => FleetPlan.Create(new(state, ["edge1"], []), Web, "web.yaml", text).Edit.Text;
    }

    private static EdgeInventory Report(params AgentStatus[] agents) => new("edge1", 0, 0, new(agents));

    private static FleetOverview Join(params EdgeInventory[] reports) => new(State, ["edge1"], reports);
}
