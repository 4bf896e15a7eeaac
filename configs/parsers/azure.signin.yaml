# Microsoft Entra ID sign-ins. Azure Monitor puts the record that Microsoft Graph returns into "properties".
parser: azure.signin
version: 2
dataset: azure.signin
device: true
programs: [azure, entra]
contains: ['SignInLogs"', '"Sign-in activity"', '"createdDateTime"']
set: {event.category: authentication, event.action: login}
messages:
  - pairs: json_paths
    if:
      category:
        [SignInLogs, NonInteractiveUserSignInLogs, ServicePrincipalSignInLogs, ManagedIdentitySignInLogs, ADFSSignInLogs,
         MicrosoftServicePrincipalSignInLogs, SignIn]
    fields:
      time | properties.createdDateTime: '@timestamp auto'
      properties.createdDateTime: '@timestamp iso'
      resultType | properties.status.errorCode: event.code, table entra_result
      resultDescription | properties.status.failureReason: event.reason
      properties.userPrincipalName | properties.servicePrincipalName: user.name
      properties.userId | properties.servicePrincipalId: user.id
      properties.ipAddress | callerIpAddress: source.ip
      properties.userAgent: user_agent.original
      properties.appDisplayName: service.name
      tenantId: labels.account
      category: labels.log
      properties.location.countryOrRegion | location: labels.country
      properties.appId: labels.appId
      properties.authenticationProtocol: labels.authenticationProtocol
      properties.authenticationRequirement: labels.authenticationRequirement
      properties.clientAppUsed: labels.clientAppUsed
      properties.conditionalAccessStatus: labels.conditionalAccessStatus
      properties.correlationId: labels.correlationId
      properties.deviceDetail.deviceId: labels.deviceDetail.deviceId
      properties.deviceDetail.isCompliant: labels.deviceDetail.isCompliant
      properties.deviceDetail.trustType: labels.deviceDetail.trustType
      properties.homeTenantId: labels.homeTenantId
      properties.isInteractive: labels.isInteractive
      properties.networkLocationDetails{}: labels.networkLocationDetails
      properties.resourceDisplayName: labels.resourceDisplayName
      properties.resourceTenantId: labels.resourceTenantId
      properties.riskLevelDuringSignIn: labels.riskLevelDuringSignIn
      properties.riskState: labels.riskState
      properties.status.additionalDetails: labels.status.additionalDetails
  - pairs: json_paths
    has: [createdDateTime, status.errorCode, userPrincipalName | servicePrincipalId | appId]
    fields:
      createdDateTime: '@timestamp iso'
      status.errorCode: event.code, table entra_result
      status.failureReason: event.reason
      userPrincipalName | servicePrincipalName: user.name
      userId | servicePrincipalId: user.id
      ipAddress: source.ip
      userAgent: user_agent.original
      appDisplayName: service.name
      location.countryOrRegion: labels.country
      appId: labels.appId
      authenticationProtocol: labels.authenticationProtocol
      authenticationRequirement: labels.authenticationRequirement
      clientAppUsed: labels.clientAppUsed
      conditionalAccessStatus: labels.conditionalAccessStatus
      correlationId: labels.correlationId
      deviceDetail.deviceId: labels.deviceDetail.deviceId
      deviceDetail.isCompliant: labels.deviceDetail.isCompliant
      deviceDetail.trustType: labels.deviceDetail.trustType
      homeTenantId: labels.homeTenantId
      isInteractive: labels.isInteractive
      networkLocationDetails{}: labels.networkLocationDetails
      resourceDisplayName: labels.resourceDisplayName
      resourceTenantId: labels.resourceTenantId
      riskLevelDuringSignIn: labels.riskLevelDuringSignIn
      riskState: labels.riskState
      status.additionalDetails: labels.status.additionalDetails
examples:
  - line: '{ "time": "2026-12-01T10:02:00.1000000Z", "resourceId": "/tenants/t-1/providers/Microsoft.aadiam", "operationName": "Sign-in activity", "category": "SignInLogs", "tenantId": "t-1", "resultType": "50126", "resultDescription": "Invalid username or password.", "callerIpAddress": "203.0.113.9", "location": "NL", "properties": {"createdDateTime":"2026-12-01T10:00:00.1234567+00:00","userPrincipalName":"alice@corp.example","userId":"u-1","appId":"a-1","appDisplayName":"Azure Portal","ipAddress":"203.0.113.9","status":{"errorCode":50126},"userAgent":"Mozilla/5.0","clientAppUsed":"Browser","networkLocationDetails":[],"deviceDetail":{"deviceId":""}}}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123456700Z', event.action: login, event.outcome: failure, event.code: 50126, tags: '',
       event.reason: Invalid username or password., user.name: alice@corp.example, source.ip: 203.0.113.9, user_agent.original: Mozilla/5.0,
       service.name: Azure Portal, labels.account: t-1, labels.country: NL, labels.networkLocationDetails: '[]'}
  - line: '{"time":"2026-12-01T10:00:01Z","operationName":"Sign-in activity","category":"ManagedIdentitySignInLogs","resultType":"0","properties":{"userId":null,"appId":"a-2","ipAddress":"","servicePrincipalName":"backup-job","servicePrincipalId":"s-1"}}'
    fields: {'@timestamp': '2026-12-01T10:00:01.000000000Z', event.outcome: success, user.name: backup-job, user.id: s-1, source.ip: ''}
  - line: '{"id":"i-1","createdDateTime":"2026-12-01T10:00:02Z","userPrincipalName":"bob@corp.example","appDisplayName":"Office","ipAddress":"2001:db8::7","conditionalAccessStatus":"success","status":{"errorCode":50140,"failureReason":"Keep me signed in"},"deviceDetail":{"isCompliant":false}}'
    fields:
      {event.outcome: failure, tags: same_attempt, user.name: bob@corp.example, source.ip: '2001:db8::7', labels.deviceDetail.isCompliant: 'false'}
  - line: '{"createdDateTime":"2026-12-01T10:00:03Z","userPrincipalName":"bob@corp.example","status":{"errorCode":53003}}'
    fields: {event.outcome: failure, labels.result: failure, tags: same_attempt}
