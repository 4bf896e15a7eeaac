# The unified audit log of Microsoft 365.
rules:
  - id: mail-forwarding-added
    version: 2
    title: Mail forwarding configured in Microsoft 365
    description: >-
      A mailbox, inbox rule or transport rule forwards mail to another address, a common way to keep reading a compromised mailbox.
      Confirm the destination with the owner, and review the recent sign-ins of the account.
    severity: medium
    attack: [T1114.003, T1020]
    where: >-
      event.dataset == m365.audit and event.action in (mail_rule_changed, mailbox_changed) and event.outcome == success and (exists
      labels.forward_to or labels.OperationProperties like ("*ToRecipientsAction*", "*AsAttachmentAction*",
      "*\"ActionType\":\"Forward*", "*\"ActionType\":\"Redirect*")) and not labels.OperationProperties like ("*\"RemoveMailboxRule\"*",
      "*\"RuleOperation\",\"Value\":\"Delete\"*")
    key: [user.name?, labels.forward_to?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"Name","Value":"x"},{"Name":"RedirectTo","Value":"drop@mail.example"}]}'
        alarms: ['alice@corp.example drop@mail.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"MoveToFolder","Value":"News"}]}'
          - '{"CreationTime":"2026-12-01T10:00:01","Operation":"Set-Mailbox","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"ForwardingSmtpAddress","Value":""}]}'
        alarms: []
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UpdateInboxRules","Workload":"Exchange","UserId":"alice@corp.example","ResultStatus":"True","OperationProperties":[{"Name":"RuleOperation","Value":"Create"},{"Name":"Actions","Value":"ForwardToRecipientsAction"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-TransportRule","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"CopyTo","Value":"drop@mail.example"}],"ResultStatus":"True"}'
        alarms: ['alice@corp.example drop@mail.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UpdateInboxRules","Workload":"Exchange","UserId":"alice@corp.example","ResultStatus":"True","OperationProperties":[{"Name":"RuleOperation","Value":"Delete"},{"Name":"Actions","Value":"ForwardToRecipientsAction"}]}'
        alarms: []

  - id: mail-hidden
    version: 2
    title: Inbox rule that hides or deletes mail
    description: >-
      Intruders hide replies and warnings from the owner of a mailbox. Confirm the rule through another channel, and review the sent mail.
    severity: medium
    attack: [T1564.008]
    where: >-
      event.dataset == m365.audit and event.action == mail_rule_changed and event.outcome == success and (labels.Parameters matches
      "(?i)MoveToFolder.{1,80}(RSS |Conversation History)|DeleteMessage.{1,16}True" or (labels.OperationProperties like
      ("*DeleteAction*", "*\"ActionType\":\"*Delete\"*", "*RSS Feeds*", "*RSS Subscriptions*", "*Conversation History*") and not
      labels.OperationProperties like ("*\"RemoveMailboxRule\"*", "*\"RuleOperation\",\"Value\":\"Delete\"*")))
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"MoveToFolder","Value":"RSS Feeds"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"DeleteMessage","Value":"True"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"MoveToFolder","Value":"Projects"}]}'
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","ResultStatus":"True","UserId":"alice@corp.example","Parameters":[{"Name":"DeleteMessage","Value":"False"}]}'
        alarms: []
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UpdateInboxRules","Workload":"Exchange","UserId":"alice@corp.example","ResultStatus":"True","OperationProperties":[{"Name":"RuleOperation","Value":"Create"},{"Name":"Actions","Value":"PermanentDeleteAction"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UpdateInboxRules","Workload":"Exchange","UserId":"alice@corp.example","ResultStatus":"True","OperationProperties":[{"Name":"RuleOperation","Value":"Create"},{"Name":"Actions","Value":"MoveToFolderAction"}]}'
        alarms: []

  - id: m365-mailbox-access-granted
    version: 3
    title: Access to another mailbox granted
    description: >-
      The delegate can read or send the mail of the owner without the password. Confirm the grant with the owner.
    severity: medium
    attack: [T1098.002, T1114.002]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and (event.code in
      (Add-MailboxPermission, Add-RecipientPermission) or (event.code == Set-Mailbox and labels.Parameters contains GrantSendOnBehalfTo)
      or (event.code in (New-ManagementRoleAssignment, New-RoleGroup, New-ManagementRole) and labels.Parameters like ("*Impersonation*",
      "*Import Export*")) or (event.code in (Add-MailboxFolderPermission, Set-MailboxFolderPermission) and not labels.Parameters like
      ("*Calendar*", "*Kalender*", "*Calendrier*", "*Agenda*", "*\"AvailabilityOnly*", "*\"LimitedDetails*", "*\"None\"*")) or
      (event.code in (AddFolderPermissions, ModifyFolderPermissions) and labels.Item.ParentFolder.MemberRights contains ReadAny and not
      labels.Item.ParentFolder.MemberRights contains FreeBusy and not labels.Item.ParentFolder.Name like "Calendar*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Add-MailboxPermission","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"AccessRights","Value":"FullAccess"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Add-MailboxFolderPermission","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"Identity","Value":"bob:Calendar"}]}'
        alarms: []
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-RoleGroup","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"Roles","Value":"ApplicationImpersonation"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"ModifyFolderPermissions","Workload":"Exchange","UserId":"alice@corp.example","Item":{"ParentFolder":{"Name":"Inbox","MemberUpn":"Everyone","MemberRights":"ReadAny, Visible"}}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"ModifyFolderPermissions","Workload":"Exchange","UserId":"alice@corp.example","Item":{"ParentFolder":{"Name":"Termine","MemberRights":"ReadAny, Visible, FreeBusySimple"}}}'
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Add-MailboxPermission","Workload":"Exchange","UserId":"NT AUTHORITY\\SYSTEM (w3wp)"}'
        alarms: []

  - id: m365-mailbox-audit-reduced
    version: 3
    title: Auditing of mailboxes turned off or shortened
    description: >-
      Access to the mailbox will leave no record, or records will expire early. Restore the setting, and review what the caller did
      before.
    severity: high
    attack: [T1685.002]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and (event.code ==
      Remove-UnifiedAuditLogRetentionPolicy or (event.code in (Set-Mailbox, Set-MailboxAuditBypassAssociation, Set-OrganizationConfig,
      Set-AdminAuditLogConfig) and (labels.Parameters matches
      "(?i)\"(AuditEnabled|AdminAuditLogEnabled)\",\"Value\":\"False|\"(AuditBypassEnabled|AuditDisabled)\",\"Value\":\"True" or
      labels.Parameters matches
      "(?i)\"((Admin)?AuditLogAgeLimit)\",\"Value\":\"([0-9]+:|[0-8]?[0-9][.\"])|\"(Audit(Owner|Delegate|Admin))\",\"Value\":\"(None)?\"")))
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-MailboxAuditBypassAssociation","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"AuditBypassEnabled","Value":"True"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-Mailbox","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"AuditEnabled","Value":"True"}]}'
        alarms: []
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-Mailbox","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"AuditLogAgeLimit","Value":"7.00:00:00"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-Mailbox","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"AuditOwner","Value":"None"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-Mailbox","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"AuditLogAgeLimit","Value":"90.00:00:00"}]}'
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-Mailbox","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"AuditLogAgeLimit","Value":"365.00:00:00"}]}'
        alarms: []

  - id: m365-protection-removed
    version: 2
    title: Mail filter or data protection policy removed
    description: >-
      Phishing, malware or leaks that the policy stopped can pass. Restore it unless the change was planned.
    severity: medium
    attack: [T1685]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and (event.code like ("Remove-AntiPhish*", "Disable-AntiPhish*",
      "Remove-MalwareFilter*", "Disable-MalwareFilter*", "Remove-SafeLinks*", "Disable-SafeLinks*", "Remove-SafeAttachment*",
      "Disable-SafeAttachment*", "Remove-HostedContentFilter*", "Disable-HostedContentFilter*", "Remove-Dlp*",
      "Remove-RetentionCompliance*", Remove-ProtectionAlert) or (event.code == Set-DkimSigningConfig and labels.Parameters like
      "*\"Enabled\",\"Value\":\"False*"))
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Disable-SafeLinksRule","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Enable-SafeLinksRule","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: []

  - id: m365-mail-flow-changed
    version: 3
    title: Mail flow of the organization changed
    description: >-
      A transport rule, journal rule or connector can copy, drop or inject the mail of all users. Check its conditions and recipients.
    severity: low
    attack: [T1114.003, T1564.008]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and event.code in
      (New-TransportRule, Set-TransportRule, Remove-TransportRule, Disable-TransportRule, New-JournalRule, Set-JournalRule,
      New-InboundConnector, New-OutboundConnector, Set-InboundConnector, Set-OutboundConnector, Enable-TransportRule, Set-RemoteDomain,
      New-RemoteDomain)
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-JournalRule","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Get-TransportRule","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: []

  - id: m365-content-searched
    version: 3
    title: Mailboxes or sites searched or exported
    description: >-
      Content search and eDiscovery read the mail and files of other users. Confirm that a case exists, and check the query and the
      export.
    severity: medium
    attack: [T1114.002, T1213.002]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and event.code in (SearchStarted, SearchExported,
      SearchExportDownloaded, New-ComplianceSearch, New-ComplianceSearchAction, New-MailboxExportRequest, New-MailboxSearch,
      Search-Mailbox, Start-ComplianceSearch, SearchCreated, SearchPreviewed, PreviewItemDownloaded, AdminMailAccess,
      PurviewSearchStatisticsJobSubmitted, PurviewSearchSampleJobSubmitted, PurviewSearchExportJobSubmitted,
      ReviewSetExportJobSubmitted, PurviewSearchAdded, PurviewSearchAddToReviewSetJobSubmitted)
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"SearchExported","Workload":"SecurityComplianceCenter","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"ReviewSetExportJobSubmitted","Workload":"Purview","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"SearchQueryPerformed","Workload":"SharePoint","UserId":"alice@corp.example"}'
        alarms: []

  - id: m365-files-downloaded
    version: 2
    title: Many files downloaded from SharePoint or OneDrive
    description: >-
      One user downloaded a hundred or more files within minutes, other than by synchronization. Confirm the purpose, and check the
      address and device.
    severity: medium
    attack: [T1530, T1213.002, T1567]
    where: event.dataset == m365.audit and not event.outcome == failure and event.action == file_downloaded
    key: [user.name?]
    distinct: labels.ObjectId
    threshold: 100
    window_seconds: 600
    examples:
      - lines:
          - repeat: 100
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"FileDownloaded","Workload":"OneDrive","UserId":"alice@corp.example","ObjectId":"f{n}"}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 100
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"FileDownloaded","Workload":"OneDrive","UserId":"alice@corp.example","ObjectId":"f"}'
        alarms: []

  - id: m365-sharing-widened
    version: 3
    title: Anonymous link created, or sharing widened in Microsoft 365
    description: >-
      People outside the organization, or another administrator, can reach the files. Check what was shared, and remove the access if it
      is not needed.
    severity: low
    attack: [T1567, T1213.002, T1530]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and event.code in (AnonymousLinkCreated, AnonymousLinkUpdated,
      SharingPolicyChanged, SiteCollectionAdminAdded) and user.name contains "@"
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"AnonymousLinkCreated","Workload":"OneDrive","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"CompanyLinkCreated","Workload":"OneDrive","UserId":"alice@corp.example"}'
        alarms: []

  - id: m365-many-deletions
    version: 2
    title: Many files or messages destroyed in Microsoft 365
    description: >-
      One user purged mail, file versions or the recycle bin a hundred times within minutes. Confirm the cleanup, and restore the items
      while retention keeps them.
    severity: medium
    attack: [T1485, T1070.008]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and event.code in (HardDelete, FileDeletedFirstStageRecycleBin,
      FileDeletedSecondStageRecycleBin, FileVersionsAllDeleted, FileVersionsAllRecycled) and user.name contains "@"
    key: [user.name?]
    threshold: 100
    window_seconds: 600
    examples:
      - lines:
          - repeat: 100
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"HardDelete","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 100
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"MoveToDeletedItems","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: []

  - id: m365-inbox-rule-disguised
    version: 1
    title: Inbox rule with a meaningless name, or that puts away sensitive mail
    description: >-
      Intruders name their rules with a dot or a letter, and move mail about payments or security out of sight. Confirm the rule with
      the owner.
    severity: low
    attack: [T1564.008, T1137.005, T1114.003]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and event.code in (New-InboxRule, Set-InboxRule) and
      (labels.Parameters matches "(?i)\"(Name)\",\"Value\":\"([^\"]?[^\"]?|[-.,;_ ]+)\"" or (labels.Parameters contains ToFolder and
      (labels.Parameters matches
      "(?i)\"(MarkAsRead)\",\"Value\":\"True|\"(MoveToFolder)\",\"Value\":\"[^\"]*(Archive|Junk|Deleted|Notes)" or labels.Parameters
      like ("*invoice*", "*payment*", "*payroll*", "*password*", "*phish*", "*hack*"))))
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"Name","Value":".."}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-InboxRule","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"MoveToFolder","Value":"Old"},{"Name":"MarkAsRead","Value":"True"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-InboxRule","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"Name","Value":"Newsletters"},{"Name":"MoveToFolder","Value":"News"}]}'
        alarms: []

  - id: m365-mail-protocol-enabled
    version: 1
    title: POP, IMAP or another legacy mail protocol enabled
    description: >-
      These protocols let a script download or send mail, often without a second factor. Confirm that a device needs the protocol.
    severity: low
    attack: [T1114.002, T1556, T1098]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and event.code in (Set-CASMailbox,
      Set-CASMailboxPlan, Set-TransportConfig, Set-OrganizationConfig, New-AuthenticationPolicy, Set-AuthenticationPolicy) and
      labels.Parameters matches
      "(?i)\"((Pop|Imap|Ews|ActiveSync|MAPI|OWA)Enabled|AllowBasicAuth[a-z]*)\",\"Value\":\"True|\"(SmtpClientAuthenticationDisabled|OAuth2ClientProfileEnabled)\",\"Value\":\"False"
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-CASMailbox","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"ImapEnabled","Value":"True"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-CASMailbox","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"PopEnabled","Value":"False"}]}'
        alarms: []

  - id: m365-protection-changed
    version: 1
    title: Mail filter, allow list or retention changed in Microsoft 365
    description: >-
      An exception in a filter lets phishing or leaks pass, and without a hold, deleted mail is gone for good. Check what the change
      allows.
    severity: low
    attack: [T1685]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and (event.code like
      ("Set-AntiPhish*", "New-AntiPhish*", "Set-MalwareFilter*", "New-MalwareFilter*", "Set-SafeLinks*", "New-SafeLinks*",
      "Set-SafeAttachment*", "New-SafeAttachment*", "Set-Hosted*Filter*", Set-AtpPolicyForO365, "Disable-*ProtectionPolicyRule",
      "Set-DlpCompliance*", "Set-RetentionCompliance*", Set-ProtectionAlert, Set-UnifiedAuditLogRetentionPolicy, "New-*OverridePolicy",
      "New-*OverrideRule", New-TenantAllowBlockListSpoofItems, "Remove-CaseHold*", HoldRemoved)
      or (event.code == New-TenantAllowBlockListItems and labels.Parameters contains Allow)
      or (event.code in (Set-Mailbox, New-TransportRule, Set-TransportRule) and labels.Parameters matches
      "(?i)\"(LitigationHoldEnabled|SingleItemRecoveryEnabled)\",\"Value\":\"False|\"(RetainDeletedItemsFor)\",\"Value\":\"0|\"(SetSCL)\",\"Value\":\"-1"))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-SafeLinksPolicy","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"New-TransportRule","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"SetSCL","Value":"-1"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Get-SafeLinksPolicy","Workload":"Exchange","UserId":"alice@corp.example"}'
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Set-Mailbox","Workload":"Exchange","UserId":"alice@corp.example","Parameters":[{"Name":"LitigationHoldEnabled","Value":"True"}]}'
        alarms: []

  - id: m365-audit-license-removed
    version: 1
    title: Advanced auditing removed from a Microsoft 365 account
    description: >-
      Without this part of the license, fewer actions of the account are recorded, and for a shorter time. Restore it, and review who
      removed it.
    severity: medium
    attack: [T1685.002]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and event.code like ("Update user*", "Change user license*") and
      ((labels.ExtendedProperties matches "NewValue[^{]*DisabledPlans=\\[[^\\]]*M365_ADVANCED_AUDITING" and not
      labels.ExtendedProperties matches "OldValue[^{]*M365_ADVANCED_AUDITING[^{]*NewValue") or labels.ModifiedProperties matches
      "\"NewValue\":\"[^:]*DisabledPlans=\\[[^\\]]*M365_ADVANCED_AUDITING" and not labels.ModifiedProperties matches
      "\"OldValue\":\"[^:]*M365_ADVANCED_AUDITING")
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Change user license.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ExtendedProperties":[{"Name":"additionalDetails","Value":"\"OldValue\":[\"DisabledPlans=[]\"],\"NewValue\":[\"DisabledPlans=[M365_ADVANCED_AUDITING]\"]"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Update user.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ModifiedProperties":[{"Name":"AssignedLicense","NewValue":"[\"[SkuName=E5, DisabledPlans=[M365_ADVANCED_AUDITING]]\"]"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Change user license.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ExtendedProperties":[{"Name":"additionalDetails","Value":"\"OldValue\":[\"DisabledPlans=[M365_ADVANCED_AUDITING]\"],\"NewValue\":[\"DisabledPlans=[]\"]"}]}'
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Change user license.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","ExtendedProperties":[{"Name":"additionalDetails","Value":"\"OldValue\":[\"DisabledPlans=[M365_ADVANCED_AUDITING]\"],\"NewValue\":[\"DisabledPlans=[M365_ADVANCED_AUDITING,SWAY]\"]"}]}'
        alarms: []

  - id: m365-external-access-changed
    version: 1
    title: Guests, external domains or federation settings changed in Microsoft 365
    description: >-
      More outsiders may be able to join, chat or sign in. Check which domains the setting now allows.
    severity: low
    attack: [T1484.002, T1136.003, T1199]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and (event.code in
      (SharingPolicyChanged, Set-CsTenantFederationConfiguration, Set-CsExternalAccessPolicy, Set-CsTeamsClientConfiguration,
      New-AcceptedDomain, Add-FederatedDomain, New-OrganizationRelationship, Set-OrganizationRelationship, New-SharingPolicy,
      Set-SharingPolicy) or (event.code in (TeamsTenantSettingChanged, TeamsAdminAction) and _all like ("*guest*", "*federat*",
      "*external*")) or (event.code in ("Add policy.", "Update policy.") and _all like "*B2BManagementPolicy*"))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Add-FederatedDomain","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"Update policy.","Workload":"AzureActiveDirectory","UserId":"alice@corp.example","Target":[{"ID":"B2BManagementPolicy","Type":1}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"TeamsTenantSettingChanged","Workload":"MicrosoftTeams","UserId":"alice@corp.example","Name":"Allow memes"}'
        alarms: []

  - id: m365-secrets-searched
    version: 1
    title: Mail or files searched for passwords or payment details
    description: >-
      Intruders search a mailbox or site for ways to go further. Check the address of the session, and what it opened next.
    severity: low
    attack: [T1552, T1114.002, T1213.002]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and event.code in (SearchQueryInitiatedExchange,
      SearchQueryInitiatedSharePoint, SearchQueryPerformed) and (labels.QueryText like ("*password*", "*passwd*", "*credential*",
      "*secret*", "*api key*", "*private key*", "*id_rsa*", "*kdbx*", "*wire transfer*", "*direct deposit*") or labels.SearchQueryText
      like ("*password*", "*passwd*", "*credential*", "*secret*", "*api key*", "*private key*", "*id_rsa*", "*kdbx*", "*wire transfer*",
      "*direct deposit*"))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"SearchQueryInitiatedExchange","Workload":"Exchange","UserId":"alice@corp.example","QueryText":"vpn password"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"SearchQueryPerformed","Workload":"SharePoint","UserId":"alice@corp.example","SearchQueryText":"lunch"}'
        alarms: []

  - id: m365-data-read-by-script
    version: 1
    title: Mail or files read with a script or a copying tool
    description: >-
      A stolen token is usually used this way. Confirm that the owner runs such a program, or revoke the sessions of the account.
    severity: low
    attack: [T1114.002, T1530, T1119, T1550.001]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and event.code in
      (MailItemsAccessed, FileAccessed, FileDownloaded) and user_agent.original like ("*python*", "*PowerShell*", "*curl/*", "*axios/*",
      "*Go-http-client*", "*rclone*", "*eM Client*", "*PerfectData*")
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"MailItemsAccessed","Workload":"Exchange","UserId":"alice@corp.example","ClientInfoString":"Client=WebServices;python-requests/2.32"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"MailItemsAccessed","Workload":"Exchange","UserId":"alice@corp.example","ClientInfoString":"Client=OWA"}'
        alarms: []

  - id: m365-mailboxes-read
    version: 1
    title: One application read many mailboxes
    description: >-
      An application read five or more mailboxes through Graph or EWS from one address. Backup and archiving products do that; otherwise
      remove its permissions.
    severity: low
    attack: [T1114.002, T1119]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and event.code == MailItemsAccessed
      and user_agent.original like ("Client=REST*", "Client=WebServices*") and not user_agent.original like ("*RESTSystem*",
      "*Outlook*", "*AppleExchange*")
    key: [labels.ClientAppId, source.ip?]
    distinct: labels.MailboxOwnerUPN
    threshold: 5
    window_seconds: 600
    close_seconds: 604800
    examples:
      - lines:
          - repeat: 5
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"MailItemsAccessed","Workload":"Exchange","UserId":"alice@corp.example","ClientAppId":"app-1","ClientIPAddress":"203.0.113.9","ClientInfoString":"Client=REST;","MailboxOwnerUPN":"u{n}"}'
        alarms: ['app-1 203.0.113.9']
      - lines:
          - repeat: 5
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"MailItemsAccessed","Workload":"Exchange","UserId":"alice@corp.example","ClientAppId":"app-1","ClientIPAddress":"203.0.113.9","ClientInfoString":"Client=REST;","MailboxOwnerUPN":"u"}'
          - repeat: 5
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"MailItemsAccessed","Workload":"Exchange","UserId":"alice@corp.example","ClientAppId":"app-1","ClientIPAddress":"203.0.113.9","ClientInfoString":"Client=OWA","MailboxOwnerUPN":"u{n}"}'
        alarms: []

  - id: m365-application-reads-mail
    version: 1
    title: Application reads mail through Graph or EWS
    description: >-
      The alarm stays open while the application keeps reading, so a new one means a new application. Confirm who consented to it.
    severity: low
    attack: [T1114.002, T1550.001]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and event.code == MailItemsAccessed
      and (labels.AppId == "00000003-0000-0000-c000-000000000000" or user_agent.original like "Client=WebServices;ExchangeWebServices*")
    key: [labels.ClientAppId]
    close_seconds: 2592000
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"MailItemsAccessed","Workload":"Exchange","UserId":"alice@corp.example","ClientAppId":"app-1","ClientIPAddress":"203.0.113.9","ClientInfoString":"Client=WebServices;ExchangeWebServicesProxy","MailboxOwnerUPN":"u"}'
        alarms: ['app-1']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"MailItemsAccessed","Workload":"Exchange","UserId":"alice@corp.example","ClientAppId":"app-1","ClientIPAddress":"203.0.113.9","ClientInfoString":"Client=OWA","MailboxOwnerUPN":"u"}'
        alarms: []

  - id: m365-files-read
    version: 1
    title: Many files opened or synchronized from SharePoint or OneDrive
    description: >-
      One user fetched fifty or more documents within minutes, as when a new device synchronizes. Check the address and the device.
    severity: low
    attack: [T1530, T1213.002, T1567]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and event.code in (FileAccessed, FileDownloaded,
      FileSyncDownloadedFull) and not labels.SourceFileExtension like (png, jpg, jpeg, gif, svg, ico, aspx, css, js)
    key: [user.name]
    distinct: labels.ObjectId
    threshold: 50
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 50
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"FileSyncDownloadedFull","Workload":"SharePoint","UserId":"alice@corp.example","ObjectId":"f{n}"}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 50
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"FileAccessed","Workload":"SharePoint","UserId":"alice@corp.example","ObjectId":"f{n}","SourceFileExtension":"png"}'
        alarms: []

  - id: m365-files-replaced
    version: 1
    title: Many files deleted or renamed in SharePoint or OneDrive
    description: >-
      Ransomware on a synchronized device looks like this, and so does a cleanup. Check the new names, and restore the library if
      needed.
    severity: low
    attack: [T1485, T1486]
    where: event.dataset == m365.audit and not event.outcome == failure and event.code in (FileDeleted, FileRecycled, FileRenamed)
    key: [user.name]
    distinct: labels.ObjectId
    threshold: 100
    window_seconds: 600
    close_seconds: 86400
    examples:
      - lines:
          - repeat: 100
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"FileRecycled","Workload":"SharePoint","UserId":"alice@corp.example","ObjectId":"f{n}"}'
        alarms: ['alice@corp.example']
      - lines:
          - repeat: 100
            line: '{"CreationTime":"2026-12-01T10:00:00","Operation":"FileModified","Workload":"SharePoint","UserId":"alice@corp.example","ObjectId":"f{n}"}'
        alarms: []

  - id: m365-store-deleted
    version: 1
    title: Mailbox, site or team deleted
    description: >-
      All of its content goes with it. Confirm the deletion, or restore it while retention keeps it.
    severity: low
    attack: [T1485, T1531]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and event.code in (Remove-Mailbox,
      Disable-Mailbox, SiteDeleted, TeamDeleted) and user.name contains "@"
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"SiteDeleted","Workload":"SharePoint","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"SiteDeleted","Workload":"SharePoint","UserId":"SHAREPOINT\\system"}'
        alarms: []

  - id: m365-mail-traces-purged
    version: 1
    title: Sent mail, or mail about payments or passwords, purged
    description: >-
      Intruders purge what they sent, and the notices that would warn the owner. Review the subjects, and ask the owner.
    severity: low
    attack: [T1070.008, T1485, T1114]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and event.code == HardDelete and
      (labels.Folder.Path like "*Sent Items" or labels.AffectedItems.Subject like ("*password*", "*passcode*", "*payroll*",
      "*direct deposit*", "*bank*", "*MFA*", "*security alert*"))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"HardDelete","Workload":"Exchange","UserId":"alice@corp.example","Folder":{"Path":"\\Sent Items"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"HardDelete","Workload":"Exchange","UserId":"alice@corp.example","AffectedItems":[{"Subject":"Your password was changed"}]}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"HardDelete","Workload":"Exchange","UserId":"alice@corp.example","Folder":{"Path":"\\Drafts"}}'
        alarms: []

  - id: m365-automation-added
    version: 1
    title: Flow or mail add-in installed in Microsoft 365
    description: >-
      It keeps running with the user's rights after a password reset, and can send mail and files elsewhere. Check its connections.
    severity: low
    attack: [T1648, T1137, T1020]
    where: >-
      event.dataset == m365.audit and not event.outcome == failure and not labels.automatic == true and event.code in (CreateFlow,
      New-App)
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"CreateFlow","Workload":"MicrosoftFlow","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"DeleteFlow","Workload":"MicrosoftFlow","UserId":"alice@corp.example"}'
        alarms: []

  - id: m365-phishing-delivered
    version: 1
    title: Phishing or malware reached a Microsoft 365 mailbox
    description: >-
      Microsoft or a user found the message after its delivery, or its link was opened. Check whether the recipient signed in from a new
      address afterwards.
    severity: low
    attack: [T1566.001, T1566.002]
    where: >-
      event.dataset == m365.audit and ((event.code == TIMailData and labels.DeliveryAction == Delivered and labels.Verdict like
      ("*phish*", "*malware*")) or event.code == TIUrlClickData or (event.code in (AdminSubmission, UserSubmission) and
      labels.RescanVerdict like ("*phish*", "*malware*")) or (event.action == alert and rule.name like ("*phish*", "*malicious URL*",
      "*after delivery*", "*Email reported*") and not rule.name like "*junk*"))
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"TIMailData","Workload":"ThreatIntelligence","UserId":"ThreatIntel","Recipients":["alice@corp.example"],"DeliveryAction":"Delivered","Verdict":"Phish"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"TIMailData","Workload":"ThreatIntelligence","UserId":"ThreatIntel","Recipients":["alice@corp.example"],"DeliveryAction":"Blocked","Verdict":"Phish"}'
        alarms: []
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"UserSubmission","Workload":"SecurityComplianceCenter","UserId":"alice@corp.example","RescanResult":{"RescanVerdict":"Phish"}}'
        alarms: ['alice@corp.example']

  - id: m365-malware-stored
    version: 1
    title: Malware found in SharePoint, OneDrive or Teams
    description: >-
      Others may have opened the file before it was blocked. Check the device that uploaded it, and who downloaded it.
    severity: medium
    attack: [T1204.002, T1080]
    where: event.dataset == m365.audit and event.code in (FileMalwareDetected, AtpDetection)
    key: [user.name?]
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"FileMalwareDetected","Workload":"SharePoint","UserId":"alice@corp.example"}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"FileUploaded","Workload":"SharePoint","UserId":"alice@corp.example"}'
        alarms: []

  - id: m365-sensitive-data-shared
    version: 1
    title: Data loss prevention rule matched in Microsoft 365
    description: >-
      A message or file with sensitive data matched one of your policies. Check the recipients, and whether it was blocked.
    severity: low
    attack: [T1567, T1048]
    where: event.dataset == m365.audit and event.code like DlpRuleMatch
    key: [user.name?]
    close_seconds: 86400
    examples:
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"DlpRuleMatch","Workload":"Exchange","UserId":"DlpAgent","ExchangeMetaData":{"From":"alice@corp.example"}}'
        alarms: ['alice@corp.example']
      - lines:
          - '{"CreationTime":"2026-12-01T10:00:00","Operation":"DlpRuleUndo","Workload":"Exchange","UserId":"alice@corp.example"}'
        alarms: []
