using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Compatibility.Recorder;

/// <summary>Every command to edges, the policy, approvals, and the reports of edges.</summary>
internal static class CommandScenario
{
    public static string Deny(string addresses, string more = "") => $"do: deny\naddresses: [{addresses}]\n{more}";

    public static string On(string action, string ids, string more = "") => $"do: {action}\ncommands: [{ids}]\n{more}";

    public static string Policy(string secondPerson = "", string never = "") =>
        $"do: policy\nsecond_person: [{secondPerson}]\nnever: [{never}]";

    public static void Run(Scenario s)
    {
        s.Start();
        Orders(s);
        Invalid(s);
        Approvals(s);
        Reports(s);
        EdgeState(s);
        Times(s);
    }

    private static string Set(string setting, string value, string more = "") => $"do: set\nsetting: {setting}\nvalue: \"{value}\"\n{more}";

    private static void Orders(Scenario s)
    {
        s.Apply("ann", "commands", Deny("203.0.113.1"));
        s.Apply("web/olga", "commands", Deny("203.0.113.1", "seconds: 90\nedges: [edge2]\nreason: shorter \u00e4"));
        s.Apply("ann", "commands", Deny("192.0.2.0/24, \"2001:db8::/48\", 203.0.113.2, 203.0.113.2", "seconds: 172800"));
        s.Apply("ann", "commands", Deny("203.0.113.3", "seconds: 120\nedges: [edge2, edge1, edge2]"));
        s.Apply("ann", "commands", "do: allow\naddresses: [203.0.113.3, 10.0.0.0/8]\nseconds: 86400\nreason: a customer");
        s.Apply("ann", "commands", Deny("203.0.113.3")); // Refused at each edge, because it is allowed there.
        s.Reject("ann", "commands", On("undo", s.LastCommand));
        s.Apply("ann", "commands", Deny("203.0.113.4", "seconds: 31622400"));
        var id = s.LastCommand;
        s.Reject("bob", "commands", On("approve", id));
        s.Reject("ann", "commands", On("undo", $"{id}, abcdef0123456789"));
        s.Apply("web/olga", "commands", On("undo", $"{id}, {id}", "reason: a mistake"));
        s.Reject("ann", "commands", On("undo", id));
        s.Apply("ann", "commands", Set("verbosity", "warning"));
        s.Apply("ann", "commands", Set("rate", "100", "seconds: 86400\nedges: [edge1]\nreason: a flood"));
        s.Apply("ann", "commands", Set("rate", "200"));
        s.Apply("ann", "commands", Set("filter", "source.ip == 10.0.0.0/8"));
        s.Apply("ann", "commands", Set("parser", "anything"));
        s.Apply("ann", "commands", On("undo", s.LastCommand));
        foreach (var question in new[] { "blocks", "limits", "sources" })
            s.Apply("ann", "commands", $"do: query\nsetting: {question}\nseconds: 60");
        s.Report("edge1", s.LastCommand, "active", new string('a', 900));
        s.Cut("short commands expire", 200);
    }

    private static void Invalid(Scenario s)
    {
        string[] texts =
        [
            "{[", "", "do: block", "do: deny", Deny(""), Deny("not-an-address"), Deny("203.0.113.9", "seconds: 9"),
            Deny("203.0.113.9", "seconds: 31622401"), Deny("203.0.113.9", "edges: [edge9]"), Deny("203.0.113.9", "edges: [core1]"),
            Deny("203.0.113.9", "edges: []"), Deny("203.0.113.9", "nonce: 1"), Deny("203.0.113.9", $"reason: {new string('x', 251)}"),
            Deny("203.0.112.0/23"), Deny("\"2001:db8::/47\""), Deny("127.0.0.1"), Deny("0.0.0.1"), Deny("169.254.0.1"), Deny("224.0.0.1"),
            Deny("\"::1\""), Deny("\"fe80::1\""), Deny("\"ff02::1\""), Deny("198.51.100.1"), Deny("203.0.113.9, 198.51.100.0/24"),
            Deny("\"64:ff9b::7f00:1\""), On("undo", "xyz"), On("undo", ""), On("approve", "abcdef0123456789"), Set("verbosity", "loud"),
            Set("rate", "0"), Set("rate", "1000001"), Set("rate", "5", "seconds: 86401"), Set("filter", "user.name =="),
            Set("colour", "red"),
            "do: set\nsetting: rate", "do: query\nsetting: weather", Policy("everybody"), Policy(never: "nonsense"),
        ];
        foreach (var text in texts) s.Reject("ann", "commands", text);
    }

    private static void Approvals(Scenario s)
    {
        s.Apply("web/al", "commands", Deny("203.0.113.20", "reason: a proposal"));
        var id = s.LastCommand;
        s.Report("edge1", id, "active");
        foreach (var signer in new[] { "web/al", "guest", "web/dmz-operator" }) s.Reject(signer, "commands", On("approve", id));
        s.Reject("web/al", "commands", On("undo", id));
        s.Apply("web/olga", "commands", On("approve", id, "reason: agreed"));
        s.Reject("ann", "commands", On("approve", id));
        s.Apply("guest", "commands", Deny("203.0.113.21"));
        s.Apply("ann", "commands", On("undo", s.LastCommand));
        foreach (var kind in new[] { "network", "lasting", "setting", "all", "network, lasting, network" })
        {
            s.Apply("web/ada", "commands", Policy(kind));
            s.Apply("ann", "commands", Deny("203.0.113.22"));
            s.Apply("ann", "commands", Deny("203.0.114.0/24"));
            s.Apply("ann", "commands", Deny("203.0.113.23", "seconds: 86401"));
            s.Apply("ann", "commands", Set("rate", "7"));
        }

        s.Apply("web/olga", "commands", Deny("203.0.115.0/24"));
        id = s.LastCommand;
        s.Reject("web/olga", "commands", On("approve", id));
        s.Apply("ann", "commands", On("approve", id));
        s.Apply("ann", "commands", Deny("203.0.116.0/24"));
        id = s.LastCommand;
        s.Reject("ann", "commands", On("approve", id));
        s.Apply("ann", "commands", Policy(never: "203.0.115.7, 203.0.116.0/25") + "\nreason: partners");
        s.Reject("bob", "commands", On("approve", id));
        s.Reject("ann", "commands", Deny("203.0.115.0/24"));
        s.Restore();
        s.Apply("ann", "commands", Policy());
        s.Cut("proposals expire", 86_400);
    }

    private static void Reports(Scenario s)
    {
        string[] states = ["active", "failed", "refused", "expired", "reverted", "withdrawn", "unknown"];
        for (var i = 0; i < states.Length; i++)
        {
            s.Apply("ann", "commands", Deny($"203.0.113.{30 + i}"));
            var id = s.LastCommand;
            s.Report("edge1", id, states[i], i % 2 == 0 ? "" : $"\u001b{new string('d', 300)}");
            s.Report("edge2", id, states[i]);
            s.Report("edge2", id, "active", "again");
        }

        s.Apply("ann", "commands", Deny("203.0.113.40", "seconds: 30"));
        var command = s.LastCommand;
        s.Report("edge1", command, "active", streamClass: StreamClass.Bulk);
        s.Report("edge1", "abcdef0123456789", "active");
        s.Report("edge1", command, "active");
        s.Cut("it expires, unconfirmed by edge2", 40);
        s.Report("edge2", command, "expired");
        s.Apply("ann", "commands", Deny("203.0.113.41"));
        command = s.LastCommand;
        for (var i = 0; i < 24; i++) s.Report("edge1", command, i % 2 == 0 ? "failed" : "active", $"attempt {i}");
        s.Apply("ann", "commands", On("undo", command));
        s.Report("edge1", command, "withdrawn", "not lifted yet: nft failed");
        s.Report("edge1", command, "withdrawn");
        s.Apply("ann", "commands", Deny("203.0.113.42", "reason: first"));
        s.Apply("bob", "commands", Deny("203.0.113.42", "seconds: 7200"));
        s.Report("edge1", s.LastCommand, "refused", "too long");
        s.Expect(s.Host.History.Decisions[^1].Operator == "edge1", "the replaced block to be ordered again");
    }

    private static void EdgeState(Scenario s)
    {
        s.Apply("ann", "commands", Deny("192.0.2.0/24, 203.0.113.50"));
        s.Report("edge1", "0", CommandReport.Addresses, "192.0.2.5 203.0.113.50 nonsense 10.0.0.0/8");
        s.Reject("ann", "commands", Deny("192.0.2.5"));
        s.Report("edge2", "1", CommandReport.Addresses, "192.0.2.6");
        s.Report("edge2", "2", CommandReport.Addresses, "192.0.2.7");
        s.Report("edge2", "3", CommandReport.Addresses, "192.0.2.8");
        for (var i = 0; i < 3; i++)
            s.Report("edge1", "0", CommandReport.Addresses, string.Join(' ', Enumerable.Range(1, 9).Select(n => $"10.0.{i}.{n}")));
        s.Apply("ann", "commands", Deny("192.0.2.5"));
        s.ReportBlocking("edge1", "nft is missing");
        s.ReportBlocking("edge2", $"\u001b[2J{new string('x', 400)}");
        s.Restore();
        s.ReportBlocking("edge1", "");
        s.ReportBlocking("edge2", "", EventActions.Started);
    }

    private static void Times(Scenario s)
    {
        var signed = s.Apply("ann", "commands", Deny("203.0.113.60"));
        s.Submit(signed, Outcome.Rejected);
        s.Apply("ann", "commands", Deny("203.0.113.61"), -2); // Unlike other kinds, commands may share a second or go back in time.
        s.Apply("ann", "commands", Deny("203.0.113.60"), -100);
        s.Apply("ann", "commands", Deny("203.0.113.62"), -599);
        s.Reject("ann", "commands", Deny("203.0.113.63"), -600);
        s.Apply("ann", "commands", Deny("203.0.113.64"), 300);
        s.Reject("ann", "commands", Deny("203.0.113.65"), 301);
        s.Restore();
        s.Submit(signed, Outcome.Rejected);
        s.Cut("digests are forgotten", 1300);
        s.Apply("ann", "commands", Deny("203.0.113.66"));
        s.Submit(signed, Outcome.Rejected);
    }
}
