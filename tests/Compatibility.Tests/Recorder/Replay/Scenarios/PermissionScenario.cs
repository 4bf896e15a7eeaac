using static Massif.Compatibility.Recorder.CommandScenario;
using static Massif.Compatibility.Recorder.OutputScenario;

namespace Massif.Compatibility.Recorder;

/// <summary>Changes of the users, and every kind of decision by every kind of signer.</summary>
internal static class PermissionScenario
{
    private const string Alarm = "abcdef0123456789abcdef0123456789";

    private static readonly string[] Signers =
    [
        "ann", "guest", "web", "ann/ada", "guest/ada", "nobody", "web/ada", "web/olga", "web/al", "web/vera", "web/dmz-operator",
        "web/dmz-analyst@example.org", "web/dmz-viewer", "web/unknown", "web/ann", "web/", "web/ada/x", "core1",
    ];

    public static void Run(Scenario s)
    {
        s.Start(withUsers: false);
        FirstAdministrator(s);
        Users(s);
        s.Apply("ann", "people", Fixture.Users);
        s.Change(Samples.WithWardens(s.Domain));
        s.Apply("ann", "assets", InventoryScenario.Assets(s, PolicyScenario.Assets));
        s.Apply("ann", "policy", PolicyScenario.Policy(s));
        s.Attack("203.0.113.200");
        for (var i = 0; i < Signers.Length; i++) Everything(s, Signers[i], i);
        Times(s);
    }

    private static string List(params string[] users) => $"people: [{string.Join(", ", users.Select(user => $"{{name: {user}}}"))}]";

    private static string Replacing(Scenario s, string text) => $"replaces: \"{s.Host.People.List.Hash}\"\n{text}";

    private static void FirstAdministrator(Scenario s)
    {
        const string Ada = "ada, role: administrator", Vera = "vera, role: viewer";
        s.Reject("web/ada", "alarms", $"do: close\nalarms: [{Alarm}]");
        s.Reject("web/ada", "people", List(Ada));
        s.Reject("web/ada", "people", Replacing(s, List(Vera)));
        s.Reject("web/vera", "people", Replacing(s, List(Ada)));
        s.Reject("web/ada", "people", Replacing(s, List(Ada, Vera)));
        s.Apply("web/ada", "people", Replacing(s, List(Ada)));
        s.Reject("web/eve", "people", Replacing(s, List(Ada, "eve, role: administrator")));
        s.Reject("web/ada", "people", Replacing(s, List("ada, role: operator")));
        s.Apply("ann", "people", List("ada, role: viewer, channels: [dmz]", Vera)); // An operator may remove the last administrator.
        s.Reject("web/ada", "people", Replacing(s, List(Ada)));
        s.Apply("web/ada", "people", Replacing(s, List(Vera, Ada)));
    }

    private static void Users(Scenario s)
    {
        const string Ada = "ada, role: administrator";
        var stale = Replacing(s, List(Ada));
        foreach (var role in new[] { "viewer", "analyst", "operator", "operator, channels: [dmz, events]", "administrator" })
            s.Apply("web/ada", "people", Replacing(s, List(Ada, $"eve, role: {role}")));
        s.Reject("web/ada", "people", stale);
        s.Reject("ann", "people", stale);
        s.Apply("web/ada", "people", Replacing(s, List("eve, role: administrator"))); // Judged by the list before the change.
        s.Reject("web/ada", "people", Replacing(s, List(Ada)));
        s.Reject("ann", "people", List("eve, role: viewer, channels: [unknown]"));
        s.Apply("ann", "people", List([.. Enumerable.Range(1, 101).Select(i => $"user{i}, role: viewer")]));
        s.Apply("ann", "people", List());
        s.Restore();
        string[] texts =
        [
            "{[", "users: []", List(Ada, Ada), List("Ada, role: viewer"), List("ada, role: admin"), List("ada"),
            List($"{Ada}, channels: [dmz]"),
            List("ada, role: viewer, channels: [Upper]"), List($"{Ada}, colour: red"),
        ];
        foreach (var text in texts) s.Reject("ann", "people", text);
    }

    private static void Everything(Scenario s, string signer, int n)
    {
        void Try(string kind, string text) => s.Submit(s.Sign(signer, kind, text));
        s.Apply("bob", "outputs", Listing(Output("a")));
        s.Apply("bob", "commands", Policy());
        s.Apply("web/al", "commands", Deny($"203.0.113.{n + 1}"));
        var proposal = s.LastCommand;
        Try("alarms", $"do: acknowledge\nalarms: [{Alarm}]");
        Try("alarms", $"do: except\nalarms: [{Alarm}]\nrule: guess\nkey: {{source.ip: 10.0.0.{n}}}\nuntil: {s.In(60)}\ntext: why");
        Try("rules", Fixture.Rules(Fixture.Rule($"rule-{n}")));
        Try("rules", RuleScenario.Reacting("mode: on", $"{n + 1}h"));
        Try("outputs", Listing(Output("a", ", paused: true")));
        Try("outputs", Listing(Output("a"), Output("b")));
        Try("people", Replacing(s, $"{Fixture.Users}\n  - {{name: user{n}, role: viewer}}"));
        Try("commands", Deny($"192.0.2.{n + 1}"));
        Try("commands", $"do: allow\naddresses: [10.0.0.{n}]");
        Try("commands", "do: query\nsetting: blocks");
        Try("commands", "do: set\nsetting: rate\nvalue: 5");
        Try("commands", On("approve", proposal));
        Try("commands", On("undo", proposal));
        Try("commands", Policy("lasting"));
        foreach (var (kind, text) in Samples.OfLevel2(s, n).Concat(Samples.OfLevel3(s, n))) Try(kind, text);
        Try("membership", "[\"soc\"]");
    }

    private static void Times(Scenario s)
    {
        var signed = s.Apply("ann", "people", List("one, role: viewer"));
        s.Reject("bob", "people", List(), -1);
        s.Reject("bob", "people", List(), -100);
        s.Submit(signed, Outcome.Rejected);
        s.Cut("days pass", 3 * 86_400);
        s.Reject("bob", "people", List(), -2 * 86_400);
        s.Reject("ann", "people", Fixture.Users, 301);
        s.Apply("ann", "people", Fixture.Users, 300);
        s.Restore();
        s.Reject("bob", "people", List());
    }
}
