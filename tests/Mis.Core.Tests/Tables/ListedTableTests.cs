using System.Buffers;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Query.Intel;
using Massif.Query.Tables;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Tables;

namespace Massif.Mis.Core.Tests.Tables;

/// <summary>Rules test the keys of tables with <c>listed_in</c>.</summary>
public sealed class ListedTableTests
{
    private const long Second = 1_000_000_000;
    private const string Former = "user.name listed_in former";
    private const string Filler = "{id: filler, version: 1, title: F, search: '| stats count() by user.name', every: 1h, over: 1h, "
        + "key: [user.name], into: former}";

    private DecisionRig _rig = new();
    private ulong _seq;

    private AgreedTables Tables => _rig.State.Get<AgreedTables>();

    [Fact]
    public void A_table_counts_from_its_decision_and_survives_restarts_and_rule_changes()
    {
        Assert.Equal(RejectionCodes.Invalid, SetRules(Rule("one", Former)));
        Assert.Null(Set(["bob"]) ?? SetRules(Rule("one", Former), Rule("all", "user.name listed_in any")));
        Assert.Equal(["one bob"], Alarms("ann", "bob"));
        Assert.Null(Set(["ann", "ivy"]));
        Assert.Equal(["one ann"], Alarms("ann"));

        var snapshot = _rig.Test.Snapshot();
        _rig = new() { Second = _rig.Second };
        _rig.Test.Restore(snapshot);
        Assert.Equal(["one ivy"], Alarms("ivy"));
        Assert.Null(SetRules(Rule("two", $"not {Former}")));
        Assert.Equal(["two bob"], Alarms("ann", "bob"));
    }

    [Fact]
    public void A_table_that_no_rule_names_does_not_reach_the_matchers()
    {
        Assert.Null(SetRules(Rule("all", "user.name listed_in any")));
        var before = _rig.State.Correlation.Prepared.Setup;
        Assert.Null(Set(["bob"]));
        Assert.Same(before, _rig.State.Correlation.Prepared.Setup);
    }

    [Fact]
    public void A_table_that_a_rule_tests_stays_and_a_number_needs_a_table()
    {
        Assert.Null(Set(["22"]) ?? AddList("bad"));
        Assert.Equal(RejectionCodes.Invalid, SetRules(Rule("one", "source.port listed_in bad")));
        Assert.Null(SetRules(Rule("one", "source.port listed_in former")));
        Assert.Equal(RejectionCodes.Invalid, Remove());
        Assert.Null(SetRules(Rule("one", "user.name == root")) ?? Remove());
    }

    [Fact]
    public void A_rule_waits_for_the_search_that_fills_its_table()
    {
        Assert.Null(SetRules(Filler, Rule("one", $"not {Former}")));
        Assert.Equal(RejectionCodes.Invalid, AddList("former"));
        Assert.Empty(Alarms("ann", "bob"));
        Assert.Null(Tables.Fill(TableOf(["bob"]), "filler", DateTimeOffset.UnixEpoch));
        Assert.Equal(["one ann"], Alarms("ann", "bob"));
    }

    [Fact]
    public void An_analyst_cannot_block_through_a_tested_table()
    {
        var block = $"{{id: block, version: 1, title: B, where: {Former}, key: [source.ip], "
            + "reaction: {deny: source.ip, for: 1h, mode: on}}";
        Assert.Null(Set(["bob"]) ?? SetRules(block));
        Assert.Equal(RejectionCodes.Forbidden, Set(["ann"]));
        Assert.Equal(RejectionCodes.Forbidden, _rig.Order(DecisionKind.Rules, "guest", $"rules: [{block}, {Filler}]"));
        Assert.Null(Set(["ann"], "operator"));
    }

    [Theory]
    [InlineData(Former, "")]
    [InlineData("source.port listed_in bad", "")]
    [InlineData("user.name == bob", ", examples: [{lines: [x], alarms: [], tables: {former: [bob]}}]")]
    public void Level_4_rejects_it(string where, string more)
    {
        _rig = new(FeatureLevels.Level4);
        Assert.Null(Set(["bob"]) ?? AddList("bad"));
        Assert.Equal(RejectionCodes.Invalid, SetRules(Rule("one", where, more)));
    }

    private static string Rule(string id, string where, string more = "") =>
        $"{{id: {id}, version: 1, title: T, where: {where}, key: [user.name]{more}}}";

    private static LookupTable TableOf(string[] keys) => LookupTable.Create("former", ["key"], keys.Select(key => new[] { key }));

    private string? SetRules(params string[] rules) => _rig.Order(DecisionKind.Rules, "operator", $"rules: [{string.Join(", ", rules)}]");

    private string? Set(string[] keys, string who = "guest")
    {
        var table = TableOf(keys);
        var parts = TableEdit.Plan(Tables.Current.Summary, table.Name, table.Revision, table.Content);
        return _rig.Order(DecisionKind.Tables, who, parts[0].ToText());
    }

    private string? Remove() =>
        _rig.Order(DecisionKind.Tables, "guest", new TableEdit("former", Tables.Current.Find("former")!.Info.Revision).ToText());

    private string? AddList(string name)
    {
        var records = new ArrayBufferWriter<byte>();
        new Indicator(IndicatorKey.Parse("192.0.2.1"), Indicator.Never).Write(records);
        return _rig.Order(DecisionKind.Intel, "guest", new IntelEdit(name, "", records.WrittenSpan.ToArray()).ToString());
    }

    /// <summary>Orders one event per user, and returns the new alarms.</summary>
    private List<string> Alarms(params string[] users)
    {
        var (builder, draft, before) = (new BatchBuilder(), new EventDraft(), _rig.Test.Feed.Data.Count);
        foreach (var user in users)
        {
            draft.Reset("a line"u8);
            draft.SetText(EventField.UserName, Encoding.UTF8.GetBytes(user));
            draft.TimeObserved = _rig.Second * Second;
            Assert.True(builder.TryAdd(draft));
        }

        var (batch, instance) = (builder.Build(), new InstanceId(1, new(1, StreamClass.Bulk), 7, ++_seq));
        var header = new BatchHeader(instance, 0, batch.Length, batch.Length, Digest.Of(batch), _rig.Second * Second, 0, default);
        _rig.Second += 10;
        foreach (var application in _rig.State.Applications) application.BeginCut(_rig.Second * Second);
        _rig.State.Correlation.Prepared.Offer(header, batch);
        _rig.State.Correlation.Apply(header, batch);
        foreach (var application in _rig.State.Applications) application.EndCut();
        var alarms = _rig.Test.Feed.Data.Skip(before).Select(data => Alarm.Read(data.Span));
        return [.. alarms.Select(one => $"{one.RuleId} {one.Key[0].Value}")];
    }
}
