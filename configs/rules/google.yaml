# Google Cloud and Google Workspace.
rules:
  # Google Cloud

  - id: gcp-logging-reduced
    version: 1
    title: Google Cloud logs narrowed or deleted
    description: >-
      A sink, exclusion or audit setting drops more records, or a log was deleted. Compare the setting with the previous one, and review
      what the caller did next.
    severity: medium
    attack: [T1685.002]
    where: >-
      event.dataset == gcp.audit and (event.code like ("google.logging.*.UpdateSink", "google.logging.*.CreateExclusion",
      "google.logging.*.UpdateExclusion", "google.logging.*.DeleteLog", "google.logging.*.UpdateBucket", "*.DeleteAlertPolicy",
      "*.CreateMuteConfig", "*.DeleteNotificationConfig") or (event.code like "*.subnetworks.patch" and labels.request like
      ("*\"enable\":false*", "*\"enableFlowLogs\":false*")) or labels.auditConfigDeltas like ("*REMOVE*", "*exemptedMember*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"auditConfigDeltas":[{"action":"REMOVE"}]}}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"SetIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"},"serviceData":{"policyDelta":{"auditConfigDeltas":[{"action":"ADD"}]}}}}'
        alarms: []

  - id: gcp-instance-metadata-changed
    version: 1
    title: SSH key or startup script added to Google Cloud instances
    description: >-
      A key in the metadata gives a login with sudo, and a startup script runs as root. Confirm the change; gcloud also adds a key at a
      first login.
    severity: medium
    attack: [T1098.004, T1651, T1037]
    where: >-
      event.dataset == gcp.audit and event.code like ("*.setMetadata", "*.setCommonInstanceMetadata") and (labels.metadataDelta like
      ("*ssh*keys*", "*startup-script*", "*windows-keys*", "*serial-port-enable*") or labels.request like ("*ssh*keys*",
      "*startup-script*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.instances.setMetadata","authenticationInfo":{"principalEmail":"alice@corp.example"},"metadata":{"instanceMetadataDelta":{"addedMetadataKeys":["startup-script"]}}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.instances.setMetadata","authenticationInfo":{"principalEmail":"alice@corp.example"},"metadata":{"instanceMetadataDelta":{"addedMetadataKeys":["owner"]}}}}'
        alarms: []

  - id: gcp-account-impersonated
    version: 1
    title: Google Cloud service account impersonated
    description: >-
      A person got or signed a token as a service account, or a caller was refused one. Confirm that the caller may act with the rights of
      that account.
    severity: low
    attack: [T1548.005, T1550.001]
    where: >-
      event.dataset == gcp.audit and event.code like ("*GenerateAccessToken", "*GenerateIdToken", "*SignJwt", "*SignBlob") and
      (event.outcome == failure or (not user.name ends_with gserviceaccount.com and not user.name starts_with "system:"))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"GenerateAccessToken","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"GenerateAccessToken","authenticationInfo":{"principalEmail":"job@shop.iam.gserviceaccount.com"}}}'
        alarms: []

  - id: gcp-identity-added
    version: 1
    title: Google Cloud service account, key, role or identity provider added
    description: >-
      It gives access that outlasts the session of the caller. Confirm it with the owner of the project, and check its permissions.
    severity: low
    attack: [T1136.003, T1098.001, T1098.003]
    where: >-
      event.dataset == gcp.audit and (event.code like ("*.CreateServiceAccount", "*.EnableServiceAccount", "*.UndeleteServiceAccount",
      "*.CreateRole", "*.UpdateRole", "*.CreateWorkloadIdentityPool*", "*.UpdateWorkloadIdentityPool*", "*.CreateWorkforcePool*",
      "*.UpdateWorkforcePool*", "*.CreateKey", storage.hmacKeys.create, "*InsertProjectOwnershipInvite") or (event.action == role_granted
      and labels.role like ("*serviceAccountTokenCreator", "*serviceAccountUser")))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"google.iam.admin.v1.CreateServiceAccount","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"google.iam.admin.v1.ListServiceAccounts","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: []

  - id: gcp-code-deployed-by-hand
    version: 1
    title: Function, service or build deployed to Google Cloud by a person
    description: >-
      The code runs as a service account, which can have more rights than the caller. Check the code and the account.
    severity: low
    attack: [T1648]
    where: >-
      event.dataset == gcp.audit and event.code like ("*.CreateFunction", "*.UpdateFunction", "*.CreateBuild",
      "google.cloud.run.*.CreateService", "google.cloud.run.*.ReplaceService", "*.CreateJob", "*deploymentmanager.deployments.insert",
      "*.ExecutePatchJob", "*.instances.setServiceAccount") and not user.name ends_with gserviceaccount.com and not user.name starts_with
      "system:"
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"google.cloud.functions.v2.FunctionService.CreateFunction","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"google.cloud.functions.v2.FunctionService.CreateFunction","authenticationInfo":{"principalEmail":"job@shop.iam.gserviceaccount.com"}}}'
        alarms: []

  - id: gcp-privileged-pod
    version: 2
    title: GKE workload with access to its node
    description: >-
      The workload is privileged, shares the process namespace of the node or mounts its root directory, so it can take over the node.
      Check who created it and which image it runs.
    severity: high
    attack: [T1610, T1611]
    where: >-
      event.dataset == gcp.audit and event.code starts_with io.k8s. and event.code matches
      "\\.(pods|daemonsets|deployments|replicasets|statefulsets|jobs|cronjobs)\\.(create|update|patch)$" and event.outcome == success
      and not user.name like ("system:kube-*", "system:node:*", "system:addon-manager",
      "system:serviceaccount:kube-system:*-controller") and (labels.request matches
      "(privileged|hostPID)(\":|\",\"value\":)true|\"value\":true[^}]*/(privileged|hostPID)\"" or (labels.request contains hostPath and
      (labels.request matches
      "hostPath[^}]*\"(path|value)\":\"(/(etc|var|var/lib|var/run|run|var/lib/docker|var/lib/rancher|home|usr|sys|dev)?/?\"|[^\"]*(\\.sock\"|//|/\\.[/\"]))"
      or labels.request matches
      "hostPath[^}]*\"(path|value)\":\"/(root|proc|boot|s?bin|usr/(local/)?s?bin|dev/(sd|vd|xvd|nvme|mem)|var/spool/cron|(var/)?run/(containerd|crio|k3s))"
      or labels.request matches
      "hostPath[^}]*\"(path|value)\":\"/(etc/(kubernetes|rancher|ssh|shadow|passwd|sudoers|cron|systemd|ld\\.so)|var/lib/(kubelet|etcd|containerd|rancher/[^/]*/server))")))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"io.k8s.core.v1.pods.create","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"spec":{"hostPID":true}}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"io.k8s.core.v1.pods.create","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"spec":{"hostPID":false}}}}'
        alarms: []

  - id: gcp-firewall-opened
    version: 1
    title: Google Cloud firewall rule deleted, or opened to the internet
    description: >-
      More addresses may reach the instances or databases behind it. Check the ports, and narrow the rule.
    severity: low
    attack: [T1686.001]
    where: >-
      event.dataset == gcp.audit and ((event.code like ("*.firewalls.insert", "*.firewalls.patch", "*.firewalls.update",
      cloudsql.instances.update) and labels.request contains "0.0.0.0/0" and not labels.request contains denied) or (event.code like
      ("*.firewalls.delete", "*.securityPolicies.delete") and not user.name ends_with gserviceaccount.com and not user.name starts_with
      "system:"))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.firewalls.insert","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"sourceRanges":["0.0.0.0/0"]}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.firewalls.insert","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"sourceRanges":["10.0.0.0/8"]}}}'
        alarms: []

  - id: gcp-organization-control-removed
    version: 1
    title: Google Cloud organization policy or perimeter changed
    description: >-
      A project can escape the constraints of its organization, or data can leave a perimeter. Confirm the change with the owner of the
      organization.
    severity: medium
    attack: [T1666, T1685]
    where: >-
      event.dataset == gcp.audit and event.code like ("*SetOrgPolicy", "*ClearOrgPolicy", "google.cloud.orgpolicy.*.DeletePolicy",
      "google.cloud.orgpolicy.*.UpdatePolicy", "*MoveProject", "*DeleteLien", "*.DeleteServicePerimeter", "*.UpdateServicePerimeter",
      "*.DeleteAccessLevel", "*.DeleteAccessPolicy")
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"ClearOrgPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"GetOrgPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: []

  - id: gcp-secrets-read
    version: 1
    title: Several Google Cloud secrets read
    description: >-
      One caller read ten or more secrets within minutes. Add an exception if it deploys them; otherwise revoke its credentials and rotate
      the secrets.
    severity: medium
    attack: [T1555.006]
    where: event.dataset == gcp.audit and event.code like "*.AccessSecretVersion"
    key: [user.name?]
    distinct: labels.resourceName
    threshold: 10
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 10
            line: '{"protoPayload":{"methodName":"v1.AccessSecretVersion","authenticationInfo":{"principalEmail":"alice@corp.example"},"resourceName":"s{n}"}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 10
            line: '{"protoPayload":{"methodName":"v1.AccessSecretVersion","authenticationInfo":{"principalEmail":"alice@corp.example"},"resourceName":"s"}}'
        alarms: []

  - id: gcp-permission-probing
    version: 1
    title: Many different Google Cloud calls denied
    description: >-
      One identity was denied ten different methods within minutes, as when someone explores what a stolen key allows. Check the source
      address, and rotate the key if it is unfamiliar.
    severity: medium
    attack: [T1580, T1526]
    where: event.dataset == gcp.audit and labels.status == 7 and not user_agent.original contains Mozilla
    key: [user.name?]
    distinct: event.code
    threshold: 10
    window_seconds: 600
    examples:
      - lines:
          - repeat: 10
            line: '{"protoPayload":{"methodName":"list{n}","authenticationInfo":{"principalEmail":"alice@corp.example"},"status":{"code":7}}}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 10
            line: '{"protoPayload":{"methodName":"list","authenticationInfo":{"principalEmail":"alice@corp.example"},"status":{"code":7}}}'
        alarms: []

  - id: gcp-data-exported
    version: 1
    title: Google Cloud disk shared, or data exported or mirrored
    description: >-
      Another project or bucket can get a full copy of a disk, database or network stream. Check that the destination is yours.
    severity: medium
    attack: [T1537, T1530]
    where: >-
      event.dataset == gcp.audit and (event.code like ("*.disks.setIamPolicy", "*.images.setIamPolicy", "*.snapshots.setIamPolicy",
      "*.packetMirrorings.insert", "*.CreateTransferJob") or (event.code == cloudsql.instances.export and not user.name ends_with
      gserviceaccount.com and not user.name starts_with "system:"))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.snapshots.setIamPolicy","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"cloudsql.instances.export","authenticationInfo":{"principalEmail":"job@shop.iam.gserviceaccount.com"}}}'
        alarms: []

  - id: gcp-data-destroyed
    version: 1
    title: Google Cloud data store, backup, key or project deleted
    description: >-
      Its data is lost once the waiting period, if any, has passed. Confirm the deletion, or undo it and revoke the credentials.
    severity: medium
    attack: [T1485, T1490]
    where: >-
      event.dataset == gcp.audit and (event.code like ("*DeleteProject", "*DestroyCryptoKeyVersion", cloudsql.instances.delete,
      cloudsql.backupRuns.delete, "*.DeleteBackupVault") or (event.code like (storage.buckets.delete, "*.snapshots.delete",
      "*.disks.delete", "*.DeleteDataset", "*.DeleteCluster", "*.DeleteSecret") and not user.name ends_with gserviceaccount.com and not
      user.name starts_with "system:"))
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"DestroyCryptoKeyVersion","authenticationInfo":{"principalEmail":"alice@corp.example"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.disks.delete","authenticationInfo":{"principalEmail":"job@shop.iam.gserviceaccount.com"}}}'
        alarms: []

  - id: gcp-accelerated-instance
    version: 1
    title: Google Cloud instance with accelerators created by a person
    description: >-
      Miners start instances with graphics processors, often in unused zones. Confirm the launch, and check the bill.
    severity: low
    attack: [T1496.001, T1578.002]
    where: >-
      event.dataset == gcp.audit and event.code like ("*.instances.insert", "*.instances.bulkInsert") and labels.request contains
      acceleratorType and not user.name ends_with gserviceaccount.com and not user.name starts_with "system:"
    key: [user.name?]
    examples:
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.instances.insert","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"guestAccelerators":[{"acceleratorType":"nvidia-l4"}]}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"protoPayload":{"methodName":"v1.compute.instances.insert","authenticationInfo":{"principalEmail":"alice@corp.example"},"request":{"name":"web"}}}'
        alarms: []

  # Google Workspace, from the Reports API or as shared with Google Cloud

  - id: workspace-account-at-risk
    version: 1
    title: Google reports a Workspace account as attacked
    description: >-
      Google found a leaked password, a hijacked account or a stolen session. Reset the password, sign the user out, and review the recent
      activity.
    severity: high
    attack: [T1078.004]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and labels.eventName in (account_disabled_password_leak, account_disabled_hijacked,
      account_disabled_spamming, account_disabled_spamming_through_relay, gov_attack_warning,
      user_signed_out_due_to_suspicious_session_cookie)
    key: [user.name?, destination.user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"account_disabled_hijacked"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"login_challenge"}]}'
        alarms: []

  - id: workspace-suspicious-login
    version: 2
    title: Google reports a suspicious Workspace login or device
    description: >-
      The login or device differs from what Google expects of the user. Ask the user, and reset the password if it is unknown.
    severity: medium
    attack: [T1078.004]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and (labels.is_suspicious == true or labels.eventName in (suspicious_login,
      suspicious_login_less_secure_app, suspicious_programmatic_login, DEVICE_COMPROMISED_EVENT, SUSPICIOUS_ACTIVITY_EVENT,
      risky_sensitive_action_blocked, account_disabled_generic))
    key: [user.name?, destination.user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"suspicious_login"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"login_success"}]}'
        alarms: []
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"login_success","parameters":[{"name":"is_suspicious","boolValue":true}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"login_success","parameters":[{"name":"is_suspicious","boolValue":false}]}]}'
        alarms: []

  - id: workspace-admin-granted
    version: 1
    title: Workspace administrator role granted or extended
    description: >-
      The account can manage users, or their data. Find out who granted the role and why, and revert it if it is not authorized.
    severity: high
    attack: [T1098.003]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and labels.eventName in (ASSIGN_ROLE, GRANT_ADMIN_PRIVILEGE,
      GRANT_DELEGATED_ADMIN_PRIVILEGES, ADD_PRIVILEGE)
    key: [user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"GRANT_ADMIN_PRIVILEGE"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"REVOKE_ADMIN_PRIVILEGE"}]}'
        alarms: []

  - id: workspace-application-trusted
    version: 1
    title: Application given access to a whole Workspace domain
    description: >-
      With domain-wide delegation or trust, an application can act for users without their consent. Check its client ID and scopes.
    severity: medium
    attack: [T1671, T1098.003]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and labels.eventName in (AUTHORIZE_API_CLIENT_ACCESS, ADD_TO_TRUSTED_OAUTH2_APPS,
      REMOVE_FROM_BLOCKED_OAUTH2_APPS, UNBLOCK_ALL_THIRD_PARTY_API_ACCESS, ADD_APPLICATION, ADD_APPLICATION_TO_WHITELIST)
    key: [user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"AUTHORIZE_API_CLIENT_ACCESS"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"REMOVE_API_CLIENT_ACCESS"}]}'
        alarms: []

  - id: workspace-application-given-data
    version: 1
    title: Application allowed to read all mail or files of a Workspace user
    description: >-
      The application keeps this access after a change of the second factor. Check its publisher, and revoke the token if the user does
      not know it.
    severity: low
    attack: [T1528]
    where: >-
      event.dataset == google.workspace and event.action == consent_granted and labels.parameters like ("*//mail.google.com/*",
      "*/auth/gmail.readonly*", "*/auth/gmail.modify*", "*/auth/drive\"*", "*/auth/drive.readonly*", "*/auth/admin.directory*")
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"token"},"actor":{"email":"alice@corp.example"},"events":[{"name":"authorize","parameters":[{"name":"scope","value":"https://mail.google.com/"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"token"},"actor":{"email":"alice@corp.example"},"events":[{"name":"authorize","parameters":[{"name":"scope","value":"openid"}]}]}'
        alarms: []

  - id: workspace-login-rules-changed
    version: 1
    title: Workspace login rules or trusted domains changed
    description: >-
      Two-step verification is no longer enforced, or single sign-on, access levels or trusted domains changed. Compare the setting with
      the change request.
    severity: medium
    attack: [T1556, T1484.002]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and (labels.eventName in (TOGGLE_SSO_ENABLED, CHANGE_SSO_SETTINGS,
      INBOUND_SSO_PROFILE_CREATED, INBOUND_SSO_PROFILE_UPDATED, ADD_TRUSTED_DOMAINS, TOGGLE_CAA_ENABLEMENT,
      WEAK_PROGRAMMATIC_LOGIN_SETTINGS_CHANGED, GENERATE_2SV_SCRATCH_CODES, titanium_unenroll) or (labels.eventName in
      (ENFORCE_STRONG_AUTHENTICATION, ALLOW_STRONG_AUTHENTICATION) and labels.new_value like false) or labels.setting_name like "Password
      Management*")
    key: [user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"ENFORCE_STRONG_AUTHENTICATION","parameters":[{"name":"NEW_VALUE","value":"false"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"admin"},"actor":{"email":"alice@corp.example"},"events":[{"name":"ENFORCE_STRONG_AUTHENTICATION","parameters":[{"name":"NEW_VALUE","value":"true"}]}]}'
        alarms: []

  - id: workspace-data-redirected
    version: 1
    title: Workspace mail forwarded, or data exported or transferred
    description: >-
      Mail or files can be copied to another account. Confirm the destination with the owner, and review the recent logins of the caller.
    severity: medium
    attack: [T1114.003, T1537]
    where: >-
      event.dataset in (google.workspace, gcp.audit) and labels.eventName in (email_forwarding_out_of_domain, CREATE_EMAIL_MONITOR,
      CREATE_GMAIL_SETTING, CHANGE_GMAIL_SETTING, REQUEST_MAILBOX_DUMP, CREATE_DATA_TRANSFER_REQUEST, TRANSFER_DOCUMENT_OWNERSHIP,
      CUSTOMER_TAKEOUT_CREATED, STARTED_USER_TAKEOUT)
    key: [user.name?]
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"email_forwarding_out_of_domain"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"login"},"actor":{"email":"alice@corp.example"},"events":[{"name":"logout"}]}'
        alarms: []

  - id: workspace-file-public
    version: 1
    title: Google Drive file opened to anyone with the link
    description: >-
      The file can be read without a login. Check its content, and restrict it if it is not meant to be public.
    severity: low
    attack: [T1567, T1530]
    where: >-
      event.dataset == google.workspace and labels.visibility in (people_with_link, public_on_the_web) and (labels.eventName ==
      change_document_visibility or labels.eventName__2 == change_document_visibility or labels.eventName__3 ==
      change_document_visibility)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"drive"},"actor":{"email":"alice@corp.example"},"events":[{"name":"change_document_visibility","parameters":[{"name":"visibility","value":"people_with_link"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"drive"},"actor":{"email":"alice@corp.example"},"events":[{"name":"change_document_visibility","parameters":[{"name":"visibility","value":"private"}]}]}'
        alarms: []

  - id: workspace-files-downloaded
    version: 1
    title: Many files downloaded from Google Drive
    description: >-
      One user downloaded a hundred or more files within minutes. Confirm the purpose, and check the address and application.
    severity: medium
    attack: [T1530, T1213]
    where: event.dataset == google.workspace and event.action == file_downloaded
    key: [user.name?]
    distinct: labels.doc_id
    threshold: 100
    window_seconds: 600
    examples:
      - lines:
          - repeat: 100
            line: '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"drive"},"actor":{"email":"alice@corp.example"},"events":[{"name":"download","parameters":[{"name":"doc_id","value":"d{n}"}]}]}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 100
            line: '{"id":{"time":"2026-12-01T10:00:00Z","applicationName":"drive"},"actor":{"email":"alice@corp.example"},"events":[{"name":"download","parameters":[{"name":"doc_id","value":"d"}]}]}'
        alarms: []
