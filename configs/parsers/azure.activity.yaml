# The Azure activity log, as a diagnostic setting exports it and as the REST API and "az monitor activity-log list" return it.
parser: azure.activity
version: 3
dataset: azure.activity
device: true
programs: [azure]
contains: '"operationName"'
set: {event.category: api, event.action: api_call}
tables:
  # An operation has a record for its start and another for its end.
  result:
    Start: {event.outcome: unknown, tags: same_attempt}
    Started: {event.outcome: unknown, tags: same_attempt}
    Accept: {event.outcome: unknown, tags: same_attempt}
    Accepted: {event.outcome: unknown, tags: same_attempt}
    Success: {event.outcome: success}
    Succeeded: {event.outcome: success}
    Failure: {event.outcome: failure}
    Failed: {event.outcome: failure}
    '*': {event.outcome: unknown}
  kind:
    Write: {labels.category: Administrative}
    Delete: {labels.category: Administrative}
    Action: {labels.category: Administrative}
  operation:
    MICROSOFT.INSIGHTS/DIAGNOSTICSETTINGS/DELETE: {event.category: configuration, event.action: logging_disabled}
    Microsoft.Insights/diagnosticSettings/delete: {event.category: configuration, event.action: logging_disabled}
    microsoft.insights/diagnosticSettings/delete: {event.category: configuration, event.action: logging_disabled}
    MICROSOFT.AUTHORIZATION/ROLEASSIGNMENTS/WRITE: {event.category: iam, event.action: role_granted}
    Microsoft.Authorization/roleAssignments/write: {event.category: iam, event.action: role_granted}
    MICROSOFT.AUTHORIZATION/ELEVATEACCESS/ACTION: {event.category: iam, event.action: role_granted, labels.role: User Access Administrator}
    Microsoft.Authorization/elevateAccess/action: {event.category: iam, event.action: role_granted, labels.role: User Access Administrator}
messages:
  # Alerts of Defender for Cloud
  - pairs: json_paths
    if: {category: [Security]}
    has: [operationName, resourceId, properties.severity | properties.Severity | properties.eventProperties.severity]
    set: {labels.category: Security}
    fields:
      time: '@timestamp auto'
      operationName: event.code
      resultType: labels.result
      properties.eventName | properties.alertDisplayName | operationName: rule.name
      resultDescription: event.reason
      properties.severity | properties.Severity | properties.eventProperties.severity: table vendor_alert
      properties.compromisedEntity | properties.eventProperties.compromisedEntity: host.name
      properties.userName | properties.username | properties.eventProperties.userName: user.name
      tenantId: labels.account
      resourceId: labels.resourceId
  - pairs: json_paths
    if: {category.value: [Security]}
    has: [operationName.value, eventTimestamp, properties.severity | properties.Severity]
    set: {labels.category: Security}
    fields:
      eventTimestamp: '@timestamp iso'
      operationName.value: event.code
      status.value: labels.result
      eventName.value | operationName.value: rule.name
      description: event.reason
      properties.severity | properties.Severity: table vendor_alert
      properties.compromisedEntity: host.name
      properties.userName | properties.username: user.name
      tenantId: labels.account
      resourceId: labels.resourceId
  - pairs: json_paths
    if: {category: [Administrative, Write, Delete, Action, Policy, Security, Alert, Autoscale, Recommendation, ServiceHealth, ResourceHealth]}
    has: [operationName, resourceId]
    fields:
      time: '@timestamp auto'
      operationName: event.code, table operation
      resultType: labels.result, table result
      properties.statusMessage | resultDescription: event.reason
      identity.claims.http://schemas.xmlsoap.org/ws/2005/05/identity/claims/upn | identity.claims.http://schemas.xmlsoap.org/ws/2005/05/identity/claims/name | identity.claims.name | identity.claims.appid: user.name
      identity.claims.http://schemas.microsoft.com/identity/claims/objectidentifier | identity.authorization.evidence.principalId: user.id
      callerIpAddress: source.ip
      tenantId: labels.account
      properties.eventCategory | category: table kind, labels.category
      resourceId: labels.resourceId
      resultSignature: labels.resultSignature
      correlationId: labels.correlationId
      properties.requestbody | properties.requestbody{} | properties.responseBody: labels.body
  - pairs: json_paths
    has: [operationName.value, eventTimestamp]
    fields:
      eventTimestamp: '@timestamp iso'
      operationName.value: event.code, table operation
      status.value: labels.result, table result
      properties.statusMessage: event.reason
      caller: user.name
      claims.http://schemas.microsoft.com/identity/claims/objectidentifier: user.id
      httpRequest.clientIpAddress | claims.ipaddr: source.ip
      tenantId: labels.account
      category.value: labels.category
      resourceId: labels.resourceId
      correlationId: labels.correlationId
      properties.requestbody | properties.responseBody: labels.body
examples:
  - line: '{"time":"2026-12-01T10:00:00.1234567Z","resourceId":"/SUBSCRIPTIONS/S-1/PROVIDERS/MICROSOFT.INSIGHTS/DIAGNOSTICSETTINGS/SIEM","operationName":"MICROSOFT.INSIGHTS/DIAGNOSTICSETTINGS/DELETE","category":"Administrative","resultType":"Success","resultSignature":"Succeeded.OK","callerIpAddress":"203.0.113.9","identity":{"claims":{"appid":"a-1","http://schemas.xmlsoap.org/ws/2005/05/identity/claims/upn":"alice@corp.example"}},"level":"Information","tenantId":"t-1"}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123456700Z', event.action: logging_disabled, event.outcome: success, user.name: alice@corp.example,
       source.ip: 203.0.113.9, labels.category: Administrative, labels.account: t-1}
  - line: '{"time":"2026-12-01T10:00:01Z","resourceId":"/SUBSCRIPTIONS/S-1","operationName":"MICROSOFT.STORAGE/STORAGEACCOUNTS/LISTKEYS/ACTION","category":"Action","resultType":"Start","callerIpAddress":"192.0.2.7","identity":{"claims":{"appid":"a-1"}}}'
    fields: {event.action: api_call, event.outcome: unknown, tags: same_attempt, user.name: a-1, labels.category: Administrative}
  - line: '{"caller":"bob@corp.example","category":{"value":"Administrative"},"eventTimestamp":"2026-12-01T10:00:02Z","httpRequest":{"clientIpAddress":"198.51.100.4"},"operationName":{"value":"Microsoft.Authorization/roleAssignments/write"},"resourceId":"/subscriptions/s-1","status":{"value":"Failed"}}'
    fields: {event.action: role_granted, event.outcome: failure, user.name: bob@corp.example, source.ip: 198.51.100.4}
  - line: '{"category":"Administrative","operationName":"Microsoft.Storage/storageAccounts/write","resourceId":"/subscriptions/s-1","properties":{"requestbody":{"allowBlobPublicAccess":true}}}'
    fields: {labels.body: '{"allowBlobPublicAccess":true}'}
  - line: '{"category":{"value":"Security"},"eventName":{"value":"Odd program run"},"eventTimestamp":"2026-12-01T10:00:03Z","operationName":{"value":"Microsoft.Security/locations/alerts/activate/action"},"properties":{"severity":"High","compromisedEntity":"vm-1"}}'
    fields: {event.action: alert, rule.name: Odd program run, labels.alert_severity: high, host.name: vm-1}
  - line: '{"time":"2026-12-01T10:00:04Z","category":"Security","operationName":"Microsoft.Security/locations/alerts/activate/action","resourceId":"/subscriptions/s-1","properties":{"eventName":"Odd login","eventProperties":{"severity":"Medium"}}}'
    fields: {event.action: alert, rule.name: Odd login, labels.alert_severity: medium, host.name: ''}
