# Defects in the budget of rules and in the limits of conditions.

- name: An undecided test is false under not
  patches:
    - file: src/Cep/Matching/RuleBudget.cs
      find: '_fuel.IsExhausted ? null : holds'
      replace: 'holds'
  test: FuelTests.A_rule_without_fuel_is_undecided_and_does_not_match
  arguments: ['not(@)']

- name: Every rule has the whole reserve
  patches:
    - file: src/Cep/Matching/RuleBudget.cs
      find: '_reserveUsed += '
      replace: '_ = '
  test: FuelTests.Costly_rules_share_a_reserve_and_do_not_blind_an_ordinary_one

- name: The reserve is not refilled
  patches:
    - file: src/Cep/Matching/RuleBudget.cs
      find: '_reserveUsed = 0;'
      replace: ''
  test: FuelTests.Costly_rules_share_a_reserve_and_do_not_blind_an_ordinary_one

- name: Shares do not shrink with the rules
  patches:
    - file: src/Cep/Matching/RuleBudget.cs
      find: 'bytes / _rules,'
      replace: 'bytes,'
  test: FuelTests.Costly_rules_share_a_reserve_and_do_not_blind_an_ordinary_one

- name: Cheap rules run without fuel however many they are
  patches:
    - file: src/Cep/Matching/RuleBudget.cs
      find: ' && rule.StepsPerByte * _rules <= SharedSteps'
      replace: ''
  test: FuelTests.Costly_rules_share_a_reserve_and_do_not_blind_an_ordinary_one

- name: One rule takes all the reserve
  patches:
    - file: src/Cep/Matching/RuleBudget.cs
      find: 'share + (reserve / 2)'
      replace: 'share + reserve'
  test: FuelTests.One_rule_leaves_half_of_the_reserve

- name: Steps run without fuel
  patches:
    - file: src/Cep/Matching/RuleBudget.cs
      find: 'condition.Holds(view, _fuel);'
      replace: 'condition.Holds(view);'
  test: FuelTests.A_costly_step_leaves_its_whole_rule_undecided

- name: Rules with lists share the budget
  patches:
    - file: src/Cep/Matching/EventMatcher.cs
      find: '_budget.Begin(rules.Length - own - ofLists);'
      replace: '_budget.Begin(rules.Length);'
  test: FuelTests.Rules_with_lists_take_nothing_from_the_others

- name: A header is tested at any cost
  patches:
    - file: src/Query/Conditions/Condition.cs
      find: ' && test.Steps(EventWord.LengthMax) <= MaxHeaderSteps'
      replace: ''
  test: FuelTests.A_costly_test_of_the_header_needs_fuel_too

- name: Tests of the header have no limit
  patches:
    - file: src/Cep/RuleCompiler.cs
      find: 'if (rule is not null) ChargeForHeader(rule);'
      replace: ''
  test: FuelTests.Cheap_tests_of_the_header_count_in_the_cost_of_rules

- name: A member sends undecided matches
  patches:
    - file: src/Cep/Matching/BatchMatches.cs
      find: 'if (_undecided is not null) return;'
      replace: ''
  test: FuelTests.What_a_member_sends_is_what_a_core_with_disabled_rules_finds

- name: An undecided exception suppresses
  patches:
    - file: src/Cep/Matching/MatchFilter.cs
      find: 'holds != true'
      replace: 'holds == false'
  test: FuelTests.An_undecided_exception_suppresses_nothing

- name: An index that gives up excludes rules
  patches:
    - file: src/Cep/Matching/RuleIndex.cs
      find: 'out _) is not null'
      replace: 'out _) is not true'
  test: FuelTests.An_index_that_gives_up_loses_no_rule

- name: Each batch raises the alarm again
  patches:
    - file: src/Replicated/Detection/RuleCostAlarms.cs
      find: 'stream, Hour)'
      replace: 'stream, 1)'
  test: RuleCostTests.The_alarm_names_the_rule_the_edge_and_the_event_once_an_hour

- name: One event raises any number of alarms
  patches:
    - file: src/Replicated/Detection/RuleCostAlarms.cs
      find: '.Take(MaxRulesPerBatch)'
      replace: ''
  test: RuleCostTests.A_batch_names_only_its_costliest_rules

- name: Level 3 has fuel
  patches:
    - file: src/Replicated/Detection/Correlation.cs
      find: '_domain.Has(Feature.BoundedPatterns)'
      replace: 'true'
  test: RuleCostTests.Level_3_has_no_fuel

- name: Exceptions run without fuel
  patches:
    - file: src/Replicated/Detection/ActiveTuning.cs
      find: 'hasFuel ? new()'
      replace: 'hasFuel && rules.Rules.IsDefault ? new()'
  test: RuleCostTests.A_costly_exception_suppresses_nothing_and_is_reported

- name: Each exception has the whole limit
  patches:
    - file: src/Replicated/Rules/TuningHandler.cs
      find: 'bytes }, used)'
      replace: 'bytes })'
  test: RuleCostTests.Exceptions_share_a_limit

- name: Level 3 rejects ordered rules above the limit
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: '_authorizer.Domain.Has(Feature.BoundedPatterns)'
      replace: 'true'
  test: RuleCostTests.Rules_above_the_limit_are_not_admitted_and_deployed_ones_can_be_removed
  arguments: [3, true]

- name: Level 4 applies ordered rules above the limit
  patches:
    - file: src/Replicated/Decisions/DecisionDispatcher.cs
      find: '_authorizer.Domain.Has(Feature.BoundedPatterns)'
      replace: 'false'
  test: RuleCostTests.Rules_above_the_limit_are_not_admitted_and_deployed_ones_can_be_removed
  arguments: [4, false]

- name: Rules above the limit cannot be removed
  patches:
    - file: src/Replicated/Rules/RulesHandler.cs
      find: '.AtLeast(correlation.Rules.Cost)'
      replace: ''
  test: RuleCostTests.Rules_above_the_limit_are_not_admitted_and_deployed_ones_can_be_removed
  arguments: [3, true]
