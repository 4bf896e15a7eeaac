using Massif.Contracts;
using Massif.Domain;

namespace Massif.Compatibility.Recorder;

/// <summary>Administrators add and lift legal holds, and a core reports that its disk is filling up.</summary>
internal static class HoldScenario
{
    public static void Run(Scenario s)
    {
        s.Start();
        s.Attack("203.0.113.1");
        var hold = new NewHold("case-17", s.Now.AddDays(-90)) { Channel = "events", Reason = "a lawsuit" };
        s.Apply("ann", DecisionKind.Holds, Add(hold));
        s.Restore();
        s.Apply("bob", DecisionKind.Holds, Add(new("audit", s.Now.AddDays(-2)) { Until = s.Now.AddDays(-1), For = "1s" }));

        s.Reject("ann", DecisionKind.Holds, Add(hold));
        s.Reject("ann", DecisionKind.Holds, Add(new("future", s.Now.AddDays(1))));
        s.Reject("guest", DecisionKind.Holds, Add(hold with { Name = "of-an-analyst" }));
        s.Reject("ann", DecisionKind.Holds, new HoldDecision(Lift: hold.Name).ToText());
        s.Reject("ann", DecisionKind.Ledger, "erase: [1]\n");

        s.Post("core/core1", "disks", "low");
        s.Restore();
        s.Post("core/core1", "disks", "low", Outcome.Rejected);
    }

    private static string Add(NewHold hold) => new HoldDecision(hold).ToText();
}
