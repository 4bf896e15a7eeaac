namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in the total order, each killed by a named test of Reb.Protocol.Tests with its arguments.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class OrderMutants
{
    private const string Order = "src/Reb.Protocol/Order";
    private const string Faults = "Faults_delay_the_order_and_never_split_it 4";
    private const string Decided = "What_one_replica_has_decided_is_what_all_decide";
    private const string Restart = "A_restart_frees_no_replica_from_its_votes";

    internal static readonly Mutant[] Mutants =
    [
        new("COMMIT before a quorum prepared (T3)", $"{Order}/TotalOrder.cs",
            Find: "if (votes.Length < _quorums.Intersecting) return false;",
            Replace: "if (votes.Length < _quorums.Intersecting - 1) return false;",
            Replicas: 4, KilledBy: Faults),
        new("A decision without a quorum (T3)", $"{Order}/TotalOrder.cs",
            Find: "if (votes.Length < _quorums.Intersecting || Find",
            Replace: "if (votes.Length < _quorums.Intersecting - 1 || Find",
            Replicas: 4, KilledBy: Faults),
        new("Two PREPARE in one view (T3)", $"{Order}/TotalOrder.cs",
            Find: "if (_proposal is null || !MayVote || _prepares[_self.Index]?.At.View >= _view) return false;",
            Replace: "if (_proposal is null || !MayVote || _prepares[_self.Index]?.Digest == _proposal.Value.Digest) return false;",
            Replicas: 4, KilledBy: Restart),
        new("A certificate is forgotten at a restart (T4)", $"{Order}/TotalOrder.Restore.cs",
            Find: "_certificate = certificate ?? _certificate;",
            Replace: "_certificate = null;",
            Replicas: 4, KilledBy: $"{Decided} False False True",
            Also:
            [
                new($"{Order}/TotalOrder.Restore.cs",
                    Find: "if (certificate?.View > _certificate?.View || _certificate is null) _certificate = certificate;",
                    Replace: "_certificate = null;"),
            ]),
        new("A restart leads back to a lower view (T4)", $"{Order}/TotalOrder.Restore.cs",
            Find: "_view = Math.Max(_view, change.At.View);",
            Replace: "_view = Math.Max(_view, 0);",
            Replicas: 4, KilledBy: Faults),
        new("A leader may pass over the newest certificate (T4)", $"{Order}/OrderRules.cs",
            Find: "if (NewestOf(proposal.Changes) is not { } newest) "
                + "return proposal.Certificate is null && proposal.Value.At == proposal.At;",
            Replace: "if (proposal.Certificate is null) return proposal.Value.At == proposal.At;\n"
                + "        var newest = NewestOf(proposal.Changes)!.Value;",
            Replicas: 4, KilledBy: $"{Decided} True False False"),
        new("One CHANGE is enough for a leader (T4)", $"{Order}/OrderRules.cs",
            Find: "return voters.Count >= quorums.Intersecting;",
            Replace: "return voters.Count >= 1;",
            Replicas: 4, KilledBy: $"{Decided} True True False"),
        new("A tip that one replica names is ordered (T2)", $"{Order}/AgreedOrder.cs",
            Find: "tips.Add(incarnation, seqs[^_quorums.OneCorrect]);",
            Replace: "tips.Add(incarnation, seqs[^1]);",
            Replicas: 4, KilledBy: Faults),
        new("A batch that is not here is handed on (T8)", $"{Order}/TotalOrder.Reports.cs",
            Find: "if (next > _delivered.GetValueOrDefault(range.Incarnation)) return false;",
            Replace: "if (next > _delivered.GetValueOrDefault(range.Incarnation)) "
                + "{ progress = new(progress.Cut, progress.Range + 1, 0); continue; }",
            Replicas: 4, KilledBy: Faults),
        new("Who is behind never asks (T7)", $"{Order}/TotalOrder.Reports.cs",
            Find: "effects.SendPosition(_asked, Agreed.Height + 1);",
            Replace: "",
            Replicas: 4, KilledBy: Faults),
    ];

    private static readonly NamedTests Tests = new("Order.TotalOrderTests", "tests/Reb.Protocol.Tests/Order");

    public static TheoryData<string> Names => [.. Mutants.Select(mutant => mutant.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_test_that_a_mutant_names_fails(string name) => Tests.Check(Mutants.Single(listed => listed.Name == name));
}
