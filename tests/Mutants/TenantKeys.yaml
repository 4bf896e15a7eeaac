- name: One core gives another a key of a tenant
  patches:
    - file: src/Mis.Core/Archives/TenantKeyModule.cs
      find: 'if (older.Count >= votes.OneCorrect) return agreed;'
      replace: 'if (older.Count == 0) return agreed;'
  test: TenantColdTests.One_core_cannot_give_another_a_key_unless_too_few_are_older

- name: The signature of a cold object counts in every tenant
  patches:
    - file: src/Mis.Core/Cold/Adoption/ColdTimeline.cs
      find: 'signature.Domain == Domain && '
      replace: ''
  test: TenantColdTests.The_signature_of_a_tenants_object_vouches_for_no_other_tenant

- name: The removal of a tenant deletes the objects of another domain
  patches:
    - file: src/Archive/Erasing/RemovedObjects.cs
      find: 'name.Split(''/'')[0].EndsWith(tag, StringComparison.Ordinal)'
      replace: 'tag.Length > 0'
  test: TenantColdTests.A_removal_deletes_only_the_tenants_objects_in_this_domain_and_counts_the_locked_ones

- name: Seals whose batches did not fit into the cache count as empty
  patches:
    - file: src/Mis.Core/Healing/SealCache.cs
      find: 'if (!hasBatches) return'
      replace: 'if (!hasBatches || run.Batches is null) return'
  test: SealCacheTests.Beyond_its_limit_only_tenants_with_batches_read_again
