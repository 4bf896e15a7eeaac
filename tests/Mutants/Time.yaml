# Defects in the reset of agreed time (T18), in what the applications keep through it, in expiry and in certificates.

- name: A reset leaves agreed time ahead (T18)
  patches:
    - file: src/Reb/Protocols/Order/EpochBoundary.cs
      find: 'next.ResetsTime = following.ResetsTime;'
      replace: ''
  scenario: WrongTime
  replicas: 4
  violates: [Progress]
  seed: 0

- name: A command keeps its end from the wrong time (T18)
  patches:
    - file: src/Replicated/Commands/CommandSteps.cs
      find: ', Until = reset.Move(command.Until) };'
      replace: ' };'
  scenario: WrongTime
  replicas: 4
  violates: [Progress]
  seed: 0

- name: Receipts never expire
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: '_receipts.Prune(time);'
      replace: '_receipts.Prune(0);'
  scenario: Decade
  replicas: 4
  violates: [BoundedStores]
  seed: 0

- name: The journals of earlier epochs stay
  patches:
    - file: src/Reb/Protocols/Epochs/PastEpochs.cs
      find: 'journal.MayDrop(journal.PastBytes + journal.TotalBytes,'
      replace: 'journal.MayDrop(journal.TotalBytes,'
  scenario: Decade
  replicas: 4
  violates: [BoundedStores]
  seed: 0

- name: A gateway stores the whole chain
  patches:
    - file: src/Domain/Changes/DescriptionFiles.cs
      find: 'role != NodeRole.Gateway'
      replace: 'true'
  scenario: Decade
  replicas: 4
  violates: [BoundedStores]
  seed: 0

- name: A node renews its certificate too late
  patches:
    - file: src/Domain/Keys/CertificateRenewal.cs
      find: 'IsDue(_identity.Certificate, now)'
      replace: 'IsDue(_identity.Certificate, now.AddYears(-1))'
  scenario: Decade
  replicas: 4
  violates: [Certificates]
  seed: 0

- name: A replaced CA stays trusted
  patches:
    - file: src/Domain/Keys/DomainTrust.cs
      find: 'named.Length > 0 ? named : [authority]'
      replace: 'named.Append(authority).ToArray()'
  scenario: Decade
  replicas: 4
  violates: [Certificates]
  seed: 0

- name: An early end is not reported
  patches:
    - file: src/Replicated/Commands/CommandBook.cs
      find: 'one => one.WasEndedEarly(reset.Now)'
      replace: 'one => false'
  test: TimeResetTests.A_block_that_the_wrong_time_has_ended_stays_ended_and_is_reported_once

- name: A wrong time deletes exceptions
  patches:
    - file: src/Replicated/Alarms/AlarmTriage.cs
      find: '> 0 && !_keepsEnded)'
      replace: '> 0)'
  test: TimeResetTests.An_exception_outlives_a_wrong_time

- name: A version from a wrong time supersedes
  patches:
    - file: src/Replicated/Decisions/DecisionHandler.cs
      find: '> SignedAt(version)'
      replace: '> version'
  test: TimeResetTests.What_was_decided_during_a_wrong_time_can_be_replaced_but_not_by_an_older_decision

- name: An older decision replaces a newer one
  patches:
    - file: src/Replicated/Decisions/DecisionHandler.cs
      find: 'at => at <= latest'
      replace: 'at => at < 0'
  test: TimeResetTests.What_was_decided_during_a_wrong_time_can_be_replaced_but_not_by_an_older_decision

- name: A context begins in the future
  patches:
    - file: src/Replicated/Policies/AgreedPolicy.cs
      find: 'reset.Clamp(running.Since)'
      replace: 'running.Since'
  test: TimeResetTests.A_context_from_a_wrong_time_keeps_its_command_and_ends_on_time

- name: A step of agreed time is not recorded (T22)
  patches:
    - file: src/Replicated/Time/TimeGaps.cs
      find: 'time - _lastCut >= MinLength'
      replace: 'time - _lastCut < 0'
  test: TimeGapsTests.An_idle_domain_has_no_gaps_and_a_step_is_one

- name: Silence counts as a gap in time (T22)
  patches:
    - file: src/Replicated/Time/TimeGaps.cs
      find: '(MinLength / 2)'
      replace: 'MinLength'
  test: TimeGapsTests.An_idle_domain_has_no_gaps_and_a_step_is_one

- name: A gap outlasts a reset (T22)
  patches:
    - file: src/Replicated/Time/TimeGaps.cs
      find: 'Math.Min(gap.To, reset.To)'
      replace: 'gap.To'
  test: TimeGapsTests.A_reset_ends_the_gaps_at_its_time

- name: Merged gaps lose time (T22)
  patches:
    - file: src/Replicated/Time/TimeGaps.cs
      find: 'From - length,'
      replace: 'From,'
  test: TimeGapsTests.Old_gaps_are_merged_and_keep_their_total_length

- name: A new core counts the gaps before its start toward an age
  patches:
    - file: src/Storage/ExpiryClockFile.cs
      find: ' - _clock.InheritedLag(kept, ReadGaps())'
      replace: ''
  test: ExpiryClockTests.A_new_clock_lags_by_an_earlier_step_until_the_age_has_passed_since_that_step
