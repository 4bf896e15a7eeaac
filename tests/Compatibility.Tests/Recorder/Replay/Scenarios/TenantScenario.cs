using System.Text;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Compatibility.Recorder;

/// <summary>A tenant is added, gets events, decides for itself, and is removed.</summary>
internal static class TenantScenario
{
    private const string Name = "acme";

    public static void Run(Scenario s)
    {
        s.Start();
        var acme = new DomainTenant(1, Name) { Operators = [Fixture.Operator("tom", OperatorRole.Admin) with { Tenant = Name }] };
        var nodes = DomainEdit.Add(s.Domain, Fixture.Node(s.Domain.Nodes.Count, "acme1", NodeRole.Edge) with { Tenant = Name });
        s.Change(DomainEdit.WithTenants(s.Domain, [acme], nodes));
        s.Apply("ann", DecisionKind.SharedRules, Fixture.Rules(Fixture.Rule("shared")));
        s.Reject("ann", DecisionKind.SharedRules, "rules: 5");
        s.Reject("guest", DecisionKind.SharedRules, Fixture.Rules(Fixture.Rule("of-an-analyst")));
        s.Attack("203.0.113.1", edge: "acme1");
        s.Attack("203.0.113.1");

        Decide(s, "tom", DecisionKind.People, "people: [{name: erin, role: administrator}]");
        Decide(s, "tom", DecisionKind.Tokens, $"create: reader\nsha256: {new string('a', 64)}\nexpires: \"{s.In(86_400)}\"\n");
        Decide(s, "ann", DecisionKind.Rules, Fixture.Rules(Fixture.Rule("own")));
        var search = new AuditRecord(s.Now, AuditAction.Read)
        {
            Client = "operator/tom", Details = new Dictionary<string, string> { ["where"] = "user.name == jdoe", ["tenant"] = Name },
        };
        s.Audit("core/core1", Encoding.UTF8.GetString(search.ToJson()) + "\n");
        s.Restore();

        Decide(s, "tom", DecisionKind.Holds, new HoldDecision(new("case", s.Now.AddDays(-1)) { For = "1s" }).ToText());
        s.Cut("one administrator can lift the hold", 60);
        Decide(s, "tom", DecisionKind.Holds, new HoldDecision(Lift: "case").ToText());
        s.Submit(s.Sign("tom", DecisionKind.People, "people: []"), Outcome.Unordered);

        s.Change(DomainEdit.WithTenants(
            s.Domain, [acme with { IsRemoved = true, Operators = [] }], DomainEdit.Remove(s.Domain, "acme1")));
        s.Cut("the block closes", 3);
    }

    private static void Decide(Scenario s, string signer, string kind, string text) =>
        s.Submit(s.Sign(signer, kind, text, domain: s.Domain.ViewOf(s.Domain.FindTenant(Name)!)), Outcome.Applied);
}
