# Defects in the conditions of docs/internals/catching-up.md.

- name: Anyone signs a missed description
  patches:
    - file: src/Domain/Changes/DescriptionChain.cs
      find: 'NextDomain.Read(present, next)'
      replace: 'DomainDescription.Parse(next.Text)'
  test: DescriptionChainTests.End_signatures_do_not_replace_the_administrator

- name: A missed description needs no end signatures
  patches:
    - file: src/Domain/Changes/DescriptionChain.cs
      find: 'copies.Where(votes.HasEnded)'
      replace: 'copies'
  test: DescriptionChainTests.Without_end_signatures_two_cores_need_their_pinned_keys

- name: Unknown keys confirm a description
  patches:
    - file: src/Domain/Changes/DescriptionChain.cs
      find: 'page.Key.Span.SequenceEqual(present[page.From].PublicKey.Span)'
      replace: 'true'
  test: DescriptionChainTests.Without_end_signatures_two_cores_need_their_pinned_keys

- name: f pinned keys confirm a description
  patches:
    - file: src/Domain/Changes/DescriptionChain.cs
      find: 'step)) > present'
      replace: 'step)) >= present'
  test: DescriptionChainTests.Without_end_signatures_two_cores_need_their_pinned_keys

- name: A replaced core confirms a missed recovery
  patches:
    - file: src/Domain/Changes/DescriptionChain.cs
      find: '.Since < step'
      replace: '.Since <= step'
  test: DescriptionChainTests.A_core_that_a_recovery_replaces_cannot_confirm_it

- name: f core addresses are enough
  patches:
    - file: src/Domain/Changes/DescriptionChain.cs
      find: 'cores.Count <= '
      replace: 'cores.Count < '
  test: DescriptionChainTests.A_description_needs_more_senders_than_can_be_faulty

- name: t relays are enough
  patches:
    - file: src/Domain/Changes/DescriptionChain.cs
      find: 'relays <= '
      replace: 'relays < '
  test: DescriptionChainTests.A_description_needs_more_senders_than_can_be_faulty
