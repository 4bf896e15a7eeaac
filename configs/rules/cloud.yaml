# Rules that span cloud and SaaS providers. Their sign-ins are login events, so the rules of authentication.yaml cover them too.
rules:
  - id: cloud-logging-disabled
    version: 1
    title: Cloud audit logging stopped or deleted
    description: >-
      A trail, log sink, diagnostic setting or log stream was stopped or deleted, so later activity may go unrecorded. Restore it, then
      review what the account did before and after the change.
    severity: high
    attack: [T1685.002]
    where: >-
      event.action == logging_disabled and event.outcome == success and event.dataset in (aws.cloudtrail, azure.activity, gcp.audit,
      github.audit, m365.audit, okta.system)
    key: [event.dataset, user.name?]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"cloudtrail.amazonaws.com","eventName":"StopLogging","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9"}'
          - '{"time":"2026-12-01T10:00:01Z","category":"Administrative","operationName":"MICROSOFT.INSIGHTS/DIAGNOSTICSETTINGS/DELETE","resourceId":"/SUBSCRIPTIONS/S-1","resultType":"Success","identity":{"claims":{"appid":"app-1"}}}'
          - '{"timestamp":"2026-12-01T10:00:02Z","protoPayload":{"methodName":"google.logging.v2.ConfigServiceV2.DeleteSink","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
          - '{"CreationTime":"2026-12-01T10:00:03","Operation":"Set-AdminAuditLogConfig","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"UnifiedAuditLogIngestionEnabled","Value":"False"}]}'
        alarms: ['aws.cloudtrail alice', 'azure.activity app-1', 'gcp.audit alice@corp.example', 'm365.audit alice@corp.example']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"cloudtrail.amazonaws.com","eventName":"StopLogging","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","errorCode":"AccessDenied"}'
          - '{"eventTime":"2026-12-01T10:00:01Z","eventSource":"cloudtrail.amazonaws.com","eventName":"StartLogging","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9"}'
          - '{"CreationTime":"2026-12-01T10:00:03","Operation":"Set-AdminAuditLogConfig","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"UnifiedAuditLogIngestionEnabled","Value":"True"}]}'
        alarms: []

  - id: cloud-mfa-removed
    version: 2
    title: Multi-factor authentication removed
    description: >-
      A second factor was removed from an account, or an organization no longer requires one. Confirm the change with the account owner
      through another channel, and check which factors were added afterwards.
    severity: medium
    attack: [T1556.006]
    where: >-
      event.action == mfa_removed and event.outcome == success and event.dataset in (aws.cloudtrail, azure.audit, gcp.audit, github.audit,
      google.workspace, m365.audit, okta.system)
    key: [event.dataset, user.name?, destination.user.name?]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"DeactivateMFADevice","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"userName":"bob"}}'
          - '{"published":"2026-12-01T10:00:01Z","eventType":"user.mfa.factor.reset_all","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"SUCCESS"},"target":[{"type":"User","alternateId":"bob@corp.example"}]}'
        alarms: ['aws.cloudtrail alice bob', 'okta.system alice@corp.example bob@corp.example']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"EnableMFADevice","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9"}'
          - '{"published":"2026-12-01T10:00:01Z","eventType":"user.mfa.factor.deactivate","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"FAILURE"}}'
        alarms: []

  - id: cloud-admin-granted
    version: 2
    title: Privileged cloud role granted
    description: >-
      An account has gained administrative rights in a cloud account, directory or organization. Find out who granted them and why. If the
      change is not authorized, revert it and review the activity of both accounts.
    severity: high
    attack: [T1098.003]
    # The two IDs are those of the Azure roles Owner and User Access Administrator.
    where: >-
      event.action == role_granted and event.outcome == success and ((event.dataset in (aws.cloudtrail, azure.activity, azure.audit,
      github.audit, m365.audit, okta.system) and labels.role like ("*admin*", "*/IAMFullAccess")) or (event.dataset == m365.audit and
      not labels.automatic == true and labels.role like ("*Organization Management*", "*Recipient Management*",
      "*Discovery Management*", "*Compliance Management*", "*Role Management*", "*eDiscovery*")) or (event.dataset == azure.activity and
      labels.body like ("*8e3af657-a8ff-443c-a75c-2fe8c4bcb635*", "*18d7d88d-d35e-4fb5-a5c3-7773c20a72d9*")) or (event.dataset ==
      gcp.audit and (labels.role matches "(?i)owner|editor|admin" or labels.role__2 matches "(?i)owner|editor|admin" or labels.role__3
      matches "(?i)owner|editor|admin" or labels.role__4 matches "(?i)owner|editor|admin" or labels.role__5 matches
      "(?i)owner|editor|admin")))
    key: [event.dataset, user.name?, destination.user.name?]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"AttachUserPolicy","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"userName":"mallory","policyArn":"arn:aws:iam::aws:policy/AdministratorAccess"}}'
          - '{"activityDateTime":"2026-12-01T10:00:01Z","activityDisplayName":"Add member to role","result":"success","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"userPrincipalName":"mallory@corp.example","modifiedProperties":[{"displayName":"Role.DisplayName","newValue":"\"Global Administrator\""}]}]}'
          - '{"timestamp":"2026-12-01T10:00:02Z","protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"bindingDeltas":[{"action":"ADD","role":"roles/owner","member":"user:mallory@mail.example"}]}}}}'
        alarms: ['aws.cloudtrail alice mallory', 'azure.audit alice@corp.example mallory@corp.example', 'gcp.audit alice@corp.example user:mallory@mail.example']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"iam.amazonaws.com","eventName":"AttachUserPolicy","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"policyArn":"arn:aws:iam::aws:policy/ReadOnlyAccess"}}'
          - '{"activityDateTime":"2026-12-01T10:00:01Z","activityDisplayName":"Add member to role","result":"success","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"userPrincipalName":"mallory@corp.example","modifiedProperties":[{"displayName":"Role.DisplayName","newValue":"\"Directory Readers\""}]}]}'
          - '{"timestamp":"2026-12-01T10:00:02Z","protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"bindingDeltas":[{"action":"REMOVE","role":"roles/owner","member":"user:bob@corp.example"}]}}}}'
        alarms: []
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Add-RoleGroupMember","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"Identity","Value":"Organization Management"},{"Name":"Member","Value":"bob"}],"ResultStatus":"True"}'
        alarms: ['m365.audit alice@corp.example bob']

  - id: cloud-federation-changed
    version: 1
    title: Identity provider or federation settings changed
    description: >-
      Whoever controls a trusted identity provider can sign in as any user. Verify the issuer and the signing certificate against the
      change request.
    severity: high
    attack: [T1484.002]
    where: >-
      event.action == federation_changed and event.outcome == success and event.dataset in (aws.cloudtrail, azure.audit, github.audit,
      m365.audit, okta.system)
    key: [event.dataset, user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Set domain authentication","result":"success","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['azure.audit alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Set domain authentication","result":"failure","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
          - '{"activityDateTime":"2026-12-01T10:00:01Z","activityDisplayName":"Update user","result":"success","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: cloud-credential-added
    version: 2
    title: Long-lived credential added to a cloud application
    description: >-
      A new secret, certificate, service account key or API token keeps working after passwords are reset. Confirm that the owner of the
      application created it.
    severity: low
    attack: [T1098.001, T1550.001]
    where: >-
      event.action == credential_added and event.outcome == success and event.dataset in (azure.audit, gcp.audit, m365.audit,
      okta.system) and not labels.actor == "Managed Service Identity"
    key: [event.dataset, user.name?]
    examples:
      - lines:
          - '{"timestamp":"2026-12-01T10:00:00Z","protoPayload":{"methodName":"google.iam.admin.v1.CreateServiceAccountKey","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['gcp.audit alice@corp.example']
      - lines:
          - '{"timestamp":"2026-12-01T10:00:00Z","protoPayload":{"methodName":"google.iam.admin.v1.CreateServiceAccountKey","authenticationInfo":{"principalEmail":"alice@corp.example"},"status":{"code":7}}}'
        alarms: []

  - id: cloud-resource-made-public
    version: 1
    title: Cloud storage, snapshot or image shared with everyone
    description: >-
      A bucket, snapshot, image or other resource was opened to all users of the provider or to the internet. Remove the grant unless it
      is intended, and check the access logs for downloads.
    severity: high
    attack: [T1537, T1530]
    where: >-
      event.outcome == success and ((event.dataset == aws.cloudtrail and ((event.code in (PutBucketAcl, PutObjectAcl) and
      labels.requestParameters like ("*/global/AllUsers*", "*/global/AuthenticatedUsers*", "*public-read*")) or
      labels.requestParameters.createVolumePermission.add.items.group == all or labels.requestParameters.launchPermission.add.items.group
      == all or labels.requestParameters.valuesToAdd == all)) or (event.dataset == gcp.audit and (labels.member in (allUsers,
      allAuthenticatedUsers) or labels.member__2 in (allUsers, allAuthenticatedUsers) or labels.member__3 in (allUsers,
      allAuthenticatedUsers) or labels.member__4 in (allUsers, allAuthenticatedUsers) or labels.member__5 in (allUsers,
      allAuthenticatedUsers))))
    key: [event.dataset, user.name?]
    examples:
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"ec2.amazonaws.com","eventName":"ModifySnapshotAttribute","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"createVolumePermission":{"add":{"items":[{"group":"all"}]}}}}'
          - '{"timestamp":"2026-12-01T10:00:01Z","protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"bindingDeltas":[{"action":"ADD","role":"roles/storage.objectViewer","member":"allUsers"}]}}}}'
        alarms: ['aws.cloudtrail alice', 'gcp.audit alice@corp.example']
      - lines:
          - '{"eventTime":"2026-12-01T10:00:00Z","eventSource":"ec2.amazonaws.com","eventName":"ModifySnapshotAttribute","userIdentity":{"type":"IAMUser","userName":"alice"},"sourceIPAddress":"203.0.113.9","requestParameters":{"createVolumePermission":{"remove":{"items":[{"group":"all"}]}}}}'
          - '{"timestamp":"2026-12-01T10:00:01Z","protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"bindingDeltas":[{"action":"REMOVE","role":"roles/storage.objectViewer","member":"allUsers"}]}}}}'
        alarms: []

  - id: mfa-fatigue
    version: 2
    title: Repeated MFA prompts denied or ignored
    description: >-
      Five MFA challenges for one account failed within ten minutes. Someone who knows the password may be sending prompts until the user
      accepts one. Contact the user and reset the password.
    severity: high
    attack: [T1621]
    where: >-
      (event.dataset == azure.signin and event.code == 500121) or (event.dataset == okta.system and event.code ==
      user.mfa.okta_verify.deny_push) or (event.dataset == okta.system and event.code == user.authentication.auth_via_mfa and
      event.outcome == failure and (labels.debugContext.debugData.factor == OKTA_VERIFY_PUSH or labels.outcome.result in (UNANSWERED,
      ABANDONED))) or (event.dataset == m365.audit and labels.ErrorNumber == 500121) or (event.dataset == duo and event.reason like
      ("no?response", "user?mistake", "user?cancelled", "call?timed?out"))
    key: [user.name]
    threshold: 5
    window_seconds: 600
    examples:
      - lines:
          - repeat: 5
            line: '{"createdDateTime":"2026-12-01T10:00:00Z","appDisplayName":"Office","userPrincipalName":"alice@corp.example","status":{"errorCode":500121}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 4
            line: '{"createdDateTime":"2026-12-01T10:00:00Z","appDisplayName":"Office","userPrincipalName":"alice@corp.example","status":{"errorCode":500121}}'
        alarms: []
      - lines:
          - repeat: 9
            line: '{"createdDateTime":"2026-12-01T10:00:00Z","appDisplayName":"Office","userPrincipalName":"alice@corp.example","status":{"errorCode":50074}}'
        alarms: []
      - lines:
          - repeat: 5
            line: '{"published":"2026-12-01T10:00:00Z","eventType":"user.authentication.auth_via_mfa","actor":{"alternateId":"alice@corp.example"},"outcome":{"result":"UNANSWERED"}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 5
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"500121","ClientIP":"203.0.113.9"}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 5
            line: '{"factor":"duo_push","reason":"no_response","result":"denied","txid":"t","user":{"name":"alice"}}'
        alarms: ['alice']

  - id: cloud-attack-tool
    version: 2
    title: Cloud API called by an attack tool
    description: >-
      The client names itself as a tool or system for penetration tests, or as a scanner that verifies leaked keys. Unless a test is under
      way, revoke the credentials.
    severity: medium
    attack: [T1078.004, T1526, T1087.004]
    where: >-
      event.dataset in (aws.cloudtrail, azure.signin, azure.audit, gcp.audit, github.audit, kubernetes.audit, m365.audit, okta.system)
      and user_agent.original like ("*-kali*", "*+kali*", "*parrot*", "*pentoo*", "*trufflehog*", "*azurehound*", "*aadinternals*",
      "*roadtools*", "*roadrecon*", "*teamfiltration*", "*cloudfox*", "*kube-hunter*", "*peirates*")
    key: [user.name?]
    examples:
      - lines:
          - '{"eventSource":"sts.amazonaws.com","eventName":"GetCallerIdentity","userIdentity":{"userName":"alice"},"userAgent":"aws-cli/2.30 os/linux#6.12-kali-amd64"}'
        alarms: ['alice']
      - lines:
          - '{"eventSource":"sts.amazonaws.com","eventName":"GetCallerIdentity","userIdentity":{"userName":"alice"},"userAgent":"aws-cli/2.30 os/linux#6.12-generic"}'
        alarms: []
