using System.Buffers;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Replicated.Alarms;
using Massif.Replicated.Detection;
using Massif.Telemetry;

namespace Massif.Mis.Core.Tests;

/// <summary>What people do with alarms, at a replica. Times are seconds of agreed time.</summary>
public sealed class AlarmTriageTests : IDisposable
{
    private static readonly RuleSet Rules = RuleSet.Of(FakeReplica.Rule with { CloseSeconds = 100 });

    private readonly ApiDomain _test = new();
    private readonly Counters _counters = new();
    private readonly AlarmTriage _cases;
    private readonly Correlation _correlation;
    private readonly List<Alarm> _taken = []; // Each revision that no exception held back.
    private ulong _seq;
    private long _signed;

    public AlarmTriageTests()
    {
        _cases = new(_counters);
        _correlation = new(_test.Domain, Rules, _counters, _cases, (alarm, _) => _taken.Add(alarm));
    }

    public void Dispose() => _test.Dispose();

    [Fact]
    public void An_alarm_goes_through_the_hands_of_people()
    {
        var id = Alarm(10);
        Assert.Null(_cases.Find(id));
        Do(20, "console1/ann", new(AlarmVerb.Acknowledge) { Alarms = [id] });
        Assert.Equal((AlarmState.Acknowledged, "ann"), (_cases.Find(id)!.State, _cases.Find(id)!.Assignee));
        Do(21, "console1/ann", new(AlarmVerb.Assign) { Alarms = [id], To = "bob" });
        Do(22, "console1/bob", new(AlarmVerb.Acknowledge) { Alarms = [id] });
        Do(23, "operator", new(AlarmVerb.Snooze) { Alarms = [id], Until = At(100) });
        Assert.Equal(AlarmState.Snoozed, _cases.Find(id)!.StateAt(At(99)));
        Assert.Equal(AlarmState.Open, _cases.Find(id)!.StateAt(At(100)));
        Do(24, "operator", new(AlarmVerb.Comment) { Alarms = [id], Text = "asked the owner" });
        Do(25, "console1/bob", new(AlarmVerb.Close) { Alarms = [id], Text = "a broken script" });
        var end = _cases.Find(id)!;
        Assert.Equal((AlarmState.Closed, At(25), "bob"), (end.StateAt(At(26)), end.Since, end.Assignee));
        Assert.Equal(
            "ann acknowledged; ann assigned to bob; bob acknowledged; operator snoozed until 1970-01-01 00:01Z; "
            + "operator commented asked the owner; bob closed a broken script",
            string.Join("; ", end.Notes.Select(note => $"{note.By} {note.Did} {note.Text}".Trim())));
    }

    [Theory]
    [InlineData(null, AlarmState.Open)]
    [InlineData(50, AlarmState.Open)]
    [InlineData(70, AlarmState.Closed)]
    public void A_closed_alarm_is_open_again_if_the_attack_goes_on_after_the_time_for_which_it_was_closed(int? until, AlarmState after)
    {
        var id = Alarm(10);
        Do(20, "ann", new(AlarmVerb.Close) { Alarms = [id], Until = until is { } end ? At(end) : null });
        Deliver(30, 12, 8); // It only tells what was before.
        var revision = _taken[^1].Revision;
        Assert.True(revision > 1);
        Assert.Equal(AlarmState.Closed, _cases.Find(id)!.State);
        Deliver(60, 50, 20);
        Assert.Equal((true, id), (_taken[^1].Revision > revision, _taken[^1].Id.ToString()));
        Assert.Equal(after, _cases.Find(id)!.State);
    }

    [Fact]
    public void An_exception_holds_alarms_back_until_its_time_and_stays_for_review()
    {
        var id = Alarm(10);
        Do(20, "ann", Exception(id, until: 1_000));
        Assert.Equal(AlarmState.Closed, _cases.Find(id)!.State);
        Deliver(300, 300, 2);
        Deliver(500, 500, 2, "192.0.2.77");
        Assert.Equal(["192.0.2.1", "192.0.2.77"], _taken.Select(alarm => alarm.Key.Single().Value));
        var kept = Assert.Single(_cases.After(0).Exceptions);
        Assert.Equal(1, kept.Held);
        Assert.InRange(kept.LastHeld!.Value, At(300), At(302));
        Assert.Equal(1, _counters.Of("massif_alarms_excepted_total").Value);

        Deliver(1_100, 1_100, 2);
        Assert.Equal(3, _taken.Count);
        Cut(1_000 + (30 * 86_400) - 1);
        Assert.Single(_cases.After(0).Exceptions);
        Cut(1_000 + (30 * 86_400));
        Assert.Empty(_cases.After(0).Exceptions);
    }

    /// <summary>A replica that begins with the state of another one decides in the same way.</summary>
    [Fact]
    public void An_exception_for_a_network_holds_back_alarms_of_all_its_addresses_also_after_a_restart()
    {
        var id = Alarm(10);
        Do(20, "ann", Exception(id, until: 1_000) with { Key = [new("source.ip", "192.0.2.0/25")], IsExact = true });
        Deliver(300, 300, 2, "192.0.2.127");
        _cases.Restore(Snapshot(_cases));
        Deliver(400, 400, 2, "192.0.2.5");
        Deliver(500, 500, 2, "192.0.2.128");
        Assert.Equal(["192.0.2.1", "192.0.2.128"], _taken.Select(alarm => alarm.Key.Single().Value));
        Assert.Equal(2, Assert.Single(_cases.After(0).Exceptions).Held);
    }

    [Fact]
    public void An_exception_for_half_of_the_internet_is_refused()
    {
        AlarmAction For(string network) => Exception($"{1:x32}", until: 1_000) with { Key = [new("source.ip", network)] };
        Assert.Null(Refusal(20, "ann", For("10.0.0.0/8")));
        Assert.Equal(
            "key: 10.0.0.0/7 is too wide for an exception; allowed: /8 or narrower for IPv4, /16 for IPv6",
            Refusal(20, "ann", For("10.0.0.0/7")));
    }

    /// <summary>Outputs wait for the first revision.</summary>
    [Fact]
    public void An_attack_that_outlives_an_exception_reaches_outputs_as_a_new_alarm()
    {
        Do(5, "ann", Exception($"{1:x32}", until: 50));
        Deliver(10, 10, 2);
        Deliver(30, 12, 8);
        Assert.Empty(_taken);
        Deliver(60, 50, 20);
        Deliver(130, 120, 5);
        Assert.Equal(2, _taken.Count);
        Assert.Equal((1, _taken[1].Id), (_taken[0].Revision, _taken[0].Id));
        Assert.True(_taken[1].Revision > 2); // The exception held back the first ones.
        Assert.True(_taken[0].Count > 10);
        Assert.Equal((1, 1), (_correlation.Store.Alarms, _counters.Of("massif_alarms_total").Value));
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public void An_exact_exception_covers_no_alarm_that_has_more_in_its_key(bool isExact, bool isHeld)
    {
        var rules = RuleSet.Of(Rules.Rules[0].Definition with { Key = ["source.ip", "event.outcome"] });
        Correlation both = new(_test.Domain, rules, _counters, _cases);
        Do(20, "ann", Exception($"{1:x32}", until: 1_000) with { IsExact = isExact });
        both.BeginCut(Time(30));
        var payload = FakeReplica.Logins(30, 2);
        var instance = new InstanceId(1, new(4, StreamClass.Bulk), 7, 1);
        both.Apply(new(instance, 0, payload.Length, payload.Length, Digest.Of(payload), 0, 0, Guid.Empty), payload);
        both.EndCut();
        both.BeginCut(Time(40));
        both.EndCut();
        Assert.Equal(isHeld ? 0 : 1, both.Store.Count);
        Assert.Equal(isHeld ? 1 : 0, Assert.Single(_cases.After(0).Exceptions).Held);
    }

    [Fact]
    public void An_alarm_is_in_work_until_it_is_closed()
    {
        var one = Alarm(10);
        var id = _taken[0].Id;
        Do(20, "ann", new(AlarmVerb.Comment) { Alarms = [one], Text = "x" });
        Assert.True(_cases.IsInWork(id));
        Do(21, "ann", new(AlarmVerb.Snooze) { Alarms = [one], Until = At(100) });
        var state = Snapshot(_cases);
        Do(22, "ann", new(AlarmVerb.Close) { Alarms = [one] });
        Assert.False(_cases.IsInWork(id));
        _cases.Restore(state);
        Assert.True(_cases.IsInWork(id));
        _cases.Restore([]);
        Assert.False(_cases.IsInWork(id));
    }

    [Fact]
    public void A_full_store_keeps_the_alarm_on_which_somebody_works()
    {
        var cases = new AlarmTriage(_counters, alarmsKept: 100);
        var alarms = TestAlarms.Make(300);
        cases.Store.Add(alarms[0]);
        var comment = new AlarmAction(AlarmVerb.Comment) { Alarms = [alarms[0].Id.ToString()], Text = "x" };
        cases.Apply(comment, Signed(20, "ann", comment), Time(20));
        foreach (var alarm in alarms.Skip(1)) cases.Store.Add(alarm);
        Assert.Equal((true, false), (cases.Store.Has(alarms[0].Id), cases.Store.Has(alarms[1].Id)));
    }

    /// <summary>An attacker could open very many again, and so push out those on which people work.</summary>
    [Fact]
    public void An_alarm_that_only_the_attack_has_opened_again_is_not_in_work()
    {
        var id = Alarm(10);
        Do(20, "ann", new(AlarmVerb.Close) { Alarms = [id] });
        Deliver(60, 50, 20);
        Assert.Equal(AlarmState.Open, _cases.Find(id)!.State);
        Assert.False(_cases.IsInWork(_taken[0].Id));
        Do(70, "ann", new(AlarmVerb.Comment) { Alarms = [id], Text = "again" });
        Assert.True(_cases.IsInWork(_taken[0].Id));
    }

    [Fact]
    public void A_person_can_end_an_exception()
    {
        Do(20, "ann", Exception(Alarm(10), until: 1_000));
        Do(30, "console1/bob", new(AlarmVerb.Unexcept) { Exception = 1 });
        Deliver(300, 300, 2);
        Assert.Equal(2, _taken.Count);
        var ended = Assert.Single(_cases.After(0).Exceptions).Exception;
        Assert.Equal((At(30), "bob"), (ended.Until, ended.EndedBy));
        Assert.Equal("there is no active exception 1", Refusal(31, "ann", new(AlarmVerb.Unexcept) { Exception = 1 }));
        Assert.Equal("there is no active exception 2", Refusal(31, "ann", new(AlarmVerb.Unexcept) { Exception = 2 }));
    }

    [Theory]
    [InlineData(AlarmVerb.Close, 20)]
    [InlineData(AlarmVerb.Close, 367 * 86_400)]
    [InlineData(AlarmVerb.Snooze, 20)]
    [InlineData(AlarmVerb.Snooze, 91 * 86_400)]
    [InlineData(AlarmVerb.Except, 20)]
    [InlineData(AlarmVerb.Except, 367 * 86_400)]
    public void An_end_is_in_the_future_and_not_too_far(AlarmVerb verb, long until)
    {
        var action = Exception(Alarm(10), until);
        if (verb != AlarmVerb.Except) action = new(verb) { Alarms = action.Alarms, Until = action.Until };
        Assert.StartsWith("until: must be in the future", Refusal(20, "ann", action), StringComparison.Ordinal);
    }

    [Fact]
    public void The_state_is_empty_until_somebody_does_something_and_goes_on_equally_after_a_restart()
    {
        Assert.Empty(Snapshot(_cases));
        var id = Alarm(10);
        Assert.Empty(Snapshot(_cases));
        Do(20, "ann", Exception(id, until: 1_000));
        Do(21, "bob", new(AlarmVerb.Comment) { Alarms = [id], Text = "größer \"x\"" });
        Deliver(300, 300, 2);
        var restored = new AlarmTriage(new());
        restored.Restore(Snapshot(_cases));
        Assert.Equal(Snapshot(_cases), Snapshot(restored));
        var next = Signed(400, "cid", Exception(id, until: 1_000));
        foreach (var one in (AlarmTriage[])[_cases, restored]) one.Apply(AlarmAction.Parse(next.Text, new())!, next, Time(400));
        Assert.Equal(Snapshot(_cases), Snapshot(restored));
        Assert.Equal([1, 2], restored.After(0).Exceptions.Select(one => one.Exception.Number));
        restored.Restore([]);
        Assert.Empty(Snapshot(restored));
        Assert.Throws<FormatException>(() => restored.Restore("{}"u8));
    }

    [Fact]
    public void Notes_are_stored_as_codes_and_served_in_the_released_wording()
    {
        var id = Alarm(10);
        Do(20, "ann", new(AlarmVerb.Assign) { Alarms = [id], To = "bob", Text = "yours" });
        Do(21, "bob", new(AlarmVerb.Close) { Alarms = [id] });
        Deliver(30, 30, 2);
        Cut(200);
        var state = System.Text.Encoding.UTF8.GetString(Snapshot(_cases));
        Assert.DoesNotMatch("assigned to|goes on|reopened", state);
        var restored = new AlarmTriage(new());
        restored.Restore(Snapshot(_cases));
        var served = AlarmCase.FromJson(System.Text.Encoding.UTF8.GetString(Assert.Single(restored.After(0).Changed).Span))!;
        Assert.Equal(
            ["note.assigned assigned to bob: yours", "note.closed closed: ", "note.fired_again reopened: the attack goes on"],
            served.Notes.Select(note => $"{note.Action?.Code} {note.Did}: {note.Text}"));
    }

    [Fact]
    public void Who_knows_a_change_gets_only_later_ones()
    {
        var ids = Enumerable.Range(0, 3).Select(i => $"{i:x32}").ToArray();
        Do(20, "ann", new(AlarmVerb.Acknowledge) { Alarms = ids });
        var known = _cases.After(0);
        Assert.Equal(3, known.Changed.Length);
        Assert.Empty(_cases.After(known.Change).Changed);
        Do(21, "ann", new(AlarmVerb.Close) { Alarms = [ids[0]] });
        Assert.Equal(ids[0], AlarmCase.FromJson(Encoding.UTF8.GetString(Assert.Single(_cases.After(known.Change).Changed).Span))!.Alarm);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Long_comments_push_out_the_cases_without_changes_and_are_counted()
    {
        DoToMany(AlarmVerb.Comment);
        var kept = _cases.After(0).Changed;
        Assert.InRange(kept.Sum(one => (long)one.Length), AlarmTriage.BytesMax - 2_000, AlarmTriage.BytesMax);
        Assert.Equal(6_000 - kept.Length, _counters.Of("massif_alarm_cases_dropped_total").Value);
        Assert.Null(_cases.Find($"{0:x32}"));
        Assert.NotNull(_cases.Find($"{5_999:x32}"));
    }

    [Fact]
    public void A_closed_alarm_is_evicted_with_its_case_and_returns_only_if_the_attack_continues()
    {
        Deliver(10, 10, 2);
        Deliver(12, 12, 2, "192.0.2.2");
        var (closed, lasting) = (_taken[0].Id, _taken[1].Id);
        Do(18, "ann", new(AlarmVerb.Close) { Alarms = [$"{lasting}"], Until = At(86_400) });
        Do(19, "ann", new(AlarmVerb.Close) { Alarms = [$"{closed}"] });
        DoToMany(AlarmVerb.Close);
        Assert.Equal((null, false), (_cases.Find($"{closed}"), _cases.Store.Has(closed)));
        Assert.Equal(AlarmState.Closed, _cases.Find($"{lasting}")?.State);

        _cases.Restore(Snapshot(_cases));
        Deliver(_signed + 1, 12, 4); // It only tells what was before.
        Assert.False(_cases.Store.Has(closed));
        Deliver(_signed + 25, _signed + 3, 20);
        Assert.True(_cases.Store.Has(closed));
    }

    [Fact]
    public void Level_4_evicts_only_the_case_of_a_closed_alarm()
    {
        Deliver(10, 10, 2);
        var (old, alarm) = (new AlarmTriage(new(), _test.At(FeatureLevels.Level4)), _taken[0]);
        old.Store.Add(alarm);
        foreach (var some in Enumerable.Range(0, 6_000).Select(number => $"{number:x32}").Prepend($"{alarm.Id}").Chunk(100))
        {
            var close = new AlarmAction(AlarmVerb.Close) { Alarms = some, Text = new('x', AlarmAction.TextMax) };
            old.Apply(close, Signed(20, "ann", close), Time(20));
        }

        Assert.Equal((null, true), (old.Find($"{alarm.Id}"), old.Store.Has(alarm.Id)));
    }

    [Fact]
    public void Many_closed_cases_push_out_none_on_which_people_work()
    {
        var mine = $"{9_999:x32}";
        Do(20, "ann", new(AlarmVerb.Acknowledge) { Alarms = [mine] });
        DoToMany(AlarmVerb.Close);
        Assert.Null(_cases.Find($"{0:x32}"));
        Assert.Equal("ann", _cases.Find(mine)?.Assignee);
    }

    [Theory]
    [InlineData("")]
    [InlineData("x")]
    [InlineData("\u6f22")] // Three bytes.
    public void As_many_alarms_as_can_be_closed_at_once_stay_closed(string letter)
    {
        var text = string.Concat(Enumerable.Repeat(letter, AlarmAction.TextMax));
        var close = new AlarmAction(AlarmVerb.Close) { Text = text.Length == 0 ? null : text, Until = At(86_400) };
        var most = Enumerable.Range(0, AlarmAction.AtOnceMax + 1).Last(number => close.TooMany(number) is null);
        foreach (var some in Enumerable.Range(0, most).Select(number => $"{number:x32}").Chunk(AlarmAction.AlarmsMax))
            Do(Math.Max(20, _signed + 1), "console1/alice@example.org", close with { Alarms = some });
        Assert.InRange(most, 1_000, AlarmAction.AtOnceMax);
        Assert.Equal(most, _cases.After(0).Changed.Length);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void An_alarm_can_be_closed_however_many_others_are_in_work()
    {
        DoToMany(AlarmVerb.Comment);
        var mine = $"{5_000:x32}";
        Do(100, "ann", new(AlarmVerb.Close) { Alarms = [mine], Text = new('x', AlarmAction.TextMax) });
        Assert.Equal(AlarmState.Closed, _cases.Find(mine)?.State);
    }

    [Fact]
    public void When_there_are_too_many_exceptions_one_has_to_end_first()
    {
        var id = $"{1:x32}";
        for (var i = 0; i < AlarmTriage.ExceptionsMax; i++) Do(20 + i, "ann", Exception(id, until: 10_000));
        Assert.Equal("the limit of 500 exceptions is reached; remove some", Refusal(600, "ann", Exception(id, until: 10_000)));
        Do(601, "ann", new(AlarmVerb.Unexcept) { Exception = 7 });
        Do(602, "ann", Exception(id, until: 10_000));
        var numbers = _cases.After(0).Exceptions.Select(one => one.Exception.Number).ToList();
        Assert.Equal((AlarmTriage.ExceptionsMax, 501, false), (numbers.Count, numbers[^1], numbers.Contains(7)));
    }

    private static byte[] Snapshot(AlarmTriage cases)
    {
        var state = new ArrayBufferWriter<byte>();
        cases.Snapshot(state);
        return state.WrittenSpan.ToArray();
    }

    private static AlarmAction Exception(string id, long until) => new(AlarmVerb.Except)
    {
        Alarms = [id],
        Rule = "logins",
        Key = [new("source.ip", "192.0.2.1")],
        Until = At(until),
        Text = "our scanner",
    };

    private static DateTimeOffset At(long second) => DateTimeOffset.FromUnixTimeSeconds(second);

    private static long Time(long second) => second * 1_000_000_000;

    private static SignedText Signed(long second, string who, AlarmAction action) =>
        new(DecisionKind.Alarms, 1, who, At(second), action.ToString(), default);

    private string? Refusal(long second, string who, AlarmAction action) => _cases.Validate(action, Signed(second, who, action));

    private void Do(long second, string who, AlarmAction action)
    {
        Assert.True(second > _signed);
        _signed = second;
        Cut(second);
        Assert.Null(Refusal(second, who, action));
        _cases.Apply(action, Signed(second, who, action), Time(second));
    }

    /// <summary>Does something with 6,000 alarms, with so long texts that there is no room for all.</summary>
    private void DoToMany(AlarmVerb verb)
    {
        var ids = Enumerable.Range(0, 6_000).Select(number => $"{number:x32}");
        foreach (var some in ids.Chunk(AlarmAction.AlarmsMax))
            Do(Math.Max(20, _signed + 1), "ann", new(verb) { Alarms = some, Text = new('x', AlarmAction.TextMax) });
    }

    private string Alarm(long second)
    {
        Deliver(second, second, 2);
        return Assert.Single(_taken).Id.ToString();
    }

    private void Cut(long second)
    {
        _correlation.BeginCut(Time(second));
        _cases.BeginCut(Time(second));
        _correlation.EndCut();
    }

    /// <summary>Failed logins come, one a second, and the next cut handles them.</summary>
    private void Deliver(long second, long first, int count, string address = "192.0.2.1")
    {
        var payload = FakeReplica.Logins(first, count, address);
        _correlation.BeginCut(Time(second));
        _cases.BeginCut(Time(second));
        var instance = new InstanceId(1, new(4, StreamClass.Bulk), 7, ++_seq);
        _correlation.Apply(new(instance, 0, payload.Length, payload.Length, Digest.Of(payload), 0, 0, Guid.Empty), payload);
        _correlation.EndCut();
        Cut(second + 1);
    }
}
