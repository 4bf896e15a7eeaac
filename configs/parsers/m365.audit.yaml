# The unified audit log of Microsoft 365, as the Office 365 Management Activity API returns it. Values without a target keep their names as
# labels.
parser: m365.audit
version: 3
dataset: m365.audit
utc: true
device: true
programs: [m365, o365]
contains: '"CreationTime"'
set: {event.category: api, event.action: api_call}
tables:
  result:
    Success: {event.outcome: success}
    Succeeded: {event.outcome: success}
    'True': {event.outcome: success}
    'true': {event.outcome: success}
    Failed: {event.outcome: failure}
    Failure: {event.outcome: failure}
    'False': {event.outcome: failure}
    'false': {event.outcome: failure}
  # For a sign-in, ResultStatus is the status of the HTTP request and not of the authentication.
  operation:
    UserLoggedIn: {event.category: authentication, event.action: login, event.outcome: success}
    UserLoginFailed: {event.category: authentication, event.action: login, event.outcome: failure}
    Add user.: {event.category: iam, event.action: user_added}
    Delete user.: {event.category: iam, event.action: user_removed}
    Update user.: {event.category: iam, event.action: user_changed}
    Add member to role.: {event.category: iam, event.action: role_granted}
    Add eligible member to role.: {event.category: iam, event.action: role_granted}
    Add-RoleGroupMember: {event.category: iam, event.action: role_granted}
    Update-RoleGroupMember: {event.category: iam, event.action: role_granted}
    New-ManagementRoleAssignment: {event.category: iam, event.action: role_granted}
    Add-eDiscoveryCaseAdmin: {event.category: iam, event.action: role_granted, labels.role: eDiscovery Administrator}
    Disable Strong Authentication.: {event.category: iam, event.action: mfa_removed}
    Add service principal credentials.: {event.category: iam, event.action: credential_added}
    'Update application – Certificates and secrets management': {event.category: iam, event.action: credential_added}
    'Update application – Certificates and secrets management ': {event.category: iam, event.action: credential_added}
    Set federation settings on domain.: {event.category: iam, event.action: federation_changed}
    Set domain authentication.: {event.category: iam, event.action: federation_changed}
    Consent to application.: {event.category: iam, event.action: consent_granted}
    New-InboxRule: {event.category: email, event.action: mail_rule_changed}
    Set-InboxRule: {event.category: email, event.action: mail_rule_changed}
    UpdateInboxRules: {event.category: email, event.action: mail_rule_changed}
    New-TransportRule: {event.category: email, event.action: mail_rule_changed}
    Set-TransportRule: {event.category: email, event.action: mail_rule_changed}
    New-JournalRule: {event.category: email, event.action: mail_rule_changed}
    Set-JournalRule: {event.category: email, event.action: mail_rule_changed}
    Set-Mailbox: {event.category: email, event.action: mailbox_changed}
    FileAccessed: {event.category: file, event.action: file_read}
    FileDownloaded: {event.category: file, event.action: file_downloaded}
    FileUploaded: {event.category: file, event.action: file_created}
    FileDeleted: {event.category: file, event.action: file_removed}
    AlertTriggered: {event.category: intrusion_detection, event.action: alert}
    AlertEntityGenerated: {event.category: intrusion_detection, event.action: alert}
  alert_status:
    Dismissed: {event.action: alert_withdrawn}
  service: # These names stand for the service itself. As accounts, they would join unrelated alarms.
    SecurityComplianceAlerts: {user.name: '', labels.automatic: 'true'}
    SecurityComplianceInsights: {user.name: '', labels.automatic: 'true'}
    AirInvestigation: {user.name: '', labels.automatic: 'true'}
    ThreatIntel: {user.name: '', labels.automatic: 'true'}
    DlpAgent: {user.name: '', labels.automatic: 'true'}
    DlpPolicyEventBasedAssistantOneDriveForBusiness: {user.name: '', labels.automatic: 'true'}
    DlpPolicyEventBasedAssistantSharePoint: {user.name: '', labels.automatic: 'true'}
    DLPAgent: {user.name: '', labels.automatic: 'true'}
    'starts_with NT AUTHORITY\': {user.name: '', labels.automatic: 'true'}
    'starts_with NT SERVICE\': {user.name: '', labels.automatic: 'true'}
    S-1-5-18: {user.name: '', labels.automatic: 'true'}
    'SHAREPOINT\system': {user.name: '', labels.automatic: 'true'}
    Service Account: {user.name: '', labels.automatic: 'true'}
    Microsoft Teams Sync: {user.name: '', labels.automatic: 'true'}
    fim_password_service@support.onmicrosoft.com: {user.name: '', labels.automatic: 'true'}
    # These stand for any application, or for anybody.
    app@sharepoint: {user.name: ''}
    Application: {user.name: ''}
    Certificate: {user.name: ''}
    Unknown: {user.name: ''}
    Not Available: {user.name: ''}
    anonymous: {user.name: ''}
    urn:spo:anon: {user.name: ''}
  os: # One device reports its system with and without a version, and an iPad can claim to be a Mac.
    starts_with Windows: {labels.os_family: windows}
    starts_with Mac: {labels.os_family: apple}
    starts_with Ios: {labels.os_family: apple}
    starts_with iOS: {labels.os_family: apple}
    starts_with Android: {labels.os_family: linux}
    starts_with Linux: {labels.os_family: linux}
  ingestion:
    'False': {event.category: configuration, event.action: logging_disabled}
messages:
  - pairs: json_paths
    has: [CreationTime, RecordType | Workload]
    keep_others: true
    fields:
      CreationTime: '@timestamp iso'
      ResultStatus: labels.ResultStatus, table result
      Operation: event.code, table operation
      LogonError: event.reason
      '[ErrorNumber=0].LogonError | ErrorNumber | LogonError': table entra_result unless 0 unless None
      Workload: service.name
      UserId: user.name, labels.UserId, table service
      # The account that an alert or a finding is about
      '[EntityType=User].AlertEntityId | [UserId=SecurityComplianceAlerts].Data > f3u | [UserId=SecurityComplianceAlerts].Data > suid | [UserId=SecurityComplianceAlerts].Data > trc | [UserId=SecurityComplianceAlerts].Data > Entities.Upn': user.name
      '[Operation=TIMailData].Recipients | ExchangeMetaData.From | SharePointMetaData.From': user.name
      '[Operation=AlertTriggered].Name | [Operation=AlertEntityGenerated].Name': rule.name
      '[Operation=AlertTriggered].Severity | [Operation=AlertEntityGenerated].Severity': table vendor_alert
      '[Operation=AlertTriggered].Status | [Operation=AlertEntityGenerated].Status': table alert_status
      UserKey: user.id
      ClientIP | ClientIPAddress | ActorIpAddress: source.ip
      ExtendedProperties[Name=UserAgent].Value | UserAgent | ClientInfoString: user_agent.original
      Target[Type=5].ID | Parameters[Name=Member].Value | Parameters[Name=Members].Value | Parameters[Name=User].Value | Parameters[Name=Trustee].Value: destination.user.name
      OrganizationId: labels.account
      ObjectId: labels.ObjectId
      ExtendedProperties[Name=RequestType].Value | RequestType: labels.RequestType
      ModifiedProperties[Name=Role.DisplayName].NewValue | [Operation=Add-RoleGroupMember].Parameters[Name=Identity].Value | [Operation=Update-RoleGroupMember].Parameters[Name=Identity].Value | [Operation=New-ManagementRoleAssignment].Parameters[Name=Role].Value: labels.role
      RescanResult.RescanVerdict | ExtendedProperties[Name=RescanVerdict].Value | RescanVerdict: labels.RescanVerdict
      DeviceProperties[Name=OS].Value: labels.os, table os
      DeviceProperties[Name=SessionId].Value: labels.session
      Parameters[Name=UnifiedAuditLogIngestionEnabled].Value: table ingestion
      Parameters[Name=ForwardTo].Value | Parameters[Name=ForwardAsAttachmentTo].Value | Parameters[Name=RedirectTo].Value | Parameters[Name=ForwardingSmtpAddress].Value | Parameters[Name=ForwardingAddress].Value | Parameters[Name=RedirectMessageTo].Value | Parameters[Name=BlindCopyTo].Value | Parameters[Name=CopyTo].Value | Parameters[Name=AddToRecipients].Value | Parameters[Name=JournalEmailAddress].Value | OperationProperties[Name=RuleActions].Value > Recipients | OperationProperties[Name=ServerRule].Value > Actions.Recipients.Values.Value: labels.forward_to
      Parameters{}: labels.Parameters
      OperationProperties{}: labels.OperationProperties
      ExtendedProperties{}: labels.ExtendedProperties
      ModifiedProperties{}: labels.ModifiedProperties
examples:
  - line: '{"CreationTime":"2026-12-01T10:00:00","Id":"e-1","Operation":"UserLoginFailed","OrganizationId":"t-1","RecordType":15,"ResultStatus":"Success","UserKey":"u-1","Workload":"AzureActiveDirectory","ClientIP":"203.0.113.9","UserId":"alice@corp.example","ExtendedProperties":[{"Name":"ResultStatusDetail","Value":"UserError"},{"Name":"UserAgent","Value":"Mozilla/5.0"},{"Name":"RequestType","Value":"Login:login"}],"LogonError":"InvalidUserNameOrPassword"}'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.000000000Z', event.category: authentication, event.action: login, event.outcome: failure, tags: '',
       event.reason: InvalidUserNameOrPassword, user.name: alice@corp.example, source.ip: 203.0.113.9, user_agent.original: Mozilla/5.0,
       labels.RequestType: 'Login:login', labels.RecordType: '15'}
  - line: '{"CreationTime":"2026-12-01T10:00:01","Operation":"New-InboxRule","RecordType":1,"ResultStatus":"True","Workload":"Exchange","ClientIP":"[2001:db8::9]:40112","UserId":"bob@corp.example","Parameters":[{"Name":"Name","Value":"x"},{"Name":"ForwardTo","Value":"drop@mail.example"}]}'
    fields:
      {event.action: mail_rule_changed, event.outcome: success, source.ip: '2001:db8::9', source.port: 40112, service.name: Exchange,
       labels.forward_to: drop@mail.example}
  - line: '{"CreationTime":"2026-12-01T10:00:02","Operation":"Add member to role.","RecordType":8,"ResultStatus":"Success","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ModifiedProperties":[{"Name":"Role.ObjectID","NewValue":"r-1"},{"Name":"Role.DisplayName","NewValue":"Global Administrator"}],"Target":[{"ID":"User_u-9","Type":2},{"ID":"mallory@corp.example","Type":5}]}'
    fields: {event.action: role_granted, destination.user.name: mallory@corp.example, labels.role: Global Administrator}
  - line: '{"CreationTime":"2026-12-01T10:00:03","Operation":"Update application – Certificates and secrets management ","Workload":"AzureActiveDirectory"}'
    fields: {event.action: credential_added}
  - line: '{"CreationTime":"2026-12-01T10:00:04","Operation":"UserLoginFailed","RecordType":15,"ErrorNumber":"50199","LogonError":"CmsiInterrupt","UserId":"Not Available"}'
    fields: {event.outcome: failure, tags: same_attempt, user.name: '', labels.ErrorNumber: '50199'}
  - line: '{"CreationTime":"2026-12-01T10:00:05","Operation":"UserLoggedIn","RecordType":15,"ErrorNumber":"0","LogonError":"FlowTokenExpired"}'
    fields: {event.outcome: failure, tags: same_attempt}
  - line: '{"CreationTime":"2026-12-01T10:00:06","Operation":"UserLoggedIn","RecordType":15,"ErrorNumber":"0","LogonError":"None"}'
    fields: {event.outcome: success, tags: ''}
  - line: '{"CreationTime":"2026-12-01T10:00:07","Operation":"AlertTriggered","RecordType":40,"UserId":"SecurityComplianceAlerts","Name":"Unusual sending","Severity":"High","Data":"{\"f3u\":\"bob@corp.example\"}"}'
    fields: {event.action: alert, rule.name: Unusual sending, labels.alert_severity: high, user.name: bob@corp.example}
  - line: '{"CreationTime":"2026-12-01T10:00:08","Operation":"AlertTriggered","RecordType":40,"UserId":"SecurityComplianceAlerts","Name":"Campaign","Severity":"Low","Data":"{]"}'
    fields: {event.action: alert, labels.alert_severity: low, user.name: ''}
  - line: '{"CreationTime":"2026-12-01T10:00:09","Operation":"Set-Mailbox","RecordType":1,"UserId":"NT AUTHORITY\\SYSTEM (w3wp)"}'
    fields: {user.name: '', labels.automatic: 'true'}
  - line: '{"CreationTime":"2026-12-01T10:00:10","Operation":"UpdateInboxRules","RecordType":2,"OperationProperties":[{"Name":"RuleActions","Value":"[{\"ActionType\":\"Forward\",\"Recipients\":[\"drop@mail.example\"]}]"}]}'
    fields: {event.action: mail_rule_changed, labels.forward_to: drop@mail.example}
