using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.Loader;
using Microsoft.CodeAnalysis.CSharp;

namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in the hosts that the simulated domain shows too seldom, each killed by a named test of Reb.Tests.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class HostTestMutants
{
    private const string Tests = "tests/Reb.Tests/Kernel";

    internal static readonly Mutant[] Mutants =
    [
        new("The proofs of a start are forgotten (R13)", "src/Reb/Protocols/Start/StartProtocol.cs",
            Find: "mark.Counter <= proofs[1].Mark.Counter) return;",
            Replace: "mark.Counter < proofs[1].Mark.Counter) return;",
            Replicas: 4, KilledBy: "ReplicaRestartTests.A_replica_wiped_again_and_again_still_gets_proofs_of_its_first_start"),
        new("A page of deliveries is written before its payloads are durable where they stand (R11)",
            "src/Reb/Protocols/Broadcast/PayloadStore.cs",
            Find: "            if (IsDurable(entries, last)) bytes",
            Replace: "            if (IsDurable(entries, last) || last > 0) bytes",
            Replicas: 4, KilledBy: "DeliveredPagesTests.A_page_waits_for_a_batch_that_a_snapshot_has_moved"),
        new("A page of deliveries names what retention has dropped (R11)", "src/Reb/Protocols/Broadcast/DeliveredPages.cs",
            Find: "batch.Address.FileIndex != 0 && batch.Address.FileIndex >= journal.OldestFile;",
            Replace: "batch.Address.FileIndex != 0;",
            Replicas: 4,
            KilledBy: "DeliveredPagesTests.Of_a_page_whose_batches_stand_in_several_files_only_those_go_whose_file_goes"),
        new("A changed shard is used (O7)", "src/Reb/Kernel/ReplicaKernel.cs",
            Find: "        if (Digest.Of(envelope.Body) != envelope.BodyHash) return false;\n",
            Replace: "",
            Replicas: 4, KilledBy: "ShardIntakeTests.A_shard_that_was_changed_on_its_path_is_dropped_and_the_others_rebuild_the_batch"),
        new("The last cut of an epoch goes with its old file", "src/Reb/Protocols/Order/OrderProtocol.Journal.cs",
            Find: "if (Core.Agreed.HasEnded && ",
            Replace: "if (Core.Agreed.HasEnded && Core.Agreed.Height == 0 && ",
            Replicas: 4, KilledBy: "EpochEndTests.The_cut_that_ends_an_epoch_outlasts_the_retention_of_the_journal"),
        new("Checkpoints ignore the size of the state (T11)", "src/Reb/Protocols/Order/OrderCheckpoints.cs",
            Find: " && state.CheckpointDebt == 0",
            Replace: "",
            Replicas: 4, KilledBy: "LargeStateTests.Checkpoints_follow_the_bytes_and_are_equal_also_after_a_restart"),
        new("A state refers to a file that retention deletes", "src/Reb/Kernel/Journal.cs",
            Find: "address.FileIndex > _movedUpTo && ",
            Replace: "",
            Replicas: 4, KilledBy: "LargeStateTests.Shared_state_outlasts_retention"),
        new("A snapshot calls for the next", "src/Reb/Kernel/Journal.cs",
            Find: "(!_log.NeedsRoll || _bytesSinceSnapshot < SegmentBytes / 2)",
            Replace: "(!_log.NeedsRoll || _bytesSinceSnapshot == 0)",
            Replicas: 4, KilledBy: "ReplicaSnapshotTests.A_snapshot_that_fills_a_segment_does_not_call_for_the_next"),
        new("A replica whose disk fails tells it only when the disk works", "src/Reb/Kernel/ReplicaKernel.cs",
            Find: "=> Parts.Links.TrySend(_domain.NodeOf(to), frame);",
            Replace: "=> _outbox.Add(_domain.NodeOf(to), frame);",
            Replicas: 4, KilledBy: "VoterProtocolTests.A_replica_whose_disk_no_longer_writes_can_still_say_so"),
        new("A start is answered without the mark (R16)", "src/Reb/Protocols/Start/StartProtocol.cs",
            Find: "_marks?.Respond(to);",
            Replace: "",
            Replicas: 4, KilledBy: "JournalMarkTests.A_reverted_replica_knows_before_its_start_is_settled_and_after_further_starts"),
        new("A new link brings no mark (R16)", "src/Reb/Protocols/Start/StartProtocol.cs",
            Find: "_marks?.Respond(peer);",
            Replace: "",
            Replicas: 4, KilledBy: "JournalMarkTests.A_replica_that_resumes_with_its_memory_is_stopped_when_a_link_comes_up"),
        new("A forged mark counts (R16)", "src/Reb/Protocols/Start/MarkExchange.cs",
            Find: "isOwn ? Verdict.Accepted : Verdict.BadSignature",
            Replace: "Verdict.Accepted",
            Replicas: 4, KilledBy: "JournalMarkTests.A_forged_or_foreign_mark_is_rejected_and_counted"),
        new("A mark is sent before it is durable (R16)", "src/Reb/Protocols/Start/MarkExchange.cs",
            Find: "_kernel.Send(peer, frame);",
            Replace: "_kernel.SendAtOnce(peer, frame);",
            Replicas: 4, KilledBy: "JournalMarkTests.A_power_cut_that_tears_an_unsynced_mark_is_no_loss"),
        new("A mark advances before it was returned (R17)", "src/Reb/Protocols/Start/RollbackProtocol.cs",
            Find: "keeper.HasMark && !keeper.HasReturned",
            Replace: "keeper.HasMark && !keeper.HasReturned && _head <= keeper.Mark.Position",
            Replicas: 4, KilledBy: "RollbackTests.A_late_proof_stops_them_although_they_have_got_further_than_before"),
        new("A mark that an edge forged counts (R17)", "src/Reb/Protocols/Start/RollbackProtocol.cs",
            Find: "return Verdict.BadSignature;",
            Replace: "_verdicts.Count(Verdict.BadSignature);",
            Replicas: 4, KilledBy: "RollbackTests.An_edge_cannot_forge_a_mark"),
        new("A mark of another journal counts (R17)", "src/Reb/Protocols/Start/RollbackProtocol.cs",
            Find: "!mark.IsAfter(keeper.Mark)",
            Replace: "mark.Position <= keeper.Mark.Position",
            Replicas: 4, KilledBy: "RollbackTests.Marks_of_another_journal_prove_nothing"),
        new("The backlog of an unknown incarnation gets no STATUS (R9)", "src/Reb/Protocols/Broadcast/BroadcastProtocol.cs",
            Find: "!Core.Knows(incarnation)",
            Replace: "newest == 0",
            Replicas: 4, KilledBy: "RollbackTests.A_stream_continues_although_the_replicas_have_forgotten_all_of_it"),
        new("A repair ignores a checkpoint of the same cut (T21)", "src/Reb/Protocols/Order/CheckpointTransfer.cs",
            Find: "agreed.Height >= _repairFrom",
            Replace: "agreed.Height > _repairFrom + 1_000",
            Replicas: 4, KilledBy: "DivergenceTests.In_an_idle_domain_it_raises_one_alarm_and_stays_repaired_after_a_restart"),
        new("A busy domain compares no states (T20)", "src/Reb/Protocols/Order/DivergenceProtocol.cs",
            Find: "_order.CutApplied += OnCut;",
            Replace: "_order.CutApplied -= OnCut;",
            Replicas: 4, KilledBy: "DivergenceTests.In_a_domain_that_never_rests_it_is_repaired_too"),
        new("A state that f cores have is attested (T20)", "src/Reb.Protocol/Order/StateComparison.cs",
            Find: "if (sizes[0] < quorums.OneCorrect) return false;",
            Replace: "",
            Replicas: 4, KilledBy: "DivergenceTests.One_liar_neither_starts_a_repair_nor_accuses_a_correct_core"),
        new("An absent core ends a split (T21)", "src/Reb.Protocol/Order/StateComparison.cs",
            Find: " || (IsSplit && !_isConclusive)",
            Replace: "",
            Replicas: 4, KilledBy: "DivergenceTests.Two_attested_states_wait_for_an_operator_also_while_a_core_is_stopped"),
        new("A repair does not wait for a second state (T21)", "src/Reb.Protocol/Order/StateComparison.cs",
            Find: "_isConclusive ? since : since.PlusMilliseconds(GraceMs)",
            Replace: "since",
            Replicas: 4, KilledBy: "DivergenceTests.Two_attested_states_wait_for_an_operator_also_while_a_core_is_stopped"),
        new("A withdrawal is forgotten at a restart (T21)", "src/Reb/Protocols/Transfer/CheckpointStore.cs",
            Find: "journal.Append((byte)TransferRecord.Withdrawn, TransferRecords.Withdrawn(incarnation));",
            Replace: "",
            Replicas: 4, KilledBy: "DivergenceTests.A_checkpoint_of_the_wrong_state_stays_withdrawn_after_a_restart"),
        new("Every comparison raises an alarm (T20)", "src/Reb/Protocols/Order/DivergenceProtocol.cs",
            Find: "if (!isRecent) _statements",
            Replace: "_statements",
            Replicas: 4, KilledBy: "DivergenceTests.A_second_repair_and_a_second_alarm_wait"),
        new("A replica that lost its votes counts as a voter (R13, T12)", "src/Reb/Protocols/Voters/VoterProtocol.cs",
            Find: "        if (_start.EchoForbidden) return VoterState.VotesLost;\n",
            Replace: "",
            Replicas: 4, KilledBy: "VoterProtocolTests.One_lost_disk_is_a_warning_and_two_end_the_agreement"),
        new("The replicas do not tell an edge that they cannot agree", "src/Reb/Protocols/Voters/VoterProtocol.cs",
            Find: "_broadcast.TellSources(_health.Error is null);",
            Replace: "",
            Replicas: 4,
            KilledBy: "VoterProtocolTests.An_edge_without_new_events_says_within_five_seconds_that_nothing_can_be_agreed_on"),
        new("What an epoch delivered and did not order is read as the batch (T13)", "src/Reb/Protocols/Epochs/PastEpochs.cs",
            Find: "seq <= OrderedIn(i)?.GetValueOrDefault(incarnation) && ",
            Replace: "",
            Replicas: 4, KilledBy: "PastEpochsTests.What_an_epoch_delivered_and_did_not_order_is_not_read"),
        new("A payload that an equivocating source showed counts as the decided one (R4)",
            "src/Reb/Protocols/Broadcast/PayloadStore.cs",
            Find: "First(incarnation, seq)?.IsDelivered != false",
            Replace: "seq > 0",
            Replicas: 4, KilledBy: "InitialIntakeTests.A_payload_that_is_held_and_not_delivered_is_not_read_as_the_batch"),
    ];

    private static readonly Lazy<Assembly> Control = new(() => Load(Sources, "control"));
    private static readonly ConcurrentDictionary<string, Exception?> Controls = new();

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    /// <summary>Gets the hosts and their tests, as one assembly.</summary>
    private static CSharpCompilation Sources => MutantCompiler.Of(
        "src/Reb", Tests, "tests/Domain.Tests/MadeDomain.cs", "tests/Domain.Tests/TestDomain.cs", "tests/Storage.Tests/MemoryDisk.cs",
        "tests/Domain.Tests/Approvals/SharedDomain.cs", "tests/Support", "src/Reb.Protocol/Order/StateComparison.cs");

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        Assert.Null(Controls.GetOrAdd(mutant.KilledBy, test => Failure(Control.Value, test))); // Compiled the same way, without the patch.
        Assert.NotNull(Failure(Load(MutantCompiler.Patched(mutant, Sources), name), mutant.KilledBy));
    }

    private static Assembly Load(CSharpCompilation sources, string name) =>
        new AssemblyLoadContext(name).LoadFromStream(new MemoryStream(MutantCompiler.Emit(sources, name)));

    /// <summary>Runs a test; returns how it fails, or null.</summary>
    private static Exception? Failure(Assembly assembly, string test)
    {
        var (type, method) = (test.Split('.')[0], test.Split('.')[1]);
        var tests = assembly.GetType($"Massif.Reb.Tests.Kernel.{type}", throwOnError: true)!;
        var instance = Activator.CreateInstance(tests)!;
        using var owned = instance as IDisposable;
        var run = tests.GetMethod(method)!.CreateDelegate<Action>(instance);
        return Record.Exception(run);
    }
}
