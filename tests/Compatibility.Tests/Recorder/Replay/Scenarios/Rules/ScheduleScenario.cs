using Massif.Cep.Schedules;
using Massif.Domain;
using Massif.Replicated.Schedules;

namespace Massif.Compatibility.Recorder;

/// <summary>The cores vote on the runs of a scheduled search.</summary>
internal static class ScheduleScenario
{
    private const string Rules = """
        rules: [{id: s, version: 1, title: T, search: 'failed | stats count by user.name', every: 10s, over: 1h, key: [user.name]}]

        """;

    public static void Run(Scenario s)
    {
        s.Start();
        s.Attack("203.0.113.1");
        s.Apply("ann", DecisionKind.Rules, Rules);
        Vote(s, run => ScheduleVote.For(run, new ScheduledResult().ToBytes()));
        s.Restore();
        Vote(s, run => ScheduleVote.Abstain(run.Number, SearchFailure.Disagreement));
        s.Post("core/core1", ScheduleVote.Topic, "no vote", Outcome.Rejected);
    }

    private static void Vote(Scenario s, Func<PendingRun, ScheduleVote> vote)
    {
        s.Attack("203.0.113.2");
        s.Cut("a run is due", 10);
        s.Expect(Pending(s, 1).Count > 0, "an open run");
        for (var core = 1; core <= 4 && Pending(s, core) is [_, ..] runs; core++)
            s.Post($"core/core{core}", ScheduleVote.Topic, ScheduleVote.ToPost(runs.Select(vote)));
    }

    private static IReadOnlyList<PendingRun> Pending(Scenario s, int core) => s.State.Get<AgreedSchedules>().ListPending($"core{core}");
}
