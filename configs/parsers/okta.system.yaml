# The Okta System Log. Values without a target keep their names as labels. Exports from data warehouses write the top-level names in
# lowercase.
parser: okta.system
version: 3
dataset: okta.system
utc: true
device: true
programs: [okta]
contains: '"published"'
set: {event.category: api, event.action: api_call}
tables:
  # A sign-in also has a record for each factor and policy, so only user.session.start is the login.
  type:
    user.session.start: {event.category: authentication, event.action: login}
    user.session.end: {event.category: session, event.action: session_closed}
    user.authentication.auth_via_mfa: {event.category: authentication, event.action: credential_checked}
    user.authentication.verify: {event.category: authentication, event.action: credential_checked}
    user.authentication.sso: {event.category: authentication, event.action: application_opened}
    user.account.lock: {event.category: iam, event.action: user_locked}
    user.lifecycle.create: {event.category: iam, event.action: user_added}
    user.lifecycle.delete.completed: {event.category: iam, event.action: user_removed}
    group.user_membership.add: {event.category: iam, event.action: group_member_added}
    group.user_membership.remove: {event.category: iam, event.action: group_member_removed}
    user.account.privilege.grant: {event.category: iam, event.action: role_granted}
    group.privilege.grant: {event.category: iam, event.action: role_granted}
    user.mfa.factor.deactivate: {event.category: iam, event.action: mfa_removed}
    user.mfa.factor.suspend: {event.category: iam, event.action: mfa_removed}
    user.mfa.factor.reset_all: {event.category: iam, event.action: mfa_removed}
    system.api_token.create: {event.category: iam, event.action: credential_added}
    system.idp.lifecycle.create: {event.category: iam, event.action: federation_changed}
    system.idp.lifecycle.update: {event.category: iam, event.action: federation_changed}
    system.log_stream.lifecycle.deactivate: {event.category: configuration, event.action: logging_disabled}
    system.log_stream.lifecycle.delete: {event.category: configuration, event.action: logging_disabled}
    security.threat.detected: {event.category: threat, event.action: risk_detected}
    security.attack.start: {event.category: threat, event.action: risk_detected}
    security.breached_credential.detected: {event.category: threat, event.action: risk_detected}
    user.risk.detect: {event.category: threat, event.action: risk_detected}
  result:
    SUCCESS: {event.outcome: success}
    ALLOW: {event.outcome: success}
    FAILURE: {event.outcome: failure}
    DENY: {event.outcome: failure}
    UNANSWERED: {event.outcome: failure}
    ABANDONED: {event.outcome: failure}
    '*': {event.outcome: unknown}
  # Only a wrong credential or account is a guess. The other failed logins are policy denials, expired passwords and the like.
  login_result:
    DENY: {tags: same_attempt}
    UNANSWERED: {tags: same_attempt}
    ABANDONED: {tags: same_attempt}
  login_failure:
    INVALID_CREDENTIALS: {}
    VERIFICATION_ERROR: {}
    UNKNOWN_USER: {}
    LOCKED_OUT: {}
    '*': {tags: same_attempt}
  service: # These names stand for the service itself. As accounts, they would join unrelated alarms.
    system@okta.com: {user.name: '', labels.automatic: 'true'}
    unknown: {user.name: ''}
messages:
  - pairs: json_paths
    has: [eventType | eventtype, published, uuid | actor.id | actor.alternateId]
    keep_others: true
    fields:
      published: '@timestamp iso'
      eventType | eventtype: event.code, table type
      outcome.result: labels.outcome.result, table result
      outcome.reason: event.reason
      '[eventType=user.session.start].outcome.result | [eventtype=user.session.start].outcome.result': table login_result
      '[eventType=user.session.start].outcome[result=FAILURE].reason | [eventtype=user.session.start].outcome[result=FAILURE].reason': table login_failure
      actor.alternateId: user.name, table service
      '[eventType=user.risk.detect].target[type=User].alternateId | [eventType=security.breached_credential.detected].target[type=User].alternateId': user.name
      actor.id: user.id
      client.ipAddress: source.ip # request.ipChain includes what the client claims.
      client.userAgent.rawUserAgent: user_agent.original
      target[type=User].alternateId: destination.user.name unless unknown
      target[type=UserGroup].displayName: group.name
      debugContext.debugData.privilegeGranted | debugcontext.debugData.privilegeGranted: labels.role
      debugcontext.debugData.factor: labels.debugContext.debugData.factor
      debugContext.debugData{} | debugcontext.debugData{}: labels.debugData
      securitycontext.isProxy: labels.securityContext.isProxy
      authenticationcontext.externalSessionId: labels.authenticationContext.externalSessionId
      legacyeventtype: labels.legacyEventType
      displaymessage: labels.displayMessage
      target[].displayName: labels.target.displayName
      target[].alternateId: labels.target.alternateId
      target[].type: labels.target.type
examples:
  - line: '{"actor":{"id":"00u1","type":"User","alternateId":"alice@corp.example"},"client":{"userAgent":{"rawUserAgent":"Mozilla/5.0"},"ipAddress":"203.0.113.9"},"displayMessage":"User login to Okta","eventType":"user.session.start","outcome":{"result":"FAILURE","reason":"INVALID_CREDENTIALS"},"published":"2026-12-01T10:00:00.123Z","securityContext":{"isProxy":false},"severity":"INFO","uuid":"e-1","request":{"ipChain":[{"ip":"198.51.100.66"},{"ip":"203.0.113.9"}]},"target":null}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123000000Z', event.category: authentication, event.action: login, event.outcome: failure,
       event.reason: INVALID_CREDENTIALS, user.name: alice@corp.example, source.ip: 203.0.113.9, user_agent.original: Mozilla/5.0,
       labels.securityContext.isProxy: 'false'}
  - line: '{"actor":{"id":"00u1","alternateId":"alice@corp.example"},"eventType":"group.user_membership.add","outcome":{"result":"SUCCESS"},"published":"2026-12-01T10:00:01.000Z","target":[{"type":"User","alternateId":"bob@corp.example","displayName":"Bob"},{"type":"UserGroup","alternateId":"unknown","displayName":"Finance"}]}'
    fields:
      {event.action: group_member_added, event.outcome: success, destination.user.name: bob@corp.example, group.name: Finance,
       labels.target.displayName: Bob, labels.target.displayName__2: Finance}
  - line: '{"actor":{"alternateId":"alice@corp.example"},"eventtype":"user.account.privilege.grant","published":"2026-12-01 10:00:02.000","debugcontext":{"debugData":{"privilegeGranted":"Super administrator"}},"securitycontext":{"isProxy":true}}'
    fields:
      {'@timestamp': '2026-12-01T10:00:02.000000000Z', event.action: role_granted, labels.role: Super administrator,
       labels.securityContext.isProxy: 'true', labels.debugData: '{"privilegeGranted":"Super administrator"}'}
  - line: '{"actor":{"alternateId":"bob@corp.example"},"eventType":"user.session.start","published":"2026-12-01T10:00:03Z","outcome":{"result":"FAILURE","reason":"PASSWORD_EXPIRED"}}'
    fields: {event.outcome: failure, tags: same_attempt}
  - line: '{"actor":{"alternateId":"unknown"},"eventType":"user.session.start","published":"2026-12-01T10:00:04Z","outcome":{"result":"FAILURE","reason":"VERIFICATION_ERROR"}}'
    fields: {event.outcome: failure, tags: '', user.name: ''}
  - line: '{"actor":{"alternateId":"system@okta.com"},"eventType":"user.risk.detect","published":"2026-12-01T10:00:05Z","target":[{"type":"User","alternateId":"bob@corp.example"}]}'
    fields: {event.action: risk_detected, user.name: bob@corp.example}
