using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Mis.Core.Erasures;
using Massif.Replicated.Erasures;

namespace Massif.Compatibility.Recorder;

/// <summary>An administrator erases events, and the cores vote on their batches and report their progress.</summary>
internal static class ErasureScenario
{
    public static void Run(Scenario s)
    {
        s.Start();
        Erase(s, "203.0.113.1", count: 3);
        s.Restore();
        Erase(s, "203.0.113.2", count: 1);

        s.Attack("203.0.113.3");
        var held = EventsOf(s, count: 3);
        s.Reject("guest", DecisionKind.Erasure, new EventErasure("not an administrator", [held]).ToText());
        s.Reject("ann", DecisionKind.Erasure, new EventErasure("nothing is named", []).ToText());
        s.Apply("ann", DecisionKind.Holds, new HoldDecision(new("case-17", s.Now.AddDays(-1))).ToText());
        s.Reject("ann", DecisionKind.Erasure, new EventErasure("on hold", [held]).ToText());
        s.Post("core/core1", ErasurePost.Topic, "{[", Outcome.Rejected);
    }

    /// <summary>Raises an alarm with three events, and erases the first of them.</summary>
    private static void Erase(Scenario s, string address, int count)
    {
        s.Attack(address);
        s.Cut("the block closes", 3);
        var events = EventsOf(s, count);
        s.Apply("ann", DecisionKind.Erasure, new EventErasure("Request 1", [events]).ToText());

        var vote = new BatchVoter(events, DomainTenant.DefaultName, Redactions.Empty).Vote([s.LastBatch], item: null);
        for (var core = 1; core <= 3; core++) Post(s, core, new(StatusOf(s).Erasures[^1].Entry, [vote], null, []));
        var redacted = StatusOf(s).Erasures[^1].Redacted;
        s.Expect(redacted > 0, "the batch to be redacted");

        for (var core = 1; core <= 4; core++) Post(s, core, new(0, [], new($"core{core}", redacted) { Waiting = "the journal" }, []));
        for (var core = 1; core <= 4; core++) Post(s, core, new(0, [], new($"core{core}", redacted, redacted), []));
        s.Expect(StatusOf(s).Done == redacted, "the erasure to be done");
    }

    private static ErasedEvents EventsOf(Scenario s, int count) =>
        new(s.LastBatch.Position, "events", s.LastBatch.Time / 1_000_000_000, [.. Enumerable.Range(0, count).Select(i => (ushort)i)]);

    private static ErasuresResponse StatusOf(Scenario s) => s.State.Get<AgreedErasures>().Describe(0);

    private static void Post(Scenario s, int core, ErasurePost post) => s.Post($"core/core{core}", ErasurePost.Topic, post.ToText());
}
