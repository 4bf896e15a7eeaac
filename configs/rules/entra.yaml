# Microsoft Entra ID. Microsoft 365 logs the same changes to the directory, with a period after the name of each.
rules:
  - id: entra-high-risk
    version: 1
    title: High-risk detection by Entra ID Protection
    description: >-
      Microsoft rates the account as probably compromised. Revoke its sessions, reset the password, and review its recent sign-ins.
    severity: high
    attack: [T1078.004]
    where: >-
      event.dataset == azure.risk and event.action == risk_detected and labels.riskLevel == high
      and not labels.riskState in (remediated, dismissed, confirmedSafe)
    key: [user.name?, event.code]
    examples:
      - lines:
          - '{"detectedDateTime":"2026-12-01T10:00:00Z","riskEventType":"leakedCredentials","riskLevel":"high","riskState":"atRisk","userPrincipalName":"alice@corp.example"}'
        alarms: ['alice@corp.example leakedCredentials']
      - lines:
          - '{"detectedDateTime":"2026-12-01T10:00:00Z","riskEventType":"leakedCredentials","riskLevel":"low","riskState":"atRisk","userPrincipalName":"alice@corp.example"}'
          - '{"detectedDateTime":"2026-12-01T10:00:00Z","riskEventType":"leakedCredentials","riskLevel":"high","riskState":"dismissed","userPrincipalName":"alice@corp.example"}'
        alarms: []

  - id: entra-fraud-reported
    version: 1
    title: Entra ID prompt reported as fraudulent
    description: >-
      A user rejected an MFA prompt and reported it, so somebody else probably has the password. Reset it, and review the account's
      recent sign-ins.
    severity: high
    attack: [T1621, T1078.004]
    where: event.dataset == azure.audit and event.code like ("Fraud reported*", "Suspicious activity reported*")
    key: [user.name?, destination.user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Suspicious activity reported","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"userPrincipalName":"alice@corp.example"}]}'
        alarms: ['alice@corp.example alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"User registered security info","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-device-code-login
    version: 2
    title: Entra ID login with a device code
    description: >-
      The user entered a code that another device showed, and phishers ask for that to get tokens. Ask the user which device it was, and
      revoke the sessions if in doubt.
    severity: medium
    attack: [T1528, T1566.002]
    where: >-
      event.dataset in (azure.signin, m365.audit) and event.action == login and event.outcome == success and
      (labels.authenticationProtocol == deviceCode or labels.RequestType == "Cmsi:Cmsi")
    key: [user.name?]
    examples:
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"authenticationProtocol":"deviceCode"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"authenticationProtocol":"oAuth2"}}'
        alarms: []
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoggedIn","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"0","ClientIP":"203.0.113.9","RequestType":"Cmsi:Cmsi"}'
        alarms: ['alice@corp.example']

  - id: entra-legacy-login
    version: 2
    title: Entra ID login by a protocol without MFA
    description: >-
      Old mail protocols and the password grant cannot ask for a second factor, so stolen passwords are tried there. Confirm the client,
      and block these protocols.
    severity: low
    attack: [T1078.004]
    where: >-
      event.dataset in (azure.signin, m365.audit) and event.action == login and event.outcome == success and
      (labels.authenticationProtocol == ropc or labels.clientAppUsed like ("IMAP*", "POP*", "*SMTP", "Other clients*") or
      user_agent.original == BAV2ROPC)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"clientAppUsed":"IMAP4"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"clientAppUsed":"Browser"}}'
        alarms: []
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoggedIn","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"0","ExtendedProperties":[{"Name":"UserAgent","Value":"BAV2ROPC"}],"ClientIP":"203.0.113.9"}'
        alarms: ['alice@corp.example']

  - id: entra-risky-login
    version: 1
    title: Risky Entra ID login succeeded
    description: >-
      Microsoft rated the login as risky, and no policy stopped it. Ask the user, and revoke the sessions if the place or device is
      unknown.
    severity: medium
    attack: [T1078.004]
    where: >-
      event.dataset == azure.signin and event.outcome == success and labels.riskLevelDuringSignIn in (medium, high) and not
      labels.riskState in (remediated, dismissed, confirmedSafe)
    key: [user.name?]
    examples:
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"riskLevelDuringSignIn":"high"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"riskLevelDuringSignIn":"high","riskState":"remediated"}}'
        alarms: []

  - id: entra-login-stopped
    version: 2
    title: Entra ID login stopped by a policy, a lockout or the user
    description: >-
      Conditional access blocked the login, the account is locked or disabled, or its owner rejected the second factor. The password may
      be known, so check the source and reset it.
    severity: low
    attack: [T1078.004, T1110, T1621]
    where: >-
      event.dataset in (azure.signin, m365.audit) and event.action == login and (event.code in (50053, 50057, 53003, 530032, 500121) or
      labels.ErrorNumber in (50053, 50057, 53003, 530032, 500121))
    key: [user.name?]
    threshold: 3
    window_seconds: 3600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 3
            line: '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":53003}}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 3
            line: '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":50074}}}'
        alarms: []
      - lines:
          - repeat: 3
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"53003","ClientIP":"203.0.113.9"}'
        alarms: ['alice@corp.example']

  - id: entra-scripted-login
    version: 2
    title: Entra ID user logged in with a script or an administration shell
    description: >-
      These clients can read the whole directory, and most users never need them. Add an exception for administrators, and ask any other
      user.
    severity: low
    attack: [T1059.009, T1078.004]
    # The IDs are those of the Azure AD, Azure and Graph modules for PowerShell, and of the Azure CLI.
    where: >-
      event.dataset in (azure.signin, m365.audit) and event.action == login and event.outcome == success and user.name contains "@" and
      (service.name like ("*PowerShell*", "Microsoft Azure CLI", "Microsoft Graph Command Line Tools") or user_agent.original like
      ("python*", "axios/*", "curl/*", "Go-http-client/*", "*PowerShell/*") or labels.ApplicationId in
      ("1b730954-1685-4b74-9bfd-dac224a7b894", "1950a258-227b-4e31-a9cf-717495945fc2", "04b07795-8ddb-461a-bbee-02f9e1bf7b46",
      "14d82eec-204b-4c2f-b7e8-296a70dab67e"))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"appDisplayName":"Microsoft Azure CLI"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"category":"SignInLogs","properties":{"userPrincipalName":"alice@corp.example","status":{"errorCode":0},"appDisplayName":"Office"}}'
        alarms: []
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoggedIn","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"0","ClientIP":"203.0.113.9","ApplicationId":"1950a258-227b-4e31-a9cf-717495945fc2"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoggedIn","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"0","ExtendedProperties":[{"Name":"UserAgent","Value":"Mozilla/5.0"}],"ClientIP":"203.0.113.9"}'
        alarms: []

  - id: entra-conditional-access-changed
    version: 3
    title: Conditional access or login methods changed in Entra ID
    description: >-
      An exclusion, a trusted location or a weaker method can let a stolen password through. Compare the old and new values with the
      change request.
    severity: medium
    attack: [T1556.009, T1484]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and (event.code like
      ("Update conditional access policy*", "Delete conditional access policy*", "Add named location*", "Update named location*",
      "Update security defaults*", "Authentication Methods Policy Update*", "Update authentication methods policy*",
      "Update authorization policy*") or (event.code like ("Set Company Information*", "Update policy*", "Delete policy*") and
      (labels.targetResources like ("*StrongAuthenticationPolicy*", "*ConditionalAccess*") or labels.ModifiedProperties like
      ("*StrongAuthenticationPolicy*", "*ConditionalAccess*"))))
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Delete conditional access policy","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add conditional access policy","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set Company Information.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ModifiedProperties":[{"Name":"StrongAuthenticationPolicy","NewValue":"203.0.113.0/24"}]}'
        alarms: ['alice@corp.example']

  - id: entra-application-given-data
    version: 2
    title: Application allowed to read mail or files, or to change the directory
    description: >-
      The application keeps this access without a password or second factor. Check its publisher, and remove the grant if nobody approved
      it.
    severity: high
    attack: [T1528, T1671, T1098.003, T1550.001, T1114.002]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and event.code like ("Consent to application*", "Add
      delegated permission grant*", "Add app role assignment to service principal*", "Add OAuth2PermissionGrant*") and
      (labels.targetResources like ("*Mail.Read*", "*Mail.Send*", "*MailboxSettings.ReadWrite*", "*Files.Read*.All*", "*Sites.*.All*",
      "*full_access_as_app*", "*EWS.AccessAsUser*", "*Directory.ReadWrite*", "*RoleManagement.ReadWrite*",
      "*AppRoleAssignment.ReadWrite*", "*Application.ReadWrite*") or labels.ModifiedProperties like ("*Mail.Read*", "*Mail.Send*",
      "*MailboxSettings.ReadWrite*", "*Files.Read*.All*", "*Sites.*.All*", "*full_access_as_app*", "*EWS.AccessAsUser*",
      "*Directory.ReadWrite*", "*RoleManagement.ReadWrite*", "*AppRoleAssignment.ReadWrite*", "*Application.ReadWrite*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Consent to application","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"ConsentAction.Permissions","newValue":"Scope: Mail.Read"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Consent to application","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"ConsentAction.Permissions","newValue":"Scope: User.Read"}]}]}'
        alarms: []

  - id: entra-application-added
    version: 3
    title: Application registered, approved or redirected in Entra ID
    description: >-
      An application has an identity of its own, and receives tokens at its reply addresses. Confirm it with the user, and check its
      permissions and addresses.
    severity: low
    attack: [T1671, T1528, T1550.001, T1136.003, T1098.003]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and (event.code like ("Add application",
      "Add application.", "Add service principal", "Add service principal.", "Consent to application*") or (event.code like
      ("Update application*", "Update service principal*") and (labels.targetResources like ("*AppAddress*", "*RequiredResourceAccess*",
      "*AvailableToOtherTenants*", "*FederatedIdentityCredentials*") or labels.ModifiedProperties like ("*AppAddress*",
      "*RequiredResourceAccess*", "*AvailableToOtherTenants*", "*FederatedIdentityCredentials*")))) and (user.name contains "@" or
      (user.name starts_with ServicePrincipal_ and event.code like "Add *"))
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add service principal","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update application","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"DisplayName","newValue":"Shop"}]}]}'
        alarms: []

  - id: entra-owner-added
    version: 2
    title: Owner added to an Entra ID application
    description: >-
      An owner can add a secret and then act with all permissions of the application. Confirm the change, above all if the application is
      privileged.
    severity: medium
    attack: [T1098]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure
      and event.code like ("Add owner to application*", "Add owner to service principal*")
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add owner to service principal","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Remove owner from application","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-account-added
    version: 2
    title: Entra ID user created or invited by a person
    description: >-
      A new member or guest keeps access after its creator is locked out. Confirm that it was requested, and check its roles.
    severity: low
    attack: [T1136.003]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and (event.action == user_added
      or event.code like ("Invite external user*", "Bulk invite users*")) and user.name contains "@" and not user.name starts_with Sync_
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Invite external user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-login-method-added
    version: 3
    title: Login method or device added to an Entra ID account
    description: >-
      Intruders register their own phone or device to keep passing MFA. Confirm it with the user if the account had other alarms.
    severity: low
    attack: [T1098.005, T1556.006]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and (event.code like ("User registered security info*",
      "Admin registered security info*", "Add FIDO2 security key*", "Add Windows Hello for Business credential*", "Add passwordless phone
      sign-in credential*", "Create application password for user*", "Register device*", "Add registered owner to device*") or (event.code
      like "Update user*" and (labels.targetResources like ("*StrongAuthenticationMethod*", "*StrongAuthenticationRequirement*") or
      labels.ModifiedProperties like ("*StrongAuthenticationMethod*", "*StrongAuthenticationRequirement*"))))
    key: [user.name?, destination.user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"User registered security info","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"StrongAuthenticationMethod","newValue":"[1]"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add FIDO2 security key","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"JobTitle","newValue":"Buyer"}]}]}'
        alarms: []

  - id: entra-account-taken-over
    version: 2
    title: Password or identity of another Entra ID user changed
    description: >-
      The caller can sign in as that user, or has linked the user to another identity or restored it. Confirm the request through another
      channel.
    severity: low
    attack: [T1098]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and (event.code like ("Reset user password*", "Reset
      password", "Reset password (by admin)*", "Restore user*", "Enable account*") or (event.code like "Update user*" and
      (labels.targetResources like ("*SourceAnchor*", "*ImmutableId*") or labels.ModifiedProperties like ("*SourceAnchor*",
      "*ImmutableId*")))) and not user.name starts_with Sync_ and not user.name same_as destination.user.name
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Reset password (by admin)","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"SourceAnchor","newValue":"a1"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Reset password","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Change user password","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-tenant-trust-changed
    version: 2
    title: Entra ID trusts another tenant, domain or authentication agent
    description: >-
      A partner tenant, domain, certificate authority or agent can create or vouch for users. Verify it against the change request.
    severity: medium
    attack: [T1484.002, T1556.007, T1199]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and event.code like ("*partner*cross-tenant*", "*default
      cross-tenant*", "Add verified domain*", "Add unverified domain*", "Add domain to company*", "Verify domain*", "Add partner to
      company*", "Register connector*", "Set DirSyncEnabled flag*", "Set DesktopSso*", "Enable Desktop Sso*", "Enable passthrough
      authentication*", "*Certificat*BasedAuthConfiguration*")
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add a partner to cross-tenant access setting","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add CertificationBasedAuthConfiguration","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Enable Desktop Sso","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update group","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-role-controls-changed
    version: 2
    title: Controls on Entra ID roles weakened
    description: >-
      A role needs less approval, has other permissions, or applies to a unit that hides or protects its members. Compare the setting with
      the change request.
    severity: medium
    attack: [T1098.003, T1548.005]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and (event.code like ("Update role setting in PIM*",
      "Disable PIM alert*", "Deactivate PIM alert*", "Add role definition*", "Update role definition*", "*restricted management
      administrative unit*", "User has elevated their access*") or (event.code like "Add administrative unit*" and (labels.targetResources
      contains HiddenMembership or labels.ModifiedProperties contains HiddenMembership)))
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update role setting in PIM","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add administrative unit","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"Visibility","newValue":"HiddenMembership"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Add administrative unit","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}},"targetResources":[{"modifiedProperties":[{"displayName":"Visibility","newValue":"Public"}]}]}'
        alarms: []

  - id: entra-directory-exported
    version: 2
    title: Entra ID users, groups or recovery keys exported
    description: >-
      The caller downloaded a list of the directory, or read a BitLocker key or local administrator password. Confirm the need with the
      caller.
    severity: low
    attack: [T1087.004, T1069.003, T1555]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and event.code like ("Download users*", "Download group*",
      "Download role assignments*", "Download devices*", "Download service principals*", "Download user registration details*", "Read
      BitLocker key*", "Reveal local administrator password*", "Recover device local administrator password*")
    key: [user.name?]
    examples:
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Download users - finished (bulk)","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Reveal local administrator password","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update device","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-accounts-removed
    version: 2
    title: Many Entra ID accounts deleted or disabled
    description: >-
      One person removed ten or more users, groups or applications within minutes. Confirm the cleanup; deleted users can be restored for
      30 days.
    severity: medium
    attack: [T1531]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and event.code like ("Delete user*", "Hard Delete*",
      "Disable account*", "Delete group*", "Delete application*", "Remove service principal*") and user.name contains "@" and not
      user.name starts_with Sync_
    key: [user.name?]
    threshold: 10
    window_seconds: 600
    examples:
      - lines:
          - repeat: 10
            line: '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Delete user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 10
            line: '{"activityDateTime":"2026-12-01T10:00:00Z","activityDisplayName":"Update user","initiatedBy":{"user":{"userPrincipalName":"alice@corp.example"}}}'
        alarms: []

  - id: entra-application-wants-control
    version: 1
    title: Entra ID application requests all mailboxes or control of the directory
    description: >-
      With consent, it can read every mailbox, or grant itself any role. Confirm the request before anybody consents.
    severity: medium
    attack: [T1098.002, T1098.003]
    # The IDs are full_access_as_app, and the ReadWrite permissions of Application, AppRoleAssignment and RoleManagement.
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and event.code like ("Add application*",
      "Update application*") and (labels.targetResources like ("*dc890d15-9560-4a4c-9b7f-a736ec74ec40*",
      "*1bfefb4e-e0b5-418b-a88f-73c46d2cc8e9*", "*06b708a9-e830-4db3-a914-8e69da51d44f*", "*9e3f62cf-ca93-4989-b6ce-bf83c28f9fe8*") or
      labels.ModifiedProperties like ("*dc890d15-9560-4a4c-9b7f-a736ec74ec40*", "*1bfefb4e-e0b5-418b-a88f-73c46d2cc8e9*",
      "*06b708a9-e830-4db3-a914-8e69da51d44f*", "*9e3f62cf-ca93-4989-b6ce-bf83c28f9fe8*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Update application.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ModifiedProperties":[{"Name":"RequiredResourceAccess","NewValue":"dc890d15-9560-4a4c-9b7f-a736ec74ec40"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Update application.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ModifiedProperties":[{"Name":"DisplayName","NewValue":"Shop"}]}'
        alarms: []

  - id: entra-consent-policy-changed
    version: 1
    title: Rules for consent to applications changed in Entra ID
    description: >-
      If users may consent to any application, one link is enough to get a token for their mail and files. Check the new setting.
    severity: medium
    attack: [T1685, T1528, T1550.001]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and event.code like ("Update authorization policy*",
      "Set Company Information*") and (labels.targetResources like ("*PermissionGrantPolic*", "*AllowUserConsentForRiskyApps*",
      "*UsersPermissionToUserConsent*") or labels.ModifiedProperties like ("*PermissionGrantPolic*", "*AllowUserConsentForRiskyApps*",
      "*UsersPermissionToUserConsent*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Update authorization policy.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ModifiedProperties":[{"Name":"AllowUserConsentForRiskyApps","NewValue":"true"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Update authorization policy.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ModifiedProperties":[{"Name":"GuestUserRoleId","NewValue":"x"}]}'
        alarms: []

  - id: entra-consent-refused
    version: 1
    title: Consent to an application refused or blocked
    description: >-
      A user declined the request of an application, or Microsoft blocked it as risky. Check who sent the link, and who else accepted
      it.
    severity: low
    attack: [T1528, T1566.002]
    where: >-
      event.dataset in (azure.signin, azure.audit, m365.audit) and event.outcome == failure and (event.action == consent_granted or
      event.code == 65004 or labels.ErrorNumber == 65004)
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"65004","ClientIP":"203.0.113.9"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Consent to application.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ResultStatus":"Failure"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"65001","ClientIP":"203.0.113.9"}'
        alarms: []

  - id: entra-role-granted
    version: 1
    title: Role granted in Entra ID or Exchange
    description: >-
      Roles without "administrator" in their name can still read the directory or other mailboxes. Confirm the grant.
    severity: low
    attack: [T1098.003]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and (event.action == role_granted or event.code in
      (New-RoleGroup, Add-ManagementRoleEntry, CaseMemberAdded, "Add app role assignment grant to user.",
      "Add app role assignment to service principal.", "Add app role assignment to service principal")) and not labels.automatic == true
      and not labels.role like "*admin*"
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Add member to role.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ModifiedProperties":[{"Name":"Role.DisplayName","NewValue":"Global Reader"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Add member to role.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ModifiedProperties":[{"Name":"Role.DisplayName","NewValue":"Global Administrator"}]}'
        alarms: []

  - id: entra-access-removed
    version: 1
    title: Role or account removed in Entra ID or Exchange
    description: >-
      Intruders remove the other administrators to keep control. Confirm the change.
    severity: low
    attack: [T1531, T1098]
    where: >-
      event.dataset in (azure.audit, m365.audit) and not event.outcome == failure and event.code like ("Remove member from role",
      "Remove member from role.", "Remove eligible member from role*", Remove-RoleGroupMember, "Delete user*", "Disable account*") and
      user.name contains "@" and not user.name starts_with Sync_ and not user.name same_as destination.user.name
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Remove member from role.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Delete user.","Workload":"AzureActiveDirectory","UserId":"Sync_1@corp.example"}'
        alarms: []

  - id: entra-password-spraying
    version: 1
    title: Wrong passwords for several Entra ID accounts from one address
    description: >-
      Five accounts got a wrong password within ten minutes. Unless this is the address of a large office, check whether any login from
      it succeeded.
    severity: medium
    attack: [T1110.003]
    where: >-
      event.dataset in (azure.signin, m365.audit) and event.action == login and event.outcome == failure and not tags has same_attempt
    key: [source.ip]
    distinct: user.name
    threshold: 5
    window_seconds: 600
    examples:
      - lines:
          - repeat: 5
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"u{n}","ErrorNumber":"50126","ClientIP":"203.0.113.9"}'
        alarms: ['203.0.113.9']
      - lines:
          - repeat: 4
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"u{n}","ErrorNumber":"50126","ClientIP":"203.0.113.9"}'
          - repeat: 5
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"v{n}","ErrorNumber":"50076","ClientIP":"203.0.113.9"}'
        alarms: []

  - id: entra-scripted-guessing
    version: 1
    title: Wrong passwords for several Entra ID accounts from scripts
    description: >-
      Spraying tools change their address for each attempt, but use the same client. Check which logins of that client succeeded.
    severity: medium
    attack: [T1110.003, T1110.004]
    where: >-
      event.dataset in (azure.signin, m365.audit) and event.action == login and event.outcome == failure and not tags has same_attempt
      and (user_agent.original like ("python*", "axios/*", "curl/*", "Go-http-client/*", "fasthttp*", "*PowerShell/*", BAV2ROPC) or
      labels.authenticationProtocol == ropc or labels.RequestType == "OAuth2:Token")
    key: [event.dataset]
    distinct: user.name
    threshold: 4
    window_seconds: 3600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 4
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"u{n}","ErrorNumber":"50126","ExtendedProperties":[{"Name":"UserAgent","Value":"python-requests/2.32"}],"ClientIP":"203.0.113.{n}"}'
        alarms: ['m365.audit']
      - lines:
          - repeat: 4
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"u{n}","ErrorNumber":"50126","ExtendedProperties":[{"Name":"UserAgent","Value":"Mozilla/5.0"}],"ClientIP":"203.0.113.9"}'
        alarms: []

  - id: entra-account-guessed
    version: 1
    title: Many wrong passwords for one Entra ID account
    description: >-
      The attempts can come from many addresses, or from a device with an old password. Make sure that the account needs a second
      factor.
    severity: low
    attack: [T1110.001]
    where: >-
      event.dataset in (azure.signin, m365.audit) and event.action == login and event.outcome == failure and not tags has same_attempt
    key: [user.name]
    threshold: 10
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 10
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"50126","ClientIP":"203.0.113.{n}"}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 10
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"50140","ClientIP":"203.0.113.9"}'
        alarms: []

  - id: entra-clients-tried
    version: 1
    title: One Entra ID account tried with many different clients
    description: >-
      Tools imitate many devices to find one that needs no second factor. The password is probably known; reset it.
    severity: low
    attack: [T1078.004, T1110]
    where: event.dataset in (azure.signin, m365.audit) and event.action == login
    key: [user.name, source.ip]
    distinct: user_agent.original
    threshold: 5
    window_seconds: 60
    examples:
      - lines:
          - repeat: 6
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"50076","ExtendedProperties":[{"Name":"UserAgent","Value":"Client {n}"}],"ClientIP":"203.0.113.9"}'
        alarms: ['alice@corp.example 203.0.113.9']
      - lines:
          - repeat: 6
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"50076","ExtendedProperties":[{"Name":"UserAgent","Value":"Client"}],"ClientIP":"203.0.113.9"}'
        alarms: []

  - id: entra-distributed-guessing
    version: 1
    title: Wrong passwords at Entra ID from many addresses
    description: >-
      Twenty addresses sent wrong passwords within five minutes, as when a botnet sprays. In a large organization, raise the threshold.
    severity: low
    attack: [T1110.003, T1110.004]
    where: >-
      event.dataset in (azure.signin, m365.audit) and event.action == login and event.outcome == failure and not tags has same_attempt
    key: [event.dataset]
    distinct: source.ip
    threshold: 20
    window_seconds: 300
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 20
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"50126","ClientIP":"203.0.113.{n}"}'
        alarms: ['m365.audit']
      - lines:
          - repeat: 20
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoginFailed","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"50126","ClientIP":"203.0.113.9"}'
        alarms: []

  - id: m365-session-moved
    version: 1
    title: Microsoft 365 session used from different operating systems
    description: >-
      A session cookie may have been stolen, as by a phishing proxy. Compare the addresses, and revoke the sessions of the account.
    severity: medium
    attack: [T1539, T1550.004]
    where: event.dataset == m365.audit and event.action == login and event.outcome == success
    key: [user.name, labels.session]
    distinct: labels.os_family
    threshold: 2
    window_seconds: 3600
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoggedIn","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"0","ClientIP":"203.0.113.9","DeviceProperties":[{"Name":"OS","Value":"Windows10"},{"Name":"SessionId","Value":"s-1"}]}'
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoggedIn","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"0","ClientIP":"203.0.113.9","DeviceProperties":[{"Name":"OS","Value":"Linux"},{"Name":"SessionId","Value":"s-1"}]}'
        alarms: ['alice@corp.example s-1']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoggedIn","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"0","ClientIP":"203.0.113.9","DeviceProperties":[{"Name":"OS","Value":"Windows10"},{"Name":"SessionId","Value":"s-1"}]}'
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserLoggedIn","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ErrorNumber":"0","ClientIP":"203.0.113.9","DeviceProperties":[{"Name":"OS","Value":"Windows"},{"Name":"SessionId","Value":"s-1"}]}'
        alarms: []

  - id: entra-medium-risk
    version: 1
    title: Medium-risk detection by Entra ID Protection
    description: >-
      Microsoft suspects that somebody else uses this account; event.code says why. Confirm the login with the owner.
    severity: medium
    attack: [T1078.004]
    where: >-
      event.dataset == azure.risk and event.action == risk_detected and labels.riskLevel == medium and not labels.riskState in
      (remediated, dismissed, confirmedSafe)
    key: [user.name?, event.code]
    examples:
      - lines:
          - '{"riskEventType":"unlikelyTravel","riskLevel":"medium","riskState":"atRisk","userPrincipalName":"alice@corp.example"}'
        alarms: ['alice@corp.example unlikelyTravel']
      - lines:
          - '{"riskEventType":"unlikelyTravel","riskLevel":"medium","riskState":"remediated","userPrincipalName":"alice@corp.example"}'
        alarms: []

  - id: entra-low-risk
    version: 1
    title: Low-risk detection by Entra ID Protection
    description: >-
      It matters mainly as context for other alarms about the account. Without a P2 license, Microsoft hides the level, so it may be
      higher.
    severity: low
    attack: [T1078.004]
    where: >-
      event.dataset == azure.risk and event.action == risk_detected and labels.riskLevel in (low, hidden) and not labels.riskState in
      (remediated, dismissed, confirmedSafe)
    key: [user.name?, event.code]
    examples:
      - lines:
          - '{"riskEventType":"unlikelyTravel","riskLevel":"hidden","riskState":"atRisk","userPrincipalName":"alice@corp.example"}'
        alarms: ['alice@corp.example unlikelyTravel']
      - lines:
          - '{"riskEventType":"unlikelyTravel","riskLevel":"none","riskState":"atRisk","userPrincipalName":"alice@corp.example"}'
        alarms: []

  - id: entra-role-alert
    version: 1
    title: Privileged Identity Management reports a risky role assignment
    description: >-
      A role was assigned outside PIM, needs no second factor, or is activated again and again. Review the assignment.
    severity: low
    attack: [T1098.003]
    where: >-
      event.dataset == azure.risk and event.action == role_alert and event.code like ("*Outside*", "*noMfa*", "*sequential*",
      "*tooMany*")
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"@odata.type":"#microsoft.graph.rolesAssignedOutsidePrivilegedIdentityManagementAlertIncident","assigneeUserPrincipalName":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"@odata.type":"#microsoft.graph.invalidLicenseAlertIncident","assigneeUserPrincipalName":"alice@corp.example"}'
        alarms: []
