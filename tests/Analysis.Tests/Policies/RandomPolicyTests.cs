using Massif.Analysis.Policies;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Query;

namespace Massif.Analysis.Tests.Policies;

/// <summary>Compares with a brute-force evaluation of every connection in a small network.</summary>
public sealed class RandomPolicyTests
{
    private const int Seeds = 300;

    private static readonly string[] Hosts = [.. Enumerable.Range(0, 8).Select(i => $"10.0.0.{i}"), "fd00::2", "fd00::3"];
    private static readonly string[] Ports = ["tcp/1", "tcp/2", "tcp/3", "udp/1", "udp/2", "other", "tcp/9"];
    private static readonly string[] Contexts = ["always", "alarm", "day", "night", "evening"];

    // The scheduled contexts at 03:00, 12:00 and 19:00.
    private static readonly string[][] Hours = [["night"], ["day"], ["night", "evening"]];

    private static readonly Case[] Cases =
    [
        .. from source in Hosts
           from destination in Hosts
           where source[0] == destination[0]
           from port in Ports
           select new Case(source, destination, port, Flow.Parse($"{source} to {destination} {port}", out _)!),
    ];

    [Fact]
    public void Conflicts_equal_those_of_brute_force_and_each_has_a_real_case()
    {
        var total = 0;
        for (var seed = 0; seed < Seeds; seed++)
        {
            var (rules, policy) = Generate(new(seed));
            var expected =
                from no in rules
                from yes in rules
                where !no.Permits && yes.Permits && no.Priority == yes.Priority
                where Hours.Any(hour => new[] { no, yes }.All(rule => rule.Context is "always" or "alarm" || hour.Contains(rule.Context)))
                where Cases.Any(one => no.Covers(one) && yes.Covers(one))
                select (no.Line, yes.Line);
            var found = PolicyConflict.Find(policy, new()).ToList();
            Assert.Equal(expected, found.Select(conflict => (conflict.Prohibition.Line, conflict.Permission.Line)));
            foreach (var (permission, prohibition, flow, _, _) in found)
            {
                var example = Cases.Single(one => one.Flow == flow);
                Assert.True(rules[permission.Line - 2].Covers(example) && rules[prohibition.Line - 2].Covers(example));
            }

            total += found.Count;
        }

        Assert.True(total > Seeds / 2);
    }

    [Fact]
    public void The_flows_are_exactly_the_connections_that_no_higher_permission_covers()
    {
        for (var seed = 0; seed < Seeds; seed++)
        {
            var random = new Random(seed);
            var (rules, policy) = Generate(random);
            var active = Contexts.Where(name => name == "always" || random.Next(3) > 0).Select(name => new ActiveContext(name)).ToList();
            var flows = active.SelectMany(context => policy.EffectOf(context, active).Flows).ToList();
            rules.RemoveAll(rule => !active.Contains(new(rule.Context)));
            var expected = Cases.Where(one =>
                rules.Where(rule => rule.Covers(one)).MaxBy(rule => (rule.Priority, !rule.Permits)) is { Permits: false });
            Assert.Equal(expected, Cases.Where(one => flows.Exists(flow => flow.Contains(one.Flow))));
        }
    }

    private static (List<Rule> Rules, ResponsePolicy Policy) Generate(Random random)
    {
        string[] Some(string[] all) => [all[random.Next(6)], .. all.Where(_ => random.Next(3) == 0)];
        var rules = Enumerable.Range(2, 8).Select(line => new Rule(
            line, random.Next(2) == 0, Some(Hosts), Some(Hosts), random.Next(5) == 0 ? ["any"] : Some(Ports),
            Contexts[random.Next(Contexts.Length)], random.Next(3))).ToList();
        static string List(string[] items) => $"[\"{string.Join("\", \"", items)}\"]";
        string Map(Func<Rule, string> value) => $"{{{string.Join(", ", rules.Select(rule => $"n{rule.Line}: {value(rule)}"))}}}";
        var text = $$"""
            rules:
            {{string.Join('\n', rules)}}
            organization: test
            roles: {{Map(rule => $"{{addresses: {List(rule.From)}}}")}}
            views: {{Map(rule => $"{{addresses: {List(rule.To)}}}")}}
            activities: {{Map(rule => List(rule.Ports))}}
            contexts:
              alarm: {alarm: one}
              day: {hours: ["08:00-18:00"], offset: "+00:00"}
              night: {hours: ["20:00-10:00"], offset: "+02:00"}
              evening: {hours: ["13:00-15:00"], offset: "-05:00"}
            """;
        var errors = new ConfigErrors();
        var policy = PolicyReader.Read("policy", text, Assets.None, errors, new());
        Assert.Empty(errors.Items);
        return (rules, policy!);
    }

    private sealed record Case(string From, string To, string Port, Flow Flow);

    private sealed record Rule(int Line, bool Permits, string[] From, string[] To, string[] Ports, string Context, int Priority)
    {
        public bool Covers(Case one) => From.Contains(one.From) && To.Contains(one.To) && (Ports is ["any"] || Ports.Contains(one.Port));

        public override string ToString() =>
            $"  - {{{(Permits ? "permit" : "prohibit")}: n{Line}, activity: n{Line}, view: n{Line}, "
            + $"context: {Context}, priority: {Priority}}}";
    }
}
