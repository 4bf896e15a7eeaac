# Defects in the total order.

- name: COMMIT before a quorum prepared (T3)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.cs
      find: 'if (votes.Length < _quorums.Intersecting) return false;'
      replace: 'if (votes.Length < _quorums.Intersecting - 1) return false;'
  test: TotalOrderTests.Faults_delay_the_order_and_never_split_it
  arguments: [4]

- name: A decision without a quorum (T3)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.cs
      find: 'if (votes.Length < _quorums.Intersecting || Find'
      replace: 'if (votes.Length < _quorums.Intersecting - 1 || Find'
  test: TotalOrderTests.Faults_delay_the_order_and_never_split_it
  arguments: [4]

- name: Two PREPARE in one view (T3)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.cs
      find: 'if (_proposal is null || !MayVote || _prepares[_self.Index]?.At.View >= _view) return false;'
      replace: 'if (_proposal is null || !MayVote || _prepares[_self.Index]?.Digest == _proposal.Value.Digest) return false;'
  test: TotalOrderTests.A_restart_frees_no_replica_from_its_votes

- name: A certificate is forgotten at a restart (T4)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Restore.cs
      find: '_certificate = certificate ?? _certificate;'
      replace: '_certificate = null;'
    - file: src/Reb.Protocol/Order/TotalOrder.Restore.cs
      find: 'if (certificate?.View > _certificate?.View || _certificate is null) _certificate = certificate;'
      replace: '_certificate = null;'
  test: TotalOrderTests.What_one_replica_has_decided_is_what_all_decide
  arguments: [false, false, true]

- name: A restart leads back to a lower view (T4)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Restore.cs
      find: '_view = Math.Max(_view, change.At.View);'
      replace: '_view = Math.Max(_view, 0);'
  test: TotalOrderTests.Faults_delay_the_order_and_never_split_it
  arguments: [4]

- name: A leader may pass over the newest certificate (T4)
  patches:
    - file: src/Reb.Protocol/Order/OrderRules.cs
      find: 'if (NewestOf(proposal.Changes) is not { } newest) return proposal.Certificate is null && proposal.Value.At == proposal.At;'
      replace: "if (proposal.Certificate is null) return proposal.Value.At == proposal.At;\n        var newest = NewestOf(proposal.Changes)!.Value;"
  test: TotalOrderTests.What_one_replica_has_decided_is_what_all_decide
  arguments: [true, false, false]

- name: One CHANGE is enough for a leader (T4)
  patches:
    - file: src/Reb.Protocol/Order/OrderRules.cs
      find: 'return voters.Count >= quorums.Intersecting;'
      replace: 'return voters.Count >= 1;'
  test: TotalOrderTests.What_one_replica_has_decided_is_what_all_decide
  arguments: [true, true, false]

- name: A tip that one replica names is ordered (T2)
  patches:
    - file: src/Reb.Protocol/Order/AgreedOrder.cs
      find: 'tips.Add(incarnation, seqs[^_quorums.OneCorrect]);'
      replace: 'tips.Add(incarnation, seqs[^1]);'
  test: TotalOrderTests.Faults_delay_the_order_and_never_split_it
  arguments: [4]

- name: A batch that is not here is handed on (T8)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: 'if (next > _delivered.GetValueOrDefault(range.Incarnation)) return false;'
      replace: 'if (next > _delivered.GetValueOrDefault(range.Incarnation)) { progress = new(progress.Cut, progress.Range + 1, 0); continue; }'
  test: TotalOrderTests.Faults_delay_the_order_and_never_split_it
  arguments: [4]

- name: Who is behind never asks (T7)
  patches:
    - file: src/Reb.Protocol/Order/TotalOrder.Reports.cs
      find: 'effects.SendPosition(_asked, Agreed.Height + 1);'
      replace: ''
  test: TotalOrderTests.Faults_delay_the_order_and_never_split_it
  arguments: [4]
