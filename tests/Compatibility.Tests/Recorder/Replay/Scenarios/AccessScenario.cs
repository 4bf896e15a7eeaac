using System.Text;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Compatibility.Recorder;

/// <summary>Query tokens, changes of accounts, and roles from the groups of an OpenID Connect provider.</summary>
internal static class AccessScenario
{
    public static void Run(Scenario s)
    {
        s.Start();
        Tokens(s);
        Accounts(s);
        Groups(s);
    }

    public static QueryToken Token(string name) => new(name, TokenApi.HashOf(name), []);

    public static string Create(QueryToken token) => new TokenEdit(token.Name, token).ToString();

    private static void Tokens(Scenario s)
    {
        s.Apply("ann", "tokens", Create(Token("grafana")));
        s.Apply("ann", "tokens", Create(Token("billing") with { Channels = ["dmz"], Expires = s.Now.AddHours(1) }));
        s.Reject("ann", "tokens", Create(Token("other") with { Name = "grafana" }));
        s.Reject("ann", "tokens", Create(Token("other") with { Channels = ["unknown"] }));
        s.Reject("ann", "tokens", Create(Token("other") with { Expires = s.Now }));
        s.Restore();
        s.Apply("ann", "tokens", new TokenEdit("grafana").ToString());
        s.Reject("ann", "tokens", new TokenEdit("grafana").ToString());
    }

    private static void Accounts(Scenario s)
    {
        foreach (var action in AccountAction.All)
        {
            var record = new AuditRecord(s.Now, action) { User = "ada", Details = new Dictionary<string, string> { ["account"] = "al" } };
            var line = Encoding.UTF8.GetString(record.ToJson()) + "\n";
            s.Audit("console/web", line);
            s.Audit("core/core1", line, Outcome.Rejected);
        }
    }

    private static void Groups(Scenario s)
    {
        s.Apply("ann", "groups", new GroupEdit("soc", PersonRole.Analyst).ToString());
        s.Apply("ann", "groups", new GroupEdit("/finance/audit", PersonRole.Viewer, ["dmz"]).ToString());
        s.Reject("ann", "groups", new GroupEdit("admins", PersonRole.Administrator, ["dmz"]).ToString());
        s.Reject("ann", "groups", new GroupEdit("unknown").ToString());

        s.Apply("web/sam", "membership", "[\"soc\",\"/finance/audit\"]");
        s.Apply("web/sam", "rules", Fixture.Rules(Fixture.Rule("by-a-member")));
        s.Reject("web/ada", "membership", "[\"soc\"]");
        s.Reject("web/tom", "membership", "[\"unknown\"]");
        s.Reject("web/tom", "membership", "[]");
        s.Restore();
        s.Apply("web/tom", "membership", "[\"soc\"]");
        s.Apply("web/tom", "membership", "[]");
        s.Apply("ann", "groups", new GroupEdit("soc").ToString());
        s.Reject("web/sam", "rules", Fixture.Rules(Fixture.Rule()));
        s.Cut("the memberships expire", 13 * 3600);
    }
}
