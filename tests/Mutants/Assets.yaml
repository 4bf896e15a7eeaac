# Defects in the replicated assets.

- name: Stale assets replace newer ones
  patches:
    - file: src/Replicated/Assets/AssetsHandler.cs
      find: 'RulesDecision.HashOf(assets.Source.Text)'
      replace: 'request.Replaces'
  test: AssetTests.A_change_must_name_the_text_that_it_replaces

- name: A restart loses the assets
  patches:
    - file: src/Replicated/Assets/AgreedAssets.cs
      find: 'Replace(source, assets ??'
      replace: 'Replace(source, Current ??'
  test: AssetTests.The_largest_list_fits_in_a_decision_and_survives_restarts
