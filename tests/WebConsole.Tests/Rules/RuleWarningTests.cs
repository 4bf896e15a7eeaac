using Massif.Admin;
using Massif.Cep.Lint;
using Massif.Configuration;
using Massif.Events;
using Massif.Query;
using Massif.RuleFiles;
using Massif.WebConsole.Rules.Pages;

namespace Massif.WebConsole.Tests;

public sealed class RuleWarningTests
{
    private const string Never = "can never match", Unreachable = "can never reach";

    [Theory]
    [InlineData("(ab|cd|ef){300}", 1)]
    [InlineData("([)].*a){0,400}", 1)]
    [InlineData("(.*a.{30}){30}", 0)]
    [InlineData("([0-9]{1,3}[.]){3}[0-9a-f]{64}", 0)]
    public void An_expression_that_repeats_large_groups_gets_a_warning(string expression, int warnings)
    {
        var text = $"rules: [{{id: a, version: 1, title: A, where: 'message matches \"{expression}\"', key: [host.name]}}]";
        Assert.Equal(warnings, RuleWarnings.Of(RuleFiles.RuleFile.Parse("rules", text, new())!.Rules[0].Definition).Count);
    }

    [Theory]
    [InlineData("exists user.name and labels.role != guest", true)]
    [InlineData("not (user.name == a or labels.path starts_with /safe/)", true)]
    [InlineData("labels.role == admin and user.name != a", false)]
    public void An_upgrade_names_the_rules_that_exclude_by_a_label(string where, bool isNamed) => Assert.Equal(
        isNamed, UntypedRules.Narrowed($"rules: [{{id: a, version: 1, title: A, where: '{where}', key: [host.name]}}]").Contains("a"));

    [Theory]
    [InlineData("user.name:a user.name:b", "", "user.name == a and user.name == b")]
    [InlineData("user.name:(a OR b) and not user.name in (b, a)", "", Never)]
    [InlineData("host.name:db-1 host.name:web-*", "", Never)]
    [InlineData("url.path starts_with /a and url.path starts_with /b", "", Never)]
    [InlineData("event.outcome:failure event.outcome:success", "", Never)]
    [InlineData("log.level like fatal", "", Never)]
    [InlineData("source.port > 5 and source.port < 5.9", "", Never)]
    [InlineData("source.port > 65535", "", Never)]
    [InlineData("source.port in (22, 70000)", "", "0 to 65535")]
    [InlineData("source.ip:10.0.0.0/8 source.ip:192.168.0.0/16", "", Never)]
    [InlineData("source.ip == 10.0.0.0/8 and not source.ip in (10.0.0.0/9, 10.128.0.0/9)", "", Never)]
    [InlineData("(labels.a:x or tags:repeat) and not (labels.a:x or tags:repeat)", "", Never)]
    [InlineData("labels.a > 1 and not exists labels.a", "", Never)]
    [InlineData("not exists host.name", "", "key needs host.name")]
    [InlineData("not exists labels.a", "sum: labels.a", "measures labels.a")]
    [InlineData("host.name == \"web-*\"", "", "host.name like \"web-*\"")]
    [InlineData("event.action == http_requests", "", "Did you mean http_request?")]
    [InlineData("event.dataset:ssh", "", "Did you mean sshd?")]
    [InlineData("user.name:a", "distinct: host.name, threshold: 2", Unreachable)]
    [InlineData("user.name:(a OR b)", "distinct: user.name, threshold: 3", "only 2 values")]
    [InlineData("source.port:[20 TO 25]", "distinct: source.port, threshold: 7", "only 6 values")]
    [InlineData("user.name:a", "distinct: event.outcome, threshold: 4", "only 3 values")]
    [InlineData("labels.a < 2.5", "average: labels.a, threshold: 2.5", Unreachable)]
    [InlineData("network.bytes:0", "sum: network.bytes", Unreachable)]
    [InlineData("user.name:a", "first_seen: host.name", Never)]
    [InlineData("user.name:a", "sequence: [{where: user.name == a}, {where: user.name == b}]", "Step 2")]
    public void A_rule_that_cannot_match_is_reported(string where, string rest, string expected) =>
        Assert.Contains(expected, Assert.Single(Warnings(where, rest)), StringComparison.Ordinal);

    [Theory]
    [InlineData("labels.a:x labels.a:y labels.n > 5 labels.n < 2 tags:repeat tags:json", "")]
    [InlineData("related.ip:10.0.0.1 related.ip:10.0.0.2", "")]
    [InlineData("labels.n == 1 and labels.n != \"1\"", "")]
    [InlineData("event.kind:event and not exists event.kind", "")]
    [InlineData("host.name:WEB-1 host.name:web-* labels.verb:\"*\" log.level == warn", "")]
    [InlineData("labels.a <= 2.5", "average: labels.a, threshold: 2.5")]
    [InlineData("user.name:a or source.port:1", "distinct: user.name, threshold: 700")]
    [InlineData("user.name:a", "unless: {where: user.name == b}")]
    [InlineData("event.action:(expedite deploy)", "examples: [{lines: [{fields: {event.action: expedite, host.name: a}}], alarms: [a]}]")]
    public void A_rule_that_can_match_is_not(string where, string rest) => Assert.Empty(Warnings(where, rest));

    [Fact]
    public void The_built_in_rules_have_no_warnings() =>
        Assert.Equal("", string.Join('\n', RuleWarnings.Of(RuleSnapshot.Read(ShippedRules.Text)!.Rules)));

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Random_conditions_are_reported_exactly_if_no_event_matches()
    {
        var (random, batch, draft) = (new Random(1), new BatchBuilder(), new EventDraft());
        for (var i = 0; i < 24; i++)
        {
            draft.Reset("-"u8.ToArray());
            draft.TimeObserved = 1;
            if (i % 6 < 5) draft.SetNumber(EventField.SourcePort, (uint)(i % 6));
            if (i / 6 < 3) draft.SetText(EventField.UserName, "abc"u8.Slice(i / 6, 1));
            Assert.True(batch.TryAdd(draft));
        }

        Assert.True(BatchReader.TryOpen(batch.Build(), out var events, out _));
        string[] tests =
        [
            "user.name == a", "user.name == b", "user.name in (a, b)", "exists user.name", "exists source.port", "source.port < 2",
            "source.port > 2.5", "source.port in (1, 3)", "source.port == 2", "source.port >= 0",
        ];
        for (var round = 0; round < 1_000; round++)
        {
            var (where, matches) = ($"{Condition(2)} and {Condition(2)}", false);
            Assert.True(EventFilter.TryParse(where, out var filter, out _));
            for (var i = 0; i < 24; i++) matches |= filter.Holds(events[i]);
            Assert.True(matches == (Warnings(where, "").Count == 0), where);
        }

        string Condition(int depth) => (random.Next(3) == 0 ? "not " : "") + (depth == 0
            ? tests[random.Next(tests.Length)]
            : $"({Condition(depth - 1)} {(random.Next(2) == 0 ? "and" : "or")} {Condition(depth - 1)})");
    }

    [Theory]
    [InlineData(50)]
    [InlineData(20_000)]
    public void The_search_for_a_contradiction_gives_up_on_exponentially_many_alternatives(int count)
    {
        var choices = Enumerable.Range(0, count).Select(i => $"(labels.a{i} == x or labels.b{i} == x)");
        Assert.False(RuleLint.Requires($"(user.name == a or user.name == b) and {string.Join(" and ", choices)}", "user.name"));
    }

    [Fact]
    public void An_empty_search_gets_the_nearest_value()
    {
        var query = KnownValues.AddHints(Condition.Parse("event.action in (logon, login) and event.dataset != x"));
        Assert.Equal(2, query.HintsIfEmpty.Count);
        Assert.Equal(new("Did you mean login?", "event.action in (login, login) and event.dataset != x"), query.HintsIfEmpty[1]);
    }

    [Fact]
    public void A_class_of_grep_is_explained_in_a_rule_and_in_a_search()
    {
        const string Where = "message matches \"port [[:digit:]]{5}\"";
        const string Advice = "POSIX classes are not supported. Write [0-9] instead of [[:digit:]].";
        Assert.Equal([Advice], Warnings(Where, "threshold: 1"));
        Assert.Equal(Advice, Condition.Parse(Where).Error);
    }

    [Fact]
    public void The_template_counts_an_attempt_once()
    {
        const string Start = "Dec  1 10:00:00 web-1 sshd[810]: ";
        var text = RuleTemplate.For(null) + $$"""
                  - lines:
                      - {repeat: 2, line: '{{Start}}pam_unix(sshd:auth): authentication failure; uid=0 ruser= rhost=192.0.2.7  user=alice'}
                      - {repeat: 2, line: '{{Start}}Failed password for alice from 192.0.2.7 port 40001 ssh2'}
                    alarms: []
            """;
        Assert.Equal([1, 0], Alarms(text));
        Assert.Equal([1, 1], Alarms(text.Replace(" and not tags has same_attempt", "", StringComparison.Ordinal)));

        static IEnumerable<int> Alarms(string file) => ExampleTest.Run(RuleFile.Parse("a", file, new())!).Select(one => one.Alarms.Count);
    }

    private static IReadOnlyList<string> Warnings(string where, string rest)
    {
        var errors = new ConfigErrors();
        var rules = RuleFile.Parse("a", $"rules:\n- {{id: a, version: 1, title: A, key: [host.name], where: '{where}', {rest}}}", errors);
        Assert.Empty(errors.Items);
        return RuleWarnings.Of(rules!.Rules[0].Definition);
    }
}
