# Activities of Google Workspace from the Reports API. Some collectors write one record for each of an activity's events, with its name and
# parameters at the top. Services and labels are named as in gcp.audit, which has the logs that Workspace shares, so that rules read both.
parser: google.workspace
version: 2
dataset: google.workspace
utc: true
device: true
programs: [gcp, google, google_workspace]
contains: ['"applicationName"', alertcenter]
set: {event.category: api, event.action: api_call, event.outcome: success}
tables:
  application:
    admin: {service.name: admin.googleapis.com}
    login: {service.name: login.googleapis.com}
  name:
    login_success: {event.category: authentication, event.action: login}
    login_failure: {event.category: authentication, event.action: login, event.outcome: failure}
    logout: {event.category: session, event.action: session_closed}
    2sv_disable: {event.category: iam, event.action: mfa_removed}
    TURN_OFF_2_STEP_VERIFICATION: {event.category: iam, event.action: mfa_removed}
    CREATE_USER: {event.category: iam, event.action: user_added}
    DELETE_USER: {event.category: iam, event.action: user_removed}
    ADD_GROUP_MEMBER: {event.category: iam, event.action: group_member_added}
    REMOVE_GROUP_MEMBER: {event.category: iam, event.action: group_member_removed}
    ASSIGN_ROLE: {event.category: iam, event.action: role_granted}
    GRANT_ADMIN_PRIVILEGE: {event.category: iam, event.action: role_granted}
    authorize: {event.category: iam, event.action: consent_granted}
    download: {event.category: file, event.action: file_downloaded}
  service: # These names stand for the service itself. As accounts, they would join unrelated alarms.
    Google: {user.name: '', labels.automatic: 'true'}
    SYSTEM: {user.name: '', labels.automatic: 'true'}
messages:
  - pairs: json_paths
    has: [id.applicationName, id.time | id.customerId | actor.email | events.name | type]
    fields:
      id.time: '@timestamp auto'
      id.applicationName: service.name, labels.application, table application
      events.name | name: event.code, table name
      events[].name | name: labels.eventName
      events.type | type: labels.eventType
      # A warning has no actor, and is about the affected account.
      actor.email | events.parameters[name=affected_email_address].value | parameters.affected_email_address | actor.key: user.name, table service
      actor.profileId: user.id
      ipAddress: source.ip
      id.customerId: labels.account
      events.parameters[name=USER_EMAIL].value | events.parameters[name=affected_email_address].value | parameters.USER_EMAIL | parameters.affected_email_address: destination.user.name
      events.parameters[name=GROUP_EMAIL].value | parameters.GROUP_EMAIL: group.name
      events.parameters[name=ROLE_NAME].value | parameters.ROLE_NAME: labels.role
      events.parameters[name=SETTING_NAME].value | parameters.SETTING_NAME: labels.setting_name
      events.parameters[name=NEW_VALUE].value | parameters.NEW_VALUE: labels.new_value
      events.parameters[name=login_failure_type].value | parameters.login_failure_type: event.reason, table google_failure
      events.parameters[name=is_suspicious].boolValue | parameters.is_suspicious: labels.is_suspicious
      events[name=rule_trigger].parameters[name=rule_name].value | [name=rule_trigger].parameters.rule_name: rule.name
      events[name=rule_trigger].parameters[name=severity].value | [name=rule_trigger].parameters.severity: table vendor_alert
      events.parameters[name=doc_id].value | parameters.doc_id: labels.doc_id
      events.parameters[name=visibility].value | parameters.visibility: labels.visibility
      events.parameters{} | parameters{}: labels.parameters
  # The Alert Center, which also has notices about Google's service
  - pairs: json_paths
    if: {type: [Apps outage, Google Operations, AppMaker Default Cloud SQL setup]}
    has: [alertId, customerId, createTime]
    set: {host.name: '', service.name: alertcenter.googleapis.com}
    fields:
      createTime: '@timestamp auto'
      type: event.code
      alertId: labels.alert_id
      customerId: labels.account
      data{}: labels.parameters
  - pairs: json_paths
    has: [alertId, customerId, type, createTime]
    set: {event.category: intrusion_detection, event.action: alert, host.name: '', service.name: alertcenter.googleapis.com}
    fields:
      createTime: '@timestamp auto'
      type: rule.name
      metadata.severity | type: table vendor_alert # Low without a severity
      alertId: labels.alert_id
      customerId: labels.account
      data.email | data.actorEmail | data.ruleViolationInfo.triggeringUserEmail | data.messages.recipient: user.name
      data.loginDetails.ipAddress: source.ip
      data{}: labels.parameters
examples:
  - line: '{"kind":"admin#reports#activity","id":{"time":"2026-12-01T10:00:00.123Z","applicationName":"login","customerId":"C1"},"actor":{"email":"alice@corp.example","profileId":"7"},"ipAddress":"203.0.113.9","events":[{"type":"login","name":"login_failure","parameters":[{"name":"login_failure_type","value":"login_failure_invalid_password"}]}]}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123000000Z', event.action: login, event.outcome: failure, user.name: alice@corp.example,
       source.ip: 203.0.113.9, service.name: login.googleapis.com, event.reason: login_failure_invalid_password, labels.account: C1}
  - line: '{"id":{"time":"2026-12-01T10:00:01Z","applicationName":"drive"},"actor":{"email":"bob@corp.example"},"events":[{"name":"edit"},{"name":"change_document_visibility","parameters":[{"name":"visibility","value":"people_with_link"}]}]}'
    fields: {service.name: drive, labels.eventName__2: change_document_visibility, labels.visibility: people_with_link}
  - line: '{"id":{"time":"2026-12-01 10:00:02","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"name":"ASSIGN_ROLE","parameters":{"ROLE_NAME":"_SEED_ADMIN_ROLE","USER_EMAIL":"bob@corp.example"}}'
    fields: {event.action: role_granted, event.code: ASSIGN_ROLE, destination.user.name: bob@corp.example, labels.role: _SEED_ADMIN_ROLE}
  - line: '{"id":{"time":"2026-12-01T10:00:03Z","applicationName":"login"},"actor":{"callerType":"KEY","key":"Google"},"events":[{"name":"suspicious_login","parameters":[{"name":"affected_email_address","value":"bob@corp.example"}]}]}'
    fields: {user.name: bob@corp.example}
  - line: '{"id":{"time":"2026-12-01T10:00:04Z","applicationName":"admin"},"actor":{"callerType":"KEY","key":"SYSTEM"},"events":[{"name":"SUSPEND_USER"}]}'
    fields: {user.name: '', labels.automatic: 'true'}
  - line: '{"id":{"time":"2026-12-01T10:00:05Z","applicationName":"login"},"events":[{"name":"login_failure","parameters":[{"name":"login_failure_type","value":"login_failure_access_code_disallowed"}]}]}'
    fields: {event.outcome: failure, tags: same_attempt}
  - line: '{"alertId":"a-1","customerId":"C1","createTime":"2026-12-01T10:00:06Z","type":"Leaked password","data":{"@type":"type.googleapis.com/google.apps.alertcenter.type.AccountWarning","email":"bob@corp.example"},"metadata":{"severity":"HIGH"}}'
    fields: {event.action: alert, rule.name: Leaked password, labels.alert_severity: high, user.name: bob@corp.example}
  - line: '{"alertId":"a-2","customerId":"C1","createTime":"2026-12-01T10:00:07Z","type":"Apps outage","data":{"@type":"type.googleapis.com/google.apps.alertcenter.type.AppsOutage"},"metadata":{"severity":"HIGH"}}'
    fields: {event.action: api_call, event.code: Apps outage, labels.alert_severity: ''}
