using System.Buffers;
using System.Text;
using System.Text.Json;
using Massif.Cep;
using Massif.Client;
using Massif.Mis.Edge.Processing.Probes;

namespace Massif.Cli.Tests;

public sealed class HistoryTests
{
    private static readonly DateTimeOffset End = new(2025, 3, 13, 9, 30, 20, TimeSpan.Zero);

    [Fact]
    public void The_history_covers_its_days_with_a_daily_rhythm()
    {
        var times = new DemoHistory(2, End).Lines().Select(line => line.Time).ToList();
        Assert.InRange(times[0], End.AddDays(-2), End.AddHours(-47));
        Assert.InRange(times[^1], End.AddHours(-1), End);
        Assert.True(times.Count(time => time.Hour == 13) > 3 * times.Count(time => time.Hour == 2));
    }

    [Fact]
    public async Task The_shipped_rules_detect_its_attacks()
    {
        using var directory = new TemporaryDirectory();
        var log = directory.Write("history.log", string.Concat(new DemoHistory(1, End).Lines().Select(line => line.Text + "\n")));
        var rules = directory.Write("rules.yaml", DemoDomain.Rules);
        var result = await InProcess.RunAsync("rules", "backtest", "--input", log, "--rules", rules);
        Assert.All(
            ["web-sql-injection +\\w+ +1 ", "ssh-bruteforce +\\w+ +9 ", "second-root-account +\\w+ +1 ", "port-scan-inside +\\w+ +1 "],
            row => Assert.Matches(row, result.Output));
    }

    [Fact]
    public void The_break_in_is_one_timeline()
    {
        var rig = new IncidentRig(DemoDomain.Rules) { Replays = true, Probes = new(ProbeSet.Standard, [], "edge1", new()) };
        rig.Send(new DemoHistory(1, End).Lines().Where(line => line.Time > End.AddHours(-10)).Select(line => line.Text));
        var alarms = rig.Alarms.ConvertAll(AsReceived);

        var incident = Assert.Single(IncidentInfo.Join(alarms, RuleFacts.None, Massif.Query.Assets.None), new AlarmFilter("web-2").Holds);
        var rules = incident.Alarms.Select(alarm => alarm.Rule).ToList();
        Assert.All(
            ["ssh-bruteforce", "login-after-guessing", "second-root-account", "port-scan-inside", "log-deleted"],
            rule => Assert.Single(rules, rule));
        Assert.Equal(2, rules.Count(rule => rule == "connection-after-scan")); // From outside, and then from web-2.
        Assert.Contains(incident.Links(), link => link is { Name: "web-2", Address: "10.0.1.12", Source: "dhcp" });
        Assert.True(new AlarmFilter("10.0.1.12").Holds(incident with { Alarms = [incident.Alarms[rules.IndexOf("log-deleted")]] }));
        Assert.True(new AlarmFilter("web-2").Holds(incident with { Alarms = [incident.Alarms[rules.IndexOf("login-after-guessing")]] }));
        Assert.Contains("port-scan-inside", About("web-2.example.org"));
        Assert.Contains(alarms.Where(new AlarmFilter("10.0.1.12") { FollowsAddresses = true }.Holds), one => one.Rule == "log-deleted");
        Assert.Equal(["connection-after-scan", "port-scan-inside"], About("10.0.1.12").Order());

        IEnumerable<string> About(string text) => alarms.Where(new AlarmFilter(text).Holds).Select(alarm => alarm.Rule);
    }

    [Fact]
    public void By_default_only_a_demo_that_keeps_running_has_history()
    {
        DemoRequest[] requests = [new(), new() { Plain = true }, new() { Plain = true, Stay = true }, new() { Live = true }];
        Assert.Equal([7, 0, 7, 0], requests.Select(request => request.HistoryDays));
    }

    [Fact]
    public void A_login_after_guessing_names_the_account_that_was_entered_and_none_that_was_only_tried()
    {
        const string Sshd = "<38>Dec  1 10:00:00 vpn-1 sshd[1]:", From = "from 203.0.113.77 port 5 ssh2";
        var rig = new IncidentRig(DemoDomain.Rules);
        rig.Send([.. Enumerable.Repeat($"{Sshd} Failed password for carol {From}", 6), $"{Sshd} Accepted password for dave {From}"]);

        var incident = Assert.Single(IncidentInfo.Join(rig.Alarms.ConvertAll(AsReceived), RuleFacts.None, Massif.Query.Assets.None));
        Assert.StartsWith("203.0.113.77, dave and vpn-1: Successful login", incident.Title, StringComparison.Ordinal);
        Assert.Equal("dave", Assert.Single(incident.Entities, entity => entity.Field == "user.name").Value);
        Assert.True(new AlarmFilter("dave").Holds(incident with { Title = "" }));
    }

    private static AlarmInfo AsReceived(Alarm alarm)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes)) AlarmJson.Write(json, alarm, _ => true);
        return AlarmInfo.Parse(Encoding.UTF8.GetString(bytes.WrittenSpan));
    }
}
