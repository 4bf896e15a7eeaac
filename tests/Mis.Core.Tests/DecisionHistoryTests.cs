using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Mis.Core.Tests;

public sealed class DecisionHistoryTests : IDisposable
{
    private readonly TestDomain _test = new();

    public void Dispose() => _test.Dispose();

    [Fact]
    public void It_says_who_changed_the_rights_of_whom_and_at_which_console()
    {
        var before = PeopleList.Parse("people", "people: [{name: ann, role: administrator}, {name: bob, role: viewer}]", new())!;
        var history = new DecisionHistory(_test.Domain, () => before, () => OutputList.Empty);
        const string After = "people: [{name: ann, role: operator}, {name: al, role: analyst}]";
        history.Decide(new(DecisionKind.People, 1, "console1/ann", default, After, default), time: 1);
        var past = Assert.Single(history.Decisions);
        Assert.Equal(("console1/ann", "people"), (past.Operator, past.Kind));
        Assert.Equal("ann is an operator; al is an analyst; bob has no role any more", string.Join("; ", past.Changes));
    }

    [Fact]
    public void It_says_what_an_output_sends_from_now_on()
    {
        const string To = "gateway: gateway1, to: {kind: file, path: x}";
        var before = OutputList.Parse("outputs", $"outputs: [{{name: a, {To}}}, {{name: b, {To}}}, {{name: c, {To}}}]", new())!;
        var history = new DecisionHistory(_test.Domain, () => PeopleList.Empty, () => before);
        const string After = $$"""
            outputs:
              - {name: a, where: not source.ip == 10.0.0.7, {{To}} }
              - {name: b, paused: true, retries: 1, gateway: gateway1, to: {kind: file, path: y} }
              - {name: d, send: alarms, {{To}} }
            """;
        history.Decide(new(DecisionKind.Outputs, 1, "operator", default, After, default), time: 1);
        Assert.Equal(
            "output a sends only where not source.ip == 10.0.0.7; "
            + "output b paused; output b sends refused records again; output b: to changed; "
            + "output d added: alarms; output c removed",
            string.Join("; ", Assert.Single(history.Decisions).Changes));
    }

    [Fact]
    public void Work_on_alarms_does_not_push_out_other_decisions()
    {
        var history = new DecisionHistory(_test.Domain, () => PeopleList.Empty, () => OutputList.Empty);
        void Decide(string kind, string text) => history.Decide(new(kind, 1, "ann", default, text, default), time: 1);
        for (var i = 0; i < DecisionHistory.Most / 2; i++) Decide(DecisionKind.People, "people: []");
        for (var i = 0; i < DecisionHistory.Most; i++) Decide(DecisionKind.Alarms, "do: unexcept\nexception: 7");
        Assert.Equal(DecisionHistory.Most, history.Decisions.Count);
        Assert.Equal(DecisionHistory.Most / 2, history.Decisions.Count(one => one.Kind == "people"));
        Assert.Equal((DecisionHistory.Most * 3 / 2, "exception 7 ended"), (history.Decisions[^1].Number, history.Decisions[^1].Changes[0]));
    }

    [Fact]
    public void What_rules_ordered_does_not_push_out_what_people_ordered()
    {
        var history = new DecisionHistory(_test.Domain, () => PeopleList.Empty, () => OutputList.Empty);
        history.Decide(new(DecisionKind.Commands, 1, "ann", default, "do: deny\naddresses: [192.0.2.7]", default), time: 1);
        for (var i = 0; i < DecisionHistory.Most * 2; i++) history.NoteRule("rule guessing", 2, [$"block {i}"]);
        Assert.Equal(("ann", DecisionHistory.Most), (history.Decisions[0].Operator, history.Decisions.Count));
    }
}
