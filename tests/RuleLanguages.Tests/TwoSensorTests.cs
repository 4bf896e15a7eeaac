using System.Buffers;
using System.Text.Json;
using Massif.Cep;
using Massif.Query;
using Massif.RuleFiles;
using Massif.RuleLanguages.Tests.Sigma;

namespace Massif.RuleLanguages.Tests;

/// <summary>A process start that both Sysmon and event 4688 report raises one alarm.</summary>
public class TwoSensorTests
{
    private const string Host = "pc-7.corp.example", Program = @"C:\Windows\System32\whoami.exe", Command = "whoami /priv";

    private static readonly RuleDefinition Starts = new()
    {
        Id = "started",
        Version = 1,
        Title = "A process has started",
        Where = "event.action in (process_started, script_run)",
        Key = ["host.name", "user.name?"],
    };

    [Theory]
    [InlineData(@"CORP\ann", "ann", "-")]
    [InlineData(@"CORP\Ann", "ANN", "-")]
    [InlineData(@"CORP\ann", "PC-7$", "ann")]
    [InlineData(@"CORP\svc-web$", "svc-web$", "-")]
    [InlineData(@"NT AUTHORITY\SYSTEM", "PC-7$", "-")]
    [InlineData(@"NT AUTHORITY\SYSTEM", "ann", "SYSTEM")]
    [InlineData(@"NT AUTHORITY\NETWORK SERVICE", "PC-7$", "-")]
    [InlineData(@"NT AUTHORITY\LOCAL SERVICE", "PC-7$", "LOCAL SERVICE")]
    [InlineData(@"AUTORITE NT\Système", "PC-7$", "-")]
    [InlineData(@"NT SERVICE\MSSQLSERVER", "MSSQLSERVER", "-")]
    public void The_first_spelling_of_an_account_names_the_alarm(string user, string subject, string target)
    {
        var sysmon = Sysmon(Host, user);
        var security = Security(Host, subject, target);
        Assert.Equal([$"{Host} {user}: 2"], Run(Starts, sysmon, security));
        Assert.Equal([$"{Host} {(target == "-" ? subject : target)}: 2"], Run(Starts, security, sysmon));
    }

    [Theory]
    [InlineData(Host, "PC-7", "PC-7$", 1)]
    [InlineData("PC-7.CORP.EXAMPLE", Host, "PC-7$", 1)]
    [InlineData("accounting-server-1.example", "accounting-server-1", "ACCOUNTING-SERV$", 1)]
    [InlineData(Host, Host, "PC-8$", 2)]
    [InlineData(Host, "pc-7.branch.example", "PC-7$", 2)]
    [InlineData(Host, "pc-8.corp.example", "SYSTEM", 2)]
    [InlineData("192.0.2.7", "192", "SYSTEM", 2)]
    public void A_host_is_the_same_without_its_domain_and_in_any_case(string ofSysmon, string ofSecurity, string subject, int alarms) =>
        Assert.Equal(alarms, Run(Starts, Sysmon(ofSysmon, @"NT AUTHORITY\SYSTEM"), Security(ofSecurity, subject)).Count);

    [Theory]
    [InlineData(@"CORP\ann", @"CORP\bob")]
    [InlineData(@"CORP\ann", @"PC-7\ann")]
    [InlineData(@"NT AUTHORITY\SYSTEM", @"NT AUTHORITY\NETWORK SERVICE")]
    [InlineData("PC-7$", @"NT SERVICE\MSSQLSERVER")]
    [InlineData("", @"CORP\ann")]
    public void Other_accounts_have_their_own_alarms(string first, string second) =>
        Assert.Equal(2, Run(Starts, Sysmon(Host, first), Sysmon(Host, second)).Count);

    [Fact]
    public void A_script_block_without_an_account_joins_the_alarm_of_its_process()
    {
        var script = Line(Host, "Microsoft-Windows-PowerShell/Operational", 4104, new() { ["ScriptBlockText"] = Command });
        Assert.Equal([$"{Host} ann: 2"], Run(Starts, Security(Host, "ann"), script));
    }

    [Theory]
    [InlineData(5, 1)]
    [InlineData(30, 2)]
    public void An_unknown_account_is_a_copy_only_at_about_the_same_time(int seconds, int alarms)
    {
        var script = Line(Host, "Microsoft-Windows-PowerShell/Operational", 4104, new() { ["ScriptBlockText"] = Command });
        string[] lines = [Security(Host, "ann"), .. Enumerable.Repeat("idle", seconds), script];
        Assert.Equal(alarms, Run(Starts, lines).Count);
    }

    [Theory]
    [InlineData(5, 1)]
    [InlineData(30, 2)]
    public void An_alarm_of_root_does_not_hide_a_later_command_of_another_account(int seconds, int alarms)
    {
        static string Sudo(string user) => $"<85>1 - web-1 sudo - - - {user} : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/bin/id";

        var rule = Starts with { Where = "event.dataset in (sudo, auditd)" };
        string[] lines = [Sudo("root"), .. Enumerable.Repeat("idle", seconds), Sudo("eve")];
        Assert.Equal(alarms, Run(rule, lines).Count);
    }

    [Fact]
    public void An_excepted_alarm_takes_no_other_spelling()
    {
        var output = new SigmaEvents.AlarmList { ExceptedUser = "admin" };
        var engine = new CorrelationEngine(RuleSet.Of(Starts));
        engine.OnBatch(new("edge1", 0, 1), 1, SigmaEvents.BatchOf((0, Security(Host, "admin"))), output);
        engine.OnBatch(new("edge1", 0, 1), 2, SigmaEvents.BatchOf((1, Sysmon(Host, @"CORP\admin"))), output);
        Assert.Equal(["admin", @"CORP\admin"], output.Select(alarm => alarm.Key[1].Value));
    }

    [Fact]
    public void Other_fields_of_the_key_must_be_equal()
    {
        var rule = Starts with { Key = ["host.name", "user.name", "process.command_line"] };
        Assert.Equal(2, Run(rule, Sysmon(Host, @"CORP\ann"), Security(Host, "ann"), Sysmon(Host, "ann", "whoami /all")).Count);
    }

    [Fact]
    public void Distinct_values_count_once()
    {
        var rule = Starts with { Distinct = "process.command_line", Threshold = 2 };
        string[] lines = [.. Both("one"), .. Both("two"), .. Both("three")];
        Assert.Equal([$@"{Host} CORP\ann: 3"], Run(rule, lines));

        static string[] Both(string command) => [Sysmon(Host, @"CORP\ann", command), Security(Host, "ann", command: command)];
    }

    [Fact]
    public void An_alarm_that_is_over_takes_no_copies() =>
        Assert.Equal(2, Run(Starts with { CloseSeconds = 0 }, Sysmon(Host, @"CORP\ann"), Security(Host, "ann")).Count);

    [Fact]
    public void Rules_that_do_not_select_process_starts_keep_spellings_apart() =>
        Assert.Equal(2, Run(Starts with { Where = "exists host.name" }, Sysmon(Host, @"CORP\ann"), Security(Host, "ann")).Count);

    [Fact]
    public void Every_built_in_rule_on_Windows_commands_joins_spellings()
    {
        var rules = ((string[])["windows-processes.yaml", "windows-powershell.yaml"])
            .Select(name => Path.Combine(AppContext.BaseDirectory, "rules", name))
            .SelectMany(file => RuleFile.Parse(file, File.ReadAllText(file), new())!.Rules)
            .Where(rule => rule.Definition.Where.Contains("process_started", StringComparison.Ordinal))
            .ToList();
        Assert.NotEmpty(rules);
        Assert.Empty(rules.Where(rule => !rule.JoinsSpellings).Select(rule => rule.Definition.Id));
    }

    [Fact]
    public void Level_3_raises_an_alarm_for_each_spelling() =>
        Assert.Equal(2, Run(RuleSet.Of(Starts).At(Dialect.Typed), Sysmon(Host, @"CORP\ann"), Security(Host, "ann")).Count);

    [Fact]
    public void An_imported_rule_raises_one_alarm_for_all_shippers()
    {
        var rule = SigmaEvents.Translate("""
            title: Privileges listed
            id: 11111111-2222-3333-4444-555555555555
            logsource: {product: windows, category: process_creation}
            detection:
              selection: {CommandLine|contains: ' /priv'}
              condition: selection
            """);
        string[] lines =
        [
            .. WindowsLines.Of("Microsoft-Windows-Sysmon/Operational", 1, $@"User=CORP\ann;CommandLine={Command}"),
            .. WindowsLines.Of("Security", 4688, $"SubjectUserName=PC-7$;TargetUserName=ann;CommandLine={Command}"),
        ];
        Assert.Equal([$@"pc-7.example CORP\ann: {lines.Length}"], Run(RuleSet.Of([.. rule.Definitions]), lines));
    }

    [Fact]
    public void Built_in_rules_raise_one_alarm_each_and_the_account_joins_them_across_hosts()
    {
        string[] lines =
        [
            Sysmon(Host, @"CORP\ann", "rclone.exe sync D: store:d"),
            Security("PC-7", "ann", command: "rclone.exe sync D: store:d"),
            Security("FS-1", "ann", command: "vssadmin delete shadows /all"),
            Sysmon("fs-1.corp.example", @"CORP\ann", "vssadmin delete shadows /all"),
        ];
        var start = new DateTimeOffset(2026, 11, 20, 12, 30, 0, TimeSpan.Zero);
        var alarms = DayRun.Of(lines.Select((line, second) => new DayLine(start.AddSeconds(second), line, Actor.Intruder, "")));
        Assert.Single(alarms, one => one.Alarm.RuleId == "files-copied-to-cloud");
        Assert.Single(alarms, one => one.Alarm.RuleId == "backups-deleted");
        Assert.Single(alarms.DistinctBy(one => one.Incident));
    }

    private static List<string> Run(RuleDefinition rule, params string[] lines) => Run(RuleSet.Of(rule), lines);

    /// <summary>Returns the key and final count of each alarm. Each line goes to a new engine, which has only the snapshot.</summary>
    private static List<string> Run(RuleSet rules, params string[] lines)
    {
        var output = new SigmaEvents.AlarmList();
        var engine = new CorrelationEngine(rules);
        for (var second = 0; second < lines.Length; second++)
        {
            engine.OnBatch(new("edge1", 0, 1), (ulong)second + 1, SigmaEvents.BatchOf((second, lines[second])), output);
            var snapshot = new ArrayBufferWriter<byte>();
            engine.Snapshot(snapshot);
            engine = new(rules);
            engine.Restore(snapshot.WrittenSpan);
        }

        engine.Finish(output);
        var latest = output.GroupBy(alarm => alarm.Id).Select(revisions => revisions.Last());
        return [.. latest.Select(alarm => $"{string.Join(' ', alarm.Key.Select(field => field.Value))}: {alarm.Count}")];
    }

    private static string Sysmon(string host, string user, string command = Command) =>
        Line(host, "Microsoft-Windows-Sysmon/Operational", 1, new() { ["User"] = user, ["Image"] = Program, ["CommandLine"] = command });

    private static string Security(string host, string subject, string target = "-", string command = Command) => Line(
        host,
        "Security",
        4688,
        new() { ["SubjectUserName"] = subject, ["TargetUserName"] = target, ["NewProcessName"] = Program, ["CommandLine"] = command });

    private static string Line(string host, string channel, int id, Dictionary<string, object> values)
    {
        values["Hostname"] = host;
        values["Channel"] = channel;
        values["EventID"] = id;
        return JsonSerializer.Serialize(values);
    }
}
