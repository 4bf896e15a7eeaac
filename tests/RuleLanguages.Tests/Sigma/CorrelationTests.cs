using System.Buffers;
using Massif.Cep;
using Massif.RuleLanguages.Sigma;
using Massif.RuleLanguages.Sigma.Pipelines;

namespace Massif.RuleLanguages.Tests.Sigma;

/// <summary>The seven types of correlations, run through the engine.</summary>
public class CorrelationTests
{
    private const string Failed = """
        title: A failed login
        name: failed
        id: 00000000-0000-0000-0000-000000000001
        logsource: {product: linux, service: sshd}
        detection:
          selection: {event.action: login, event.outcome: failure}
          condition: selection
        """;

    private const string Accepted = """
        title: A login
        name: accepted
        id: 00000000-0000-0000-0000-000000000002
        logsource: {product: linux, service: sshd}
        detection:
          selection: {event.action: login, event.outcome: success}
          condition: selection
        """;

    private const string Command = """
        title: A command
        name: command
        id: 00000000-0000-0000-0000-000000000003
        logsource: {product: linux, category: process_creation}
        detection:
          selection: {CommandLine|contains: wget}
          condition: selection
        """;

    private const string Request = """
        title: A request
        name: request
        id: 00000000-0000-0000-0000-000000000004
        logsource: {category: webserver}
        detection:
          selection: {cs-method: GET}
          condition: selection
        """;

    [Theory]
    [InlineData("gte: 3", 3)]
    [InlineData("gt: 2", 3)]
    [InlineData("gt: 1, gte: 3", 3)]
    [InlineData("gt: 2, gte: 2", 3)]
    [InlineData("gte: 2.5", 3)]
    public void Event_count(string condition, int needed)
    {
        var rules = Translate(
            $"type: event_count, rules: [failed], group-by: [source.ip], timespan: 1m, condition: {{{condition}}}", Failed);
        var lines = Enumerable.Range(0, needed).Select(second => (second, Login("Failed", "ann"))).ToArray();
        Assert.Empty(rules.Alarms(lines[1..]));
        Assert.Equal(["192.0.2.7"], rules.Alarms(lines));
        lines[0].second = -60;
        Assert.Empty(rules.Alarms(lines));
    }

    [Fact]
    public void Value_count()
    {
        var rules = Translate(
            "type: value_count, rules: [failed], group-by: [source.ip], timespan: 1m, condition: {field: user.name, gte: 2}", Failed);
        Assert.Empty(rules.Alarms((0, Login("Failed", "ann")), (1, Login("Failed", "ann"))));
        Assert.Equal(["192.0.2.7"], rules.Alarms((0, Login("Failed", "ann")), (1, Login("Failed", "bob"))));
    }

    [Theory]
    [InlineData("type: value_sum", "gte: 300", 100, 100, 100)]
    [InlineData("type: value_avg", "gt: 199", 100, 100, 400)]
    [InlineData("type: value_avg", "gt: 10", 10, 10, 11)]
    [InlineData("type: value_avg", "gte: 10.5", 10, 11)]
    [InlineData("type: value_sum", "gt: 20", 10, 10, 1)]
    [InlineData("type: value_percentile", "percentile: 50, gte: 200", 100, 200, 300)]
    [InlineData("type: value_median", "gte: 200", 100, 200, 300)]
    public void Amounts(string type, string condition, params int[] bytes)
    {
        var rules = Translate(
            $"{type}, rules: [request], group-by: [c-ip], timespan: 1m, condition: {{field: sc-bytes, {condition}}}", Request);
        var lines = bytes.Select((size, second) => (second, Requested(size))).ToArray();
        Assert.Empty(rules.Alarms(lines[..^1]));
        Assert.Equal(["192.0.2.7"], rules.Alarms(lines));
    }

    [Fact]
    public void Temporal()
    {
        var rules = Translate("type: temporal, rules: [failed, accepted], group-by: [user.name], timespan: 1m", Failed, Accepted);
        Assert.Empty(rules.Alarms((0, Login("Accepted", "ann")), (1, Login("Failed", "bob"))));
        Assert.Equal(["ann"], rules.Alarms((0, Login("Accepted", "ann")), (1, Login("Failed", "ann"))));
    }

    [Fact]
    public void Temporal_ordered_with_an_alias_and_a_count_as_its_first_step()
    {
        var rules = Translate(
            """
            type: temporal_ordered, rules: [many, command], group-by: [who], timespan: 5m,
            aliases: {who: {many: user.name, command: user.name}}
            """,
            Failed,
            """
            title: Many failed logins
            name: many
            correlation: {type: event_count, rules: [failed], group-by: [source.ip, user.name], timespan: 1m, condition: {gte: 2}}
            """,
            Command);
        var (failed, command) = (Login("Failed", "alice"), SigmaEvents.Sudo("/usr/bin/wget x"));
        Assert.Empty(rules.Alarms((0, command), (1, failed), (2, failed)));
        Assert.Empty(rules.Alarms((0, failed), (1, command)));
        Assert.Equal(["alice"], rules.Alarms((0, failed), (1, failed), (2, command)));
    }

    [Theory]
    [InlineData("temporal_ordered", 20, 200, "")]
    [InlineData("temporal_ordered", 200, 20, "")]
    [InlineData("temporal_ordered", 90, 90, ", source.ip")]
    [InlineData("temporal", 120, 10, ", source.ip")]
    public void A_nested_count_has_its_own_timespan_and_groups(string type, int inner, int outer, string more)
    {
        var rules = Translate(
            $"type: {type}, rules: [many, accepted], group-by: [user.name], timespan: {outer}s",
            Failed, Accepted, Many($"group-by: [user.name{more}], timespan: {inner}s"));
        var outcomes = new HashSet<bool>();
        for (var seed = 0; seed < 100; seed++)
        {
            var (random, time) = (new Random(seed), 0);
            var log = Enumerable.Range(0, 12)
                .Select(_ => (Time: time += random.Next(1, 40), IsOk: random.Next(5) == 0, From: random.Next(2))).ToList();
            var failures = log.FindAll(one => !one.IsOk);
            var bursts = failures.Where(last => 3 <= failures.Count(one =>
                one.Time <= last.Time && one.Time > last.Time - inner && (more == "" || one.From == last.From)));
            var expected = bursts.Any(burst => log.Exists(login =>
                login.IsOk && Math.Abs(login.Time - burst.Time) < outer && (type == "temporal" || login.Time > burst.Time)));
            var lines = log.Select(one => (one.Time, Login(one.IsOk ? "Accepted" : "Failed", "ann", $"192.0.2.{one.From}")));
            Assert.Equal(expected ? ["ann"] : [], rules.Alarms([.. lines]).Distinct());
            outcomes.Add(expected);
        }

        Assert.Equal(2, outcomes.Count);
    }

    [Fact]
    public void A_nested_count_must_group_by_the_fields_of_its_correlation() => Assert.Contains(
        "'Many' does not group by user.name",
        Translate("type: temporal, rules: [many, failed], group-by: [user.name], timespan: 1m", Failed, Many("timespan: 1m"))[^1].Reason,
        StringComparison.Ordinal);

    [Theory]
    [InlineData("type: event_count, group-by: [TargetUserName], condition: {gte: 3}", "Émil", "éMIL", "ÉMIL", "Émil", 0)]
    [InlineData(
        "type: value_count, group-by: [Computer], condition: {field: TargetUserName, gte: 2}", "kim", "KIM", "lee", "pc-7.example", 2)]
    public void A_Windows_account_is_one_in_any_case(string correlation, string first, string second, string third, string key, ulong at4)
    {
        const string Rule = "{title: F, logsource: {product: windows, service: security}, detection: {s: {EventID: 4625}, condition: s}}";
        var rules = RuleSet.Of([.. Translate($"{correlation}, rules: [F], timespan: 1m", Rule).SelectMany(rule => rule.Definitions)]);
        var lines = new[] { first, second, third }
            .Select((user, at) => (at, WindowsLines.Of("Security", 4625, $"TargetUserName={user}").Last())).ToArray();
        Assert.Empty(rules.Alarms(lines[..2]));
        Assert.Equal([key], rules.Alarms(lines));

        // Each replica must find the same spelling after a restart, and feature level 4 compares bytes.
        foreach (var isLevel4 in new[] { false, true })
        {
            var (alarms, state) = (new SigmaEvents.AlarmList(), new ArrayBufferWriter<byte>());
            foreach (var line in lines)
            {
                var engine = new CorrelationEngine(rules, new() { CountsByArrival = isLevel4 });
                if (state.WrittenCount > 0) engine.Restore(state.WrittenSpan);
                engine.OnBatch(new("edge1", 0, 1), 1 + (ulong)line.at, SigmaEvents.BatchOf(line), alarms);
                engine.Snapshot(state = new());
            }

            Assert.Equal(isLevel4 ? at4 : 3, alarms.FirstOrDefault()?.Events[^1].Seq ?? 0);
        }
    }

    [Fact]
    public void Linux_accounts_differ_by_case() => Assert.Empty(
        Translate("type: event_count, rules: [failed], group-by: [user.name], timespan: 1m, condition: {gte: 2}", Failed)
            .Alarms((0, Login("Failed", "ann")), (1, Login("Failed", "Ann"))));

    [Fact]
    public void An_alias_can_be_the_counted_field_and_no_group_counts_everything()
    {
        var rules = Translate(
            "type: value_count, rules: [failed], aliases: {who: {failed: user.name}}, timespan: 1m, condition: {field: who, gte: 2}",
            Failed);
        Assert.Single(rules.Alarms((0, Login("Failed", "ann")), (1, Login("Failed", "bob", "192.0.2.8"))));
        Assert.DoesNotContain("massif.channel?", rules[^1].Definition!.Key);
    }

    [Fact]
    public void A_name_is_resolved_in_its_own_file_first()
    {
        const string Count = "\n---\ntitle: C\ncorrelation: {type: event_count, rules: [failed], timespan: 1m, condition: {gte: 1}}";
        var other = Accepted.Replace("name: accepted", "name: failed", StringComparison.Ordinal);
        Assert.Contains("success", Last(Failed, other + Count).Definition!.Where, StringComparison.Ordinal);
        Assert.Contains("failure", Last(Failed, Count[5..]).Definition!.Where, StringComparison.Ordinal);
        Assert.Contains("ambiguous: 2 rules have that name, in 0, 1", Last(Failed, other, Count[5..]).Reason, StringComparison.Ordinal);
        Assert.Contains("depends on 'Broken'", Last(Failed, "{title: Broken, name: failed}" + Count).Reason, StringComparison.Ordinal);

        static TranslatedRule Last(params string[] files) => new SigmaTranslator(SigmaEvents.Catalog, [SigmaPipeline.Standard])
            .Translate(files.Select((text, number) => new RuleText($"{number}", text)))[^1];
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData(", generate: true", 1)]
    public void The_rules_of_a_correlation_raise_no_alarms_unless_it_says_so(string generate, int alarms)
    {
        var rules = Translate(
            $"type: event_count, rules: [failed], group-by: [source.ip], timespan: 1m, condition: {{gte: 9}}{generate}", Failed);
        Assert.Equal(alarms, rules.Alarms((0, Login("Failed", "ann"))).Count);
        Assert.All(rules, rule => Assert.Equal(RuleState.Active, rule.State));
    }

    [Theory]
    [InlineData("type: event_count, rules: [nobody], timespan: 1m, condition: {gte: 2}", "no loaded rule has the ID or name 'nobody'")]
    [InlineData("type: event_count, rules: [failed], timespan: 1m, condition: {lt: 2}", "needs a lower bound")]
    [InlineData("type: event_count, rules: [failed], timespan: 1m, condition: {eq: 2}", "exact values")]
    [InlineData("type: event_count, rules: [failed], timespan: 1m, condition: {gte: 2, eq: 2}", "'eq'")]
    [InlineData("type: event_count, rules: [failed], timespan: 1m, condition: {gt: 2, lte: 5}", "'lte'")]
    [InlineData("type: event_count, rules: [failed], timespan: 1m, condition: {gte: 2, neq: 5}", "'neq'")]
    [InlineData("type: value_count, rules: [failed], timespan: 1m, condition: {field: user.name, gte: 2, lt: 5}", "'lt'")]
    [InlineData("type: event_count, rules: [failed], timespan: 1x, condition: {gte: 2}", "timespan is '1x'")]
    [InlineData("type: event_count, rules: [A correlation], timespan: 1m, condition: {gte: 2}", "circular reference")]
    [InlineData("type: unheard_of, rules: [failed], timespan: 1m, condition: {field: a, gte: 2}", "unknown correlation type 'unheard_of'")]
    [InlineData("type: event_count, rules: [failed], group_by: [user.name], timespan: 1m, condition: {gte: 2}", "write 'group-by'")]
    [InlineData("type: event_count, rules: [failed], group-by: {a: b}, timespan: 1m, condition: {gte: 2}", "not a list of names")]
    [InlineData("type: value_count, rules: [failed], field: user.name, timespan: 1m, condition: {gte: 2}", "belongs in the condition")]
    [InlineData("type: event_count, rules: [failed], timespan: 1m, condition: {field: user.name, gte: 2}", "cannot have the key 'field'")]
    [InlineData("type: event_count, rules: [failed], timespan: 1m, condition: {gte: 2}}\nGroup_By: {a: b", "'Group_By' is beside")]
    [InlineData("type: event_count, rules: [failed], timespan: 1m, condition: {gte: 2}, generate: maybe", "neither true nor false")]
    [InlineData("type: temporal, rules: [failed, A failed login], timespan: 1m", "references a rule twice")]
    [InlineData("type: value_percentile, rules: [failed], timespan: 1m, condition: {field: source.port, gte: 2}", "needs 'percentile'")]
    public void A_wrong_correlation_says_what_is_wrong(string correlation, string reason)
    {
        var rule = Translate(correlation, Failed)[^1];
        Assert.Equal(RuleState.NotUnderstood, rule.State);
        Assert.Contains(reason, rule.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("cs-uri-stem", "url.path")]
    [InlineData("cs-uri-query", "url.query")]
    [InlineData("cs-uri", null)]
    [InlineData("c-uri-extension", null)]
    public void Only_the_named_part_of_a_URL_is_counted(string name, string? field) => Assert.Equal(
        field,
        Translate($"type: value_count, rules: [request], timespan: 1m, condition: {{field: {name}, gte: 2}}", Request)[^1]
            .Definition?.Distinct);

    [Fact]
    public void A_group_that_the_events_lack_is_named()
    {
        var rule = Translate("type: event_count, rules: [failed], group-by: [Usr], timespan: 1m, condition: {gte: 2}", Failed)[^1];
        Assert.Equal((RuleState.NoSource, "no parser provides Usr for linux sshd"), (rule.State, rule.Reason));
    }

    private static string Many(string keys) =>
        $"title: Many\nname: many\ncorrelation: {{type: event_count, rules: [failed], condition: {{gte: 3}}, {keys}}}";

    private static IReadOnlyList<TranslatedRule> Translate(string correlation, params string[] rules) => SigmaEvents.TranslateAll(
        string.Join("\n---\n", [.. rules, $"title: A correlation\ncorrelation: {{{correlation}}}\n"])
            .Replace(",\n", ", ", StringComparison.Ordinal));

    private static string Login(string result, string user, string address = "192.0.2.7") =>
        $"<38>Nov 20 12:30:00 web-1 sshd[42]: {result} password for {user} from {address} port 4711 ssh2";

    private static string Requested(int bytes) =>
        $"192.0.2.7 - - [20/Nov/2026:12:30:00 +0000] \"GET /a HTTP/1.1\" 200 {bytes} \"-\" \"curl/8.5.0\"";
}
