# Cloud Audit Logs of Google Cloud as Cloud Logging exports them, including those of GKE and those that Google Workspace shares.
parser: gcp.audit
version: 3
dataset: gcp.audit
device: true
programs: [gcp]
contains: '"protoPayload"'
set: {event.category: api, event.action: api_call, event.outcome: success}
tables:
  method:
    google.login.LoginService.loginSuccess: {event.category: authentication, event.action: login}
    google.login.LoginService.loginFailure: {event.category: authentication, event.action: login, event.outcome: failure}
    google.login.LoginService.logout: {event.category: session, event.action: session_closed}
    google.login.LoginService.2svDisable: {event.category: iam, event.action: mfa_removed}
    google.logging.v2.ConfigServiceV2.DeleteSink: {event.category: configuration, event.action: logging_disabled}
    google.logging.v2.ConfigServiceV2.DeleteBucket: {event.category: configuration, event.action: logging_disabled}
    google.iam.admin.v1.CreateServiceAccountKey: {event.category: iam, event.action: credential_added}
    google.iam.admin.v1.UploadServiceAccountKey: {event.category: iam, event.action: credential_added}
    io.k8s.core.v1.pods.exec.create: {event.category: process, event.action: container_exec}
    io.k8s.core.v1.pods.exec.get: {event.category: process, event.action: container_exec}
  status:
    '0': {event.outcome: success}
    '*': {event.outcome: failure}
  granted:
    '*': {event.category: iam, event.action: role_granted}
messages:
  - pairs: json_paths
    has: [protoPayload.methodName]
    fields:
      timestamp: '@timestamp iso'
      protoPayload.status.code: labels.status, table status
      protoPayload.status.message: event.reason
      protoPayload.methodName: event.code, table method
      protoPayload.serviceName: service.name
      protoPayload.authenticationInfo.principalEmail | protoPayload.authenticationInfo.principalSubject | protoPayload.metadata.event.parameter[name=affected_email_address].value: user.name unless system@google.com
      protoPayload.requestMetadata.callerIp: source.ip
      protoPayload.requestMetadata.callerSuppliedUserAgent: user_agent.original
      resource.labels.project_id: labels.account
      logName: labels.logName
      resource.type: labels.resource.type
      protoPayload.resourceName: labels.resourceName
      protoPayload.serviceData.policyDelta.bindingDeltas[action=ADD].member | protoPayload.metadata.event.parameter[name=USER_EMAIL].value: destination.user.name
      protoPayload.serviceData.policyDelta.bindingDeltas[action=ADD].role[]: labels.role, table granted
      protoPayload.serviceData.policyDelta.bindingDeltas[action=ADD].member[]: labels.member
      protoPayload.authorizationInfo[].permission: labels.permission
      protoPayload.authorizationInfo.granted: labels.granted
      protoPayload.metadata.event[].eventName: labels.eventName
      protoPayload.metadata.event.parameter[name=SETTING_NAME].value: labels.setting_name
      protoPayload.metadata.event.parameter[name=NEW_VALUE].value: labels.new_value
      protoPayload.metadata.event.parameter[name=is_suspicious].boolValue: labels.is_suspicious
      protoPayload.metadata.event.parameter[name=login_failure_type].value: event.reason, table google_failure
      protoPayload.metadata.event.parameter{}: labels.parameters
      protoPayload.serviceData.policyDelta.auditConfigDeltas{}: labels.auditConfigDeltas
      protoPayload.metadata.instanceMetadataDelta{} | protoPayload.metadata.projectMetadataDelta{}: labels.metadataDelta
      protoPayload.request{}: labels.request
examples:
  - line: '{"protoPayload":{"@type":"type.googleapis.com/google.cloud.audit.AuditLog","status":{},"authenticationInfo":{"principalEmail":"alice@corp.example"},"requestMetadata":{"callerIp":"203.0.113.9","callerSuppliedUserAgent":"google-cloud-sdk"},"serviceName":"cloudresourcemanager.googleapis.com","methodName":"SetIamPolicy","authorizationInfo":[{"permission":"resourcemanager.projects.setIamPolicy","granted":true}],"resourceName":"projects/shop","serviceData":{"policyDelta":{"bindingDeltas":[{"action":"REMOVE","role":"roles/viewer","member":"user:bob@corp.example"},{"action":"ADD","role":"roles/owner","member":"user:mallory@mail.example"}]}}},"insertId":"i-1","resource":{"type":"project","labels":{"project_id":"shop"}},"timestamp":"2026-12-01T10:00:00.123456Z","severity":"NOTICE","logName":"projects/shop/logs/cloudaudit.googleapis.com%2Factivity"}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123456000Z', event.action: role_granted, event.outcome: success, event.code: SetIamPolicy,
       user.name: alice@corp.example, source.ip: 203.0.113.9, user_agent.original: google-cloud-sdk, labels.role: roles/owner,
       destination.user.name: 'user:mallory@mail.example', labels.account: shop}
  - line: '{"protoPayload":{"status":{"code":7,"message":"PERMISSION_DENIED"},"authenticationInfo":{"principalEmail":"bob@corp.example"},"requestMetadata":{"callerIp":"2001:db8::7"},"serviceName":"storage.googleapis.com","methodName":"storage.buckets.list"},"timestamp":"2026-12-01T10:00:01Z","logName":"projects/shop/logs/cloudaudit.googleapis.com%2Fdata_access"}'
    fields: {event.action: api_call, event.outcome: failure, event.reason: PERMISSION_DENIED, source.ip: '2001:db8::7'}
  - line: '{"protoPayload":{"authenticationInfo":{"principalEmail":"carol@corp.example"},"requestMetadata":{"callerIp":"198.51.100.4"},"serviceName":"login.googleapis.com","methodName":"google.login.LoginService.loginFailure","metadata":{"event":[{"eventName":"login_failure","eventType":"login"}]}},"timestamp":"2026-12-01T10:00:02Z","logName":"organizations/1/logs/cloudaudit.googleapis.com%2Fdata_access"}'
    fields: {event.action: login, event.outcome: failure, user.name: carol@corp.example, source.ip: 198.51.100.4, labels.eventName: login_failure}
  - line: '{"protoPayload":{"methodName":"v1.compute.instances.setMetadata","metadata":{"instanceMetadataDelta":{"addedMetadataKeys":["ssh-keys"]}}}}'
    fields: {labels.metadataDelta: '{"addedMetadataKeys":["ssh-keys"]}'}
  - line: '{"protoPayload":{"methodName":"google.login.LoginService.suspiciousLogin","authenticationInfo":{},"metadata":{"event":[{"parameter":[{"name":"affected_email_address","value":"bob@corp.example"}]}]}}}'
    fields: {user.name: bob@corp.example}
