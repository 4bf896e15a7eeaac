# Defects in typed comparisons and decimal sums.

- name: The index misses an escaped item
  patches:
    - file: src/Cep/Matching/RuleIndex.cs
      find: 'isTyped && _field.IsLabel'
      replace: '!isTyped && _field.IsLabel'
  test: TypedFieldTests.Escapes_hide_no_item

- name: A restored alarm loses its fraction
  patches:
    - file: src/Cep/Engine/OpenAlarmsForm.cs
      find: 'alarm.Total.Fraction > 0'
      replace: 'alarm.Total.Fraction < 0'
  test: TypedFieldTests.Sums_are_exact_and_survive_a_restore

- name: The digest ignores the fraction of a threshold
  patches:
    - file: src/Cep/Rule.cs
      find: 'WriteInt64(fraction)'
      replace: 'WriteInt64(0)'
  test: TypedFieldTests.Sums_are_exact_and_survive_a_restore

- name: A full window loses fractions
  patches:
    - file: src/Cep/KeyWindow.cs
      find: '.Pack()'
      replace: '.Whole'
  test: TypedFieldTests.A_full_window_stays_exact

- name: Level 2 adds decimals
  patches:
    - file: src/Cep/RuleCompiler.cs
      find: 'isNumber && dialect >= Dialect.Typed'
      replace: 'isNumber'
  test: TypedFieldTests.An_upgrade_keeps_the_sums_of_integers

- name: Chained rules skip decimals
  patches:
    - file: src/Cep/AlarmPartCompiler.cs
      find: 'if (dialect >= Dialect.Typed)'
      replace: 'if (dialect < Dialect.Typed)'
  test: TypedFieldTests.Conditions_on_alarms_have_types
