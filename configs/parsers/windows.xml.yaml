# Windows events in the XML of Windows itself, as collectors of forwarded events write it.
# user.name is who did something, and in a login the account that was used; destination.user.name is the account that was changed.
parser: windows.xml
version: 3
dataset: windows.security
contains: '<Channel>'
tables:
  event: # Security log
    '1102': {event.category: configuration, event.action: log_cleared}
    '4624': {event.category: authentication, event.action: login, event.outcome: success}
    '4625': {event.category: authentication, event.action: login, event.outcome: failure}
    '4634': {event.category: session, event.action: session_closed}
    '4647': {event.category: session, event.action: session_closed}
    '4648': {event.category: authentication, event.action: credentials_used}
    '4663': {event.category: file, event.action: file_accessed}
    '4672': {event.category: iam, event.action: privileges_assigned}
    '4688': {event.category: process, event.action: process_started}
    '4689': {event.category: process, event.action: process_ended}
    '4697': {event.category: configuration, event.action: service_installed}
    '4698': {event.category: configuration, event.action: task_added}
    '4699': {event.category: configuration, event.action: task_removed}
    '4702': {event.category: configuration, event.action: task_changed}
    '4719': {event.category: configuration, event.action: audit_changed}
    '4768': {event.category: authentication, event.action: login, network.protocol: kerberos}
    '4769': {event.category: authentication, event.action: ticket_requested, network.protocol: kerberos}
    '4771': {event.category: authentication, event.action: login, event.outcome: failure, network.protocol: kerberos}
    '4776': {event.category: authentication, event.action: login, network.protocol: ntlm}
    '4778': {event.category: session, event.action: session_opened}
    '4779': {event.category: session, event.action: session_closed}
    '5140': {event.category: file, event.action: share_accessed}
    '5156': {event.category: network, event.action: connected, event.outcome: success}
    '5157': {event.category: network, event.action: denied, event.outcome: failure}
    '*': {}
  system: # System log
    '104': {event.category: configuration, event.action: log_cleared}
    '1074': {event.category: host, event.action: host_rebooted}
    '6005': {event.category: host, event.action: host_started}
    '6006': {event.category: host, event.action: host_stopped}
    '6008': {event.category: host, event.action: host_stopped, event.reason: unexpected}
    '7040': {event.category: configuration, event.action: service_changed}
    '7045': {event.category: configuration, event.action: service_installed}
    '*': {event.category: host}
  account:
    '4720': {event.action: user_added}
    '4722': {event.action: user_enabled}
    '4723': {event.action: password_changed}
    '4724': {event.action: password_changed}
    '4725': {event.action: user_disabled}
    '4726': {event.action: user_removed}
    '4738': {event.action: user_changed}
    '4740': {event.action: user_locked}
    '4767': {event.action: user_unlocked}
  group:
    '4728': {event.action: group_member_added}
    '4729': {event.action: group_member_removed}
    '4732': {event.action: group_member_added}
    '4733': {event.action: group_member_removed}
    '4756': {event.action: group_member_added}
    '4757': {event.action: group_member_removed}
  reason:
    '0xc0000064': {event.reason: unknown user, labels.invalid_user: 1}
    '0xc000006a': {event.reason: wrong password}
    '0xc000006f': {event.reason: outside of the allowed hours}
    '0xc0000070': {event.reason: not allowed on this workstation}
    '0xc0000071': {event.reason: password expired}
    '0xc0000072': {event.reason: account disabled}
    '0xc000015b': {event.reason: kind of logon not allowed}
    '0xc0000193': {event.reason: account expired}
    '0xc0000224': {event.reason: password must be changed}
    '0xc0000234': {event.reason: account locked}
    '0x6': {event.reason: unknown user, labels.invalid_user: 1} # 0x6, 0x12 and 0x18 are codes of Kerberos.
    '0x12': {event.reason: account disabled or locked}
    '0x18': {event.reason: wrong password}
  status:
    '0x0': {event.outcome: success}
    '*': {event.outcome: failure}
  logon:
    '10': {network.protocol: rdp}
messages:
  - text:
      - '<<Event <_>><<EventID<_>><event.code, table account><</EventID><_>SystemTime=''<@timestamp iso>''<_><<Channel>Security<</Channel><pairs>'
      - '<<Event <_>><<EventID<_>><event.code, table account><</EventID><_>SystemTime="<@timestamp iso>"<_><<Channel>Security<</Channel><pairs>'
    pairs: xml
    set: {event.category: iam}
    fields:
      Computer: host.name
      SubjectUserName: user.name
      SubjectDomainName: user.domain
      TargetUserName: destination.user.name
  - text:
      - '<<Event <_>><<EventID<_>><event.code, table group><</EventID><_>SystemTime=''<@timestamp iso>''<_><<Channel>Security<</Channel><pairs>'
      - '<<Event <_>><<EventID<_>><event.code, table group><</EventID><_>SystemTime="<@timestamp iso>"<_><<Channel>Security<</Channel><pairs>'
    pairs: xml
    set: {event.category: iam}
    fields:
      Computer: host.name
      SubjectUserName: user.name
      SubjectDomainName: user.domain
      MemberName: destination.user.name
      MemberSid: labels.member_sid
      TargetUserName: group.name
  # The account that was used comes after the one that asked for it, and counts.
  - text:
      - '<<Event <_>><<EventID<_>><event.code, table event><</EventID><_>SystemTime=''<@timestamp iso>''<_><<Channel>Security<</Channel><pairs>'
      - '<<Event <_>><<EventID<_>><event.code, table event><</EventID><_>SystemTime="<@timestamp iso>"<_><<Channel>Security<</Channel><pairs>'
    pairs: xml
    fields:
      Computer: host.name
      SubjectUserName: user.name, source.user.name
      SubjectDomainName: user.domain
      TargetUserName: user.name
      TargetDomainName: user.domain
      WorkstationName: source.domain
      Workstation: source.domain
      IpAddress: source.ip
      IpPort: source.port
      Status: table status, table reason, labels.status
      SubStatus: table reason, labels.substatus
      LogonType: table logon, labels.logon_type
      LogonProcessName: labels.logon_process
      AuthenticationPackageName: labels.method
      PrivilegeList: labels.privileges
      TargetServerName: destination.domain
      NewProcessName: process.executable
      CommandLine: process.command_line
      ParentProcessName: process.parent.executable
      ObjectName: file.path
      ShareName: labels.share
      ServiceName: service.name
      ServiceFileName: file.path
      TaskName: labels.task
      SourceAddress: source.ip
      SourcePort: source.port
      DestAddress: destination.ip
      DestPort: destination.port
      Application: process.executable
      AccessList: labels.access_list
      AccessMask: labels.access_mask
      AdditionalInfo: labels.additional_info
      AllowedToDelegateTo: labels.delegate_to
      AttributeLDAPDisplayName: labels.attribute
      AttributeValue: labels.attribute_value
      Attributes: labels.attributes
      AuditPolicyChanges: labels.audit_changes
      AuditSourceName: labels.audit_source
      CallerProcessName: process.executable
      CertThumbprint: labels.certificate
      ClassName: labels.class
      DeviceDescription: labels.device
      FilterName: rule.name
      FilterOrigin: labels.filter_origin
      ImpersonationLevel: labels.impersonation_level
      KeyLength: labels.key_length
      LayerRTID: labels.layer
      NewTargetUserName: destination.user.name
      NewUacValue: labels.uac_new
      NewValue: labels.new_value
      ObjectClass: labels.object_class
      ObjectDN: labels.object
      ObjectServer: labels.object_server
      ObjectType: labels.object_type
      ObjectValueName: labels.value_name
      OldTargetUserName: labels.old_name
      OldUacValue: labels.uac_old
      PasswordLastSet: labels.password_set
      PreAuthType: labels.preauthentication
      Properties: labels.properties
      ProviderContextName: labels.provider_context
      RelativeTargetName: labels.share_file
      SamAccountName: labels.sam_name
      ServicePrincipalNames: labels.service_principals
      ServiceStartType: labels.start_type
      ServiceType: labels.service_type
      ShareLocalPath: labels.share_path
      SidHistory: labels.sid_history
      SubcategoryGuid: labels.audit_subcategory
      SubjectLogonId: labels.logon_id
      SubjectUserSid: labels.subject_sid
      TargetInfo: labels.target_info
      TargetLogonId: labels.target_logon_id
      TargetName: labels.target
      TargetOutboundUserName: labels.outbound_user
      TargetSid: labels.target_sid
      TargetUserSid: labels.target_sid
      TaskContent: labels.task_content
      TaskContentNew: labels.task_content
      TemplateContent: labels.template
      NewTemplateContent: labels.template
      TicketEncryptionType: labels.ticket_encryption
      TicketOptions: labels.ticket_options
  - text:
      - '<<Event <_>><<Provider Name=''<labels.source>''<_>><<EventID<_>><event.code, table system><</EventID><_>SystemTime=''<@timestamp iso>''<_><<Channel>System<</Channel><pairs>'
      - '<<Event <_>><<Provider Name="<labels.source>"<_>><<EventID<_>><event.code, table system><</EventID><_>SystemTime="<@timestamp iso>"<_><<Channel>System<</Channel><pairs>'
    pairs: xml
    set: {event.dataset: windows.system}
    fields:
      Computer: host.name
      ServiceName: service.name
      ImagePath: file.path
      StartType: labels.start_type
      param1: labels.param1
      param2: labels.param2
      param3: labels.param3
      AccountName: user.name
      HiveName: labels.hive
      DeviceName: labels.device
      Caption: labels.caption
      Binary: labels.binary
examples:
  - line: '<13>Dec  1 10:00:00 collector <Event xmlns=''http://schemas.microsoft.com/win/2004/08/events/event''><System><Provider Name=''Microsoft-Windows-Security-Auditing'' Guid=''{54849625-5478-4994-a5ba-3e3b0328c30d}''/><EventID>4625</EventID><Version>0</Version><Level>0</Level><Task>12544</Task><Opcode>0</Opcode><Keywords>0x8010000000000000</Keywords><TimeCreated SystemTime=''2026-12-01T10:00:00.1234567Z''/><EventRecordID>1444</EventRecordID><Correlation/><Execution ProcessID=''712'' ThreadID=''8372''/><Channel>Security</Channel><Computer>dc-1.example</Computer><Security/></System><EventData><Data Name=''SubjectUserSid''>S-1-0-0</Data><Data Name=''SubjectUserName''>-</Data><Data Name=''TargetUserName''>a&lt;/Data&gt;&lt;Data Name=''IpAddress''&gt;10.1.1.3</Data><Data Name=''TargetDomainName''>EXAMPLE</Data><Data Name=''Status''>0xc000006d</Data><Data Name=''SubStatus''>0xc0000064</Data><Data Name=''LogonType''>3</Data><Data Name=''WorkstationName''>KALI</Data><Data Name=''IpAddress''>203.0.113.9</Data><Data Name=''IpPort''>51234</Data></EventData></Event>'
    fields:
      {'@timestamp': '2026-12-01T10:00:00.123456700Z', event.category: authentication, event.action: login, event.outcome: failure,
       user.name: 'a</Data><Data Name=''IpAddress''>10.1.1.3', source.ip: 203.0.113.9, source.port: 51234, source.domain: KALI,
       labels.invalid_user: 1, event.reason: unknown user, event.code: 4625, user.domain: EXAMPLE, labels.logon_type: 3}
  - line: '<13>Dec  1 10:00:07 collector <Event xmlns="http://schemas.microsoft.com/win/2004/08/events/event"><System><Provider Name="Microsoft-Windows-Security-Auditing" Guid="{54849625-5478-4994-a5ba-3e3b0328c30d}"/><EventID>4720</EventID><TimeCreated SystemTime="2026-12-01T10:00:07.1234567Z"/><Channel>Security</Channel><Computer>dc-1.example</Computer><Security/></System><EventData><Data Name="TargetUserName">mallory</Data><Data Name="TargetDomainName">EXAMPLE</Data><Data Name="SubjectUserName">administrator</Data><Data Name="SubjectDomainName">EXAMPLE</Data></EventData></Event>'
    fields:
      {'@timestamp': '2026-12-01T10:00:07.123456700Z', event.category: iam, event.action: user_added, user.name: administrator,
       destination.user.name: mallory, event.code: 4720, user.domain: EXAMPLE}
  - line: '<13>Dec  1 10:00:08 collector <Event xmlns=''http://schemas.microsoft.com/win/2004/08/events/event''><System><Provider Name=''Microsoft-Windows-Security-Auditing''/><EventID>4732</EventID><TimeCreated SystemTime=''2026-12-01T10:00:08.1234567Z''/><Channel>Security</Channel><Computer>dc-1.example</Computer></System><EventData><Data Name=''MemberName''>CN=mallory,CN=Users,DC=example</Data><Data Name=''MemberSid''>S-1-5-21-1004336348-1177238915-682003330-1190</Data><Data Name=''TargetUserName''>Administrators</Data><Data Name=''SubjectUserName''>administrator</Data><Data Name=''SubjectDomainName''>EXAMPLE</Data></EventData></Event>'
    fields:
      {'@timestamp': '2026-12-01T10:00:08.123456700Z', event.category: iam, event.action: group_member_added, user.name: administrator,
       destination.user.name: 'CN=mallory,CN=Users,DC=example', event.code: 4732, user.domain: EXAMPLE, group.name: Administrators,
       labels.member_sid: S-1-5-21-1004336348-1177238915-682003330-1190}
  - line: '<13>Dec  1 10:00:13 collector <Event xmlns=''http://schemas.microsoft.com/win/2004/08/events/event''><System><Provider Name=''Service Control Manager'' Guid=''{555908d1-a6d7-4695-8e1e-26931d2012f4}'' EventSourceName=''Service Control Manager''/><EventID Qualifiers=''16384''>7045</EventID><TimeCreated SystemTime=''2026-12-01T10:00:13.1234567Z''/><Channel>System</Channel><Computer>srv-1.example</Computer></System><EventData><Data Name=''ServiceName''>PSEXESVC</Data><Data Name=''ImagePath''>%SystemRoot%\PSEXESVC.exe</Data><Data Name=''StartType''>demand start</Data></EventData></Event>'
    fields:
      {'@timestamp': '2026-12-01T10:00:13.123456700Z', event.category: configuration, event.action: service_installed, event.code: 7045,
       file.path: '%SystemRoot%\PSEXESVC.exe', service.name: PSEXESVC, labels.start_type: demand start}
