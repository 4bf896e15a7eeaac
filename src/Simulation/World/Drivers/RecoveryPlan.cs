using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Simulation;

/// <summary>The attacks of <see cref="Scenario.Recovery"/>. The last two exceed the fault model, and must succeed.</summary>
public enum RecoveryCase
{
    /// <summary>f cores accuse all others all the time.</summary>
    Accusers,

    /// <summary>f cores lie for three rounds, also after each of their renewals.</summary>
    Liar,

    /// <summary>An intruder takes f more cores in each window of vulnerability, and keeps their keys.</summary>
    MobileIntruder,

    /// <summary>Wardens crash after each step, and an administrator ends epochs in between.</summary>
    CrashingWardens,

    /// <summary>One warden never asks, submits its keys only after the deadline, or never reports.</summary>
    FaultyWarden,

    /// <summary>A core never sends its proposals.</summary>
    FailingLeader,

    /// <summary>A core reports another state.</summary>
    DifferentState,

    /// <summary>A core is down until it is renewed.</summary>
    SilentCore,

    /// <summary>As <see cref="MobileIntruder"/>, but the wardens do nothing.</summary>
    NoRenewal,

    /// <summary>As <see cref="MobileIntruder"/>, but four times as fast.</summary>
    FastIntruder,
}

/// <summary>Draws the runs of <see cref="Scenario.Recovery"/>.</summary>
internal static class RecoveryPlan
{
    public static RecoverySchedule Schedule(int cores) => new(TimeSpan.FromSeconds(6 * cores), TimeSpan.FromSeconds(4));

    public static bool HasIntruder(this RecoveryCase attack) => attack is RecoveryCase.MobileIntruder or >= RecoveryCase.NoRenewal;

    public static int Rounds(this RecoveryCase attack) => attack == RecoveryCase.Liar || attack.HasIntruder() ? 3 : 1;

    public static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var attack = settings.Recovery ?? (RecoveryCase)(settings.Seed % (ulong)RecoveryCase.NoRenewal);
        var quorums = Quorums.For(settings.Replicas, (settings.Replicas - 3) / 3, 1);
        var byzantine = attack is RecoveryCase.Accusers or RecoveryCase.Liar ? quorums.Faults : 0;
        var plan = RunPlan.DrawBatches(Scenario.Random, settings with { Byzantine = byzantine }, quorums, prng);
        return plan with
        {
            Scenario = Scenario.Recovery,
            Recovery = attack,
            HasOutputs = true,
            Faults = attack is RecoveryCase.Liar or RecoveryCase.CrashingWardens ? plan.Faults & FaultKinds.Reset : FaultKinds.None,
            More = plan.More & NodeFaults.SlowNodes,
            // The intruder leaves no evidence at other cores, so only the schedule removes it.
            Tactics = attack == RecoveryCase.Liar ? (plan.Tactics & ~Tactics.Split) | Tactics.ForgeItems | Tactics.ChangeVotes
                : attack.HasIntruder() ? Tactics.ForgeItems : Tactics.None,
            LossBudget = 0,
            CorrectEdges = 1,
            ByzantineEdges = 0,
            LinesPerEdge = attack == RecoveryCase.FailingLeader ? 100 : 40 * attack.Rounds(),
            PaddingBytes = 64,
            FaultyPeriod = attack.Rounds() * Schedule(settings.Replicas).Every.Ticks * 100,
            MeanPause = VirtualTime.Second,
            Constants = plan.Constants with { DigestMemory = 4_096, CheckpointInterval = 16 },
            JournalLimit = 64 * 1024 * 1024,
        };
    }
}
