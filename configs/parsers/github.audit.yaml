# The audit log of a GitHub organization or enterprise, from the API, an export or streaming. Values without a target keep their names as
# labels. actor_ip is present only if the owner has enabled IP address disclosure.
parser: github.audit
version: 2
dataset: github.audit
device: true
programs: [github, github_audit]
contains: ['"actor"', '"_document_id"', '"actor_ip"', '"org"']
set: {event.category: api, event.action: api_call, event.outcome: success}
tables:
  action:
    user.login: {event.category: authentication, event.action: login}
    user.failed_login: {event.category: authentication, event.action: login, event.outcome: failure}
    user.logout: {event.category: session, event.action: session_closed}
    org.add_member: {event.category: iam, event.action: user_added}
    org.remove_member: {event.category: iam, event.action: user_removed}
    team.add_member: {event.category: iam, event.action: group_member_added}
    team.remove_member: {event.category: iam, event.action: group_member_removed}
    org.update_member: {event.category: iam, event.action: role_granted}
    business.add_admin: {event.category: iam, event.action: role_granted, labels.role: admin}
    two_factor_authentication.disabled: {event.category: iam, event.action: mfa_removed}
    org.disable_two_factor_requirement: {event.category: iam, event.action: mfa_removed}
    business.disable_two_factor_requirement: {event.category: iam, event.action: mfa_removed}
    org.disable_saml: {event.category: iam, event.action: federation_changed}
    org.update_saml_provider_settings: {event.category: iam, event.action: federation_changed}
    business.disable_saml: {event.category: iam, event.action: federation_changed}
    business.update_saml_provider_settings: {event.category: iam, event.action: federation_changed}
    audit_log_streaming.destroy: {event.category: configuration, event.action: logging_disabled}
  new_member:
    admin: {event.action: role_granted}
  service: # These names stand for the service itself. As accounts, they would join unrelated alarms.
    github: {user.name: '', labels.automatic: 'true'}
messages:
  - pairs: json_paths
    has: [action, '@timestamp | created_at', _document_id | org | business | actor_ip | actor_location.country_code | repo]
    lacks: [level, msg] # The log of an application
    keep_others: true
    fields:
      '@timestamp | created_at': '@timestamp auto'
      action: event.code, table action
      actor: user.name, table service
      actor_id: user.id
      actor_ip: source.ip
      user_agent: user_agent.original
      user: destination.user.name
      team: group.name
      org | business: labels.account
      permission: labels.role, labels.permission
      '[action=org.add_member].permission': table new_member
examples:
  - line: '{"@timestamp":1796119200123,"_document_id":"d-1","action":"repo.access","actor":"alice","actor_id":7,"actor_ip":"203.0.113.9","created_at":1796119200123,"org":"example","repo":"example/shop","user_agent":"Mozilla/5.0","visibility":"public"}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123000000Z', event.action: api_call, event.code: repo.access, user.name: alice, source.ip: 203.0.113.9,
       user_agent.original: Mozilla/5.0, labels.account: example, labels.repo: example/shop, labels.visibility: public}
  - line: '<30>Dec  1 10:00:01 git-1 github_audit: {"action":"user.failed_login","actor":"bob","actor_ip":"198.51.100.4","created_at":1796119201000}'
    fields: {event.category: authentication, event.action: login, event.outcome: failure, user.name: bob, source.ip: 198.51.100.4}
  - line: '{"@timestamp":1796119202000,"action":"org.add_member","actor":"alice","org":"example","user":"bob","permission":"admin"}'
    fields: {event.action: role_granted, labels.role: admin, destination.user.name: bob}
  - line: '{"@timestamp":1796119203000,"action":"secret_scanning_alert.create","actor":"github","org":"example"}'
    fields: {user.name: '', labels.automatic: 'true'}
