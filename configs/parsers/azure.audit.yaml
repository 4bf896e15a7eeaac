# The audit log of Microsoft Entra ID. Azure Monitor puts the record that Microsoft Graph returns into "properties".
parser: azure.audit
version: 3
dataset: azure.audit
device: true
programs: [azure, entra]
contains: ['"activityDisplayName"', '"AuditLogs"']
set: {event.category: iam, event.action: directory_changed}
tables:
  activity:
    Add user: {event.action: user_added}
    Delete user: {event.action: user_removed}
    Update user: {event.action: user_changed}
    Add member to group: {event.action: group_member_added}
    Remove member from group: {event.action: group_member_removed}
    Add member to role: {event.action: role_granted}
    Add eligible member to role: {event.action: role_granted}
    Add member to role scoped over Restricted Management Administrative Unit: {event.action: role_granted}
    Add scoped member to role: {event.action: role_granted}
    Add eligible member to role in PIM completed (permanent): {event.action: role_granted}
    Add eligible member to role in PIM completed (timebound): {event.action: role_granted}
    Add member to role in PIM completed (permanent): {event.action: role_granted}
    Add member to role in PIM completed (timebound): {event.action: role_granted}
    Disable Strong Authentication: {event.action: mfa_removed}
    Admin deleted security info: {event.action: mfa_removed}
    User deleted security info: {event.action: mfa_removed}
    Add service principal credentials: {event.action: credential_added}
    'Update application – Certificates and secrets management': {event.action: credential_added}
    'Update application – Certificates and secrets management ': {event.action: credential_added}
    Update application - Certificates and secrets management: {event.action: credential_added}
    Set federation settings on domain: {event.action: federation_changed}
    Set domain authentication: {event.action: federation_changed}
    Consent to application: {event.action: consent_granted}
  service: # These names stand for the service itself. As accounts, they would join unrelated alarms.
    MS-PIM: {user.name: '', labels.automatic: 'true'}
    Azure AD PIM: {user.name: '', labels.automatic: 'true'}
    Managed Service Identity: {user.name: '', labels.automatic: 'true'}
    Device Registration Service: {user.name: '', labels.automatic: 'true'}
    Azure MFA StrongAuthenticationService: {user.name: '', labels.automatic: 'true'}
    Azure Credential Configuration Endpoint Service: {user.name: '', labels.automatic: 'true'}
    Microsoft Substrate Management: {user.name: '', labels.automatic: 'true'}
    Microsoft Approval Management: {user.name: '', labels.automatic: 'true'}
    Microsoft Invitation Acceptance Portal: {user.name: '', labels.automatic: 'true'}
    Microsoft B2B Admin Worker: {user.name: '', labels.automatic: 'true'}
    Windows Azure Service Management API: {user.name: '', labels.automatic: 'true'}
    fim_password_service@support.onmicrosoft.com: {user.name: '', labels.automatic: 'true'}
  result:
    success: {event.outcome: success}
    failure: {event.outcome: failure}
    clientError: {event.outcome: failure}
    timeout: {event.outcome: failure}
    '*': {event.outcome: unknown}
messages:
  - pairs: json_paths
    if: {category: [AuditLogs, Audit]}
    has: [operationName]
    fields:
      properties.activityDateTime | time: '@timestamp auto'
      properties.activityDisplayName | operationName: event.code, table activity
      properties.result: labels.result, table result
      properties.resultReason | resultDescription: event.reason
      properties.initiatedBy.user.userPrincipalName | properties.initiatedBy.app.displayName | identity: user.name, labels.actor, table service
      properties.initiatedBy.user.id | properties.initiatedBy.app.servicePrincipalId: user.id
      properties.initiatedBy.user.ipAddress | callerIpAddress: source.ip
      properties.additionalDetails[key=User-Agent].value | properties.userAgent: user_agent.original
      properties.targetResources.userPrincipalName | properties.targetResources[type=ServicePrincipal].displayName: destination.user.name
      properties.targetResources.modifiedProperties[displayName=Role.DisplayName].newValue | properties.targetResources[type=Role].displayName: labels.role
      properties.targetResources.modifiedProperties[displayName=UserType].newValue: labels.new_user_type
      properties.targetResources.modifiedProperties[displayName=ConsentContext.IsAdminConsent].newValue: labels.admin_consent
      properties.targetResources.displayName | properties.targetResources.userPrincipalName: labels.target
      properties.targetResources[].type: labels.target_type
      properties.targetResources.modifiedProperties[].displayName: labels.property
      tenantId: labels.account
      properties.category: labels.category
      properties.loggedByService: service.name
      properties.correlationId: labels.correlationId
      properties.additionalDetails{}: labels.additionalDetails
      properties.targetResources{}: labels.targetResources
  - pairs: json_paths
    has: [activityDisplayName, activityDateTime]
    fields:
      activityDateTime: '@timestamp auto'
      activityDisplayName: event.code, table activity
      result: labels.result, table result
      resultReason: event.reason
      initiatedBy.user.userPrincipalName | initiatedBy.app.displayName: user.name, labels.actor, table service
      initiatedBy.user.id | initiatedBy.app.servicePrincipalId: user.id
      initiatedBy.user.ipAddress: source.ip
      additionalDetails[key=User-Agent].value | userAgent: user_agent.original
      targetResources.userPrincipalName | targetResources[type=ServicePrincipal].displayName: destination.user.name
      targetResources.modifiedProperties[displayName=Role.DisplayName].newValue | targetResources[type=Role].displayName: labels.role
      targetResources.modifiedProperties[displayName=UserType].newValue: labels.new_user_type
      targetResources.modifiedProperties[displayName=ConsentContext.IsAdminConsent].newValue: labels.admin_consent
      targetResources.displayName | targetResources.userPrincipalName: labels.target
      targetResources[].type: labels.target_type
      targetResources.modifiedProperties[].displayName: labels.property
      category: labels.category
      loggedByService: service.name
      correlationId: labels.correlationId
      additionalDetails{}: labels.additionalDetails
      targetResources{}: labels.targetResources
examples:
  - line: '{"time":"2026-12-01T10:00:00.5Z","resourceId":"/tenants/t-1/providers/Microsoft.aadiam","operationName":"Add member to role","category":"AuditLogs","tenantId":"t-1","callerIpAddress":"192.0.2.200","properties":{"category":"RoleManagement","result":"success","resultReason":"","activityDisplayName":"Add member to role","activityDateTime":"2026-12-01T10:00:00.5+00:00","loggedByService":"Core Directory","initiatedBy":{"user":{"id":"u-1","userPrincipalName":"alice@corp.example","ipAddress":"203.0.113.9"}},"targetResources":[{"type":"User","userPrincipalName":"mallory@corp.example","modifiedProperties":[{"displayName":"Role.ObjectID","newValue":"\"r-1\""},{"displayName":"Role.DisplayName","oldValue":null,"newValue":"\"Global Administrator\""}]},{"type":"Role","id":"r-1"}],"additionalDetails":[{"key":"User-Agent","value":"Mozilla/5.0"}]}}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.500000000Z', event.action: role_granted, event.outcome: success, event.code: Add member to role,
       user.name: alice@corp.example, source.ip: 203.0.113.9, destination.user.name: mallory@corp.example, user_agent.original: Mozilla/5.0,
       labels.role: '"Global Administrator"', labels.target_type: User, labels.target_type__2: Role, labels.category: RoleManagement}
  - line: '{"id":"Directory_1","category":"UserManagement","result":"failure","resultReason":"Not found","activityDisplayName":"Delete user","activityDateTime":"2026-12-01T10:00:01Z","initiatedBy":{"user":null,"app":{"displayName":"HR sync","servicePrincipalId":"s-1"}},"targetResources":[{"type":"User","userPrincipalName":"bob@corp.example"}]}'
    fields: {event.action: user_removed, event.outcome: failure, event.reason: Not found, user.name: HR sync, destination.user.name: bob@corp.example}
  - line: '{"activityDateTime":"2026-12-01T10:00:02Z","activityDisplayName":"Update application - Certificates and secrets management"}'
    fields: {event.action: credential_added}
  - line: '{"activityDateTime":"2026-12-01T10:00:03Z","activityDisplayName":"Add member to role","initiatedBy":{"app":{"displayName":"MS-PIM"}}}'
    fields: {user.name: '', labels.actor: MS-PIM, labels.automatic: 'true'}
