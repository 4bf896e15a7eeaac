using Massif.Cep;
using Massif.Domain;
using static Massif.Simulation.Tests.Incidents.Lines;

namespace Massif.Simulation.Tests.Incidents;

public sealed class GroupingTests
{
    private readonly IncidentRig _rig = new(Lines.Rules);

    [Fact]
    public void An_attack_is_one_incident_without_those_who_failed()
    {
        _rig.Send(Lease(Web, "web-2"), Lease("10.0.0.5", "db-1"), Sudo("db-1", "tom"), Guess("198.51.100.1"));
        _rig.Send(Scan(Intruder, Web), Guess(Intruder), BreakIn(Intruder));
        _rig.Time = _rig.Time.AddHours(3);
        _rig.Send(Account("web-2"), Scan("198.51.100.2", Web), Ssh("Failed publickey", "198.51.100.3", "deploy"), Scan(Web));
        _rig.Send(Login(Web, "backup", "nas-1"), Sudo("nas-1", "backup"));
        Assert.Equal("ABCCCCDECC", _rig.Groups);
        Assert.Equal(_rig.Alarms[2].Id, _rig.Alarms[^1].Incident);
        Assert.Empty(_rig.Changes);
    }

    [Fact]
    public void A_key_that_is_no_entity_joins_nothing()
    {
        var rig = new IncidentRig(Lines.Rules.Replace("key: [source.ip]", "key: [source.ip, source.port]", StringComparison.Ordinal));
        rig.Send(Guess(Intruder), Guess("198.51.100.1", "db-1"));
        Assert.Equal("AB", rig.Groups);
    }

    [Fact]
    public void An_alarm_that_continues_ties_a_few_more_hosts()
    {
        _rig.Send(Many(4, _ => BreakIn(Intruder))); // The next revisions are made after their batch.
        for (var i = 0; i < 5; i++) _rig.Send(BreakIn(Intruder, host: $"app-{i}"));
        _rig.Send(Many(5, i => Sudo($"app-{i}", $"user{i}")));
        Assert.Equal("AAAAAB", _rig.Groups);
    }

    [Fact]
    public void An_alarm_that_continues_ties_another_account_unless_it_fails()
    {
        _rig.Send(Sudo("db-1", "x-web-3"), Account("web-2"), Guess(Intruder));
        _rig.Send(Account("web-2").Replace("x-web-2", "x-web-3", StringComparison.Ordinal), Guess(Intruder, "db-1"));
        Assert.Equal("AAB", _rig.Groups);
    }

    [Fact]
    public void An_exploit_joins_only_what_follows_at_once()
    {
        _rig.Send(Exploit("198.51.100.1"), Exploit(Intruder), Account("web-2"), Exploit("198.51.100.2"), Sudo("web-2", "root"));
        Assert.Equal("ABBCB", _rig.Groups);
    }

    [Fact]
    public void A_minor_alarm_in_a_colleagues_session_stays_out()
    {
        _rig.Send(Account("web-2"));
        _rig.Time = _rig.Time.AddHours(3);
        _rig.Send(Login("10.0.8.1", "ann", "web-2"), Sudo("web-2", "ann", "hosts"));
        Assert.Equal("AB", _rig.Groups);
    }

    [Theory]
    [InlineData(true, "ABCA")]
    [InlineData(false, "AAAAA")]
    public void An_office_address_merges_nothing_but_an_attacker_with_many_accounts_does(bool isOffice, string groups)
    {
        if (!isOffice) _rig.Send(Guess(Intruder));
        _rig.Send(Many(4, i => Login(Intruder, $"user{i}", "mail-1")));
        _rig.Send([.. Many(3, i => BreakIn(Intruder, $"user{i}", $"app-{i}")), Ssh("Failed publickey", Intruder, "user0")]);
        Assert.Equal(groups, _rig.Groups);
    }

    [Fact]
    public void Colleagues_who_raise_the_same_rule_from_one_address_stay_apart()
    {
        _rig.Send(Many(2, i => Ssh("Accepted hostbased", "192.0.2.7", $"user{i}")));
        Assert.Equal("AB", _rig.Groups);
    }

    [Fact]
    public void Many_victims_of_one_rule_bring_no_other_activity()
    {
        _rig.Send([.. Many(6, i => Sudo("web-2", $"user{i}")), Sudo("pc-1", "user1", "hosts")]);
        Assert.Equal("AAAAAAB", _rig.Groups);
    }

    [Fact]
    public void A_flood_keeps_its_ID_when_its_first_source_gets_in()
    {
        _rig.Send(Many(5, i => Guess(Address(i))));
        Assert.Equal("ABCDE", _rig.Groups);
        _rig.Send([.. Many(300, i => Guess(Address(i + 5))), Scan(Address(1)), Guess(Intruder, "db-1")]);
        var flood = _rig.Alarms[0].Id;
        Assert.Equal(306, _rig.Book.AlarmsOf(flood).Count);
        _rig.Send(BreakIn(Address(0)), Account("web-2"), Guess(Address(999)));
        Assert.Equal($"A{new string('B', 305)}CAAB", _rig.Groups);
        Assert.Equal(flood, _rig.Alarms[1].Incident);
        Assert.Equal(flood, _rig.Book.Resolve(_rig.Alarms[1].Id));
        Assert.Equal([.. Enumerable.Repeat(IncidentChangeKind.Merged, 4), IncidentChangeKind.Split], _rig.Changes.Select(one => one.Kind));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void A_split_gives_the_old_ID_back_and_lasts()
    {
        _rig.Send(Account("web-2"), Sudo("db-1", "ann"), Sudo("web-2", "ann"));
        var (first, second) = (_rig.Alarms[0].Id, _rig.Alarms[1].Id);
        Assert.Equal(first, _rig.Book.Resolve(second));
        _rig.Edit(book => Assert.Equal(second, book.Split([second])));
        _rig.Send(Sudo("db-1", "ann", "hosts"));
        Assert.Equal("ABAB", _rig.Groups);
        _rig.Edit(book => Assert.Equal(first, book.Merge(second, first)));
        Assert.Equal("AAAA", _rig.Groups);
        Assert.All(_rig.Alarms, alarm => Assert.Single(alarm.Events));
    }

    [Fact]
    public void Parts_of_different_splits_can_merge()
    {
        _rig.Send(Account("web-2"), Sudo("web-2", "ann"), Account("db-1"), Sudo("db-1", "bob"));
        foreach (var alarm in _rig.Alarms.Where(one => one.RuleId == "sudo")) _rig.Edit(book => book.Split([alarm.Id]));
        _rig.Send(Sudo("web-2", "bob"));
        Assert.Equal("ABCAA", _rig.Groups);
    }

    [Fact]
    public void Logins_after_a_break_in_do_not_make_its_address_shared()
    {
        _rig.Send([BreakIn(Intruder), .. Many(8, i => Login(Intruder, $"user{i}", "mail-1")), Scan(Intruder)]);
        Assert.Equal("AA", _rig.Groups);
    }

    [Fact]
    public void Forged_lines_merge_few_hosts_and_keep_no_new_step_out()
    {
        _rig.Send(Enumerable.Range(0, 60).SelectMany(i => new[] { Sudo($"pc-{i}", $"user{i}"), Sudo($"pc-{i}", $"user{i + 1}") }));
        Assert.Equal([40, 40, 40], _rig.Groups.CountBy(letter => letter).Select(one => one.Value));
        _rig.Send(Lease(Web, "pc-0"), Scan(Web));
        Assert.Equal('A', _rig.Groups[^1]);
    }

    [Fact]
    public void An_incident_ends_after_a_quiet_day_or_a_week()
    {
        foreach (var hours in Enumerable.Repeat(23, 10).Append(25))
        {
            _rig.Time = _rig.Time.AddHours(hours);
            _rig.Send(Account("web-2"));
        }

        Assert.Equal("AAAAAAAABBC", _rig.Groups);
    }

    [Fact]
    public void Incidents_keep_their_IDs_in_an_upgrade()
    {
        var rig = new IncidentRig(Lines.Rules, FeatureLevels.Level2);
        rig.Send([Guess(Intruder), BreakIn(Intruder), Account("web-2"), .. Many(21, i => Guess(Address(i)))]);
        Assert.All(rig.Alarms, alarm => Assert.Null(alarm.Incident));
        rig.Upgrade();
        Assert.Equal($"AAB{new string('C', 21)}", rig.Groups);
        rig.Send(Scan(Intruder), Guess(Address(99)));
        Assert.Equal($"AAB{new string('C', 21)}AC", rig.Groups);
        Assert.All(rig.Alarms.DistinctBy(alarm => alarm.Incident), alarm => Assert.Equal(alarm.Id, alarm.Incident));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Replicas_stay_equal_on_random_lines(int seed)
    {
        var random = new Random(seed);
        var size = 3 + (seed * 13 % 40);
        for (var round = 0; round < 25; round++)
        {
            (_rig.Replays, _rig.Sender, _rig.Time) = (random.Next(4) == 0, From(), _rig.Time.AddMinutes(random.Next(600)));
            _rig.Send(Many(30, _ => random.Next(16) switch
            {
                0 => BreakIn(From(), Name(), Name()),
                1 => Sudo(Name(), Name()),
                2 => Scan(From(), From()),
                3 => Exploit(From()),
                4 => Inbound(Name(), From()),
                < 8 => Lease(From(), Name()),
                < 11 => Login(From(), Name(), Name()),
                _ => Guess(From()),
            }));
            var some = random.GetItems(_rig.Alarms.Select(alarm => alarm.Incident!.Value).ToArray(), 2);
            var half = _rig.Book.AlarmsOf(some[0]).SkipLast(1).Where(_ => random.Next(2) == 0).ToList();
            _rig.Edit(book => _ = half.Count > 0 && round % 2 == 0 ? book.Split(half) : book.Merge(some[0], some[1]));
        }

        Assert.Contains('B', _rig.Groups);

        string From() => Address(random.Next(size * 2));
        string Name() => $"n{random.Next(size)}";
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Replicas_stay_equal_with_many_seeds()
    {
        for (var seed = 3; seed < 60; seed++) new GroupingTests().Replicas_stay_equal_on_random_lines(seed);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void More_alarms_than_are_retained_do_not_split_an_attack()
    {
        _rig.Send(BreakIn(Intruder), Guess("198.51.100.1"));
        var dropped = _rig.Alarms[1].Id;
        for (var part = 1; part <= 4; part++) _rig.Send(Many(17_000, i => Guess($"2001:db8:{part}::{i:x}")));
        _rig.Send(Account("web-2"));
        var alarms = _rig.Alarms;
        Assert.Equal(alarms[0].Id, alarms[^1].Incident);
        Assert.Equal(8, alarms.DistinctBy(alarm => alarm.Incident).Count());
        Assert.Equal((null, dropped), (_rig.Book.IncidentOf(dropped), _rig.Book.Resolve(dropped)));
        _rig.Edit(book => book.Split(book.AlarmsOf(dropped).Skip(1)));
        Assert.Equal(alarms.Count, _rig.Alarms.Count); // Moves evict nothing.
    }
}
