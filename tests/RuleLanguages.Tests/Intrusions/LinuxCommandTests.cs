using System.Security;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Cep;
using Massif.Cep.Level3;
using Massif.Events;
using Massif.Get.Processes;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Query;
using Massif.RuleFiles;

namespace Massif.RuleLanguages.Tests;

/// <summary>The rules of <c>linux.yaml</c> treat a command alike, whichever program has logged it.</summary>
public sealed partial class LinuxCommandTests
{
    private const long Now = 1_796_119_200_000_000_000;
    private const string Header = "<13>Dec  1 10:00:00 web-1";
    private const string Audit = "msg=audit(1796119200.000:7):";

    private static readonly RuleSet Rules =
        RuleFile.Parse("linux.yaml", File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "rules", "linux.yaml")), new())!;

    [Theory]
    [MemberData(nameof(LinuxCommands.Attacks), MemberType = typeof(LinuxCommands))]
    public void An_attack_is_one_alarm_from_each_source_and_from_all_together(string rule, string command)
    {
        var sources = LinesBySource(command);
        Assert.All(sources, lines => Assert.Equal([rule], Alarms(lines)));
        Assert.Equal([rule], Alarms(sources.SelectMany(lines => lines)));
        Assert.Equal([rule], Alarms(Enumerable.Reverse(sources).SelectMany(lines => lines)));
    }

    [Theory]
    [MemberData(nameof(LinuxCommands.Ordinary), MemberType = typeof(LinuxCommands))]
    public void Administration_raises_no_alarm(string command) => Assert.All(LinesBySource(command), lines => Assert.Empty(Alarms(lines)));

    [Fact]
    public void A_long_script_that_mentions_every_ordinary_command_does_not_hide_an_attack()
    {
        var script = string.Join("; ", LinuxCommands.Ordinary.Cast<object[]>().Select(row => row[0]));
        var sources = LinesBySource($"{script}; dd if=/dev/zero of=/dev/sda");
        Assert.All(sources, lines => Assert.Contains("linux-disk-wiped", Alarms(lines)));
    }

    [Theory]
    [InlineData("alice", "root", 1)]
    [InlineData("root", "alice", 1)]
    [InlineData("alice", "bob", 2)]
    public void Only_root_shares_an_alarm_with_another_account(string first, string second, int alarms) =>
        Assert.Equal(alarms, Alarms([ShadowReadBy(first), ShadowReadBy(second)]).Count);

    [Fact]
    public void Level_3_raises_an_alarm_for_the_caller_and_for_root()
    {
        var rules = Rules.At(Dialect.Typed);
        Assert.Equal(Dialect.Typed, rules.Dialect);
        Assert.Equal(2, Alarms([ShadowReadBy("alice"), ShadowReadBy("root")], rules).Count);
    }

    [Fact]
    public void Cores_of_earlier_feature_levels_accept_the_expressions() =>
        Assert.All(Rules.Rules, rule => Assert.Null(CostlyExpressions.ErrorIn(rule.Definition)));

    private static string ShadowReadBy(string user) => $"{Header} sudo: {user} : PWD=/ ; USER=root ; COMMAND=/usr/bin/cat /etc/shadow";

    private static List<string[]> LinesBySource(string command)
    {
        string[] arguments = ShellSyntax().IsMatch(Quoted().Replace(command, ""))
            ? ["sh", "-c", command]
            : [.. Argument().Matches(command).Select(match => match.Value.Trim('\''))];
        var line = string.Join(' ', arguments);
        var program = Path.GetFullPath(arguments[0], "/usr/bin");
        var call = $"arch=c000003e syscall=59 success=yes exit=0 ppid=900 pid=901 auid=1000 uid=0 exe=\"{program}\"";
        var execve = $"argc={arguments.Length} {string.Join(' ', arguments.Select((value, i) => $"a{i}={Encode(value)}"))}";
        var bySudo = string.Join(' ', arguments.Skip(1).Select(Quote).Prepend(program));
        return
        [
            [$"{Header} sudo: alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND={bySudo}"],
            [$"{Header} CRON[900]: (root) CMD ({command})"],
            [$"node=web-1 type=SYSCALL {Audit} {call}\nnode=web-1 type=EXECVE {Audit} {execve}"],
            [$"node=web-1 type=PROCTITLE {Audit} proctitle={Encode(string.Join('\0', arguments))}"],
            [$"node=web-1 type=USER_CMD {Audit} pid=900 uid=1000 msg='cwd=\"/\" cmd={Encode(line)} terminal=pts/0 res=success'"],
            [$"{Header} audit[901]: SYSCALL {call}\nEXECVE {execve}"],
            [
                $"{Header} sysmon: <Event><System><EventID>1</EventID><Channel>Linux-Sysmon/Operational</Channel>"
                + $"<Computer>web-1</Computer></System><EventData><Data Name=\"Image\">{program}</Data>"
                + $"<Data Name=\"CommandLine\">{SecurityElement.Escape(line)}</Data><Data Name=\"User\">root</Data></EventData></Event>",
            ],
        ];
    }

    // As sudo does it.
    private static string Quote(string value) => value.Contains(' ', StringComparison.Ordinal) ? $"'{value}'" : value;

    // As the kernel does it.
    private static string Encode(string value) =>
        value.Any(character => character is <= ' ' or '"') ? Convert.ToHexString(Encoding.UTF8.GetBytes(value)) : $"\"{value}\"";

    /// <summary>Returns the rules of the alarms, apart from the one that adds that cron has run the command.</summary>
    private static List<string> Alarms(IEnumerable<string> lines, RuleSet? rules = null)
    {
        var batch = new BatchBuilder();
        var draft = new EventDraft();
        var context = new ReceiveContext
        {
            Trusted = new(Now, null, TimeQuality.Unsync, ClockStep: false),
            ReceivedWallNanoseconds = Now,
            Earlier = new EventMemory(),
        };
        foreach (var line in lines)
        {
            ParserSet.Standard.Translator.Translate(Encoding.UTF8.GetBytes(line), context, draft);
            Assert.True(batch.TryAdd(draft));
        }

        var alarms = new AlarmList();
        new CorrelationEngine(rules ?? Rules).OnBatch(new("edge1", 0, 1), 1, batch.Build(), alarms);
        return [.. alarms.DistinctBy(alarm => alarm.Id).Select(alarm => alarm.RuleId).Where(rule => rule != "job-from-internet")];
    }

    [GeneratedRegex("[|;&<>]")]
    private static partial Regex ShellSyntax();

    [GeneratedRegex("'[^']*'")]
    private static partial Regex Quoted();

    [GeneratedRegex("'[^']*'|[^ ]+")]
    private static partial Regex Argument();

    private sealed class AlarmList : List<Alarm>, ICorrelationOutput
    {
        public void OnAlarm(Alarm alarm) => Add(alarm);
    }
}
