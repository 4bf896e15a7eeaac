namespace Massif.Simulation.Tests.Mutants;

/// <summary>Mistakes in the change of members and keys (T13 in docs/internals/protocols/order.md).</summary>
public static class EpochMutantList
{
    private const string Epochs = nameof(Scenario.Epochs);
    private const string Votes = "src/Domain/Changes/DescriptionVotes.cs";

    public static IReadOnlyList<Mutant> Epoch { get; } =
    [
        new("A batch is released before it is ordered (T13)", "src/Reb.Protocol/Broadcast/Announcer.cs",
            Find: "Math.Min(window.Confirmed, window.Ordered)",
            Replace: "window.Confirmed",
            Replicas: 4, KilledBy: "NoLoss", From: 1, Scenario: Epochs),
        new("The signatures of the end of an epoch are not checked (T13)", Votes,
            Find: "if (_verifier.Verify(node.Index, statement, end.Signature.Span)) cores",
            Replace: "cores",
            Replicas: 4, KilledBy: "Crash|Progress", From: 21, Scenario: Epochs),
        new("A description that one core shows is believed (T13)", Votes,
            Find: "showing >= present.Quorums.OneCorrect",
            Replace: "showing >= 1",
            Replicas: 4, KilledBy: "Crash|Progress", From: 21, Scenario: Epochs),
        new("The next epoch begins before 2f + 1 replicas have the end (T13)", "src/Reb/Protocols/Order/EpochBoundary.cs",
            Find: "if (_shown is null && Ends().Count < _domain.Quorums.CorrectMajority) return;",
            Replace: "",
            Replicas: 4, KilledBy: "Progress", From: 36, Scenario: Epochs),
        new("Incarnations begin a new epoch from their first batch (T13)", "src/Reb/Protocols/Order/EpochBoundary.cs",
            Find: "new(tip.Incarnation, tip.Seq, agreed.Chain, ByInitial: false)",
            Replace: "new(tip.Incarnation, 0, agreed.Chain, ByInitial: false)",
            Replicas: 4, KilledBy: "Progress|HoldsWhatItSays", From: 1, Scenario: Epochs),
        new("Earlier rules that a leader proposes again hold again (T13)", "src/Replicated/Decisions/DecisionDispatcher.cs",
            Find: "context.Decision.Kind == DecisionKind.Domain ? null : _replays.Check(context, handler);",
            Replace: "context.Decision.Kind == DecisionKind.Domain ? null : ReceiptLog.CheckAge(context, null);",
            Replicas: 4, KilledBy: "OldDecision", From: 1, Scenario: nameof(Scenario.OldDecisions),
            Also: [new("src/Replicated/Decisions/DecisionHandler.cs", Find: "return CheckNewer(version);", Replace: "return null;")]),
        new("A decision counts that was signed far in the future (T13)", "src/Domain/Changes/SignedText.cs",
            Find: " + AheadMax;",
            Replace: ".AddYears(500);",
            Replicas: 4, KilledBy: "OnlyDecided", From: 1, Scenario: nameof(Scenario.OldDecisions)),
        new("The keys of an edge count after it was replaced (T13)", "src/Domain/Keys/PairwiseKeys.cs",
            Find: "KeyAgreementAlgorithm.X25519.Agree(privateKey, node.EndToEndKeys.Agreement)",
            Replace: "KeyAgreementAlgorithm.X25519.Agree(privateKey, node.Role == NodeRole.Edge "
                + "? Known.GetOrAdd(node.Id, node.EndToEndKeys.Agreement) : node.EndToEndKeys.Agreement)",
            Replicas: 4, KilledBy: "OldKeys", From: 1, Scenario: nameof(Scenario.StolenEdge),
            Also:
            [
                new("src/Domain/Keys/PairwiseKeys.cs",
                    Find: "    private readonly DomainDescription _domain;\n",
                    Replace: "    private static readonly System.Collections.Concurrent.ConcurrentDictionary<string, PublicKey> "
                        + "Known = new();\n    private readonly DomainDescription _domain;\n"),
            ]),
        new("A core can give a restart to another one (T13)", "src/Mis.Core/Host/CoreHost.cs",
            Find: "if (request.Sender != request.Decision.Operator)",
            Replace: "if (request.Sender is not null && request.Sender != request.Decision.Operator)",
            Replicas: 4, KilledBy: "NoGivenUpRestart", From: 1, Scenario: nameof(Scenario.GivenUpRestart)),
        new("A core follows the first one that shows a restart (T13)", "src/Reb/Protocols/Order/EpochBoundary.cs",
            Find: "if (shown.IsTrue) _shown = shown.Text;",
            Replace: "_shown = shown.Text;",
            Replicas: 4, KilledBy: "NoGivenUpRestart", From: 1, Scenario: nameof(Scenario.GivenUpRestart)),
        new("The state of an earlier version is not migrated (T13)", "src/Reb/Kernel/Applications.cs",
            Find: "application.Restore(checkpoint[range], version);",
            Replace: "if (version == application.Version) application.Restore(checkpoint[range], version);",
            Replicas: 4, KilledBy: "EqualHistory|OldDecision|Progress", From: 1, Seeds: 5, Scenario: nameof(Scenario.Upgrade)),
        new("A restored core has lost the earlier versions of the rules", "src/Replicated/Rules/EarlierRules.cs",
            Find: "_versions = state is [IsList, ..]",
            Replace: "_versions = state is [IsList]",
            Replicas: 4, KilledBy: "OldDecision", From: 1, Seeds: 20, Scenario: nameof(Scenario.Upgrade)),
        new("The replicated state has a value that is local to a core", "src/Replicated/Rules/EarlierRules.cs",
            Find: "next.Rules), next.Text));",
            Replace: "next.Rules), $\"{next.Text}# {GetHashCode()}\"));",
            Replicas: 4, KilledBy: "EqualState", From: 1, Seeds: 20, Scenario: nameof(Scenario.Upgrade)),
    ];
}
