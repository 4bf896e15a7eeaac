# Defects in how one process start that two sensors report becomes one alarm.

- name: Spellings are joined below level 4
  patches:
    - file: src/Cep/RuleCompiler.cs
      find: 'dialect >= Dialect.Decoded && ProcessSensors.AreSelectedBy'
      replace: 'ProcessSensors.AreSelectedBy'
  test: TwoSensorTests.Level_3_raises_an_alarm_for_each_spelling

- name: Hosts of different domains are one
  patches:
    - file: src/Cep/KeySpelling.cs
      find: '!AreCompatible(_hostDomain, alarm._hostDomain)'
      replace: '!AreCompatible(_hostDomain, _hostDomain)'
  test: TwoSensorTests.A_host_is_the_same_without_its_domain_and_in_any_case

- name: An alarm that is over takes copies
  patches:
    - file: src/Cep/OpenSpellings.cs
      find: 'if (alarm.Takes(item) && '
      replace: 'if ('
  test: TwoSensorTests.An_alarm_that_is_over_takes_no_copies

- name: Root stands for any account below level 4
  patches:
    - file: src/Cep/RuleCompiler.cs
      find: 'dialect >= Dialect.Decoded && ProcessSensors.OfLinuxAreSelectedBy'
      replace: 'ProcessSensors.OfLinuxAreSelectedBy'
  test: LinuxCommandTests.Level_3_raises_an_alarm_for_the_caller_and_for_root

- name: All accounts of a Linux host are one
  patches:
    - file: src/Cep/KeySpelling.cs
      find: '"root" || _accountName == alarm._accountName;'
      replace: '"root" || _accountName.Length > 0;'
  test: LinuxCommandTests.Only_root_shares_an_alarm_with_another_account

- name: An alarm of root takes other accounts at any time
  patches:
    - file: src/Cep/OpenSpellings.cs
      find: 'table.Rule.JoinsRoot && isClose'
      replace: 'table.Rule.JoinsRoot'
  test: TwoSensorTests.An_alarm_of_root_does_not_hide_a_later_command_of_another_account

- name: An excepted alarm takes other spellings
  patches:
    - file: src/Cep/Engine/AlarmPublisher.cs
      find: 'other is null || output.IsSuppressed('
      replace: 'other is null || key.IsEmpty && output.IsSuppressed('
  test: TwoSensorTests.An_excepted_alarm_takes_no_other_spelling

- name: The cases of a Windows account count apart
  patches:
    - file: src/Cep/Engine/CorrelationEngine.cs
      find: 'table.Rule.NameParts != 0'
      replace: 'table.Rule.NameParts < 0'
  test: CorrelationTests.A_Windows_account_is_one_in_any_case
