# Defects of the notice that a restore or a recovery has lost decisions.

- name: Only the provider learns of a restore
  patches:
    - file: src/Replicated/Decisions/DecisionHistory.cs
      find: 'if (domain.Has(Feature.RestoreNotices))'
      replace: 'if (domain.Has(Feature.RestoreNotices) && domain.Tenant.IsDefault)'
  test: LostDecisionTests.Each_tenant_learns_once_of_the_time_of_the_backup_and_nothing_about_the_provider

- name: A displaced notice of a restore returns
  patches:
    - file: src/Replicated/Decisions/DecisionHistory.cs
      find: 'oldest.Epoch == domain.Epoch'
      replace: 'oldest.Epoch > domain.Epoch'
  test: LostDecisionTests.A_recovery_names_the_newest_decision_that_remains_and_a_displaced_notice_does_not_return
