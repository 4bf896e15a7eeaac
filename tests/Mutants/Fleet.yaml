# Defects in the rules of the fleet.

- name: The cores believe an edge (A4)
  patches:
    - file: src/Replicated/Fleet/AgreedFleet.cs
      find: '_tenant) is not null'
      replace: '_tenant) is ""'
  test: FleetTests.An_edge_enrolls_nobody_without_a_usable_token

- name: An expired token enrolls (A4)
  patches:
    - file: src/Replicated/Fleet/AgreedFleet.cs
      find: 'edge, now,'
      replace: 'edge, default,'
  test: FleetTests.An_edge_enrolls_nobody_without_a_usable_token

- name: A revoked token enrolls (A4)
  patches:
    - file: src/Replicated/Fleet/FleetHandler.cs
      find: 'RemoveAll(one => one.Id() == id)'
      replace: 'RemoveAll(one => false)'
  test: FleetTests.An_edge_enrolls_nobody_without_a_usable_token

- name: A batch has any number of requests (A4)
  patches:
    - file: src/Replicated/Fleet/ReplicatedFleet.cs
      find: 'position <'
      replace: 'position <='
  test: FleetTests.Requests_and_retirements_are_bounded

- name: A retired agent stays (A5)
  patches:
    - file: src/Replicated/Fleet/FleetHandler.cs
      find: 'leaving.Contains(one.Name)'
      replace: 'false'
  test: FleetTests.A_retired_agent_cannot_repeat_its_request_but_its_name_is_free

- name: A retired key returns (A5)
  patches:
    - file: src/Replicated/Fleet/FleetHandler.cs
      find: ', Roster.Find(name)?.Key'
      replace: ''
  test: FleetTests.A_retired_agent_cannot_repeat_its_request_but_its_name_is_free

- name: A change replaces an unseen revision (A6)
  patches:
    - file: src/Replicated/Fleet/FleetHandler.cs
      find: 'set.Replaces !='
      replace: 'set.Replaces >'
  test: FleetTests.Invalid_and_concurrent_changes_are_rejected

- name: A configuration in force is dropped (A6)
  patches:
    - file: src/Replicated/Fleet/FleetHandler.cs
      find: ' && !inForce.Contains(all[i])'
      replace: ''
  test: FleetTests.Old_revisions_make_room_but_never_one_in_force_or_the_one_just_replaced

- name: A new core signs an empty fleet (A1)
  patches:
    - file: src/Mis.Core/Host/Replica.cs
      find: 'Order.LacksStart ? null : state.OwnerOf(edge)'
      replace: 'state.OwnerOf(edge)'
  scenario: Fleet
  replicas: 4
  violates: [NoEmptyFleet]
  seed: 0

- name: An edge takes a manifest of f cores (A2)
  patches:
    - file: src/Mis.Edge/Fleet/FleetFollower.cs
      find: 'Quorums.OneCorrect'
      replace: 'Quorums.Faults'
  scenario: Fleet
  replicas: 4
  violates: [OnlyAgreed, AgentsCanVerify]
  seed: 0

- name: An edge does not verify a manifest (A2)
  patches:
    - file: src/Mis.Edge/Fleet/FleetFollower.cs
      find: '!offer.Signers(domain).Any()'
      replace: '_ticks < 0'
  scenario: Fleet
  replicas: 4
  violates: [AgentsCanVerify]
  seed: 8

- name: An edge takes an older manifest (A2)
  patches:
    - file: src/Mis.Edge/Fleet/FleetFollower.cs
      find: '!offer.Manifest.IsAfter(Newest)'
      replace: '_ticks < 0'
  scenario: Fleet
  replicas: 4
  violates: [NeverOlder]
  seed: 0

- name: An edge takes any text (A3)
  patches:
    - file: src/Mis.Edge/Fleet/FleetFollower.cs
      find: ' || FleetManifest.HashOf(text) != wanted'
      replace: ''
  scenario: Fleet
  replicas: 4
  violates: [OnlyAgreed, Progress]
  seed: 6

- name: An agent follows a recovery that f cores confirm (A7)
  patches:
    - file: src/Mis.Edge.Agent/AgentDomain.cs
      find: 'Quorums.OneCorrect'
      replace: 'Quorums.Faults'
  test: AgentRecoveryTests.A7_other_confirmations_are_not_enough
  arguments: [core1]

- name: A replaced core confirms a recovery (A7)
  patches:
    - file: src/Mis.Edge.Agent/AgentDomain.cs
      find: '?.Since < next.Epoch'
      replace: '?.Since <= next.Epoch'
  test: AgentRecoveryTests.A7_other_confirmations_are_not_enough
  arguments: [core1 core4]

- name: A retired key returns with a restore (A8)
  patches:
    - file: src/Mis.Edge/Fleet/RosterCarryOver.cs
      find: 'roster.Retired.Concat(stillRetired)'
      replace: 'roster.Retired'
  test: AgentRecoveryTests.A8_an_edge_keeps_the_enrollments_and_retirements_that_a_restore_undoes

- name: A carried agent cannot be retired (A8)
  patches:
    - file: src/Mis.Edge/Fleet/RosterCarryOver.cs
      find: '!endedNames.Contains(one.Name)'
      replace: '!endedNames.Contains(one.Key)'
  test: AgentRecoveryTests.A8_a_carried_agent_is_retired_by_its_name

- name: An agent is carried after forgotten retirements (A8)
  patches:
    - file: src/Mis.Edge/Fleet/RosterCarryOver.cs
      find: '>= limits.Retired'
      replace: '> limits.Retired'
  test: AgentRecoveryTests.A8_nobody_is_carried_whose_retirement_the_cores_may_have_forgotten

- name: A repeated retirement evicts the next agent of that name (A8)
  patches:
    - file: src/Mis.Edge/Fleet/RosterCarryOver.cs
      find: '.Where(one => one.Key is null)'
      replace: ''
  test: AgentRecoveryTests.A8_a_repeated_retirement_spares_the_agent_that_has_the_name_since

- name: The cores drop the keys of a repeated retirement (A8)
  patches:
    - file: src/Replicated/Fleet/FleetHandler.cs
      find: 'enrolled.Concat(stated)'
      replace: 'enrolled.Concat(stated.Take(0))'
  test: FleetTests.A_retirement_can_name_keys_that_the_cores_do_not_know_from_level_4_on

- name: A restore retires only the first agent of a name (A8)
  patches:
    - file: src/Backup/Agents/RetirementReplay.cs
      find: 'ByName(successors)'
      replace: 'ByName(successors.Take(0))'
  test: RetirementReplayTests.Without_keys_a_name_is_retired_twice_only_if_its_second_agent_was_retired
