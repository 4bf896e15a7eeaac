using Massif.Contracts;
using Massif.Domain;
using static Massif.Mis.Core.Tests.TenantDetection.DetectionRig;

namespace Massif.Mis.Core.Tests.TenantDetection;

public sealed class SharedRuleTests
{
    private const string CountsOne = "  - {id: again, version: 1, title: T, alarms_of: [one], key: [source.ip], threshold: 2}\n";

    private readonly DetectionRig _rig = new();

    [Fact]
    public void A_tenant_adds_to_the_shared_rules_and_still_follows_them()
    {
        Assert.Null(Own(Rule("own"), Rule("built-in", "threshold: 9")));
        Assert.Equal(["built-in", "own"], IdsOf(_rig.Acme));
        Assert.Equal(["built-in"], IdsOf(_rig.State));
        Assert.Null(Share(Rule("one"), Rule("built-in")));
        Assert.Null(_rig.Decide("default", DecisionKind.Rules, File(Rule("private"))));
        _rig.NextEpoch(new(1, "acme"), new(2, "beta"), new(3, "late"));

        Assert.Equal(["one", "built-in", "own"], IdsOf(_rig.Acme));
        Assert.Equal(9, _rig.Acme.Correlation.Rules.Find("built-in")!.Definition.Threshold);
        Assert.Equal(["one", "built-in"], IdsOf(_rig.State.Of("late")!));
        Assert.Equal(["private"], IdsOf(_rig.State));
        Assert.Same(_rig.Beta.Correlation.Rules.Find("one"), _rig.Acme.Correlation.Rules.Find("one"));
        Assert.Null(_rig.Decide("acme", DecisionKind.Rules, RulesDecision.NoRules));
        Assert.Same(_rig.Beta.Correlation.Rules, _rig.Acme.Correlation.Rules);
    }

    [Fact]
    public void A_shared_rule_counts_in_each_tenant_separately_and_keeps_its_counts_through_a_change()
    {
        Assert.Null(Share(Rule("one", "threshold: 3, window_seconds: 60")));
        _rig.Send(OfAcme, [5, 5]);
        _rig.Send(OfBeta, [5]);
        _rig.Pass(1);
        Assert.Null(Share(Rule("one", "threshold: 3, window_seconds: 60"), Rule("two", "threshold: 9")));
        _rig.Send(OfAcme, [5]);
        _rig.Send(OfBeta, [5]);
        _rig.Pass(1);

        Assert.Equal([0, 1, 0], _rig.State.AllTenants.Select(tenant => tenant.Correlation.Store.Alarms));
    }

    [Fact]
    public void A_tenant_disables_a_shared_rule_for_itself_until_that_is_removed()
    {
        Assert.Null(_rig.Decide("acme", DecisionKind.Tuning, new TuningEdit(TuningEdit.Disable, ["built-in"]).ToString()));
        _rig.Send(OfAcme, [5]);
        _rig.Send(OfBeta, [5]);
        _rig.Pass(1);
        Assert.Equal([0, 0, 1], _rig.State.AllTenants.Select(tenant => tenant.Correlation.Store.Alarms));

        Assert.Null(Share(Rule("one")));
        Assert.Empty(_rig.Acme.Correlation.Switches.Current.Switches);
    }

    [Fact]
    public void A_shared_rule_whose_alarms_a_tenant_counts_is_not_removed()
    {
        Assert.Contains("'one', which is not in the rule set", Own(CountsOne), StringComparison.Ordinal);
        Assert.Null(Share(Rule("one")));
        Assert.Null(Own(CountsOne));
        Assert.Contains("the tenant acme", Share(Rule("two")), StringComparison.Ordinal);
        Assert.Equal(["one", "again"], IdsOf(_rig.Acme));
    }

    [Fact]
    public void What_cannot_work_in_a_tenant_is_rejected()
    {
        var blocking = Rule("one", "reaction: {deny: source.ip, for: 1h, edges: [edge1]}");
        Assert.Contains("cannot name edges", Share(blocking), StringComparison.Ordinal);
    }

    [Fact]
    public void Even_one_rule_of_a_tenant_is_compiled_beside_the_host()
    {
        var handler = _rig.Acme.Modules.SelectMany(module => module.Handlers).Single(one => one.Kind == DecisionKind.Rules);
        var decision = _rig.Sign(DecisionKind.Rules, "operator", File(Rule("own")));
        Assert.IsType<Action>(handler.FindSlowWork(decision, new()))();
        Assert.Null(handler.FindSlowWork(decision, new()));
    }

    private string? Own(params string[] rules) => _rig.Decide("acme", DecisionKind.Rules, File(rules));

    private string? Share(params string[] rules) => _rig.Decide("default", DecisionKind.SharedRules, File(rules));
}
