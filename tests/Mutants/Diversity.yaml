# Defects in the rules of docs/internals/protocols/diversity.md.

- name: All draws of a core use one coin (V1)
  patches:
    - file: src/Analysis/Diversity/DrawBook.cs
      find: '/{draw.Grant}'
      replace: ''
  test: DrawTests.V1_only_a_grant_requests_the_coin

- name: The worst image never gets a chance (V2)
  patches:
    - file: src/Analysis/Diversity/ImageDraw.cs
      find: '.Take(1)'
      replace: '.Take(0)'
  test: DrawTests.V2_ten_thousand_draws_are_fair_and_better_than_blind_choice

- name: Weights are not capped (V3)
  patches:
    - file: src/Analysis/Diversity/ImageDraw.cs
      find: 'Math.Min(weight, cap)'
      replace: 'weight'
  test: DrawTests.V3_a_flawless_candidate_gets_less_than_half

- name: Every grant draws (V4)
  patches:
    - file: src/Analysis/Diversity/DrawBook.cs
      find: 'if (Current.DrawOf(core.Core) is null) '
      replace: ''
  test: DrawTests.V4_abandoning_a_grant_gives_no_second_draw

- name: A late coin changes the image (V5)
  patches:
    - file: src/Analysis/Diversity/DrawBook.cs
      find: 'draw.Result is null && coinOf'
      replace: 'coinOf'
  test: DrawTests.V5_a_missing_coin_times_out_and_a_late_one_is_ignored

- name: A drawn image runs at once (V6)
  patches:
    - file: src/Analysis/Diversity/DrawBook.cs
      find: ' && core.Last?.Number >= draw.Grant'
      replace: ''
  test: DrawTests.V6_the_image_runs_once_the_renewal_has_finished

- name: A new pool cancels all draws (V7)
  patches:
    - file: src/Analysis/Diversity/DrawBook.cs
      find: 'OutcomesOf(draw).All(pool.Candidates.Contains)'
      replace: 'false'
  test: DrawTests.V7_a_new_pool_cancels_only_the_draw_of_a_removed_image
