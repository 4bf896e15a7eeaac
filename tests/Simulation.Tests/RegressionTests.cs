using Massif.Reb.Links;
using Massif.Reb.Wire;
using Massif.Storage;

namespace Massif.Simulation.Tests;

/// <summary>Runs that reach a defect that was once found. The others are the seeds in <c>tests/Mutants/Regressions.yaml</c>.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class RegressionTests
{
    /// <summary>How many of the following seeds are tried to find a replacement: several times what any of these needs.</summary>
    private const ulong SeedsToSearch = 200;

    private const string OnlyHere = "(none: this test has its own)";

    [Fact]
    public void An_output_leaves_out_nothing_that_a_core_has_behind_a_batch_without_selected_events() =>
        AssertReaches(Marks.AskedAtUnselectedBatch, GapsScenario.Definition, replicas: 4, seed: 140);

    [Fact]
    public void An_output_leaves_out_nothing_that_only_a_fetching_core_has() =>
        AssertReaches(Marks.AskedWhileFetching, GapsScenario.Definition, replicas: 4, seed: 5);

    [Fact]
    public void The_checker_knows_the_batches_that_only_a_stolen_machine_has_sent() =>
        AssertReaches(Marks.KnownOnlyFromThief, StolenEdgeScenario.Definition, replicas: 4, seed: 25);

    [Fact]
    public void No_delayed_frame_holds_up_a_link_for_minutes_after_the_faults_have_healed() =>
        AssertReaches(Marks.StalledLink, CalmLinesWith(world => new LongestDelays(world), seconds: 1), replicas: 4, seed: 0);

    [Fact]
    public void The_snapshots_that_the_simulation_requests_do_not_break_its_limit_of_written_bytes() =>
        AssertReaches(Marks.SnapshotWithheld, CalmLinesWith(world => new LostBatches(world), seconds: 60), replicas: 4, seed: 0);

    [Fact]
    public void A_core_starts_again_after_its_journal_has_turned_over_since_the_end_of_its_epoch()
    {
        var scenario = EpochsWith(world => new TurnOverAfterEnd(world));
        var outcome = scenario.Run(new(0, 4), null);
        Assert.False(outcome.Property == Runs.Crash, outcome.Detail); // The defect was a crash in the first turn after the start.
        AssertReaches(TurnOverAfterEnd.Mark, scenario, replicas: 4, seed: 0);
    }

    [Fact]
    public void A_start_cuts_the_torn_ends_of_all_logs_before_it_writes_the_index_of_a_past_journal() =>
        AssertReaches(TornLogsWithoutIndex.Mark, EpochsWith(world => new TornLogsWithoutIndex(world)), replicas: 4, seed: 0);

    /// <summary>The run that found it, whose streams were forked in order. <c>SeparateChannelTests</c> kills its mutants.</summary>
    [Fact]
    public void A_lost_object_of_the_shared_files_hides_nothing_of_a_channel_with_its_own()
    {
        var prng = new Prng(10_009);
        var outcome = ColdWorld.Run(new(10_009, 4), prng, fork: _ => new(prng.Next()), lines: null);
        if (outcome.Property == Runs.Crash) throw new InvalidOperationException(outcome.Detail);
        Assert.Null(outcome.Detail);
    }

    private static void AssertReaches(string mark, Scenario scenario, int replicas, ulong seed)
    {
        if (Runs.Passing(scenario, replicas, seed).Marks.Contains(mark)) return;
        var problem = $"Seed {seed} no longer reaches its defect: {mark}.";
        for (var other = seed + 1; other <= seed + SeedsToSearch; other++)
        {
            if (Runs.Passing(scenario, replicas, other).Marks.Contains(mark))
                Assert.Fail($"{problem} Seed {other} does; put that into this test.");
        }

        Assert.Fail($"{problem} Nor do the next {SeedsToSearch}. Change the scenario so that it gets there, and run this test again.");
    }

    private static void Restart(CoreProcess core)
    {
        if (Record.Exception(() => core.Start(20 * VirtualTime.Millisecond)) is { } error)
            throw new PropertyViolationException("Restarts", error.ToString());
    }

    private static Scenario CalmLinesWith(Func<DomainWorld, Driver> createDriver, int seconds)
    {
        return new(OnlyHere, "Lines with one fault.", Draw);

        RunPlan Draw(RunSettings settings, Prng prng) =>
            TimelyScenario.DrawWithoutFaults(settings, prng).WithMinutes().WithDriver("fault", (world, _) => createDriver(world)) with
            {
                FaultyPeriod = seconds * VirtualTime.Second,
            };
    }

    private static Scenario EpochsWith(Func<DomainWorld, Driver> createDriver)
    {
        return new(OnlyHere, "Epochs with small journals and one fault.", Draw);

        RunPlan Draw(RunSettings settings, Prng prng) =>
            Workloads.DrawBatches(settings with { Byzantine = 0 }, prng).WithEpochs(prng)
                .WithDriver("fault", (world, _) => createDriver(world)) with
            {
                Faults = FaultKinds.None,
                More = NodeFaults.Retention,
                CorrectEdges = 1,
                ByzantineEdges = 0,
                EpochChanges = 1,
                FaultyPeriod = 8 * VirtualTime.Second,
                JournalLimit = 200 * 1024,
            };
    }

    /// <summary>The first core is cut off at the end of the epoch, writes snapshots of twice its journal's size, and restarts.</summary>
    private sealed class TurnOverAfterEnd(DomainWorld world) : Driver
    {
        public const string Mark = "a core restarts in an epoch that has ended, and its journal has turned over since";

        private long? _writtenAtEnd;

        public override void OnTurnEnded(CoreProcess core)
        {
            if (core.Index != 0 || _writtenAtEnd is not null || !core.HasEndOfEpoch) return;
            _writtenAtEnd = core.Disk.AppendedBytes;
            world.Network.Stop(0);
            world.ScheduleTurn(VirtualTime.Millisecond, this);
        }

        public override void Next()
        {
            var core = world.Cores[0];
            if (core.Domain.Epoch > 1) return;
            if (core.Disk.AppendedBytes - _writtenAtEnd < 2 * world.Plan.JournalLimit)
            {
                core.RequestSnapshot();
                world.ScheduleTurn(5 * VirtualTime.Millisecond, this);
                return;
            }

            core.Kill(power: false);
            Restart(core);
            if (core.Domain.Epoch == 1) world.Trace.Mark(Mark);
        }
    }

    /// <summary>In the second epoch, a power cut leaves the first core with a torn log and without the indexes of its journals.</summary>
    private sealed class TornLogsWithoutIndex(DomainWorld world) : Driver
    {
        public const string Mark = "a start cuts the torn end of a log and writes the index of a past journal";

        public override void BeforeHealing()
        {
            var core = world.Cores[0];
            if (core is not { Alive: true, Domain.Epoch: 2, KeysSince: 1 }) return;
            core.Kill(power: true);
            foreach (var index in FilesOf(core, "index_journal")) core.Disk.Delete(index);

            // Only the log of the registers is opened after the past journals.
            RecordLog.Open(core.Disk, "registers").Append(kind: 1, new byte[] { 1, 2, 3 });
            core.Disk.SyncAll();
            var torn = FilesOf(core, "registers")[^1];
            core.Disk.Truncate(torn, core.Disk.LengthOf(torn) - 1);
            core.Disk.CutPower(); // The next process can read exactly what is durable.
            Restart(core);
            if (FilesOf(core, "index_journal").Count > 0) world.Trace.Mark(Mark);
        }

        private static List<string> FilesOf(CoreProcess core, string prefix) =>
            [.. core.Disk.Files.Where(file => file.StartsWith(prefix, StringComparison.Ordinal))];
    }

    /// <summary>Each frame to the first core has the longest tail, which is two minutes.</summary>
    private sealed class LongestDelays(DomainWorld world) : Driver
    {
        public override void Begin()
        {
            const long Delay = 30 * VirtualTime.Millisecond;
            for (var from = 1; from < world.Places; from++)
                world.Network.Behaviour(from, 0) = new() { DelayLow = Delay, DelayHigh = Delay, Tail = 1 };
        }
    }

    /// <summary>The first core learns the cuts but gets no batch, so it stays within a cut, where snapshots are requested.</summary>
    private sealed class LostBatches(DomainWorld world) : Driver
    {
        public override ReadOnlyMemory<byte>? Intercept(SimulatedNode from, SimulatedNode to, ReadOnlyMemory<byte> frame)
        {
            if (to.Index != 0 || world.HasHealed) return frame;
            var type = (FrameType)Frames.TypeOf(frame.Span);
            if (type is FrameType.Envelope or FrameType.Payload or FrameType.CheckpointOffer or FrameType.OrderCheckpointOffer) return null;
            return frame;
        }
    }
}
