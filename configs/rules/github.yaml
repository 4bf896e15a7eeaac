# The audit log of a GitHub organization or enterprise.
rules:
  - id: github-repository-public
    version: 1
    title: GitHub repository made public
    description: >-
      The code and its whole history are visible to everyone. If that is not intended, make the repository private and rotate every secret
      that it ever contained.
    severity: high
    attack: [T1567.001]
    where: >-
      event.dataset == github.audit and event.code == repo.access and labels.visibility like public
    key: [user.name?, labels.repo?]
    examples:
      - lines:
          - '{"@timestamp":1796119200000,"action":"repo.access","actor":"alice","org":"example","repo":"example/shop","visibility":"public"}'
        alarms: ['alice example/shop']
      - lines:
          - '{"@timestamp":1796119200000,"action":"repo.access","actor":"alice","org":"example","repo":"example/shop","visibility":"private"}'
        alarms: []

  - id: github-protection-removed
    version: 1
    title: GitHub branch protection or secret scanning removed
    description: >-
      Code can reach the branch without review, or secrets can be pushed unnoticed. Restore the setting, and review the pushes since the
      change.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset == github.audit and event.code in (protected_branch.destroy, repository_ruleset.destroy, secret_scanning.disable,
      repository_secret_scanning.disable, repository_secret_scanning_push_protection.disable)
    key: [user.name?, labels.repo?]
    examples:
      - lines:
          - '{"@timestamp":1796119200000,"action":"protected_branch.destroy","actor":"alice","org":"example","repo":"example/shop"}'
        alarms: ['alice example/shop']
      - lines:
          - '{"@timestamp":1796119200000,"action":"protected_branch.create","actor":"alice","org":"example","repo":"example/shop"}'
        alarms: []

  - id: github-repository-transferred
    version: 1
    title: GitHub repository or organization transferred
    description: >-
      The new owner gets the code, its history and its issues. Confirm the transfer, and rotate the secrets of the repository if it left
      your control.
    severity: high
    attack: [T1537]
    where: >-
      event.dataset == github.audit and event.code in (repo.transfer_outgoing, repo.transfer_start, repo.transfer, org.transfer,
      org.transfer_outgoing, business.remove_organization, migration.create)
    key: [user.name?]
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"repo.transfer_outgoing","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"repo.rename","actor":"alice","org":"example"}'
        alarms: []

  - id: github-repositories-cloned
    version: 1
    title: Many GitHub repositories downloaded
    description: >-
      One account cloned or downloaded twenty or more repositories within an hour. Add an exception for backups and builds, and revoke the
      token of any other.
    severity: medium
    attack: [T1213.003]
    where: event.dataset == github.audit and event.code in (git.clone, repo.download_zip) and not user.name ends_with "[bot]"
    key: [user.name?]
    distinct: labels.repo
    threshold: 20
    window_seconds: 3600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 20
            line: '{"created_at":1796119200000,"action":"git.clone","actor":"alice","org":"example","repo":"example/r{n}"}'
        alarms: ['alice']
      - lines:
          - repeat: 20
            line: '{"created_at":1796119200000,"action":"git.clone","actor":"alice","org":"example","repo":"example/shop"}'
        alarms: []

  - id: github-access-added
    version: 1
    title: Application, key, webhook or outside collaborator added on GitHub
    description: >-
      It keeps access to the code after its creator has left. Confirm it with the owner of the repository, and check its permissions.
    severity: low
    attack: [T1098.001, T1671]
    where: >-
      event.dataset == github.audit and event.code in (integration_installation.create, integration_installation.repositories_added,
      org.oauth_app_access_approved, personal_access_token.access_granted, public_key.create, hook.create, hook.config_changed,
      org.add_outside_collaborator, repo.add_member, ssh_certificate_authority.create)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"hook.create","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"hook.destroy","actor":"alice","org":"example"}'
        alarms: []

  - id: github-restriction-lifted
    version: 1
    title: GitHub organization lifted a restriction or security feature
    description: >-
      More addresses or applications can reach the code, or it is no longer scanned. Restore the setting unless the change was planned.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset == github.audit and event.code like ("ip_allow_list.disable*", ip_allow_list_entry.create,
      org.disable_oauth_app_restrictions, ssh_certificate_requirement.disable, private_repository_forking.enable,
      "*advanced_security*disabled*", "business_secret_scanning*.disable*", secret_scanning_new_repos.disable,
      org.secret_scanning_push_protection_disable, "dependabot_alerts*.disable", audit_log_streaming.update)
    key: [user.name?]
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"ip_allow_list.disable","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"ip_allow_list.enable","actor":"alice","org":"example"}'
        alarms: []

  - id: github-protection-bypassed
    version: 1
    title: GitHub branch protection bypassed
    description: >-
      An administrator pushed or merged without the required review or checks. Read the commits.
    severity: low
    attack: [T1195.002, T1685]
    where: event.dataset == github.audit and event.code == protected_branch.policy_override
    key: [user.name?]
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"protected_branch.policy_override","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"protected_branch.rejected_ref_update","actor":"alice","org":"example"}'
        alarms: []

  - id: github-secret-exposed
    version: 2
    title: Secret pushed to GitHub
    description: >-
      Everyone who can read the repository can use the secret, also after the commit is removed. Revoke it, and check where it was used.
    severity: medium
    attack: [T1552.001]
    where: >-
      event.dataset == github.audit and event.code in (secret_scanning_alert.create, secret_scanning_alert.reopen,
      secret_scanning_alert.public_leak, secret_scanning_push_protection.bypass)
    key: [user.name?, labels.repo?]
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"secret_scanning_push_protection.bypass","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"secret_scanning_alert.resolve","actor":"alice","org":"example"}'
        alarms: []
      - lines:
          - '{"@timestamp":1796119200000,"action":"secret_scanning_alert.create","actor":"github","org":"example","repo":"example/shop"}'
        alarms: ['example/shop']

  - id: github-runner-added
    version: 1
    title: Self-hosted runner added, or workflow permissions changed on GitHub
    description: >-
      A runner receives the code and secrets of its jobs, and a workflow from a fork runs the code of a stranger. Confirm the machine or
      the setting.
    severity: low
    attack: [T1677]
    where: >-
      event.dataset == github.audit and event.code like ("*.register_self_hosted_runner", "*.set_default_workflow_permissions",
      "*.set_workflow_permission_can_approve_pr", "*.set_actions_fork_pr_approvals_policy",
      "*.set_actions_private_fork_pr_approvals_policy", "*.set_fork_pr_workflows_policy", environment.remove_protection_rule)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"repo.register_self_hosted_runner","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"repo.self_hosted_runner_online","actor":"alice","org":"example"}'
        alarms: []

  - id: github-repository-deleted
    version: 1
    title: GitHub repository or organization deleted
    description: >-
      Confirm the deletion with its owner. A repository can be restored for 90 days.
    severity: medium
    attack: [T1485]
    where: event.dataset == github.audit and event.code in (repo.destroy, org.delete, org.async_delete)
    key: [user.name?]
    examples:
      - lines:
          - '{"created_at":1796119200000,"action":"repo.destroy","actor":"alice","org":"example"}'
        alarms: ['alice']
      - lines:
          - '{"created_at":1796119200000,"action":"repo.create","actor":"alice","org":"example"}'
        alarms: []
