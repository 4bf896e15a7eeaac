# Defects of the protocol cores that the simulation must notice. Hosts.yaml has those that only hosts can have, and
# Interactions.yaml those that no schedule shows, or too few.

- name: Echo quorum of the MASSIF text, n = 5
  patches:
    - file: src/Reb.Protocol/Quorums.cs
      find: '=> ((Replicas + Faults) / 2) + 1;'
      replace: '=> (Replicas + Faults + 1) / 2;'
  scenario: Split
  replicas: 5
  violates: [Agreement, Invariant, Progress, VoteOnce]
  seed: 22

- name: Echo quorum of the MASSIF text, n = 8
  patches:
    - file: src/Reb.Protocol/Quorums.cs
      find: '=> ((Replicas + Faults) / 2) + 1;'
      replace: '=> (Replicas + Faults + 1) / 2;'
  scenario: Split
  replicas: 8
  violates: [Agreement, Invariant, Progress, VoteOnce]
  seed: 54

- name: No amplification (R5)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.Rules.cs
      find: "        if (open.For(digest).Voices.Count >= _quorums.OneCorrect) ReadyOnce(open, digest, now, effects);\n"
      replace: ''
  replicas: 4
  violates: [Progress]
  seed: 121

- name: Decide at f + 1 (R5)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.Rules.cs
      find: 'open.For(digest).Voices.Count >= _quorums.CorrectMajority'
      replace: 'open.For(digest).Voices.Count >= _quorums.OneCorrect'
  scenario: Split
  replicas: 7
  violates: [Progress, Agreement]
  seed: 7

- name: Decide at 2f (R5), n = 7
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.Rules.cs
      find: 'open.For(digest).Voices.Count >= _quorums.CorrectMajority'
      replace: 'open.For(digest).Voices.Count >= _quorums.CorrectMajority - 1'
  scenario: Split
  replicas: 7
  violates: [Progress, Agreement]
  seed: 7

- name: Decide at 2f (R5), n = 5
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.Rules.cs
      find: 'open.For(digest).Voices.Count >= _quorums.CorrectMajority'
      replace: 'open.For(digest).Voices.Count >= _quorums.CorrectMajority - 1'
  scenario: Split
  replicas: 5
  violates: [Progress, Agreement]
  seed: 20

- name: DONE at one (R6)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.Rules.cs
      find: 'Dones.Count >= _quorums.OneCorrect'
      replace: 'Dones.Count >= 1'
  replicas: 4
  violates: [Agreement, Validity, Progress, Invariant]
  seed: 2

- name: DONE is not a voice (R6)
  patches:
    - file: src/Reb.Protocol/Streams/Instance.cs
      find: "        voiced.Voices = voiced.Voices.With(from);\n"
      replace: "        if (kind == VoteKind.Ready) voiced.Voices = voiced.Voices.With(from);\n"
  replicas: 4
  violates: [Progress, NoFalseEvidence]
  seed: 29

- name: No announcement again (R9)
  patches:
    - file: src/Reb.Protocol/Broadcast/Announcer.cs
      find: "        var to = Math.Min(end, window.Top);\n"
      replace: "        var to = from;\n"
  replicas: 4
  violates: [Progress]
  seed: 14

- name: Digests beyond memory are not told (R9, R11)
  patches:
    - file: src/Reb.Protocol/Broadcast/Announcer.cs
      find: "        if (inJournal < Math.Min(inMemory, to))\n"
      replace: "        if (inJournal > Math.Min(inMemory, to))\n"
  replicas: 4
  violates: [Progress]
  seed: 29

- name: FETCH beyond memory is refused (R7, R11)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.cs
      find: "        if (!isInJournal && !IsHeld(window, instance.Seq, digest, out length)) return Verdict.Refused;\n"
      replace: "        if (isInJournal || !IsHeld(window, instance.Seq, digest, out length)) return Verdict.Refused;\n"
  replicas: 4
  violates: [Progress]
  seed: 382

- name: A low that stands still is not told again (R9)
  patches:
    - file: src/Reb.Protocol/Broadcast/Announcer.cs
      find: "var announcedTo = Announce(window, peer, view.Low, end, now, effects);\n"
      replace: "var announcedTo = end;\n"
  replicas: 4
  violates: [Progress]
  seed: 15

- name: INITIAL not repeated (R9)
  patches:
    - file: src/Reb.Protocol/Source/BroadcastSource.cs
      find: "            if (attempt == 0) continue;\n"
      replace: "            continue;\n"
  replicas: 4
  violates: [Progress]
  seed: 1

- name: A MAC entry that does not verify is taken for one that does (R12)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.cs
      find: "        if (authentic && open.Initial is null)\n"
      replace: "        if (open.Initial is null)\n"
  replicas: 4
  violates: [Authenticity]
  seed: 3

- name: Spool released at the first report
  patches:
    - file: src/Reb.Protocol/Source/BroadcastSource.cs
      find: 'durable[^_quorums.CorrectMajority]'
      replace: 'durable[^1]'
  replicas: 4
  violates: [NoLoss]
  seed: 42

- name: Spool released at f + 1 reports
  patches:
    - file: src/Reb.Protocol/Source/BroadcastSource.cs
      find: 'durable[^_quorums.CorrectMajority]'
      replace: 'durable[^_quorums.OneCorrect]'
  replicas: 4
  violates: [NoLoss]
  seed: 47

- name: ECHO again after a lost vote log (R13)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.Rules.cs
      find: '        if (EchoForbidden) return;'
      replace: '        if (false) return;'
  scenario: Storm
  replicas: 7
  violates: [NoEchoAfterLoss]
  seed: 1

- name: A lost or old log is not noticed (R13)
  patches:
    - file: src/Reb.Protocol/Start/ReplicaStart.cs
      find: "            ForbidEcho(effects);\n"
      replace: ''
  scenario: Storm
  replicas: 7
  violates: [NoEchoAfterLoss]
  seed: 6

- name: Window ignored (R8)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.Rules.cs
      find: "        if (seq >= window.End) return Verdict.Early;\n"
      replace: ''
  replicas: 4
  violates: [Invariant, BoundedMemory]
  seed: 0

- name: FETCH accepted unchecked (R7)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.cs
      find: "        if (FillsDecision(open, digest) && MayHold(open.Window, instance.Seq, now, effects))\n        {\n            Hold(open, digest, batch, effects);\n            Filled(open, asked"
      replace: "        if (!open.IsComplete)\n        {\n            Hold(open, open.Decided.Digest, batch, effects);\n            Filled(open, asked"
  scenario: Random
  replicas: 4
  violates: [Agreement, Integrity, Invariant]
  seed: 114

- name: FETCH asks the same one again (R7)
  patches:
    - file: src/Reb.Protocol/Broadcast/Fetcher.cs
      find: "        fetch.Asked = fetch.Asked.With(target);\n"
      replace: ''
  scenario: Split
  replicas: 7
  violates: [Progress, Invariant]
  seed: 2

- name: ECHO without holding the payload (R3)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.cs
      find: '            Hold(open, digest, batch, effects); // Payload'
      replace: '            // Payload'
  replicas: 4
  violates: [HoldsWhatItSays]
  seed: 0

- name: An overtaken STATUS counts at the source (R9)
  patches:
    - file: src/Reb.Protocol/Source/ReplicaView.cs
      find: '        if (status.StartCounter == _startCounter && (status.Low < Low || status.Durable < Durable)) return false;'
      replace: ''
  scenario: Random
  replicas: 4
  violates: [NoLoss, Progress, Invariant]
  seed: 522

- name: The voice is journalled and not read back (R13)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.Restore.cs
      find: "        open.Record(_self, vote.Kind, vote.Digest);\n"
      replace: "        if (vote.Kind == VoteKind.Echo) open.Record(_self, vote.Kind, vote.Digest);\n"
  scenario: Storm
  replicas: 4
  violates: [VoteOnce, Progress]
  seed: 75

- name: The ECHO is journalled and not read back (R13)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.Restore.cs
      find: "        open.Record(_self, vote.Kind, vote.Digest);\n"
      replace: "        if (vote.Kind != VoteKind.Echo) open.Record(_self, vote.Kind, vote.Digest);\n"
  scenario: Storm
  replicas: 4
  violates: [VoteOnce, Progress]
  seed: 4

- name: Delivery over a hole (R10)
  patches:
    - file: src/Reb.Protocol/Broadcast/ReliableBroadcast.Rules.cs
      find: 'window.Find(window.Low) is { IsComplete: true } next'
      replace: '(window.Find(window.Low) ?? window.Find(window.Low + 1)) is { IsComplete: true } next'
  replicas: 4
  violates: [Fifo, Invariant]
  seed: 18
