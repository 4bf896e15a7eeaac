namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in the choice of paths, in coding and in encryption (O1 to O10).</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class PathMutants
{
    private const string Chooser = "src/Reb.Protocol/Paths/PathChooser.cs";
    private const string Destination = "src/Reb.Protocol/Paths/Destination.cs";
    private const string Assembler = "src/Reb.Protocol/Coding/ShardAssembler.cs";
    private const string Paths = "Paths";

    internal static readonly Mutant[] OfSimulation =
    [
        new("Batches get no receipt (O1)", "src/Reb/Kernel/ReplicaKernel.cs",
            Find: "is EnvelopeContent.Initial or EnvelopeContent.Shard or EnvelopeContent.PathProbe)",
            Replace: "is EnvelopeContent.PathProbe)",
            Replicas: 4, KilledBy: "NoFalseBlame", Seeds: 20, Scenario: Paths),
        new("Only probes are measured (O1)", "src/Reb/Source/PathSender.cs",
            Find: "if (_chooser is null || seq is null) return;",
            Replace: "if (_chooser is null || seq != 0) return;",
            Replicas: 4, KilledBy: "FaultIsReported|Deadline", Seeds: 60, Scenario: Paths),
        new("An edge has only t paths (O2)", "src/Reb/Overlay/OverlayPaths.cs",
            Find: "Math.Min(needed, ReplayGuard.MaxPaths)",
            Replace: "domain.PathFaults",
            Replicas: 4, KilledBy: "UplinkBytes|Deadline", Seeds: 20, Scenario: Paths),
        new("The direct path counts as one frame (O3)", Chooser,
            Find: "(_network.IsRelayed(path) ? 1 : _quorums.Replicas)",
            Replace: "1",
            Replicas: 4, KilledBy: "UplinkBytes", Seeds: 20, Scenario: Paths),
        new("Neither an overdue receipt nor a repetition takes other paths (O4)", Chooser,
            Find: "((destination.UsesAllPaths || attempt > 1) && isWorthIt)",
            Replace: "(destination.Path is null && isWorthIt)",
            Replicas: 4, KilledBy: "Deadline", Seeds: 40, Scenario: Paths),
        new("An edge is calm again at once (O5)", Destination,
            Find: "(null, null, Plus(now, _hold));",
            Replace: "(null, null, now);",
            Replicas: 4, KilledBy: "StaysParanoid", Seeds: 40, Scenario: Paths),
        new("A coded channel sends copies (O7)", "src/Reb/Source/PathSender.cs",
            Find: "new(effect.To.Bits & ~coded.Bits)",
            Replace: "effect.To",
            Replicas: 4, KilledBy: "UplinkBytes", Seeds: 20, Scenario: Paths),
        new("Envelopes are not encrypted (O9)", "src/Reb/Overlay/EnvelopeSender.cs",
            Find: "_paths.AreEncrypted && !route.IsEmpty",
            Replace: "_paths.AreEncrypted && route.Length > 1",
            Replicas: 4, KilledBy: "Confidentiality", Seeds: 20, Scenario: Paths),
        new("Receipts are not encrypted (O9)", "src/Reb/Overlay/ReceiptSender.cs",
            Find: "SealedEnvelope.Build",
            Replace: "Envelope.Build",
            Replicas: 4, KilledBy: "Confidentiality", Seeds: 20, Scenario: Paths),
    ];

    internal static readonly Mutant[] OfChoice =
    [
        new("A path is usable whatever the deadline (O3)", Destination,
            Find: " && (!Paths[path].IsMeasured || Paths[path].Floor < TimeFor(path));",
            Replace: ";",
            Replicas: 4, KilledBy: "A_deadline_without_time_for_a_retry_keeps_all_paths_in_use"),
        new("The slowest path limits the others (O3)", Destination,
            Find: "Math.Min(count, Paths.Length / 2)",
            Replace: "count",
            Replicas: 4, KilledBy: "A_slow_relay_that_is_not_in_use_changes_no_mode"),
        new("An overdue batch is not sent again (O4)", Chooser,
            Find: "else _network.Resend(seq, path, to);",
            Replace: "",
            Replicas: 4, KilledBy: "A_relay_that_drops_batches_delays_none_by_500_ms_and_is_replaced true"),
        new("A pause of all paths makes the edge paranoid (O4)", Destination,
            Find: "Plus(suspicion.Since, SilentAfter)",
            Replace: "Plus(suspicion.Since, Lead)",
            Replicas: 4, KilledBy: "A_pause_of_all_paths_changes_no_mode"),
        new("A relapse does not double the time (O5)", Destination,
            Find: "Math.Min(2 * _hold, HoldMax)",
            Replace: "_hold",
            Replicas: 4, KilledBy: "A_relapse_doubles_the_time_until_calm"),
        new("Time alone makes an edge calm (O5)", Destination,
            Find: "Paths[path].Clean >= CleanNeeded)) return;",
            Replace: "Paths[path].Clean >= 0)) return;",
            Replicas: 4, KilledBy: "An_edge_stays_paranoid_while_every_path_loses_envelopes"),
        new("A blamed path is chosen again (O5)", Destination,
            Find: "!(now < Paths[path].BlamedUntil) && ",
            Replace: "",
            Replicas: 4, KilledBy: "A_relay_that_drops_batches_delays_none_by_500_ms_and_is_replaced true"),
        new("f replicas can cause traffic on a metered path (O6)", Chooser,
            Find: "failing > _quorums.Faults",
            Replace: "failing >= _quorums.Faults",
            Replicas: 4, KilledBy: "Only_more_than_f_silent_replicas_cause_batches_on_a_metered_path 1 false"),
        new("A queue causes copies (O10)", Destination,
            Find: "used.HasQueue ? silentAt : ",
            Replace: "",
            Replicas: 4, KilledBy: "A_backlog_on_a_slow_uplink_drains_without_copies_or_blame"),
        new("An edge stays on a relay that throttles it (O10)", Chooser,
            Find: "isSlow[path] || ",
            Replace: "",
            Replicas: 4, KilledBy: "A_relay_that_throttles_a_busy_edge_is_left_within_the_deadline"),
        new("Urgent batches wait behind a queue of bulk batches (O10)", Chooser,
            Find: " || _network.IsBusy(path)",
            Replace: "",
            Replicas: 4, KilledBy: "Urgent_batches_take_another_relay_while_bulk_batches_queue 80000 2"),
        new("An edge stays on a relay that is always just in time (O10)", Destination,
            Find: "_narrowEscapes.Count >= NarrowEscapesMax",
            Replace: "_narrowEscapes.Count < 0",
            Replicas: 4, KilledBy: "A_relay_that_is_always_just_in_time_is_left"),
    ];

    internal static readonly Mutant[] OfCoding =
    [
        new("A shard counts twice (O7)", Assembler,
            Find: " || shards.Exists(known => known.Index == index)",
            Replace: "",
            Replicas: 4, KilledBy: "Invalid_shards_get_a_verdict_and_do_not_spoil_their_message"),
        new("The memory for shards has no limit (O7)", Assembler,
            Find: "Bytes > bytesMax || ",
            Replace: "bytesMax < 0 || ",
            Replicas: 4, KilledBy: "Incomplete_messages_beyond_the_memory_are_dropped_and_counted"),
        new("All parity shards are the XOR (O8)", "src/Reb.Protocol/Coding/ErasureCoder.cs",
            Find: "total == needed + 1",
            Replace: "total > needed",
            Replicas: 4, KilledBy: "Any_t_plus_1_of_2t_plus_1_shards_rebuild_the_message 2"),
    ];

    private static readonly NamedTests Choice = new("Paths.PathChooserTests", "tests/Reb.Protocol.Tests");
    private static readonly NamedTests Coding = new("Paths.CodingTests", "tests/Reb.Protocol.Tests");

    public static TheoryData<string> Simulated => [.. OfSimulation.Select(mutant => mutant.Name)];

    public static TheoryData<string> Named => [.. OfChoice.Concat(OfCoding).Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Simulated))]
    public Task The_simulation_reports_the_property_that_a_mutant_names(string name) =>
        Killing.CheckAsync(OfSimulation.Single(mutant => mutant.Name == name));

    [Theory]
    [MemberData(nameof(Named))]
    public void The_test_that_a_mutant_names_fails(string name)
    {
        var mutant = OfChoice.Concat(OfCoding).Single(listed => listed.Name == name);
        (OfChoice.Contains(mutant) ? Choice : Coding).Check(mutant);
    }
}
