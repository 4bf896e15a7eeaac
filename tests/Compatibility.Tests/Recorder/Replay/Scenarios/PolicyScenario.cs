using Massif.Contracts;
using Massif.Events;
using static Massif.Compatibility.Recorder.Fixture;

namespace Massif.Compatibility.Recorder;

/// <summary>The response policy and its contexts, and the commands and rules that feature level 2 added.</summary>
internal static class PolicyScenario
{
    public const string Assets = "assets: [{name: Db, worth: 5, addresses: [10.0.0.5]}]\n";

    private const string Process = """
          - id: deploy
            version: 1
            title: Deployment
            where: event.action in (build, review, ship)
            process:
              case: [source.ip]
              horizon: 1
              grace: 0s
              net:
                start: a
                end: c
                transitions: [{activity: build, from: a, to: b}, {activity: review, from: b, to: b}, {activity: ship, from: b, to: c}]
              goals: [{name: reviewed, activity: review, precedes: ship}]

        """;

    public static string Policy(Scenario s, string more = "", string settings = "mode: enforced") => new PolicyDecision(
        s.State.Policy.Current.Revision,
        $$$"""
        organization: corpus
        roles: {web: {addresses: [10.0.1.0/24]}, staff: {accounts: [alice]}}
        activities: {sql: [tcp/5432]}
        views: {db: {assets: [Db]}}
        contexts: {taken: {alarm: guess, about: web, for: 10m{{{more}}}}, manual: {}, night: {hours: [sat 02:00-06:00], offset: '+01:00'}}
        rules:
          - {prohibit: web, activity: sql, view: db, context: taken}
          - {prohibit: staff, activity: login, context: manual}
          - {prohibit: web, activity: sql, view: db, context: night}
        {{{settings}}}
        """).ToString();

    public static void Run(Scenario s)
    {
        s.Start();
        Contexts(s);
        Commands(s);
        NewRules(s);
    }

    private static void Contexts(Scenario s)
    {
        var manual = new ContextSwitch("manual", true, Seconds: 120, Reason: "a drill");
        s.Reject("ann", "contexts", $"{manual}");
        s.Reject("ann", "policy", Policy(s));
        s.Apply("ann", "assets", InventoryScenario.Assets(s, Assets));
        var stale = Policy(s);
        s.Apply("ann", "policy", Policy(s, settings: ""));
        s.Reject("ann", "policy", stale);
        s.Reject("ann", "policy", Policy(s, ", colour: red", "mode: maybe\nlease: 1"));
        s.Reject("ann", "assets", InventoryScenario.Assets(s, "assets: []\n"));
        s.Attack("10.0.1.10");
        s.Apply("web/ada", "policy", Policy(s, settings: "mode: enforced\nlease: 4m"));
        s.Attack("10.0.1.11");
        s.Report("edge1", s.LastCommand, "active");
        s.Attack("203.0.113.1");
        s.Apply("guest", "contexts", $"{manual}");
        s.Reject("guest", "contexts", $"{manual with { Start = false, Seconds = null }}");
        s.Apply("web/olga", "contexts", $"{manual}");
        s.Apply("ann", "contexts", $"{manual with { Start = false, Seconds = null }}");
        foreach (var context in new[] { "unknown", "night" }) s.Reject("ann", "contexts", $"{manual with { Context = context }}");
        s.Reject("ann", "contexts", $"{manual with { Seconds = 1 }}");
        for (var i = 0; i < 5; i++) s.Cut("leases are renewed, and the context expires", 150);
        s.Apply("ann", "policy", Policy(s, ", approval: true"));
        s.Attack("10.0.1.12");
        s.Apply("ann", "commands", CommandScenario.On("approve", s.LastCommand));
        s.Apply("ann", "alarms", $"do: close\nalarms: [{s.LastAlarm}]\nverdict: false_positive");
        for (var i = 0; i < 24; i++) s.Cut("the night passes", 3600);
    }

    private static void Commands(Scenario s)
    {
        string[] valid =
        [
            "do: restrict\nflows: [10.0.1.5 to 10.0.2.0/24 tcp/5432]", "do: suspend\naccounts: [bob]\nedges: [edge1]",
            "do: detail\nname: audit\nagent: web-1\nseconds: 60", "do: collect\nname: processes\nagent: '*'",
            "do: policy\nsecond_person: []\nnever: []\nnever_accounts: [carol]",
        ];
        foreach (var text in valid) s.Apply("ann", "commands", text);
        string[] invalid =
            ["do: restrict\nflows: [x]", "do: suspend\naccounts: [carol]", "do: detail\nname: a\nseconds: 86401", "do: collect"];
        foreach (var text in invalid) s.Reject("ann", "commands", text);
    }

    private static void NewRules(Scenario s)
    {
        const string Chain = "  - {id: again, version: 1, title: Again, alarms_of: [guess], key: [source.ip], threshold: 1}\n";
        s.Apply("ann", "rules", Rules(Rule(), Chain, Process));
        s.Attack("203.0.113.2");
        s.Attack("203.0.113.2", 30);
        s.Cut("revisions are due", 700);
        var alarms = s.Host.Correlation.Store.Alarms;
        foreach (var action in new[] { "build", "ship" })
        {
            s.Cut(action, 1, () => s.Batch(s.FailedLogins(["203.0.113.4"], 1).Select(draft =>
            {
                draft.Action = EventWord.Of(action);
                return draft;
            })));
            s.Cut("correlate it", 2);
        }

        s.Expect(s.Host.Correlation.Store.Alarms > alarms, "an alarm of the process");
    }
}
