using static Massif.Cep.Tests.ProcessRig;

namespace Massif.Cep.Tests;

public sealed class ProcessTests
{
    private static readonly ProcessDefinition Choice = Net("a:0>1 b:1>2 x:1>2", new ProcessGoal("g", ProcessGoalKind.Never, "x"));
    private static readonly ProcessDefinition Line = Net("a:0>1 b:1>2 c:2>3", new ProcessGoal("g", ProcessGoalKind.Precedes, "b", "c"));
    private static readonly ProcessDefinition Timed = Net(
        "a:0>0 b:0>0",
        new ProcessGoal("g", ProcessGoalKind.Responds, "b", "a") { Within = TimeSpan.FromSeconds(100), Warn = TimeSpan.FromSeconds(20) });

    [Fact]
    public void A_deadlock_is_not_an_end()
    {
        var net = new PetriNet(["0"], ["2"], Net("a:0>1 x:1>2 b:1>3").Net.Transitions);
        var rig = new ProcessRig(RuleOf(new(net) { Goals = Choice.Goals, Grace = TimeSpan.Zero }));
        Assert.Equal("inevitable g, withdrawn inevitable g", rig.Send("ab"));
        Assert.Equal(new("process", 1, 0, 0, 0, 0, 0, 0), rig.Engine.Processes[0]);
    }

    [Fact]
    public void A_prediction_is_withdrawn_or_comes_true()
    {
        var rig = new ProcessRig(RuleOf(Choice));
        Assert.Equal("possible g, withdrawn possible g", rig.Send("ab"));
        Assert.Equal("possible g, true possible g, violated g", rig.Send("ax"));
        Assert.Equal(("Process: the next step may violate \"g\"", AlarmSeverity.Low), (rig.Alarms[0].Title, rig.Alarms[0].Severity));
        Assert.Equal(("Process: \"g\" violated", 2), (rig.Alarms[^1].Title, rig.Alarms[^1].Events.Length));
        Assert.Equal(new("process", 2, 2, 2, 0, 1, 0, 0), rig.Engine.Processes[0]);
        rig.Send("ab");
        Assert.Equal("deviated, violated g", rig.Send("x", change: one => one with { Channel = "hr" }));
        Assert.Equal(rig.Engine.Channels.Order(StringComparer.Ordinal), rig.Alarms[^1].Channels);
        Assert.Equal(new("process", 3, 3, 2, 1, 2, 0, 0), rig.Engine.Processes[0]);
    }

    [Fact]
    public void A_deadline_counts_from_the_first_unanswered_activity()
    {
        var rig = new ProcessRig(RuleOf(Timed));
        Assert.Equal("", rig.Send("a") + rig.Wait(85));
        Assert.Equal("due_soon g", rig.Wait(1));
        Assert.Equal("withdrawn due_soon g", rig.Send("ba"));
        Assert.Equal("due_soon g", rig.Wait(50) + rig.Send("a") + rig.Wait(55));
        Assert.Equal("true due_soon g, violated g", rig.Wait(1));
    }

    [Fact]
    public void A_held_response_meets_its_deadline()
    {
        var rig = new ProcessRig(RuleOf(Timed with { Grace = TimeSpan.FromSeconds(30) }));
        Assert.Equal("due_soon g", rig.Send("a") + rig.Wait(100) + rig.Send("b"));
        Assert.Equal("withdrawn due_soon g", rig.Wait(100));
    }

    [Fact]
    public void At_level_4_replayed_cases_follow_the_lines_of_their_edge()
    {
        var rig = new ProcessRig(RuleOf(Timed), TestBatches.Level4);
        string Replay(string activity, long time, string edge = "one") =>
            rig.Send(activity, edge: edge, change: one => one with { Seconds = time, ReplayedAt = 1_000 });
        Assert.Equal("", Replay("a", 10) + rig.Send("b") + rig.Wait(1_000) + Replay("b", 500, "two"));
        Assert.Equal("due_soon g", Replay("z", 95));
        Assert.Equal("true due_soon g, violated g", Replay("b", 111));
        Assert.All(rig.Alarms, alarm => Assert.True(alarm.Replayed));
    }

    [Fact]
    public void Expiry_withdraws_predictions()
    {
        var rig = new ProcessRig(RuleOf(Choice with { Expires = TimeSpan.FromSeconds(60) }));
        Assert.Equal("possible g", rig.Send("a") + rig.Wait(65));
        Assert.Equal("withdrawn possible g", rig.Wait(1));
        rig.Wait(86_400); // For late events.
        Assert.Equal((1, 0, null), (rig.Engine.Processes[0].Expired, rig.Engine.Processes[0].Running, rig.Engine.Deadline));
    }

    [Theory]
    [InlineData("a:0>1 b:1>2 c:2>3", "two", 0, "")]
    [InlineData("a:0>1 b:1>1 c:1>3", "two", 0, "")]
    [InlineData("a:0>1 b:1>2 c:2>3", "one", 0, "deviated")]
    [InlineData("a:0>1 b:1>2 c:2>3", "two", 3, "deviated")]
    public void Grace_swaps_close_events_of_different_edges(string net, string edge, int gap, string expected)
    {
        var rig = new ProcessRig(RuleOf(Net(net) with { Grace = TimeSpan.FromSeconds(2) }));
        var early = rig.Send("a") + rig.Wait(10) + rig.Send("c", change: one => one with { Seconds = 10 - gap }) + rig.Wait(1);
        Assert.Equal(expected, early + rig.Send("b", edge: edge) + rig.Wait(10));
    }

    [Fact]
    public void Grace_is_limited()
    {
        Grace_swaps_close_events_of_different_edges("a:0>1 b:1>2 c:2>3", "two", 2, "deviated");
        var rig = new ProcessRig(RuleOf(Line with { Grace = TimeSpan.FromSeconds(2) }));
        Assert.Equal("deviated, violated g", rig.Send("acb") + rig.Wait(3));
        Assert.Equal("", rig.Send("ac", "swapped") + rig.Send("b", "swapped", "two") + rig.Wait(3));
        Assert.Equal("deviated", rig.Send("bbbbb", "busy"));
    }

    [Fact]
    public void A_case_that_is_seen_from_its_start_is_checked_fully_despite_midway()
    {
        var rig = new ProcessRig(RuleOf(Line with { JoinsMidway = true, ReportsDeviations = false }));
        Assert.Equal("", rig.Send("c", "old"));
        Assert.Equal("violated g", rig.Send("ac", "new"));
    }

    [Fact]
    public void A_flood_evicts_only_cases_of_its_edge_and_finished_ones_first()
    {
        var rig = new ProcessRig(RuleOf(Choice), new() { InstanceBytes = 10_000 });
        rig.Send("a", "quiet", "two");
        rig.Send("a", "oldest");
        for (var i = 0; i < 100; i++) rig.Send("ab", $"finished{i}");
        Assert.Equal(0, rig.Engine.ForgottenKeys);
        for (var i = 0; i < 100; i++) rig.Send("a", $"flood{i}");
        var counts = rig.Engine.Processes[0];
        Assert.InRange(counts.Running, 13, 20);
        Assert.Equal(counts.Evicted, rig.Engine.ForgottenKeys);
        Assert.Equal(100 + counts.Evicted, rig.Alarms.Count(alarm => alarm.Process!.IsWithdrawn));
        Assert.Equal("true possible g, violated g", rig.Send("x", "quiet"));
    }

    [Fact]
    public void The_state_of_a_case_is_bounded()
    {
        var rig = new ProcessRig(RuleOf(Net("a:0>0 b:0>0", new ProcessGoal("g", ProcessGoalKind.DifferentPerson, "a", "b"))));
        rig.Send(new('a', 40));
        var before = TestBatches.SnapshotOf(rig.Engine).Length;
        for (var i = 0; i < 200; i++) rig.Send("a", change: one => one with { User = $"user{i}" });
        Assert.InRange(TestBatches.SnapshotOf(rig.Engine).Length - before, 0, 120);
        Assert.Equal("violated g", rig.Send("b", change: one => one with { Count = 3 }));
    }

    [Fact]
    public void Running_cases_keep_one_of_four_versions()
    {
        var rig = new ProcessRig(RuleOf(Choice));
        rig.Send("a", "kept");
        rig.Send("a", "moved");
        for (var version = 2; version <= 5; version++)
        {
            var next = RuleOf(Net("x:0>1 b:1>2 a:2>3") with { Horizon = version }) with { Version = version };
            Assert.Equal(version == 5 ? "withdrawn possible g" : "", rig.Use(next) + rig.Send("x", $"new{version}"));
            if (version == 4) Assert.Equal("true possible g, violated g", rig.Send("x", "kept"));
        }

        Assert.Equal("", rig.Send("b", "moved"));
        Assert.All(rig.Alarms, alarm => Assert.Equal(1, alarm.RuleVersion));
    }

    [Fact]
    public void A_removed_activity_causes_no_false_alarm()
    {
        var rig = new ProcessRig(RuleOf(Line));
        Assert.Equal("", rig.Send("a") + rig.Use(RuleOf(Net("a:0>1 c:1>2"))) + rig.Send("bc"));
    }

    [Fact]
    public void Other_rules_count_no_predictions()
    {
        var rig = new ProcessRig(RuleOf(Choice));
        rig.Use(RuleOf(Choice), RuleOf(Choice) with { Id = "counting", Process = null, AlarmsOf = ["process"] });
        Assert.Equal("possible g, true possible g, violated g, counting", rig.Send("ax"));
    }

    [Fact]
    public void Invalid_models_are_rejected_with_the_cause()
    {
        static void Check(ProcessDefinition process, string expected)
        {
            Assert.False(RuleSet.TryCreate([RuleOf(process)], out _, out var errors));
            Assert.Contains(expected, Assert.Single(errors).Message, StringComparison.Ordinal);
        }

        static string Parallel(string places, string name) => $"a:0>{places} {string.Join(' ', places.Select(at => $"{name}:{at}>"))}";
        Check(Net("a:0>1 b:1>2 :2>1Q"), "unbounded: place 'Q'");
        Check(Net(Parallel("ABCDEFGHIJKLMNO", "b")), "more than 20,000 states");
        var limit = new ProcessGoal("g", ProcessGoalKind.AtMost, "b") { Count = 100 };
        Check(Net($"a:0>{new string('1', 200)} b:1>", limit), "with the goal 'g'");
        Check(Net($"a:0>{new string('1', 900)} b:1>2"), "steps to build");
        Check(Line with { Net = Line.Net with { End = ["9"] } }, "to the end [9]");
        Check(Line with { Goals = Choice.Goals }, "unknown activity 'x'");
        Check(Line with { Activities = [new("typo", "exists user.name")] }, "neither the net nor a goal");
        Check(Timed with { Expires = TimeSpan.FromSeconds(99) }, "increase process.expires");
    }
}
