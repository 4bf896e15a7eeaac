using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Replicated.Evidence;
using Massif.RuleFiles;

namespace Massif.Mis.Core.Tests.Evidence.Agreed;

public sealed class AgreedEvidenceTests
{
    private readonly EvidenceRig _rig = new();

    private EvidenceRecord Last => _rig.Last.Info;

    [Fact]
    public void Invalid_requests_leave_the_store_without_state()
    {
        var alarm = _rig.Raise();
        Assert.Equal(RejectionCodes.Forbidden, _rig.Keep(alarm, who: "limited")?.Code);
        Assert.Contains("no alarm", _rig.Keep(new('0', 32))!.Message, StringComparison.Ordinal);
        foreach (var period in (string[])["", "7", "0d", "101y", "-1y", "99999999999s"]) Assert.NotNull(_rig.Keep(alarm, period));
        foreach (var range in (string[])["x", "e/1/2/0..e/1/1/0", "e/1/1/0..f/1/1/0", $"e/1/0/0..e/1/{ulong.MaxValue}/0"])
            Assert.Equal(RejectionCodes.Invalid, _rig.Keep(alarm, events: [range])?.Code);
        Assert.Empty(_rig.Test.Snapshot().Single(part => part.Name == "evidence").Bytes);
    }

    [Fact]
    public void Keeping_again_extends_a_record_until_the_alarm_changes()
    {
        var alarm = _rig.Raise();
        Assert.Null(_rig.Keep(alarm));
        var first = _rig.Last;
        Assert.Null(_rig.Keep(alarm, "1d"));
        Assert.Equal(first.Info.Until, Last.Until);
        Assert.Null(_rig.Keep(alarm, "9y"));
        Assert.Equal((first.Info.Id, first.Info.Until.Year + 2), (Last.Id, Last.Until.Year));
        Assert.Null(_rig.Keep(_rig.Raise(revision: 2)));
        Assert.Equal((2, 2), (Last.Number, _rig.Last.Draft!.Alarms.Count));
        Assert.NotEqual(first.Draft!.Salt, _rig.Last.Draft.Salt);
    }

    [Fact]
    public void A_record_is_sealed_by_two_cores_and_safe_on_three()
    {
        _rig.Keep(_rig.Raise());
        _rig.Propose(_rig.Header(), 1, 1);
        _rig.Propose(_rig.Header(bytes: 5), 2);
        _rig.Hold(3);
        Assert.Equal(RecordState.Building, Last.State);
        _rig.Propose(_rig.Header(), 3);
        Assert.True(_rig.Test.Ledger.Leaves[(int)Last.LedgerIndex!] is { Kind: LeafKind.Evidence, IsErasable: false });
        _rig.Hold(1, 2, 2);
        Assert.Equal((RecordState.Sealed, 100), (Last.State, _rig.Table.Usage.Total.Bytes));
        _rig.Hold(4);
        Assert.Equal(RecordState.Safe, Last.State);
        _rig.Post(new([], [], [Last.Id]), 4);
        Assert.Equal(RecordState.Sealed, Last.State);
        Assert.Null(_rig.Test.State.Evidence!.Deadline);
    }

    [Fact]
    public void Two_cores_cannot_leave_out_events_that_the_others_have()
    {
        _rig.Keep(_rig.Raise());
        _rig.Propose(_rig.Header(missing: 5), 1, 2);
        Assert.Null(Last.Header);
        _rig.Propose(_rig.Header(missing: 1), 3, 4);
        Assert.Equal(1, Last.Header!.ReadManifest()!.Missing);
    }

    [Fact]
    public void Without_agreement_in_a_minute_the_alarms_are_kept_alone()
    {
        _rig.Keep(_rig.Raise());
        var full = _rig.Header();
        _rig.Propose(full, 1);
        _rig.Propose(_rig.Header(bytes: 5), 2);
        _rig.Wait(600);
        _rig.Propose(_rig.Header(bytes: 6), 3);
        _rig.NextEpoch([1, 1, 2, 1]);
        _rig.Wait(600);
        _rig.Propose(_rig.Header(bytes: 6), 3);
        _rig.NextEpoch([1, 1, 2, 1]);
        _rig.Wait(58);
        Assert.Null(_rig.Last.Draft!.AlarmsOnly);
        _rig.Wait(1);
        _rig.Propose(full, 3, 4);
        _rig.Propose(_rig.Header(missing: 9), 1, 3);
        Assert.Equal("no_agreement", Last.Header!.ReadManifest()!.AlarmsOnly);
        _rig.Keep(_rig.Raise());
        Assert.Equal(2, Last.Number);
    }

    [Fact]
    public void New_keys_and_a_new_f_void_what_cores_held()
    {
        _rig.Keep(_rig.Raise());
        _rig.Propose(_rig.Header(), 1, 2);
        _rig.Hold(1, 2, 3);
        Assert.Null(_rig.Table.RenewalBlocker("core2"));
        _rig.NextEpoch([1, 2, 1, 1, 2]);
        Assert.Equal(["core1", "core3"], Last.Holders);
        Assert.Equal([0, 1, 2, 3, 4], _rig.Table.Head.Cores.OrderBy(core => core.Id).Select(core => core.Row));
        Assert.Equal((1, 0), (_rig.Table.RiskWithout(["core1"]).Records, _rig.Table.RiskWithout(["core4"]).Records));
        Assert.NotNull(_rig.Table.RenewalBlocker("core3"));
        _rig.NextEpoch([1, 2, 1, 1, 2, 3, 3]);
        var lost = _rig.Table.Status(DomainTenant.Default).Lost;
        Assert.Equal((0, 1, 0), (Last.Holders.Count, _rig.Table.RiskWithout(["core1"]).Records, lost));
    }

    [Fact]
    public void Keeping_again_retries_a_record_that_lacks_events_and_extends_it()
    {
        var alarm = _rig.Raise();
        _rig.Keep(alarm);
        _rig.Propose(_rig.Header(missing: 9), 1, 2, 3);
        _rig.Keep(alarm, "9y");
        _rig.Propose(_rig.Header(missing: 1, bytes: 14 << 20), 1, 2, 3);
        Assert.Equal([Last.Until, Last.Until], _rig.Table.Records.Values.Select(record => record.Info.Until));
        _rig.Keep(alarm);
        Assert.Equal(2, Last.Number);
    }

    [Fact]
    public void A_record_whose_copy_is_lost_is_reported_and_blocks_no_core()
    {
        _rig.Keep(_rig.Raise());
        _rig.Propose(_rig.Header(), 1, 2);
        Assert.NotNull(_rig.Table.RenewalBlocker("core2"));
        Assert.Null(_rig.Table.RenewalBlocker("core3"));
        _rig.Hold(2);
        _rig.Post(new([], [], [Last.Id]), 1);
        Assert.True(_rig.Table.Status(DomainTenant.Default) is { Lost: 1, Lacking: [] });
        Assert.Equal(RecordState.Unreadable, _rig.Table.Describe(Last.Id, _rig.Test.State.Custody)?.State);
        Assert.Null(_rig.Table.RenewalBlocker("core2"));
        _rig.Keep(_rig.Raise());
        Assert.Equal(2, Last.Number);
    }

    [Fact]
    public void Nothing_is_sealed_for_a_lost_key_and_only_an_administrator_replaces_it()
    {
        var (custody, replace) = (_rig.Test.State.Custody, new RetentionDecision(ReplaceKey: true));
        _rig.Keep(_rig.Raise());
        _rig.Propose(_rig.Header(), 1);
        Assert.NotNull(_rig.Decide(DecisionKind.Retention, "ann", replace));
        custody.Stored = custody.State with { Key = new([], custody.State.Round!, []), Round = null };
        _rig.Wait(1);
        _rig.Propose(_rig.Header(), 2);
        Assert.NotNull(_rig.Decide(DecisionKind.Retention, "analyst", replace));
        Assert.Null(_rig.Decide(DecisionKind.Retention, "ann", replace));
        _rig.Propose(_rig.Header(), 3, 4);
        Assert.Equal((1, 0), (custody.State.LostKeys, _rig.Last.Draft?.Proposals.Count));
    }

    [Fact]
    public void A_record_whose_key_is_lost_or_replaced_is_listed_as_unreadable()
    {
        var custody = _rig.Test.State.Custody;
        _rig.Keep(_rig.Raise());
        _rig.Propose(_rig.Header(), 1, 2);
        _rig.Hold(1, 2, 3);
        Assert.Equal(RecordState.Safe, Listed());
        custody.Stored = custody.State with { Key = new([], custody.State.Round!, []), Round = null };
        Assert.Equal(RecordState.Unreadable, Listed());
        Assert.Null(_rig.Decide(DecisionKind.Retention, "ann", new RetentionDecision(ReplaceKey: true)));
        Assert.Equal(RecordState.Unreadable, Listed());

        RecordState Listed() => Assert.Single(_rig.Table.Page(new(), custody.Copy(), DomainTenant.Default).Records).State;
    }

    [Fact]
    public void A_read_permits_one_reader_one_record_for_a_while()
    {
        var now = DateTimeOffset.UnixEpoch;
        var table = _rig.Table.With(_rig.Table.Head with { Reads = [new("ann", "a", now.AddHours(1))] });
        Assert.True(table.MayRead("ann", "a", now));
        Assert.False(table.MayRead("bob", "a", now) || table.MayRead("ann", "b", now) || table.MayRead("ann", "a", now.AddHours(1)));
    }

    [Fact]
    public void A_flood_is_counted_and_leaves_room_for_operators()
    {
        var limits = new EvidenceLimits(new(4, 40_000), new(3, 30_000), new(2, 10_000), new(4, 10_000));
        Assert.NotNull(_rig.Decide(DecisionKind.Retention, "ann", new RetentionDecision(Limits: limits with { Rules = limits.Store })));
        Assert.Null(_rig.Decide(DecisionKind.Retention, "ann", new RetentionDecision(Limits: limits)));
        for (var i = 0; i < 20; i++) _rig.Raise($"host{i}", i < 10 ? "one" : "two");
        Assert.Equal([("owner_full", 8L), ("rules_full", 9L)], _rig.Table.Head.Rejected.Select(one => (one.Reason, one.Count)));
        Assert.Null(_rig.Keep(_rig.Raise()));
        Assert.Contains("store is full", _rig.Keep(_rig.Raise("db"))!.Message, StringComparison.Ordinal);
        _rig.Propose(_rig.Header(bytes: 10_001), 1, 2);
        Assert.Equal(("quota", 4), (_rig.Last.Draft?.AlarmsOnly, _rig.Table.Records.Count));
    }

    [Fact]
    public void A_rule_keeps_a_settled_alarm_and_later_revisions_in_another_record()
    {
        var alarm = _rig.Raise(rule: "one");
        _rig.Wait(9);
        _rig.Raise(rule: "one", revision: 2);
        _rig.Wait(9);
        Assert.Equal(RecordState.Settling, Last.State);
        _rig.Wait(1);
        Assert.Equal((RecordState.Building, 2), (Last.State, _rig.Last.Draft!.Alarms.Count));
        _rig.Keep(alarm);
        _rig.Raise(rule: "one", revision: 3);
        _rig.NextEpoch([1, 1, 1, 1]);
        _rig.Raise(rule: "one", revision: 4);
        _rig.Wait(900);
        Assert.Equal((2, alarm, RecordState.Building, 2), (Last.Number, Last.Label, Last.State, _rig.Last.Draft.Alarms.Count));
    }

    [Fact]
    public void An_early_release_needs_a_rule_of_two_administrators()
    {
        _rig.Keep(_rig.Raise(), "1h");
        Assert.NotNull(Release("ann", "bob"));
        _rig.Wait(3600);
        Assert.NotNull(Release("analyst"));
        Assert.Null(Release("ann"));
        _rig.Keep(_rig.Raise());
        _rig.NextEpoch([1, 1, 1, 1], admins: 1);
        Assert.NotNull(Release("ann"));
        _rig.NextEpoch([1, 1, 1, 1], admins: 2);
        Assert.NotNull(Release("ann", "analyst"));
        Assert.Null(Release("ann", "bob"));
        Assert.Equal((2, new EvidenceAmount(0, 0)), (_rig.Table.Released.Distinct().Count(), _rig.Table.Usage.Total));

        Rejection? Release(string who, params string[] more) =>
            _rig.Decide(DecisionKind.Retention, who, new RetentionDecision([Last.Id]), more);
    }

    [Theory]
    [InlineData("7y", true)]
    [InlineData("true", false)]
    [InlineData("", false)]
    [InlineData("''", false)]
    public void The_period_of_a_rule_is_checked(string period, bool isValid)
    {
        var text = $"rules:\n- id: a\n  version: 1\n  title: A\n  where: exists source.ip\n  key: [source.ip]\n  keep: {period}\n";
        Assert.Equal(isValid, RuleFile.Parse("rules", text, new ConfigErrors()) is not null);
    }
}
