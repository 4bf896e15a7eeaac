# Defects in the change of members and keys (T13 in docs/internals/protocols/order.md).

- name: A batch is released before it is ordered (T13)
  patches:
    - file: src/Reb.Protocol/Broadcast/Announcer.cs
      find: 'Math.Min(window.Confirmed, window.Ordered)'
      replace: 'window.Confirmed'
  scenario: Epochs
  replicas: 4
  violates: [NoLoss]
  seed: 2

- name: The signatures of the end of an epoch are not checked (T13)
  patches:
    - file: src/Domain/Changes/DescriptionVotes.cs
      find: 'if (_verifier.Verify(node.Index, statement, end.Signature.Span)) cores'
      replace: 'cores'
  scenario: Epochs
  replicas: 4
  violates: [Progress]
  seed: 27

- name: A description that one core shows is believed (T13)
  patches:
    - file: src/Domain/Changes/DescriptionVotes.cs
      find: 'showing >= present.Quorums.OneCorrect'
      replace: 'showing >= 1'
  scenario: Epochs
  replicas: 4
  violates: [Progress]
  seed: 27

- name: The next epoch begins before 2f + 1 replicas have the end (T13)
  patches:
    - file: src/Reb/Protocols/Order/EpochBoundary.cs
      find: 'if (_shown is null && Ends().Count < _domain.Quorums.CorrectMajority) return;'
      replace: ''
  scenario: Epochs
  replicas: 4
  violates: [Progress]
  seed: 56

- name: Incarnations begin a new epoch from their first batch (T13)
  patches:
    - file: src/Reb/Protocols/Order/EpochBoundary.cs
      find: 'new(tip.Incarnation, tip.Seq, start.Chain, ByInitial: false)'
      replace: 'new(tip.Incarnation, 0, start.Chain, ByInitial: false)'
  scenario: Epochs
  replicas: 4
  violates: [Progress, HoldsWhatItSays]
  seed: 18

- name: Earlier rules that a leader proposes again hold again (T13)
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: 'context.Decision.Kind == DecisionKind.Domain ? null : _replays.Check(context, handler);'
      replace: 'context.Decision.Kind == DecisionKind.Domain ? null : ReceiptLog.CheckAge(context, null);'
    - file: src/Replicated/Decisions/DecisionHandler.cs
      find: 'return CheckNewer(version);'
      replace: 'return null;'
  scenario: OldDecisions
  replicas: 4
  violates: [OldDecision]
  seed: 2

- name: A decision counts that was signed far in the future (T13)
  patches:
    - file: src/Domain/Changes/SignedText.cs
      find: ' + AheadMax;'
      replace: '.AddYears(500);'
  scenario: OldDecisions
  replicas: 4
  violates: [OnlyDecided]
  seed: 1

- name: The keys of an edge count after it was replaced (T13)
  patches:
    - file: src/Domain/Keys/PairwiseKeys.cs
      find: 'KeyAgreementAlgorithm.X25519.Agree(privateKey, node.EndToEndKeys.Agreement)'
      replace: 'KeyAgreementAlgorithm.X25519.Agree(privateKey, node.Role == NodeRole.Edge ? Known.GetOrAdd(node.Id, node.EndToEndKeys.Agreement) : node.EndToEndKeys.Agreement)'
    - file: src/Domain/Keys/PairwiseKeys.cs
      find: "    private readonly DomainDescription _domain;\n"
      replace: "    private static readonly System.Collections.Concurrent.ConcurrentDictionary<string, PublicKey> Known = new();\n    private readonly DomainDescription _domain;\n"
  scenario: StolenEdge
  replicas: 4
  violates: [OldKeys]
  seed: 4

- name: A core can give a restart to another one (T13)
  patches:
    - file: src/Mis.Core/Host/CoreHost.cs
      find: 'if (request.Sender != request.Decision.Operator)'
      replace: 'if (request.Sender is not null && request.Sender != request.Decision.Operator)'
  scenario: GivenUpRestart
  replicas: 4
  violates: [NoGivenUpRestart]
  seed: 1

- name: A core follows the first one that shows a restart (T13)
  patches:
    - file: src/Reb/Protocols/Order/EpochBoundary.cs
      find: 'if (shown.IsTrue) _shown = shown.Text;'
      replace: '_shown = shown.Text;'
  scenario: GivenUpRestart
  replicas: 4
  violates: [NoGivenUpRestart]
  seed: 1

- name: The state of an earlier version is not migrated (T13)
  patches:
    - file: src/Reb/Kernel/Applications.cs
      find: 'application.Restore(checkpoint[range], version);'
      replace: 'if (version == application.Version) application.Restore(checkpoint[range], version);'
  scenario: Upgrade
  replicas: 4
  violates: [EqualHistory, OldDecision, Progress]
  seed: 1

- name: A restored core has lost the earlier versions of the rules
  patches:
    - file: src/Replicated/Rules/EarlierRules.cs
      find: '_versions = state is [IsList, ..]'
      replace: '_versions = state is [IsList]'
  scenario: Upgrade
  replicas: 4
  violates: [OldDecision]
  seed: 2

- name: The replicated state has a value that is local to a core
  patches:
    - file: src/Replicated/Rules/EarlierRules.cs
      find: 'next.Rules), next.Text));'
      replace: 'next.Rules), $"{next.Text}# {GetHashCode()}"));'
  scenario: Upgrade
  replicas: 4
  violates: [EqualState]
  seed: 3
