using System.Buffers;
using Massif.Cep;
using Massif.Domain;
using Massif.Replicated;
using Massif.Replicated.Rules;

namespace Massif.Mis.Core.Tests;

public sealed class RuleChangesTests : IDisposable
{
    private const string Before = "rules: [" + One + ", " + Two + "]";
    private const string After =
        "rules: [{id: one, version: 2, title: One, where: exists source.ip, key: [source.ip], threshold: 9}, {" + Three + "}]";

    private const string One = "{id: one, version: 1, title: One, where: exists source.ip, key: [source.ip]}";
    private const string Two = "{id: two, version: 1, title: Two, where: exists source.ip, key: [source.ip]}";
    private const string Three = "id: three, version: 1, title: Three, where: exists source.ip, key: [source.ip]";

    private readonly ApiDomain _test = new();

    public void Dispose() => _test.Dispose();

    [Fact]
    public void The_history_says_which_rules_are_new_gone_and_changed()
    {
        var kept = new Kept(_test);
        foreach (var text in new[] { Before, After, After }) kept.Decide(DecisionKind.Rules, "ann", text);
        Assert.Equal(
            ["1 rule added: three; 1 rule removed: two; 1 rule changed: one (version, threshold)", "rules: no change"],
            kept.State.History.Decisions.Skip(1).Select(one => string.Join("; ", one.Changes)));
    }

    [Fact]
    public void The_versions_of_the_rules_are_kept_with_who_decided_them()
    {
        var kept = new Kept(_test);
        kept.Decide(DecisionKind.Rules, "ann", Before);
        kept.Decide(DecisionKind.Outputs, "ann", "outputs: []");
        kept.Decide(DecisionKind.Rules, "bob", After);
        Assert.Equal(["0 1 : ", "1 2 ann: 2 rules added: one, two", "3 2 bob: 1 rule added: three"], Texts(kept.Earlier));
        Assert.Equal((Before, "", After, null), (kept.Earlier.Text, kept.Earlier.Find(0), kept.Earlier.Find(3), kept.Earlier.Find(2)));

        var restored = new Kept(_test);
        restored.Earlier.Restore(StateOf(kept.Earlier));
        Assert.Equal((Before, 3), (restored.Earlier.Text, restored.Earlier.Versions.Count));
        Assert.Equal(StateOf(kept.Earlier), StateOf(restored.Earlier));
    }

    /// <summary>States of versions before this one have only the text before the last decision.</summary>
    [Fact]
    public void A_state_without_versions_goes_on()
    {
        var kept = new Kept(_test);
        kept.Decide(DecisionKind.Rules, "ann", Before);
        kept.Earlier.Restore("rules: [older]"u8);
        Assert.Equal("rules: [older]"u8, StateOf(kept.Earlier));
        Assert.Equal("rules: [older]", kept.Earlier.Text);
        kept.Decide(DecisionKind.Rules, "bob", After);
        Assert.Equal(["1 2 ann: 2 rules added: one, two", "2 2 bob: 1 rule added: three"], Texts(kept.Earlier));
        Assert.Equal(Before, kept.Earlier.Text);
    }

    [Fact]
    public void The_oldest_versions_go_when_there_are_many_or_they_are_long()
    {
        var kept = new Kept(_test);
        for (var i = 0; i < EarlierRules.Most + 5; i++) kept.Decide(DecisionKind.Rules, "ann", $"{Before} # {i}");
        Assert.Equal(Enumerable.Range(6, EarlierRules.Most), kept.Earlier.Versions.Select(one => (int)one.Number));
        var rules = kept.State.Correlation.Rules;
        for (var number = 26; number <= 28; number++)
            kept.Earlier.Add(default, (new('x', EarlierRules.LengthMax), rules), [new(number, default, default, "ann", "rules", 1, [])]);
        Assert.Equal([27, 28], kept.Earlier.Versions.Select(one => one.Number));
    }

    private static IEnumerable<string> Texts(EarlierRules earlier) =>
        earlier.Versions.Select(one => $"{one.Number} {one.Rules} {one.Operator}: {one.Changes.FirstOrDefault()}");

    private static byte[] StateOf(EarlierRules earlier)
    {
        var state = new ArrayBufferWriter<byte>();
        earlier.Snapshot(state);
        return state.WrittenSpan.ToArray();
    }

    /// <summary>A replica with the administrators ann and bob.</summary>
    private sealed class Kept(ApiDomain test)
    {
        private readonly TestState _test = new(
            test.With(new("ann", OperatorRole.Admin, null!), new("bob", OperatorRole.Admin, null!)), RuleSet.Of(FakeReplica.Rule));

        private long _second;

        public ReplicatedState State => _test.State;

        public EarlierRules Earlier => State.EarlierRules;

        public void Decide(string kind, string who, string text) =>
            Assert.Null(_test.Order(new(kind, 1, who, DateTimeOffset.FromUnixTimeSeconds(++_second), text, default), _second));
    }
}
