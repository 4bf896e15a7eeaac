using Massif.Query;

namespace Massif.Cep.Tests;

public sealed class IncidentTests
{
    private const long Minute = 60_000_000_000, Hour = 60 * Minute, Day = 24 * Hour;
    private const long Start = 1_796_000_000_000_000_000;

    private int _alarms;

    [Fact]
    public void A_scan_guessed_passwords_a_login_and_a_new_administrator_are_one_incident()
    {
        IncidentAlarm[] attack =
        [
            Alarm("port-scan", AlarmSeverity.Low, 0, "source.ip=203.0.113.9") with { Techniques = ["T1595.001"] },
            Alarm("ssh-bruteforce", AlarmSeverity.Medium, 2 * Hour, "source.ip=203.0.113.9") with { Techniques = ["T1110.001"] },
            Alarm("login-after-guessing", AlarmSeverity.Critical, 3 * Hour, "source.ip=203.0.113.9 user.name=alice") with
            {
                Techniques = ["T1110.001", "T1078"],
            },
            Alarm("new-administrator", AlarmSeverity.High, 4 * Hour, "host.name=web-1 destination.user.name=alice group.name=sudo"),
        ];

        var incident = Assert.Single(Incidents.Join(attack, Assets.None));

        Assert.Equal(attack, incident.Alarms);
        Assert.Equal(attack[0].Id, incident.Id);
        Assert.Equal("203.0.113.9, alice and web-1: login-after-guessing happened (and 3 other kinds of alarms)", incident.Title);
        Assert.Equal(AlarmSeverity.Critical, incident.Severity);
        Assert.Equal(60 + 12 + 6 + 5, incident.Risk);
        Assert.Equal(
            ["source.ip=203.0.113.9", "user.name=alice", "destination.user.name=alice", "host.name=web-1", "group.name=sudo"],
            incident.Entities.Select(one => $"{one.Field}={one.Value}"));
        Assert.Equal((Start, Start + (4 * Hour) + Minute, 40), (incident.First, incident.Last, incident.Count));
    }

    [Theory]
    [InlineData("source.ip=203.0.113.9 host.name=web-1", "203.0.113.9 and web-1")]
    [InlineData("source.ip=203.0.113.9", "203.0.113.9")]
    public void The_title_does_not_move_the_worst_alarm_to_another_host(string key, string names)
    {
        var incident = Assert.Single(Join(
            Alarm("guessing", 0, "source.ip=203.0.113.9 host.name=app-1"),
            Alarm("guessing", Minute, "source.ip=203.0.113.9 host.name=app-1"),
            Alarm("guessing", Minute, "source.ip=203.0.113.9 host.name=db-1"),
            Alarm("login", AlarmSeverity.Critical, Hour, key)));
        Assert.Equal($"{names}: login happened (and another kind of alarm)", incident.Title);
    }

    [Theory]
    [InlineData("labels.user=ann", "user=ann on vm")]
    [InlineData("source.ip=192.0.2.1 destination.port=22", "192.0.2.1 and vm (port=22)")]
    public void Every_key_field_is_in_the_title_and_the_entities(string key, string names)
    {
        var alarm = Alarm("one", 0, key) with { Target = new("host.name", "vm") };
        var incident = Assert.Single(Join(alarm));
        Assert.Equal($"{names}: one happened", incident.Title);
        Assert.Empty(alarm.Key.Except(incident.Entities));
    }

    [Fact]
    public void Scans_of_two_addresses_are_two_incidents() => Assert.Equal(
        2,
        Join(Alarm("port-scan", 0, "source.ip=203.0.113.9"), Alarm("port-scan", Minute, "source.ip=198.51.100.7")).Count);

    [Fact]
    public void One_address_that_attacks_300_accounts_is_one_incident_without_what_these_people_do_that_day()
    {
        var attack = Enumerable.Range(0, 300)
            .Select(i => Alarm("guessing", i * Minute, $"source.ip=203.0.113.9 user.name=user{i}")).ToList();
        var work = Enumerable.Range(0, 300).Select(i => Alarm("sudo-not-allowed", 5 * Hour, $"host.name=pc-{i} user.name=user{i}"));
        var found = Alarm("login-after-guessing", 6 * Hour, "source.ip=203.0.113.9 user.name=user7");

        var incidents = Join([.. attack, .. work, found]);

        Assert.Equal(300, incidents.Count);
        var whole = incidents.Single(one => one.Alarms.Contains(found));
        Assert.Equal(302, whole.Alarms.Count); // With the one account whose password was found.
        Assert.Equal(Incidents.EntitiesMax, whole.Entities.Count);
    }

    [Fact]
    public void Hundreds_of_addresses_that_try_one_host_have_nothing_to_do_with_each_other()
    {
        var noise = Enumerable.Range(0, 300)
            .Select(i => Alarm("web-attack", i * Minute, $"host.name=web-1 source.ip=203.0.{i / 250}.{i % 250}"));
        var login = Alarm("root-password-from-internet", 6 * Hour, "host.name=web-1 source.ip=203.0.0.7");
        var account = Alarm("second-root-account", 7 * Hour, "host.name=web-1 destination.user.name=toor");

        var incidents = Join([.. noise, login, account]);

        Assert.Equal(300, incidents.Count);
        Assert.Equal(3, incidents.Single(one => one.Alarms.Contains(login)).Alarms.Count); // The one that got in, and what it did.
        Assert.Contains(account, incidents.Single(one => one.Alarms.Contains(login)).Alarms);
    }

    [Theory]
    [InlineData("user.name=root")]
    [InlineData("user.name=")]
    [InlineData("source.ip=127.0.0.1")]
    [InlineData("source.ip=::1")]
    [InlineData("host.name=localhost")]
    [InlineData("destination.port=22")]
    public void What_everybody_has_does_not_join(string key) =>
        Assert.Equal(2, Join(Alarm("one", 0, key), Alarm("other", Minute, key)).Count);

    [Theory]
    [InlineData("source.ip=10.0.0.7", "destination.ip=10.0.0.7", 1)]
    [InlineData("host.name=WEB-1 user.name=root", "host.name=web-1", 1)]
    [InlineData("user.name=web-1", "host.name=web-1", 2)]
    public void Hosts_addresses_and_accounts_are_compared_whatever_their_part_was(string one, string other, int incidents) =>
        Assert.Equal(incidents, Join(Alarm("one", 0, one), Alarm("other", Minute, other)).Count);

    [Fact]
    public void Alarms_join_if_at_most_a_day_is_between_the_end_of_one_and_the_next()
    {
        var first = Alarm("one", 0, "source.ip=10.0.0.7") with { Last = Start + (2 * Hour) };

        Assert.Single(Join(first, Alarm("other", Day + (2 * Hour), "source.ip=10.0.0.7")));
        Assert.Equal(2, Join(first, Alarm("other", Day + (2 * Hour) + 1, "source.ip=10.0.0.7")).Count);
    }

    [Fact]
    public void An_alarm_each_day_does_not_make_an_incident_without_end()
    {
        var incidents = Join([.. Enumerable.Range(0, 16).Select(day => Alarm("daily", day * Day, "host.name=web-1"))]);

        Assert.Equal([8, 8], incidents.Select(one => one.Alarms.Count));
    }

    [Fact]
    public void An_incident_has_at_most_1000_alarms() => Assert.Equal(
        [1_000, 500],
        Join([.. Enumerable.Range(0, 1_500).Select(i => Alarm("one", i, "source.ip=10.0.0.7"))])
            .Select(one => one.Alarms.Count).OrderDescending());

    [Fact]
    public void A_day_with_many_alarms_is_not_one_incident_and_the_order_of_the_alarms_does_not_matter()
    {
        var random = new Random(7);
        var day = Enumerable.Range(0, 5_000).Select(_ => Alarm(
            $"rule-{random.Next(40)}",
            random.NextInt64(Day),
            $"host.name=host-{random.Next(1_000)} user.name=user-{random.Next(2_000)}")).ToArray();

        var incidents = Join(day);

        Assert.Equal(day.Length, incidents.Sum(one => one.Alarms.Count));
        Assert.True(incidents.Max(one => one.Alarms.Count) < 100, "Everybody is in one incident.");
        random.Shuffle(day);
        Assert.Equal(incidents.Select(TextOf), Join(day).Select(TextOf));
    }

    [Fact]
    public void Worth_of_the_most_valuable_asset_counts()
    {
        var assets = new Assets(
        [
            new("Office", 1) { Networks = [Network("10.0.0.0/8")] },
            new("Payroll", 5) { Hosts = ["db-1"], Networks = [Network("10.0.0.5")] },
        ]);
        int RiskOf(string key) => Incidents.Join([Alarm("one", 0, key)], assets)[0].Risk;

        Assert.Equal(25 + 0, RiskOf("source.ip=10.0.0.7"));
        Assert.Equal(25 + 5, RiskOf("source.ip=192.0.2.7"));
        Assert.Equal(25 + 20, RiskOf("source.ip=10.0.0.7 destination.ip=10.0.0.5"));
        Assert.Equal(25 + 20, RiskOf("host.name=DB-1"));
        Assert.Equal(25 + 5, RiskOf("user.name=db-1"));
    }

    [Theory]
    [InlineData("10.0.0.0/33")]
    [InlineData("10.0.0.0/8/8")]
    [InlineData("10.0.0.0/")]
    [InlineData("db-1")]
    public void What_is_no_network_is_refused(string text) => Assert.False(AssetNetwork.TryParse(text, out _));

    private static AssetNetwork Network(string text) =>
        AssetNetwork.TryParse(text, out var network) ? network : throw new ArgumentException(text, nameof(text));

    private static IReadOnlyList<Incident> Join(params IncidentAlarm[] alarms) => Incidents.Join(alarms, Assets.None);

    private static string TextOf(Incident one) =>
        $"{one.Id} {one.Title} {one.Risk} {string.Join(' ', one.Entities)} {string.Join(' ', one.Alarms.Select(alarm => alarm.Id))}";

    private IncidentAlarm Alarm(string rule, long time, string key) => Alarm(rule, AlarmSeverity.Medium, time, key);

    private IncidentAlarm Alarm(string rule, AlarmSeverity severity, long time, string key) => new(
        $"{++_alarms:x32}",
        rule,
        $"{rule} happened",
        severity,
        [.. key.Split(' ').Select(field => field.Split('=', 2)).Select(parts => new AlarmKeyField(parts[0], parts[1]))],
        Start + time,
        Start + time + Minute,
        10);
}
