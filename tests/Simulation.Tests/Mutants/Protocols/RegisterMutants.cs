namespace Massif.Simulation.Tests.Mutants;

/// <summary>Defects in quorum registers (Q1 to Q11), each killed by a named test.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class RegisterMutants
{
    private const string Operations = "src/Reb.Protocol/Registers/RegisterOperations.cs";
    private const string Responses = "src/Reb.Protocol/Registers/RegisterResponses.cs";
    private const string Replica = "src/Reb.Protocol/Registers/RegisterReplica.cs";
    private const string Copy = "src/Reb.Protocol/Registers/RegisterCopy.cs";
    private const string Store = "src/Reb.Protocol/Registers/RegisterStore.cs";
    private const string Signed = "src/Reb.Protocol/Registers/SignedRegister.cs";
    private const string Adapter = "src/Reb/Registers/RegisterProtocol.cs";
    private const string Log = "src/Reb/Registers/RegisterLog.cs";
    private const string Histories = "Histories_are_linearizable 4 200";
    private const string Former = "A_value_of_a_former_gateway_is_read_although_a_liar_hides_it";
    private const string Bounded = "Operations_are_bounded_retransmitted_and_time_out";
    private const string Kept = "A_value_is_kept_as_long_as_those_it_replaced_and_at_most_32_days";

    internal static readonly Mutant[] Mutants =
    [
        new("The signature does not cover the generation (Q1)", Signed,
            Find: "content, value.Stamp.Generation",
            Replace: "content, 0",
            Replicas: 4, KilledBy: Histories),
        new("A replica stores unsigned values (Q1)", Replica,
            Find: " || !effects.Verify(value)",
            Replace: "",
            Replicas: 4, KilledBy: "A_replica_stores_only_what_the_sender_signed"),
        new("A lower value replaces a higher one (Q2)", Replica,
            Find: "if (!value.IsAfter(held))",
            Replace: "if (value == held)",
            Replicas: 4, KilledBy: Histories),
        new("A replica does not persist (Q2)", Replica,
            Find: "effects.Persist(store.Put(value, wall));",
            Replace: "store.Put(value, wall);",
            Replicas: 4, KilledBy: Histories),
        new("f + 1 acknowledgments complete a write (Q3)", Operations,
            Find: "acknowledged >= quorums.Intersecting",
            Replace: "acknowledged >= quorums.OneCorrect",
            Replicas: 4, KilledBy: Histories),
        new("A repeated response counts twice (Q3)", Responses,
            Find: "if (From.Contains(from)) return false;",
            Replace: "",
            Replicas: 4, KilledBy: Histories),
        new("A reader believes any value (Q4)", Responses,
            Find: "var isValid = effects.Verify(value);",
            Replace: "var isValid = true;",
            Replicas: 4, KilledBy: Histories),
        new("A reader accepts the value of another register (Q4)", Operations,
            Find: "value.Key != operation.Key",
            Replace: "false",
            Replicas: 4, KilledBy: Histories),
        new("A reader does not write back (Q5)", Operations,
            Find: "responses.Holding(highest) >= quorums.Intersecting",
            Replace: "true",
            Replicas: 4, KilledBy: Histories),
        new("A higher value acknowledges a write-back (Q5)", Operations,
            Find: "if (responses.HighestAbove(value)",
            Replace: "if (!operation.IsRead && responses.HighestAbove(value)",
            Replicas: 4, KilledBy: Histories,
            Also: [new(Operations, " && responses.From.Count == quorums.Replicas", "")]),
        new("A fenced write succeeds (Q6)", Operations,
            Find: "RegisterOutcome.Superseded",
            Replace: "RegisterOutcome.Done",
            Replicas: 4, KilledBy: Histories),
        new("A write is superseded without proof (Q6)", Responses,
            Find: "&& IsAuthentic(value)",
            Replace: "&& (floor is not null || IsAuthentic(value))",
            Replicas: 4, KilledBy: Histories),
        new("f identical responses are authentic (Q7)", Responses,
            Find: ">= quorums.OneCorrect",
            Replace: ">= quorums.Faults",
            Replicas: 7, KilledBy: "Histories_are_linearizable 7 60"),
        new("A reader passes over a value that it cannot verify (Q7)", Operations,
            Find: "responses.NotAbove(highest) < quorums.Intersecting",
            Replace: "false",
            Replicas: 4, KilledBy: Former),
        new("Requests are sent once (Q8)", Operations,
            Find: " || _now >= operation.Retransmit",
            Replace: "",
            Replicas: 4, KilledBy: Bounded),
        new("Operations never time out (Q8)", Operations,
            Find: " || now >= operation.Timeout",
            Replace: "",
            Replicas: 4, KilledBy: Bounded),
        new("A new replica responds before it has copied (Q9)", Replica,
            Find: "if (!IsReady) return Drop(RegisterError.NotReady);",
            Replace: "",
            Replicas: 4, KilledBy: Histories),
        new("A new replica copies forged values (Q9)", Copy,
            Find: " && _effects.Verify(value)",
            Replace: "",
            Replicas: 4, KilledBy: Histories),
        new("Replicas that are copying count toward a quorum (Q9)", Copy,
            Find: "if (source.IsReady) ",
            Replace: "",
            Replicas: 4, KilledBy: "A_copy_needs_a_quorum_of_ready_replicas_or_all"),
        new("A value is deleted before those it replaced (Q10)", Store,
            Find: "Math.Min(expires,",
            Replace: "Math.Min(value.Value.Expires,",
            Replicas: 4, KilledBy: Kept),
        new("A gateway can fill the whole store (Q11)", Replica,
            Find: "store.Capacity / gateways",
            Replace: "store.Capacity",
            Replicas: 4, KilledBy: "A_gateway_fills_only_its_share"),
        new("Signature checks are free (Q11)", Replica,
            Find: "SignaturesPerSecond, 1, now",
            Replace: "SignaturesPerSecond, 0, now",
            Replicas: 4, KilledBy: "A_flooding_gateway_causes_a_bounded_number_of_signature_checks"),
        new("A response does not wait for the disk (Q2)", Adapter,
            Find: "_kernel.SendLowPriority(from,",
            Replace: "_kernel.Parts.Links.TrySend(from,",
            Replicas: 4, KilledBy: "Only_durable_values_are_acknowledged_or_read"),
        new("Compaction drops live values (Q2)", Log,
            Find: "entry.File < file",
            Replace: "false",
            Replicas: 4, KilledBy: "The_log_is_compacted_and_expired_values_leave_it"),
        new("A replaced core does not copy (Q9)", Adapter,
            Find: "_membership.Since == 1 ?",
            Replace: "true ?",
            Replicas: 4, KilledBy: "Values_survive_the_replacement_of_every_node"),
        new("A core that lost its disk does not copy (Q9)", Adapter,
            Find: "_log.Append(default(RegisterMembership));",
            Replace: "",
            Replicas: 4, KilledBy: "A_core_with_a_lost_or_damaged_disk_copies_again True"),
    ];

    private static readonly NamedTests RuleTests = new("Registers.RegisterTests", "tests/Reb.Protocol.Tests/Registers");
    private static readonly NamedTests AdapterTests = new("Registers.RegisterAdapterTests", "tests/Reb.Tests/Registers", "Reb");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_mutant_is_killed(string name)
    {
        var mutant = Mutants.Single(listed => listed.Name == name);
        (mutant.Project == "src/Reb" ? AdapterTests : RuleTests).Check(mutant);
    }
}
