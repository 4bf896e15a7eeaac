using System.IO.Compression;
using System.Text.Json;
using System.Xml.Linq;
using Massif.Admin;
using Massif.Cep;
using Massif.Configuration;
using Massif.Query.Admission;
using Massif.RuleFiles;

namespace Massif.Cli.Tests;

/// <summary>The commands that test rules without a domain.</summary>
public sealed class RulesCommandTests : IDisposable
{
    private const string NotBack =
        """
        rules:
          - id: not-back
            version: 1
            title: A service was stopped and did not come back
            where: event.action == service_stopped
            key: [host.name]
            unless: {where: event.action == service_started}
            window_seconds: 10

        """;

    private const string Guessing =
        """
        rules:
          - id: guessing
            version: 1
            title: Three failed logins
            where: event.action == login and event.outcome == failure
            key: [source.ip]
            threshold: 3
            examples:
              - lines:
                  - repeat: 3
                    line: '<38>Dec  1 10:00:00 web-1 sshd[810]: Failed password for root from 203.0.113.9 port 4000{n} ssh2'
                alarms: [203.0.113.9]

        """;

    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task A_new_condition_means_what_it_does_in_a_search_and_a_stored_one_stays()
    {
        var meant = Guessing.Replace("event.outcome == failure", "user=ROOT", StringComparison.Ordinal);
        Assert.Equal(0, (await InProcess.RunAsync("rules", "test", _directory.Write("meant.yaml", meant))).Code);

        var ambiguous = Guessing.Replace("event.outcome == failure", "user=a OR user=b user=c", StringComparison.Ordinal);
        var refused = await InProcess.RunAsync("rules", "test", _directory.Write("ambiguous.yaml", ambiguous));
        Assert.Contains("OR beside AND is ambiguous", refused.Error, StringComparison.Ordinal);

        foreach (var stored in new[] { meant, ambiguous })
        {
            var errors = new ConfigErrors();
            Assert.Equal((stored, true), (ConditionFiles.AdmitRules("rules", stored, Cep.RuleSet.Empty, stored, errors), errors.None));
        }
    }

    [Theory]
    [InlineData("user.name != root and source.port == 1", true)]
    [InlineData("not user.name == root and source.port == 1", false)]
    [InlineData("user.name != bob", false)]
    public void An_edit_does_not_change_what_a_stored_inequality_means(string edited, bool isRefused)
    {
        var errors = new ConfigErrors();
        ConditionFiles.AdmitRules("rules", With(edited), Cep.RuleSet.Empty, With("user.name != root"), errors);
        Assert.Equal(isRefused ? 1 : 0, errors.Items.Count(one => one.Message.Contains("write not user.name", StringComparison.Ordinal)));

        static string With(string where) => Guessing.Replace("event.outcome == failure", where, StringComparison.Ordinal);
    }

    [Fact]
    public void The_conditions_of_the_included_rules_mean_the_same_when_they_are_typed()
    {
        var rules = RuleFile.Parse("rules", ShippedRules.Text, new())!.Rules.Select(rule => rule.Definition);
        var conditions = rules.Where(rule => rule.Schedule is null).SelectMany(rule => rule.EventConditions());
        Assert.All(conditions, where => Assert.Equal(new(where), QueryAdmission.Admit(where, QueryUse.Condition)));
    }

    [Fact]
    public async Task The_included_rules_do_what_their_examples_say()
    {
        var result = await InProcess.RunAsync("rules", "test");
        Assert.Equal((0, ""), (result.Code, result.Error));
        var rules = RuleFile.Parse("rules", ShippedRules.Text, new())!.Rules.Select(rule => rule.Definition).ToList();
        Assert.InRange(rules.Count, 40, RuleFile.RulesMax);
        Assert.Contains($"\n{rules.Count} rules, ", result.Output, StringComparison.Ordinal);
        Assert.All(rules, rule =>
        {
            // These relay or add up attacks of any kind.
            var isRelay = rule.Id == "idmef-alert" || rule.Where.Contains("labels.alert_severity", StringComparison.Ordinal);
            if (!isRelay && !rule.CountsAllRules()) Assert.NotEmpty(rule.Attack);
            Assert.NotEmpty(rule.Description);
            Assert.Contains(rule.Examples, example => example.Alarms.Count > 0);
            Assert.Contains(rule.Examples, example => example.Alarms.Count == 0);
        });
    }

    [Fact]
    public async Task The_included_rules_raise_only_the_known_alarms_for_the_samples()
    {
        var samples = Path.Combine(Checkout.Root, "samples");
        var alarms = await BacktestAsync([.. Directory.GetFiles(samples, "*.log")]);
        var expected = File.ReadLines(Path.Combine(samples, "expected-alarms.tsv")).Select(line => line.Split('\t'))
            .Select(alarm => $"ssh-bruteforce {alarm[1]} {alarm[2]}");
        Assert.Equal(expected.Order(), alarms.Select(alarm =>
            $"{Text(alarm, "rule")} {Text(alarm.GetProperty("key"), "source.ip")} {alarm.GetProperty("count")}").Order());
    }

    [Fact]
    public async Task The_audit_records_of_an_example_complete_each_other()
    {
        var file = _directory.Write("rules.yaml", """
            rules:
              - id: reading
                version: 1
                title: A file was read
                where: process.command_line == "cat a"
                key: [process.executable]
                examples:
                  - lines:
                      - 'type=SYSCALL msg=audit(1796119200.100:7): syscall=59 success=yes pid=9 exe="/usr/bin/cat"'
                      - 'type=EXECVE msg=audit(1796119200.100:7): argc=2 a0="cat" a1="a"'
                    alarms: [/usr/bin/cat]
            """);
        var result = await InProcess.RunAsync("rules", "test", file);
        Assert.Equal((0, ""), (result.Code, result.Error));
    }

    [Fact]
    public async Task An_example_can_have_the_tags_of_a_pipeline()
    {
        var file = _directory.Write("rules.yaml", """
            rules:
              - id: cards
                version: 1
                title: A host with cards has cut a line
                severity: low
                where: tags has pci and tags has truncated
                key: [host.name]
                examples:
                  - lines: [{fields: {tags: "dmz, pci, truncated", host.name: pay-1}}, {fields: {tags: "dmz, truncated", host.name: web-1}}]
                    alarms: [pay-1]
            """);
        var result = await InProcess.RunAsync("rules", "test", file);
        Assert.Equal((0, ""), (result.Code, result.Error));
    }

    [Fact]
    public async Task An_example_that_fails_is_named_with_its_line_and_the_file_is_refused()
    {
        var file = _directory.Write("rules.yaml", Guessing.Replace("threshold: 3", "threshold: 4", StringComparison.Ordinal));
        var difference = "the rule raises no alarm, and should raise an alarm for \"203.0.113.9\"";
        var result = await InProcess.RunAsync("rules", "test", file, "--junit", _directory["results.xml"]);
        Assert.Equal((1, $"{file}:9: guessing: {difference}\n"), (result.Code, result.Error));
        Assert.EndsWith("\n1 rule, 1 example: 1 failed.\n", result.Output, StringComparison.Ordinal);
        var failure = Assert.Single(XDocument.Load(_directory["results.xml"]).Descendants("failure"));
        Assert.Equal(difference, failure.Attribute("message")!.Value);
        Assert.Equal((2, $"{file}:9: guessing.examples: {difference}\n"), Refused(await InProcess.RunAsync("check-config", file)));

        File.WriteAllText(file, Guessing);
        Assert.Equal(0, (await InProcess.RunAsync("rules", "test", file)).Code);
        Assert.Equal(0, (await InProcess.RunAsync("check-config", file)).Code);
    }

    [Fact]
    public async Task A_backtest_reads_several_logs_in_the_order_of_their_times()
    {
        var rules = _directory.Write("rules.yaml", Guessing);
        var late = _directory.Write("auth.log", Line(3, 9) + Line(5, 9) + Line(6, 8));
        using (var packed = new GZipStream(File.Create(_directory["auth.log.1.gz"]), CompressionMode.Compress))
            packed.Write(System.Text.Encoding.UTF8.GetBytes(Line(1, 9) + Line(2, 8) + Line(4, 8)));
        var alarms = await BacktestAsync([late, _directory["auth.log.1.gz"]], "--rules", rules);
        Assert.Equal(
            ["203.0.113.9 :01. :05. open", "203.0.113.8 :02. :06. open"],
            alarms.Select(alarm => $"{Text(alarm.GetProperty("key"), "source.ip")} {Times(alarm)} {Text(alarm, "state")}"));

        var table = await InProcess.RunAsync("rules", "backtest", "--input", late, _directory["auth.log.1.gz"], "--rules", rules);
        Assert.Contains("guessing  medium    2", table.Output, StringComparison.Ordinal);
        Assert.Contains("203.0.113.9, 203.0.113.8", table.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_backtest_takes_a_time_zone_and_fails_on_a_truncated_log()
    {
        var (rules, log) = (_directory.Write("rules.yaml", Guessing), _directory["auth"]);
        using (var packed = new GZipStream(File.Create(log), CompressionMode.Compress))
            packed.Write(System.Text.Encoding.Unicode.GetBytes(Line(1, 9) + Line(2, 9) + Line(3, 9)));
        var alarm = Assert.Single(await BacktestAsync([log], "--rules", rules, "--timezone", "Europe/Berlin"));
        Assert.Equal("12-01T09:00:01", Text(alarm, "first")[5..19]);

        File.WriteAllBytes(log, File.ReadAllBytes(log)[..^1]);
        Assert.Equal(1, (await InProcess.RunAsync("rules", "backtest", "--input", log, "--rules", rules)).Code);
    }

    [Fact]
    public async Task A_backtest_reports_matching_events_that_lack_a_key_field()
    {
        var rules = _directory.Write(
            "rules.yaml", "rules:\n  - {id: one, version: 1, title: One, where: user.name == root, key: [destination.ip]}\n");
        var log = _directory.Write("auth.log", Line(1, 9) + Line(2, 9) + Unit("03", "web-1", "Stopped"));
        var result = await InProcess.RunAsync("rules", "backtest", "--input", log, "--rules", rules);
        Assert.Equal((0, "Warning: one skipped 2 matching events with a missing key field (destination.ip).\n"), Refused(result));
    }

    [Fact]
    public async Task A_backtest_notices_what_did_not_come()
    {
        var rules = _directory.Write("rules.yaml", NotBack);
        var stops = Unit("00", "web-1", "Stopped") + Unit("01", "web-2", "Stopped") + Unit("31", "web-3", "Stopped");
        string[] logs = [_directory.Write("stops", stops), _directory.Write("starts", Unit("09", "web-1", "Started"))];
        var alarm = Assert.Single(await BacktestAsync(logs, "--rules", rules));
        Assert.Equal("web-2", Text(alarm.GetProperty("key"), "host.name")); // What web-3 does later is not known.
    }

    [Fact]
    public async Task Lines_without_a_time_and_from_the_future_let_no_time_pass()
    {
        const string Future = "<30>1 2099-01-01T00:00:00Z web-1 app 1 - - x\n";
        var log = "# from web-1\n" + Unit("00", "web-1", "Stopped") + Future + Unit("09", "web-1", "Started");
        Assert.Empty(await BacktestAsync([_directory.Write("log", log)], "--rules", _directory.Write("rules.yaml", NotBack)));
    }

    [Fact]
    public async Task The_documented_rule_that_counts_alarms_passes_its_examples()
    {
        var page = await File.ReadAllTextAsync(Path.Combine(Checkout.Root, "docs", "detect", "rules.md"));
        var example = page.Split("```").Single(block => block.Contains("id: persistent-guessing", StringComparison.Ordinal));
        var result = await InProcess.RunAsync("rules", "test", _directory.Write("rules.yaml", example["yaml".Length..]));
        Assert.Equal(0, result.Code);
        Assert.Matches(@"^Most steps per byte in the worst case: \d+ \([a-z-]+\); .*\n2 rules, 2 examples: all passed.\n$", result.Output);
    }

    [Fact]
    public async Task A_search_becomes_a_rule_that_has_no_examples_yet()
    {
        var created = await InProcess.RunAsync("rules", "new", "event.outcome:failure | stats count() by source.ip | where count > 1");
        var (file, log) = (_directory.Write("rules.yaml", created.Output), _directory.Write("log", Line(1, 9) + Line(2, 8) + Line(3, 9)));
        Assert.Single(await BacktestAsync([log], "--rules", file));
        var tested = await InProcess.RunAsync("rules", "test", file);
        Assert.Equal((0, "1 rule, 0 examples: nothing was tested."), (tested.Code, tested.Output.Split('\n')[^2]));
        var refused = await InProcess.RunAsync("rules", "new", "| top user.name");
        Assert.Equal((2, ""), (refused.Code, refused.Output));
    }

    [Fact]
    public async Task A_rule_that_cannot_match_is_a_warning()
    {
        var file = _directory.Write("rules.yaml", NotBack.Replace("_stopped", "_stopped and source.port < 0", StringComparison.Ordinal));
        var log = _directory.Write("log", Line(1, 9));
        string[][] commands = [["check-config"], ["rules", "test"], ["rules", "backtest", "--input", log, "--rules"]];
        foreach (var command in commands)
        {
            var result = await InProcess.RunAsync([.. command, file]);
            Assert.Equal(0, result.Code);
            Assert.Contains("Warning: not-back: The rule can never match", result.Error, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Wrong_names_of_files_and_rules_are_told()
    {
        var log = _directory.Write("auth.log", Line(1, 9));
        var result = await InProcess.RunAsync("rules", "backtest", "--input", _directory["nothing.log"]);
        Assert.Equal((1, ""), (result.Code, result.Output));
        Assert.Contains("nothing.log", result.Error, StringComparison.Ordinal);
        result = await InProcess.RunAsync("rules", "backtest", "--input", log, "--rule", "ssh-brute");
        Assert.Equal((2, "There is no rule \"ssh-brute\". Did you mean ssh-bruteforce?\n"), (result.Code, result.Error));
    }

    private static string Unit(string time, string host, string what) =>
        $"<30>Dec  1 10:00:{time} {host} systemd[1]: {what} app.service - App.\n";

    private static string Line(int second, int address) =>
        $"<38>Dec  1 10:00:0{second} web-1 sshd[810]: Failed password for root from 203.0.113.{address} port 40001 ssh2\n";

    private static string Times(JsonElement alarm) => $"{Text(alarm, "first")[16..20]} {Text(alarm, "last")[16..20]}";

    private static string Text(JsonElement json, string name) => json.GetProperty(name).GetString()!;

    private static (int Code, string Error) Refused((int Code, string Output, string Error) result) => (result.Code, result.Error);

    private static async Task<IReadOnlyList<JsonElement>> BacktestAsync(string[] files, params string[] others)
    {
        var result = await InProcess.RunAsync(["rules", "backtest", "--json", "--input", .. files, .. others]);
        Assert.Equal(0, result.Code);
        Assert.Matches("^(Warning: .* with a missing key field .*\n)*$", result.Error);
        var lines = result.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return [.. lines.Select(line => JsonSerializer.Deserialize<JsonElement>(line))];
    }
}
