using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Casework;
using static Massif.Contracts.AlarmVerb;
using static Massif.Contracts.IncidentEdit;
using static Massif.Domain.RejectionCodes;

namespace Massif.Mis.Core.Tests.Decisions;

public sealed class CaseworkTests
{
    private static readonly CaseAttachment Search = new(null, "root", DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddDays(1), 3);

    private static readonly IncidentEdit NewCase = new(Create, IdFor("seed"), ["seed"]) { Title = "Beaconing", Severity = "high" };

    private DecisionRig _rig = new(FeatureLevels.Newest);
    private int _hosts;

    private CaseDesk Desk => new(_rig.State, _rig.Test.Feed);

    private string Published => string.Join(", ", _rig.Test.Feed.Incidents.Select(one => $"{one.Kind} {one.Text}".Trim()));

    [Fact]
    public void A_note_is_recorded_once_and_names_its_ledger_entry()
    {
        string[] alarms = [Raise(), Raise(), Raise()];
        Assert.Null(Edit(new(Merge, alarms[0], alarms[1..])));
        Assert.Null(Act(Comment, "seen", alarms[..2]));
        Assert.Equal([$"incident {alarms[0]}: commented on 2 alarms: seen"], _rig.State.History.Decisions[^1].Lines());
        var entry = CaseOf(alarms[2]).Entries[^1];
        Assert.Equal(("guest", "seen"), (entry.By, entry.Text));
        Assert.Equal(["alarms"], _rig.Test.Ledger.Leaves[(int)entry.Ledger!].Fields);
        Assert.Null(Act(Comment, "seen", alarms[2]));
        Assert.Equal("Merged, Merged, Noted seen", Published);
    }

    [Fact]
    public void An_analyst_opens_a_case_once_and_only_readers_of_all_channels_see_it()
    {
        var hunt = Search with { Result = new(["user.name"], [["ann"]], ["edge1/1/1/0"]) };
        var edit = NewCase with { Attachments = [hunt] };
        Assert.Equal(Invalid, Edit(edit with { Incident = $"{Alarm.Of(BuiltInRule.NodeDown, "db", 1).Id}" }));
        Assert.Equal(Invalid, Edit(edit with { Attachments = [Search with { Result = new(["a"], [["1", "2"]], []) }] }));
        Assert.Null(Edit(edit));
        Assert.Equal(["incidents"], _rig.Test.Ledger.Leaves[(int)CaseOf(edit.Incident).Entries[0].Ledger!].Fields);
        Assert.Equal(Invalid, Edit(edit));
        Restart();

        var alarm = Assert.Single(_rig.State.Correlation.Store.After(0, 100).Alarms).Read();
        Assert.Equal(("Beaconing", AlarmSeverity.High, edit.Incident), (alarm.Title, alarm.Severity, $"{alarm.Incident}"));
        Assert.Superset(_rig.State.Domain.Channels.Select(channel => channel.Name).ToHashSet(), alarm.Channels.ToHashSet());
        Assert.Equal(["user.name=ann"], Assert.Single(CaseOf(edit.Incident).Attachments()).Result!.Lines());
        Assert.Null(Edit(new(Detach, edit.Incident, Attachments: [Search])));
        Assert.Empty(CaseOf(edit.Incident).Attachments());
    }

    [Fact]
    public void Level_4_has_neither_new_cases_nor_rows()
    {
        _rig = new(FeatureLevels.Level4);
        Assert.Equal(Invalid, Edit(NewCase));
        Assert.Equal(Invalid, Edit(new(Attach, Raise(), Attachments: [Search with { Result = new([], [], []) }])));
    }

    [Fact]
    public void Notes_follow_a_merge_and_return_with_a_split()
    {
        var (a, b) = (Raise(), Raise());
        Assert.Null(Act(Comment, "of a", a) ?? Act(Acknowledge, "of b", b) ?? Edit(new(Merge, b, [a])));
        Assert.Equal((a, "guest", "of a, of b"), (CaseOf(b).Incident, CaseOf(b).Owner, NotesOf(b)));
        Restart();
        Assert.Null(Edit(new(Split, a, [b])));
        Assert.Equal(("of a", "of b"), (NotesOf(a), NotesOf(b)));
        Assert.Equal(a, Assert.Single(CaseOf(a).Alarms).Id);
        Assert.Equal("Split", Published);
    }

    [Fact]
    public void The_owner_stays_and_the_last_alarm_closes_the_case()
    {
        var (a, b) = (Raise(), Raise());
        Assert.Null(Give("ann", a) ?? Edit(new(Merge, a, [b])) ?? Act(Acknowledge, null, b) ?? Give("bob", b));
        Assert.Equal("ann", CaseOf(a).Owner);
        Assert.Null(Give("bob", a) ?? Act(Close, null, a));
        Assert.False(CaseOf(a).Closed);
        Assert.Null(Act(Close, null, b) ?? Act(Reopen, null, a) ?? Act(Close, null, a));
        Assert.Equal("Assigned ann, Merged, Assigned bob, Closed, Reopened, Closed", Published);
    }

    [Fact]
    public void A_new_alarm_reopens_its_case()
    {
        var first = Raise("web-1");
        Assert.Null(Give("ann", first) ?? Act(Close, null, first));
        Assert.Equal(first, CaseOf(Raise("web-1")).Incident);
        Assert.Equal((false, "ann"), (CaseOf(first).Closed, CaseOf(first).Owner));
        Assert.Equal("Assigned ann, Closed, Reopened", Published);
    }

    [Fact]
    public void Automatic_changes_keep_a_case_open_and_findable()
    {
        var (a, b) = (CaseDesk.IdOf(Raise()), CaseDesk.IdOf(Raise()));
        Assert.Null(Act(Close, "done", $"{a}"));
        Desk.Follow(new(Desk.Book.Merge(a, b), IncidentChangeKind.Merged, b, [], "", "", 0));
        Assert.False(CaseOf($"{a}").Closed);
        Desk.Follow(new(a, IncidentChangeKind.Split, Desk.Book.Split([a]), [a], "", "", 0));
        Assert.Single(CaseOf($"{a}").Alarms);
    }

    [Fact]
    public void A_full_case_can_be_split_and_detaching_makes_room()
    {
        var (a, b) = (Raise(), Raise());
        Assert.Null(Edit(new(Merge, a, [b])) ?? Fill(a) ?? Fill(a) ?? Fill(a) ?? Edit(new(Split, a, [b])));
        Assert.Null(Edit(new(Detach, a, Attachments: CaseOf(a).Attachments())) ?? Act(Comment, "fits", a));
        Assert.Equal((2, 0), (CaseOf(a).Omitted, CaseOf(a).Attachments().Count));
    }

    [Fact]
    public void A_case_outlives_its_alarms()
    {
        var (a, b) = (Raise(), Raise());
        Assert.Null(Edit(new(Merge, a, [b], Text: "early")));
        Assert.Empty(Desk.Query(null).Cases);
        foreach (var id in new[] { a, b }) _rig.State.Triage.Store.Remove(CaseDesk.IdOf(id));
        Restart();
        Assert.Null(Act(Close, "late", a, b) ?? Edit(new(Attach, b, Attachments: [Search])));
        Assert.Equal("early, late", NotesOf(b[..8]));
        Assert.True(Assert.Single(Desk.Query(null).Cases) is { Closed: true, Alarms.Count: 2 });
    }

    [Fact]
    public void Invalid_edits_change_nothing()
    {
        var (a, b, c) = (Raise(), Raise(), Raise());
        Assert.Null(Edit(new(Merge, a, [b])) ?? Edit(new(Attach, a, Attachments: [Search, new("edge1/1/1/0")])));
        Assert.Null(Edit(new(Detach, a, Attachments: [Search])));
        IncidentEdit[] invalid =
        [
            new(Merge, a, [b]), new(Merge, a, [DecisionRig.Alarm]), new(Split, a, [c]), new(Split, a, [a, b]), new(Split, a, []),
            new(Detach, a, Attachments: [Search]), new(Attach, a, Attachments: [new("x")]), new("delete", a, [b]), new(Report, a, [b]),
            new(Attach, DecisionRig.Alarm, Attachments: [Search]), new(Attach, a, Attachments: [Search with { Until = null }]),
        ];
        Assert.All(invalid, edit => Assert.Equal(Invalid, Edit(edit)));
        var local = $"{new IncidentEdit(Attach, a, Attachments: [Search])}".Replace("+00:00", "", StringComparison.Ordinal);
        Assert.Equal(Invalid, _rig.Order(DecisionKind.Incidents, "guest", local));
        Assert.Equal([new CaseAttachment("edge1/1/1/0")], CaseOf(a).Attachments());
    }

    [Fact]
    public void A_full_store_evicts_only_closed_cases_and_then_refuses()
    {
        var (closed, open) = (Raise(), Raise());
        Assert.Null(Act(Comment, "open", open) ?? Act(Close, "done", closed) ?? Fill(open) ?? Fill(open) ?? Fill(open));
        Assert.Equal((Invalid, Invalid), (Fill(open), Act(Comment, "more", open)));
        Assert.Null(Act(Acknowledge, null, open));
        Assert.Equal((1, "guest"), (CaseOf(open).Omitted, CaseOf(open).Owner));

        Assert.InRange(Enumerable.Range(0, 50).TakeWhile(_ => Fill(Raise()) is null).Count(), 30, 40);
        Assert.Equal(("open", "", 1), (NotesOf(open), NotesOf(closed), Desk.Query(null).Dropped));
        Assert.Null(Act(Close, null, open) ?? Fill(Raise()));
    }

    [Fact]
    public void A_user_who_fills_the_store_leaves_others_their_cases_and_room_for_notes()
    {
        var closed = Raise();
        Assert.Null(ActAs("operator", Close, "done", closed));
        Assert.InRange(Enumerable.Range(0, 50).TakeWhile(_ => Fill(Raise()) is null).Count(), 30, 45);
        Restart();

        Assert.Equal(Invalid, Act(Comment, "more", Raise()));
        Assert.Null(ActAs("operator", Comment, "mine", Raise()));
        Assert.Equal("done", NotesOf(closed));
    }

    [Fact]
    public void Level_3_has_no_reserves()
    {
        _rig = new(FeatureLevels.Level3);
        var closed = Raise();
        var full = Raise();
        Assert.Null(ActAs("operator", Close, "done", closed) ?? Fill(full) ?? Fill(full) ?? Fill(full));
        Assert.Equal(Invalid, ActAs("operator", Comment, "mine", full));
        Assert.InRange(Enumerable.Range(0, 50).TakeWhile(_ => Fill(Raise()) is null).Count(), 30, 45);
        Assert.Equal((Invalid, ""), (ActAs("operator", Comment, "mine", Raise()), NotesOf(closed)));
    }

    [Fact]
    public void A_user_who_fills_a_case_leaves_others_a_bounded_reserve()
    {
        var id = Raise();
        Assert.Null(Fill(id) ?? Fill(id) ?? Fill(id));
        Assert.Equal(Invalid, Act(Comment, "more", id));
        Assert.Null(ActAs("operator", Comment, "mine", id) ?? Fill(id, "operator"));
        Assert.Equal(Invalid, ActAs("operator", Comment, "more", id));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Triage_in_bulk_does_not_displace_an_investigation()
    {
        var worked = Raise();
        Assert.Null(Act(Comment, "found", worked) ?? Act(Close, null, worked));
        for (var i = 0; i < 30; i++) Assert.Null(Act(Close, new('\u20ac', 1_000), [.. Enumerable.Range(0, 100).Select(_ => Raise())]));
        Assert.NotEqual(0, Desk.Query(worked).Dropped);
        Assert.Equal("found", NotesOf(worked));
    }

    [Fact]
    public void The_archive_keeps_the_attached_events_while_their_case_is_open()
    {
        var (id, one) = (Raise(), new CaseAttachment("edge1/1/1/0"));
        Assert.Null(Edit(new(Attach, id, Attachments: [one with { First = 500, Last = 500 }, Search with { First = 700, Last = 900 }])));
        Restart();
        var holds = new StateHolds(() => new([], 0), () => true) { ReadAttached = () => Desk.Files.Attached.Current };
        Assert.Equal([(5, 6), (7, 10)], Kept());

        Assert.Null(Edit(new(Detach, id, Attachments: [one])));
        Assert.Equal([(7, 10)], Kept());
        Assert.Null(Act(Close, null, id));
        Assert.Empty(Kept());
        Assert.Null(Act(Reopen, null, id));
        Assert.Equal([(7, 10)], Kept());

        IEnumerable<(long, long)> Kept() => holds.Current.Select(hold => (TicksOf(hold.Since), TicksOf(hold.Until!.Value)));

        static long TicksOf(DateTimeOffset time) => (time - DateTimeOffset.UnixEpoch).Ticks;
    }

    [Fact]
    public void Attached_periods_are_bounded_in_number_and_do_not_reach_into_the_future()
    {
        var id = Raise();
        var items = Enumerable.Range(1, 200).Select(n => new CaseAttachment($"edge1/1/{n}/0") { First = n * n, Last = n * n }).ToList();
        items.Add(Search with { First = 50_000, Last = long.MaxValue });
        foreach (var some in items.Chunk(100)) Assert.Null(Edit(new(Attach, id, Attachments: some)));

        var periods = Desk.Files.Attached.Current;
        Assert.Equal((AttachedPeriods.MaxCount, (_rig.Second + 3_600) * 1_000_000_000), (periods.Count, periods[^1].Last));
        Assert.All(items, item => Assert.Contains(periods, period => period.Has(item.First!.Value)));
    }

    [Fact]
    public void Level_4_rejects_the_times_of_an_attachment()
    {
        _rig = new(FeatureLevels.Level4);
        Assert.Equal(Invalid, Edit(new(Attach, Raise(), Attachments: [Search with { First = 1, Last = 2 }])));
        Assert.Equal(Invalid, Edit(new(Attach, Raise(), Attachments: [Search with { ByEventTime = true }])));
    }

    [Fact]
    public void Level_2_has_no_cases()
    {
        _rig = new(FeatureLevels.Level2);
        Assert.Equal(Unsupported, Edit(new(Merge, Raise(), [Raise()])));
        Assert.DoesNotContain(_rig.State.Applications, application => application.Name == "casework");
    }

    private string Raise(string? host = null)
    {
        var time = ++_rig.Second * 1_000_000_000;
        var alarm = Alarm.Of(BuiltInRule.NodeDown, host ?? $"host-{++_hosts}", time);
        foreach (var application in _rig.State.Applications) application.BeginCut(time);
        _rig.State.Correlation.OnAlarm(alarm);
        foreach (var application in _rig.State.Applications) application.EndCut();
        return $"{alarm.Id}";
    }

    private void Restart()
    {
        var snapshot = _rig.Test.Snapshot();
        _rig = new(FeatureLevels.Newest) { Second = _rig.Second };
        _rig.Test.Restore(snapshot);
        Assert.Equal(snapshot.Find(one => one.Name == "casework").Bytes, _rig.Test.Snapshot().Find(one => one.Name == "casework").Bytes);
    }

    private CaseFile CaseOf(string id) => Assert.Single(Desk.Query(id).Cases);

    private string NotesOf(string id) => string.Join(", ", CaseOf(id).Entries.Select(entry => entry.Text).OfType<string>());

    private string? Fill(string id, string who = "guest")
    {
        _rig.Second += 86_400; // Renews the signer's quota in the ledger.
        return Edit(new(Attach, id, Attachments: [.. Enumerable.Repeat(Search with { Query = new('x', 2_000) }, 100)]), who);
    }

    private string? Edit(IncidentEdit edit, string who = "guest") => _rig.Order(DecisionKind.Incidents, who, $"{edit}");

    private string? Give(string to, string alarm) =>
        _rig.Order(DecisionKind.Alarms, "guest", $"{new AlarmAction(Assign) { Alarms = [alarm], To = to }}");

    private string? Act(AlarmVerb verb, string? text, params string[] alarms) => ActAs("guest", verb, text, alarms);

    private string? ActAs(string who, AlarmVerb verb, string? text, params string[] alarms) =>
        _rig.Order(DecisionKind.Alarms, who, $"{new AlarmAction(verb) { Alarms = alarms, Text = text }}");
}
