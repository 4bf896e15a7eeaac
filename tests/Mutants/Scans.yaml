# Defects in the replicated scan inventory.

- name: A snapshot lacks the scans
  patches:
    - file: src/Replicated/Scans/AgreedScans.cs
      find: 'Revision == 0'
      replace: 'Revision >= 0'
  test: ScanTests.A_large_host_is_replaced_atomically_across_a_restart

- name: A restart drops a running import
  patches:
    - file: src/Replicated/Scans/AgreedScans.cs
      find: 'keepsUnused: true'
      replace: 'keepsUnused: false'
  test: ScanTests.A_large_host_is_replaced_atomically_across_a_restart

- name: Unused vulnerabilities pile up
  patches:
    - file: src/Replicated/Scans/ScansHandler.cs
      find: 'edit.More'
      replace: 'true'
  test: ScanTests.Only_a_newer_vulnerability_scan_replaces_findings

- name: A scan from the future is accepted
  patches:
    - file: src/Replicated/Scans/ScansHandler.cs
      find: 'record.Time > latest'
      replace: 'record.Time == latest'
  test: ScanTests.Conflicting_future_and_unauthorized_edits_are_rejected

- name: The inventory is unbounded
  patches:
    - file: src/Replicated/Scans/ScansHandler.cs
      find: 'request.After.CheckSize()'
      replace: 'null'
  test: ScanTests.The_inventory_is_bounded

- name: Outputs name scanned hosts
  patches:
    - file: src/Replicated/Scans/ScansHandler.cs
      find: '", hosts)'
      replace: '", request.Records[^1].Key)'
  test: ScanTests.Outputs_get_no_hosts_or_findings

- name: Level 4 accepts the login of a scan
  patches:
    - file: src/Replicated/Scans/ScansHandler.cs
      find: '!hasLogins && '
      replace: 'hasLogins && '
  test: ScanTests.The_login_of_a_scan_requires_level_5
