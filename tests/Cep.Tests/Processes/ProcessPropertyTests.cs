using static Massif.Cep.Tests.ProcessRig;

namespace Massif.Cep.Tests;

/// <summary>Processes on random nets with loops, parallel branches, and silent and equally named transitions.</summary>
public sealed class ProcessPropertyTests
{
    private readonly Random _random = new(1);

    [Fact]
    public void Findings_equal_those_of_the_reference()
    {
        var seen = new HashSet<(ProcessFindingKind, bool, bool)>();
        for (var net = 0; net < 400; net++)
        {
            var process = Draw();
            var (rig, oracle) = (new ProcessRig(RuleOf(process)), new ProcessOracle(process));
            for (var step = 0; step < 10 && !oracle.HasEnded; step++)
            {
                var (activity, person) = (Pick(_random.Next(6) == 0 ? "abcd" : oracle.Allowed), Pick("xy ").Trim());
                var before = rig.Alarms.Count;
                rig.Send(activity, change: one => one with { User = person });
                oracle.Take(activity[0], person);
                var holding = rig.Alarms.GroupBy(alarm => alarm.Id).Where(same => same.Count() == 1).Select(same => same.First().Process!);
                Assert.Equal(oracle.Findings.Order(), holding.Select(found => $"{found.Word} {found.Goal}").Order());
                foreach (var found in rig.Alarms[before..].Select(alarm => alarm.Process!))
                {
                    seen.Add((found.Kind, found.IsWithdrawn, found.CameTrue));
                    if (!found.IsPrediction) continue;
                    Assert.Equal(oracle.Findings.Contains($"violated {found.Goal}"), found.CameTrue);
                    if (found is { IsWithdrawn: false, CameTrue: false })
                        Assert.Equal(oracle.StepsTo(process.Goals.Single(goal => goal.Name == found.Goal)), found.Steps);
                }
            }
        }

        Assert.Equal(8, seen.Count);
    }

    [Fact]
    public void Joining_midway_invents_no_deviation_or_violation()
    {
        for (var net = 0; net < 300; net++)
        {
            var process = Draw() with { JoinsMidway = true };
            var (rig, oracle, missed) = (new ProcessRig(RuleOf(process)), new ProcessOracle(process), _random.Next(4));
            for (var step = 0; step < 7 && !oracle.HasEnded; step++)
            {
                var activity = Pick(oracle.Allowed);
                oracle.Take(activity[0], "root");
                if (step >= missed) rig.Send(activity);
            }

            var facts = rig.Alarms.Select(alarm => alarm.Process!).Where(found => !found.IsPrediction);
            Assert.Empty(facts.Select(found => $"{found.Word} {found.Goal}").Except(oracle.Findings));
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void A_restore_at_any_point_changes_nothing_and_every_prediction_is_settled_once()
    {
        for (var run = 0; run < Tier.Cases(20); run++)
        {
            var (rule, limits) = (DrawTimed(), new CorrelationLimits { InstanceBytes = _random.Next(3_000, 20_000) });
            limits = limits with { CountsByArrival = run % 2 == 1 };
            var (plain, restored) = (new ProcessRig(rule, limits), new ProcessRig(rule, limits));
            for (var step = 0; step < 200; step++)
            {
                var action = DrawAction();
                Assert.Equal(action(plain), action(restored));
                restored.Restore(restored.Engine.Rules);
                Assert.Equal(plain.Engine.StateDigest(), restored.Engine.StateDigest());
                Assert.Equal(plain.Engine.Deadline, restored.Engine.Deadline);
                Assert.Equal(plain.Engine.Processes, restored.Engine.Processes);
            }

            Assert.Equal(plain.Use(), restored.Use());
            Assert.Equal(plain.Alarms.Select(alarm => alarm.ToBytes()), restored.Alarms.Select(alarm => alarm.ToBytes()));
            Assert.All(plain.Alarms.Where(alarm => !alarm.Timing.IsWithdrawn).GroupBy(alarm => alarm.Id), same =>
                Assert.Equal(same.First().Process!.IsPrediction ? "12" : "1", string.Concat(same.Select(alarm => alarm.Revision))));
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void Every_delivery_leaves_the_findings_of_the_live_log()
    {
        var findings = 0;
        for (var run = 0; run < Tier.Cases(150); run++)
        {
            var (rule, time) = (DrawTimed(), 0);
            var log = Enumerable.Range(0, 30)
                .Select(_ => new Line(time += _random.Next(1, 6), Pick("abcd"), Pick("klm"), Pick("ef"), Pick("xy"))).ToList();
            var expected = Deliver(rule, log, line => line.Time);
            findings += expected.Count - 1;
            Assert.Equal(expected, Deliver(rule, log, _ => 80_000));
            Assert.Equal(expected, Deliver(rule, log, line => line.Edge == "e" ? 1_000 : 5_000));
            Assert.Equal(expected, Deliver(rule, log, line => line.Edge == "e" ? line.Time : Math.Max(line.Time, 70)));
            Assert.Equal(expected, Deliver(rule, log, line => 10_000 - (30 * line.Time)));
            Assert.Equal(expected, Deliver(rule, log, line => line.Time + _random.Next(80_000)));
        }

        Assert.InRange(findings, 10 * Tier.Cases(150), int.MaxValue);
    }

    /// <summary>Returns the findings that are not withdrawn in the end, and the statistics.</summary>
    private static List<string> Deliver(RuleDefinition rule, List<Line> log, Func<Line, int> arrivalOf)
    {
        // The events of one edge within the grace period count in the order of their arrival, so those of a case are further apart.
        var (rig, now) = (new ProcessRig(rule), 0);
        var apart = log.Where(line => !log.Exists(one => (one.Key, one.Edge) == (line.Key, line.Edge) && line.Time - one.Time is 1 or 2));
        foreach (var (line, arrival) in apart.Select(line => (Line: line, Arrival: arrivalOf(line))).OrderBy(one => one.Arrival))
        {
            rig.Wait(arrival - now);
            now = arrival;
            rig.Send(line.Activity, line.Key, line.Edge, one => one with { Seconds = line.Time, ArrivedAt = now, User = line.Person });
        }

        rig.Wait(200_000);
        var holding = rig.Alarms.GroupBy(alarm => alarm.Id).Select(same => same.Last())
            .Where(alarm => !alarm.Process!.IsWithdrawn && !alarm.Timing.IsWithdrawn);
        return
        [
            .. holding.Select(alarm => $"{alarm.Key[0].Value} {alarm.Process!.Word} {alarm.Process.Goal} at {alarm.Last / Second}")
                .Order(StringComparer.Ordinal),
            $"{rig.Engine.Processes[0]}",
        ];
    }

    private Func<ProcessRig, string> DrawAction()
    {
        var (kind, amount) = (_random.Next(25), _random.Next(4));
        var (activity, key, edge, person) = (Pick("abcde"), Pick("klmnop"), Pick("ef"), Pick("xyz"));
        if (kind == 0 && DrawTimed() is var next) return rig => rig.Use(next);
        if (kind < 6) return rig => rig.Wait(amount * amount);
        return rig => rig.Send(activity, key, edge, one => one with
        {
            Seconds = one.Seconds - (kind == 24 ? 50 * amount : amount),
            User = person,
            ReplayedAt = kind < 10 ? one.Seconds : null,
            ArrivedAt = kind > 20 ? one.Seconds : null,
            Channel = kind == 10 ? "hr" : one.Channel,
            Count = kind == 11 ? 3U : 1,
        });
    }

    private RuleDefinition DrawTimed() => RuleOf(Draw(Pick("de")) with
    {
        Grace = TimeSpan.FromSeconds(_random.Next(3)),
        Expires = TimeSpan.FromSeconds(_random.Next(10, 100)),
        JoinsMidway = _random.Next(2) == 0,
    });

    private ProcessDefinition Draw(string fourth = "d")
    {
        var names = "abc" + fourth;
        string Places() => Pick("01234") + (_random.Next(5) == 0 ? Pick("1234") : "");
        while (true)
        {
            var transitions = (names + Pick(names) + Pick(names + "  ") + " ").Select(name => $"{name}:{Places()}>{Places()}".Trim());
            var process = Net(
                string.Join(' ', transitions.Prepend($"{Pick(names)}:0>{Places()}")),
                new("precedes", ProcessGoalKind.Precedes, "a", "b"),
                new("responds", ProcessGoalKind.Responds, "b", "c") { Within = TimeSpan.FromSeconds(9), Warn = TimeSpan.FromSeconds(4) },
                new("limit", ProcessGoalKind.AtMost, Pick(names)) { Count = _random.Next(1, 3) },
                new("person", ProcessGoalKind.DifferentPerson, Pick(names), Pick(names)),
                new("never", ProcessGoalKind.Never, Pick(names), Pick("a ").Trim()),
                new("until", ProcessGoalKind.Never, "c", "a") { Until = fourth });
            process = process with { Horizon = _random.Next(4), Net = process.Net with { End = _random.Next(2) == 0 ? [] : ["4"] } };
            if (RuleSet.TryCreate([RuleOf(process)], out _, out _)) return process;
        }
    }

    private string Pick(string choices) => $"{choices[_random.Next(choices.Length)]}";

    private sealed record Line(int Time, string Activity, string Key, string Edge, string Person);
}
