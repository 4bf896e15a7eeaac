# Defects in commands to edges and agents (docs/internals/protocols/commands.md): how they arrive and end, details and collections
# (K10 to K13), the comparison of an edge's clock with the replicas' time (K14), and restrict and suspend (K15, K16).

- name: A command counts that f replicas signed (K3)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.cs
      find: 'same.Count < _quorums.OneCorrect'
      replace: 'same.Count < _quorums.Faults'
  scenario: Commands
  replicas: 4
  violates: [OnlyAgreed]
  seed: 3

- name: A new replica signs its empty book (K2)
  patches:
    - file: src/Mis.Core/Host/Replica.cs
      find: 'new CommandProtocol(Kernel, state) { LacksState = () => Order.LacksStart }'
      replace: 'new CommandProtocol(Kernel, state) { LacksState = () => false }'
  scenario: CommandsInEpochs
  replicas: 4
  violates: [NoEmptyBook]
  seed: 0

- name: An edge blocks larger networks than its operator allows (K7)
  patches:
    - file: src/Mis.Edge.Enforcement/CommandHost.cs
      find: 'if (_options.IsLarge(range))'
      replace: 'if (range.Prefix == 0)'
  test: CommandHostTests.A_network_that_is_larger_than_the_edge_allows_is_not_blocked

- name: An edge does not repeat its addresses (K9)
  patches:
    - file: src/Mis.Edge/Modules/CommandModule.cs
      find: 'RepeatAddressesIfDue(now.Now);'
      replace: ''
  test: OwnAddressTests.The_cores_are_told_three_more_times_after_their_first_response

- name: The cores order blocks of addresses that edges have named (K9)
  patches:
    - file: src/Replicated/Commands/CommandChecks.cs
      find: "        if (EdgeAddress.RefusalOf(range, table.Addresses.Of(domain)) is { } own) return own;\n"
      replace: ''
  scenario: Commands
  replicas: 4
  violates: [NeverAnEdge]
  seed: 0

- name: Reports do not confirm blocks (K6)
  patches:
    - file: src/Replicated/Commands/EdgeReports.cs
      find: "                Confirm(edge, command);\n"
      replace: ''
  scenario: Commands
  replicas: 4
  violates: [Progress]
  seed: 0

- name: A request counts again when a leader proposes it again (K1)
  patches:
    - file: src/Replicated/Level1/Level1ReplayCheck.cs
      find: 'commands.Level1Seen.ContainsKey(KeyOf(decision))'
      replace: 'commands.Level1Seen.ContainsKey("")'
  test: CommandBookTests.K1_a_request_counts_once_and_only_for_ten_minutes

- name: A snapshot in the middle of a cut lacks what has changed in it (K2)
  patches:
    - file: src/Replicated/Commands/CommandBook.cs
      find: '_table.Edges.Touch('
      replace: 'if (_table.Time == 0) _table.Edges.Touch('
  test: CommandBookTests.Equal_orders_give_equal_books_whether_or_not_a_replica_was_restored

- name: A later deny replaces an allow
  patches:
    - file: src/Replicated/Commands/CommandSteps.cs
      find: 'earlier is { Action: CommandVerb.Allow })'
      replace: 'earlier is { Action: CommandVerb.Set })'
  test: CommandBookTests.An_allow_wins_over_a_later_deny_of_the_same_address

- name: Any report confirms the block at all edges (K6)
  patches:
    - file: src/Replicated/Commands/EdgeReports.cs
      find: "                Confirm(edge, command);\n"
      replace: "                foreach (var any in domain.Edges) Confirm(any, command);\n"
  test: CommandBookTests.K6_a_report_from_the_edge_confirms_its_block_and_no_other

- name: The history lacks what a rule has ordered (K8)
  patches:
    - file: src/Replicated/Commands/AutomaticCommands.cs
      find: 'history.RecordAutomatic(by,'
      replace: 'if (refusal is not null) history.RecordAutomatic(by,'
  test: CommandBookTests.K8_what_a_rule_ordered_who_approved_it_and_what_became_of_it_is_kept

- name: f signatures are enough (K3)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.cs
      find: 'same.Count < _quorums.OneCorrect'
      replace: 'same.Count < _quorums.Faults'
  test: CommandFollowerTests.K3_one_replica_cannot_make_the_edge_do_anything

- name: An earlier state counts again (K3)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.cs
      find: 'if (!CommandState.IsAfter(offer.Epoch, offer.Index, State))'
      replace: 'if (offer.Index == State.Index)'
  test: CommandFollowerTests.K3_a_replay_brings_nothing_back

- name: Commands count that do not give the signed digest (K3)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.Steps.cs
      find: 'return built.Digest == offer.Digest ? built : null;'
      replace: 'return built;'
  test: CommandFollowerTests.K3_commands_that_do_not_give_the_signed_digest_are_taken_from_another_replica

- name: The highest clock is the time (K3)
  patches:
    - file: src/Reb.Protocol/Commands/AgreedClock.cs
      find: 'times[quorums.Faults]'
      replace: 'times[0]'
  test: CommandFollowerTests.K5_no_single_clock_changes_an_end
  arguments: [0, 100000]

- name: A command takes effect before it is durable (K4)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.Steps.cs
      find: 'IsDurable && End is null && '
      replace: 'End is null && '
  test: CommandFollowerTests.K4_a_command_takes_effect_when_it_is_durable_and_ends_at_once

- name: The end of a command is not stored (K5)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.Steps.cs
      find: "        effects.StoreEnd(one.Command.Id, outcome);\n"
      replace: ''
  test: CommandFollowerTests.K5_what_has_ended_stays_ended_through_a_restart

- name: A clock that was set back makes a block longer (K5)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.cs
      find: 'if (!_clock.OnAnswer(from, question, time, now)) return;'
      replace: 'if (!_clock.OnAnswer(from, question, time, now) || question > 0) return;'
  test: CommandFollowerTests.K5_a_clock_that_was_set_back_before_the_start_does_not_make_a_block_longer

- name: The edge's own clock ends a command for good (K5)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.Steps.cs
      find: "            if (one.IsInDoubt && !_clock.IsKnown) continue;\n"
      replace: ''
  test: CommandFollowerTests.K5_a_clock_that_is_ahead_at_the_start_ends_nothing_for_good
  arguments: [100, true]

- name: A block stays although the cores do not confirm it (K6)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.Steps.cs
      find: 'if (one.MustBeConfirmed) one.ConfirmBy ??='
      replace: 'if (one.MustBeConfirmed && IsStopped) one.ConfirmBy ??='
  test: CommandFollowerTests.K6_a_block_that_is_not_confirmed_is_undone_after_30_seconds

- name: A block needs no proof after a second firewall has fetched it (K6)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.cs
      find: 'if (_lastAsk < one.AppliedBy) AwaitProof('
      replace: 'if (IsStopped && _lastAsk < one.AppliedBy) AwaitProof('
  test: CommandFollowerTests.K6_a_second_firewall_needs_a_proof_too_and_does_not_put_off_the_first
  arguments: [false]

- name: Stored commands are not compared with the limits of the edge (K7)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.cs
      find: 'is { } stricter) End('
      replace: 'is { } stricter && IsStopped) End('
  test: CommandFollowerTests.K7_stricter_limits_hold_for_stored_commands_too

- name: The limits of the edge are not asked (K7)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.Steps.cs
      find: 'if (effects.Refusal(command) is { } refusal) End'
      replace: 'if (IsStopped && effects.Refusal(command) is { } refusal) End'
  test: CommandFollowerTests.K7_what_the_edge_forbids_never_takes_effect

- name: The round trip counts as skew (K14)
  patches:
    - file: src/Reb.Protocol/Commands/ClockCheck.cs
      find: 'claimed + sample.RoundTrip'
      replace: 'claimed'
  test: ClockCheckTests.A_clock_is_skewed_beyond_error_plus_round_trip_and_one_second
  arguments: [2500, 2000, 500, false]

- name: A clock that is behind is never skewed (K14)
  patches:
    - file: src/Reb.Protocol/Commands/ClockCheck.cs
      find: 'Math.Abs(Offset)'
      replace: 'Offset'
  test: ClockCheckTests.A_clock_is_skewed_beyond_error_plus_round_trip_and_one_second
  arguments: [-1001, 1, 0, true]

- name: A delayed answer ends a skew (K14)
  patches:
    - file: src/Reb.Protocol/Commands/ClockCheck.cs
      find: 'Math.Min(_roundTrip, sample.RoundTrip)'
      replace: 'Math.Max(_roundTrip, sample.RoundTrip)'
  test: ClockCheckTests.Delayed_answers_do_not_end_a_skew

- name: One replica can accuse a clock (K14)
  patches:
    - file: src/Reb.Protocol/Commands/AgreedClock.cs
      find: 'new(_known.Value.Time,'
      replace: 'new(times[0],'
  test: ClockCheckTests.One_lying_replica_neither_accuses_nor_excuses
  arguments: [3600000]

- name: The last answer decides the round trip (K14)
  patches:
    - file: src/Reb.Protocol/Commands/AgreedClock.cs
      find: 'Sample ??= '
      replace: 'Sample = '
  test: ClockCheckTests.An_answer_after_the_quorum_does_not_lengthen_the_round_trip

- name: A detail is accepted at level 1 (K10)
  patches:
    - file: src/Replicated/Commands/CommandChecks.cs
      find: 'IsOnDemand && !domain.Has(Feature.OnDemand)'
      replace: 'IsOnDemand && domain.FeatureLevel < FeatureLevels.Level1'
  test: OnDemandBookTests.Level_1_rejects_them_and_keeps_its_state

- name: A command for one agent replaces that for another (K10)
  patches:
    - file: src/Replicated/Commands/CommandForms.cs
      find: 'OnDemand.TargetOf(verb, target, agent)'
      replace: 'OnDemand.TargetOf(verb, target, null)'
  test: OnDemandBookTests.Each_agent_has_a_command_of_its_own_and_a_later_one_replaces_it

- name: An edge executes the commands of its agents (K10)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.Steps.cs
      find: '!IsInDoubt && !IsOnlyAnswered;'
      replace: '!IsInDoubt && Command.Kind != CommandKind.Query;'
  test: CommandFollowerTests.K10_a_command_for_another_node_is_reported_and_never_in_force

- name: A detail lasts longer than a day (K10)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.Steps.cs
      find: 'is CommandKind.Set or CommandKind.Detail && Longest'
      replace: 'is CommandKind.Set && Longest'
  test: CommandFollowerTests.K10_a_detail_ends_after_a_day_whatever_the_replicas_say

- name: An agent executes the commands of other agents (K10)
  patches:
    - file: src/Mis.Edge.Agent/AgentCommandOptions.cs
      find: 'Names.Contains(command.Value)'
      replace: 'Names.Count > 0'
  test: SignedCommandTests.K10_a_detail_is_on_only_at_the_agents_that_it_names_and_until_it_expires
  arguments: [web2, false]

- name: A name is accepted that the configuration lacks (K10)
  patches:
    - file: src/Mis.Edge.Enforcement/OnDemandCommands.cs
      find: 'if (names.Contains(name)) return null;'
      replace: 'if (names.Count > 0) return null;'
  test: SignedCommandTests.K10_a_name_that_the_configuration_lacks_is_refused

- name: A collection runs again after a restart (K11)
  patches:
    - file: src/Reb.Protocol/Commands/CommandFollower.cs
      find: 'IsForOthers: false, Command.Kind: CommandKind.Collect }'
      replace: 'IsForOthers: true, Command.Kind: CommandKind.Collect }'
  test: CommandFollowerTests.K11_a_collection_is_not_run_again_after_a_restart
  arguments: [false, refused]

- name: A running collection is started again (K11)
  patches:
    - file: src/Mis.Edge.Enforcement/OnDemandCommands.cs
      find: 'if (_running.Add(name)) '
      replace: ''
  test: SignedCommandTests.K11_each_command_runs_a_collection_once_and_runs_do_not_overlap

- name: An agent trusts the signatures that its edge relays (K12)
  patches:
    - file: src/Mis.Edge.Enforcement/CommandHost.cs
      find: 'else if (Verify(core, certificate.Offer, signature))'
      replace: 'else'
  test: SignedCommandTests.K12_the_edge_cannot_order_anything
  arguments: [own_key]

- name: An agent follows a description that the cores never ordered (K13)
  patches:
    - file: src/Mis.Edge.Agent/AgentDomain.cs
      find: '!new DescriptionVotes(_current).HasEnded(decision)'
      replace: 'decision.Ends.Count == 0'
  test: SignedCommandTests.K13_a_description_needs_an_administrator_and_2f_plus_1_cores
  arguments: [2, true]

- name: An agent returns to an earlier epoch after a restart (K13)
  patches:
    - file: src/Mis.Edge.Agent/AgentDomain.cs
      find: "        _files.Store(decision);\n"
      replace: ''
  test: SignedCommandTests.K13_only_signatures_of_the_newest_epoch_count_also_after_a_restart

- name: A block stays although it has cut off the agent (K6)
  patches:
    - file: src/Mis.Edge.Agent/AgentCommands.cs
      find: "        _host.Post(new FetchedBlocks(applied));\n"
      replace: ''
  test: SignedCommandTests.K6_a_new_block_stays_only_if_the_edge_still_responds
  arguments: [false]

- name: A flow is restricted at level 1 (K15)
  patches:
    - file: src/Replicated/Commands/CommandChecks.cs
      find: '=> Restrictions.NeedsUpgrade,'
      replace: '=> null,'
  test: RestrictionBookTests.Level_1_rejects_them

- name: A new never-list leaves restrictions in force (K15)
  patches:
    - file: src/Replicated/Commands/CommandChecks.cs
      find: 'RestrictionCause(command.Action, command.Target) is not null'
      replace: 'command.Target.Length == 0'
  test: RestrictionBookTests.Never_lists_end_and_reject_commands_for_destinations_and_accounts

- name: A context bypasses the limits (K15)
  patches:
    - file: src/Replicated/Commands/AutomaticCommands.cs
      find: 'if (count == 0) return null;'
      replace: 'if (count >= 0) return null;'
  test: RestrictionBookTests.A_context_opens_all_commands_or_none

- name: A context bypasses the second person (K15)
  patches:
    - file: src/Replicated/Commands/AutomaticCommands.cs
      find: 'requests.Exists('
      replace: 'requests.TrueForAll('
  test: RestrictionBookTests.A_context_waits_for_approval_and_ends_on_time

- name: An edge suspends root (K16)
  patches:
    - file: src/Mis.Edge.Enforcement/RestrictionPlan.cs
      find: '!options.SuspendsRoot'
      replace: 'options.SuspendsRoot'
  test: RestrictionTests.Local_limits_reject_flows_and_accounts

- name: A restriction cuts the connections of Massif (K16)
  patches:
    - file: src/Mis.Edge.Enforcement/RestrictionPlan.cs
      find: '.. surroundings.Needed, '
      replace: ''
  test: RestrictionTests.Enforcers_receive_all_exemptions

- name: A flow is active without an enforcer (K16)
  patches:
    - file: src/Mis.Edge.Enforcement/RestrictionPlan.cs
      find: 'EnforcersOf(CommandKind.Restrict)'
      replace: 'EnforcersOf(CommandKind.Deny)'
  test: RestrictionTests.An_edge_without_a_capable_enforcer_says_so
