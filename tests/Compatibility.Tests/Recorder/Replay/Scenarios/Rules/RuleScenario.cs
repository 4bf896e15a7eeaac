using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using static Massif.Compatibility.Recorder.Fixture;

namespace Massif.Compatibility.Recorder;

/// <summary>Rule changes, and the reactions of rules.</summary>
internal static class RuleScenario
{
    public static void Run(Scenario s)
    {
        s.Start();
        Changes(s);
        Invalid(s);
        Reactions(s);
        Times(s);
    }

    public static string Reacting(string reaction, string length = "1h") =>
        Rules(Rule(more: $", reaction: {{deny: source.ip, for: {length}, {reaction}}}"));

    private static void Changes(Scenario s)
    {
        s.Attack("203.0.113.1", 2);
        s.Apply("ann", "rules", Rules(Rule())); // No change.
        s.Apply("guest", "rules", Rules(Rule(), Rule("second")));
        s.Attack("203.0.113.1", 1); // The unchanged rule has kept its count.
        string[] properties =
        [
            ", description: Text, severity: critical, attack: [T1110]", ", window_seconds: 120, suppress_seconds: 30",
            ", distinct: user.name",
            ", sum: source.port", ", average: source.port", ", percentile: source.port, percentile_of: 50",
        ];
        foreach (var more in properties)
        {
            s.Apply("web/al", "rules", Rules(Rule(), Rule("second", more)));
            s.Attack("203.0.113.2");
        }

        const string Steps = "[{where: event.outcome == failure, count: 2}, {where: event.outcome == failure, key: [source.ip]}]";
        string[] measures =
        [
            "where: event.outcome == failure, first_seen: user.name, learn_seconds: 0", $"sequence: {Steps}", $"all_of: {Steps}",
            "where: event.outcome == failure, unless: {where: event.outcome == success}, window_seconds: 5",
        ];
        foreach (var measure in measures)
        {
            s.Apply("ann", "rules", Rules(Rule(), $"  - {{id: second, version: 2, title: Other, key: [source.ip], {measure}}}\n"));
            s.Attack("203.0.113.3");
            s.Cut("the window passes", 10);
        }

        s.Apply("ann", "rules", Rules(Enumerable.Range(1, 25).Select(i => Rule($"rule-{i}"))));
        s.Apply("ann", "rules", PackedText.Pack(Rules(Rule()) + $"# {new string('x', 300_000)}\n"));
        s.Restore();
    }

    private static void Invalid(Scenario s)
    {
        string[] texts =
        [
            "{[", "", "rules: []", "packed: !!", "packed: AAAA", Rules(Rule(), Rule()), Rules(Rule("Upper Case")),
            Rules(Rule(more: ", colour: red")), Rules(Rule(more: ", severity: extreme")), Rules(Rule(more: ", window_seconds: 0")),
            Rules(Rule(more: ", sum: source.port, distinct: user.name")), Rules(Rule().Replace("==", "=!")),
            Rules(Rule().Replace("failure", "failed")), Rules(Rule().Replace("source.ip", "no.such")), Rules(Rule()) + "replaces: abc\n",
            Reacting("mode: maybe"), Reacting("mode: on", "5s"), Reacting("mode: on", "31d"), Reacting("edges: some"),
            Reacting("mode: on, edges: [edge9]"),
            Reacting("mode: on").Replace("deny: source.ip", "deny: user.name"),
        ];
        foreach (var text in texts) s.Reject("ann", "rules", text);
    }

    private static void Reactions(Scenario s)
    {
        var next = 10;
        string[] reactions =
        [
            "mode: off", "mode: simulated", "mode: on, approval: true", "mode: on, edges: origin", "mode: on, edges: [edge2]",
            "mode: on, at_least: 10", "mode: on, except: [203.0.113.0/24]", "mode: on",
        ];
        foreach (var reaction in reactions)
        {
            var needsOperator = reaction.StartsWith("mode: on") && !reaction.Contains("approval");
            s.Submit(s.Sign("web/al", "rules", Reacting(reaction)), needsOperator ? Outcome.Rejected : Outcome.Applied);
            s.Submit(s.Sign("guest", "rules", Reacting(reaction)), needsOperator ? Outcome.Rejected : Outcome.Applied);
            s.Apply("web/olga", "rules", Reacting(reaction));
            s.Attack($"203.0.113.{++next}");
            if (reaction.Contains("approval")) s.Apply("ann", "commands", CommandScenario.On("approve", s.LastCommand));
            s.Attack($"203.0.113.{next}", 12);
            s.Cut("revisions are due", 700);
        }

        s.Apply("guest", "rules", Reacting("mode: on") + Rule("unrelated", ", close_seconds: 60")); // The blocking rule does not change.
        s.Apply("guest", "rules", Rules(Rule()));
        s.Apply("ann", "rules", Reacting("mode: on", "5m"));
        s.Apply("ann", "commands", CommandScenario.Policy(never: "192.0.2.1"));
        s.Apply("ann", "commands", "do: allow\naddresses: [192.0.2.2]");
        s.Apply("ann", "commands", CommandScenario.Deny("192.0.2.3"));
        s.Apply("ann", "commands", CommandScenario.Deny("192.0.2.4", "edges: [edge1]"));
        s.Report("edge1", "0", "addresses", "192.0.2.5");
        foreach (var address in new[] { "127.0.0.1", "198.51.100.2", "192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4", "192.0.2.5" })
            s.Attack(address);
        s.Attack("192.0.2.6", replayed: true);
        s.Attack("2001:db8::1");
        s.Attack("192.0.2.7");
        s.Apply("ann", "commands", CommandScenario.On("undo", s.LastCommand));
        s.Attack("192.0.2.8");
        s.Apply("ann", "alarms", $"do: close\nalarms: [{s.LastAlarm}]\nuntil: {s.In(86_400)}");
        s.Restore();
        s.Cut("the blocks expire", 700);
        foreach (var address in new[] { "2001:db8::1", "192.0.2.7", "192.0.2.8" }) s.Attack(address, 20); // Blocks only the first.
        s.Cut("revisions are due", 700);
        s.Apply("ann", "commands", CommandScenario.Policy("all"));
        s.Attack("192.0.2.9");
        foreach (var stage in new[] { CommandStage.Simulated, CommandStage.Proposed, CommandStage.Refused, CommandStage.Expired })
            s.Expect(s.Commands.Any(command => command.Alarm is not null && command.State == stage), $"a reaction that is {stage}");
    }

    private static void Times(Scenario s)
    {
        var signed = s.Apply("ann", "rules", Rules(Rule("one")));
        s.Reject("bob", "rules", Rules(Rule("two")), -1);
        s.Reject("bob", "rules", Rules(Rule("two")), -100);
        s.Submit(signed, Outcome.Rejected);
        var replacing = new RulesDecision(Rules(Rule("two")), RulesDecision.HashOf(Rules(Rule("one")))).ToString();
        s.Apply("bob", "rules", replacing, -100);
        s.Reject("ann", "rules", replacing);
        s.Cut("days pass", 3 * 86_400);
        s.Reject("bob", "rules", Rules(Rule("two")), -2 * 86_400);
        s.Reject("ann", "rules", Rules(Rule("three")), 301);
        s.Apply("ann", "rules", Rules(Rule("three")), 300);
        s.Restore();
        s.Reject("bob", "rules", Rules(Rule("four")));
    }
}
