using Massif.Cep;
using static Massif.Simulation.Tests.Incidents.Lines;

namespace Massif.Simulation.Tests.Incidents;

/// <summary>Incidents of events that are late, replayed or out of order.</summary>
public sealed class LateIncidentTests
{
    private const string Burst = "  - {id: burst, version: 1, title: T, severity: critical, where: 'message contains \"Postponed\"', "
        + "key: [source.ip], threshold: 2, window_seconds: 600}\n"
        + "  - {id: silent, version: 1, title: T, severity: high, where: 'message contains \"ping\"', key: [host.name], "
        + "unless: {where: 'message contains \"pong\"'}, window_seconds: 60}\n";

    private readonly IncidentRig _rig = new(Lines.Rules + Burst);

    [Theory]
    [InlineData(23, 2)]
    [InlineData(-23, 2)]
    [InlineData(25, 12)]
    public void Alarms_that_arrive_together_are_grouped_by_their_own_times(int hoursApart, int incidents)
    {
        _rig.Send(Many(12, i => Ago(400 - (i * hoursApart), Account("web-2"))));
        Assert.Equal((12, incidents), (_rig.Groups.Length, _rig.Groups.Distinct().Count()));
    }

    [Fact]
    public void A_late_alarm_joins_the_incident_of_its_time()
    {
        _rig.Send(Account("web-2"));
        _rig.Time = _rig.Time.AddDays(3);
        _rig.Send(Account("web-2"), Ago(71, Sudo("web-2", "ann")));
        Assert.Equal("ABA", _rig.Groups);
    }

    [Fact]
    public void Every_order_of_an_attack_gives_the_same_incidents()
    {
        string[] log =
        [
            Ago(80, Lease(Web, "pc-1")), Ago(79, Account("pc-1")), Ago(78, Scan(Web)),
            Ago(77, Lease(Web, "pc-2")), Ago(76, Account("pc-2")), Ago(75, Guess(Web, "db-1")),
            Ago(60, Guess(Intruder, "db-2")), Ago(59, Login(Intruder, "ann", "db-3")), Ago(58, Sudo("db-3", "ann")),
        ];
        for (var seed = 0; seed < 20; seed++)
        {
            // A lease that is missing cannot keep two holders apart, and incidents are not split afterward.
            var (rig, random) = (new IncidentRig(Lines.Rules), new Random(seed));
            var leases = log.Where(line => line.Contains("DHCPACK", StringComparison.Ordinal)).OrderBy(_ => random.Next()).ToList();
            rig.Send(leases);
            foreach (var line in log.Except(leases).OrderBy(_ => random.Next())) rig.Send(line);
            var incidents = rig.Alarms.OrderBy(alarm => alarm.First).Select(alarm => alarm.Incident).ToList();
            Assert.Equal("002244", string.Concat(incidents.Select(one => incidents.IndexOf(one))));
        }
    }

    [Fact]
    public void A_revision_that_begins_earlier_joins_the_incident_before_it()
    {
        _rig.Send(Ago(30, Guess(Intruder)), Ago(5.9, Postponed("root")), Ago(5.85, Postponed("root")));
        Assert.Equal("AB", _rig.Groups);
        _rig.Send(Ago(6.01, Postponed("root")));
        _rig.Time = _rig.Time.AddMinutes(10);
        _rig.Send("other app: hello");
        Assert.Equal("AA", _rig.Groups);
    }

    [Theory]
    [InlineData(0, "AA")]
    [InlineData(2, "AB")]
    public void No_alarm_joins_a_refuted_one_unless_that_was_on_time(int hoursLate, string groups)
    {
        var answer = Ago(hoursLate - 0.005, "web-2 app: pong");
        _rig.Send(Ago(hoursLate, "web-2 app: ping"));
        _rig.Time = _rig.Time.AddSeconds(70);
        _rig.Send("other app: hello");
        _rig.Send(answer);
        _rig.Send(Account("web-2"));
        Assert.Equal((groups, AlarmWithdrawal.Refuted), (_rig.Groups, _rig.Alarms[0].Timing.Withdrawal));
    }

    [Fact]
    public void A_late_event_of_another_edge_gives_its_alarm_a_target_but_no_account()
    {
        _rig.Send(Postponed("root"));
        _rig.Edge = 2;
        _rig.Send(Ago(0.1, Postponed("admin")));
        var alarm = Assert.Single(_rig.Alarms);
        Assert.Equal("web-2", alarm.Target?.Value);
        Assert.DoesNotContain(alarm.Related, field => field.Field == "user.name");
    }

    [Fact]
    public void The_links_of_a_backlog_expire_by_agreed_time()
    {
        _rig.Send([Ago(72, Lease(Web, "web-2")), .. Many(16_500, i => Lease(Address(i), $"pc-{i}"))]);
        _rig.Send(Ago(71, Account("web-2")), Ago(70, Scan(Web)));
        Assert.Equal("AA", _rig.Groups);
    }

    [Fact]
    public void An_upgrade_keeps_replayed_links_for_all_alarms()
    {
        var rig = new IncidentRig(Lines.Rules, level: 4);
        rig.Send(Lease("10.0.1.13", "pc-3"));
        rig.Replays = true;
        rig.Send(Lease(Web, "pc-1"));
        rig.Upgrade();
        rig.Replays = false;
        rig.Send(Account("pc-1"), Scan(Web), Account("pc-3"), Scan("10.0.1.13", "10.0.0.6"));
        Assert.Equal("AABB", rig.Groups);
    }

    private static string Postponed(string user) => Ssh("Failed none", Intruder, user) + " Postponed";

    private string Ago(double hours, string line) => $"<38>{_rig.Time.AddHours(-hours):s}Z {line}";
}
