using Massif.Domain;
using Massif.Reb.Protocol;
using static Massif.Compatibility.Recorder.Fixture;

namespace Massif.Compatibility.Recorder;

/// <summary>Epoch changes of every sort with open commands and alarms, restarts, and faults.</summary>
internal static class DomainScenario
{
    public static void Run(Scenario s)
    {
        s.Start(RuleScenario.Reacting("mode: on"));
        s.Attack("203.0.113.1");
        s.Apply("ann", "alarms", $"do: acknowledge\nalarms: [{s.LastAlarm}]");
        s.Apply("ann", "outputs", OutputScenario.Listing(OutputScenario.Output("a")));
        s.Apply("ann", "commands", CommandScenario.Deny("203.0.113.2", "edges: [edge2]"));
        s.Apply("guest", "commands", CommandScenario.Deny("198.51.100.11")); // The address of a core that joins later.
        var proposal = s.LastCommand;
        s.Report("edge2", "0", "addresses", "192.0.2.2");
        s.ReportBlocking("edge2", "nft is missing");
        foreach (var kind in Enum.GetNames<EvidenceKind>().Select(NodeFault.WordOf))
        {
            s.Cut($"fault {kind}", 1, () =>
            {
                s.Fault("core4", kind, "core1");
                s.Fault("edge2", kind, "core1", "core2");
            });
        }

        Invalid(s);
        Nodes(s);
        s.Reject("ann", "commands", CommandScenario.On("approve", proposal));
        Settings(s);
        Restarts(s);
    }

    private static void Change(Scenario s, DomainDescription next, long skew = 0)
    {
        var early = s.Sign("ann", "commands", CommandScenario.Deny("192.0.2.99"));
        var address = $"203.0.113.{100 + next.Epoch}";
        s.Submit(s.Sign("ann", "domain", DomainText.Of(next), skew), Outcome.Applied, () => s.Batch(s.FailedLogins([address])));
        s.BeginEpoch(next);
        s.Cut("the first cut of the epoch");
        s.Submit(early, Outcome.Unordered);
    }

    private static void Change(Scenario s, IReadOnlyList<DomainNode> nodes) => Change(s, DomainEdit.Next(s.Domain, nodes));

    private static string Unchanged(Scenario s) => DomainText.Of(DomainEdit.Next(s.Domain, s.Domain.Nodes));

    private static void Edit(Scenario s, string from, string to)
    {
        s.Expect(Unchanged(s).Contains(from), $"the description to contain {from}");
        Change(s, DomainDescription.Parse(Unchanged(s).Replace(from, to)).Domain!);
    }

    private static void Invalid(Scenario s)
    {
        var text = Unchanged(s);
        foreach (var signer in new[] { "guest", "web", "web/ada", "nobody" }) s.Submit(s.Sign(signer, "domain", text), Outcome.Unordered);
        var twoCores = s.Domain.Nodes.Select((node, i) => i < 2 ? Node(i, node.Id, node.Role, $"new {i}") with { Since = 2 } : node);
        string[] texts =
        [
            "{[", DomainText.Of(s.Domain), text.Replace("epoch: 2", "epoch: 3"), text.Replace("name: corpus", "name: other"),
            text.Replace("previous_f: 1", "previous_f: 0"), text + "demo: true\n", text + "colour: red\n", text.Replace("\nf: 1", "\nf: 2"),
            text.Replace("role: admin", "role: analyst"), text.Replace("class: urgent", "class: bulk"),
            text.Replace("id: edge2", "id: edge9"),
            text.Replace("role: gateway", "role: edge"), text.Replace("id: edge2\n", "id: edge2\n    since: 2\n"),
            DomainText.Of(DomainEdit.Next(s.Domain, [.. s.Domain.Nodes.SkipLast(1)])),
            DomainText.Of(DomainEdit.Next(s.Domain, [.. twoCores])),
            DomainText.Of(DomainEdit.Restart(s.Domain, s.Domain.Nodes, Digest.Of("state"u8), "bob")),
        ];
        foreach (var invalid in texts) s.Submit(s.Sign("ann", "domain", invalid), Outcome.Unordered);
    }

    private static void Nodes(Scenario s)
    {
        void Add(string id, NodeRole role, string? seed = null) =>
            Change(s, DomainEdit.Add(s.Domain, Node(s.Domain.Find(id)?.Index.Value ?? s.Domain.Nodes.Count, id, role, seed)));
        Add("edge3", NodeRole.Edge);
        Add("core5", NodeRole.Core);
        Add("core6", NodeRole.Core);
        Edit(s, "\nk: 0", "\nk: 1");
        Edit(s, "\nk: 1", "\nk: 0");
        Add("core7", NodeRole.Core); // Raises f.
        Add("relay3", NodeRole.Relay);
        Add("gateway2", NodeRole.Gateway);
        Add("core2", NodeRole.Core, "new core2");
        Add("edge1", NodeRole.Edge, "new edge1");
        foreach (var id in new[] { "edge2", "core7", "relay3", "relay2", "gateway1" }) Change(s, DomainEdit.Remove(s.Domain, id));
        s.Reject("ann", "commands", CommandScenario.Deny("203.0.113.3", "edges: [edge2]"));
        Add("edge2", NodeRole.Edge, "new edge2");
        Edit(s, "\"198.51.100.3:7400\"", "\"198.51.100.103:7400\", \"[2001:db8::3]:7400\"");
        Edit(s, "198.51.100.4:7500", "core4.example.org:7500");
        var keys = new NodePublicKeys(KeysOf("new MAC key").Public.Agreement, KeysOf("core1").Public.Signature);
        Change(s, [s.Domain.Nodes[0] with { EndToEndKeys = keys }, .. s.Domain.Nodes.Skip(1)]);
    }

    private static void Settings(Scenario s)
    {
        // The time of a domain change is never checked.
        Change(s, DomainEdit.Next(s.Domain, s.Domain.Nodes), 400 * 86_400);
        Change(s, DomainEdit.Next(s.Domain, s.Domain.Nodes), -400 * 86_400);
        Edit(s, "  window: 256", "  window: 512");
        var operators = s.Domain.Operators;
        Change(s, DomainEdit.Next(s.Domain,
            [.. operators, Operator("carl", OperatorRole.Analyst), Operator("web2", OperatorRole.Console)]));
        s.Apply("web2/olga", "commands", CommandScenario.Deny("203.0.113.4"));
        Change(s, DomainEdit.Next(
            s.Domain, [operators[0], Operator("bob", OperatorRole.Admin, "new bob"), Operator("guest", OperatorRole.Admin), operators[3]]));
        s.Submit(s.Sign("bob", "commands", CommandScenario.Policy()), Outcome.Unordered);
        s.Submit(s.Sign("carl", "commands", CommandScenario.Deny("203.0.113.5")), Outcome.Unordered);
        s.Apply("guest", "commands", CommandScenario.Policy());
        var channels = s.Domain.Channels;
        Change(s, DomainEdit.Next(s.Domain, [.. channels, new DomainChannel("pci", StreamClass.Urgent, ChannelPaths.Copies)]));
        Change(s, DomainEdit.Next(s.Domain, [channels[0] with { Paths = ChannelPaths.Copies }, channels[1]]));
        Change(s, DomainEdit.Next(s.Domain, [s.Domain.Channels[1], s.Domain.Channels[0]]));
    }

    // No cut holds a restart: the next epoch begins with whatever state the cores had, even in the middle of a cut.
    private static void Restarts(Scenario s)
    {
        var nodes = DomainEdit.Add(s.Domain, Node(2, "core3", NodeRole.Core, "new core3"));
        s.BeginEpoch(DomainEdit.Restart(s.Domain, nodes, Digest.Of("state"u8), "ann", ["up to 3 batches may be lost"]));
        s.Attack("203.0.113.6");
        s.Restore();
        s.Cut("the restart is recorded only once");
        s.Cut("a restart in the middle of a cut", 1, () =>
        {
            s.Batch(s.FailedLogins(["203.0.113.7"]));
            s.BeginEpoch(DomainEdit.Restart(s.Domain, s.Domain.Nodes, Digest.Of("other"u8), "guest"));
        });
        s.Attack("203.0.113.8");
        Change(s, s.Domain.Nodes);
    }
}
