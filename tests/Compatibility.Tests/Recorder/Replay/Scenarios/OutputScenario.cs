namespace Massif.Compatibility.Recorder;

/// <summary>Outputs that are added, changed, paused and removed.</summary>
internal static class OutputScenario
{
    public static string Output(string name, string more = "", string gateway = "gateway1", string path = "out") =>
        $"  - {{name: {name}, gateway: {gateway}, to: {{kind: file, path: {path}}}{more}}}\n";

    public static string Listing(params IEnumerable<string> outputs) => "outputs:\n" + string.Concat(outputs);

    public static void Run(Scenario s)
    {
        s.Start();
        s.Attack("203.0.113.1");
        Changes(s);
        Invalid(s);
        Operators(s);
        Times(s);
    }

    private static string Replacing(Scenario s, string text) => $"replaces: \"{s.Host.Feed.Outputs.Hash}\"\n{text}";

    private static void Changes(Scenario s)
    {
        s.Apply("ann", "outputs", "outputs: []");
        s.Apply("ann", "outputs", Listing(Output("a"), Output("b", ", from: beginning, where: event.outcome == failure")));

        // An output "from now" starts after the entries of its own cut.
        s.Submit(s.Sign("ann", "outputs", Listing(Output("a"), Output("c", ", from: now"))), Outcome.Applied, () =>
        {
            s.Fault("core2", "equivocation", "core1");
            s.Batch(s.FailedLogins(["203.0.113.2"]));
            s.Restore();
        });
        string[] settings =
        [
            "", ", paused: true", ", paused: false", ", retries: 1", ", where: event.outcome == failure", ", format: cef, wait_max: 2h",
            $", where: message contains {new string('x', 450)}", ", send: gaps", ", send: gaps, where: host.name == edge1",
            ", send: alarms",
            ", send: incidents", ", send: changes", ", send: evidence", ", send: evidence, where: massif.fault.proved == true",
            ", send: changes, where: \"event.action in (domain-changed, rules-changed, outputs-changed, people-changed)\"",
            ", send: changes, where: \"event.action in (alarms-changed, commands-changed) and user.name == ann\"", ", from: beginning",
        ];
        foreach (var more in settings) s.Apply("web/ada", "outputs", Replacing(s, Listing(Output("a", more))));
        s.Apply("ann", "outputs", Listing(Output("a", path: "elsewhere")));
        s.Reject("ann", "outputs", Listing(Output("a", gateway: "gateway9")));
        s.Apply("ann", "outputs", Listing(Output("a").Replace("kind: file", "kind: unknown")));
        s.Apply("ann", "outputs", Listing(Enumerable.Range(1, 64).Select(i => Output($"o{i}", i % 2 == 0 ? ", send: alarms" : ""))));
        s.Apply("ann", "outputs", Listing(Enumerable.Range(1, 64).Select(i => Output($"p{i}")))); // More lines than the history keeps.
        s.Apply("ann", "outputs", "outputs: []");
    }

    private static void Invalid(Scenario s)
    {
        string[] texts =
        [
            "{[", "outputs: 5", Listing(Output("a"), Output("a")), Listing(Output("Upper")), Listing(Output("a", ", colour: red")),
            Listing(Output("a", ", send: everything")), Listing(Output("a", ", from: yesterday")), Listing(Output("a", ", wait_max: 5s")),
            Listing(Output("a", ", where: user.name ==")), Listing(Output("a", ", send: alarms, where: no.such == 1")),
            Listing(Output("a", ", send: changes, where: event.action == users-changed")),
            Listing(Output("a", ", send: evidence, where: massif.fault.kind == unknown")), Listing("  - {name: a, gateway: gateway1}"),
            Listing(Enumerable.Range(1, 65).Select(i => Output($"o{i}"))), "replaces: \"0000000000000000\"\noutputs: []",
        ];
        foreach (var text in texts) s.Reject("ann", "outputs", text);
    }

    private static void Operators(Scenario s)
    {
        s.Apply("ann", "outputs", Listing(Output("a"), Output("b")));
        var stale = Replacing(s, Listing(Output("a"), Output("b", ", paused: true")));
        s.Apply("web/olga", "outputs", Replacing(s, Listing(Output("a", ", paused: true"), Output("b"))));
        s.Reject("web/olga", "outputs", stale);
        s.Reject("ann", "outputs", stale);
        s.Apply("web/olga", "outputs", Listing(Output("a", ", retries: 1"), Output("b")));
        s.Reject("web/olga", "outputs", Listing(Output("a")));
        s.Reject("web/olga", "outputs", Listing(Output("b"), Output("a")));
        s.Reject("web/olga", "outputs", Listing(Output("a"), Output("b"), Output("c")));
        s.Reject("web/olga", "outputs", Listing(Output("a", path: "elsewhere"), Output("b")));
        s.Reject("web/olga", "outputs", Listing(Output("a", ", where: event.outcome == failure"), Output("b")));
        s.Reject("web/olga", "outputs", "{[");
    }

    private static void Times(Scenario s)
    {
        var signed = s.Apply("ann", "outputs", Listing(Output("one")));
        s.Reject("bob", "outputs", Listing(Output("two")), -1);
        s.Reject("bob", "outputs", Listing(Output("two")), -100);
        s.Submit(signed, Outcome.Rejected);
        s.Cut("days pass", 3 * 86_400);
        s.Reject("bob", "outputs", Listing(Output("two")), -2 * 86_400);
        s.Reject("ann", "outputs", Listing(Output("three")), 301);
        s.Apply("ann", "outputs", Listing(Output("three")), 300);
        s.Restore();
        s.Reject("bob", "outputs", Listing(Output("four")));
    }
}
