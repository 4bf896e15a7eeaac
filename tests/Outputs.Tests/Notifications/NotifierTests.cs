using Massif.Cep;
using Massif.Contracts;
using Massif.Outputs.Notifications;
using Massif.Query;

namespace Massif.Outputs.Tests.Notifications;

public sealed class NotifierTests
{
    private const long Second = 1_000_000_000;
    private const long Hour = 3_600 * Second;

    private readonly NotificationSettings _settings = new() { PerHour = 3 };
    private Notifier _notifier;
    private long _now = Samples.Received;

    public NotifierTests() => _notifier = Start(new());

    [Fact]
    public void A_burst_about_one_address_is_one_message_that_has_all_of_it()
    {
        Add("a1", "10.0.0.1", AlarmSeverity.Medium);
        Pass(3 * Second);
        Assert.Null(Next());
        Add("a2", "10.0.0.1", AlarmSeverity.High);
        Pass(2 * Second);
        var message = Sent();
        Assert.Equal((NotificationKind.Incident, AlarmSeverity.High), (message.Kind, message.Severity));
        Assert.Equal(["a1", "a2"], Assert.Single(message.Incidents).Alarms.Select(alarm => alarm.Id));
        Assert.Null(_notifier.PauseAt(_now));
    }

    [Fact]
    public void An_incident_comes_again_only_if_it_becomes_more_severe()
    {
        Add("a1", "10.0.0.1", AlarmSeverity.Medium);
        Pass(5 * Second);
        Sent();
        Add("a1", "10.0.0.1", AlarmSeverity.Medium, count: 500);
        Add("a2", "10.0.0.1", AlarmSeverity.Medium);
        Pass(10 * Second);
        Assert.Null(Next());
        Add("a3", "10.0.0.1", AlarmSeverity.Critical);
        Pass(5 * Second);
        var message = Sent();
        Assert.Contains("severity of this incident has increased", message.Text, StringComparison.Ordinal);
        Assert.Equal(3, message.Incidents[0].Alarms.Count);
        Pass(30 * Hour);
        Assert.Null(Next());
    }

    [Fact]
    public void Further_keys_of_severe_alarms_are_collected_and_then_announced_at_most_hourly()
    {
        AddLogin("root", AlarmSeverity.High);
        Pass(5 * Second);
        var first = Sent();
        AddLogin("alice", AlarmSeverity.High);
        AddLogin("bob", AlarmSeverity.High);
        Pass(5 * Second);
        Assert.Null(Next());
        Assert.NotNull(_notifier.PauseAt(_now));
        Pass(115 * Second);
        var second = Sent();
        Assert.Matches("Update: this incident also involves [^\n]*alice[^\n]*bob", second.Text);
        Assert.Equal((first.Thread, true), (second.Thread, first.Id != second.Id));

        AddLogin("carol", AlarmSeverity.High);
        Pass(Hour - Second);
        Assert.Null(Next());
        _notifier = Start(NotifierState.FromJson(_notifier.State.ToJson())!);
        Pass(Second);
        Assert.Matches("also involves [^\n,]*carol[^\n,]*\n", Sent().Text);

        AddLogin("minor", AlarmSeverity.Medium);
        AddLogin("closed", AlarmSeverity.High, "0123456789abcdef0123456789abcdef");
        Pass(5 * Second);
        Assert.Null(Next());
        Do(new(AlarmVerb.Close) { Alarms = ["0123456789abcdef0123456789abcdef"] });
        Pass(2 * Hour);
        Assert.Null(Next());
        Assert.Null(_notifier.PauseAt(_now));
    }

    [Fact]
    public void Further_keys_do_not_use_up_the_limit_of_new_incidents()
    {
        AddLogin("root", AlarmSeverity.High);
        Pass(5 * Second);
        Sent();
        AddLogin("alice", AlarmSeverity.High);
        Pass(120 * Second);
        Sent();
        Add("a", "10.0.1.1", AlarmSeverity.High);
        Add("b", "10.0.1.2", AlarmSeverity.High);
        Pass(5 * Second);
        Assert.Equal(["a", "b"], new[] { Sent().Thread, Sent().Thread }.Order());
    }

    [Fact]
    public void An_incident_that_the_cores_closed_while_its_message_waited_has_ended()
    {
        var id = new AlarmId(1);
        var alarm = new IncidentAlarm($"{id}", "wrong-time", "", AlarmSeverity.High, [], _now, _now, 1) { Incident = $"{id}" };
        _notifier.Add(alarm, [], true, _now);
        _notifier.Add(new IncidentChange(id, IncidentChangeKind.Closed, null, [], "", "", _now));
        Pass(5 * Second);
        Assert.Equal([$"{id}"], Sent().Ended);
    }

    [Fact]
    public void A_closed_incident_comes_again_when_the_attack_goes_on()
    {
        const string Id = "0123456789abcdef0123456789abcdef";
        Add(Id, "10.0.0.1", AlarmSeverity.Critical);
        Pass(5 * Second);
        var first = Sent();
        Pass(Second);
        var close = Do(new(AlarmVerb.Close) { Alarms = [Id], Text = "blocked" });
        Add(Id, "10.0.0.1", AlarmSeverity.Critical, count: 8, at: _now - (3 * Second)); // It happened before, and arrives later.
        Pass(10 * Second);
        Assert.Null(Next());

        Add(Id, "10.0.0.1", AlarmSeverity.Critical, count: 9);
        _notifier = Start(NotifierState.FromJson(_notifier.State.ToJson())!);
        _notifier.Add(close, _now); // It comes again after a restart.
        Pass(5 * Second);
        var second = Sent();
        Assert.Contains("this incident was closed, but the attack continues.", second.Text, StringComparison.Ordinal);
        Assert.Equal((first.Thread, true), (second.Thread, first.Id != second.Id));
        Add(Id, "10.0.0.1", AlarmSeverity.Critical, count: 10);
        Pass(10 * Second);
        Assert.Null(Next());
    }

    [Fact]
    public void An_incident_that_was_closed_during_a_wrong_time_comes_again_after_the_reset()
    {
        const string Id = "0123456789abcdef0123456789abcdef";
        Add(Id, "10.0.0.1", AlarmSeverity.Critical);
        Pass(5 * Second);
        Sent();
        Pass(999 * Hour);
        var close = Do(new(AlarmVerb.Close) { Alarms = [Id] });
        Pass(-999 * Hour);
        _notifier.Add(close with { Kind = "domain", Changes = [], Details = [Change.Of("domain.time_reset")] }, _now);
        Add(Id, "10.0.0.1", AlarmSeverity.Critical, count: 9);
        Pass(5 * Second);
        Assert.Contains("this incident was closed, but the attack continues.", Sent().Text, StringComparison.Ordinal);
    }

    [Fact]
    public void An_attack_that_outlives_an_exception_is_told_again()
    {
        const string Id = "0123456789abcdef0123456789abcdef";
        Add(Id, "10.0.0.1", AlarmSeverity.High);
        Pass(5 * Second);
        Sent();
        var until = DateTimeOffset.UnixEpoch.AddTicks((_now + Hour) / 100);
        Do(new(AlarmVerb.Except) { Alarms = [Id], Rule = "rule-High", Key = [new("source.ip", "10.0.0.1")], Until = until, Text = "x" });
        Pass(2 * Hour);
        Add(Id, "10.0.0.1", AlarmSeverity.High, count: 9); // Cores hold back what comes before the end of the exception.
        Pass(5 * Second);
        Assert.Contains("this incident was closed, but the attack continues.", Sent().Text, StringComparison.Ordinal);
    }

    [Fact]
    public void What_joins_a_closed_incident_is_told_with_its_own_severity()
    {
        const string Id = "0123456789abcdef0123456789abcdef";
        Add(Id, "10.0.0.1", AlarmSeverity.Critical);
        Pass(5 * Second);
        var told = new List<Notification> { Sent() };
        Do(new(AlarmVerb.Close) { Alarms = [Id] });
        foreach (var severity in new[] { AlarmSeverity.Medium, AlarmSeverity.Critical })
        {
            Add($"then {severity}", "10.0.0.1", severity);
            Pass(5 * Second);
            told.Add(Sent());
            Assert.Equal((severity, Id), (told[^1].Severity, told[^1].Incidents[0].Id));
            Assert.Contains($"({severity})", told[^1].Subject, StringComparison.Ordinal);
        }

        Assert.Equal(3, told.Select(message => message.Id).Distinct().Count());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void What_stays_closed_whatever_comes_is_not_told_before_that_time(bool hasCodes)
    {
        const string Id = "0123456789abcdef0123456789abcdef";
        Add(Id, "10.0.0.1", AlarmSeverity.High);
        Pass(5 * Second);
        Sent();
        Do(new(AlarmVerb.Close) { Alarms = [Id], Until = DateTimeOffset.UnixEpoch.AddTicks((_now + (2 * Hour)) / 100) }, hasCodes);
        Pass(Hour);
        Add(Id, "10.0.0.1", AlarmSeverity.High, count: 8);
        Pass(5 * Second);
        Assert.Null(Next());
        Pass(Hour);
        Add(Id, "10.0.0.1", AlarmSeverity.High, count: 9);
        Pass(5 * Second);
        Sent();
    }

    [Fact]
    public void Above_the_limit_the_rest_is_one_summary_at_the_end_of_the_hour()
    {
        for (var i = 0; i < 50; i++) Add($"a{i}", $"10.0.1.{i}", AlarmSeverity.Medium);
        Pass(5 * Second);
        var began = _now;
        var single = Enumerable.Range(0, 3).Select(_ => Sent()).ToList();
        Assert.All(single, message => Assert.Equal(NotificationKind.Incident, message.Kind));
        Assert.Contains("hourly notification limit", single[2].Text, StringComparison.Ordinal);
        Assert.Null(Next());
        while (_now < began + Hour)
        {
            Assert.Null(Next());
            Pass((long)_notifier.PauseAt(_now)!.Value.TotalNanoseconds);
        }

        var summary = Sent();
        Assert.Equal((NotificationKind.Summary, 47), (summary.Kind, summary.Incidents.Count));
        Assert.Equal(50, single.Append(summary).SelectMany(message => message.Incidents).Select(one => one.Id).Distinct().Count());
        Assert.Null(Next());
        Assert.Null(_notifier.PauseAt(_now));
    }

    [Fact]
    public void A_flood_does_not_delay_what_is_more_severe()
    {
        for (var i = 0; i < 50; i++) Add($"a{i}", $"10.0.1.{i}", AlarmSeverity.Low);
        Pass(5 * Second);
        for (var i = 0; i < 3; i++) Sent();
        Assert.Null(Next());
        foreach (var severity in new[] { AlarmSeverity.High, AlarmSeverity.Critical })
        {
            for (var i = 0; i < 3; i++)
            {
                Add($"{severity}{i}", $"10.9.{(int)severity}.{i}", severity);
                Pass(5 * Second);
                Assert.Equal($"{severity}{i}", Sent().Incidents[0].Id);
            }

            Add($"{severity}3", $"10.9.{(int)severity}.3", severity);
            Pass(5 * Second);
            Assert.Null(Next());
        }

        Pass(Hour);
        var summary = Sent();
        Assert.Equal((AlarmSeverity.Critical, 49), (summary.Severity, summary.Incidents.Count));
    }

    [Fact]
    public void Alarms_beyond_the_memory_are_counted_and_the_severe_ones_are_kept()
    {
        const int Flood = Notifier.AlarmsMax + 500;
        for (var i = 0; i < Flood; i++) Add($"a{i}", $"10.1.{i / 250}.{i % 250}", AlarmSeverity.Low);
        Add("worst", "10.9.9.9", AlarmSeverity.Critical);
        Pass(5 * Second);
        Assert.Equal("worst", Sent().Incidents[0].Id);
        var told = 1L;
        for (var hours = 0; _notifier.PauseAt(_now) is not null; hours++)
        {
            Assert.InRange(hours, 0, 3);
            while (Next() is not null)
            {
                var message = Sent();
                told += message.Incidents.Sum(incident => incident.Alarms.Count) + message.Missing.Alarms;
            }

            Pass(Hour);
        }

        Assert.Equal(Flood + 1, told);
    }

    [Fact]
    public void A_message_that_could_not_be_sent_stays_due_and_has_what_came_since()
    {
        Add("a1", "10.0.0.1", AlarmSeverity.Medium);
        Pass(5 * Second);
        var first = Next();
        Pass(3 * Hour);
        Add("a1", "10.0.0.1", AlarmSeverity.Medium, count: 900);
        var second = Sent();
        Assert.Equal(first!.Id, second.Id);
        Assert.Contains("the rule counted 900", second.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_restart_forgets_nothing_and_repeats_nothing()
    {
        for (var i = 0; i < 5; i++) Add($"a{i}", $"10.0.1.{i}", AlarmSeverity.Medium);
        Pass(5 * Second);
        var told = new List<string>();
        for (var i = 0; i < 3; i++)
        {
            told.Add(Sent().Incidents[0].Id);
            _notifier = Start(NotifierState.FromJson(_notifier.State.ToJson())!);
        }

        Assert.Null(Next());
        _notifier = Start(NotifierState.FromJson(_notifier.State.ToJson())!);
        Pass(Hour);
        told.AddRange(Sent().Incidents.Select(incident => incident.Id));
        Assert.Equal(["a0", "a1", "a2", "a3", "a4"], told.Order());
    }

    [Theory]
    [InlineData(-400)]
    [InlineData(400)]
    public void A_clock_that_steps_delays_nothing_for_more_than_an_hour(int days)
    {
        for (var i = 0; i < 5; i++) Add($"a{i}", $"10.0.1.{i}", AlarmSeverity.Medium);
        Pass(5 * Second);
        for (var i = 0; i < 3; i++) Sent();
        Assert.Null(Next());
        Pass(days * 24 * Hour);
        var since = _now;
        while (Next() is null) Pass((long)_notifier.PauseAt(_now)!.Value.TotalNanoseconds);
        Assert.InRange(_now - since, 0, Hour);
        Assert.Equal(2, Sent().Incidents.Count);
    }

    [Fact]
    public void A_gap_in_the_feed_is_told()
    {
        _notifier.AddGap(_now);
        Pass(5 * Second);
        Assert.Contains("may have included alarms", Sent().Text, StringComparison.Ordinal);
        Assert.Null(Next());
        Assert.Null(_notifier.PauseAt(_now));
    }

    [Fact]
    public void Nobody_is_told_of_old_alarms_unless_wanted()
    {
        var alarm = Samples.Alarm();
        _notifier.Add(alarm, made: _now - (25 * Hour), _now);
        Pass(5 * Second);
        Assert.Null(Next());
        Pass(Hour);
        Assert.Equal((0, 1L), (Next()!.Incidents.Count, Sent().Missing.Alarms)); // Only their number is said.
        _notifier.Add(alarm, made: _now - (23 * Hour), _now);
        Pass(5 * Second);
        Assert.Equal(alarm.Id.ToString(), Sent().Incidents[0].Id);
    }

    [Theory]
    [InlineData(false, 1_300, 0)]
    [InlineData(false, 2_500, 0)]
    [InlineData(false, 100, 100)]
    [InlineData(true, 2_500, 0)]
    [InlineData(true, 100, 100)]
    public void A_flood_notifies_once_and_a_source_that_logs_in_notifies_again(bool hasIds, int sources, int secondsApart)
    {
        var (flood, intruder, sent) = (new AlarmId(1), new AlarmId(50), new List<Notification>());
        for (var i = 1u; i <= sources; i++)
        {
            for (var other = 2u; hasIds && i == 6 && other < i; other++)
                _notifier.Add(new IncidentChange(flood, IncidentChangeKind.Merged, new AlarmId(other), [], "", "", _now));
            Raise(new(i), i, "guessing", AlarmSeverity.High, i < 6 ? new(i) : flood);
            if (secondsApart > 0) Run(secondsApart * Second);
        }

        Run(5 * Second);
        Run(2 * Hour);
        Assert.Equal($"{flood}", Assert.Single(sent).Thread);
        if (hasIds) _notifier.Add(new IncidentChange(flood, IncidentChangeKind.Split, intruder, [intruder], "", "", _now));
        Raise(new(9_999), 50, "login", hasIds ? AlarmSeverity.High : AlarmSeverity.Critical, intruder);
        Run(5 * Second);
        Assert.Equal((2, $"{intruder}", 2), (sent.Count, sent[^1].Thread, sent[^1].Incidents[0].Alarms.Count));

        void Raise(AlarmId id, uint source, string rule, AlarmSeverity severity, AlarmId incident)
        {
            var alarm = new IncidentAlarm($"{id}", rule, rule, severity, [new("source.ip", $"2001:db8::{source}")], _now, _now, 5);
            _notifier.Add(alarm with { Target = new("host.name", "web1"), Incident = hasIds ? $"{incident}" : null }, [], true, _now);
        }

        void Run(long time)
        {
            Pass(time);
            while (Next() is not null) sent.Add(Sent());
            _notifier = Start(NotifierState.FromJson(_notifier.State.ToJson())!);
        }
    }

    [Fact]
    public void A_second_source_is_announced_once_no_flood_follows()
    {
        var alarm = new IncidentAlarm("a", "guessing", "", AlarmSeverity.High, [], _now, _now, 5) { Target = new("host.name", "web1") };
        _notifier.Add(alarm with { Key = [new("source.ip", "192.0.2.1")] }, [], true, _now);
        _notifier.Add(alarm with { Key = [new("source.ip", "192.0.2.2")], Id = "b" }, [], true, _now);
        Pass(5 * Second);
        Sent();
        Assert.Null(Next());
        Pass(115 * Second);
        Assert.Equal("b", Sent().Thread);
    }

    [Fact]
    public void A_full_notifier_counts_an_alarm_that_resembles_only_one_other()
    {
        for (var i = 1; i < Notifier.AlarmsMax; i++) Add($"{i}", $"2001:db8::{i}", AlarmSeverity.High);
        var alarm = new IncidentAlarm("a", "guessing", "", AlarmSeverity.High, [], _now, _now, 5) { Target = new("host.name", "web1") };
        _notifier.Add(alarm with { Key = [new("source.ip", "192.0.2.1")] }, [], true, _now);
        _notifier.Add(alarm with { Key = [new("source.ip", "192.0.2.2")], Id = "b" }, [], true, _now);
        Assert.Equal(MissingAlarms.None.With(AlarmSeverity.High), _notifier.State.Missing);
    }

    private Notifier Start(NotifierState state) => new(new("night", null), _settings, state);

    private void Pass(long nanoseconds) => _now += nanoseconds;

    private Notification? Next() => _notifier.Next(_now);

    private Notification Sent()
    {
        var message = Next();
        Assert.NotNull(message);
        _notifier.OnSent(message, _now);
        return message;
    }

    private PastDecision Do(AlarmAction action, bool hasCodes = false)
    {
        var time = DateTimeOffset.UnixEpoch.AddTicks(_now / 100);
        var decision = new PastDecision(1, time, time, "alice", "alarms", 1, [.. action.Describe().Select(ReleasedWording.Of)]);
        if (hasCodes) decision = decision with { Changes = [], Details = action.Describe() };
        _notifier.Add(decision, _now);
        return decision;
    }

    private void AddLogin(string user, AlarmSeverity severity, string? id = null)
    {
        AlarmKeyField[] key = [new("source.ip", "10.0.0.1"), new("user.name", user)];
        _notifier.Add(new(id ?? user, "login", "", severity, [.. key], _now, _now, 1) { Incident = "logins" }, [], true, _now);
    }

    private void Add(string id, string address, AlarmSeverity severity, long count = 5, long? at = null)
    {
        var time = at ?? _now;
        var title = $"Many failed logins ({severity})";
        _notifier.Add(
            new(id, "rule-" + severity, title, severity, [new("source.ip", address)], time, time + count, count), ["edge1"], true, _now);
    }
}
