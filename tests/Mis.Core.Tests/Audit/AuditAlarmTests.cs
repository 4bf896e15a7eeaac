using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Audit.Reports;

namespace Massif.Mis.Core.Tests.Audit;

/// <summary>How the audit report replays the handling of alarms. Times are seconds since the start of a period of 1,000.</summary>
public sealed class AuditAlarmTests : IDisposable
{
    private static readonly DateTimeOffset Since = new(2026, 11, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly ApiDomain _test = new();
    private readonly Dictionary<string, string> _merged = [];
    private readonly AlarmHandling _handling;

    public AuditAlarmTests() => _handling = new(new(_test.Domain, DomainTenant.Default, Since, At(1_000), []), _merged);

    public void Dispose() => _test.Dispose();

    [Fact]
    public void An_incident_is_timed_from_its_first_alarm_to_the_first_acknowledgment_and_the_last_closing()
    {
        Raise("a", 10, "low");
        Raise("b", 20, "critical");
        _merged["b"] = "a";
        Do(40, "ann", "b", new(AlarmVerb.Acknowledge));
        Do(50, "bob", "a", new(AlarmVerb.Acknowledge));
        Do(60, "bob", "b", new(AlarmVerb.Acknowledge));
        Do(70, "bob", "a", new(AlarmVerb.Close));
        Assert.Equal(["acknowledged "], Table("incidents").Texts("state", "seconds_to_close"));

        Do(2_010, "cy", "b", new(AlarmVerb.Close));
        Assert.Equal(["a critical 2 closed"], Table("incidents").Texts("id", "severity", "alarms", "state"));
        Assert.Equal(["30 ann"], Table("incidents").Texts("seconds_to_acknowledge", "acknowledged_by"));
        Assert.Equal(["2000 cy"], Table("incidents").Texts("seconds_to_close", "closed_by"));
    }

    [Fact]
    public void The_totals_have_the_median_and_longest_times_and_the_verdicts()
    {
        foreach (var id in (string[])["a", "b", "c", "d"]) Raise(id, 0);
        Do(10, "ann", "a", new(AlarmVerb.Close) { Verdict = AlarmVerdict.Benign });
        Do(20, "ann", "b", new(AlarmVerb.Close) { Verdict = AlarmVerdict.Benign });
        Do(90, "ann", "c", new(AlarmVerb.Except) { Until = At(500) });

        Assert.Equal(["4 1 3"], Table("severities").Texts("incidents", "open", "closed"));
        Assert.Equal(["20 90"], Table("severities").Texts("median_seconds_to_close", "longest_seconds_to_close"));
        Assert.Equal(["benign 2", "(none given) 1"], Table("verdicts").Texts("verdict", "incidents"));
        Assert.Equal("d", Table("incidents").Texts("id")[0]);
    }

    [Theory]
    [InlineData(null, 15, "closed")]
    [InlineData(null, 30, "open")]
    [InlineData(40, 30, "closed")]
    [InlineData(40, 50, "open")]
    public void A_closed_alarm_is_open_again_if_the_attack_outlasts_the_time_for_which_it_was_closed(int? until, int last, string state)
    {
        Raise("a", 10);
        Do(20, "ann", "a", new(AlarmVerb.Close) { Until = until is { } end ? At(end) : null });
        _handling.Add(Revision("a", 2, first: 10, last), At(60));
        Assert.Equal([state], Table("incidents").Texts("state"));
    }

    [Theory]
    [InlineData(AlarmVerb.Reopen)]
    [InlineData(AlarmVerb.Snooze)]
    public void A_reopened_or_snoozed_alarm_counts_as_open_and_has_no_verdict(AlarmVerb verb)
    {
        Raise("a", 10);
        Do(20, "ann", "a", new(AlarmVerb.Close) { Verdict = AlarmVerdict.FalsePositive });
        Do(30, "bob", "a", new(verb));
        Assert.Equal(["open  "], Table("incidents").Texts("state", "closed_by", "verdict"));
    }

    [Fact]
    public void Only_alarms_that_were_raised_in_the_period_count_also_if_their_first_revision_was_held_back()
    {
        _handling.Add(Revision("earlier", 2, first: -10, last: 5), At(5));
        _handling.Add(Revision("held", 3, first: 10, last: 20), At(20));
        Raise("later", 1_000);
        Do(1_010, "ann", "earlier", new(AlarmVerb.Close));
        Assert.Equal(["held open"], Table("incidents").Texts("id", "state"));
    }

    [Fact]
    public void A_withdrawn_prediction_is_left_out()
    {
        _handling.Add(Revision("kept", 1, 10, 10, more: """, "process": {"withdrawn": false}"""), At(10));
        _handling.Add(Revision("gone", 1, 10, 10, more: """, "process": {"withdrawn": false}"""), At(10));
        _handling.Add(Revision("gone", 2, 10, 20, more: """, "process": {"withdrawn": true}"""), At(20));
        Assert.Equal(["kept"], Table("incidents").Texts("id"));
    }

    [Fact]
    public void An_evicted_alarm_follows_its_incident_into_a_merge()
    {
        Raise("a", 10);
        _handling.Add(Revision("evicted", 1, 20, 20, more: """, "incident": "b" """), At(20));
        _merged["b"] = "a";
        Assert.Equal(["a 2"], Table("incidents").Texts("id", "alarms"));
    }

    private static DateTimeOffset At(int second) => Since.AddSeconds(second);

    private static JsonElement Revision(string id, int number, int first, int last, string severity = "high", string more = "") =>
        JsonElement.Parse($$"""
            {"id": "{{id}}", "revision": {{number}}, "rule": "guess", "title": "Guessing", "severity": "{{severity}}",
             "key": {"user.name": "root"}, "first": "{{At(first):O}}", "last": "{{At(last):O}}"{{more}} }
            """);

    private void Raise(string id, int second, string severity = "high") =>
        _handling.Add(Revision(id, 1, second, second, severity), At(second));

    private void Do(int second, string who, string id, AlarmAction action) => _handling.Add(action with { Alarms = [id] }, who, At(second));

    private AuditTable Table(string id) => _handling.ToTables().Single(table => table.Id == id);
}
