using Massif.Admin;
using Massif.Cep;
using Massif.WebConsole.Attack.Pages;

namespace Massif.WebConsole.Tests;

/// <summary>Which rules the arriving kinds of events feed, and which setting would add most.</summary>
public sealed class CoverageTests
{
    private const string ProcessRule = "event.dataset in (windows.security, windows.sysmon) and event.action == process_started";
    private const string CommandRule = ProcessRule + " and process.command_line like \"*x*\"";
    private const string RegistryRule = "event.dataset == windows.sysmon and event.action == registry_value_set";
    private const string Sysmon = "Microsoft-Windows-Sysmon/Operational";
    private const string PowerShell = "Microsoft-Windows-PowerShell/Operational";

    private static readonly HashSet<string> NoneDisabled = [];

    [Theory]
    [InlineData(CommandRule, "Security", 4624, false)]
    [InlineData(CommandRule, "Security", 4688, true)]
    [InlineData(CommandRule, Sysmon, 1, true)]
    [InlineData(RegistryRule, Sysmon, 1, false)]
    [InlineData(RegistryRule, Sysmon, 12, true)] // One setting logs both.
    [InlineData("event.dataset == windows.security and event.code == 1102", "Security", 4624, true)] // Rare, but always logged.
    [InlineData("event.dataset == windows.security and event.code == 5145", "Security", 4624, false)]
    [InlineData("event.dataset == windows.powershell and event.action == script_run", PowerShell, 4103, false)]
    [InlineData("event.dataset == windows.powershell and event.action == script_run", PowerShell, 4104, true)]
    [InlineData("event.dataset like \"windows.*\" and event.action == process_started", "System", 7036, false)]
    [InlineData("event.action == login and event.category == process", "Security", 4624, false)]
    public void A_rule_needs_its_kind_of_event(string condition, string channel, int id, bool expected) =>
        Assert.Equal(expected, Of([Rule("a", condition)], Windows(channel, id)).HasData["a"]);

    [Fact]
    public void Process_starts_without_command_lines_feed_only_rules_that_need_none()
    {
        var starts = Windows("Security", 4688) with { LacksCommandLine = true };
        var coverage = Of([Rule("a", ProcessRule), Rule("b", CommandRule, "T1490")], starts);
        Assert.Equal([true, false], coverage.HasData.Values);
        Assert.Equal("Audit process creation with command lines", coverage.Gains[0].Name);
    }

    [Theory]
    [InlineData("cron", "process", "command")]
    [InlineData("auditd", "authentication", "login")]
    public void Cron_jobs_and_audited_logins_do_not_cover_Linux_commands(string dataset, string category, string action)
    {
        const string Where = "event.dataset in (auditd, cron) and (process.command_line == x or process.executable == x)";
        var coverage = Of([Rule("a", Where, "T1059")], new EventKind(dataset, category, action));
        Assert.False(coverage.HasData["a"]);
        Assert.Equal("auditd execve rules", coverage.Gains[0].Name);
    }

    [Theory]
    [InlineData("process.executable == x", "host.name", true)]
    [InlineData("process.executable == x and process.parent.executable == y", "host.name", false)]
    [InlineData("(process.executable == x or process.parent.executable == y)", "host.name", true)]
    [InlineData("process.parent.executable != y", "host.name", true)]
    [InlineData("labels.added_by_a_pipeline == y", "host.name", true)]
    [InlineData("process.executable == x", "source.ip", false)]
    [InlineData("process.executable == x", "source.ip?", true)]
    public void A_rule_needs_the_fields_that_it_tests_and_counts_by(string condition, string key, bool expected)
    {
        var rule = Rule("a", $"event.dataset in (auditd, sudo) and {condition}") with { Key = [key] };
        Assert.Equal(expected, Of([rule], new EventKind("sudo", "process", "command")).HasData["a"]);
    }

    [Fact]
    public void An_example_does_not_stand_in_for_a_missing_setting()
    {
        var rule = Rule("a", RegistryRule) with { Examples = [new(1, [Line(Sysmon, 13)], ["pc"])] };
        Assert.False(Of([rule], Windows(Sysmon, 1)).HasData["a"]);
    }

    [Fact]
    public void Missing_settings_are_ranked_by_the_techniques_that_they_add()
    {
        RuleDefinition[] rules =
        [
            Rule("a", "event.dataset == aws.cloudtrail and event.code == A", "T1098.001", "T1098.003", "T1530", "T1110"),
            Rule("b", RegistryRule, "T1112"),
            Rule("c", "event.dataset in (auditd, sudo) and event.action == command", "T1110"),
            Rule("d", "event.dataset in (auditd, sudo)", "T1070"), // No setting matters to it.
        ];
        var gains = Of(rules, new EventKind("sudo", "process", "command")).Gains;
        Assert.Equal(
            ["AWS CloudTrail: T1098 T1530, 1", "Sysmon registry events: T1112, 0", "auditd execve rules: , 1"],
            gains.Select(gain => $"{gain.Name}: {string.Join(' ', gain.Added)}, {gain.Strengthened}"));
    }

    [Fact]
    public void A_rule_that_counts_alarms_depends_on_an_enabled_rule_with_data()
    {
        var rules = RuleSet.Of([Rule("a", RegistryRule), Rule("b", "", "T1112") with { AlarmsOf = ["a"] }]);
        var registry = new RecentEvents([Windows(Sysmon, 13)]);
        Assert.True(RuleCoverage.Of(rules, registry, NoneDisabled).HasData["b"]);
        Assert.False(RuleCoverage.Of(rules, registry, new HashSet<string> { "a" }).HasData["b"]);
        Assert.Equal(["T1112"], Assert.Single(RuleCoverage.Of(rules, new([]), NoneDisabled).Gains).Added);
        Assert.Empty(RuleCoverage.Of(rules, new([]), new HashSet<string> { "a" }).Gains);
    }

    [Fact]
    public void A_scheduled_rule_depends_on_the_filter_of_its_search()
    {
        var schedule = new RuleSchedule("event.dataset:windows.sysmon event.code:13 | stats count() as n by host.name", 60, 60);
        RuleDefinition[] rules = [Rule("a", "") with { Schedule = schedule }];
        Assert.True(Of(rules, Windows(Sysmon, 13)).HasData["a"]);
        Assert.False(Of(rules, Windows(Sysmon, 1)).HasData["a"]);
    }

    [Fact]
    public void Without_settings_a_dataset_stands_for_all_its_events()
    {
        var recent = new RecentEvents([new("windows.sysmon")]) { Settings = [] };
        Assert.True(RuleCoverage.Of(RuleSet.Of([Rule("a", RegistryRule)]), recent, NoneDisabled).HasData["a"]);
    }

    [Fact]
    public void Every_setting_has_events_that_a_parser_knows() => Assert.All(LogSettings.All, setting =>
    {
        Assert.NotEmpty(setting.Kinds);
        Assert.DoesNotContain(setting.Kinds, kind => kind.Dataset == "generic");
    });

    private static RuleCoverage Of(RuleDefinition[] rules, EventKind seen) =>
        RuleCoverage.Of(RuleSet.Of([.. rules]), new([seen]), NoneDisabled);

    private static RuleDefinition Rule(string id, string where, params string[] attack) =>
        new() { Id = id, Version = 1, Title = id, Where = where, Key = ["host.name"], Attack = attack };

    private static ExampleLine Line(string channel, int id) => new($$"""{"Hostname":"pc","Channel":"{{channel}}","EventID":{{id}}}""");

    private static EventKind Windows(string channel, int id) => EventKind.Of(Line(channel, id));
}
