using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Erasures;
using Massif.Mis.Core.Ledgers;
using Massif.Replicated.Erasures;

namespace Massif.Mis.Core.Tests.Erasures;

/// <summary>An erasure also takes the audit records and the values of the alarms that its decision names.</summary>
public sealed class NamedQuoteTests
{
    private ErasureRig _rig = new(FeatureLevels.Level5);

    private IEnumerable<string> Keys => _rig.Alarms.SelectMany(alarm => alarm.Key).Select(part => part.Value);

    [Fact]
    public async Task A_named_alarm_loses_its_values_in_the_state_and_the_ledger_after_the_last_batch()
    {
        _rig.Logins(2, "192.0.2.1");
        var (named, entry) = ($"{_rig.Alarms[0].Id}", _rig.Leaves.FindLastIndex(leaf => leaf.Kind == LeafKind.Alarm));
        _rig.Logins(2, "192.0.2.2");
        var events = _rig.Logins(1, "192.0.2.3");

        Assert.Null(Decide(new([], [named]), events));
        _rig.Restart();
        Assert.Equal(["192.0.2.1", "192.0.2.2"], Keys);
        _rig.Vote(_rig.VoteOn(events), 1, 2);
        Assert.Equal(["192.0.2.2"], Keys);
        Assert.Equal(2, _rig.Alarms.Count);
        Assert.Equal([entry], await SweepAsync());
    }

    [Fact]
    public void An_alarm_on_hold_keeps_its_values()
    {
        _rig.Logins(2);
        AddHold(since: 0);
        Assert.Null(Decide(new([], [$"{_rig.Alarms[0].Id}"])));
        Assert.Equal(["192.0.2.1"], Keys);
    }

    [Fact]
    public async Task An_erasure_without_events_is_done_once_the_cores_have_erased_its_records()
    {
        var record = _rig.Search("user.name == jdoe");
        _rig.Search("user.name == other");
        Assert.Null(Decide(new([record], [])));
        Assert.Equal(ErasureStage.Verifying, _rig.Status.StageOf(_rig.Last, faults: 1));
        Assert.Equal([record.Entry], await SweepAsync());

        var leaf = _rig.Last.Redacted;
        for (var core = 1; core <= 4; core++) _rig.Post(core, new(0, [], new($"core{core}", leaf, leaf), []));
        Assert.Equal(ErasureStage.Done, _rig.Status.StageOf(_rig.Last, faults: 1));
        Assert.Null(_rig.State.Erasures[0].Quotes);
    }

    [Fact]
    public async Task The_cores_erase_no_entry_of_another_kind_tenant_or_time()
    {
        _rig.Logins(2);
        var alarm = _rig.Leaves.FindLastIndex(leaf => leaf.Kind == LeafKind.Alarm);
        var (foreign, own) = (_rig.Search("jdoe", tenant: "acme"), _rig.Search("jdoe"));
        ErasedRecord[] records = [new(alarm, _rig.Leaves[alarm].When.ToUnixTimeSeconds()), foreign, own with { Second = 1 }];
        Assert.Null(Decide(new(records, [])));
        Assert.Empty(await SweepAsync());
        Assert.Equal(RejectionCodes.Invalid, Decide(new([own with { Entry = 1_000 }], [])));
    }

    [Fact]
    public void A_hold_protects_the_audit_records_of_its_period_only()
    {
        var earlier = _rig.Search("jdoe");
        AddHold(since: _rig.Second + 1);
        Assert.Equal(RejectionCodes.Forbidden, Decide(new([_rig.Search("jdoe")], [])));
        Assert.Null(Decide(new([earlier], [])));
    }

    [Fact]
    public void Unfinished_erasures_name_a_bounded_number_of_records()
    {
        var quotes = new ErasedQuotes([.. Enumerable.Repeat(_rig.Search("jdoe"), ErasedQuotes.MaxItems)], []);
        for (var count = 0; count < AgreedErasures.MaxQuotesPerTenant; count += quotes.Count) Assert.Null(Decide(quotes));
        Assert.Equal(RejectionCodes.Conflict, Decide(quotes));
    }

    [Fact]
    public async Task A_record_that_has_missed_an_erasure_loses_its_query()
    {
        var before = _rig.Search("jdoe", age: 60);
        _rig.Erase(_rig.Logins(1));
        var (late, fresh) = (_rig.Search("jdoe", age: 60), _rig.Search("jdoe"));
        Assert.Equal([before.Entry, fresh.Entry], (await FindAsync("default", "jdoe")).Select(one => one.Index));
        Assert.Equal([late.Entry], (await FindAsync("default", "erased")).Select(one => one.Index));
    }

    [Fact]
    public async Task Level_4_rejects_quotes_and_its_records_are_found_by_the_tenant_in_their_body()
    {
        _rig = new(FeatureLevels.Level4);
        var record = _rig.Search("jdoe", tenant: "acme");
        Assert.Equal(RejectionCodes.Invalid, Decide(new([record], [])));
        Assert.Empty(await FindAsync("default", "jdoe"));
        Assert.Equal(record.Entry, Assert.Single(await FindAsync("acme", "jdoe")).Index);
        Assert.DoesNotMatch("jdoe|guest", Assert.Single(await FindAsync("acme", values: null)).Body!);
    }

    private string? Decide(ErasedQuotes quotes, params ErasedEvents[] batches) =>
        _rig.Order(DecisionKind.Erasure, Assert.Single(EventErasure.Split("asked", batches, quotes)).ToText());

    private void AddHold(long since) => Assert.Null(
        _rig.Order(DecisionKind.Holds, new HoldDecision(new("case", DateTimeOffset.FromUnixTimeSeconds(since))).ToText()));

    private async Task<List<long>> SweepAsync()
    {
        var redactions = await Redactions.ReadAllAsync(_rig.OpenLedger(), default);
        return (await QuoteSweep.RunAsync(_rig.OpenLedger(), redactions, after: 0, _rig.State, default)).Entries;
    }

    private async Task<IReadOnlyList<LedgerRecord>> FindAsync(string tenant, string? values)
    {
        var records = new TenantRecords(_rig.OpenLedger(), tenant, isConfined: tenant != DomainTenant.DefaultName);
        return (await records.ListAsync(new(_rig.Leaves.Count, Values: values), default)).Records;
    }
}
