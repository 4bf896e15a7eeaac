using System.Buffers;
using Massif.Domain;
using Massif.Replicated.Users;

namespace Massif.Mis.Core.Tests;

/// <summary>What people may decide through a console, at each place of the one order. The signatures are checked before.</summary>
public sealed class AgreedPeopleTests
{
    private const string Console = "console1/";
    private static readonly Person Ann = new("ann", PersonRole.Administrator);

    private readonly AgreedPeople _people;
    private OutputList _outputs = OutputList.Empty;
    private int _second = 100;

    public AgreedPeopleTests() => _people = new(() => _outputs);

    [Fact]
    public void Each_role_decides_what_those_before_it_decide_and_more()
    {
        Set(Ann, new("olga", PersonRole.Operator), new("al", PersonRole.Analyst), new("vic", PersonRole.Viewer));
        string[] kinds = [DecisionKind.Rules, DecisionKind.Alarms, DecisionKind.Outputs, DecisionKind.People];
        foreach (var (name, count) in new[] { ("ann", 4), ("olga", 3), ("al", 2), ("vic", 0), ("nobody", 0) })
            Assert.Equal(kinds[..count], kinds.Where(kind => Allows(kind, Console + name)));
        Assert.All(kinds, kind => Assert.True(Allows(kind, "operator"))); // Its role stands in the description.
        Assert.False(_people.Allows(Signed(DecisionKind.Domain, Console + "ann", "name: acme"), long.MaxValue));
    }

    /// <summary>With another destination or condition, an output could send everything anywhere, or hide an address.</summary>
    [Theory]
    [InlineData("paused: true", true)]
    [InlineData("retries: 1", true)]
    [InlineData("where: not source.ip == 10.0.0.7", false)]
    [InlineData("from: beginning", false)]
    [InlineData("format: raw", false)]
    public void Below_administrators_people_steer_outputs_and_do_not_define_them(string key, bool isAllowed)
    {
        Set(Ann, new("olga", PersonRole.Operator));
        const string Output = "name: siem, gateway: gateway1, to: {kind: file, path: x}";
        _outputs = OutputList.Parse("outputs", $"outputs: [{{{Output}}}]", new())!;
        var next = $"outputs: [{{{Output}, {key}}}]";
        Assert.Equal(isAllowed, _people.Allows(Signed(DecisionKind.Outputs, Console + "olga", next), Now));
        Assert.True(_people.Allows(Signed(DecisionKind.Outputs, Console + "ann", next), Now));
        Assert.False(_people.Allows(Signed(DecisionKind.Outputs, Console + "olga", "outputs: []"), Now));
        Assert.False(_people.Allows(Signed(DecisionKind.Outputs, Console + "olga", $"outputs: [{{{Output}}}, {{{Output}2}}]"), Now));
    }

    [Fact]
    public void Who_is_limited_to_a_channel_decides_nothing()
    {
        Set(Ann, new("olga", PersonRole.Operator) { Channels = ["events"] });
        Assert.False(Allows(DecisionKind.Rules, Console + "olga"));
    }

    [Fact]
    public void A_role_ends_at_the_place_of_the_order_where_it_is_taken_away()
    {
        Set(Ann, new("olga", PersonRole.Operator));
        var early = Signed(DecisionKind.Outputs, Console + "olga", "outputs: []");
        Assert.True(_people.Allows(early, Now));
        Assert.True(Order(Console + "ann", _people.List.Without("olga")));
        Assert.False(_people.Allows(early, Now)); // Signed before, and ordered after.
    }

    [Fact]
    public void An_earlier_list_does_not_come_back()
    {
        Set(Ann);
        var (before, time) = (_people.List.With(new("olga", PersonRole.Operator)), ++_second);
        Assert.True(Order("operator", before, time));
        Assert.True(Order("operator", "people: [{name: ann, role: administrator}]"));
        Assert.False(Order("operator", before, time));
        Assert.False(Order("operator", "people: [{name: eve, role: administrator}]", time));
        Assert.False(Order("operator", "people: [{name: eve, role: administrator}]", 1_000_000)); // It would keep out all others.
        Assert.Equal([Ann], _people.List.People);
    }

    [Fact]
    public void Of_two_changes_at_once_the_first_one_counts()
    {
        Set(Ann);
        var (first, second) = (_people.List.With(new("bob", PersonRole.Viewer)), _people.List.With(new("carl", PersonRole.Viewer)));
        Assert.True(Order(Console + "ann", first));
        Assert.False(Order(Console + "ann", second));
        Assert.Null(_people.List.Find("carl"));
        // Without the name of the list that it replaces, a list that was held back could give a role back.
        Assert.False(Order(Console + "ann", "people: [{name: ann, role: administrator}]"));
    }

    [Fact]
    public void A_console_makes_the_first_administrator_and_no_second_one()
    {
        Assert.False(Order(Console + "ann", _people.List.With(new("bob", PersonRole.Administrator))));
        Assert.False(Order(Console + "ann", _people.List.With(new("ann", PersonRole.Operator))));
        var two = PeopleList.Parse("people", _people.List.With(Ann), new())!.With(new("bob", PersonRole.Viewer));
        Assert.False(Order(Console + "ann", two.Replace(two.Split('"')[1], _people.List.Hash, StringComparison.Ordinal)));
        Assert.True(Order(Console + "ann", _people.List.With(Ann)));
        Assert.False(Order(Console + "eve", _people.List.With(new("eve", PersonRole.Administrator))));
        Assert.False(Order(Console + "ann", _people.List.Without("ann"))); // A console could then choose the next one.
        Assert.True(Order("operator", _people.List.Without("ann")));
        Assert.True(Order(Console + "eve", _people.List.With(new("eve", PersonRole.Administrator))));
    }

    [Fact]
    public void The_state_is_empty_until_somebody_has_a_role_and_survives_a_restart()
    {
        Assert.Empty(Snapshot(_people));
        Set(Ann);
        var (restored, last) = (new AgreedPeople(() => _outputs), Signed(DecisionKind.People, "operator", "people: []", _second));
        restored.Restore(Snapshot(_people));
        Assert.Equal(Snapshot(_people), Snapshot(restored));
        Assert.Equal([Ann], restored.List.People);
        Assert.False(restored.Allows(last, Now));
        restored.Restore([]);
        Assert.Empty(restored.List.People);
    }

    /// <summary>Agreed time, a minute after the last decision.</summary>
    private long Now => (_second + 60) * 1_000_000_000L;

    private static byte[] Snapshot(AgreedPeople people)
    {
        var state = new ArrayBufferWriter<byte>();
        people.Snapshot(state);
        return state.WrittenSpan.ToArray();
    }

    private void Set(params Person[] people) =>
        Assert.True(Order("operator", $"people:\n{string.Concat(people.Select(person => $"  - {person}\n"))}"));

    private bool Allows(string kind, string who)
    {
        var text = kind == DecisionKind.People ? _people.List.With(new("new", PersonRole.Viewer)) : "outputs: []";
        return _people.Allows(Signed(kind, who, text), Now);
    }

    /// <summary>A decision about people is ordered; returns whether it counts.</summary>
    private bool Order(string who, string text, int? second = null)
    {
        var decision = Signed(DecisionKind.People, who, text, second);
        if (!_people.Allows(decision, Now)) return false;
        _people.Decide(decision, Now);
        return true;
    }

    private SignedText Signed(string kind, string who, string text, int? second = null) =>
        new(kind, 1, who, DateTimeOffset.FromUnixTimeSeconds(second ?? ++_second), text, default);
}
