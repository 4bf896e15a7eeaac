using System.Buffers;
using Massif.Cep;
using Massif.Domain;
using Massif.Replicated.Decisions;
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

    private readonly TestDomain _test = new();

    public void Dispose() => _test.Dispose();

    [Fact]
    public void The_history_says_which_rules_are_new_gone_and_changed()
    {
        var before = RuleFile.Parse("rules", Before, new())!;
        var history = new DecisionHistory(_test.Domain, () => PeopleList.Empty, () => OutputList.Empty) { RulesBefore = () => before };
        history.Decide(new(DecisionKind.Rules, 1, "ann", default, After, default), time: 1);
        Assert.Equal(
            "1 rule added: three; 1 rule removed: two; 1 rule changed: one (version, threshold)",
            string.Join("; ", Assert.Single(history.Decisions).Changes));
        history.Decide(new(DecisionKind.Rules, 1, "ann", default, Before, default), time: 2);
        Assert.Equal("rules: no change", string.Join("; ", history.Decisions[1].Changes)); // Compared with the rules before.
    }

    [Fact]
    public void The_versions_of_the_rules_are_kept_with_who_decided_them()
    {
        var kept = new Kept(_test.Domain, "");
        kept.Decide(DecisionKind.Rules, "ann", Before);
        kept.Decide(DecisionKind.Outputs, "ann", "outputs: []");
        kept.Decide(DecisionKind.Rules, "bob", After);
        Assert.Equal(["0 1 : ", "1 2 ann: 2 rules added: one, two", "3 2 bob: 1 rule added: three"], Texts(kept.Earlier));
        Assert.Equal((Before, "", After, null), (kept.Earlier.Text, kept.Earlier.Find(0), kept.Earlier.Find(3), kept.Earlier.Find(2)));

        var restored = new Kept(_test.Domain, After);
        restored.Earlier.Restore(StateOf(kept.Earlier));
        Assert.Equal((Before, 3), (restored.Earlier.Text, restored.Earlier.Versions.Count));
        Assert.Equal(StateOf(kept.Earlier), StateOf(restored.Earlier));
    }

    /// <summary>States of versions before this one have only the text before the last decision.</summary>
    [Fact]
    public void A_state_without_versions_goes_on()
    {
        var kept = new Kept(_test.Domain, "");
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
        var kept = new Kept(_test.Domain, "");
        for (var i = 0; i < EarlierRules.Most + 5; i++) kept.Decide(DecisionKind.Rules, "ann", $"{Before} # {i}");
        Assert.Equal(Enumerable.Range(6, EarlierRules.Most), kept.Earlier.Versions.Select(one => (int)one.Number));
        for (var i = 0; i < 3; i++) kept.Decide(DecisionKind.Rules, "ann", $"{Before} # {i}{new string('x', EarlierRules.LengthMax)}");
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

    /// <summary>The parts of a replica that a decision about rules goes through, in their order.</summary>
    private sealed class Kept
    {
        private static readonly RuleSet Own = RuleSet.Of(FakeReplica.Rule);
        private readonly DecisionHistory _history;
        private (string Text, RuleSet Rules) _before;
        private string _present;

        public Kept(DomainDescription domain, string present)
        {
            _present = present;
            _history = new(domain, () => PeopleList.Empty, () => OutputList.Empty) { RulesBefore = () => _before.Rules };
            Earlier = new(() => _before, () => _history.Decisions);
        }

        public EarlierRules Earlier { get; }

        public void Decide(string kind, string who, string text)
        {
            var decision = new SignedText(kind, 1, who, default, text, default);
            if (kind == DecisionKind.Rules)
                (_before, _present) = ((_present, _present.Length == 0 ? Own : RuleFile.Parse("rules", _present, new())!), text);
            _history.Decide(decision, time: 1);
            Earlier.Decide(decision, time: 1);
        }
    }
}
