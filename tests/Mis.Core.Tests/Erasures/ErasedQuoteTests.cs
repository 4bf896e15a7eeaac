using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Mis.Core.Erasures;
using Massif.Mis.Core.Feeds;
using Massif.Mis.Core.Ledgers;
using Massif.Replicated.Erasures;
using static Massif.Mis.Core.Tests.Erasures.ErasureRig;

namespace Massif.Mis.Core.Tests.Erasures;

/// <summary>An erasure takes from alarms what its events have supplied, and nothing else.</summary>
public sealed class ErasedQuoteTests
{
    private const long Second = 1_000_000_000, Hour = 3_600;
    private const string Own = "10.0.1.11", Neighbor = "10.0.1.12", Later = "10.0.1.13";

    private static readonly RuleDefinition ByUser = FakeReplica.Rule with { Key = ["user.name"], CloseSeconds = 60 };

    private ErasureRig _rig = new();

    private IReadOnlyList<UnlinkedAlarm> Unlinked => _rig.Test.State.Get<AgreedErasures>().Current.Unlinked;

    [Fact]
    public void Only_the_links_that_the_events_have_supplied_go()
    {
        var spooled = Leases(_rig.Second - Hour, (Own, "pc-1"), (Neighbor, "pc-2"));
        Leases(_rig.Second - 60, (Later, "pc-3"));
        foreach (var address in (string[])[Own, Neighbor, Later]) _rig.Logins(2, address);
        var before = _rig.Alarms;
        Assert.Equal(["pc-1", "pc-2", "pc-3"], LinksOf(before));

        _rig.Erase(Some(spooled, 0));
        Assert.Equal(["pc-2", "pc-3"], LinksOf(_rig.Alarms));
        Assert.Equal($"{before[0].Id}", Assert.Single(Unlinked).Id);
        Assert.Equal(["pc-2", "pc-3"], LinksOf(ThroughOutput(before)));

        foreach (var address in (string[])[Own, Neighbor]) _rig.Logins(2, address);
        Assert.Equal(["pc-2", "pc-2", "pc-3"], LinksOf(_rig.Alarms));
    }

    [Fact]
    public void Many_erased_leases_take_no_link_of_another_alarm()
    {
        const int Erased = 1_000, Kept = 10;
        (string Address, string Host)[] all = [.. Enumerable.Range(0, Erased + Kept).Select(i => (AddressOf(i), $"pc-{i}"))];
        var leases = Leases(_rig.Second - 60, all);
        foreach (var (address, _) in all[(Erased - 1)..]) _rig.Logins(2, address);
        var before = _rig.Alarms;
        Assert.Equal(Kept + 1, LinksOf(before).Count());

        _rig.Erase(Some(leases, leases.Indexes[..Erased]));
        Assert.Equal(all[Erased..].Select(lease => lease.Host), LinksOf(_rig.Alarms));
        Assert.Equal($"{before[0].Id}", Assert.Single(Unlinked).Id);
    }

    [Fact]
    public void The_vote_on_a_batch_with_the_most_links_fits_in_a_post_and_recognizes_them()
    {
        var events = Send([.. Enumerable.Range(0, BatchBuilder.EventsMax)], (draft, i) =>
        {
            draft.TimeObserved = _rig.Second * Second;
            draft.Action = EventWord.Of("address_assigned");
            draft.SetText(EventField.UserName, Encoding.UTF8.GetBytes($"user-{i}"));
            draft.SetText(EventField.Host, Encoding.UTF8.GetBytes($"pc-{i}"));
            var own = Enumerable.Range(8 * i, 8).Select(number => $"\"{AddressOf(number)}\"");
            draft.AddAttribute("host.ip"u8, Encoding.UTF8.GetBytes($"[{string.Join(',', own)}]"));
            return "192.0.2.1";
        });
        var vote = _rig.VoteOn(events);
        Assert.InRange(new ErasurePost(1, [vote], null, []).ToText().Length, 1, Claim.BytesMax * 3 / 4);

        var link = new EntityLink("pc-7", AddressOf(8 * 7), "host", "events", vote.Traces!.First, vote.Traces.Last);
        Assert.True(vote.Traces.HasSupplied(link) && vote.Traces.HasUser("user-7"));
        Assert.False(vote.Traces.HasSupplied(link with { Name = "server" }));
        Assert.False(vote.Traces.HasSupplied(link with { Address = Own, Source = "dhcp" }));
        Assert.DoesNotContain(Enumerable.Range(0, 1_000), i => vote.Traces.HasUser($"other-{i}"));
    }

    [Theory]
    [InlineData(-Hour)]
    [InlineData(Hour)]
    public void A_link_stays_unless_its_own_event_is_erased_whatever_the_clock_of_the_edge(long offset)
    {
        var earlier = Leases(_rig.Second - (3 * Hour), (Own, "pc-1"));
        Leases(_rig.Second - (2 * Hour), (Own, "pc-2"));
        var current = Leases(_rig.Second + offset, (Own, "pc-1"));
        _rig.Logins(2, Own);
        _rig.Erase(earlier);
        Assert.Equal(["pc-1"], LinksOf(_rig.Alarms));
        _rig.Erase(current);
        Assert.Empty(LinksOf(_rig.Alarms));
    }

    [Theory]
    [InlineData(0, DomainTenant.DefaultName, 1)]
    [InlineData(1, "acme", 0)]
    public async Task The_alarm_of_another_tenant_with_the_same_ID_stays_whole(ushort number, string tenant, int erased)
    {
        var leases = Leases(_rig.Second - 60, (Own, "pc-1"), (Neighbor, "pc-2"));
        _rig.Logins(2, Own);
        var before = _rig.Alarms;
        _rig.Erase(Some(leases, 1));
        var unrelated = _rig.Redactions;
        _rig.Erase(Some(leases, 0));
        var last = _rig.Redactions.All.MaxBy(one => one.Leaf)!;
        var redactions = unrelated.With([last with { Tenant = number, TenantName = tenant }]);

        var sweep = await QuoteSweep.RunAsync(_rig.OpenLedger(), redactions, after: 0, _rig.State, default);
        Assert.Equal(erased, sweep.Entries.Count);
        Assert.Equal(1 - erased, LinksOf(ThroughOutput(before, redactions)).Count());
    }

    [Fact]
    public void A_vote_with_other_traces_does_not_count()
    {
        var events = _rig.Logins(1);
        Assert.Null(_rig.Decide(events));
        var vote = _rig.VoteOn(events);
        _rig.Vote(vote, 1);
        _rig.Vote(vote with { Traces = vote.Traces! with { First = 0 } }, 4);
        Assert.Empty(_rig.Redactions.All);
    }

    [Fact]
    public void A_hold_on_an_alarm_protects_its_earlier_lease_and_events()
    {
        var leases = Leases(_rig.Second, (Own, "pc-1"), (Neighbor, "pc-2"));
        var earlier = _rig.Logins(1, Own);
        var hold = new NewHold("case", DateTimeOffset.FromUnixTimeSeconds(_rig.Second + 1));
        Assert.Null(_rig.Order(DecisionKind.Holds, new HoldDecision(hold).ToText()));
        _rig.Logins(1, Own);

        foreach (var events in (ErasedEvents[])[Some(leases, 0), earlier])
        {
            _rig.Erase(events);
            Assert.Contains("the legal hold case covers an alarm", _rig.Last.Refusal, StringComparison.Ordinal);
        }

        Assert.Empty(_rig.Redactions.All);
        _rig.Erase(Some(leases, 1));
        Assert.Single(_rig.Redactions.All);
    }

    [Fact]
    public void An_alarm_loses_the_name_of_an_event_that_it_omits()
    {
        _rig = new(rule: ByUser);
        var events = Failures([.. Enumerable.Repeat("ann", 64), .. Enumerable.Repeat("bob", 64)]);
        var before = _rig.Alarms;
        var omitted = Enumerable.Range(0, 64).Except(before.SelectMany(one => one.Events).Select(id => id.Index)).First();
        Assert.Equal(["ann", "bob"], KeysOf(before));

        _rig.Erase(Some(events, (ushort)omitted));
        Assert.Equal(["bob"], KeysOf(_rig.Alarms));
        Assert.Equal(["bob"], KeysOf(ThroughOutput(before)));
    }

    [Fact]
    public void An_output_gets_no_revision_with_the_key_and_other_alarms_unchanged()
    {
        _rig = new(rule: ByUser);
        var first = Failures("ann", "ann", "bob", "bob");
        Failures("ann", "ann", "bob", "bob");
        var before = _rig.Alarms;
        Assert.Equal(2, before.Count(alarm => alarm is { Revision: 2, Related.IsEmpty: false }));

        _rig.Erase(Some(first, 0));
        var sent = ThroughOutput(before);
        Assert.Equal(["bob"], KeysOf(sent));
        Assert.Equal(BytesOfBob(before), BytesOfBob(sent));

        static IEnumerable<byte[]> BytesOfBob(List<Alarm> alarms) =>
            alarms.Where(alarm => alarm.Key is [{ Value: "bob" }]).Select(alarm => alarm.ToBytes());
    }

    [Fact]
    public async Task An_output_gets_no_value_of_an_alarm_that_an_erasure_without_events_names()
    {
        _rig = new(FeatureLevels.Level5, ByUser);
        Failures("ann", "ann", "bob", "bob");
        var before = _rig.Alarms;
        var named = before.First(alarm => alarm.Key is [{ Value: "ann" }]);
        Assert.Null(_rig.Order(DecisionKind.Erasure, new EventErasure("asked", []) { Quotes = new([], [$"{named.Id}"]) }.ToText()));

        var redactions = await Redactions.ReadAllAsync(_rig.OpenLedger(), default);
        Assert.Equal(["bob"], KeysOf(ThroughOutput(before, redactions)));
        Assert.Empty(redactions.Without(_ => true).Leaves);
    }

    [Fact]
    public void An_archive_that_is_not_open_delays_only_the_searches_of_its_tenant()
    {
        _rig.Erase(_rig.Logins(1));
        var known = new KnownRedactions();
        known.Expect(_rig.Redactions.Last);
        Assert.False(known.AreHiddenIn(new(1, "acme")));

        var archives = new ErasedArchives(_rig.Test.State.Domain, _ => null);
        Assert.Equal("the archive is not open", archives.Hide(_rig.Redactions, known.MarkHidden));
        Assert.Equal((false, true), (known.AreHiddenIn(DomainTenant.Default), known.AreHiddenIn(new(1, "acme"))));
    }

    [Fact]
    public void A_tenant_learns_that_a_core_waits_but_not_for_whom()
    {
        _rig.Erase(_rig.Logins(1));
        var leaf = _rig.Redactions.Last!.Value;
        const string Reason = "the output siem has yet to receive more entries than its backlog can take";
        _rig.Post(1, new(0, [], new("core1", leaf) { Waiting = Reason }, []));
        _rig.Post(2, new(0, [], new("core2", leaf, leaf) { Waiting = Reason }, []));

        var reasons = _rig.Status.WithoutOtherTenants().Cores.Select(core => core.Waiting).ToList();
        Assert.Equal([true, false, false, false], reasons.Select(reason => reason is not null));
        Assert.DoesNotContain("siem", reasons[0], StringComparison.Ordinal);
        Assert.Equal([0], _rig.Test.State.Get<AgreedErasures>().ListErasing("core1"));
        Assert.Empty(_rig.Test.State.Get<AgreedErasures>().ListErasing("core2"));
    }

    private static string AddressOf(int number) => $"10.1.{number / 250}.{(number % 250) + 1}";

    private static IEnumerable<string> LinksOf(List<Alarm> alarms) =>
        alarms.SelectMany(alarm => alarm.Links).Select(link => link.Name).Order(StringComparer.Ordinal);

    private static IEnumerable<string> KeysOf(List<Alarm> alarms) =>
        alarms.SelectMany(alarm => alarm.Key).Select(field => field.Value).Distinct().Order(StringComparer.Ordinal);

    /// <summary>Returns what a lagging output gets of some revisions.</summary>
    private List<Alarm> ThroughOutput(List<Alarm> alarms, Redactions? redactions = null)
    {
        var feed = new Feed(new(), new MemoryDisk(), 1 << 26);
        feed.BeginCut(1);
        alarms.ForEach(alarm => feed.Add(alarm, DomainTenant.Default));
        feed.EndCut();
        var entries = new OutputEntries(feed, (_, _) => null, FeatureLevels.Newest)
        {
            ReadRedactions = () => redactions ?? _rig.Redactions,
            ReadUnlinked = () => Unlinked,
        };
        return [.. alarms.Select((_, i) => Alarm.Read(entries.Find((ulong)i + 1, new())!.Value.Entry.Data.Span))];
    }

    private ErasedEvents Leases(long second, params (string Address, string Host)[] leases) => Send(leases, (draft, lease) =>
    {
        draft.TimeObserved = second * Second;
        draft.Action = EventWord.Of("address_assigned");
        draft.SetText(EventField.SourceHost, Encoding.UTF8.GetBytes(lease.Host));
        return lease.Address;
    });

    private ErasedEvents Failures(params string[] users) => Send(users, (draft, user) =>
    {
        draft.TimeObserved = _rig.Second * Second;
        draft.Outcome = EventOutcome.Failure;
        draft.SetText(EventField.UserName, Encoding.UTF8.GetBytes(user));
        return "192.0.2.1";
    });

    /// <summary>Sends one event for each item. The function fills it in, and returns its source address.</summary>
    private ErasedEvents Send<T>(T[] items, Func<EventDraft, T, string> fill)
    {
        var (builder, draft) = (new BatchBuilder(), new EventDraft());
        foreach (var item in items)
        {
            draft.Reset("line"u8);
            draft.Channel = EventChannel.Encode("events");
            Assert.True(IpAddress.TryParse(fill(draft, item), out var address));
            draft.SetAddress(EventField.SourceAddress, address);
            Assert.True(builder.TryAdd(draft));
        }

        return _rig.Send(builder.Build(), items.Length);
    }
}
