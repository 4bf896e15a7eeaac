# Defects in the risk that adds up over alarms.

- name: Risk ignores the severity
  patches:
    - file: src/Cep/AlarmRisk.cs
      find: 'AlarmSeverity.High => 6'
      replace: 'AlarmSeverity.High => 1'
  test: AlarmChainTests.Risk_adds_the_weight_of_each_rule_once

- name: Risk counts each alarm of a rule
  patches:
    - file: src/Cep/AlarmRisk.cs
      find: 'GetBytes(alarm.RuleId)'
      replace: 'GetBytes(alarm.Id.ToString())'
  test: AlarmChainTests.Risk_adds_the_weight_of_each_rule_once

- name: Risk keeps most of a weight that another edge repeats
  patches:
    - file: src/Cep/KeyWindow.cs
      find: 'rule.WeightOf(item) - rule.WeightOf(_items[place])'
      replace: 'rule.WeightOf(item) - new Amount(_items[place].Count)'
  test: AlarmChainTests.Risk_counts_a_rule_once_if_two_edges_raise_its_alarms

- name: All rules include those that count alarms
  patches:
    - file: src/Cep/AlarmRisk.cs
      find: '=> !rule.CountedRules().Any();'
      replace: '=> !rule.CountsAllRules();'
  test: AlarmChainTests.Risk_adds_the_weight_of_each_rule_once

- name: Level 3 counts all rules
  patches:
    - file: src/Cep/RuleChains.cs
      find: '_dialect >= Dialect.Decoded && rule.CountsAllRules()'
      replace: 'rule.CountsAllRules()'
  test: AlarmChainTests.Earlier_levels_know_neither_all_rules_nor_risk

- name: Level 3 sums risk
  patches:
    - file: src/Cep/AlarmRisk.cs
      find: 'dialect >= Dialect.Decoded && rule is'
      replace: 'dialect >= Dialect.Typed && rule is'
  test: AlarmChainTests.Earlier_levels_know_neither_all_rules_nor_risk

- name: A full window of risk adds up the hashes of rules
  patches:
    - file: src/Cep/KeyTable.cs
      find: ' && _rule.Kind != RuleKind.Distinct) // Risk'
      replace: ') // Risk'
  test: AlarmChainTests.A_full_window_of_risk_keeps_the_weights
